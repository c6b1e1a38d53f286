package io.lockstep.core;

import io.lockstep.core.book.Order;
import io.lockstep.core.book.OrderDraft;
import io.lockstep.core.command.PlaceOrder;
import io.lockstep.core.command.ReplaceQuotes;
import io.lockstep.core.instrument.Instrument;
import io.lockstep.core.limit.OrderCountLimiter;
import io.lockstep.core.types.CloseReason;
import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.core.types.InstrumentStatus;
import io.lockstep.core.types.OrderStatus;
import io.lockstep.core.types.OrderType;
import io.lockstep.core.types.RejectCode;
import io.lockstep.core.types.RequestId;
import io.lockstep.core.types.SelfTradePrevention;
import io.lockstep.core.types.Side;
import io.lockstep.core.types.TimeInForce;
import io.lockstep.core.ubs.Account;
import io.lockstep.core.ubs.BalanceLeg;
import io.lockstep.core.ubs.UBSCore;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/**
 * Replaces an account's quotes in one instrument, by the rules of docs/trading/quotes.md. The command never trades. So
 * no fill or triggered stop can change the funds or the price band between its validation and its last order.
 */
final class QuoteHandler
{
    private static final RequestId NO_REQUEST_ID = new RequestId();

    private final ExchangeState state;
    private final UBSCore ubs;
    private final MatchingEngine engine;
    private final OrderCommandHandler orders;
    private final ExchangeEvents events;
    private final CommandOutcome outcome;
    private final OrderRules rules;
    private final QuoteSet quotes;
    private final PlaceOrder place = new PlaceOrder();
    private final OrderDraft draft = new OrderDraft();
    private final BalanceLeg leg = new BalanceLeg();
    private final Order order;

    QuoteHandler(
        final ExchangeState state,
        final MatchingEngine engine,
        final OrderCommandHandler orders,
        final ExchangeEvents events,
        final CommandOutcome outcome)
    {
        this.state = state;
        this.engine = engine;
        this.orders = orders;
        this.events = events;
        this.outcome = outcome;
        ubs = state.ubs;
        rules = new OrderRules(state);
        quotes = new QuoteSet(state);
        order = state.memory.newView();

        place.timeInForce = TimeInForce.GTC;
        place.selfTradePrevention = SelfTradePrevention.EXPIRE_TAKER;
        place.quoteQuantity = NULL_VALUE;
        place.stopPrice = NULL_VALUE;
        place.displayQuantity = NULL_VALUE;
        place.expireTimeNs = NULL_VALUE;
        draft.timeInForce = place.timeInForce;
        draft.selfTradePrevention = place.selfTradePrevention;
    }

    CommandOutcome replace(final ReplaceQuotes command)
    {
        RejectCode code = checkRequest(command);
        if (RejectCode.NONE == code && command.levelCount > 0)
        {
            code = checkStates();
            code = RejectCode.NONE == code ? state.protections.check(draft) : code;
            code = RejectCode.NONE == code ? checkLevels(command) : code;
            code = RejectCode.NONE == code ? checkNewOrders(command) : code;
        }
        if (RejectCode.NONE != code)
        {
            events.onCommandRejected(code, command.accountId, NULL_VALUE, command.instrumentId, 0, NO_REQUEST_ID);
            return outcome.reject(code);
        }

        cancelOrReduce(command);
        for (int i = 0; i < command.levelCount; i++)
        {
            outcome.withQuote(i, Order.NONE == quotes.orderAt(i) ? add(command, i) : order.at(quotes.orderAt(i)));
        }
        return outcome;
    }

    CommandOutcome query(final ReplaceQuotes command)
    {
        quotes.find(ubs.account(command.accountId), command, false);
        for (int i = 0; i < command.storedCount(); i++)
        {
            outcome.withQuote(i, Order.NONE == quotes.orderAt(i) ? null : order.at(quotes.orderAt(i)));
        }
        return outcome;
    }

