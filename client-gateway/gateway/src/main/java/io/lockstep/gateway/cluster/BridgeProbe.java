package io.lockstep.gateway.cluster;

import io.lockstep.settings.Endpoint;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** Asks the bridges whether they have stored events, which shows that the exchange has run before. Thread-safe. */
public final class BridgeProbe
{
    private static final Duration TIMEOUT = Duration.ofSeconds(1);
    private static final Pattern STORED =
        Pattern.compile("(?m)^lockstep_bridge_event_seq\\{stage=\"(journal|kafka|cql)\"} [1-9]");

    private final List<Endpoint> processes;
    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /** @param processes status endpoints; those of other processes than bridges do no harm. */
    public BridgeProbe(final List<Endpoint> processes)
    {
        this.processes = processes;
    }

    /** Blocks for up to a second. A bridge that does not answer counts as empty, since it may not be installed yet. */
    public boolean hasEvents()
    {
        final List<CompletableFuture<Boolean>> answers = processes.stream().map((process) -> http
            .sendAsync(HttpRequest.newBuilder(URI.create("http://" + process + "/metrics")).timeout(TIMEOUT).build(),
                HttpResponse.BodyHandlers.ofString())
            .handle((response, problem) -> null == problem && STORED.matcher(response.body()).find())
            .completeOnTimeout(false, TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)).toList();
        return answers.stream().anyMatch(CompletableFuture::join);
    }
}
