package io.lockstep.gateway.fix.order;

import io.lockstep.client.OrderTypes;
import io.lockstep.gateway.fix.FixProfile;
import io.lockstep.gateway.fix.FixSession;
import io.lockstep.gateway.fix.FixWriter;
import io.lockstep.gateway.json.Decimals;
import io.lockstep.gateway.model.history.AccountTrade;
import io.lockstep.gateway.model.order.ExpiryReasonMapper;
import io.lockstep.gateway.model.order.OrderListView;
import io.lockstep.gateway.model.order.PreventedMatch;
import io.lockstep.gateway.model.report.ChangeReport;
import io.lockstep.projection.Asset;
import io.lockstep.projection.Instrument;
import io.lockstep.projection.OrderChange;
import io.lockstep.projection.OrderExtras;
import io.lockstep.projection.OrderInfo;
import io.lockstep.projection.ReferenceData;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.ContingencyType;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.PegPriceType;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import io.lockstep.sbe.order.OrderField;
import io.lockstep.sbe.order.OrderFieldValues;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import static io.lockstep.gateway.fix.order.OrderTags.AGGRESSOR_INDICATOR;
import static io.lockstep.gateway.fix.order.OrderTags.AVG_PX;
import static io.lockstep.gateway.fix.order.OrderTags.CASH_ORDER_QTY;
import static io.lockstep.gateway.fix.order.OrderTags.CL_LIST_ID;
import static io.lockstep.gateway.fix.order.OrderTags.CL_ORD_ID;
import static io.lockstep.gateway.fix.order.OrderTags.CONTINGENCY_TYPE;
import static io.lockstep.gateway.fix.order.OrderTags.COUNTER_ORDER_ID;
import static io.lockstep.gateway.fix.order.OrderTags.COUNTER_SYMBOL;
import static io.lockstep.gateway.fix.order.OrderTags.CUM_QTY;
import static io.lockstep.gateway.fix.order.OrderTags.CUM_QUOTE_QTY;
import static io.lockstep.gateway.fix.order.OrderTags.EXEC_ID;
import static io.lockstep.gateway.fix.order.OrderTags.EXEC_INST;
import static io.lockstep.gateway.fix.order.OrderTags.EXEC_RESTATEMENT_REASON;
import static io.lockstep.gateway.fix.order.OrderTags.EXEC_TYPE;
import static io.lockstep.gateway.fix.order.OrderTags.EXPIRE_TIME;
import static io.lockstep.gateway.fix.order.OrderTags.EXPIRY_REASON;
import static io.lockstep.gateway.fix.order.OrderTags.LAST_LIQUIDITY_IND;
import static io.lockstep.gateway.fix.order.OrderTags.LAST_PREVENTED_QTY;
import static io.lockstep.gateway.fix.order.OrderTags.LAST_PX;
import static io.lockstep.gateway.fix.order.OrderTags.LAST_QTY;
import static io.lockstep.gateway.fix.order.OrderTags.LEAVES_QTY;
import static io.lockstep.gateway.fix.order.OrderTags.LIST_ID;
import static io.lockstep.gateway.fix.order.OrderTags.LIST_ORDER_STATUS;
import static io.lockstep.gateway.fix.order.OrderTags.LIST_STATUS_TYPE;
import static io.lockstep.gateway.fix.order.OrderTags.MAX_FLOOR;
import static io.lockstep.gateway.fix.order.OrderTags.MISC_FEE_AMT;
import static io.lockstep.gateway.fix.order.OrderTags.MISC_FEE_CURR;
import static io.lockstep.gateway.fix.order.OrderTags.MISC_FEE_TYPE;
import static io.lockstep.gateway.fix.order.OrderTags.NO_MISC_FEES;
import static io.lockstep.gateway.fix.order.OrderTags.NO_ORDERS;
import static io.lockstep.gateway.fix.order.OrderTags.ORDER_CREATION_TIME;
import static io.lockstep.gateway.fix.order.OrderTags.ORDER_ID;
import static io.lockstep.gateway.fix.order.OrderTags.ORDER_QTY;
import static io.lockstep.gateway.fix.order.OrderTags.ORD_STATUS;
import static io.lockstep.gateway.fix.order.OrderTags.ORD_TYPE;
import static io.lockstep.gateway.fix.order.OrderTags.ORIG_CL_LIST_ID;
import static io.lockstep.gateway.fix.order.OrderTags.ORIG_CL_ORD_ID;
import static io.lockstep.gateway.fix.order.OrderTags.PEGGED_PRICE;
import static io.lockstep.gateway.fix.order.OrderTags.PEG_MOVE_TYPE;
import static io.lockstep.gateway.fix.order.OrderTags.PEG_OFFSET_TYPE;
import static io.lockstep.gateway.fix.order.OrderTags.PEG_OFFSET_VALUE;
import static io.lockstep.gateway.fix.order.OrderTags.PEG_PRICE_TYPE;
import static io.lockstep.gateway.fix.order.OrderTags.PREVENTED_EXECUTION_PRICE;
import static io.lockstep.gateway.fix.order.OrderTags.PREVENTED_EXECUTION_QTY;
import static io.lockstep.gateway.fix.order.OrderTags.PREVENTED_MATCH_ID;
import static io.lockstep.gateway.fix.order.OrderTags.PREVENTED_QTY;
import static io.lockstep.gateway.fix.order.OrderTags.PRICE;
import static io.lockstep.gateway.fix.order.OrderTags.SECONDARY_EXEC_ID;
import static io.lockstep.gateway.fix.order.OrderTags.SELF_TRADE_PREVENTION_MODE;
import static io.lockstep.gateway.fix.order.OrderTags.SIDE;
import static io.lockstep.gateway.fix.order.OrderTags.STOP_PX;
import static io.lockstep.gateway.fix.order.OrderTags.SYMBOL;
import static io.lockstep.gateway.fix.order.OrderTags.TEXT;
import static io.lockstep.gateway.fix.order.OrderTags.TIME_IN_FORCE;
import static io.lockstep.gateway.fix.order.OrderTags.TRADE_ID;
import static io.lockstep.gateway.fix.order.OrderTags.TRAILING_TIME;
import static io.lockstep.gateway.fix.order.OrderTags.TRANSACT_TIME;
import static io.lockstep.gateway.fix.order.OrderTags.TRIGGER_ACTION;
import static io.lockstep.gateway.fix.order.OrderTags.TRIGGER_PRICE;
import static io.lockstep.gateway.fix.order.OrderTags.TRIGGER_PRICE_DIRECTION;
import static io.lockstep.gateway.fix.order.OrderTags.TRIGGER_PRICE_TYPE;
import static io.lockstep.gateway.fix.order.OrderTags.TRIGGER_TRAILING_DELTA_BIPS;
import static io.lockstep.gateway.fix.order.OrderTags.TRIGGER_TYPE;
import static io.lockstep.gateway.fix.order.OrderTags.WORKING_INDICATOR;
import static io.lockstep.gateway.fix.order.OrderTags.WORKING_TIME;

