package io.lockstep.gateway.fix.order;

import io.lockstep.gateway.error.ApiException;
import io.lockstep.gateway.fix.FixMessage;
import io.lockstep.gateway.fix.FixProfile;
import io.lockstep.gateway.fix.FixSession;
import io.lockstep.gateway.fix.FixWriter;
import io.lockstep.projection.OrderInfo;
import io.lockstep.projection.ReferenceData;
import io.lockstep.sbe.common.RejectCode;

import static io.lockstep.gateway.fix.order.OrderTags.AVG_PX;
import static io.lockstep.gateway.fix.order.OrderTags.CANCEL_RESTRICTIONS;
import static io.lockstep.gateway.fix.order.OrderTags.CASH_ORDER_QTY;
import static io.lockstep.gateway.fix.order.OrderTags.CL_LIST_ID;
import static io.lockstep.gateway.fix.order.OrderTags.CL_ORD_ID;
import static io.lockstep.gateway.fix.order.OrderTags.CONTINGENCY_TYPE;
import static io.lockstep.gateway.fix.order.OrderTags.CUM_QTY;
import static io.lockstep.gateway.fix.order.OrderTags.CXL_REJ_REASON;
import static io.lockstep.gateway.fix.order.OrderTags.CXL_REJ_RESPONSE_TO;
import static io.lockstep.gateway.fix.order.OrderTags.ERROR_CODE;
import static io.lockstep.gateway.fix.order.OrderTags.EXEC_ID;
import static io.lockstep.gateway.fix.order.OrderTags.EXEC_TYPE;
import static io.lockstep.gateway.fix.order.OrderTags.LAST_QTY;
import static io.lockstep.gateway.fix.order.OrderTags.LEAVES_QTY;
import static io.lockstep.gateway.fix.order.OrderTags.LIST_ID;
import static io.lockstep.gateway.fix.order.OrderTags.LIST_ORDER_STATUS;
import static io.lockstep.gateway.fix.order.OrderTags.LIST_REJECT_REASON;
import static io.lockstep.gateway.fix.order.OrderTags.LIST_STATUS_TYPE;
import static io.lockstep.gateway.fix.order.OrderTags.MASS_CANCEL_REJECT_REASON;
import static io.lockstep.gateway.fix.order.OrderTags.MASS_CANCEL_REQUEST_TYPE;
import static io.lockstep.gateway.fix.order.OrderTags.MASS_CANCEL_RESPONSE;
import static io.lockstep.gateway.fix.order.OrderTags.NO_ORDERS;
import static io.lockstep.gateway.fix.order.OrderTags.ORDER_ID;
import static io.lockstep.gateway.fix.order.OrderTags.ORDER_QTY;
import static io.lockstep.gateway.fix.order.OrderTags.ORD_REJ_REASON;
import static io.lockstep.gateway.fix.order.OrderTags.ORD_STATUS;
import static io.lockstep.gateway.fix.order.OrderTags.ORD_TYPE;
import static io.lockstep.gateway.fix.order.OrderTags.ORIG_CL_LIST_ID;
import static io.lockstep.gateway.fix.order.OrderTags.ORIG_CL_ORD_ID;
import static io.lockstep.gateway.fix.order.OrderTags.PRICE;
import static io.lockstep.gateway.fix.order.OrderTags.SIDE;
import static io.lockstep.gateway.fix.order.OrderTags.SYMBOL;
import static io.lockstep.gateway.fix.order.OrderTags.TEXT;

/** Encodes the replies to requests that had no effect. Thread-safe. */
final class RejectWriter
{
    static final int UNKNOWN_SYMBOL_CODE = -1121;

    private static final int OTHER = 99;

    private final FixSession session;
    private final ReportWriter reports;
    private final boolean isPlain;

    RejectWriter(final FixSession session, final ReportWriter reports)
    {
        this.session = session;
        this.reports = reports;
        this.isPlain = FixProfile.PLAIN == session.profile();
    }

    /** An id for a reply that does not correspond to any event. */
    String idOf(final FixMessage request)
    {
        return session.id() + '-' + request.serialNumber();
    }

    FixWriter order(final FixMessage request, final ApiException error)
    {
        final FixWriter message = noOrder(request, '8');
        echo(request, message, ORD_TYPE, ORDER_QTY, CASH_ORDER_QTY, PRICE);
        if (isPlain)
        {
            message.add(EXEC_ID, idOf(request)).add(ORD_REJ_REASON, orderReasonOf(error));
        }
        else
        {
            message.add(LAST_QTY, 0);
        }
        return addError(message, error);
    }

    /** FIX 4.4 rejects a duplicate with the state of the order that has the id. */
    FixWriter duplicate(
        final FixMessage request, final ApiException error, final OrderInfo first, final ReferenceData data)
    {
        return addError(
            reports.addState(replyTo(request, "8"), first, data, '8', idOf(request)).add(ORD_REJ_REASON, 6), error);
    }

    /** The status report for a query that has found no order. */
    FixWriter noStatus(final FixMessage request)
    {
        return noOrder(request, 'I').add(EXEC_ID, 0).add(ORD_REJ_REASON, 5).add(TEXT, "no such order");
    }

    private FixWriter noOrder(final FixMessage request, final char execType)
    {
        // A mass status request names neither side nor symbol: 7 is an undisclosed side.
        return replyTo(request, "8")
            .add(EXEC_TYPE, execType)
            .add(ORD_STATUS, '8')
            .add(CL_ORD_ID, request.optional(CL_ORD_ID))
            .add(SYMBOL, request.has(SYMBOL) ? request.optional(SYMBOL) : "[N/A]")
            .add(SIDE, request.has(SIDE) ? request.optional(SIDE) : "7")
            .add(CUM_QTY, 0)
            .add(LEAVES_QTY, 0)
            .add(ORDER_ID, isPlain ? ReportWriter.NO_ORDER_ID : null)
            .add(AVG_PX, isPlain ? "0" : null);
    }

