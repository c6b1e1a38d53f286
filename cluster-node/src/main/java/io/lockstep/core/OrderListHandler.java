package io.lockstep.core;

import io.lockstep.core.book.Order;
import io.lockstep.core.book.OrderDraft;
import io.lockstep.core.command.ListReference;
import io.lockstep.core.command.OrderReference;
import io.lockstep.core.command.PlaceOrder;
import io.lockstep.core.command.PlaceOrderList;
import io.lockstep.core.instrument.Instrument;
import io.lockstep.core.order.OrderLists;
import io.lockstep.core.types.CloseReason;
import io.lockstep.core.types.ContingencyType;
import io.lockstep.core.types.InstrumentStatus;
import io.lockstep.core.types.OrderStatus;
import io.lockstep.core.types.OrderType;
import io.lockstep.core.types.RejectCode;
import io.lockstep.core.types.Side;
import io.lockstep.core.ubs.Account;
import io.lockstep.core.ubs.BalanceLeg;
import io.lockstep.core.ubs.UBSCore;
import io.lockstep.feature.Feature;

import java.util.Arrays;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/**
 * Validates and applies the commands that place and cancel order lists, in the order of docs/api/rejects.md.
 * <p>
 * Only one order of an OCO pair can fill, so the pair shares the hold of the more expensive order: the first order
 * holds its full amount, and the second only the excess. Pending orders start without a hold.
 */
final class OrderListHandler
{
    private final ExchangeState state;
    private final UBSCore ubs;
    private final MatchingEngine engine;
    private final OrderCommandHandler orderHandler;
    private final ExchangeEvents events;
    private final CommandOutcome outcome;
    private final OrderRules rules;
    private final TrailingStopRules trailingRules;
    private final OrderDraft[] drafts = new OrderDraft[ContingencyType.MAX_ORDERS];
    private final OrderReference firstOrder = new OrderReference();
    private final BalanceLeg leg = new BalanceLeg();
    private final Order order;

    OrderListHandler(
        final ExchangeState state,
        final MatchingEngine engine,
        final OrderCommandHandler orderHandler,
        final ExchangeEvents events,
        final CommandOutcome outcome)
    {
        this.state = state;
        this.engine = engine;
        this.orderHandler = orderHandler;
        this.events = events;
        this.outcome = outcome;
        ubs = state.ubs;
        rules = new OrderRules(state);
        trailingRules = new TrailingStopRules(rules);
        order = state.memory.newView();
        Arrays.setAll(drafts, i -> new OrderDraft());
    }

    CommandOutcome place(final PlaceOrderList command)
    {
        RejectCode code = checkRequest(command);
        if (RejectCode.NONE != code)
        {
            return reject(code, command);
        }
        code = checkIds(command);
        if (RejectCode.NONE != code)
        {
            return reject(code, command);
        }
        if (isKnown(command))
        {
            return outcome.duplicate();
        }
        code = checkOrders(command);
        if (RejectCode.NONE != code)
        {
            return reject(code, command);
        }
        accept(command);
        return outcome;
    }

    private RejectCode checkRequest(final PlaceOrderList command)
    {
        if (!command.clientListId.isValid())
        {
            return RejectCode.INVALID_REQUEST_ID;
        }
        if (null == command.contingencyType ||
            (command.contingencyType.isSizedByProceeds() && !Feature.OPO_LISTS.isOn(state.featureLevel)))
        {
            return RejectCode.INVALID_ENUM_VALUE;
        }
        for (int i = 0; i < command.contingencyType.orderCount(); i++)
        {
            final RejectCode code = orderHandler.checkRequest(command.orders[i], drafts[i]);
            if (RejectCode.NONE != code)
            {
                return code;
            }
        }
        return RejectCode.NONE;
    }

    /** Rejects a client id that belongs to another order, to an open list, or to two orders of this list. */
    private RejectCode checkIds(final PlaceOrderList command)
    {
        final int count = command.contingencyType.orderCount();
        boolean isKnown = false;
        for (int i = 0; i < count; i++)
        {
            final Order known = orderHandler.findKnown(command.orders[i], drafts[i]);
            drafts[i].fingerprint = OrderFingerprint.of(command, i, known, state.featureLevel);
            if (null != known && !OrderCommandHandler.isRepeat(known, command.orders[i], drafts[i]))
            {
                return RejectCode.DUPLICATE_CLIENT_ORDER_ID;
            }
            isKnown |= null != known;
        }
        final boolean isListIdTaken = !isKnown && OrderLists.NONE != state.lists.find(
            drafts[0].accountIndex, command.clientListId, state.orders.idHash(command.accountId, command.clientListId));
        return isListIdTaken || hasSameIds(command.orders, count) ?
            RejectCode.DUPLICATE_CLIENT_ORDER_ID : RejectCode.NONE;
    }