/** Encodes the states of orders and lists. The plain profile has only fields of FIX 4.4. Immutable. */
final class ReportWriter
{
    /** The OrderID of a message about no order. */
    static final String NO_ORDER_ID = "NONE";

    private static final int AVERAGE_EXTRA_DECIMALS = 6;
    /**
     * Binance's codes for expiry reasons. A client may validate them against its dictionary, so FILL_LIMIT_EXCEEDED
     * reuses the code of an expired IOC order.
     */
    private static final Map<String, String> EXPIRY_REASONS = Map.of(
        "REJECTED", "1", "EXCHANGE_CANCELED", "2", "OCO_TRIGGER", "3", "OTO_PHASE_ONE_EXPIRED", "4",
        "UNFILLED_IOC_QUANTITY_EXPIRED", "5", "UNFILLED_FOK_ORDER_EXPIRED", "6", "INSUFFICIENT_LIQUIDITY", "7",
        "EXECUTION_RULE_PRICE_RANGE_EXCEEDED", "8", "FILL_LIMIT_EXCEEDED", "5");

    private final FixProfile profile;
    private final boolean isPlain;
    private final boolean echoes;
    private final boolean keepsOrderId;

    ReportWriter(final FixSession session, final boolean keepsOrderId)
    {
        profile = session.profile();
        isPlain = FixProfile.PLAIN == profile;
        echoes = EchoCodec.isOn(session);
        this.keepsOrderId = isPlain && keepsOrderId;
    }

