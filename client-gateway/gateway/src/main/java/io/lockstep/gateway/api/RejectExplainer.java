package io.lockstep.gateway.api;

import io.lockstep.client.OrderRequest;
import io.lockstep.gateway.cluster.ClusterCommand;
import io.lockstep.gateway.cluster.ClusterCommand.AmendOrder;
import io.lockstep.gateway.cluster.ClusterCommand.CancelOrder;
import io.lockstep.gateway.cluster.ClusterCommand.CancelOrderList;
import io.lockstep.gateway.cluster.ClusterCommand.MoveMoney;
import io.lockstep.gateway.cluster.ClusterCommand.NewOrder;
import io.lockstep.gateway.cluster.ClusterCommand.NewOrderList;
import io.lockstep.gateway.cluster.ClusterCommand.OrderChange;
import io.lockstep.gateway.cluster.ClusterCommand.QueryOrder;
import io.lockstep.gateway.cluster.ClusterCommand.ReplaceOrder;
import io.lockstep.gateway.cluster.Outcome;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.error.ApiException;
import io.lockstep.gateway.error.RejectCodeMapper;
import io.lockstep.gateway.json.Decimals;
import io.lockstep.gateway.model.AccountView;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.projection.Asset;
import io.lockstep.projection.Instrument;
import io.lockstep.projection.OrderInfo;
import io.lockstep.projection.ReferenceData;
import io.lockstep.sbe.common.ContingencyType;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.common.Side;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

/**
 * Explains a reject by the limit that the command broke and the offending value. The exchange returns only a code; the
 * numbers come from the command, the instrument and the read model. Stateless.
 */
final class RejectExplainer
{
    private static final String BAD_PRICES = "The relationship of the prices for the orders is not correct.";
    /** The details that do not depend on the command. */
    private static final Map<RejectCode, String> DETAILS = Map.of(
        RejectCode.EXCHANGE_CLOSED, "the exchange is closed; orders can be cancelled",
        RejectCode.FILLED_QUANTITY_CHANGED, "the order has traded while its replacement was under way",
        RejectCode.MAKER_PROTECTION_TRIPPED, "reset it with POST /api/v3/makerProtection",
        RejectCode.UNKNOWN_APPROVAL, "approvalId: is unknown, decided or expired",
        RejectCode.SAME_PERSON, "this key made the request, issued the key that did, or waits for approval itself");

    private RejectExplainer()
    {
    }

    /** False only if the error of an order command is the same without the read model. */
    static boolean needsModel(final ClusterCommand command, final RejectCode reject)
    {
        return !command.isOfOneOrder() && !command.isOfOrderList() || switch (reject)
        {
            case UNKNOWN_ORDER, BUSY, STALE_REQUEST, TOO_MANY_ORDERS_IN_10_SECONDS, TOO_MANY_ORDERS_IN_A_DAY -> false;
            default -> !DETAILS.containsKey(reject);
        };
    }

