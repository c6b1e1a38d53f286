package io.lockstep.gateway.model;

import io.lockstep.projection.OrderState;
import io.lockstep.sbe.common.AccountStatus;

/** Lets a model forget what a start from a snapshot does not bring: all that has ended. */
public final class RestartedModel
{
    private static final long REVENUE_ACCOUNT_ID = 1;

    private RestartedModel()
    {
    }

    /** Without an open order. Of the accounts one is left, without its money. */
    public static void restart(final ReadModel model, final long accountId, final long lastOrderId)
    {
        final MissingHistory missing =
            new MissingHistory(lastOrderId, 0, model.clusterTimeNs(), model.eventSeq());
        final ReadModel restored = new ReadModel();
        restored.restore(model.chainId(), REVENUE_ACCOUNT_ID, missing);
        model.referenceData().assets().forEach(restored::restore);
        model.referenceData().instruments().forEach((instrument) -> restored.restore(instrument, OrderState.NONE));
        final AccountView account = restored.restore(accountId);
        account.change(AccountStatus.ACTIVE, 0);
        account.restore(missing);
        restored.orderLists().miss(accountId, missing);
        model.take(restored);
    }
}
