package io.lockstep.deploy.checker;

import io.lockstep.sbe.common.RejectCode;

import java.util.Collections;
import java.util.List;

/**
 * The part of a response that concerns one action. An absent number is 0.
 *
 * @param detail the reject code, or the status of a withdrawal.
 * @param orderId of an order that the action placed or changed.
 * @param affected number of orders that a mass cancel closed.
 * @param fills of the first order; null if the response lists none.
 */
record ActionResult(
    Outcome outcome,
    String detail,
    boolean isDuplicate,
    long orderId,
    long eventSeq,
    long timeMs,
    int affected,
    List<OrderSnapshot> orders,
    List<Fill> fills,
    List<Balance> balances)
{
    enum Outcome
    {
        SUCCESS,
        /** No copy of the request was or will be applied. */
        REJECT,
        /**
         * The exchange was busy, or the timestamp was outside the accepted time range. This copy was not applied, but
         * another may be.
         */
        TURNED_AWAY,
        /** There was no connection, so the request never left the client. */
        NOT_SENT,
        UNKNOWN
    }

    static ActionResult of(final Outcome outcome, final String detail)
    {
        return new ActionResult(outcome, detail, false, 0, 0, 0, 0, List.of(), null, List.of());
    }

    /** Returns the same outcome for every action of the request. */
    static List<ActionResult> onAll(final Request request, final Outcome outcome, final String detail)
    {
        return Collections.nCopies(request.actions().size(), of(outcome, detail));
    }

    /** @param code the name of a {@link RejectCode}. */
    static ActionResult rejected(final String code)
    {
        return of("BUSY".equals(code) || "STALE_REQUEST".equals(code) ? Outcome.TURNED_AWAY : Outcome.REJECT, code);
    }

    boolean isSuccess()
    {
        return Outcome.SUCCESS == outcome;
    }

    boolean isDecided()
    {
        return isSuccess() || Outcome.REJECT == outcome;
    }

    @Override
    public String toString()
    {
        return outcome + (isDuplicate ? " duplicate" : "") + (detail.isEmpty() ? "" : " " + detail) +
            (0 == eventSeq ? "" : " eventSeq=" + eventSeq) + (0 == timeMs ? "" : " timeMs=" + timeMs) +
            (0 == affected ? "" : " affected=" + affected) + (orders.isEmpty() ? "" : " " + orders) +
            (null == fills || fills.isEmpty() ? "" : " " + fills) + (balances.isEmpty() ? "" : " " + balances);
    }
}
