package io.lockstep.settlement.operations;

/**
 * A validated deposit or withdrawal request from {@code balance.operations}.
 *
 * @param requestId unique among the user's transfers.
 * @param amount in minor units of the asset.
 * @param requestTimeNs epoch time of the request; identical each time the record is read.
 * @param hasTimestamp whether the request carries that time itself; otherwise it is the Kafka record's timestamp.
 */
record BalanceOperation(
    boolean isDeposit, String requestId, long userId, int assetId, long amount, long requestTimeNs,
    boolean hasTimestamp)
{
}
