package io.lockstep.gateway.model;

import io.lockstep.gateway.model.file.ModelSerializer;
import io.lockstep.gateway.model.file.OrderCodec;
import io.lockstep.gateway.model.history.HistoryGap;
import io.lockstep.gateway.model.order.EvictedIdSet;

/** Rebuilds a read model from the parts that {@link ModelWriter} wrote. Not thread-safe. */
public final class ModelReader
{
    private final ReadModel model = new ReadModel();
    private final ModelState state = model.state();
    private int format;
    private boolean hasBegun;
    private boolean hasEnded;

    /**
     * Reads the next part. Returns false after the last one.
     *
     * @throws IllegalArgumentException if the format version is too new, or a part is missing.
     */
    public boolean read(final ModelSerializer image)
    {
        final ModelWriter.Part part = ModelWriter.Part.values()[image.value(0)];
        if (hasBegun != (ModelWriter.Part.COMMON != part) || hasEnded)
        {
            throw new IllegalArgumentException("saved read model is incomplete: unexpected part " + part);
        }
        image.format(format);
        switch (part)
        {
            case COMMON ->
            {
                format = image.value(0);
                if (format < 1 || format > ModelSerializer.FORMAT)
                {
                    throw new IllegalArgumentException(
                        "saved read model has format version " + format + ", expected 1 to " + ModelSerializer.FORMAT);
                }
                image.format(format);
                state.image(image);
                hasBegun = true;
            }
            case ACCOUNTS ->
            {
                while (image.hasMore())
                {
                    final AccountView account = state.imageOfAccount(image, 0, true);
                    if (image.isSince(ModelWriter.SINCE_INTERNAL_MOVEMENTS))
                    {
                        account.money().imageOfInternal(image, state.moneyPools);
                    }
                }
            }
            case OPEN_ORDERS ->
            {
                while (image.hasMore())
                {
                    state.orders.imageOfOpenOrder(image, OrderCodec.BLANK);
                }
            }
            case API_KEYS ->
            {
                while (image.hasMore())
                {
                    state.apiKeys.image(image, 0);
                }
            }
            case BOOK -> state.imageOfBook(image, 0).imageOfOpeningPrice(image);
            default ->
            {
                state.restoredEventSeq = image.value(0L);
                for (final EvictedIdSet ids : state.orders.chains.evictedSets())
                {
                    if (image.hasMore())
                    {
                        ids.image(image);
                    }
                }
                hasEnded = true;
                if (!image.isSince(ModelWriter.SINCE_INTERNAL_MOVEMENTS))
                {
                    markInternalMovementsMissing();
                }
            }
        }
        return !hasEnded;
    }

    /**
     * For a file whose format has no internal movements. Each account lacks them up to the event at which it was saved.
     * Later ones are replayed, so they may be both in the model and in the range marked as missing.
     */
    private void markInternalMovementsMissing()
    {
        final long timeNs = state.accounts.stream().mapToLong(AccountView::updateTimeNs).max().orElse(0);
        final HistoryGap gap = new HistoryGap(0, 0, timeNs, state.restoredEventSeq);
        state.accounts.forEach((account) -> account.money().markInternalMissing(gap));
    }

    /**
     * Returns the loaded model. Replay must resume after {@link ReadModel#eventSeq()}.
     *
     * @throws IllegalArgumentException if the last part has not been read.
     */
    public ReadModel model()
    {
        if (!hasEnded)
        {
            throw new IllegalArgumentException("saved read model is truncated: the END part is missing");
        }
        return model;
    }
}
