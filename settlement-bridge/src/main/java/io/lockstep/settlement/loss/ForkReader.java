package io.lockstep.settlement.loss;

import io.aeron.archive.client.AeronArchive;
import io.aeron.exceptions.AeronException;
import io.lockstep.client.Checkpoint;
import io.lockstep.client.SnapshotRecording;
import io.lockstep.settlement.sink.Fork;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.sink.SinkPosition;
import io.lockstep.settlement.sink.UndoRejectedException;
import io.lockstep.settlement.source.SettlementEvent;
import io.lockstep.settlement.verify.NodeArchiveReader;
import org.agrona.DirectBuffer;

import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;

/** Gives the sinks the newest lost history, from the records that list it and from the nodes. */
public final class ForkReader
{
    private ForkReader()
    {
    }

    /** Returns null if no record has lost events and the position of their fork. */
    public static Fork newest(final SettlementConfiguration configuration)
    {
        return newest(
            new LossRecords(configuration.lossDir()), (sharedSeq, to) -> readSnapshot(configuration, sharedSeq, to));
    }

    static Fork newest(final LossRecords records, final BiConsumer<Long, ObjIntConsumer<DirectBuffer>> snapshot)
    {
        final List<LossRecord> all = records.all().stream().filter((record) -> !record.ranges().isEmpty()).toList();
        final LossRecord newest = all.isEmpty() ? null : all.get(all.size() - 1);
        if (null == newest || null == newest.shared() || 0 == newest.sharedSeq())
        {
            return null;
        }
        final List<LossRecord> own = all.stream().filter((record) ->
            record.sharedSeq() == newest.sharedSeq() && record.branchHash() == newest.branchHash()).toList();

        return new Fork(newest.shared(), newest.highestSharedOrderId(),
            (position) -> own.stream().anyMatch((record) -> record.covers(position)),
            (handler) -> readLost(own, newest.shared().checkpoint(), handler),
            (handler) -> snapshot.accept(newest.sharedSeq(), handler));
    }

    /** A later record may fill the gap of an earlier one. The hash chain ends the events at any other. */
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

    private static void readSnapshot(
        final SettlementConfiguration configuration, final long sharedSeq, final ObjIntConsumer<DirectBuffer> handler)
    {
        RuntimeException failure = new UndoRejectedException("no node has a snapshot since event " + sharedSeq);
        for (final String endpoint : configuration.clusterArchives().split(","))
        {
            try (AeronArchive archive = new NodeArchiveReader(endpoint, configuration.clusterEgressHost(),
                configuration.clusterKeyFile(), configuration.aeronDir()).connect())
            {
                for (final SnapshotRecording recording : SnapshotRecording.newestFirst(archive))
                {
                    final HistoryStart snapshot = new HistoryStart();
                    recording.replay(configuration.clusterEgressHost(), snapshot::onRecord, snapshot::isWhole);
                    if (snapshot.isWhole() && snapshot.last().eventSeq() >= sharedSeq)
                    {
                        recording.replay(configuration.clusterEgressHost(), handler, () -> false);
                        return;
                    }
                }
            }
            catch (final AeronException ex)
            {
                failure = ex;
            }
        }
        throw failure;
    }
}
