package io.lockstep.settlement.cql;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.loadbalancing.NodeDistance;
import com.datastax.oss.driver.api.core.metadata.Node;
import com.datastax.oss.driver.api.core.metadata.NodeState;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Detects that a store node has left, returned or restarted, however briefly and whether or not anything was being
 * written. A node with periodic commit log sync loses its last acknowledged writes in a crash, and only the restart
 * reveals this. Each start has a new gossip generation, so this compares the live nodes and their generations. A node
 * that fails a probe has left. Only the constructor waits for a node. Thread-safe.
 */
final class NodeRestartDetector implements NodeWatcher
{
    private static final long FIRST_PROBE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(2);

    private final CqlSession session;
    private final Map<UUID, Integer> generations = new TreeMap<>();
    private final Map<UUID, Long> confirmedNs = new HashMap<>();
    private final Set<UUID> probed = new HashSet<>();
    private final long createdNs = System.nanoTime();
    private String name;
    private long changeCount;

    /**
     * Records the current generations. Call this before reading any position that a node crash could invalidate.
     *
     * @throws IllegalStateException when no node responds.
     */
    NodeRestartDetector(final CqlSession session)
    {
        this.session = session;
        probe().completeOnTimeout(null, FIRST_PROBE_TIMEOUT_NS, TimeUnit.NANOSECONDS).join();
        synchronized (this)
        {
            if (generations.isEmpty())
            {
                throw new IllegalStateException("no node of the CQL store responds");
            }
            changeCount = 0;
        }
    }

    @Override
    public synchronized Nodes current()
    {
        final long nowNs = System.nanoTime();
        final long ageNs = confirmedNs.values().stream().mapToLong((timeNs) -> nowNs - timeNs).max()
            .orElse(nowNs - createdNs);
        return new Nodes(name, changeCount, nowNs - ageNs);
    }

    @Override
    public synchronized Nodes poll()
    {
        probe();
        // One reachable node is enough: it may coordinate for replicas to which the driver has not reconnected yet.
        if (0 != changeCount && (localNodes().count() < 2 || liveNodes().findAny().isEmpty()))
        {
            throw new IllegalStateException("the CQL store went down or restarted");
        }
        return current();
    }

    private Stream<Node> localNodes()
    {
        return session.getMetadata().getNodes().values().stream()
            .filter((node) -> NodeDistance.LOCAL == node.getDistance());
    }

    private Stream<Node> liveNodes()
    {
        return localNodes().filter((node) -> NodeState.UP == node.getState());
    }

    private synchronized CompletableFuture<Void> probe()
    {
        final Map<UUID, Node> live = new HashMap<>();
        liveNodes().forEach((node) -> live.put(node.getHostId(), node));
        Set.copyOf(generations.keySet()).stream().filter((host) -> !live.containsKey(host)).forEach(this::onLeft);
        return CompletableFuture.allOf(live.values().stream().filter((node) -> probed.add(node.getHostId()))
            .map(this::probe).toArray(CompletableFuture<?>[]::new));
    }

    private CompletableFuture<Void> probe(final Node node)
    {
        final UUID host = node.getHostId();
        final long sentNs = System.nanoTime();
        return session.executeAsync(SimpleStatement.newInstance(
            "SELECT gossip_generation FROM system.local WHERE key = 'local'")
            .setNode(node).setIdempotent(true).setConsistencyLevel(ConsistencyLevel.ONE))
            .thenCompose(NodeRestartDetector::generation).exceptionally((failure) -> null)
            .thenAccept((generation) -> onResponse(host, generation, sentNs)).toCompletableFuture();
    }

    /** ScyllaDB may send empty pages first. */
    private static CompletionStage<Integer> generation(final AsyncResultSet page)
    {
        return 0 == page.remaining() && page.hasMorePages() ?
            page.fetchNextPage().thenCompose(NodeRestartDetector::generation) :
            CompletableFuture.completedFuture(page.one().getInt(0));
    }

    /** @param generation null if the probe failed. */
    private synchronized void onResponse(final UUID host, final Integer generation, final long sentNs)
    {
        probed.remove(host);
        if (null == generation)
        {
            onLeft(host);
            return;
        }
        confirmedNs.put(host, sentNs);
        if (!generation.equals(generations.put(host, generation)))
        {
            onChange();
        }
    }

    private void onLeft(final UUID host)
    {
        confirmedNs.remove(host);
        if (null != generations.remove(host))
        {
            onChange();
        }
    }

    private void onChange()
    {
        changeCount++;
        name = UUID.nameUUIDFromBytes(generations.toString().getBytes(StandardCharsets.US_ASCII)).toString();
    }
}