    long orderIdOf(final OrderInfo order)
    {
        return keepsOrderId ? order.chainOrderId() : order.orderId();
    }

    private FixWriter beginReport(final OrderInfo order)
    {
        final FixWriter message = new FixWriter(profile, "8");
        return echoes ? EchoCodec.write(message, order.extras().fields().memo()) : message;
    }

    /** The plain profile has no lists, and reports a replacement once, with the new order. */
    boolean isSent(final Report report)
    {
        return !isPlain || report instanceof Report.OfOrder change &&
            CloseReason.REPLACED != change.report().order().closeReason();
    }

    FixWriter write(final Report report)
    {
        return report instanceof Report.OfOrder change ? execution(change.report(), change.data()) :
            list((Report.OfList)report);
    }

    private FixWriter execution(final ChangeReport report, final ReferenceData data)
    {
        final OrderInfo order = report.order();
        final Instrument instrument = data.instrument(order.instrumentId());
        final char status = OrderChange.COMPLETED == report.change() ? '2' : statusOf(order);
        final char execType = execTypeOf(report, status);
        // FIX 4.4 reports an unsolicited cancel under the order's own ClOrdID.
        final boolean isByStaff = isPlain && '4' == execType && order.isCancelledByStaff();
        final String cancelId = isByStaff ? "" : order.cancelClientOrderId();
        // The eventSeq and the order id make a unique ExecID, because an event changes an order at most once.
        final FixWriter message = beginReport(order)
            .add(EXEC_ID, report.eventSeq() + "-" + order.orderId())
            .add(EXEC_TYPE, execType)
            .add(CL_ORD_ID, cancelId.isEmpty() ? order.clientOrderId() : cancelId)
            .add(ORIG_CL_ORD_ID, '5' == execType || '4' == execType ? previousIdOf(report) : null);
        addOrder(message, order, instrument, status).addTime(TRANSACT_TIME, micros(report.timeNs()));
        if (isPlain)
        {
            if ('D' == execType)
            {
                // Reason 5 is a partial decline of OrderQty, and 8 is the exchange's own action.
                message.add(EXEC_RESTATEMENT_REASON, OrderChange.DECREMENTED == report.change() ? 5 : 8);
            }
            message.add(
                TEXT, isByStaff ? "STAFF" : OrderChange.ENDED == report.change() ? order.closeReason().name() : null);
        }
        else
        {
            addBinanceState(message, report, instrument);
        }
        return null == report.fill() ? message : addFill(message, report.fill(), instrument, data);
    }

    private static String previousIdOf(final ChangeReport report)
    {
        final OrderInfo order = report.order();
        return report.isReplacement() ? report.replacedClientOrderId() :
            order.oldClientOrderId().isEmpty() ? order.clientOrderId() : order.oldClientOrderId();
    }

    private char execTypeOf(final ChangeReport report, final char status)
    {
        if (null != report.fill())
        {
            return 'F';
        }
        return switch (report.change())
        {
            case ACCEPTED -> !isPlain ? '0' : report.isReplacement() ? '5' :
                'A' == status ? 'A' : '0';
            case TRIGGERED -> isPlain ? 'D' : '0';
            case DECREMENTED -> isPlain ? 'D' : 'C';
            case AMENDED -> '5';
            default -> isReducedToFilled(report.order()) ? '5' : status;
        };
    }

