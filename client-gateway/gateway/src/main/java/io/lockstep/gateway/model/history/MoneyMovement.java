package io.lockstep.gateway.model.history;

import io.lockstep.gateway.model.file.ModelSerializer;

/**
 * A deposit or a withdrawal. A transfer between accounts or an adjustment is an internal one.
 *
 * @param eventSeq the event that started the movement.
 * @param transferId chosen by the requester.
 * @param amount in minor units of the asset.
 * @param timeNs epoch time of the start.
 * @param completeTimeNs epoch time of completion; 0 while the funds are held.
 */
public record MoneyMovement(
    long eventSeq,
    String transferId,
    boolean isDeposit,
    int assetId,
    long amount,
    State state,
    long timeNs,
    long completeTimeNs) implements EvictableRecord
{
    public static final MoneyMovement NONE = new MoneyMovement(0, "", false, 0, 0, State.HELD, 0, 0);

    public enum State
    {
        /** The withdrawal is pending, and its funds are held. */
        HELD,
        /** The deposit or withdrawal is complete. */
        DONE,
        /** The withdrawal was cancelled, and its funds are available again. */
        RELEASED,
        /** A transfer between accounts, which is complete at once. An older model file has its adjustments as such. */
        INTERNAL,
        /** A correction of the balance, which is complete at once. */
        ADJUSTMENT
    }

    /** {@code amount} is negative for a debit. */
    public static MoneyMovement internal(
        final long eventSeq,
        final String transferId,
        final int assetId,
        final long amount,
        final long timeNs,
        final boolean isAdjustment)
    {
        final State state = isAdjustment ? State.ADJUSTMENT : State.INTERNAL;

        return new MoneyMovement(eventSeq, transferId, amount > 0, assetId, Math.abs(amount), state, timeNs, timeNs);
    }

    public boolean isInternal()
    {
        return State.INTERNAL == state || State.ADJUSTMENT == state;
    }

    @Override
    public long entryId()
    {
        return eventSeq;
    }

    @Override
    public long orderId()
    {
        return HistoryQuery.ANY_ORDER;
    }

    public MoneyMovement image(final ModelSerializer image)
    {
        return new MoneyMovement(
            image.value(eventSeq), image.text(transferId), image.value(isDeposit), image.value(assetId),
            image.value(amount), State.values()[image.value(state.ordinal())], image.value(timeNs),
            image.value(completeTimeNs));
    }
}
