package io.lockstep.gateway.model;

import io.lockstep.gateway.model.history.HistoryGap;
import io.lockstep.gateway.model.keys.SealedKey;
import io.lockstep.gateway.model.keys.SealedKeys;
import io.lockstep.gateway.model.order.MassCancelCollector;
import io.lockstep.gateway.model.order.OrderAmendments;
import io.lockstep.gateway.model.order.OrderLists;
import io.lockstep.gateway.model.order.OrderRateTracker;
import io.lockstep.gateway.model.order.PreventedMatch;
import io.lockstep.projection.Instrument;
import io.lockstep.projection.OrderInfo;
import io.lockstep.projection.ReferenceData;
import io.lockstep.sbe.event.OrderReplacedDecoder;
import org.agrona.DirectBuffer;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.BiConsumer;

/**
 * The gateway's in-memory projection of the event stream: reference data, accounts, balances, orders, trades and price
 * levels. It is a pure function of the events up to {@link #eventSeq()}. It is inconsistent between the events of one
 * command, so read it only while {@link #isAtCommandBoundary()}. One thread applies events and reads.
 */
public final class ReadModel
{
    /** Closed orders retained per account and instrument. */
    public static final int DEFAULT_MAX_CLOSED_ORDERS = 2_000;
    /** Trades retained per account and instrument, and public trades retained per instrument. */
    public static final int DEFAULT_MAX_TRADES = 1_000;

    static final int INSTRUMENTS_OWN_GROUP = 0;

    /**
     * A fork keeps a few closed orders, because an event may release the hold of an order that closed just before it.
     */
    private static final int FORK_CLOSED_ORDERS = 16;

    /** Volatile because other threads call {@link #orderRates()}. */
    private volatile ModelState state;
    private EventApplier applier;

    public ReadModel()
    {
        this(DEFAULT_MAX_CLOSED_ORDERS, DEFAULT_MAX_TRADES);
    }

    /** The limits apply per account and instrument; {@code maxTrades} also bounds an instrument's public trades. */
    public ReadModel(final int maxClosedOrders, final int maxTrades)
    {
        state = new ModelState(maxClosedOrders, maxTrades);
        applier = new EventApplier(state);
    }

    /**
     * Returns a model that collects the public trades after an event, for {@link #takeTrades}. None of its other data
     * is valid.
     *
     * @param gap the history gap of the model that will take the trades.
     */
    public static ReadModel ofTrades(final long eventSeq, final HistoryGap gap, final ReferenceData referenceData)
    {
        final ReadModel model = new ReadModel();
        model.state.eventSeq = eventSeq;
        model.state.missing = gap;
        model.state.referenceData = referenceData;
        model.applyOnlyTrades();
        return model;
    }

    /** For a model of {@link #ofTrades} that was loaded from a file. */
    public void applyOnlyTrades()
    {
        state.hasOnlyTrades = true;
    }

    public boolean hasOnlyTrades()
    {
        return state.hasOnlyTrades;
    }

    /** Takes over the trades, statistics and candles of a model of {@link #ofTrades} that is at the same event. */
    public void takeTrades(final ReadModel other)
    {
        state.takeTrades(other.state);
    }

    /** Sets the listener for all later changes. It is called on the model's thread. */
    public void listen(final ModelListener modelListener)
    {
        state.listener = modelListener;
    }

    /** Precedes each market's first trade with made-up candles. For test exchanges only. */
    public void enableSyntheticPast(final long seed)
    {
        state.pastSeed = OptionalLong.of(seed);
        state.enablePast();
    }

    /** Passes the orders that an account cancels to a collector, until {@link #detach}. */
    public void attach(final long accountId, final MassCancelCollector collector)
    {
        state.cancelCollectors.computeIfAbsent(accountId, (key) -> new ArrayList<>()).add(collector);
    }

    public void detach(final long accountId, final MassCancelCollector collector)
    {
        final List<MassCancelCollector> collectors = state.cancelCollectors.get(accountId);
        if (null != collectors && collectors.remove(collector) && collectors.isEmpty())
        {
            state.cancelCollectors.remove(accountId);
        }
    }

    /**
     * Returns a model that reports the same order changes to its listener as this one, from the next event on. None of
     * its other data is valid. It must never get an event before this model has. Call it between commands.
     */
    public ReadModel forkOrders()
    {
        final ReadModel follower = new ReadModel(FORK_CLOSED_ORDERS, 1);
        follower.state.hasOnlyOrders = true;
        follower.state.eventSeq = state.eventSeq;
        follower.state.clusterTimeNs = state.clusterTimeNs;
        state.fork = new OrderFork(follower.state, state.eventSeq);
        return follower;
    }

    /** The result of {@link #forkOrders} must not be used afterwards. */
    public void endFork()
    {
        state.fork = null;
    }

    /**
     * Applies the event whose SBE message header is at {@code offset}. After an exception the model must not be used.
     *
     * @throws io.lockstep.client.event.UnknownEventException for an event that this version does not know.
     */
    public void apply(final DirectBuffer buffer, final int offset)
    {
        applier.apply(buffer, offset);
    }

    /** The sequence of the last applied event; 0 if there is none. */
    public long eventSeq()
    {
        return state.eventSeq;
    }

    /**
     * Whether the model is consistent: the last event completed its command, and replay has reached the saved state.
     */
    public boolean isAtCommandBoundary()
    {
        return state.isAtCommandBoundary && state.eventSeq >= state.restoredEventSeq;
    }

    /** Cluster time of the last event, since the epoch. */
    public long clusterTimeNs()
    {
        return state.clusterTimeNs;
    }

    /** The unsigned id of the event chain; 0 before genesis. */
    public long chainId()
    {
        return state.chainId;
    }

