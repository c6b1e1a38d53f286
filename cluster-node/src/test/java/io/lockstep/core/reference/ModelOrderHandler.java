package io.lockstep.core.reference;

import io.lockstep.core.command.AmendOrder;
import io.lockstep.core.command.MassCancel;
import io.lockstep.core.command.MoveOrder;
import io.lockstep.core.command.OrderReference;
import io.lockstep.core.command.PlaceOrder;
import io.lockstep.core.command.ReplaceOrder;
import io.lockstep.core.types.AccountStatus;
import io.lockstep.core.types.CloseReason;
import io.lockstep.core.types.InstrumentStatus;
import io.lockstep.core.types.OrderStatus;
import io.lockstep.core.types.OrderType;
import io.lockstep.core.types.RejectCode;
import io.lockstep.core.types.Side;
import io.lockstep.core.types.TimeInForce;
import io.lockstep.sbe.order.ChainRole;
import io.lockstep.sbe.order.OrderField;
import io.lockstep.sbe.order.OrderFieldValues;

import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/**
 * The reference model's order commands: each is a list of checks in the order of docs/api/rejects.md, then its effect.
 */
final class ModelOrderHandler
{
    final Limits limits;
    final ModelOrderLimits counts;
    private final ModelCatalog catalog;
    private final ModelLedger ledger;
    private final ModelOrders orders;
    private final ModelRates rates;
    private final OrderChecks checks;
    private final Settlement settlement;
    private final IncomingOrders incoming;

    ModelOrderHandler(
        final Limits limits,
        final ModelCatalog catalog,
        final ModelLedger ledger,
        final ModelOrders orders,
        final ModelRates rates,
        final ModelOrderLimits counts,
        final Settlement settlement,
        final IncomingOrders incoming)
    {
        this.limits = limits;
        this.catalog = catalog;
        this.ledger = ledger;
        this.orders = orders;
        this.rates = rates;
        this.counts = counts;
        this.checks = new OrderChecks(limits, ledger, orders);
        this.settlement = settlement;
        this.incoming = incoming;
    }

    Answer place(final PlaceOrder command, final long nowNs)
    {
        final String fields = "PLACE " + command.side + " " + fields(command, command.instrumentId);
        Refused.when(!command.clientOrderId.isValid(), RejectCode.INVALID_REQUEST_ID);
        Refused.when(null == command.side || areEnumsUnknown(command), RejectCode.INVALID_ENUM_VALUE);
        final ModelAccount account = catalog.tradingAccount(command.accountId);
        final ModelOrder known = knownUnlessFree(account, command, fields);
        if (null != known)
        {
            return Answer.duplicate(known);
        }
        checkMayOrder(account, List.of(command), nowNs);
        Refused.when(isFull(1), RejectCode.BUSY);
        final ModelOrder order =
            order(command, account, catalog.instrument(command.instrumentId), command.side, fields, nowNs);
        check(command, order);
        counts.check(List.of(order));
        orders.protections.check(order);
        accept(order);
        return Answer.done();
    }

    void accept(final ModelOrder order)
    {
        rates.add(order.account.accountId, order.createTimeNs);
        settlement.accept(order);
        incoming.arrive(order);
    }

    /** An order that its instrument takes, with what it has to hold. */
    void check(final PlaceOrder command, final ModelOrder order)
    {
        Refused.when(
            !Combinations.takes(order.instrument.status, command.orderType, command.timeInForce),
            RejectCode.INSTRUMENT_NOT_TRADING);
        Refused.when(!Combinations.isValid(command, command.side, limits.featureLevel), RejectCode.INVALID_COMBINATION);
        checkNumbers(command, order, null, order.createTimeNs);
    }

    /** An order that its instrument takes later. */
    void checkLater(final PlaceOrder command, final ModelOrder order)
    {
        Refused.when(!Combinations.isValid(command, command.side, limits.featureLevel), RejectCode.INVALID_COMBINATION);
        order.isPending = true;
        checks.checkFields(command, order);
        checks.checkAmountsLater(order);
    }

