package io.lockstep.gateway.model;

import io.lockstep.projection.Instrument;
import io.lockstep.projection.OrderState;
import io.lockstep.projection.ReferenceData;
import org.agrona.DirectBuffer;

import java.util.ArrayList;
import java.util.List;

/**
 * Everything that the gateway can read: reference data, accounts with balances, orders and trades, price levels. A pure
 * function of the event stream up to {@link #eventSeq()}. Between the events of one command it is in between states;
 * read only {@link #isAtCommandBoundary()}. One thread applies and reads.
 */
public final class ReadModel
{
    /** Ended orders kept of one account in one instrument. */
    public static final int DEFAULT_MAX_CLOSED_ORDERS = 2_000;
    /** Trades kept of one account in one instrument, and of one instrument. */
    public static final int DEFAULT_MAX_TRADES = 1_000;

    static final int INSTRUMENTS_OWN_GROUP = 0;

    /** Volatile for {@link #orderRates()}. */
    private volatile ModelState state;
    private EventApplier applier;

    /** A model that keeps the default number of closed orders and trades. */
    public ReadModel()
    {
        this(DEFAULT_MAX_CLOSED_ORDERS, DEFAULT_MAX_TRADES);
    }

    /**
     * An empty model.
     *
     * @param maxClosedOrders kept of one account in one instrument.
     * @param maxTrades       kept of one account in one instrument, and of one instrument.
     */
    public ReadModel(final int maxClosedOrders, final int maxTrades)
    {
        state = new ModelState(maxClosedOrders, maxTrades);
        applier = new EventApplier(state);
    }

    /**
     * Tell somebody of all that changes from here on.
     *
     * @param modelListener to call on this thread.
     */
    public void listen(final ModelListener modelListener)
    {
        state.listener = modelListener;
    }

    /**
     * Pass the orders that an account cancels from here on to a collector.
     *
     * @param accountId whose orders.
     * @param collector until {@link #detach}.
     */
    public void attach(final long accountId, final CancelCollector collector)
    {
        state.cancelCollectors.computeIfAbsent(accountId, (key) -> new ArrayList<>()).add(collector);
    }

    /**
     * @param accountId as attached.
     * @param collector as attached.
     */
    public void detach(final long accountId, final CancelCollector collector)
    {
        final List<CancelCollector> collectors = state.cancelCollectors.get(accountId);
        if (null != collectors && collectors.remove(collector) && collectors.isEmpty())
        {
            state.cancelCollectors.remove(accountId);
        }
    }

    /**
     * Applies one event. After an exception the model is not at a command boundary, and must not be used.
     *
     * @param buffer that holds the event.
     * @param offset of its SBE message header.
     * @throws io.lockstep.client.event.UnknownEventException for an event that this version does not know.
     */
    public void apply(final DirectBuffer buffer, final int offset)
    {
        applier.apply(buffer, offset);
    }

    /**
     * The last event applied.
     *
     * @return its sequence, 0 for none.
     */
    public long eventSeq()
    {
        return state.eventSeq;
    }

    /**
     * Whether the last event was the last of its command, so that what is read is one consistent state.
     *
     * @return true if so.
     */
    public boolean isAtCommandBoundary()
    {
        return state.isAtCommandBoundary && state.eventSeq >= state.restoredEventSeq;
    }

    /**
     * Cluster time of the last event.
     *
     * @return nanoseconds since the epoch.
     */
    public long clusterTimeNs()
    {
        return state.clusterTimeNs;
    }

    /**
     * Name of the chain of events.
     *
     * @return unsigned; 0 before genesis.
     */
    public long chainId()
    {
        return state.chainId;
    }

    /**
     * Balance changes that should have been seen and were not; anything but 0 is a fault of the stream or of this.
     *
     * @return their number.
     */
    public long versionGapCount()
    {
        return state.versionGapCount;
    }

    /**
     * Assets and instruments now.
     *
     * @return immutable, safe to hand to another thread.
     */
    public ReferenceData referenceData()
    {
        return state.referenceData;
    }

    /**
     * Limits on new orders, and what counts towards them.
     *
     * @return them, safe to hand to another thread.
     */
    public OrderRates orderRates()
    {
        return state.orderRates;
    }

    /**
     * Find an account.
     *
     * @param accountId of it.
     * @return the account, or null.
     */
    public AccountView account(final long accountId)
    {
        return state.account(accountId);
    }

    /**
     * Find an order of any account, open or closed lately.
     *
     * @param orderId of it.
     * @return the order, or null.
     */
    public OrderState order(final long orderId)
    {
        return state.orders.order(orderId);
    }

    /**
     * Order lists of all accounts.
     *
     * @return them, to be read at once.
     */
    public OrderLists orderLists()
    {
        return state.orders.lists;
    }

    /**
     * What owners changed of the quantity of their orders.
     *
     * @return amendments of all orders that are here, to be read at once.
     */
    public OrderAmendments amendments()
    {
        return state.orders.amendments;
    }

    /**
     * Price levels and trades of an instrument.
     *
     * @param instrumentId of it.
     * @return the book, or null when there is no such instrument.
     */
    public BookView book(final int instrumentId)
    {
        return state.book(instrumentId);
    }

    /**
     * What fills of an account cost now in an instrument.
     *
     * @param account    that trades.
     * @param instrument in which.
     * @return rates of its group here, else of its group everywhere, else the instrument's own.
     */
    public FeeRates fees(final AccountView account, final Instrument instrument)
    {
        final int group = account.feeGroupId();
        FeeRates rates = null;
        if (INSTRUMENTS_OWN_GROUP != group)
        {
            rates = state.fees(group, instrument.instrumentId());
            rates = null == rates ? state.fees(group, ModelState.EVERYWHERE) : rates;
        }
        return null == rates ? new FeeRates(instrument.makerFeePpm(), instrument.takerFeePpm()) : rates;
    }

    /** Estimates the heap that the model takes, in time proportional to the number of markets. */
    public long heapBytes()
    {
        return state.heapBytes();
    }

    ModelState state()
    {
        return state;
    }

    /**
     * Become another model. The books of this one stay the same objects for those who hold them.
     *
     * @param other that is not to be used any more.
     */
    public void take(final ReadModel other)
    {
        other.state.keepBooks(state);
        other.state.listener = state.listener;
        other.state.cancelCollectors.putAll(state.cancelCollectors);
        applier = other.applier;
        state = other.state;
    }

    /**
     * When it was written while events came in, the last event that any part of it had. All of it has that event when
     * it was read up to there.
     *
     * @return the event's sequence; 0 for a model that was not written.
     */
    public long restoredEventSeq()
    {
        return state.restoredEventSeq;
    }

    /**
     * Whether it was made of a snapshot, and knows nothing of the time before.
     *
     * @return true if so.
     */
    public boolean isHistoryMissing()
    {
        return null != state.missing;
    }
}
