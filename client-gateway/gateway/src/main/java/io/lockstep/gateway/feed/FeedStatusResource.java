package io.lockstep.gateway.feed;

import io.lockstep.gateway.http.RawRequest;
import io.lockstep.gateway.http.ReplySink;
import io.lockstep.gateway.http.RequestDispatcher;
import io.lockstep.gateway.security.FeedLookupSigner;
import io.lockstep.metrics.Scrape;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The handlers of a feed's status port. Thread-safe. */
final class FeedStatusResource
{
    private static final String JSON = "application/json";
    private static final long LOOKUP_TIMEOUT_MS = 1_000;

    private final FeedAgent agent;
    private final FeedMetrics metrics;
    private final CheckpointStore checkpoints;
    private final Runnable wakeAgent;
    private final List<FeedLookupSigner> signers;

    FeedStatusResource(
        final FeedAgent agent,
        final FeedMetrics metrics,
        final CheckpointStore checkpoints,
        final Runnable wakeAgent,
        final List<FeedLookupSigner> signers)
    {
        this.agent = agent;
        this.metrics = metrics;
        this.checkpoints = checkpoints;
        this.wakeAgent = wakeAgent;
        this.signers = signers;
    }

    RequestDispatcher dispatcher()
    {
        return new FeedDispatcher(Map.of(
            "/livez", (request, sink) -> sink.send(200, FeedDispatcher.TEXT, "alive\n"),
            "/readyz", this::ready,
            "/status", (request, sink) -> sink.send(200, JSON, metrics.json()),
            "/metrics", (request, sink) -> sink.send(200, Scrape.CONTENT_TYPE, metrics.text()),
            CheckpointTransfer.PATH, (request, sink) -> CheckpointTransfer.serve(checkpoints, signers, request, sink),
            FeedLookupSigner.PATH, this::lookUp), "/livez, /readyz, /status and /metrics");
    }

    private void ready(final RawRequest request, final ReplySink sink)
    {
        final String reason = agent.status().notReadyReason();
        sink.send(null == reason ? 200 : 503, FeedDispatcher.TEXT, Objects.toString(reason, "ready") + "\n");
    }

    /**
     * Requires the gateway's signature on the query. Monitoring can reach this port too, and must not learn who owns
     * which order.
     */
    private void lookUp(final RawRequest request, final ReplySink sink)
    {
        final FeedLookupSigner.Query query = signers.stream()
            .map((signer) -> signer.verify(request.rawQuery())).filter(Objects::nonNull).findAny().orElse(null);
        if (null == query)
        {
            sink.send(403, FeedDispatcher.TEXT, "the query is not signed with this feed's cluster.key.file\n");
            return;
        }
        final CompletableFuture<String> result = agent.lookUp(query);
        wakeAgent.run();
        result.orTimeout(LOOKUP_TIMEOUT_MS, TimeUnit.MILLISECONDS).whenComplete((json, timeout) ->
        {
            if (null != timeout)
            {
                sink.send(503, FeedDispatcher.TEXT, "the feed is behind or cut off\n");
            }
            else
            {
                sink.send(200, JSON, json);
            }
        });
    }
}