    /**
     * The error response for a rejected command.
     *
     * @param model the read model after the reject; null if it was not available in time.
     */
    static ApiException error(
        final ClusterCommand command,
        final Outcome outcome,
        final RejectCodeMapper.Request request,
        final ReferenceData data,
        final ReadModel model)
    {
        final RejectCode reject = outcome.reject();
        final ApiException ofOption = OrderOptionRejectExplainer.error(command, outcome, model);
        if (null != ofOption)
        {
            return ofOption;
        }
        if (RejectCode.APPROVAL_REQUIRED == reject && command instanceof MoveMoney movement)
        {
            return ApprovalRejectExplainer.error(movement, model);
        }
        if (DETAILS.containsKey(reject) && !(RejectCode.SAME_PERSON == reject && command instanceof MoveMoney))
        {
            return RejectCodeMapper.errorOf(reject, request, DETAILS.get(reject));
        }
        if (command instanceof NewOrderList list)
        {
            return ofList(list, outcome, request, data, model);
        }
        if (RejectCode.TOO_MANY_ORDERS_IN_10_SECONDS == reject || RejectCode.TOO_MANY_ORDERS_IN_A_DAY == reject)
        {
            return tooManyOrders(outcome);
        }
        if (command instanceof NewOrder newOrder)
        {
            final OrderRequest order = newOrder.terms();
            final Instrument instrument = data.instrument(order.instrumentId());
            if (RejectCode.NO_LIQUIDITY == reject && null != model && OrderType.MARKET == order.orderType() &&
                bestPrice(order.side(), instrument, model).isEmpty())
            {
                return RejectCodeMapper.errorOf(reject, request, ofOrder(newOrder, outcome, instrument, model))
                    .forBinanceKeys(-2010, "Order book liquidity is less than symbol minimum quantity.");
            }

            return OrderFilterChecker.failures(order, instrument, model).stream()
                .filter((failure) -> reject == failure.reject()).findFirst()
                .map(OrderFilterChecker.Failure::error)
                .orElseGet(
                    () -> RejectCodeMapper.errorOf(reject, request, ofOrder(newOrder, outcome, instrument, model)));
        }
        if (command instanceof ReplaceOrder order)
        {
            return RejectCodeMapper.errorOf(reject, request, ofTarget(
                "cancelOrderId", order.orderId(), "cancelOrigClientOrderId", order.origClientOrderId(), reject,
                data.instrument(order.newOrder().terms().instrumentId()), account(model, order.accountId())));
        }
        if (command instanceof CancelOrder order)
        {
            return RejectCodeMapper.errorOf(reject, request, ofTarget(
                "orderId", order.orderId(), "origClientOrderId", order.origClientOrderId(), reject,
                data.instrument(order.instrumentId()), account(model, order.accountId())));
        }
        if (command instanceof QueryOrder order)
        {
            return RejectCodeMapper.errorOf(reject, request, ofTarget(
                "orderId", order.orderId(), "origClientOrderId", order.clientOrderId(), reject,
                data.instrument(order.instrumentId()), account(model, order.accountId())));
        }
        if (command instanceof CancelOrderList list)
        {
            return RejectCodeMapper.errorOf(reject, request, (OrderInfo.NONE == list.orderListId() ?
                "listClientOrderId: " + list.clientListId() : "orderListId: " + list.orderListId()) +
                " is no list of this account in " + data.instrument(list.instrumentId()).compactSymbol() +
                " with an open order");
        }
        return RejectCodeMapper.errorOf(reject, request, command instanceof AmendOrder order ? ofAmendment(
            order, reject, data.instrument(order.instrumentId()), account(model, order.accountId())) :
            command instanceof MoveMoney movement ?
            TransferRejectExplainer.detail(movement, outcome, data, model) : null);
    }