    Answer replace(final ReplaceOrder command, final long nowNs)
    {
        final PlaceOrder replacement = command.replacement;
        final OrderReference target = command.target;
        final String fields = "REPLACE " +
            (NULL_VALUE == target.orderId ? target.clientOrderId.toString() : "#" + target.orderId) + " " +
            fields(replacement, target.instrumentId);
        Refused.when(!replacement.clientOrderId.isValid(), RejectCode.INVALID_REQUEST_ID);
        Refused.when(areEnumsUnknown(replacement), RejectCode.INVALID_ENUM_VALUE);
        final ModelAccount account = catalog.tradingAccount(target.accountId);
        final boolean keepsId =
            replacement.isIdFreedByClose && isNamed(orders.find(account, replacement.clientOrderId.toString()), target);
        final ModelOrder known = keepsId ? null : known(account, replacement, fields);
        if (null != known)
        {
            return Answer.duplicate(known);
        }
        final ModelOrder filled = orders.open.values().stream()
            .filter(open -> open.account == account && isNamed(open, target) && replacement.continuesChain() &&
                replacement.quantity > 0 && replacement.quantity <= open.chainFilledQuantity())
            .findAny().orElse(null);
        if (null != filled)
        {
            Refused.when(NULL_VALUE == target.orderId && replacement.requestTimeNs <= account.forgottenRequestTimeNs,
                RejectCode.STALE_REQUEST);
            settlement.requestCancel(filled, replacement.clientOrderId);
            settlement.close(filled, OrderStatus.CANCELED, CloseReason.REDUCED_TO_FILLED);
            return Answer.done();
        }
        checkMayOrder(account, List.of(replacement), nowNs);
        final ModelOrder replaced = openOrder(target);
        Refused.when(
            OrderType.LIMIT != replacement.orderType && OrderType.LIMIT_MAKER != replacement.orderType,
            RejectCode.INVALID_COMBINATION);
        Refused.when(replaced.isWaiting || replaced.isLinked(), RejectCode.INVALID_COMBINATION);
        Refused.when(
            limits.featureLevel >= 7 && ModelOrder.isOfChain(replacement.options) &&
            replacement.options.get(OrderField.CHAIN_FILLED_QUANTITY) != replaced.chainFilledQuantity(),
            RejectCode.FILLED_QUANTITY_CHANGED);
        final PlaceOrder placed = replacement.continuesChain() ? restOfChain(replacement, replaced) : replacement;
        final ModelOrder order = order(placed, account, replaced.instrument, replaced.side, fields, nowNs);
        Refused.when(
            !Combinations.takes(order.instrument.status, order.type, order.timeInForce),
            RejectCode.INSTRUMENT_NOT_TRADING);
        Refused.when(
            !Combinations.isReplacementValid(placed, replaced.side, limits.featureLevel),
            RejectCode.INVALID_COMBINATION);
        checkNumbers(placed, order, replaced, nowNs);
        orders.protections.check(order);
        settlement.requestCancel(replaced, target.cancelId);
        rates.add(target.accountId, nowNs);
        settlement.replace(order, replaced);
        if (limits.featureLevel >= 9 && replacement.continuesChain() &&
            !replaced.options.has(OrderField.CHAIN_ORDER_ID))
        {
            replaced.chainRole = ChainRole.FIRST;
        }
        incoming.arrive(order);
        return Answer.done();
    }

    private static PlaceOrder restOfChain(final PlaceOrder total, final ModelOrder old)
    {
        Refused.when(total.quantity <= 0, RejectCode.INVALID_QUANTITY);
        final PlaceOrder rest = Mutations.copy(total);
        rest.quantity -= old.chainFilledQuantity();
        rest.quoteQuantity = NULL_VALUE;
        rest.stopPrice = NULL_VALUE;
        rest.expireTimeNs = TimeInForce.GTD == total.timeInForce ? old.expireTimeNs : NULL_VALUE;
        final boolean rests = List.of(TimeInForce.GTC, TimeInForce.GTD).contains(total.timeInForce);
        rest.displayQuantity =
            old.isIceberg() && rests ? old.displayLots * old.instrument.definition.lotSize() : NULL_VALUE;
        rest.options = new OrderFieldValues().set(total.options);
        if (!total.options.has(OrderField.CONNECTION_ID))
        {
            rest.options.set(OrderField.SESSION_ID, old.options.get(OrderField.SESSION_ID));
        }
        Stream.of(OrderField.STRATEGY_ID, OrderField.STRATEGY_TYPE, OrderField.CONNECTION_ID)
            .filter(field -> !total.options.has(field))
            .forEach(field -> rest.options.set(field, old.options.get(field)));
        rest.options.memo((total.options.has(OrderField.MEMO_SIZE) ? total.options : old.options).memo());
        rest.options.set(OrderField.CHAIN_FILLED_QUANTITY, old.chainFilledQuantity()).set(OrderField.CHAIN_ORDER_ID,
            old.options.has(OrderField.CHAIN_ORDER_ID) ? old.options.get(OrderField.CHAIN_ORDER_ID) : old.orderId);
        if (old.options.has(OrderField.CHAIN_FILLED_AMOUNT) || old.options.get(OrderField.CHAIN_FILLED_QUANTITY) <= 0)
        {
            final long amount = Math.max(0, old.options.get(OrderField.CHAIN_FILLED_AMOUNT)) + old.cumQuote;
            Refused.when(amount < 0, RejectCode.AMOUNT_OVERFLOW);
            rest.options.set(OrderField.CHAIN_FILLED_AMOUNT, amount);
        }
        return rest;
    }

