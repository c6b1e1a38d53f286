package io.lockstep.deploy.checker;

import java.util.Collections;
import java.util.List;

/**
 * The part of an answer that concerns one action. A number that the answer lacks is 0.
 *
 * @param detail   the code of a reject; the state of a withdrawal.
 * @param orderId  of an order that the action placed or changed.
 * @param affected count of the orders that a mass cancel ended.
 * @param fills    of the first order; null if the answer lists none.
 */
record Verdict(
    Outcome outcome,
    String detail,
    boolean isDuplicate,
    long orderId,
    long eventSeq,
    long timeMs,
    int affected,
    List<OrderFacts> orders,
    List<Fill> fills,
    List<Balance> balances)
{
    enum Outcome
    {
        SUCCESS,
        /** No copy of the request was or will be applied. */
        REJECT,
        /** Busy, or outside the time window: this copy was not applied, and another may be. */
        TURNED_AWAY,
        /** No connection: the request did not leave the client. */
        NOT_SENT,
        UNKNOWN
    }

    static Verdict of(final Outcome outcome, final String detail)
    {
        return new Verdict(outcome, detail, false, 0, 0, 0, 0, List.of(), null, List.of());
    }

    /** @return the verdict on every action of the request. */
    static List<Verdict> onAll(final Request request, final Outcome outcome, final String detail)
    {
        return Collections.nCopies(request.actions().size(), of(outcome, detail));
    }

    /** @param code the name of a {@link RejectCode}. */
    static Verdict rejected(final String code)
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
