package io.lockstep.gateway.model;

/** Makes a model of what {@link ModelWriter} wrote. Single-threaded. */
public final class ModelReader
{
    private final ReadModel model = new ReadModel();
    private final ModelState state = model.state();
    private int format;
    private boolean hasBegun;
    private boolean hasEnded;

    /**
     * Read the next part.
     *
     * @param image of it, at its beginning.
     * @return false when it was the last.
     * @throws IllegalArgumentException when a later version has written it, or a part is missing.
     */
    public boolean read(final ModelImage image)
    {
        final ModelWriter.Part part = ModelWriter.Part.values()[image.value(0)];
        if (hasBegun != (ModelWriter.Part.COMMON != part) || hasEnded)
        {
            throw new IllegalArgumentException("a part is missing before " + part);
        }
        image.format(format);
        switch (part)
        {
            case COMMON ->
            {
                format = image.value(0);
                if (format < 1 || format > ModelImage.FORMAT)
                {
                    throw new IllegalArgumentException("format " + format + ", expected 1 to " + ModelImage.FORMAT);
                }
                image.format(format);
                state.image(image);
                hasBegun = true;
            }
            case ACCOUNTS ->
            {
                while (image.hasMore())
                {
                    state.imageOfAccount(image, 0, true);
                }
            }
            case OPEN_ORDERS ->
            {
                while (image.hasMore())
                {
                    state.orders.imageOfOpenOrder(image, OrderCodec.BLANK);
                }
            }
            case BOOK -> state.imageOfBook(image, 0);
            default ->
            {
                state.restoredEventSeq = image.value(0L);
                hasEnded = true;
            }
        }
        return !hasEnded;
    }

    /**
     * What was read.
     *
     * @return the model, which is to take the events after {@link ReadModel#eventSeq()}.
     * @throws IllegalArgumentException when the last part was not read.
     */
    public ReadModel model()
    {
        if (!hasEnded)
        {
            throw new IllegalArgumentException("the end is missing");
        }
        return model;
    }
}
