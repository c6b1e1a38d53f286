package io.lockstep.core.reference;

import io.lockstep.core.command.PlaceOrder;
import io.lockstep.core.command.ReplaceQuotes;
import io.lockstep.core.types.AccountStatus;
import io.lockstep.core.types.CloseReason;
import io.lockstep.core.types.InstrumentStatus;
import io.lockstep.core.types.OrderLimits;
import io.lockstep.core.types.OrderStatus;
import io.lockstep.core.types.OrderType;
import io.lockstep.core.types.RejectCode;
import io.lockstep.core.types.SelfTradePrevention;
import io.lockstep.core.types.Side;
import io.lockstep.core.types.TimeInForce;
import io.lockstep.sbe.order.OrderField;
import io.lockstep.sbe.order.OrderFieldValues;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/** The reference model's replacement of quotes, as docs/trading/quotes.md describes it. */
final class ModelQuotes
{
    private static final int MAX_LEVELS = 40;

    private final ReferenceExchange exchange;
    private final ModelOrders orders;
    private final OrderChecks checks;
    private final Settlement settlement;

    ModelQuotes(final ReferenceExchange exchange, final Settlement settlement)
    {
        this.exchange = exchange;
        this.orders = exchange.orders;
        this.checks = new OrderChecks(exchange.limits, exchange.ledger, orders);
        this.settlement = settlement;
    }

    static boolean isQuote(final ModelOrder order)
    {
        return order.clientOrderId.equals("q:" + order.orderId) && TimeInForce.GTC == order.timeInForce &&
            List.of(OrderType.LIMIT, OrderType.LIMIT_MAKER).contains(order.type) && !order.isIceberg() &&
            null == order.list;
    }

    Answer replace(final ReplaceQuotes command, final long nowNs)
    {
        if (command.levelCount < 0 || command.levelCount > MAX_LEVELS)
        {
            throw new Refused(RejectCode.TOO_MANY_QUOTE_LEVELS, null, MAX_LEVELS);
        }
        final ModelAccount account = exchange.catalog.tradingAccount(command.accountId);
        final ModelInstrument instrument = exchange.catalog.instrument(command.instrumentId);
        final List<ModelOrder> old = orders.open.values().stream()
            .filter(order -> order.account == account && order.instrument == instrument && isQuote(order)).toList();
        Refused.when(
            command.requestTimeNs <= account.forgottenRequestTimeNs ||
            command.requestTimeNs > nowNs + exchange.limits.maxRequestTimeAheadNs ||
            old.stream().anyMatch(order -> order.requestTimeNs >= command.requestTimeNs), RejectCode.STALE_REQUEST);
        if (command.levelCount > 0)
        {
            exchange.closure.checkTrading();
            Refused.when(AccountStatus.ACTIVE != account.status, RejectCode.ACCOUNT_NOT_ACTIVE);
            Refused.when(
                !Combinations.takes(instrument.status, typeIn(instrument), TimeInForce.GTC),
                RejectCode.INSTRUMENT_NOT_TRADING);
            orders.protections.check(command.accountId, command.instrumentId);
        }

        // The order at each level, kept or new, with the lots that it is to have open.
        final Map<ModelOrder, Long> wanted = new LinkedHashMap<>();
        for (int i = 0; i < command.levelCount; i++)
        {
            try
            {
                final ReplaceQuotes.Level level = command.levels[i];
                Refused.when(null == level.side, RejectCode.INVALID_ENUM_VALUE);
                final ModelOrder order = old.stream().filter(quote -> !wanted.containsKey(quote) && fits(quote, level))
                    .filter(quote -> null == command.options || isOfConnection(quote, command.options))
                    .findFirst().orElseGet(() -> newOrder(command, level, account, instrument, nowNs));
                wanted.keySet().forEach(earlier -> checkPair(earlier, order));
                wanted.put(order, level.quantity / instrument.definition.lotSize());
            }
            catch (final Refused refused)
            {
                throw new Refused(refused.code(), null, i + 1);
            }
        }
        checkTogether(old, wanted, nowNs);
        return apply(old, wanted, command.requestTimeNs);
    }

    private boolean isOfConnection(final ModelOrder quote, final OrderFieldValues options)
    {
        return orders.sessionId == quote.options.get(OrderField.SESSION_ID) &&
            options.get(OrderField.CONNECTION_ID) == quote.options.get(OrderField.CONNECTION_ID);
    }

    private static OrderType typeIn(final ModelInstrument instrument)
    {
        return InstrumentStatus.PRE_OPEN == instrument.status ? OrderType.LIMIT : OrderType.LIMIT_MAKER;
    }

    private OrderLimits limitsOf(final int instrumentId)
    {
        return exchange.counts.limits.getOrDefault(instrumentId, OrderLimits.NONE);
    }

    private boolean fits(final ModelOrder quote, final ReplaceQuotes.Level level)
    {
        final long lotSize = quote.instrument.definition.lotSize();
        final int limit = limitsOf(quote.instrument.definition.instrumentId()).maxAmendments();
        final boolean isReduced = level.quantity > 0 && level.quantity < quote.leaves * lotSize &&
            0 == level.quantity % lotSize && (0 == limit || quote.amendments < limit);
        return quote.side == level.side && quote.priceTicks * quote.instrument.definition.tickSize() == level.price &&
            (level.quantity == quote.leaves * lotSize || isReduced);
    }