    /** Null if no such order is open. */
    Side sideOfOpen(final OrderReference name)
    {
        return orders.open.values().stream()
            .filter(open -> open.account.accountId == name.accountId && isNamed(open, name))
            .map(open -> open.side).findAny().orElse(null);
    }

    private static boolean isNamed(final ModelOrder order, final OrderReference name)
    {
        return null != order && order.instrument.definition.instrumentId() == name.instrumentId &&
            (NULL_VALUE == name.orderId ?
            order.clientOrderId.equals(name.clientOrderId.toString()) : order.orderId == name.orderId);
    }

    Answer amend(final AmendOrder command)
    {
        final String newId = command.newClientOrderId.toString();
        final ModelOrder renamed = newId.isEmpty() ? null : renamed(command, newId);
        if (null != renamed)
        {
            return Answer.duplicate(renamed);
        }
        final ModelOrder order = openOrder(command.target);
        final boolean isNewId = !newId.isEmpty() && !newId.equals(order.clientOrderId);
        final long lotSize = order.instrument.definition.lotSize();
        Refused.when(InstrumentStatus.HALT == order.instrument.status, RejectCode.INSTRUMENT_NOT_TRADING);
        Refused.when(!isAmendable(order), RejectCode.INVALID_COMBINATION);
        Refused.when(command.quantity <= 0, RejectCode.INVALID_QUANTITY);
        Refused.when(0 != command.quantity % lotSize, RejectCode.QUANTITY_NOT_ON_LOT);
        final long lots = command.quantity / lotSize;
        if (lots == order.lots && !isNewId)
        {
            return Answer.duplicate(order);
        }
        Refused.when(lots > order.lots || lots <= order.cum, RejectCode.AMEND_NOT_SMALLER);
        if (isNewId)
        {
            Refused.when(!command.newClientOrderId.isValid(), RejectCode.INVALID_REQUEST_ID);
            final ModelOrder known = orders.find(order.account, newId);
            Refused.when(
                null != known && (command.isIdFreedByClose ? null == known.endStatus : !isCancelledByOwner(known)),
                RejectCode.DUPLICATE_CLIENT_ORDER_ID);
            Refused.when(lots == order.lots, RejectCode.AMEND_NOT_SMALLER);
        }
        counts.countAmendment(order);

        final ModelOrder partner = null == order.list ? null : order.list.partnerOf(order);
        if (null != partner)
        {
            reduce(partner, lots);
        }
        if (isNewId)
        {
            settlement.rename(order, newId);
        }
        reduce(order, lots);
        return Answer.done();
    }

    private boolean isAmendable(final ModelOrder order)
    {
        return limits.isLevel6() ? !order.isByQuote() && !(order.isPending && order.list.isPaidByWorking()) :
            !order.isWaiting && !order.isLinked();
    }

    private void reduce(final ModelOrder order, final long toLots)
    {
        settlement.reduce(order, order.lots - toLots, CloseReason.USER_REQUEST);
        order.shown = Math.min(order.shown, order.leaves);
    }

    /** Returns the order that an earlier copy of this amendment renamed, so that its old id is unknown, or null. */
    private ModelOrder renamed(final AmendOrder command, final String newId)
    {
        final ModelAccount account = catalog.accounts.get(command.target.accountId);
        if (null == account || NULL_VALUE != command.target.orderId || !command.target.clientOrderId.isValid())
        {
            return null;
        }
        final ModelOrder old = orders.find(account, command.target.clientOrderId.toString());
        final ModelOrder order = orders.find(account, newId);
        return (null == old || old.instrument.definition.instrumentId() != command.target.instrumentId) &&
            null != order && null == order.endStatus && (!order.isWaiting || isAmendable(order)) &&
            order.instrument.definition.instrumentId() == command.target.instrumentId &&
            order.lots * order.instrument.definition.lotSize() == command.quantity ? order : null;
    }