    private FixWriter replyTo(final FixMessage request, final String type)
    {
        return EchoCodec.isOn(session) ? EchoCodec.write(session.message(type), request) : session.message(type);
    }

    private static int orderReasonOf(final ApiException error)
    {
        return switch (null == error.reject() ? RejectCode.NONE : error.reject())
        {
            case INSTRUMENT_NOT_TRADING, EXCHANGE_CLOSED -> 2;
            case INSUFFICIENT_BALANCE, ABOVE_MAX_NOTIONAL, TOO_MANY_OPEN_ORDERS -> 3;
            case DUPLICATE_CLIENT_ORDER_ID -> 6;
            case INVALID_COMBINATION -> 11;
            case INVALID_QUANTITY, QUANTITY_NOT_ON_LOT -> 13;
            default -> UNKNOWN_SYMBOL_CODE == error.code() ? 1 : OTHER;
        };
    }

    /** For the plain profile. The order is null if there is none. */
    FixWriter change(final FixMessage request, final ApiException error, final OrderInfo order)
    {
        return change(request, error, order, null != order);
    }

    FixWriter change(
        final FixMessage request, final ApiException error, final OrderInfo order, final boolean isOrderIdKnown)
    {
        return change(request, error, order, isOrderIdKnown, request.optional(ORIG_CL_ORD_ID));
    }

    /** For a request that names the ClOrdID of a rejected change. The reply has the last accepted one instead. */
    FixWriter changeBehindReject(final FixMessage request, final ApiException error, final OrderInfo order)
    {
        return change(request, error, order, true, order.clientOrderId());
    }

    private FixWriter change(
        final FixMessage request,
        final ApiException error,
        final OrderInfo order,
        final boolean isOrderIdKnown,
        final String origClientOrderId)
    {
        final char status = null == order ? '8' : reports.statusOf(order);
        final FixWriter message = replyTo(request, "9")
            .add(ORDER_ID, isOrderIdKnown ? Long.toString(reports.orderIdOf(order)) : ReportWriter.NO_ORDER_ID)
            .add(ORD_STATUS, status)
            .add(CXL_REJ_RESPONSE_TO, "F".equals(request.type()) ? '1' : '2')
            .add(CXL_REJ_REASON, null == order ? 1 : ReportWriter.isClosed(status) ? 0 :
                RejectCode.DUPLICATE_CLIENT_ORDER_ID == error.reject() ? 6 : OTHER);
        echo(request, message, CL_ORD_ID);
        return addError(message.add(ORIG_CL_ORD_ID, origClientOrderId), error);
    }

    /** For Binance's profile. */
    FixWriter cancel(final FixMessage request, final ApiException error)
    {
        final FixWriter message = session.message("9")
            .add(CL_ORD_ID, OrderTranslator.cancelIdOf(request))
            .add(CXL_REJ_RESPONSE_TO, '1');
        echo(request, message, ORIG_CL_ORD_ID, ORDER_ID, ORIG_CL_LIST_ID, LIST_ID, SYMBOL, CANCEL_RESTRICTIONS);
        return addError(message, error);
    }

    FixWriter amend(final FixMessage request, final ApiException error)
    {
        final FixWriter message = session.message("XAR");
        echo(request, message, CL_ORD_ID, ORIG_CL_ORD_ID, ORDER_ID, SYMBOL, ORDER_QTY);
        return addError(message, error);
    }

    FixWriter list(final FixMessage request, final ApiException error)
    {
        final FixWriter message = session.message("N")
            .add(SYMBOL, request.group(NO_ORDERS).get(0).optional(SYMBOL))
            .add(LIST_STATUS_TYPE, 2)
            .add(LIST_ORDER_STATUS, 7)
            .add(LIST_REJECT_REASON, OTHER);
        echo(request, message, CL_LIST_ID, CONTINGENCY_TYPE);
        return addError(message, error);
    }

    /** The fields that every OrderMassCancelReport has. */
    FixWriter massCancelReport(final FixMessage request, final String response)
    {
        final FixWriter message = session.message("r")
            .add(ORDER_ID, isPlain ? idOf(request) : null)
            .add(MASS_CANCEL_RESPONSE, response);
        echo(request, message, CL_ORD_ID, SYMBOL, SIDE, MASS_CANCEL_REQUEST_TYPE);
        return message;
    }

    /** The stock dictionary types MassCancelRejectReason as one character, so it cannot hold 99 (other). */
    FixWriter massCancel(final FixMessage request, final ApiException error)
    {
        return addError(massCancelReport(request, "0").add(
            MASS_CANCEL_REJECT_REASON, !isPlain ? "99" : UNKNOWN_SYMBOL_CODE == error.code() ? "1" : null), error);
    }

    /** FIX 4.4 has no field for the code. A key with Binance's rule gets Binance's message verbatim. */
    private FixWriter addError(final FixWriter message, final ApiException error)
    {
        if (isPlain)
        {
            return message.add(TEXT, error.code() + " " + describe(error));
        }
        return message.add(ERROR_CODE, error.code())
            .add(TEXT, session.key().dialect().usesBinanceErrors() ? error.getMessage() : describe(error));
    }

    private static String describe(final ApiException error)
    {
        return error.getMessage() + (null == error.detail() ? "" : " (" + error.detail() + ')');
    }

    private static void echo(final FixMessage request, final FixWriter message, final int... tags)
    {
        for (final int tag : tags)
        {
            message.add(tag, request.optional(tag));
        }
    }
}
