package io.lockstep.settlement.verify;

import io.lockstep.client.event.EventView;
import io.lockstep.sbe.common.ClosureReason;
import io.lockstep.sbe.common.SiteChange;
import io.lockstep.sbe.event.ClosureChangedDecoder;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Remembers when the cluster was restored, because Kafka keeps answers that name events of the lost history. */
final class RestoreTracker
{
    /** @param firstSeq the first event of the leadership term in which the restore closed the exchange. */
    private record Restore(long firstSeq, long timeMs)
    {
    }

    private final List<Restore> restores = new ArrayList<>();
    private long leadershipTermId = -1;
    private long firstSeqOfTerm;

    void onEvent(final EventView event)
    {
        if (leadershipTermId != event.header().leadershipTermId())
        {
            leadershipTermId = event.header().leadershipTermId();
            firstSeqOfTerm = event.header().eventSeq();
        }
        if (ClosureChangedDecoder.TEMPLATE_ID == event.templateId() &&
            ClosureReason.RESTORE == event.closure().reason() && SiteChange.NULL_VAL == event.closure().siteChange())
        {
            restores.add(new Restore(firstSeqOfTerm, TimeUnit.NANOSECONDS.toMillis(event.header().clusterTimeNs())));
        }
    }

    /** Whether a record that was written at this time names an event whose number a restore has given out again. */
    boolean isLost(final long eventSeq, final long writtenMs)
    {
        return restores.stream().anyMatch((restore) -> eventSeq >= restore.firstSeq && writtenMs < restore.timeMs);
    }
}