    /** In FIX 4.4 only time expires an order, and the rest of an IOC order is cancelled. */
    char statusOf(final OrderInfo order)
    {
        return switch (order.status())
        {
            case PENDING_NEW -> 'A';
            case PARTIALLY_FILLED -> '1';
            case FILLED -> '2';
            case CANCELED -> isReducedToFilled(order) ? '2' :
                !isPlain && ExpiryReasonMapper.isExpired(order, true) ? 'C' : '4';
            case EXPIRED -> !isPlain || CloseReason.GTD_EXPIRED == order.closeReason() ? 'C' : '4';
            default -> 0 == earlierQuantityOf(order) ? '0' : '1';
        };
    }

    /**
     * Whether the order was reduced to its filled quantity. FIX 4.4 reports that as a change of OrderQty to CumQty,
     * which makes the order filled.
     */
    private boolean isReducedToFilled(final OrderInfo order)
    {
        return isPlain && CloseReason.REDUCED_TO_FILLED == order.closeReason();
    }

    /** The plain profile's OrderQty and CumQty include the fills of the orders that this one has replaced. */
    private long earlierQuantityOf(final OrderInfo order)
    {
        return isPlain && OrderInfo.NONE != order.quantity() ? order.extras().earlierFilledQuantity() : 0;
    }

    static boolean isClosed(final char status)
    {
        return '2' == status || '4' == status || 'C' == status;
    }

    /** A report of an order's present state, for the plain profile. */
    FixWriter state(final OrderInfo order, final ReferenceData data, final char execType, final String execId)
    {
        return addState(beginReport(order), order, data, execType, execId);
    }

    FixWriter addState(
        final FixWriter message, final OrderInfo order, final ReferenceData data, final char execType,
        final String execId)
    {
        final boolean hasLaterId = isReducedToFilled(order) && !order.cancelClientOrderId().isEmpty();
        message.add(EXEC_ID, execId)
            .add(EXEC_TYPE, execType)
            .add(CL_ORD_ID, hasLaterId ? order.cancelClientOrderId() : order.clientOrderId());
        return addOrder(message, order, data.instrument(order.instrumentId()), statusOf(order))
            .addTime(TRANSACT_TIME, micros(order.updateTimeNs()));
    }

    private FixWriter addOrder(
        final FixWriter message, final OrderInfo order, final Instrument instrument, final char status)
    {
        final int quantityScale = instrument.quantityScale();
        final boolean isPegged = PegPriceType.NONE != order.extras().pegPriceType();
        final boolean hasLeaves = !isClosed(status) && OrderInfo.NONE != order.quantity();
        final long earlier = earlierQuantityOf(order);
        final long total = earlier + (isReducedToFilled(order) ? order.cumQuantity() : order.quantity());
        message.add(ORDER_ID, orderIdOf(order))
            .add(ORD_STATUS, status)
            .add(SYMBOL, instrument.compactSymbol())
            .add(SIDE, Side.BUY == order.side() ? '1' : '2')
            .add(ORD_TYPE, isPegged && !isPlain ? 'P' : typeOf(order.orderType()))
            .add(TIME_IN_FORCE, timeInForceOf(order.timeInForce()))
            .add(EXEC_INST, OrderType.LIMIT_MAKER == order.orderType() ? "6" : null)
            .add(ORDER_QTY, decimal(isPlain ? total : order.originalQuantity(), quantityScale))
            .add(CASH_ORDER_QTY, decimal(order.quoteQuantity(), instrument.quote().scale()))
            .add(isPegged && !isPlain ? PEGGED_PRICE : PRICE, decimal(order.price(), instrument.priceScale()))
            .add(isPlain ? STOP_PX : TRIGGER_PRICE, decimal(order.stopPrice(), instrument.priceScale()))
            .add(MAX_FLOOR, decimal(order.displayQuantity(), quantityScale))
            .add(CUM_QTY, decimal(earlier + order.cumQuantity(), quantityScale))
            .add(LEAVES_QTY, decimal(hasLeaves ? order.quantity() - order.cumQuantity() : 0, quantityScale))
            .add(WORKING_INDICATOR, OrderInfo.NONE != order.workingTimeNs());
        if (OrderInfo.NO_LIST != order.orderListId())
        {
            message.add(LIST_ID, order.orderListId());
        }
        if (isPlain)
        {
            addTime(message.add(AVG_PX, averagePrice(order, instrument)), EXPIRE_TIME, order.expireTimeNs());
        }
        return message;
    }

