package io.lockstep.settlement.loss;

import io.lockstep.client.Checkpoint;
import io.lockstep.settlement.sink.Fork;
import io.lockstep.settlement.sink.SinkPosition;
import io.lockstep.settlement.sink.UndoRejectedException;
import io.lockstep.settlement.source.EventSource;
import io.lockstep.settlement.source.SettlementEvent;

import java.util.List;
import java.util.function.Consumer;

/** Gives the sinks the newest lost history, from the records that list it and from the nodes. */
public final class ForkReader
{
    private ForkReader()
    {
    }

    /** Returns null if no record has lost events and the position of their fork. */
    public static Fork newest(final LossRecords records, final EventSource nodes)
    {
        final List<LossRecord> all = records.all().stream().filter((record) -> !record.ranges().isEmpty()).toList();
        final LossRecord newest = all.isEmpty() ? null : all.getLast();
        if (null == newest || null == newest.shared() || 0 == newest.sharedSeq())
        {
            return null;
        }
        final List<LossRecord> own = all.stream().filter((record) ->
            record.sharedSeq() == newest.sharedSeq() && record.branchHash() == newest.branchHash()).toList();

        return new Fork(newest.shared(), newest.sharedTimeNs(), newest.highestSharedOrderId(),
            (position) -> own.stream().anyMatch((record) -> record.covers(position)),
            (handler) -> readLost(own, newest.shared().checkpoint(), handler),
            (handler) ->
            {
                // A restore takes a snapshot after the fork, and gives it to every node.
                if (!nodes.readSnapshot(handler))
                {
                    throw new UndoRejectedException("no node has a snapshot");
                }
            });
    }

    /**
     * Reads the lost events in order. A later record may fill a gap in an earlier one. At any other gap the hash chain
     * breaks, which ends the reading.
     */
    private static void readLost(
        final List<LossRecord> records, final Checkpoint shared, final Consumer<SettlementEvent> handler)
    {
        final Checkpoint[] last = {shared};
        for (long reachedSeq = -1; reachedSeq != last[0].eventSeq(); )
        {
            reachedSeq = last[0].eventSeq();
            for (final LossRecord record : records)
            {
                if (record.last().eventSeq() > last[0].eventSeq())
                {
                    record.read(last[0].eventSeq() + 1, (event) ->
                    {
                        final boolean follows = LostHistoryReader.follows(last[0].chainHash(), event);
                        if (follows)
                        {
                            handler.accept(event);
                            last[0] = SinkPosition.after(event).checkpoint();
                        }

                        return follows;
                    });
                }
            }
        }
    }
}