    private static boolean hasSameIds(final PlaceOrder[] orders, final int count)
    {
        for (int i = 1; i < count; i++)
        {
            for (int j = 0; j < i; j++)
            {
                if (orders[i].clientOrderId.isSame(orders[j].clientOrderId))
                {
                    return true;
                }
            }
        }
        return false;
    }

    /** Whether the command is a resend. If so, its orders that are not yet evicted are added to the outcome. */
    private boolean isKnown(final PlaceOrderList command)
    {
        for (int i = 0; i < command.contingencyType.orderCount(); i++)
        {
            final Order known = orderHandler.findKnown(command.orders[i], drafts[i]);
            if (null != known)
            {
                outcome.addOrderState(known);
            }
        }
        return outcome.hasOrderState();
    }

    private RejectCode checkOrders(final PlaceOrderList command)
    {
        final int count = command.contingencyType.orderCount();
        RejectCode code = checkOwner(command, count);
        if (RejectCode.NONE != code)
        {
            return code;
        }
        if (!state.orders.hasRoomFor(count) || !ubs.hasRoomFor(1))
        {
            return RejectCode.BUSY;
        }
        final Instrument instrument = state.referenceData.instrument(command.instrumentId);
        if (null == instrument)
        {
            return RejectCode.UNKNOWN_INSTRUMENT;
        }
        code = command.contingencyType.isSizedByProceeds() ?
            checkSizedByProceeds(command, instrument) : checkTerms(command, instrument);
        if (RejectCode.NONE != code)
        {
            return code;
        }

        final Account account = ubs.accountAt(drafts[0].accountIndex);
        final int maxOthers = instrument.definition().maxOpenOrders() - count;
        if (state.orders.hasOpen(account, instrument.instrumentId(), maxOthers + 1))
        {
            return RejectCode.TOO_MANY_OPEN_ORDERS;
        }
        return orderHandler.withExceededLimit(state.orderCounts.check(account, command));
    }

    /** Until their activation, the pending orders of an OPO or OPOCO list have the working order's quantity. */
    private RejectCode checkSizedByProceeds(final PlaceOrderList command, final Instrument instrument)
    {
        for (int i = 1; i < command.contingencyType.orderCount(); i++)
        {
            if (Side.BUY != command.orders[0].side || Side.SELL != command.orders[i].side ||
                NULL_VALUE != command.orders[i].quantity)
            {
                return RejectCode.INVALID_COMBINATION;
            }
        }

        setPendingQuantity(command, command.orders[0].quantity);
        final RejectCode code = checkTerms(command, instrument);
        setPendingQuantity(command, NULL_VALUE);
        return code;
    }

    private static void setPendingQuantity(final PlaceOrderList command, final long quantity)
    {
        for (int i = 1; i < command.contingencyType.orderCount(); i++)
        {
            command.orders[i].quantity = quantity;
        }
    }

    private RejectCode checkTerms(final PlaceOrderList command, final Instrument instrument)
    {
        final int count = command.contingencyType.orderCount();
        final boolean hasWorkingOrder = command.contingencyType.hasWorkingOrder();
        final int firstOfPair = count - 2;
        final boolean hasPair = command.contingencyType.hasPair();
        if ((hasWorkingOrder && !isWorking(command.orders[0])) ||
            (hasPair && !isPair(command.orders[firstOfPair], command.orders[firstOfPair + 1])))
        {
            return RejectCode.INVALID_COMBINATION;
        }
        for (int i = 0; i < count; i++)
        {
            drafts[i].instrument = instrument;
            final RejectCode code = hasWorkingOrder && i > 0 ? checkLater(command, i) : checkNow(command, i);
            if (RejectCode.NONE != code)
            {
                return code;
            }
        }
        if (hasPair && !isAroundThePrice(drafts[firstOfPair], drafts[firstOfPair + 1]))
        {
            return RejectCode.INVALID_COMBINATION;
        }
        return hasWorkingOrder || isBeyondLastPrice(command.orders[0], drafts[0]) ?
            RejectCode.NONE : RejectCode.INVALID_COMBINATION;
    }

    /**
     * Whether an OCO's LIMIT_MAKER order is priced beyond the last price. The stop order needs no such check, because a
     * stop price that the last price has reached is rejected anyway.
     */
    private boolean isBeyondLastPrice(final PlaceOrder command, final OrderDraft draft)
    {
        final long lastPrice = draft.instrument.lastPrice();
        if (!Feature.OCO_PRICE_CHECK.isOn(state.featureLevel) || OrderType.LIMIT_MAKER != draft.orderType ||
            command.isPegged() || NULL_VALUE == lastPrice)
        {
            return true;
        }
        return Side.SELL == draft.side ? command.price > lastPrice : command.price < lastPrice;
    }