    /** It arrives anew at its new price, but stays the order that it is. */
    Answer move(final MoveOrder command, final long nowNs)
    {
        final ModelOrder order = openOrder(command.target);
        Refused.when(order.isWaiting || order.isLinked(), RejectCode.INVALID_COMBINATION);
        final boolean isAhead = command.requestTimeNs > nowNs + limits.maxRequestTimeAheadNs;
        if (command.price == order.priceTicks * order.instrument.definition.tickSize())
        {
            order.requestTimeNs = isAhead ? order.requestTimeNs : Math.max(order.requestTimeNs, command.requestTimeNs);
            return Answer.duplicate(order);
        }
        Refused.when(isAhead || command.requestTimeNs <= order.requestTimeNs, RejectCode.STALE_REQUEST);
        catalog.closure.checkTrading();
        Refused.when(AccountStatus.ACTIVE != order.account.status, RejectCode.ACCOUNT_NOT_ACTIVE);
        Refused.when(
            !Combinations.takes(
                order.instrument.status, OrderType.LIMIT_MAKER == order.type ? order.type : OrderType.LIMIT,
                order.timeInForce),
            RejectCode.INSTRUMENT_NOT_TRADING);
        final long priceTicks = checks.checkMove(order, command.price);
        order.requestTimeNs = command.requestTimeNs;
        order.instrument.side(order.side).remove(order);
        settlement.move(order, priceTicks);
        incoming.arrive(order);
        return Answer.done();
    }

    Answer cancel(final OrderReference command)
    {
        final ModelOrder order = find(command);
        if (OrderStatus.CANCELED == order.status())
        {
            return Answer.duplicate(order);
        }
        checkOpen(order);
        settlement.requestCancel(order, command.cancelId);
        settlement.close(order, OrderStatus.CANCELED, CloseReason.USER_REQUEST);
        return Answer.done();
    }

    Answer query(final OrderReference query)
    {
        return Answer.status(find(query));
    }

    Answer massCancel(final MassCancel command)
    {
        Refused.when(command.hasSide && null == command.side, RejectCode.INVALID_ENUM_VALUE);
        final ModelAccount account = catalog.account(command.accountId);
        final ModelInstrument instrument = 0 == command.instrumentId ? null : catalog.instrument(command.instrumentId);
        return Answer.cancelled(cancelAll(
            order -> order.account == account &&
                (null == instrument || order.instrument == instrument) &&
                (!command.hasSide || order.side == command.side),
            CloseReason.MASS_CANCEL));
    }

    /** By order id. */
    int cancelAll(final Predicate<ModelOrder> isMeant, final CloseReason reason)
    {
        final List<ModelOrder> meant = orders.open.values().stream().filter(isMeant).toList();
        return settlement.closeAll(meant, reason);
    }

    /** Before anything else happens: all orders whose time has come. */
    void expire(final long nowNs)
    {
        orders.open.values().stream()
            .filter(order -> NULL_VALUE != order.expireTimeNs && order.expireTimeNs <= nowNs)
            .sorted(Comparator.<ModelOrder>comparingLong(order -> order.expireTimeNs)
                .thenComparingLong(order -> order.orderId))
            .toList()
            .forEach(order -> settlement.close(order, OrderStatus.EXPIRED, CloseReason.GTD_EXPIRED));
    }

    static boolean areEnumsUnknown(final PlaceOrder command)
    {
        return null == command.orderType || null == command.timeInForce || null == command.selfTradePrevention ||
            null == command.pegPriceType();
    }

    /** The client order id of an order that its owner cancelled can be reused. */
    private boolean isIdFree(final ModelAccount account, final PlaceOrder command)
    {
        final ModelOrder known = orders.find(account, command.clientOrderId.toString());
        return null != known && isCancelledByOwner(known) && known.requestTimeNs < command.requestTimeNs;
    }

    private static boolean isCancelledByOwner(final ModelOrder order)
    {
        return OrderStatus.CANCELED == order.endStatus &&
            List.of(CloseReason.USER_REQUEST, CloseReason.MASS_CANCEL, CloseReason.REPLACED).contains(order.endReason);
    }

