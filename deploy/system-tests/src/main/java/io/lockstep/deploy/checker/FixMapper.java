package io.lockstep.deploy.checker;

import io.lockstep.deploy.chaos.topology.Markets;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.Side;
import io.lockstep.tools.FixClientCodec;
import io.lockstep.tools.FixReply;

import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;

/** Maps requests to plain FIX 4.4, and decodes the answers and reports, following the API documentation. */
final class FixMapper
{
    private FixMapper()
    {
    }

    static String type(final Request request)
    {
        return RequestKind.CANCEL == request.kind() ? "F" : "D";
    }

    /** The ClOrdID that the answer has. */
    static String clientOrderId(final Request request)
    {
        return request.actions().get(0) instanceof Action.Place place ?
            place.terms().clientOrderId() : "cancel." + request.id();
    }

    static List<String> fields(final Request request)
    {
        final Action.InMarket action = (Action.InMarket)request.actions().get(0);
        final List<String> fields = new ArrayList<>(List.of(
            "11=" + clientOrderId(request), "55=" + Markets.symbol(action.instrumentId()),
            "60=" + FixClientCodec.now()));
        if (action instanceof Action.Place place)
        {
            addOrder(place, fields);
        }
        else
        {
            fields.add("41=" + request.target().clientId());
            addGiven(37, request.target().orderId(), fields);
        }
        return fields;
    }

    private static void addOrder(final Action.Place place, final List<String> fields)
    {
        final OrderTerms terms = place.terms();
        fields.add(Side.BUY == terms.side() ? "54=1" : "54=2");
        fields.add(OrderType.MARKET == terms.type() ? "40=1" : "40=2");
        addGiven(38, terms.quantity(), fields);
        addGiven(44, terms.price(), fields);
        addGiven(111, terms.displayQuantity(), fields);
        fields.add(switch (AccountClient.selfTradePrevention(place.accountId()))
        {
            case EXPIRE_TAKER -> "25001=2";
            case EXPIRE_MAKER -> "25001=3";
            default -> "25001=1";
        });
        if (OrderType.LIMIT_MAKER == terms.type())
        {
            fields.add("18=6");
        }
        else if (OrderType.LIMIT == terms.type())
        {
            fields.add(switch (terms.timeInForce())
            {
                case IOC -> "59=3";
                case FOK -> "59=4";
                default -> "59=1";
            });
        }
    }

    private static void addGiven(final int tag, final long value, final List<String> fields)
    {
        if (0 != value)
        {
            fields.add(tag + "=" + value);
        }
    }

    static boolean isReject(final FixReply reply)
    {
        return !"8".equals(reply.type()) || "8".equals(reply.get(150));
    }

    static ActionResult verdict(final FixReply reply)
    {
        if (isReject(reply))
        {
            if (0 == reply.errorCode())
            {
                throw new IllegalArgumentException("a reject without an error code");
            }
            return GatewayResponseParser.error(0, reply.errorCode(), reply.get(58));
        }
        final StreamRecording.Report report = report(reply);
        return new ActionResult(ActionResult.Outcome.SUCCESS, "", false, report.facts().orderId(), report.eventSeq(),
            FixClientCodec.epochMs(reply.get(60)), 1, List.of(report.facts()), null, List.of());
    }

    /**
     * FIX 4.4 has no field for the filled quote amount. In these runs that amount is a small integer, so AvgPx times
     * CumQty gives it exactly.
     */
    static StreamRecording.Report report(final FixReply reply)
    {
        final long filledQuote =
            reply.decimal(6).multiply(reply.decimal(14)).setScale(0, RoundingMode.HALF_UP).longValue();
        final String executionType = executionType(reply.get(150));
        return new StreamRecording.Report(
            Long.parseLong(reply.get(17).split("-")[0]),
            executionType,
            new OrderSnapshot(
                reply.number(37), status(reply.get(39)), reply.number(44), reply.number(38), reply.number(14),
                filledQuote),
            "TRADE".equals(executionType) ?
                new Fill(reply.number(527), reply.number(31), reply.number(32), reply.number(137)) : null);
    }

    /**
     * Turns an order's recorded reports into those that FIX must deliver. It reports a replacement once, with the new
     * order. It divides cancels and expiries differently from the events, so both count as cancels.
     */
    static List<StreamRecording.Report> expected(final RecordedOrder order, final List<StreamRecording.Report> recorded)
    {
        final List<StreamRecording.Report> reports = new ArrayList<>();
        for (final StreamRecording.Report report : recorded.subList(0, recorded.size() - (order.isReplaced ? 1 : 0)))
        {
            final boolean isCancel = report.facts().isFinal() && null == report.fill();
            reports.add(new StreamRecording.Report(
                report.eventSeq(),
                isCancel ? "CANCELED" : order.isReplacement && reports.isEmpty() ? "REPLACED" : report.executionType(),
                isCancel ? report.facts().with(OrderStatus.CANCELED) : report.facts(),
                report.fill()));
        }
        return reports;
    }

    private static String executionType(final String execType)
    {
        return switch (execType)
        {
            case "0", "A", "D" -> "NEW";
            case "4", "C" -> "CANCELED";
            case "5" -> "REPLACED";
            case "F" -> "TRADE";
            default -> throw new IllegalArgumentException("unknown ExecType " + execType);
        };
    }

    private static OrderStatus status(final String ordStatus)
    {
        return switch (ordStatus)
        {
            case "0" -> OrderStatus.NEW;
            case "1" -> OrderStatus.PARTIALLY_FILLED;
            case "2" -> OrderStatus.FILLED;
            case "4", "C" -> OrderStatus.CANCELED;
            case "A" -> OrderStatus.PENDING_NEW;
            default -> throw new IllegalArgumentException("unknown OrdStatus " + ordStatus);
        };
    }
}