    /**
     * The reject does not say which order of the list caused it, so infer that from the code and the orders' values.
     */
    private static ApiException ofList(
        final NewOrderList list,
        final Outcome outcome,
        final RejectCodeMapper.Request request,
        final ReferenceData data,
        final ReadModel model)
    {
        final List<NewOrder> orders = list.orders();
        final RejectCode reject = outcome.reject();
        final boolean hasPair = ContingencyType.OCO == list.terms().contingencyType() || 3 == orders.size();
        if (RejectCode.INVALID_COMBINATION == reject && hasPair)
        {
            final Side side = orders.getLast().terms().side();
            final boolean hasIcebergStop = orders.stream().map(NewOrder::terms).anyMatch((order) ->
                OrderInfo.isConditional(order.orderType()) && OrderInfo.NONE != order.displayQuantity());
            final boolean hasDecrement =
                orders.stream().map(NewOrder::terms).anyMatch(OrderOptionRejectExplainer::needsDecrementLevel);
            return new ApiException(
                400, -2010, BAD_PRICES,
                "a " + side + " list takes its profit at a " + (Side.SELL == side ? "higher" : "lower") +
                " price than it stops its loss, and the last price of an OCO lies between them" +
                (hasIcebergStop ? "; an iceberg stop needs feature level 6" : "") +
                (hasDecrement ? "; " + OrderOptionRejectExplainer.DECREMENT_LEVEL : ""), reject);
        }
        if (RejectCode.DUPLICATE_CLIENT_ORDER_ID == reject)
        {
            return RejectCodeMapper.errorOf(reject, request, "listClientOrderId: " + list.terms().clientListId() +
                ", or the id of one of its orders, is taken");
        }
        final Instrument instrument = data.instrument(orders.get(0).terms().instrumentId());
        final NewOrder broken = orders.stream()
            .filter((order) -> RejectCode.STOP_WOULD_TRIGGER == reject ?
                OrderInfo.isConditional(order.terms().orderType()) :
                RejectCode.INVALID_COMBINATION == reject ?
                OrderOptionRejectExplainer.needsDecrementLevel(order.terms()) :
                OrderFilterChecker.failures(order.terms(), instrument, model).stream()
                    .anyMatch((failure) -> reject == failure.reject()))
            .reduce((earlier, later) -> later).orElse(orders.get(0));
        final ApiException error = error(broken, outcome, request, data, model);

        return RejectCode.STOP_WOULD_TRIGGER == reject ? error.forBinanceKeys(-2010, BAD_PRICES) : error;
    }

    /**
     * The cluster's reply carries the rate limit in {@code affectedOrders}. The reply's cluster time determines how
     * long the client must wait for the next rate limit window.
     */
    private static ApiException tooManyOrders(final Outcome outcome)
    {
        final boolean isDay = RejectCode.TOO_MANY_ORDERS_IN_A_DAY == outcome.reject();
        final long spanSeconds = isDay ? TimeUnit.DAYS.toSeconds(1) : 10;
        final long seconds = spanSeconds - NANOSECONDS.toSeconds(outcome.clusterTimeNs()) % spanSeconds;
        return ApiErrors.tooManyOrders(
            outcome.affectedOrders(), isDay ? "1 DAY" : "10 SECOND", seconds, outcome.reject());
    }

    private static AccountView account(final ReadModel model, final long accountId)
    {
        return null == model ? null : model.account(accountId);
    }

    private static String ofOrder(
        final NewOrder newOrder, final Outcome outcome, final Instrument instrument, final ReadModel model)
    {
        final OrderRequest order = newOrder.terms();
        final AccountView account = account(model, order.accountId());
        return switch (outcome.reject())
        {
            case INSUFFICIENT_BALANCE -> balance(order, instrument, account);
            case DUPLICATE_CLIENT_ORDER_ID -> duplicate(newOrder.requestId(), account);
            case WOULD_TAKE_LIQUIDITY -> "price: " + price(order.price(), instrument) + " reaches the best " +
                (Side.BUY == order.side() ? "ask" : "bid") + bestPrice(order.side(), instrument, model);
            case STOP_WOULD_TRIGGER -> "stopPrice: " + price(order.stopPrice(), instrument) +
                " is reached by the last price" + lastPrice(instrument, model);
            case NO_LIQUIDITY -> 0 != newOrder.trailingDelta() ? "stopPrice: without it there must be a last price" :
                "nobody " + (Side.BUY == order.side() ? "sells" : "buys") + " in " +
                instrument.compactSymbol() + " what this order could trade";
            case PRICE_OUTSIDE_BAND -> (OrderInfo.NONE == order.price() ? "the pegged price" :
                "price: " + price(order.price(), instrument)) + " is more than " +
                Decimals.toText(instrument.priceBandBps(), 2) + " % from the last price" +
                lastPrice(instrument, model);
            case BELOW_MIN_NOTIONAL -> "the order is worth less than minNotional " +
                amount(instrument.minNotional(), instrument.quote());
            case ABOVE_MAX_NOTIONAL -> "the order is worth more than maxNotional " +
                amount(instrument.maxNotional(), instrument.quote());
            case TOO_MANY_OPEN_ORDERS -> "maxNumOrders of " + instrument.compactSymbol() + " is " +
                instrument.maxOpenOrders();
            case AMOUNT_OVERFLOW -> "price × quantity: more than any amount can be, " +
                amount(Long.MAX_VALUE, instrument.quote());
            case INVALID_EXPIRY -> "goodTillDate: " + NANOSECONDS.toMillis(order.expireTimeNs()) +
                " is not after the exchange's time " + NANOSECONDS.toMillis(outcome.clusterTimeNs());
            case INVALID_COMBINATION -> "icebergQty: on a stop order it needs the cluster at feature level 6";
            default -> general(outcome, instrument, account);
        };
    }