    /** As {@link #known}, but a command may use the id of an order that its owner has cancelled. */
    ModelOrder knownUnlessFree(final ModelAccount account, final PlaceOrder command, final String fields)
    {
        return command.mayReuseId && isIdFree(account, command) ? null : known(account, command, fields);
    }

    /** The order that this command placed before, or null. */
    ModelOrder known(final ModelAccount account, final PlaceOrder command, final String fields)
    {
        final ModelOrder known = orders.find(account, command.clientOrderId.toString());
        if (command.isIdFreedByClose)
        {
            Refused.when(null != known && null == known.endStatus, RejectCode.DUPLICATE_CLIENT_ORDER_ID);
            return null;
        }
        Refused.when(null != known && !known.command.equals(fields), RejectCode.DUPLICATE_CLIENT_ORDER_ID);
        return known;
    }

    void checkMayOrder(final ModelAccount account, final List<PlaceOrder> commands, final long nowNs)
    {
        final long requestTimeNs = commands.get(0).requestTimeNs;
        final boolean isForgotten = NULL_VALUE != account.forgottenRequestTimeNs &&
            requestTimeNs <= account.forgottenRequestTimeNs;
        Refused.when(
            NULL_VALUE == requestTimeNs || isForgotten || requestTimeNs > nowNs + limits.maxRequestTimeAheadNs,
            RejectCode.STALE_REQUEST);
        orders.checkUntraded(commands.get(0), account);
        catalog.closure.checkTrading();
        Refused.when(AccountStatus.ACTIVE != account.status, RejectCode.ACCOUNT_NOT_ACTIVE);
        rates.check(account.accountId, nowNs, commands.size());
        commands.forEach(command -> orders.checkUntraded(command, account));
    }

    boolean isFull(final int count)
    {
        return orders.open.size() + count > limits.maxOpenOrders || !ledger.hasRoomFor(1);
    }

    private void checkNumbers(
        final PlaceOrder command, final ModelOrder order, final ModelOrder replaced, final long nowNs)
    {
        Refused.when(
            TimeInForce.GTD == command.timeInForce && command.expireTimeNs <= nowNs, RejectCode.INVALID_EXPIRY);
        checks.checkFields(command, order);
        checks.checkAmounts(order, replaced);
    }

    static ModelOrder order(
        final PlaceOrder command,
        final ModelAccount account,
        final ModelInstrument instrument,
        final Side side,
        final String fields,
        final long nowNs)
    {
        final ModelOrder order = new ModelOrder();
        order.account = account;
        order.instrument = instrument;
        order.clientOrderId = command.clientOrderId.toString();
        order.command = fields;
        order.side = side;
        order.type = command.orderType;
        order.timeInForce = command.timeInForce;
        order.selfTradePrevention = command.selfTradePrevention;
        order.expireTimeNs = command.expireTimeNs;
        order.createTimeNs = nowNs;
        order.requestTimeNs = command.requestTimeNs;
        order.options = null == command.options ? order.options : command.options;
        return order;
    }

    static String fields(final PlaceOrder command, final int instrumentId)
    {
        return new Line("in").with("instrument", instrumentId).with("type", command.orderType)
            .with("tif", command.timeInForce).with("stp", command.selfTradePrevention).with("price", command.price)
            .with("quantity", command.quantity).with("quote", command.quoteQuantity).with("stop", command.stopPrice)
            .with("display", command.displayQuantity).with("expire", command.expireTimeNs) + options(command);
    }

    static String options(final PlaceOrder command)
    {
        return null == command.options ? "" : " fields " + command.options;
    }

    private ModelOrder find(final OrderReference command)
    {
        final boolean isById = NULL_VALUE != command.orderId;
        Refused.when(!isById && !command.clientOrderId.isValid(), RejectCode.INVALID_REQUEST_ID);
        final ModelAccount account = catalog.account(command.accountId);
        final ModelInstrument instrument = catalog.instrument(command.instrumentId);
        final ModelOrder order = isById ? orders.find(command.orderId) :
            orders.find(account, command.clientOrderId.toString());
        Refused.when(
            null == order || order.account != account || order.instrument != instrument, RejectCode.UNKNOWN_ORDER);
        return order;
    }

    private ModelOrder openOrder(final OrderReference command)
    {
        final ModelOrder order = find(command);
        checkOpen(order);
        return order;
    }

    private static void checkOpen(final ModelOrder order)
    {
        if (null != order.endStatus)
        {
            throw new Refused(RejectCode.ORDER_ALREADY_CLOSED, order);
        }
    }
}
