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
        END
    }

    private final ReadModel model;
    private final int partLength;
    private final long[] accountIds;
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
        this.model = model;
        this.partLength = partLength;
        this.accountIds = model.accountIds();
    }

    /**
     * Write the next part. The first must follow in the same cycle as the constructor.
     *
     * @param image that is empty.
     * @return false when it was the last.
     */
    public boolean write(final ModelImage image)
    {
        last = next();
        image.value(last.ordinal());
        switch (last)
        {
            case COMMON ->
            {
                image.value(image.format());
                model.image(image);
            }
            case ACCOUNTS ->
            {
                while (nextAccount < accountIds.length && image.length() < partLength)
                {
                    model.imageOfAccount(image, accountIds[nextAccount++]);
                }
            }
            case BOOK -> model.imageOfBook(image, instrumentIds[nextBook++]);
            default -> image.value(model.eventSeq());
        }
        return Part.END != last;
    }

    private Part next()
    {
        if (null == last)
        {
            return Part.COMMON;
        }
        if (nextAccount < accountIds.length)
        {
            return Part.ACCOUNTS;
        }
        if (null == instrumentIds)
        {
            // Books come last: what changed their levels last is known only when no account has older events.
            instrumentIds = model.referenceData().instruments().stream().mapToInt(Instrument::instrumentId).toArray();
        }
        return nextBook < instrumentIds.length ? Part.BOOK : Part.END;
    }
}
