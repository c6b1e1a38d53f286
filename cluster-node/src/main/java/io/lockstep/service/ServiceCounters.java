package io.lockstep.service;

import io.lockstep.core.types.RejectCode;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * What this node's service has done since the process started. The service thread alone writes, with plain stores; any
 * thread may read.
 * <p>
 * A command whose events were recorded before the start is not counted again when the log is replayed.
 */
public final class ServiceCounters
{
    /** What grows towards a limit. */
    public enum Stock
    {
        /** Open orders over all books. */
        OPEN_ORDERS,
        /** Accounts, the revenue account included. */
        ACCOUNTS,
        /** Balances over all accounts. */
        BALANCES,
        /** Remembered transfers. */
        TRANSFERS,
        /** Withdrawals that are held. */
        WITHDRAWALS,
        /** Sessions with the cluster. */
        SESSIONS
    }

    private static final VarHandle COUNT = MethodHandles.arrayElementVarHandle(long[].class);
    private static final int MAX_EVENT_TYPES = 64;
    private static final long COMPARISON_INTERVAL_NS = TimeUnit.MINUTES.toNanos(1);

    /** Plain, because every event counts here. The end of a command's events makes the counts visible. */
    private final long[] events = new long[MAX_EVENT_TYPES];
    private final AtomicLongArray refusals = new AtomicLongArray(RejectCode.values().length);
    private final AtomicLongArray stocks = new AtomicLongArray(Stock.values().length);
    private final AtomicLong clusterTimeNs = new AtomicLong();
    private final AtomicLong comparedEventSeq = new AtomicLong();
    private final AtomicLong comparedChainHash = new AtomicLong();
    private long comparedMinute;

    void onEvent(final int templateId)
    {
        events[templateId]++;
    }

    void onRefusal(final RejectCode code)
    {
        refusals.setOpaque(code.ordinal(), refusals.getPlain(code.ordinal()) + 1);
    }

    void stock(final Stock stock, final long size)
    {
        stocks.setOpaque(stock.ordinal(), size);
    }

    /**
     * Keeps the first place of each minute, for comparing nodes: all apply the same ticks. The first tick after a start
     * may be in the middle of a minute, so it only says which minute it is.
     */
    void onTick(final long timestampNs, final long eventSeq, final long chainHash)
    {
        final long minute = timestampNs / COMPARISON_INTERVAL_NS;
        if (minute != comparedMinute)
        {
            if (0 != comparedMinute)
            {
                compareAt(eventSeq, chainHash);
            }
            comparedMinute = minute;
        }
        clusterTimeNs.setOpaque(timestampNs);
    }

    private void compareAt(final long eventSeq, final long chainHash)
    {
        // A reader that meets the two stores half done sees 0, which compares with nothing.
        comparedEventSeq.set(0);
        comparedChainHash.set(chainHash);
        comparedEventSeq.set(eventSeq);
    }

    /**
     * @param templateId of an event.
     * @return how many of them were recorded.
     */
    public long events(final int templateId)
    {
        return (long)COUNT.getAcquire(events, templateId);
    }

    /**
     * @param code of a refusal.
     * @return how many commands were refused with it.
     */
    public long refusals(final RejectCode code)
    {
        return refusals.getOpaque(code.ordinal());
    }

    /**
     * @param stock to look at.
     * @return its size at the last tick of the cluster's clock.
     */
    public long stock(final Stock stock)
    {
        return stocks.getOpaque(stock.ordinal());
    }

    /**
     * @return cluster time of the last tick; 0 before the first.
     */
    public long clusterTimeNs()
    {
        return clusterTimeNs.getOpaque();
    }

    /**
     * @return the last event of the minute that ended last in cluster time; 0 when there is none yet.
     */
    public long comparedEventSeq()
    {
        return comparedEventSeq.get();
    }

    /**
     * @return chain hash of that event, unsigned. It is the same on every node.
     */
    public long comparedChainHash()
    {
        return comparedChainHash.get();
    }
}