    private ModelOrder newOrder(
        final ReplaceQuotes command,
        final ReplaceQuotes.Level level,
        final ModelAccount account,
        final ModelInstrument instrument,
        final long nowNs)
    {
        final PlaceOrder place = new PlaceOrder();
        place.options = command.options;
        place.side = level.side;
        place.orderType = typeIn(instrument);
        place.timeInForce = TimeInForce.GTC;
        place.selfTradePrevention = SelfTradePrevention.EXPIRE_TAKER;
        // A missing number is as invalid as a negative one.
        place.price = Math.max(-1, level.price);
        place.quantity = Math.max(-1, level.quantity);
        place.quoteQuantity = NULL_VALUE;
        place.stopPrice = NULL_VALUE;
        place.displayQuantity = NULL_VALUE;
        place.expireTimeNs = NULL_VALUE;
        place.requestTimeNs = command.requestTimeNs;
        final String fields = "PLACE " + level.side + " " + ModelOrderHandler.fields(place, command.instrumentId);
        final ModelOrder order = ModelOrderHandler.order(place, account, instrument, level.side, fields, nowNs);
        checks.checkFields(place, order);
        checks.checkAmountsLater(order);
        order.hold = holdOf(order, order.lots).longValueExact();
        order.neededHold = order.hold;
        return order;
    }

    private static BigInteger holdOf(final ModelOrder order, final long lots)
    {
        return order.isBuy() ? order.instrument.notional(order.priceTicks, lots) :
            BigInteger.valueOf(lots).multiply(BigInteger.valueOf(order.instrument.basePerLot));
    }

    private static void checkPair(final ModelOrder earlier, final ModelOrder order)
    {
        Refused.when(
            earlier.side == order.side && earlier.priceTicks == order.priceTicks, RejectCode.DUPLICATE_QUOTE_LEVEL);
        Refused.when(
            earlier.side != order.side && order.accepts(earlier.priceTicks, order.priceTicks),
            RejectCode.CROSSED_QUOTES);
    }

    private void checkTogether(final List<ModelOrder> old, final Map<ModelOrder, Long> wanted, final long nowNs)
    {
        final List<ModelOrder> added = wanted.keySet().stream().filter(order -> !old.contains(order)).toList();
        if (added.isEmpty())
        {
            return;
        }
        final ModelAccount account = added.get(0).account;
        final ModelInstrument instrument = added.get(0).instrument;
        exchange.rates.check(account.accountId, nowNs, added.size());

        final List<ModelOrder> after = new ArrayList<>(orders.open.values());
        after.removeAll(old);
        after.addAll(wanted.keySet());
        Refused.when(after.size() > exchange.limits.maxOpenOrders || !exchange.ledger.hasRoomFor(1), RejectCode.BUSY);
        after.removeIf(order -> order.account != account);
        Refused.when(
            after.stream().filter(order -> order.instrument == instrument).count() >
            instrument.definition.maxOpenOrders(), RejectCode.TOO_MANY_OPEN_ORDERS);
        final int maxOrders = limitsOf(0).maxOrders();
        if (0 != maxOrders && after.size() > maxOrders)
        {
            throw new Refused(RejectCode.TOO_MANY_ORDERS_ON_EXCHANGE, null, maxOrders);
        }

        for (final ModelOrder order : added)
        {
            final Side side = order.side;
            final BigInteger needed = wanted.keySet().stream().filter(other -> other.side == side)
                .map(other -> holdOf(other, wanted.get(other))).reduce(BigInteger.ZERO, BigInteger::add);
            final long funds = exchange.ledger.available(account.accountId, order.payAssetId()) +
                old.stream().filter(quote -> quote.side == side).mapToLong(quote -> quote.hold).sum();
            Refused.when(needed.compareTo(BigInteger.valueOf(funds)) > 0, RejectCode.INSUFFICIENT_BALANCE);
        }
        for (int i = 0; i < added.size(); i++)
        {
            Refused.when(
                null != orders.find(account, "q:" + (orders.nextOrderId + i)), RejectCode.DUPLICATE_CLIENT_ORDER_ID);
        }
    }

    private Answer apply(final List<ModelOrder> old, final Map<ModelOrder, Long> wanted, final long requestTimeNs)
    {
        for (final ModelOrder quote : old)
        {
            if (!wanted.containsKey(quote))
            {
                settlement.close(quote, OrderStatus.CANCELED, CloseReason.USER_REQUEST);
                continue;
            }
            quote.requestTimeNs = requestTimeNs;
            if (wanted.get(quote) < quote.leaves)
            {
                exchange.counts.countAmendment(quote);
                settlement.reduce(quote, quote.leaves - wanted.get(quote), CloseReason.USER_REQUEST);
                quote.shown = quote.leaves;
            }
        }

        final StringJoiner levels = new StringJoiner(" ");
        for (final ModelOrder order : wanted.keySet())
        {
            if (!old.contains(order) &&
                (OrderType.LIMIT == order.type || !OrderChecks.wouldTake(order, order.priceTicks)))
            {
                order.clientOrderId = "q:" + orders.nextOrderId;
                exchange.rates.add(order.account.accountId, order.createTimeNs);
                settlement.accept(order);
                order.instrument.rest(order);
            }
            levels.add(0 == order.orderId ? levelText(NULL_VALUE, 0) :
                levelText(order.orderId, order.leaves * order.instrument.definition.lotSize()));
        }
        return answer(levels.toString());
    }

    static String levelText(final long orderId, final long quantity)
    {
        return (NULL_VALUE == orderId ? "none" : "#" + orderId) + "/" + quantity;
    }

    static Answer answer(final String levels)
    {
        return new Answer(RejectCode.NONE, false, levels, NULL_VALUE, NULL_VALUE, 0);
    }
}
