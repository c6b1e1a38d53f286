package io.lockstep.gateway.api.order;

import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.security.FeedLookupSigner;
import io.lockstep.settings.Endpoint;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;

/** Queries the feeds' status ports one after another, starting with the one that answered most recently. */
public final class FeedStatusClient implements PublicIdLookup
{
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    /** Each lookup takes a connection to a status port, which monitoring needs too. */
    private static final int MAX_IN_FLIGHT = 64;

    private final List<Endpoint> feeds;
    private final FeedLookupSigner signer;
    private final Semaphore permits = new Semaphore(MAX_IN_FLIGHT);
    private final HttpClient http =
        HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(TIMEOUT).build();
    private volatile int preferred;

    public FeedStatusClient(final List<Endpoint> feeds, final FeedLookupSigner signer)
    {
        this.feeds = feeds;
        this.signer = signer;
    }

    @Override
    public CompletableFuture<String> find(final FeedLookupSigner.Query query)
    {
        if (!permits.tryAcquire())
        {
            return CompletableFuture.failedFuture(ApiErrors.busy(MAX_IN_FLIGHT + " lookups are waiting for a feed"));
        }
        // Continue on another thread, because the caller is the cluster agent, which must not spend time on signing and
        // starting a request.
        return CompletableFuture.completedFuture(query)
            .thenComposeAsync((unsigned) -> ask(signer.sign(unsigned), preferred, feeds.size()))
            .whenComplete((json, failure) -> permits.release());
    }

    private CompletableFuture<String> ask(final String query, final int index, final int attempts)
    {
        final URI uri = URI.create("http://" + feeds.get(index) + FeedLookupSigner.PATH + "?" + query);
        final HttpRequest request = HttpRequest.newBuilder(uri).timeout(TIMEOUT).build();
        return http.sendAsync(request, HttpResponse.BodyHandlers.ofString())
            .exceptionally((failure) -> null)
            .thenCompose((response) ->
            {
                if (null != response && 200 == response.statusCode())
                {
                    preferred = index;
                    return CompletableFuture.completedFuture(response.body());
                }
                if (1 == attempts)
                {
                    throw ApiErrors.busy(null == response ? "no feed answers" : response.body().strip());
                }
                return ask(query, (index + 1) % feeds.size(), attempts - 1);
            });
    }
}
