package io.lockstep.gateway.model;

import io.lockstep.gateway.model.file.ModelSerializer;

/**
 * A two-phase withdrawal whose funds are held.
 *
 * @param position sorts withdrawals by age: the eventSeq of the hold, or a lower number if the withdrawal was loaded
 *     from a snapshot.
 * @param amount in minor units of the asset.
 * @param timeNs epoch time of the hold; 0 if loaded from a snapshot, which does not store it.
 * @param isUnconfirmed whether the hold is from an earlier site epoch, in which it may already have been paid out.
 */
public record WaitingWithdrawal(
    long position, long accountId, String transferId, int assetId, long amount, long timeNs, boolean isUnconfirmed)
{
    /** A bound for searches. */
    static WaitingWithdrawal at(final long accountId, final long position)
    {
        return new WaitingWithdrawal(position, accountId, "", 0, 0, 0, false);
    }

    WaitingWithdrawal marked(final boolean unconfirmed)
    {
        return new WaitingWithdrawal(position, accountId, transferId, assetId, amount, timeNs, unconfirmed);
    }

    WaitingWithdrawal image(final ModelSerializer image)
    {
        return new WaitingWithdrawal(
            image.value(position), accountId, image.text(transferId), image.value(assetId), image.value(amount),
            image.value(timeNs), image.isSince(ModelSerializer.SINCE_SITES) && image.value(isUnconfirmed));
    }
}
