package io.lockstep.core.book;

/**
 * The price levels of 32 neighbouring prices. The lowest bits of a price select the level, so levels need not be
 * created or freed one by one. The pages of a side form a list, sorted by key. Pages are pooled.
 */
final class PricePage
{
    static final int LEVEL_BITS = 5;
    static final int LEVELS = 1 << LEVEL_BITS;

    /** Record reference of the first of the page's consecutive levels. */
    final int levels;
    /** The high bits that the keys of all the page's levels share. */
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
