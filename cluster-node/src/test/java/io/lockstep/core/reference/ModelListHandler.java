package io.lockstep.core.reference;

import io.lockstep.core.command.ListReference;
import io.lockstep.core.command.PlaceOrder;
import io.lockstep.core.command.PlaceOrderList;
import io.lockstep.core.types.CloseReason;
import io.lockstep.core.types.ContingencyType;
import io.lockstep.core.types.OrderStatus;
import io.lockstep.core.types.OrderType;
import io.lockstep.core.types.RejectCode;
import io.lockstep.core.types.Side;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/** The reference model's order list commands. */
final class ModelListHandler
{
    private static final Set<OrderType> PROFIT =
        EnumSet.of(OrderType.LIMIT_MAKER, OrderType.TAKE_PROFIT, OrderType.TAKE_PROFIT_LIMIT);
    private static final Set<OrderType> LOSS = EnumSet.of(OrderType.STOP_LOSS, OrderType.STOP_LOSS_LIMIT);

    private static final Set<OrderType> WORKING = EnumSet.of(OrderType.LIMIT, OrderType.LIMIT_MAKER);

    private final ModelCatalog catalog;
    private final ModelOrders orders;
    private final ModelOrderHandler desk;
    private final ModelRates rates;
    private final Settlement settlement;
    private final IncomingOrders incoming;
    private final ModelEvents events;

    ModelListHandler(
        final ModelCatalog catalog,
        final ModelOrders orders,
        final ModelOrderHandler desk,
        final ModelRates rates,
        final Settlement settlement,
        final IncomingOrders incoming,
        final ModelEvents events)
    {
        this.catalog = catalog;
        this.orders = orders;
        this.desk = desk;
        this.rates = rates;
        this.settlement = settlement;
        this.incoming = incoming;
        this.events = events;
    }

    Answer place(final PlaceOrderList command, final long nowNs)
    {
        Refused.when(!command.clientListId.isValid(), RejectCode.INVALID_REQUEST_ID);
        Refused.when(
            null == command.contingencyType || (command.contingencyType.code() > 3 && !desk.limits.isLevel6()),
            RejectCode.INVALID_ENUM_VALUE);
        final List<PlaceOrder> listed = listed(command);
        for (final PlaceOrder order : listed)
        {
            Refused.when(!order.clientOrderId.isValid(), RejectCode.INVALID_REQUEST_ID);
            Refused.when(null == order.side || ModelOrderHandler.areEnumsUnknown(order), RejectCode.INVALID_ENUM_VALUE);
            catalog.tradingAccount(order.accountId);
        }
        final ModelAccount account = catalog.tradingAccount(command.accountId);
        final List<ModelOrder> known = new ArrayList<>();
        for (int i = 0; i < listed.size(); i++)
        {
            final ModelOrder before = desk.known(account, listed.get(i), fields(command, i));
            if (null != before)
            {
                known.add(before);
            }
        }
        if (!known.isEmpty())
        {
            return Answer.duplicate(known);
        }
        final String clientListId = command.clientListId.toString();
        Refused.when(
            listed.stream().map(order -> order.clientOrderId.toString()).distinct().count() < listed.size() ||
            orders.openLists().stream().anyMatch(
                list -> list.account() == account && list.clientListId().equals(clientListId)),
            RejectCode.DUPLICATE_CLIENT_ORDER_ID);
        desk.checkMayOrder(account, listed, nowNs);
        Refused.when(desk.isFull(listed.size()), RejectCode.BUSY);
        final ModelInstrument instrument = catalog.instrument(command.instrumentId);
        final List<ModelOrder> checked = checkOrders(sized(command), account, instrument, nowNs);
        desk.counts.check(checked);

        for (int i = 0; i < listed.size(); i++)
        {
            checked.get(i).command = fields(command, i);
            ModelTrailingStops.follow(checked.get(i), listed.get(i));
        }
        accept(new ModelList(orders.nextOrderId, account, command.contingencyType, clientListId, checked));
        return Answer.done();
    }

    /** The pending orders of an OPO list are checked with the working order's quantity. */
    private static PlaceOrderList sized(final PlaceOrderList command)
    {
        if (ContingencyType.OPO != command.contingencyType && ContingencyType.OPOCO != command.contingencyType)
        {
            return command;
        }

        final PlaceOrderList copy = OrderListGenerator.copy(command);
        listed(copy).stream().skip(1).forEach(order ->
        {
            Refused.when(
                Side.BUY != copy.orders[0].side || Side.SELL != order.side || NULL_VALUE != order.quantity,
                RejectCode.INVALID_COMBINATION);
            order.quantity = copy.orders[0].quantity;
        });
        return copy;
    }

    private List<ModelOrder> checkOrders(
        final PlaceOrderList command, final ModelAccount account, final ModelInstrument instrument, final long nowNs)
    {
        final List<PlaceOrder> listed = listed(command);
        final boolean hasWorking = ContingencyType.OCO != command.contingencyType;
        final int pairAt = hasWorking && 2 == listed.size() ? -1 : listed.size() - 2;
        Refused.when(
            (hasWorking && !WORKING.contains(listed.get(0).orderType)) ||
            (pairAt >= 0 && !isPair(listed.get(pairAt), listed.get(pairAt + 1))),
            RejectCode.INVALID_COMBINATION);
        final List<ModelOrder> checked = new ArrayList<>();
        for (int i = 0; i < listed.size(); i++)
        {
            checked.add(check(command, i, account, instrument, nowNs, hasWorking && i > 0 ? checked.get(0) : null));
        }
        Refused.when(
            pairAt >= 0 && !isAroundThePrice(checked.get(pairAt), checked.get(pairAt + 1)),
            RejectCode.INVALID_COMBINATION);
        Refused.when(
            !hasWorking && desk.limits.isLevel6() && !listed.get(0).isPegged() && isBehindTheLastPrice(checked.get(0)),
            RejectCode.INVALID_COMBINATION);
        Refused.when(
            orders.openCount(account, instrument) + listed.size() > instrument.definition.maxOpenOrders(),
            RejectCode.TOO_MANY_OPEN_ORDERS);
        return checked;
    }