    /** Explains the rejects that do not depend on the order's values. */
    private static String general(final Outcome outcome, final Instrument instrument, final AccountView account)
    {
        return switch (outcome.reject())
        {
            case INSTRUMENT_NOT_TRADING -> "symbol: the status of " + instrument.compactSymbol() + " is " +
                instrument.status();
            case ACCOUNT_NOT_ACTIVE -> null == account ? "the account is not ACTIVE" :
                "the status of account " + account.accountId() + " is " + account.status();
            case UNKNOWN_ACCOUNT -> "the exchange has no account for this key";
            case STALE_REQUEST -> "it reached the exchange at " + NANOSECONDS.toMillis(outcome.clusterTimeNs()) +
                ", after so many later orders that the exchange can no longer tell whether it is a repeat, or the " +
                "gateway's clock is more than 60000 ms ahead of that time";
            case BUSY -> "the exchange has no room for another order, its disks are full, or its settlement lags";
            default -> null;
        };
    }

    private static String balance(final OrderRequest order, final Instrument instrument, final AccountView account)
    {
        final boolean isBuy = Side.BUY == order.side();
        final Asset asset = isBuy ? instrument.quote() : instrument.base();
        final BigDecimal needed = isBuy ? cost(order, instrument) : OrderInfo.NONE == order.quantity() ? null :
            BigDecimal.valueOf(order.quantity(), instrument.quantityScale());
        final String needs = "the order needs " + (null == needed ? "more " : needed.toPlainString() + ' ') +
            asset.code();
        if (null == account)
        {
            return needs + (null == needed ? " than is free" : ", more than is free");
        }
        final long free = account.balance(asset.assetId()).available();
        final boolean isFreeNow =
            null != needed && needed.compareTo(BigDecimal.valueOf(free, asset.scale())) <= 0;
        return needs + (null == needed ? " than the free " : isFreeNow ? ", which were not free; now free is " :
            ", free is ") + amount(free, asset);
    }

    /** The funds that a buy order needs. A stop order without a limit price needs 5 % more than its notional. */
    private static BigDecimal cost(final OrderRequest order, final Instrument instrument)
    {
        final BigDecimal notional = OrderFilterChecker.notional(order, instrument);
        return null == notional || OrderInfo.NONE != order.price() || OrderInfo.NONE != order.quoteQuantity() ?
            notional : notional.multiply(new BigDecimal("1.05"));
    }

    private static String duplicate(final String clientOrderId, final AccountView account)
    {
        final OrderInfo other = null == account ? null : account.order(clientOrderId);
        return "newClientOrderId: " + clientOrderId + " is taken by " +
            (null == other ? "another order" : "order " + other.orderId()) + ", which is open or has other terms";
    }

    private static String bestPrice(final Side side, final Instrument instrument, final ReadModel model)
    {
        final StringBuilder text = new StringBuilder();
        if (null != model)
        {
            model.book(instrument.instrumentId()).levels(
                Side.BUY == side ? Side.SELL : Side.BUY, 1,
                (price, quantity) -> text.append(' ').append(price(price, instrument)));
        }
        return text.toString();
    }

