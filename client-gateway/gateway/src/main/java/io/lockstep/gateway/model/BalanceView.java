package io.lockstep.gateway.model;

import io.lockstep.gateway.model.file.ModelSerializer;

/**
 * An account's balance of one asset, in minor units.
 *
 * @param available free for new orders and withdrawals.
 * @param held reserved by open orders and pending withdrawals.
 * @param version increases by 1 with each change.
 */
public record BalanceView(int assetId, long available, long held, long version)
{
    static final BalanceView NONE = new BalanceView(0, 0, 0, 0);

    BalanceView image(final ModelSerializer image)
    {
        return new BalanceView(
            image.value(assetId), image.value(available), image.value(held), image.value(version));
    }
}
