package io.lockstep.core.book;

/**
 * The price levels of 32 neighbouring prices. The lowest bits of a price select the level, so levels need not be
 * created or freed one by one. The pages of a side form a list, sorted by key. Pages are pooled.
 */
final class PricePage
{
    static final int LEVEL_BITS = 5;
    static final int LEVELS = 1 << LEVEL_BITS;

    /** Place of the first of its levels. */
    final int levels;
    /** Keys of its levels without their lowest bits. */
    long key;
    /** One bit for each level, set when the level has orders. */
    int inUse;
    PricePage lower;
    PricePage higher;

    PricePage(final int levels)
    {
        this.levels = levels;
    }
}