    private static List<PlaceOrder> listed(final PlaceOrderList command)
    {
        return List.of(command.orders).subList(0, command.contingencyType.orderCount());
    }

    /** An order is checked as if it came alone: now, or when the working order, if there is one, is filled. */
    private ModelOrder check(
        final PlaceOrderList command,
        final int number,
        final ModelAccount account,
        final ModelInstrument instrument,
        final long nowNs,
        final ModelOrder working)
    {
        final int trailingBps = command.trailingBps[number];
        PlaceOrder order = command.orders[number];
        final ModelOrder checked = ModelOrderHandler.order(order, account, instrument, order.side, null, nowNs);
        if (0 != trailingBps)
        {
            ModelTrailingStops.checkDistance(order, trailingBps);
            final long fromPrice = null == working ? instrument.anchorPrice() : instrument.price(working.priceTicks);
            Refused.when(NULL_VALUE == order.stopPrice && NULL_VALUE == fromPrice, RejectCode.NO_LIQUIDITY);
            order = ModelTrailingStops.trail(checked, order, trailingBps, fromPrice);
        }
        if (null == working)
        {
            desk.check(order, checked);
        }
        else
        {
            desk.checkLater(order, checked);
        }
        return checked;
    }

    private static boolean isBehindTheLastPrice(final ModelOrder profit)
    {
        final long lastPrice = profit.instrument.lastPrice;
        return OrderType.LIMIT_MAKER == profit.type && NULL_VALUE != lastPrice &&
            profit.accepts(lastPrice, profit.instrument.price(profit.priceTicks));
    }

    /** One takes a profit and the other stops a loss, of the same quantity. */
    private static boolean isPair(final PlaceOrder profit, final PlaceOrder loss)
    {
        return PROFIT.contains(profit.orderType) && LOSS.contains(loss.orderType) && profit.side == loss.side &&
            NULL_VALUE != profit.quantity && profit.quantity == loss.quantity;
    }

    private static boolean isAroundThePrice(final ModelOrder profit, final ModelOrder loss)
    {
        final long profitTicks = NULL_VALUE == profit.stopTicks ? profit.priceTicks : profit.stopTicks;
        return NULL_VALUE == profitTicks ||
            (profit.isBuy() ? profitTicks < loss.stopTicks : profitTicks > loss.stopTicks);
    }

    /** Together they hold what the dearer one needs. */
    static void shareHold(final ModelOrder first, final ModelOrder second)
    {
        final long both = Math.max(first.hold, second.hold);
        second.hold = both - first.hold;
    }

    private void accept(final ModelList list)
    {
        final ModelOrder first = list.orders().get(0);
        events.orderListCreated(list, first.instrument);
        list.orders().forEach(order -> order.list = list);
        if (ContingencyType.OCO == list.type())
        {
            shareHold(first, list.orders().get(1));
            list.orders().forEach(desk::accept);
            return;
        }
        settlement.accept(first);
        list.orders().stream().skip(1).forEach(settlement::pend);
        list.orders().forEach(order -> rates.add(list.account().accountId, order.createTimeNs));
        incoming.arrive(first);
    }

    private static String fields(final PlaceOrderList command, final int number)
    {
        return "LIST " + command.contingencyType + " " +
            Arrays.toString(Arrays.copyOf(command.trailingBps, command.contingencyType.orderCount())) + " " +
            command.clientListId + " " + number + " of " +
            listed(command).stream().map(order -> order.clientOrderId + " " + order.side + " " +
                ModelOrderHandler.fields(order, order.instrumentId)).collect(Collectors.joining(", "));
    }

    Answer cancel(final ListReference command)
    {
        final boolean isById = NULL_VALUE != command.listId;
        Refused.when(!isById && !command.clientListId.isValid(), RejectCode.INVALID_REQUEST_ID);
        final ModelAccount account = catalog.account(command.accountId);
        final ModelInstrument instrument = catalog.instrument(command.instrumentId);
        final ModelList list = orders.openLists().stream()
            .filter(open -> open.account() == account && open.orders().get(0).instrument == instrument &&
                (isById ? open.listId() == command.listId :
                    open.clientListId().equals(command.clientListId.toString())))
            .findFirst().orElse(null);
        if (null != list)
        {
            settlement.requestCancel(list.openBut(null).get(0), command.cancelId);
            settlement.close(list.openBut(null).get(0), OrderStatus.CANCELED, CloseReason.USER_REQUEST);
            return Answer.done();
        }
        final ModelOrder first = isById ? orders.find(command.listId) : null;
        Refused.when(
            null == first || first.account != account || first.instrument != instrument || null == first.endStatus,
            RejectCode.UNKNOWN_ORDER);
        if (OrderStatus.CANCELED == first.endStatus)
        {
            return Answer.duplicate(first);
        }
        throw new Refused(RejectCode.ORDER_ALREADY_CLOSED, first);
    }
}