    /** The number of skipped balance versions. Any value but 0 indicates a bug in the event stream or the model. */
    public long versionGapCount()
    {
        return state.versionGapCount;
    }

    /** The current assets and instruments. Immutable, so any thread may use the result. */
    public ReferenceData referenceData()
    {
        return state.referenceData;
    }

    /** Callable from any thread, and the result is thread-safe. */
    public OrderRateTracker orderRates()
    {
        return state.orderRates;
    }

    /** Callable from any thread, and the result is thread-safe. Do not keep it: {@link #take} replaces it. */
    public SealedKeys apiKeys()
    {
        return state.apiKeys;
    }

    /** Sets the listener that gets an API key's old state, or null, and its new one, on the model's thread. */
    public void listenToKeys(final BiConsumer<SealedKey, SealedKey> listener)
    {
        state.apiKeys.listen(listener);
    }

    /** A live view; read it before the next event is applied. */
    public ApprovalRegistry approvals()
    {
        return state.approvals;
    }

    /** 0, or the time of the last restore or promotion in milliseconds. */
    public long siteEpoch()
    {
        return state.siteEpoch;
    }

    /** Whether the payout fence is on, so that the results of withdrawals wait for the standby. */
    public boolean isFenced()
    {
        return state.isFenced;
    }

    /** Returns null for an unknown account. */
    public AccountView account(final long accountId)
    {
        return state.account(accountId);
    }

    /** All accounts, oldest first. A live view; read it before the next event is applied. */
    public List<AccountView> accounts()
    {
        return Collections.unmodifiableList(state.accounts);
    }

    /** A live view; read it before the next event is applied. */
    public WaitingWithdrawals waitingWithdrawals()
    {
        return state.withdrawals;
    }

    /** A live view; read it before the next event is applied. */
    public RecentEvents recentEvents()
    {
        return state.recentEvents.skipTo(state.eventSeq);
    }

    /** Returns the rates of fee groups that follow the given ones, sorted by group and then by instrument. */
    public List<GroupFees> groupFeesAfter(final int feeGroupId, final int instrumentId, final int limit)
    {
        return state.feesAfter(feeGroupId, instrumentId, limit);
    }

    /** Orders that closed up to this event may be missing from the model; 0 if it has every order. */
    public long lastMissingOrderEventSeq()
    {
        final long loadedSeq = Math.max(state.restoredEventSeq, null == state.missing ? 0 : state.missing.eventSeq());

        return Math.max(loadedSeq, state.orders.lastEvictedEventSeq());
    }

    /** As {@link #lastMissingOrderEventSeq}, but also for the earlier client order ids of retained orders. */
    public long lastMissingClientOrderIdEventSeq()
    {
        return Math.max(lastMissingOrderEventSeq(), state.orders.chains.lastEvictedEventSeq());
    }

    /** Returns an open or recently closed order of any account, or null. */
    public OrderInfo order(final long orderId)
    {
        return state.orders.order(orderId);
    }

    /** As {@link #order}, but for an order of a chain it returns the chain's latest. */
    public OrderInfo latestOfChain(final long orderId)
    {
        final OrderInfo named = order(orderId);
        final OrderInfo latest = state.orders.chains.latest(null == named ? orderId : named.chainOrderId());
        return null == latest ? named : latest;
    }

    /** An order id such that no later event places an order with this id or a lower one. */
    public long highestOrderId()
    {
        return state.orders.chains.highestOrderId();
    }

    /** A live view; read it before the next event is applied. */
    public OrderLists orderLists()
    {
        return state.orders.lists;
    }

    /** A live view; read it before the next event is applied. */
    public OrderAmendments amendments()
    {
        return state.orders.amendments;
    }

    /** For a listener: whether the event both closes an order and accepts its replacement. */
    public boolean isAtReplacement()
    {
        return OrderReplacedDecoder.TEMPLATE_ID == state.templateId;
    }

    /** For a listener: the match whose prevention has just reduced or closed an order, or null. */
    public PreventedMatch preventedMatchOf(final OrderInfo order)
    {
        final PreventedMatch latest = state.orders.preventedMatches.latest();

        return latest.matchId() == order.extras().preventedMatchId() ? latest : null;
    }

    /** Returns null for an unknown instrument. */
    public BookView book(final int instrumentId)
    {
        return state.book(instrumentId);
    }

    /**
     * Returns an account's effective fee rates: its fee group's rates for the instrument, else the group's default
     * rates, else the instrument's own.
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

    /** Estimates the model's heap usage, in time proportional to the number of markets. */
    public long heapBytes()
    {
        return state.heapBytes();
    }

    ModelState state()
    {
        return state;
    }

    /**
     * Takes over the contents of another model, which must not be used afterwards. References to this model's books
     * stay valid.
     */
    public void take(final ReadModel other)
    {
        other.state.keepBooks(state);
        other.state.listener = state.listener;
        other.state.apiKeys.listen(state.apiKeys.listener());
        other.state.fork = state.fork;
        other.state.pastSeed = state.pastSeed;
        other.state.enablePast();
        other.state.cancelCollectors.putAll(state.cancelCollectors);
        applier = other.applier;
        state = other.state;
    }

    /**
     * The last event reflected in any part of the saved model; 0 if the model was not loaded from a file. The model is
     * consistent once replay reaches this event.
     */
    public long restoredEventSeq()
    {
        return state.restoredEventSeq;
    }

    /** Null unless {@link #isHistoryMissing}. */
    public HistoryGap historyGap()
    {
        return state.missing;
    }

    /** Whether the model was built from a node snapshot, and so lacks earlier trades and closed orders. */
    public boolean isHistoryMissing()
    {
        return null != state.missing;
    }
}