    private RejectCode checkOwner(final PlaceOrderList command, final int count)
    {
        // Lower feature levels let a list exceed an order rate limit, and their logs must replay unchanged.
        final int counted = Feature.LIST_COUNTS_ALL_ORDERS.isOn(state.featureLevel) ? count : 1;
        for (int i = 0; i < count; i++)
        {
            final RejectCode code = orderHandler.checkOwner(command.orders[i], drafts[i], counted);
            if (RejectCode.NONE != code)
            {
                return code;
            }
        }
        return RejectCode.NONE;
    }

    private RejectCode checkNow(final PlaceOrderList command, final int number)
    {
        final OrderDraft draft = drafts[number];
        draft.trailingBps = 0;
        return 0 == command.trailingBps[number] ? rules.check(command.orders[number], draft, null) :
            trailingRules.check(command.orders[number], command.trailingBps[number], draft);
    }

    /** Checks a pending order. The working order's price is the best estimate of the market price at activation. */
    private RejectCode checkLater(final PlaceOrderList command, final int number)
    {
        final OrderDraft draft = drafts[number];
        draft.trailingBps = 0;
        return 0 == command.trailingBps[number] ? rules.checkLater(command.orders[number], draft) :
            trailingRules.checkLater(
                command.orders[number], command.trailingBps[number], draft,
                draft.instrument.price(drafts[0].priceTicks));
    }

    private static boolean isWorking(final PlaceOrder order)
    {
        return OrderType.LIMIT == order.orderType || OrderType.LIMIT_MAKER == order.orderType;
    }

    /** Whether two orders form a valid OCO pair: the first takes a profit, the second stops a loss. */
    private static boolean isPair(final PlaceOrder first, final PlaceOrder second)
    {
        return first.side == second.side && first.quantity == second.quantity && NULL_VALUE != first.quantity &&
            (OrderType.LIMIT_MAKER == first.orderType || OrderType.TAKE_PROFIT == first.orderType ||
                OrderType.TAKE_PROFIT_LIMIT == first.orderType) &&
            (OrderType.STOP_LOSS == second.orderType || OrderType.STOP_LOSS_LIMIT == second.orderType);
    }

    private static boolean isAroundThePrice(final OrderDraft first, final OrderDraft second)
    {
        final long profitTicks = NULL_VALUE == first.stopTicks ? first.priceTicks : first.stopTicks;
        // A pending pegged order has no price yet.
        return NULL_VALUE == profitTicks ||
            (Side.SELL == first.side ? profitTicks > second.stopTicks : profitTicks < second.stopTicks);
    }

    /** Reduces the hold of a pair's second order to its excess over the first. A single order keeps its full hold. */
    static void shareHold(final OrderDraft[] drafts, final int count)
    {
        if (2 == count)
        {
            drafts[1].holdAmount = Math.max(0, drafts[1].holdAmount - drafts[0].holdAmount);
        }
    }

    private void accept(final PlaceOrderList command)
    {
        final ContingencyType type = command.contingencyType;
        final OrderDraft first = drafts[0];
        final Instrument instrument = first.instrument;
        final boolean isUnfillable = rules.isUnfillable();
        first.receiveHandle = ubs.openBalance(first.accountIndex, instrument.receiveAssetId(first.side));
        state.lists.add(
            state.nextOrderId, first.accountIndex, type, type.orderCount(), command.clientListId,
            state.orders.idHash(command.accountId, command.clientListId));
        events.onOrderListCreated(state.nextOrderId, command);
        if (type.hasWorkingOrder())
        {
            acceptWorking(command, isUnfillable);
            return;
        }
        shareHold(drafts, 2);
        for (int i = 0; i < 2; i++)
        {
            drafts[i].receiveHandle = first.receiveHandle;
            acceptNow(command, i);
            if (order.isWaiting())
            {
                engine.addWaiting(order);
            }
            else
            {
                engine.rest(order);
            }
        }
    }

    /** Creates an order with its hold. */
    private void acceptNow(final PlaceOrderList command, final int number)
    {
        final OrderDraft draft = drafts[number];
        if (draft.holdAmount > 0)
        {
            ubs.hold(draft.payHandle, draft.holdAmount, leg);
        }
        else
        {
            ubs.read(draft.payHandle, leg);
        }
        create(command, number);
        events.onOrderAccepted(
            order, ubs.accountAt(draft.accountIndex).nextAccountSeq(), draft.instrument.payAssetId(draft.side), leg);
    }