    /** Runs the checks that apply to a command without levels too, and finds the open quotes. */
    private RejectCode checkRequest(final ReplaceQuotes command)
    {
        if (command.levelCount != command.storedCount())
        {
            outcome.withExceededLimit(ExchangeLimits.MAX_QUOTE_LEVELS);
            return RejectCode.TOO_MANY_QUOTE_LEVELS;
        }
        draft.accountIndex = ubs.accountIndex(command.accountId);
        if (UBSCore.NO_ACCOUNT == draft.accountIndex || state.revenue == draft.accountIndex)
        {
            return RejectCode.UNKNOWN_ACCOUNT;
        }
        draft.instrument = state.referenceData.instrument(command.instrumentId);
        if (null == draft.instrument)
        {
            return RejectCode.UNKNOWN_INSTRUMENT;
        }

        // An older command that arrives late must not undo a newer one.
        quotes.find(owner(), command, true);
        final long latestNs = Math.max(quotes.latestRequestTimeNs(), owner().forgottenRequestTimeNs());
        return command.requestTimeNs <= latestNs || orders.isAhead(command.requestTimeNs) ?
            RejectCode.STALE_REQUEST : RejectCode.NONE;
    }

    private Account owner()
    {
        return ubs.accountAt(draft.accountIndex);
    }

    private RejectCode checkStates()
    {
        final RejectCode ofExchange = state.checkTrading();
        if (RejectCode.NONE != ofExchange)
        {
            return ofExchange;
        }
        if (!owner().isActive())
        {
            return RejectCode.ACCOUNT_NOT_ACTIVE;
        }
        final InstrumentStatus status = draft.instrument.status();
        return InstrumentStatus.TRADING == status || InstrumentStatus.POST_ONLY == status || isAuction() ?
            RejectCode.NONE : RejectCode.INSTRUMENT_NOT_TRADING;
    }

    private boolean isAuction()
    {
        return InstrumentStatus.PRE_OPEN == draft.instrument.status();
    }

    /** A reject reports the number of the level, from 1, in the outcome. */
    private RejectCode checkLevels(final ReplaceQuotes command)
    {
        for (int i = 0; i < command.levelCount; i++)
        {
            final RejectCode code = checkLevel(command, i);
            if (RejectCode.NONE != code)
            {
                outcome.withRejectedLevel(i + 1);
                return code;
            }
        }
        return RejectCode.NONE;
    }

    private RejectCode checkLevel(final ReplaceQuotes command, final int index)
    {
        if (null == command.levels[index].side)
        {
            return RejectCode.INVALID_ENUM_VALUE;
        }
        final RejectCode code = Order.NONE == quotes.orderAt(index) ? draft(command, index) : RejectCode.NONE;
        return RejectCode.NONE == code ? checkAgainstEarlier(command, index) : code;
    }

    private static RejectCode checkAgainstEarlier(final ReplaceQuotes command, final int index)
    {
        final ReplaceQuotes.Level level = command.levels[index];
        for (int i = 0; i < index; i++)
        {
            final ReplaceQuotes.Level earlier = command.levels[i];
            if (earlier.side == level.side && earlier.price == level.price)
            {
                return RejectCode.DUPLICATE_QUOTE_LEVEL;
            }
            if (earlier.side != level.side &&
                (Side.BUY == level.side ? level.price >= earlier.price : level.price <= earlier.price))
            {
                return RejectCode.CROSSED_QUOTES;
            }
        }
        return RejectCode.NONE;
    }

    /** Validates a level as a new order, and fills in {@link #place} and {@link #draft}. */
    private RejectCode draft(final ReplaceQuotes command, final int index)
    {
        final ReplaceQuotes.Level level = command.levels[index];
        place.instrumentId = command.instrumentId;
        place.requestTimeNs = command.requestTimeNs;
        place.options = command.options;
        place.side = level.side;
        place.orderType = isAuction() ? OrderType.LIMIT : OrderType.LIMIT_MAKER;
        place.price = level.price;
        place.quantity = level.quantity;
        draft.side = place.side;
        draft.orderType = place.orderType;
        return rules.checkQuote(place, draft);
    }

