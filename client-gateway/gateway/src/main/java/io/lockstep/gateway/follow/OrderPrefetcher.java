package io.lockstep.gateway.follow;

import org.agrona.CloseHelper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/**
 * Prefetches events ahead of a lagging model, for the accounts whose responses need them. That is much cheaper than
 * applying them to the model. One event tail serves all accounts that are waiting when it starts, and those that were
 * served recently. Any other account waits for the next tail. Confined to the agent's thread.
 */
public final class OrderPrefetcher implements AutoCloseable
{
    private static final Logger LOGGER = LoggerFactory.getLogger(OrderPrefetcher.class);
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);
    /**
     * How long an unused tail stays open. A client's requests come in bursts, and a new tail would have to read the
     * whole lag again.
     */
    private static final long LINGER_NS = TimeUnit.SECONDS.toNanos(5);
    private static final int MAX_RECENT_ACCOUNTS = 1_024;

    /** The accounts that a tail has served, the least recent first. */
    private final Set<Long> recentAccountIds = new LinkedHashSet<>();
    private final ModelUpdater updater;
    private EventFeed tail;
    private AccountsProjection projection;
    private boolean hasFailed;
    private long failedNs;
    private long usedNs;

    OrderPrefetcher(final ModelUpdater updater)
    {
        this.updater = updater;
    }

    /** The account's orders as of the event or a later one; null if neither the model nor the tail has got there. */
    public AccountOrders ordersOf(final long accountId, final long eventSeq)
    {
        if (updater.model().isAtCommandBoundary() && updater.eventSeq() >= eventSeq)
        {
            return AccountOrders.of(updater.model(), accountId);
        }
        final AccountOrders orders = null == tail ? null : projection.ordersOf(accountId, eventSeq);
        if (null != orders)
        {
            onServed(accountId);
        }
        return orders;
    }

    private void onServed(final long accountId)
    {
        recentAccountIds.remove(accountId);
        recentAccountIds.add(accountId);
        if (recentAccountIds.size() > MAX_RECENT_ACCOUNTS)
        {
            recentAccountIds.remove(recentAccountIds.iterator().next());
        }
    }

    /** False if the account has more open orders than a new tail can copy. */
    public boolean canServe(final long accountId)
    {
        return null != tail && projection.has(accountId) ||
            !AccountsProjection.isOversized(updater.model().account(accountId));
    }

    /** The last event that the tail has read, or 0. */
    public long eventSeq()
    {
        return null == tail ? 0 : projection.eventSeq();
    }

    /**
     * Keeps or starts a tail that serves an account for which {@link #canServe} holds.
     *
     * @param waiting supplies all accounts that wait, with this one first.
     */
    public void require(final long accountId, final Supplier<LongStream> waiting, final long nowNs)
    {
        usedNs = nowNs;
        if (null != tail && projection.has(accountId) || !updater.model().isAtCommandBoundary() ||
            hasFailed && nowNs - failedNs < RETRY_NS)
        {
            return;
        }
        close();
        try
        {
            projection = new AccountsProjection(updater.model());
            waiting.get().forEach(projection::add);
            final List<Long> latestFirst = new ArrayList<>(recentAccountIds);
            Collections.reverse(latestFirst);
            latestFirst.forEach(projection::add);
            tail = updater.openTail(updater.checkpoint(), projection);
        }
        catch (final RuntimeException ex)
        {
            warn(ex);
        }
        if (null == tail)
        {
            fail(nowNs);
        }
    }

    public int poll(final long nowNs, final int eventLimit)
    {
        if (null != tail && (nowNs - usedNs > LINGER_NS || null != updater.fault()))
        {
            recentAccountIds.clear();
            close();
        }
        try
        {
            return null == tail ? 0 : tail.poll(eventLimit);
        }
        catch (final RuntimeException ex)
        {
            warn(ex);
            fail(nowNs);
            return 1;
        }
    }

    private static void warn(final RuntimeException cause)
    {
        LOGGER.warn("cannot read orders ahead of the read model: {}", cause.toString());
    }

    private void fail(final long nowNs)
    {
        hasFailed = true;
        failedNs = nowNs;
        close();
    }

    @Override
    public void close()
    {
        CloseHelper.quietClose(tail);
        tail = null;
        projection = null;
    }
}
