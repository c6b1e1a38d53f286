package io.lockstep.settlement.loss;

import io.lockstep.client.Checkpoint;
import io.lockstep.settlement.sink.SinkPosition;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The records of earlier restores that the running one has undone. What they list must count once: either as the
 * record's own events, or as the corrections that were made of them. Immutable.
 */
final class UndoneRestores
{
    private final List<LossRecord> untouched = new ArrayList<>();
    private final List<LossRecord> applied = new ArrayList<>();
    /** The newest record with applied corrections, unless a record of the running restore follows it; or null. */
    private final LossRecord lastApplied;

    /** @throws LossException if the cluster has events that an undone restore has applied as corrections. */
    UndoneRestores(final LossRecords records, final RestoredHistory restored) throws IOException
    {
        LossRecord last = null;
        for (final LossRecord record : records.all())
        {
            if (record.belongsTo(restored))
            {
                last = null;
                continue;
            }
            final CorrectionLog log = new CorrectionLog(record);
            if (log.hasApplied())
            {
                requireNotRestored(record, restored);
                applied.add(record);
                last = record;
            }
            else if (log.isUntouched() && record.last().eventSeq() > 0 && record.isExact())
            {
                record.requireIntact();
                untouched.add(record);
            }
        }
        lastApplied = last;
    }

    private static void requireNotRestored(final LossRecord record, final RestoredHistory restored)
    {
        if (0 != record.branchHash() && RestoredHistory.Verdict.SHARED ==
            restored.judge(new Checkpoint(record.sharedSeq() + 1, 0, record.branchHash())))
        {
            throw new LossException("this backup has events after " + record.sharedSeq() + ", which " + record.name() +
                " has applied as corrections, so they would count twice. Restore a backup of the corrected " +
                "exchange, or one that ends no later than that event");
        }
    }

    /** The records of which no correction was closed. After a rebuild they may be the only source of their events. */
    List<LossRecord> untouched()
    {
        return untouched;
    }

    /**
     * Returns the record whose applied corrections no source has, or null. After a restore the bridge copies the whole
     * history anew, and reaches the corrections last.
     *
     * @param forkedEnds the ends of the sources that go beyond the cluster.
     */
    LossRecord vanished(final List<SinkPosition> forkedEnds)
    {
        final boolean isHeld = null == lastApplied ||
            forkedEnds.stream().anyMatch((end) -> end.eventSeq() > lastApplied.restoredSeq() && !isCorrected(end));
        return isHeld ? null : lastApplied;
    }

    /** Whether a store that ends here was never rebuilt, and holds a history that has been applied as corrections. */
    boolean isCorrected(final SinkPosition end)
    {
        return applied.stream().anyMatch((record) -> record.covers(end));
    }
}
