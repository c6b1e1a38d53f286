package io.lockstep.gateway.report;

import io.lockstep.projection.OrderView;
import io.lockstep.sbe.client.ReplayStatus;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;

/** The answer to one query, as pages of encoded messages. Ask for a page only after the previous one has come. */
final class ReplayJob
{
    private final ReplayQuery query;
    private final ReportStore store;
    private final Function<ReplayQuery, CompletableFuture<AccountSnapshot>> snapshots;
    private final ReplayEncoder encoder;
    private AccountSnapshot snapshot;
    private long entryCount;
    private boolean isEnded;

    /** @param snapshots its result is null if the model cannot answer now. */
    ReplayJob(
        final ReplayQuery query,
        final ReportStore store,
        final Function<ReplayQuery, CompletableFuture<AccountSnapshot>> snapshots)
    {
        this.query = query;
        this.store = store;
        this.snapshots = snapshots;
        encoder = new ReplayEncoder(query.clusterSessionId(), query.correlationId());
    }

    boolean isEnded()
    {
        return isEnded;
    }

    /**
     * The reports to charge if the job is abandoned now. A snapshot's orders have already been copied, so they cost
     * even if they are never sent.
     */
    long unpaidReports()
    {
        return null == snapshot ? 0 : Math.max(0, snapshot.orders().size() - entryCount);
    }

    CompletableFuture<List<byte[]>> nextPage(final Executor executor)
    {
        final long afterSeq = query.afterAccountSeq() + entryCount;
        if (query.isSnapshot())
        {
            return store.admit(ReportJournal.PAGE_LENGTH)
                .thenCompose((turn) ->
                    null == snapshot ? snapshots.apply(query) : CompletableFuture.completedFuture(snapshot))
                .thenApplyAsync(this::encode, executor);
        }
        if (afterSeq < 0 || afterSeq > query.accountSeq())
        {
            return CompletableFuture.completedFuture(List.of(end(ReplayStatus.UNKNOWN_SEQUENCE, query.accountSeq())));
        }
        return afterSeq >= query.lastAccountSeq() ?
            CompletableFuture.completedFuture(List.of(end(ReplayStatus.COMPLETE, afterSeq))) :
            store.after(query.accountId(), afterSeq, query.eventSeq()).thenApplyAsync(this::encode, executor);
    }

    private List<byte[]> encode(final ReportPage page)
    {
        if (page.reports().isEmpty())
        {
            return List.of(end(ReplayStatus.COMPLETE == page.status() ? ReplayStatus.UNAVAILABLE : page.status(),
                query.afterAccountSeq() + entryCount));
        }
        final List<byte[]> messages = page.reports().stream()
            .filter((report) -> report.accountSeq() <= query.lastAccountSeq()).map(encoder::report).toList();
        entryCount += messages.size();
        return messages;
    }

    private List<byte[]> encode(final AccountSnapshot taken)
    {
        if (null == taken)
        {
            return List.of(end(ReplayStatus.UNAVAILABLE, query.accountSeq()));
        }
        snapshot = taken;
        final List<byte[]> messages = new ArrayList<>();
        for (; entryCount < taken.orders().size() && messages.size() < ReportJournal.PAGE_LENGTH; entryCount++)
        {
            messages.add(encoder.status((OrderView)taken.orders().get((int)entryCount), taken));
        }
        if (entryCount == taken.orders().size())
        {
            for (int i = 0; 0 == i || i < taken.balances().size(); i += ReplayEncoder.MAX_BALANCES, entryCount++)
            {
                messages.add(encoder.balances(taken, i));
            }
            messages.add(end(ReplayStatus.COMPLETE, taken.accountSeq()));
        }
        return messages;
    }

    private byte[] end(final ReplayStatus status, final long accountSeq)
    {
        isEnded = true;
        return encoder.end(status, accountSeq, entryCount);
    }
}