    private static String averagePrice(final OrderInfo order, final Instrument instrument)
    {
        final OrderFieldValues fields = order.extras().fields();
        final boolean hasEarlier = fields.has(OrderField.CHAIN_FILLED_AMOUNT);
        final long quantity = order.cumQuantity() + (hasEarlier ? order.extras().earlierFilledQuantity() : 0);
        final int scale = instrument.quote().scale();
        return 0 == quantity ? "0" : BigDecimal.valueOf(order.cumQuoteAmount(), scale)
            .add(BigDecimal.valueOf(hasEarlier ? fields.get(OrderField.CHAIN_FILLED_AMOUNT) : 0, scale))
            .divide(
                BigDecimal.valueOf(quantity, instrument.quantityScale()),
                instrument.priceScale() + AVERAGE_EXTRA_DECIMALS, RoundingMode.HALF_EVEN)
            .stripTrailingZeros().toPlainString();
    }

    private static char typeOf(final OrderType type)
    {
        return switch (type)
        {
            case MARKET -> '1';
            case STOP_LOSS, TAKE_PROFIT -> '3';
            case STOP_LOSS_LIMIT, TAKE_PROFIT_LIMIT -> '4';
            default -> '2';
        };
    }

    /** Binance's dictionary has no GTD, so such an order of another API has no TimeInForce there. */
    private String timeInForceOf(final TimeInForce timeInForce)
    {
        return switch (timeInForce)
        {
            case IOC -> "3";
            case FOK -> "4";
            case GTD -> isPlain ? "6" : null;
            default -> "1";
        };
    }

    private FixWriter addFill(
        final FixWriter message, final AccountTrade fill, final Instrument instrument, final ReferenceData data)
    {
        message.add(LAST_PX, decimal(fill.trade().price(), instrument.priceScale()))
            .add(LAST_QTY, decimal(fill.trade().quantity(), instrument.quantityScale()))
            .add(isPlain ? SECONDARY_EXEC_ID : TRADE_ID, fill.trade().tradeId());
        if (isPlain)
        {
            message.add(LAST_LIQUIDITY_IND, fill.isMaker() ? 1 : 2);
        }
        else
        {
            message.add(AGGRESSOR_INDICATOR, !fill.isMaker());
        }
        final Asset feeAsset = data.asset(fill.feeAssetId());
        return message.add(NO_MISC_FEES, 1)
            .add(MISC_FEE_AMT, decimal(fill.fee(), feeAsset.scale()))
            .add(MISC_FEE_CURR, feeAsset.code())
            .add(MISC_FEE_TYPE, 4);
    }

    private static void addBinanceState(
        final FixWriter message, final ChangeReport report, final Instrument instrument)
    {
        final OrderInfo order = report.order();
        final boolean isExpired = OrderChange.ENDED == report.change() && ExpiryReasonMapper.isExpired(order, true);
        message.add(LAST_QTY, null == report.fill() ? decimal(0, instrument.quantityScale()) : null)
            .add(CUM_QUOTE_QTY, decimal(order.cumQuoteAmount(), instrument.quote().scale()))
            .add(SELF_TRADE_PREVENTION_MODE, selfTradeModeOf(order))
            .add(EXPIRY_REASON, isExpired ? EXPIRY_REASONS.get(ExpiryReasonMapper.expiryReason(order)) : null)
            .add(TEXT, isExpired && CloseReason.FILL_LIMIT == order.closeReason() ? order.closeReason().name() : null);
        addTime(message, ORDER_CREATION_TIME, order.createTimeNs());
        addTime(message, WORKING_TIME, order.workingTimeNs());
        addExtras(message, order.extras());
        if (order.isConditional())
        {
            addTrigger(message, order);
        }
        final PreventedMatch match = report.preventedMatch();
        if (null != match)
        {
            final boolean isTaker = match.takerOrderId() == order.orderId();
            final int scale = instrument.quantityScale();
            message.add(PREVENTED_MATCH_ID, match.matchId())
                .add(PREVENTED_EXECUTION_PRICE, decimal(match.price(), instrument.priceScale()))
                .add(PREVENTED_EXECUTION_QTY, decimal(match.quantity(), scale))
                .add(COUNTER_SYMBOL, instrument.compactSymbol())
                .add(COUNTER_ORDER_ID, isTaker ? match.makerOrderId() : match.takerOrderId())
                .add(PREVENTED_QTY, decimal(order.preventedQuantity(), scale))
                .add(LAST_PREVENTED_QTY, decimal(isTaker ? match.takerQuantity() : match.makerQuantity(), scale));
        }
    }