    /** Checks what the new orders need together. A level that will be left out counts as if it were placed. */
    private RejectCode checkNewOrders(final ReplaceQuotes command)
    {
        final int newCount = command.levelCount - quotes.matchedCount();
        if (0 == newCount)
        {
            return RejectCode.NONE;
        }

        RejectCode code = state.orderRates.isOn() ? orders.checkRate(owner(), newCount) : RejectCode.NONE;
        code = RejectCode.NONE == code ? checkCounts(command) : code;
        if (RejectCode.NONE != code)
        {
            return code;
        }
        if (!isFunded(command, Side.BUY) || !isFunded(command, Side.SELL))
        {
            return RejectCode.INSUFFICIENT_BALANCE;
        }
        for (int i = 0; i < newCount; i++)
        {
            if (null != state.orders.find(owner(), quotes.clientOrderIdOf(state.nextOrderId + i)))
            {
                return RejectCode.DUPLICATE_CLIENT_ORDER_ID;
            }
        }
        return RejectCode.NONE;
    }

    /** Checks the numbers of open orders that the command would leave. */
    private RejectCode checkCounts(final ReplaceQuotes command)
    {
        final int growth = command.levelCount - quotes.quoteCount();
        if (!state.orders.hasRoomFor(growth) || !ubs.hasRoomFor(1))
        {
            return RejectCode.BUSY;
        }
        if (quotes.otherCount() + command.levelCount > draft.instrument.definition().maxOpenOrders())
        {
            return RejectCode.TOO_MANY_OPEN_ORDERS;
        }
        final int maxOrders = state.orderCounts.limits(OrderCountLimiter.EXCHANGE_WIDE).maxOrders();
        if (0 != maxOrders && owner().openOrderCount() + growth > maxOrders)
        {
            outcome.withExceededLimit(maxOrders);
            return RejectCode.TOO_MANY_ORDERS_ON_EXCHANGE;
        }
        return RejectCode.NONE;
    }

    /** Whether the available balance and the holds of a side's quotes together cover that side's levels. */
    private boolean isFunded(final ReplaceQuotes command, final Side side)
    {
        final Instrument instrument = draft.instrument;
        long leftAmount =
            ubs.available(ubs.balance(draft.accountIndex, instrument.payAssetId(side))) + quotes.heldAmount(side);
        for (int i = 0; i < command.levelCount && leftAmount >= 0; i++)
        {
            final ReplaceQuotes.Level level = command.levels[i];
            if (side == level.side)
            {
                leftAmount -= OrderRules.heldFor(
                    instrument, side, instrument.lots(level.quantity), instrument.ticks(level.price));
            }
        }
        return leftAmount >= 0;
    }

    /** Runs before the new orders are added, so that they can use the funds and the prices that it frees. */
    private void cancelOrReduce(final ReplaceQuotes command)
    {
        int next = quotes.firstQuote();
        int leftCount = quotes.quoteCount();
        while (leftCount > 0)
        {
            next = order.at(next).nextOfAccount();
            if (quotes.isQuote(order))
            {
                leftCount--;
                final int level = quotes.levelOf(order);
                if (QuoteSet.NO_LEVEL == level)
                {
                    engine.cancel(order, OrderStatus.CANCELED, CloseReason.USER_REQUEST);
                }
                else
                {
                    keep(command, draft.instrument.lots(command.levels[level].quantity));
                }
            }
        }
    }

    private void keep(final ReplaceQuotes command, final long lots)
    {
        order.requestTimeNs(command.requestTimeNs);
        if (lots < order.leavesLots())
        {
            if (0 != state.orderCounts.limits(command.instrumentId).maxAmendments())
            {
                state.memory.addToCounters(order, 0, 1);
            }
            engine.amend(order, order.leavesLots() - lots);
        }
    }

    /** Returns the level's new order, or null if it would take liquidity and is left out. */
    private Order add(final ReplaceQuotes command, final int index)
    {
        draft(command, index);
        if (!isAuction() && state.books.opposite(command.instrumentId, draft.side).isReachedBy(draft.priceTicks))
        {
            return null;
        }

        final int payAssetId = draft.instrument.payAssetId(draft.side);
        place.clientOrderId.set(quotes.clientOrderIdOf(state.nextOrderId));
        draft.fingerprint = OrderFingerprint.of(place, NULL_VALUE);
        draft.payHandle = ubs.balance(draft.accountIndex, payAssetId);
        draft.receiveHandle = ubs.openBalance(draft.accountIndex, draft.instrument.receiveAssetId(draft.side));
        ubs.hold(draft.payHandle, draft.holdAmount, leg);
        orders.create(place, draft, order);
        events.onOrderAccepted(order, owner().nextAccountSeq(), payAssetId, leg);
        engine.rest(order);
        return order;
    }
}
