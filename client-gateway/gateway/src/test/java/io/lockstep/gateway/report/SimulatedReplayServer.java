package io.lockstep.gateway.report;

import io.aeron.cluster.client.AeronCluster;
import io.lockstep.gateway.follow.EventRecorder;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.sbe.client.ForwardedReportQueryDecoder;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The real report store and replay jobs, without the network. It waits for the store's thread at each step. */
public final class SimulatedReplayServer implements AutoCloseable
{
    private final ReportStore store;

    public SimulatedReplayServer(final Path directory)
    {
        store =
            new ReportStore(new ReportStore.Settings(directory, 1, Long.MAX_VALUE, Long.MAX_VALUE), () -> 1, () -> 1);
    }

    public EventRecorder newRecorder()
    {
        return ReportRecorder.of(store);
    }

    /** @param accountSeq of the account in the model, which supplies a snapshot. */
    public List<byte[]> answer(final ForwardedReportQueryDecoder query, final ReadModel model, final long accountSeq)
    {
        final ReplayJob job = new ReplayJob(ReplayQuery.of(query), store,
            (it) -> CompletableFuture.completedFuture(AccountSnapshot.of(model, it.accountId(), accountSeq)));
        final List<byte[]> messages = new ArrayList<>();
        while (!job.isEnded())
        {
            job.nextPage(Runnable::run).join().forEach((message) ->
                messages.add(Arrays.copyOfRange(message, AeronCluster.SESSION_HEADER_LENGTH, message.length)));
        }
        return messages;
    }

    @Override
    public void close()
    {
        store.close();
    }
}
