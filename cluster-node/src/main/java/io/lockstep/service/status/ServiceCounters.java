package io.lockstep.service.status;

import io.lockstep.core.types.RejectCode;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Counters and gauges of this node's service since the process started. Only the service thread writes; any thread may
 * read.
 * <p>
 * Log replay does not count a command again if its events were recorded before the restart.
 */
public final class ServiceCounters
{
    /** A collection whose size is limited and reported as a gauge. */
    public enum Stock
    {
        /** Open orders over all books. */
        OPEN_ORDERS,
        /** Accounts, the revenue account included. */
        ACCOUNTS,
        /** Balances over all accounts. */
        BALANCES,
        /** Transfers retained for deduplication. */
        TRANSFERS,
        /** Ids of evicted orders that have traded, retained for deduplication. */
        TRADED_IDS,
        /** Pending withdrawals. */
        WITHDRAWALS,
        /** API keys, the revoked ones included. */
        API_KEYS,
        /** Assets. Their ids are never freed. */
        ASSETS,
        /** Instruments, the delisted ones included. */
        INSTRUMENTS,
        /** The most minor units that the accounts hold of any one asset. */
        UNITS_OF_ONE_ASSET,
        /** Open client sessions. */
        SESSIONS,
        /** Open client sessions that have no proof of sender. */
        SESSIONS_WITHOUT_PROOF
    }

    private static final VarHandle COUNT = MethodHandles.arrayElementVarHandle(long[].class);
    private static final int MAX_EVENT_TYPES = 64;
    private static final long COMPARISON_INTERVAL_NS = TimeUnit.MINUTES.toNanos(1);

    /** Written with plain stores, because this is on every event's path. The end of each command publishes them. */
    private final long[] events = new long[MAX_EVENT_TYPES];
    private final AtomicLongArray rejects = new AtomicLongArray(RejectCode.values().length);
    private final AtomicLongArray proofFailures = new AtomicLongArray(ProofFailure.values().length);
    private final AtomicLongArray stocks = new AtomicLongArray(Stock.values().length);
    private final AtomicLong tickTimeNs = new AtomicLong();
    private final AtomicLong clusterTimeNs = new AtomicLong();
    private final AtomicLong comparedEventSeq = new AtomicLong();
    private final AtomicLong comparedChainHash = new AtomicLong();
    private long comparedMinute;

    public void onEvent(final int templateId)
    {
        events[templateId]++;
    }

    public void onReject(final RejectCode code)
    {
        rejects.setOpaque(code.ordinal(), rejects.getPlain(code.ordinal()) + 1);
    }

    public void onProofFailure(final ProofFailure failure)
    {
        proofFailures.setOpaque(failure.ordinal(), proofFailures.getPlain(failure.ordinal()) + 1);
    }

    public void stock(final Stock stock, final long size)
    {
        stocks.setOpaque(stock.ordinal(), size);
    }

    /**
     * Saves the chain hash at the first timer tick of each minute. All nodes apply the same ticks, so monitoring can
     * compare their saved hashes. The first tick after start-up is skipped, because it may fall in the middle of a
     * minute.
     */
    public void onTick(final long timestampNs, final long eventSeq, final long chainHash)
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
        tickTimeNs.setOpaque(timestampNs);
    }

    public void onClusterTime(final long timeNs)
    {
        clusterTimeNs.setOpaque(timeNs);
    }

    private void compareAt(final long eventSeq, final long chainHash)
    {
        // A reader that runs between these stores sees 0 and skips the sample.
        comparedEventSeq.set(0);
        comparedChainHash.set(chainHash);
        comparedEventSeq.set(eventSeq);
    }

    /** The number of recorded events with this template id. */
    public long events(final int templateId)
    {
        return (long)COUNT.getAcquire(events, templateId);
    }

    /** The number of commands rejected with this code. */
    public long rejects(final RejectCode code)
    {
        return rejects.getOpaque(code.ordinal());
    }

    /** The number of messages dropped for this reason. */
    public long proofFailures(final ProofFailure failure)
    {
        return proofFailures.getOpaque(failure.ordinal());
    }

    /** The size at the last tick. */
    public long stock(final Stock stock)
    {
        return stocks.getOpaque(stock.ordinal());
    }

    /** The leader's timestamp of the last tick; 0 before the first. */
    public long tickTimeNs()
    {
        return tickTimeNs.getOpaque();
    }

    /** The cluster time at the last tick; 0 before the first. It exceeds the timestamp if a leader was once ahead. */
    public long clusterTimeNs()
    {
        return clusterTimeNs.getOpaque();
    }

    /** The last event of the most recently completed minute of cluster time; 0 if there is none yet. */
    public long comparedEventSeq()
    {
        return comparedEventSeq.get();
    }

    /** The chain hash at {@link #comparedEventSeq}, unsigned. It is the same on every node. */
    public long comparedChainHash()
    {
        return comparedChainHash.get();
    }
}
