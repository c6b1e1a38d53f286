package io.lockstep.client;

import io.lockstep.sbe.client.ReplayStatus;
import org.agrona.DirectBuffer;
import org.agrona.collections.LongHashSet;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Fetches the reports that were skipped because no gateway was available. It does not hold back other replies
 * meanwhile. Not thread-safe.
 */
final class GapRepairer implements ReportFetcher.Receiver
{
    /** Bounds memory, because a client that no gateway can reach would accumulate gaps for ever. */
    private static final int MAX_GAPS = 4_096;

    final ReportFetcher fetcher;

    private final Deque<Gap> gaps = new ArrayDeque<>();
    private final ReplyDispatcher dispatcher;
    private final Observer observer;

    interface Observer
    {
        /** The account has no gap left to fetch. */
        void onGapsClosed(long accountId);

        void onServerSilent();
    }

    /** @param delivered the accountSeqs in the gap that a former leader sent late and that the listener already has. */
    private record Gap(AccountCursor cursor, long afterSeq, long lastSeq, LongHashSet delivered)
    {
    }

    GapRepairer(final ReportQuerySender sender, final ReplyDispatcher dispatcher, final Observer observer)
    {
        this.dispatcher = dispatcher;
        this.observer = observer;
        fetcher = new ReportFetcher(sender, this);
    }

    /** Returns false if too many gaps are open, so that this one will not be repaired. */
    boolean add(final long accountId, final long afterSeq, final long lastSeq)
    {
        return gaps.size() < MAX_GAPS &&
            gaps.add(new Gap(new AccountCursor(accountId, afterSeq), afterSeq, lastSeq, new LongHashSet()));
    }

    /** Records that a skipped report has arrived late. Returns false if a repair has delivered it, or may have. */
    boolean claim(final long accountId, final long accountSeq)
    {
        return gaps.stream().anyMatch((gap) -> accountId == gap.cursor.accountId &&
            accountSeq > gap.cursor.accountSeq && accountSeq <= gap.lastSeq && gap.delivered.add(accountSeq));
    }

    /** Drops all gaps after a restore, because the new history does not have the lost history's reports. */
    void forget()
    {
        gaps.clear();
        fetcher.finish(ReplayStatus.UNKNOWN_SEQUENCE);
    }

    int poll(final long nowNs, final long timeoutNs)
    {
        if (!fetcher.isActive() && !gaps.isEmpty())
        {
            fetcher.start(gaps.element().cursor, gaps.element().lastSeq, timeoutNs, nowNs);
        }
        return fetcher.isActive() ? fetcher.poll(nowNs) : 0;
    }

    @Override
    public void onReplayed(final AccountCursor cursor, final DirectBuffer buffer, final int offset)
    {
        if (!gaps.element().delivered.contains(++cursor.accountSeq))
        {
            dispatcher.dispatchLate(buffer, offset);
        }
    }

    @Override
    public void onFetched(final AccountCursor cursor, final long lastAccountSeq, final ReplayStatus status)
    {
        if (ReplayStatus.UNAVAILABLE == status)
        {
            observer.onServerSilent();
        }
        else if (!gaps.isEmpty())
        {
            close(gaps.remove(), status);
        }
    }

    private void close(final Gap gap, final ReplayStatus status)
    {
        final long accountId = gap.cursor.accountId;
        if (ReplayStatus.COMPLETE == status)
        {
            dispatcher.call((listener) -> listener.onGapRepaired(accountId, gap.afterSeq));
        }
        else
        {
            dispatcher.dispatchFailure(accountId, gap.cursor.accountSeq, status);
        }
        if (ReplayStatus.NOT_SUPPORTED != status && gaps.stream().noneMatch((it) -> accountId == it.cursor.accountId))
        {
            observer.onGapsClosed(accountId);
        }
    }
}