    private static String lastPrice(final Instrument instrument, final ReadModel model)
    {
        final long price = null == model ? 0 : model.book(instrument.instrumentId()).effectiveLastPrice();
        return 0 == price ? "" : ' ' + price(price, instrument);
    }

    /** Explains the reject of a command that targets an existing order. */
    private static String ofTarget(
        final String idName,
        final long orderId,
        final String clientIdName,
        final String clientOrderId,
        final RejectCode reject,
        final Instrument instrument,
        final AccountView account)
    {
        final boolean isById = OrderInfo.NONE != orderId;
        final String name = nameOf(idName, orderId, clientIdName, clientOrderId);
        if (RejectCode.UNKNOWN_ORDER == reject)
        {
            return name + " is no order of this account in " + instrument.compactSymbol() +
                ", or one that ended long ago";
        }
        if (RejectCode.ORDER_ALREADY_CLOSED == reject)
        {
            final OrderInfo order = null == account ? null :
                isById ? account.order(orderId) : account.order(clientOrderId);
            return hasEnded(name, order);
        }
        return null;
    }

    /**
     * Builds the same error as {@link #error} for an attempt to change a closed order, but from the cluster's report of
     * that order.
     */
    static ApiException ofClosed(
        final OrderChange change, final OrderInfo order, final RejectCodeMapper.Request request)
    {
        final String name = change instanceof ReplaceOrder ?
            nameOf("cancelOrderId", change.orderId(), "cancelOrigClientOrderId", change.origClientOrderId()) :
            nameOf("orderId", change.orderId(), "origClientOrderId", change.origClientOrderId());

        return RejectCodeMapper.errorOf(RejectCode.ORDER_ALREADY_CLOSED, request, hasEnded(name, order));
    }

    private static String nameOf(
        final String idName, final long orderId, final String clientIdName, final String clientOrderId)
    {
        return OrderInfo.NONE != orderId ? idName + ": " + orderId : clientIdName + ": " + clientOrderId;
    }

    private static String hasEnded(final String name, final OrderInfo order)
    {
        return name + " has ended" +
            (null == order ? "" : ": " + OrderInfo.statusName(order.status(), order.closeReason()));
    }

    private static String ofAmendment(
        final AmendOrder command, final RejectCode reject, final Instrument instrument, final AccountView account)
    {
        final OrderInfo order = null == account ? null : OrderInfo.NONE == command.orderId() ?
            account.order(command.origClientOrderId()) : account.order(command.orderId());
        final String newQuantity = "newQty: " + quantity(command.quantity(), instrument);
        return switch (reject)
        {
            case AMEND_NOT_SMALLER -> newQuantity + " must be less than the order's quantity" +
                (null == order ? "" : ' ' + quantity(order.quantity(), instrument)) + " and more than what is filled" +
                (null == order ? "" : ' ' + quantity(order.cumQuantity(), instrument));
            case INVALID_QUANTITY -> newQuantity + " must be more than 0";
            case QUANTITY_NOT_ON_LOT -> newQuantity + " is not a multiple of stepSize " +
                quantity(instrument.lotSize(), instrument);
            case INVALID_COMBINATION -> "an order by quoteOrderQty keeps its size; below feature level 6, so do an " +
                "untriggered stop and the orders of a list";
            case INSTRUMENT_NOT_TRADING -> "symbol: the status of " + instrument.compactSymbol() + " is " +
                instrument.status();
            default -> ofTarget(
                "orderId", command.orderId(), "origClientOrderId", command.origClientOrderId(), reject, instrument,
                account);
        };
    }

    private static String price(final long mantissa, final Instrument instrument)
    {
        return Decimals.toText(mantissa, instrument.priceScale());
    }

    private static String quantity(final long mantissa, final Instrument instrument)
    {
        return Decimals.toText(mantissa, instrument.quantityScale());
    }

    private static String amount(final long minorUnits, final Asset asset)
    {
        return Decimals.toText(minorUnits, asset.scale()) + ' ' + asset.code();
    }
}
