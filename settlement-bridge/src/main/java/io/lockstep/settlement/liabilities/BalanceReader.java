package io.lockstep.settlement.liabilities;

import io.lockstep.settlement.checkpoint.CheckpointFolder;
import io.lockstep.settlement.export.EventReplayer;
import io.lockstep.settlement.export.RecordedEvent;

/** Feeds a {@link BalanceTracker} up to the end of the command that has event {@code lastSeq}. */
record BalanceReader(BalanceTracker state, long lastSeq) implements EventReplayer.ResumableReader
{
    @Override
    public boolean onEvent(final RecordedEvent event, final long endPosition)
    {
        state.onEvent(event);
        return state.eventSeq() < lastSeq || !state.isCommandOver();
    }

    @Override
    public String kind()
    {
        return "liabilities";
    }

    @Override
    public long eventSeq()
    {
        return state.eventSeq();
    }

    @Override
    public boolean canBeginAfter(final CheckpointFolder.Mark mark)
    {
        return mark.last().eventSeq() < lastSeq;
    }
}
