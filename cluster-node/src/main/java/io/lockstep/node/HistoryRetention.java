package io.lockstep.node;

import io.lockstep.node.integrity.HistoryFetcher;
import io.lockstep.restore.RestoreManifest;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Tells a node which older events it need not fetch, because it would purge them at once.
 *
 * @param unarchivedPosition the events before it may be in no event archive, and on no other node.
 * @param unneededPosition supplies the position below which the node may delete events.
 * @param clock supplies the time, unless it is in doubt. Nothing expires then.
 */
record HistoryRetention(
    Duration retention, long unarchivedPosition, LongSupplier unneededPosition, Supplier<Optional<Instant>> clock)
    implements HistoryFetcher.Retention
{
    /**
     * With an event archive, the events from before a restore never count as expired. The restored backup may be their
     * only copy, and a node must fetch them before they can reach the archive.
     */
    static HistoryRetention of(
        final NodeConfiguration node, final LongSupplier unneededPosition, final Supplier<Optional<Instant>> clock)
    {
        final long unarchivedPosition = null == node.upkeep().eventArchive() ? 0 :
            RestoreManifest.read(node.dataDir()).map(RestoreManifest::lastCommonEventPosition).orElse(0L);
        return new HistoryRetention(node.upkeep().eventRetention(), unarchivedPosition, unneededPosition, clock);
    }

    @Override
    public boolean hasExpired(final long from, final long to, final long timeMs)
    {
        return from >= unarchivedPosition && to <= unneededPosition.getAsLong() && clock.get()
            .filter((now) -> Duration.ofMillis(now.toEpochMilli() - timeMs).compareTo(retention) >= 0).isPresent();
    }
}
