package io.lockstep.settlement.operations;

import io.lockstep.client.RequestKey;
import io.lockstep.sbe.common.ClientOrderIdReuse;

import java.nio.charset.StandardCharsets;

/** The idempotency keys of records of {@code balance.operations} without a timestamp of their own. */
public final class OperationKeys
{
    private OperationKeys()
    {
    }

    /** Whether a valid record can have these fields. */
    public static boolean isPossible(final long userId, final long assetId, final long amount, final String requestId)
    {
        return userId >= 1 && userId <= OperationParser.MAX_USER_ID && assetId >= 1 &&
            assetId <= OperationParser.MAX_ASSET_ID && amount >= 1 &&
            OperationParser.REQUEST_ID.matcher(requestId).matches();
    }

    /** The key leaves out the time, because each duplicate of the record has a different Kafka timestamp. */
    public static RequestKey of(
        final boolean isDeposit, final long userId, final int assetId, final long amount, final String requestId,
        final long requestTimeNs)
    {
        final String fields =
            "balance.operations " + isDeposit + ' ' + userId + ' ' + assetId + ' ' + amount + ' ' + requestId;
        return RequestKey.of(requestTimeNs, ClientOrderIdReuse.AS_COMMAND, fields.getBytes(StandardCharsets.US_ASCII));
    }
}