    private void create(final PlaceOrderList command, final int number)
    {
        final OrderDraft draft = drafts[number];
        draft.stopTicks = NULL_VALUE == command.orders[number].stopPrice ? NULL_VALUE : draft.stopTicks;
        orderHandler.create(command.orders[number], draft, order);
        order.joinList();
    }

    /** Creates the pending orders before matching the working order, because an immediate fill activates them. */
    private void acceptWorking(final PlaceOrderList command, final boolean isUnfillable)
    {
        final OrderDraft working = drafts[0];
        acceptNow(command, 0);
        state.orders.list(order);
        final int ref = order.ref();
        for (int i = 1; i < command.contingencyType.orderCount(); i++)
        {
            final OrderDraft draft = drafts[i];
            final boolean isSameSide = working.side == draft.side;
            draft.payHandle = isSameSide ? working.payHandle : working.receiveHandle;
            draft.receiveHandle = isSameSide ? working.receiveHandle : working.payHandle;
            draft.holdAmount = 0;
            create(command, i);
            order.isPending(true);
            state.orders.list(order);
            events.onOrderPending(order, ubs.accountAt(draft.accountIndex).nextAccountSeq());
        }
        order.at(ref);
        if (isUnfillable)
        {
            engine.end(order, OrderStatus.EXPIRED, CloseReason.FOK_NOT_FILLABLE);
        }
        else if (InstrumentStatus.PRE_OPEN == working.instrument.status())
        {
            engine.rest(order);
        }
        else
        {
            engine.execute(order, working.limitTicks);
            engine.triggerReached(working.instrument);
        }
    }

    CommandOutcome cancel(final ListReference command)
    {
        final boolean isById = NULL_VALUE != command.listId;
        final int accountIndex = ubs.accountIndex(command.accountId);
        RejectCode code = checkReference(command, accountIndex);
        if (RejectCode.NONE != code)
        {
            return reject(code, command);
        }
        final int list = isById ? state.lists.find(command.listId) : state.lists.find(
            accountIndex, command.clientListId, state.orders.idHash(command.accountId, command.clientListId));
        if (OrderLists.NONE != list && state.lists.accountIndex(list) == accountIndex &&
            order.at(firstOpen(list)).instrumentId() == command.instrumentId)
        {
            if (RejectCode.NONE != orderHandler.requestCancel(order, command.cancelId))
            {
                return reject(RejectCode.INVALID_REQUEST_ID, command);
            }
            engine.cancel(order, OrderStatus.CANCELED, CloseReason.USER_REQUEST);
            return outcome;
        }
        code = isById ? whyNotOpen(command) : RejectCode.UNKNOWN_ORDER;
        return RejectCode.ORDER_ALREADY_CLOSED == code && OrderStatus.CANCELED == outcome.orderState().status() ?
            outcome.duplicate() : reject(code, command);
    }

    private RejectCode checkReference(final ListReference command, final int accountIndex)
    {
        if (NULL_VALUE == command.listId && !command.clientListId.isValid())
        {
            return RejectCode.INVALID_REQUEST_ID;
        }
        if (UBSCore.NO_ACCOUNT == accountIndex)
        {
            return RejectCode.UNKNOWN_ACCOUNT;
        }
        return null == state.referenceData.instrument(command.instrumentId) ?
            RejectCode.UNKNOWN_INSTRUMENT : RejectCode.NONE;
    }

    private int firstOpen(final int list)
    {
        long orderId = state.lists.listId(list);
        while (Order.NONE == state.orders.open(orderId))
        {
            orderId++;
        }
        return state.orders.open(orderId);
    }

    /** A closed list is recognised by its first order, until that order is evicted. */
    private RejectCode whyNotOpen(final ListReference command)
    {
        firstOrder.accountId = command.accountId;
        firstOrder.instrumentId = command.instrumentId;
        firstOrder.orderId = command.listId;
        final boolean isClosed = RejectCode.NONE == orderHandler.find(firstOrder) &&
            Order.NONE == state.orders.open(command.listId);
        if (!isClosed)
        {
            outcome.reset();
        }
        return isClosed ? RejectCode.ORDER_ALREADY_CLOSED : RejectCode.UNKNOWN_ORDER;
    }

    private CommandOutcome reject(final RejectCode code, final PlaceOrderList command)
    {
        orderHandler.reportReject(code, NULL_VALUE, command.clientListId, command.orders[0]);
        return outcome.reject(code);
    }

    private CommandOutcome reject(final RejectCode code, final ListReference command)
    {
        events.onCommandRejected(
            code, command.accountId, command.listId, command.instrumentId, 0, command.clientListId);
        return outcome.reject(code);
    }
}
