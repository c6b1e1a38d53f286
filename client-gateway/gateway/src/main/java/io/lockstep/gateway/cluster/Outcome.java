package io.lockstep.gateway.cluster;

import io.lockstep.projection.OrderInfo;
import io.lockstep.projection.PayoutTexts;
import io.lockstep.sbe.client.PayoutState;
import io.lockstep.sbe.common.RejectCode;

import java.util.List;

/**
 * The result of a command. It holds no flyweight, so any thread may read it.
 *
 * @param reject the reject code; {@code NONE} unless rejected.
 * @param detail the reason why the command was not sent, or null.
 * @param eventSeq the command's last event.
 * @param clusterTimeNs the command's cluster time, since the epoch.
 * @param order the order after a command on it; otherwise null.
 * @param available the balance after a money command, in minor units; otherwise {@link OrderInfo#NONE}.
 * @param held the held balance after a money command, in minor units; otherwise {@link OrderInfo#NONE}.
 * @param isDuplicate whether the command had been applied before.
 * @param stateHash unsigned; set only in the reply to a state hash request.
 * @param logPosition set only in the reply to a state hash request.
 * @param affectedOrders the number of orders that a bulk command cancelled; otherwise 0.
 * @param isReplay whether it is a duplicate only because an earlier copy of the same request had the effect.
 * @param withdrawalStatus the state of a two-phase withdrawal after a hold; otherwise null.
 * @param siteEpoch the epoch of the site that has answered a money command; otherwise 0.
 * @param payoutState as the SiteReport has it; {@code NONE} without one.
 */
public record Outcome(
    Kind kind,
    RejectCode reject,
    String detail,
    long eventSeq,
    long clusterTimeNs,
    OrderInfo order,
    List<FillReport> fills,
    long available,
    long held,
    boolean isDuplicate,
    long stateHash,
    long logPosition,
    int affectedOrders,
    boolean isReplay,
    WithdrawalStatus withdrawalStatus,
    long siteEpoch,
    PayoutState payoutState)
{
    /** The current state of a two-phase withdrawal. */
    public enum WithdrawalStatus
    {
        /** The money is held. */
        HELD,
        /** The money has been paid out. */
        SETTLED,
        /** The money is available again. */
        RELEASED
    }

    /**
     * Whether this is a duplicate because a different request already had the same effect, so that no copy of this
     * request changed anything. True for a retry with a new timestamp, and for the cancel of a cancelled order.
     */
    public boolean isRedundant()
    {
        return isDuplicate && !isReplay;
    }

    /** The number of the command's fills, including those that the reply has omitted. */
    public int fillCount()
    {
        int count = fills.size();
        for (final FillReport fill : fills)
        {
            count += fill.omittedBefore();
        }
        return count;
    }

    /** Whether the command had an effect. */
    public enum Kind
    {
        /** The cluster applied the command. */
        APPLIED,
        /** The cluster rejected the command; nothing changed. */
        REJECTED,
        /** The command was sent, and may or may not have been applied. */
        UNKNOWN,
        /** The command could not be sent; a retry is safe. */
        NOT_SENT,
        /** The command's recvWindow expired before it could be sent. */
        EXPIRED,
        /** The protocol cannot encode the command, so it was not sent. */
        INVALID
    }

    /** An outcome without a reply from the cluster. The detail may be null. */
    public static Outcome of(final Kind kind, final String detail)
    {
        return new Outcome(
            kind, RejectCode.NONE, detail, 0, 0, null, List.of(), OrderInfo.NONE, OrderInfo.NONE, false, 0, 0, 0,
            false, null, 0, PayoutState.NONE);
    }

    /** The outcome of an applied command on an order. */
    public static Outcome ofOrder(
        final OrderInfo order,
        final List<FillReport> fills,
        final long eventSeq,
        final long clusterTimeNs,
        final boolean isDuplicate)
    {
        return new Outcome(
            Kind.APPLIED, RejectCode.NONE, null, eventSeq, clusterTimeNs, order, fills, OrderInfo.NONE,
            OrderInfo.NONE, isDuplicate, 0, 0, 0, false, null, 0, PayoutState.NONE);
    }

    /** The outcome of a money command whose result the cluster withholds. */
    static Outcome withheld(final long siteEpoch, final PayoutState state)
    {
        return new Outcome(
            Kind.UNKNOWN, RejectCode.NONE, PayoutTexts.whyWithheld(state), 0, 0, null, List.of(), OrderInfo.NONE,
            OrderInfo.NONE, false, 0, 0, 0, false, null, siteEpoch, state);
    }
}
