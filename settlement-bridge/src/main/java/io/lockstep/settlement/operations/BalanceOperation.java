package io.lockstep.settlement.operations;

/**
 * A deposit or a withdrawal that a record of {@code balance.operations} asks for. Every field is one that the exchange
 * can take. Immutable.
 *
 * @param isDeposit     true for money in, false for money out.
 * @param requestId     names the movement among all that move the user's money.
 * @param userId        whose balance.
 * @param assetId       of what.
 * @param amount        minor units of the asset.
 * @param requestTimeNs when it was asked for, nanoseconds since the epoch. It is the same whenever the record is read.
 * @param hasTimestamp  whether the operation tells that time itself. Otherwise it is the time of the Kafka record.
 */
record BalanceOperation(
    boolean isDeposit, String requestId, long userId, int assetId, long amount, long requestTimeNs,
    boolean hasTimestamp)
{
}
