package io.lockstep.gateway.model;

import io.lockstep.gateway.model.file.ModelSerializer;
import io.lockstep.projection.Instrument;

/**
 * Saves a read model incrementally while it keeps applying events: a fuzzy checkpoint. Each account and book is saved
 * with the sequence of the last applied event. A loaded model replays from the earliest of these, and each account and
 * book skips the events that it already reflects. Call it only between commands, on the read model's thread.
 */
public final class ModelWriter
{
    private static final int PART_LENGTH = 64 * 1024;
    private static final int ORDER_LENGTH = 200;
    private static final int SINCE_OPEN_ORDERS = 6;
    static final int SINCE_INTERNAL_MOVEMENTS = 7;

    /** The type of a part. The ordinal is stored in the file. */
    enum Part
    {
        /** The first part: state that belongs to no account and no book. */
        COMMON,
        /** As many accounts as fit in one part. */
        ACCOUNTS,
        /** The trades and statistics of one book. */
        BOOK,
        /**
         * The last part. Release 0.7.0 ignores any bytes after its event sequence, so fields can be appended there
         * without a new format version.
         */
        END,
        /** Open orders of the preceding account, if it has too many for one part. Since format 6. */
        OPEN_ORDERS,
        /** As many API keys as fit in one part. Since format 8. */
        API_KEYS
    }

    private final ModelState model;
    private final int partLength;
    private final int accountCount;
    private final int keyCount;
    private int[] instrumentIds;
    private int nextKey;
    private int nextAccount;
    private int nextBook;
    private Part last;

    public ModelWriter(final ReadModel model)
    {
        this(model, PART_LENGTH);
    }

    ModelWriter(final ReadModel model, final int partLength)
    {
        this.model = model.state();
        this.partLength = partLength;
        this.accountCount = this.model.accounts.size();
        this.keyCount = this.model.apiKeys.size();
        // An earlier writer may have stopped midway, and left its cursor over the open orders in the model.
        this.model.cursor = null;
    }

    /**
     * Writes the next part into an empty image. Returns false after the last one. The first call must be in the same
     * duty cycle as the constructor.
     */
    public boolean write(final ModelSerializer image)
    {
        if (isOverrun())
        {
            throw new IllegalStateException("cannot save the read model: the copy-on-write buffer overflowed");
        }
        last = next();
        image.value(last.ordinal());
        switch (last)
        {
            case COMMON ->
            {
                image.value(image.format());
                model.image(image);
            }
            case ACCOUNTS -> writeAccounts(image);
            case OPEN_ORDERS -> model.cursor = model.cursor.write(image, partLength) ? model.cursor : null;
            case API_KEYS -> writeKeys(image);
            case BOOK -> model.imageOfBook(image, instrumentIds[nextBook++]).imageOfOpeningPrice(image);
            default ->
            {
                image.value(model.eventSeq);
                model.orders.chains.evictedSets().forEach((ids) -> ids.image(image));
            }
        }
        return Part.END != last;
    }

    /** Whether the copy-on-write buffer has overflowed. The parts written so far must then be discarded. */
    public boolean isOverrun()
    {
        return null != model.cursor && model.cursor.isOverrun();
    }

    private void writeAccounts(final ModelSerializer image)
    {
        while (nextAccount < accountCount && image.length() < partLength && null == model.cursor)
        {
            final AccountView account = model.accounts.get(nextAccount++);
            final int openOrders = account.openOrderCount();
            final boolean isLarge = image.isSince(SINCE_OPEN_ORDERS) && openOrders > partLength / ORDER_LENGTH;
            model.imageOfAccount(image, account.accountId(), !isLarge);
            if (image.isSince(SINCE_INTERNAL_MOVEMENTS))
            {
                account.money().imageOfInternal(image, model.moneyPools);
            }
            model.cursor = isLarge ? new OpenOrderCursor(model.orders, account, model.eventSeq) : null;
        }
    }

    private void writeKeys(final ModelSerializer image)
    {
        while (nextKey < keyCount && image.length() < partLength)
        {
            model.apiKeys.image(image, nextKey++);
        }
    }

    private Part next()
    {
        if (null == last)
        {
            return Part.COMMON;
        }
        if (null != model.cursor)
        {
            return Part.OPEN_ORDERS;
        }
        if (nextAccount < accountCount)
        {
            return Part.ACCOUNTS;
        }
        if (nextKey < keyCount)
        {
            return Part.API_KEYS;
        }
        if (null == instrumentIds)
        {
            // Books come last, so that a saved lastUpdateId covers the saved orders of every account.
            instrumentIds = model.referenceData.instruments().stream().mapToInt(Instrument::instrumentId).toArray();
        }
        return nextBook < instrumentIds.length ? Part.BOOK : Part.END;
    }
}
