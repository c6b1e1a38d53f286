package io.lockstep.gateway.api;

import io.lockstep.gateway.model.history.MoneyMovement;

import java.util.function.Predicate;

/**
 * The deposits or withdrawals that a request asks for.
 *
 * @param hasInternal whether transfers between accounts and adjustments count.
 * @param assetId 0 for all assets.
 */
public record MovementSelection(boolean isDeposit, boolean hasInternal, int assetId, Predicate<MoneyMovement> filter)
    implements Predicate<MoneyMovement>
{
    @Override
    public boolean test(final MoneyMovement movement)
    {
        return isDeposit == movement.isDeposit() && (0 == assetId || assetId == movement.assetId()) &&
            filter.test(movement);
    }
}
