package io.lockstep.gateway.model.history;

import io.lockstep.projection.CommandNames;
import io.lockstep.projection.OrderInfo;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.event.CommandRejectedDecoder;

/**
 * A command of an account that the cluster has rejected.
 *
 * @param timeNs epoch time.
 * @param command the name of its SBE message.
 * @param code the name of its reject code.
 * @param instrumentId 0 if the command named none. The command may also have named an unknown one.
 * @param assetId as {@code instrumentId}.
 * @param orderId the order that the command was to change; 0 if there is none.
 * @param requestId the client order id or transfer id; empty if there is none.
 * @param side the name of the rejected order's side, as {@code orderType} is of its type; null if there is none.
 * @param price as the order had it, or {@link OrderInfo#NONE}. So are the stop price and both quantities.
 */
public record RejectedCommand(
    long eventSeq,
    long timeNs,
    long accountId,
    String command,
    String code,
    int instrumentId,
    int assetId,
    long orderId,
    String requestId,
    String side,
    String orderType,
    long price,
    long stopPrice,
    long quantity,
    long quoteQuantity)
{
    public static RejectedCommand of(final CommandRejectedDecoder event)
    {
        // An absent optional id has a negative SBE null value, which is mapped to 0.
        return new RejectedCommand(
            event.eventHeader().eventSeq(), event.eventHeader().clusterTimeNs(), event.accountId(),
            CommandNames.of(event.refTemplateId()), event.code().name(), Math.max(0, event.instrumentId()),
            Math.max(0, event.assetId()), Math.max(0, event.orderId()), event.requestId(),
            Side.NULL_VAL == event.side() ? null : event.side().name(),
            OrderType.NULL_VAL == event.orderType() ? null : event.orderType().name(),
            event.price(), event.stopPrice(), event.quantity(), event.quoteQuantity());
    }
}
