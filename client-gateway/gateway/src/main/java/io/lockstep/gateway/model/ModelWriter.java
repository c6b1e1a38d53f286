package io.lockstep.gateway.model;

import io.lockstep.projection.Instrument;

/**
 * Writes a model, part by part, while it goes on to take events. Accounts and books come one after the other, each with
 * the last event that it had. A model that is made of the parts reads on from the first of these events, and leaves out
 * of each what it has already. Single-threaded, to be called between commands only.
 */
public final class ModelWriter
{
    private static final int PART_LENGTH = 64 * 1024;
    private static final int ORDER_LENGTH = 200;
    private static final int SINCE_OPEN_ORDERS = 6;

    /** What a part has. */
    enum Part
    {
        /** What belongs to no account and no book; the first part. */
        COMMON,
        /** Accounts, until the part ends. */
        ACCOUNTS,
        /** The trades of a book. */
        BOOK,
        /** The last part. */
        END,
        /** Open orders of the account before, which has too many for one part. Since format 6. */
        OPEN_ORDERS
    }

    private final ModelState model;
    private final int partLength;
    private final int accountCount;
    private int[] instrumentIds;
    private int nextAccount;
    private int nextBook;
    private Part last;

    /**
     * Begin to write.
     *
     * @param model between two commands.
     */
    public ModelWriter(final ReadModel model)
    {
        this(model, PART_LENGTH);
    }

    ModelWriter(final ReadModel model, final int partLength)
    {
        this.model = model.state();
        this.partLength = partLength;
        this.accountCount = this.model.accounts.size();
        // An earlier writer may have been abandoned.
        this.model.cursor = null;
    }

    /**
     * Write the next part. The first must follow in the same cycle as the constructor.
     *
     * @param image that is empty.
     * @return false when it was the last.
     */
    public boolean write(final ModelImage image)
    {
        if (isOverrun())
        {
            throw new IllegalStateException("the model has changed too fast to be written");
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
            case BOOK -> model.imageOfBook(image, instrumentIds[nextBook++]);
            default -> image.value(model.eventSeq);
        }
        return Part.END != last;
    }

    /** Whether the model has changed too fast for this writer. The parts so far are then useless. */
    public boolean isOverrun()
    {
        return null != model.cursor && model.cursor.isOverrun();
    }

    private void writeAccounts(final ModelImage image)
    {
        while (nextAccount < accountCount && image.length() < partLength && null == model.cursor)
        {
            final AccountView account = model.accounts.get(nextAccount++);
            final int openOrders = account.markets().stream().mapToInt((market) -> market.openOrders.size()).sum();
            final boolean isLarge = image.isSince(SINCE_OPEN_ORDERS) && openOrders > partLength / ORDER_LENGTH;
            model.imageOfAccount(image, account.accountId(), !isLarge);
            model.cursor = isLarge ? new OpenOrderCursor(model.orders, account, model.eventSeq) : null;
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
        if (null == instrumentIds)
        {
            // Books come last: what changed their levels last is known only when no account has older events.
            instrumentIds = model.referenceData.instruments().stream().mapToInt(Instrument::instrumentId).toArray();
        }
        return nextBook < instrumentIds.length ? Part.BOOK : Part.END;
    }
}