    static String selfTradeModeOf(final OrderInfo order)
    {
        return switch (order.selfTradePrevention())
        {
            case NONE -> "1";
            case EXPIRE_TAKER -> "2";
            case EXPIRE_MAKER -> "3";
            case EXPIRE_BOTH -> "4";
            case DECREMENT -> "5";
            default -> null;
        };
    }

    private static void addExtras(final FixWriter message, final OrderExtras extras)
    {
        final OrderFieldValues fields = extras.shownFields();
        for (final OrderField field : OrderField.IN_FIX)
        {
            if (fields.has(field))
            {
                message.add(field.fixTag, fields.get(field));
            }
        }
        if (PegPriceType.NONE != extras.pegPriceType())
        {
            message.add(PEG_PRICE_TYPE, PegPriceType.MARKET_PEG == extras.pegPriceType() ? '4' : '5')
                .add(PEG_MOVE_TYPE, '1');
        }
        if (0 != extras.pegOffset())
        {
            message.add(PEG_OFFSET_TYPE, '3').add(PEG_OFFSET_VALUE, extras.pegOffset());
        }
    }

    private static void addTrigger(final FixWriter message, final OrderInfo order)
    {
        message.add(TRIGGER_TYPE, '4').add(TRIGGER_ACTION, '1').add(TRIGGER_PRICE_TYPE, '2')
            .add(TRIGGER_PRICE_DIRECTION, OrderTypes.isRising(order.orderType(), order.side()) ? 'U' : 'D');
        if (0 != order.trailingDelta())
        {
            addTime(
                message.add(TRIGGER_TRAILING_DELTA_BIPS, order.trailingDelta()), TRAILING_TIME, order.trailingTimeNs());
        }
    }

    private FixWriter list(final Report.OfList report)
    {
        final OrderListView list = report.list();
        final String symbol = report.data().instrument(list.instrumentId()).compactSymbol();
        final FixWriter message = new FixWriter(profile, "N")
            .add(SYMBOL, symbol)
            .add(LIST_ID, list.orderListId())
            .add(CL_LIST_ID, list.clientListId())
            .add(ORIG_CL_LIST_ID, list.clientListId())
            .add(CONTINGENCY_TYPE, ContingencyType.OCO == list.contingencyType() ? 1 : 2)
            .add(LIST_STATUS_TYPE, report.isUpdate() ? 100 : list.isDone() ? 5 : 4)
            .add(LIST_ORDER_STATUS, !list.isDone() ? 3 : "REJECT".equals(list.statusName()) ? 7 : 6)
            .addTime(TRANSACT_TIME, micros(report.timeNs()))
            .add(NO_ORDERS, list.orders().size());
        list.orders(true).forEach((order) ->
            message.add(CL_ORD_ID, order.clientOrderId()).add(SYMBOL, symbol).add(ORDER_ID, order.orderId()));
        return message;
    }

    private static void addTime(final FixWriter message, final int tag, final long timeNs)
    {
        if (OrderInfo.NONE != timeNs)
        {
            message.addTime(tag, micros(timeNs));
        }
    }

    private static long micros(final long timeNs)
    {
        return TimeUnit.NANOSECONDS.toMicros(timeNs);
    }

    /** Null for an absent number, which leaves its field out. */
    private static String decimal(final long mantissa, final int scale)
    {
        return OrderInfo.NONE == mantissa ? null : Decimals.toText(mantissa, scale);
    }
}
