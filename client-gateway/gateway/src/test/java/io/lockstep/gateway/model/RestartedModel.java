package io.lockstep.gateway.model;

import io.lockstep.gateway.model.file.ModelSerializer;
import io.lockstep.gateway.model.history.HistoryGap;
import io.lockstep.sbe.common.AccountStatus;

import java.util.Arrays;

/** Makes a model drop the history that a node snapshot lacks, such as closed orders. */
public final class RestartedModel
{
    private static final long REVENUE_ACCOUNT_ID = 1;

    private RestartedModel()
    {
    }

    /** Saves the model, and replaces it by the loaded copy. */
    public static void reload(final ReadModel model)
    {
        reload(model, Integer.MAX_VALUE);
    }

    /** The last part of release 0.7.0 has only its type and an event sequence. */
    public static void reloadWithoutEvictedChains(final ReadModel model)
    {
        reload(model, Integer.BYTES + Long.BYTES);
    }

    private static void reload(final ReadModel model, final int maxEndLength)
    {
        final ModelWriter writer = new ModelWriter(model);
        final ModelReader reader = new ModelReader();
        boolean isMore = true;
        while (isMore)
        {
            final ModelSerializer image = ModelSerializer.empty();
            isMore = writer.write(image);
            final int length = isMore ? image.length() : Math.min(image.length(), maxEndLength);
            reader.read(ModelSerializer.of(Arrays.copyOf(image.array(), length)));
        }
        model.take(reader.model());
    }

    /** Without an open order. Of the accounts one is left, without its money. */
    public static void restart(final ReadModel model, final long accountId, final long lastOrderId)
    {
        final HistoryGap missing =
            new HistoryGap(lastOrderId, 0, model.clusterTimeNs(), model.eventSeq());
        final ReadModel restored = new ReadModel();
        final ModelState state = restored.state();
        state.chainId = model.chainId();
        state.revenueAccountId = REVENUE_ACCOUNT_ID;
        state.missing = missing;
        state.eventSeq = missing.eventSeq();
        state.clusterTimeNs = missing.timeNs();
        state.referenceData = model.referenceData();
        model.referenceData().instruments().forEach((instrument) -> state.bookOf(instrument.instrumentId()));
        final AccountView account = state.accountOf(accountId);
        account.change(AccountStatus.ACTIVE, 0);
        account.money().markMissing(missing);
        restored.orderLists().markMissing(accountId, missing);
        model.take(restored);
    }
}
