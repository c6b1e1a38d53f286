package io.lockstep.gateway.model.history;

import io.lockstep.projection.CommandNames;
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
    String requestId)
{
    public static RejectedCommand of(final CommandRejectedDecoder event)
    {
        // The null value of an optional id is negative.
        return new RejectedCommand(
            event.eventHeader().eventSeq(), event.eventHeader().clusterTimeNs(), event.accountId(),
            CommandNames.of(event.refTemplateId()), event.code().name(), Math.max(0, event.instrumentId()),
            Math.max(0, event.assetId()), Math.max(0, event.orderId()), event.requestId());
    }
}
