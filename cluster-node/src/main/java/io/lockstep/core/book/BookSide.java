package io.lockstep.core.book;

import io.lockstep.core.types.Quantities;
import io.lockstep.core.types.Side;

/**
 * One side of a book: price levels, each with its orders in time priority. {@link StopOrderBook} uses the same
 * structure with stop prices.
 * <p>
 * Internally a price becomes a key: the price itself for asks, its bitwise complement for bids. The lowest key is thus
 * the best price on both sides, and most of the code is independent of the side.
 */
public final class BookSide
{
    /** No price. */
    public static final long NONE = Quantities.NULL_VALUE;

    private static final int NO_LEVEL = 0;
    private static final int SLOT_MASK = PricePage.LEVELS - 1;
    private static final int MAX_FINDER_LENGTH = 1 << 16;

    private final BookAllocator memory;
    private final PriceLevels levels;
    private final PriceIndex index;
    private final long flip;
    /** Direct-mapped cache of price pages, indexed by the low bits of their keys. */
    private PricePage[] finder = new PricePage[8];
    private PricePage lowest;
    private PricePage highest;
    /**
     * Null, or the lowest page if it is not in the index. A page in front of all others is often traded away at once,
     * so it enters the index only when another one overtakes it.
     */
    private PricePage unindexed;
    private int pageCount;
    /**
     * The level with the best price, or NO_LEVEL if the side is empty. The field bestKey cannot mark an empty side,
     * because each of its values is a possible price.
     */
    private int bestLevel = NO_LEVEL;
    private long bestKey;

    BookSide(final Side side, final BookAllocator memory)
    {
        this.memory = memory;
        levels = memory.levels();
        index = new PriceIndex(memory.indexNodes());
        flip = Side.BUY == side ? -1 : 0;
    }

    private static long pageKey(final long key)
    {
        return key >> PricePage.LEVEL_BITS;
    }

    private static int slot(final long key)
    {
        return (int)key & SLOT_MASK;
    }

    public boolean isEmpty()
    {
        return NO_LEVEL == bestLevel;
    }

    /** Returns the best price, or {@link #NONE}. */
    public long bestTicks()
    {
        return isEmpty() ? NONE : bestKey ^ flip;
    }

    /** Returns the order with the highest priority. The side must not be empty. */
    public int firstOrder()
    {
        return levels.first(bestLevel);
    }

    /** Whether a taker with this limit price would trade with the best order of this side. */
    public boolean isReachedBy(final long takerLimitTicks)
    {
        return bestKey <= (takerLimitTicks ^ flip) && !isEmpty();
    }

    /** Whether a taker with this limit price may trade at {@code priceTicks}. */
    public boolean isWithin(final long takerLimitTicks, final long priceTicks)
    {
        return (priceTicks ^ flip) <= (takerLimitTicks ^ flip);
    }

    /** Returns the price of the next worse level after an existing level, or {@link #NONE}. */
    public long worseTicks(final long priceTicks)
    {
        final long key = priceTicks ^ flip;
        final PricePage page = find(pageKey(key));
        final int later = page.inUse & -2 << slot(key);
        if (0 != later)
        {
            return ticks(page, Integer.numberOfTrailingZeros(later));
        }
        return null == page.higher ? NONE : ticks(page.higher, Integer.numberOfTrailingZeros(page.higher.inUse));
    }

    /** Returns the price that is this many levels behind the best, or {@link #NONE}. */
    public long ticksAtDepth(final int depth)
    {
        long priceTicks = bestTicks();
        for (int i = 0; i < depth && NONE != priceTicks; i++)
        {
            priceTicks = worseTicks(priceTicks);
        }
        return priceTicks;
    }

    private long betterTicks(final long priceTicks)
    {
        final long key = priceTicks ^ flip;
        final PricePage page = find(pageKey(key));
        final int earlier = page.inUse & (1 << slot(key)) - 1;
        if (0 != earlier)
        {
            return ticks(page, lastSlot(earlier));
        }
        return null == page.lower ? NONE : ticks(page.lower, lastSlot(page.lower.inUse));
    }

    private static int lastSlot(final int inUse)
    {
        return Integer.SIZE - 1 - Integer.numberOfLeadingZeros(inUse);
    }

    private long ticks(final PricePage page, final int slot)
    {
        return (page.key << PricePage.LEVEL_BITS | slot) ^ flip;
    }

    /** Returns the lowest price that has orders, or {@link #NONE}. */
    public long lowestTicks()
    {
        return 0 == flip || isEmpty() ? bestTicks() : ticks(highest, lastSlot(highest.inUse));
    }

    /** Returns the price of the next higher level after an existing level, or {@link #NONE}. */
    public long higherTicks(final long priceTicks)
    {
        return 0 == flip ? worseTicks(priceTicks) : betterTicks(priceTicks);
    }

    /**
     * Returns the existing level at a price. The level's last order links back to the level, so a loop over its orders
     * ends when it reaches the returned value.
     */
    public int level(final long priceTicks)
    {
        final long key = priceTicks ^ flip;
        return key == bestKey ? bestLevel : find(pageKey(key)).levels + slot(key);
    }

    public int firstOrder(final int level)
    {
        return levels.first(level);
    }

    /** Returns the open quantity at a price level, hidden iceberg quantity included. */
    public long volumeLots(final int level)
    {
        return levels.volumeLots(level);
    }

    /** Returns the page with this key, which must exist. */
    private PricePage find(final long pageKey)
    {
        final int at = (int)pageKey & finder.length - 1;
        PricePage page = finder[at];
        if (null == page || page.key != pageKey)
        {
            page = floor(pageKey);
            finder[at] = page;
        }
        return page;
    }

    /** Returns the page with the highest key up to this one, or null. */
    private PricePage floor(final long pageKey)
    {
        if (null == lowest || pageKey < lowest.key)
        {
            return null;
        }
        final PricePage page = index.floor(pageKey);
        return null == page ? lowest : page;
    }

    /** Returns the cached page for a price without reading it, so it may be null or the wrong page. */
    PricePage peekPage(final long priceTicks)
    {
        return finder[(int)pageKey(priceTicks ^ flip) & finder.length - 1];
    }

    /** Returns the index of a price's level within its page. */
    int slotOf(final long priceTicks)
    {
        return slot(priceTicks ^ flip);
    }

    void add(final Order order, final long priceTicks)
    {
        final long key = priceTicks ^ flip;
        final PricePage page = openPage(pageKey(key));
        final int level = page.levels + slot(key);
        page.inUse |= 1 << slot(key);
        if (key < bestKey || isEmpty())
        {
            bestKey = key;
            bestLevel = level;
        }
        levels.append(level, order);
    }

    void remove(final Order order, final long priceTicks)
    {
        if (levels.remove(order))
        {
            closeLevel(priceTicks ^ flip);
        }
    }

    private void closeLevel(final long key)
    {
        final PricePage page = find(pageKey(key));
        page.inUse &= ~(1 << slot(key));
        if (key == bestKey)
        {
            // The next best level is in the same page or, when that is empty, first in the next page.
            final PricePage next = 0 == page.inUse ? page.higher : page;
            if (null == next)
            {
                bestLevel = NO_LEVEL;
            }
            else
            {
                bestKey = next.key << PricePage.LEVEL_BITS | Integer.numberOfTrailingZeros(next.inUse);
                bestLevel = next.levels + slot(bestKey);
            }
        }
        if (0 == page.inUse)
        {
            closePage(page);
        }
    }

    /** Returns the page with this key, creating it if needed. */
    private PricePage openPage(final long pageKey)
    {
        final PricePage page = finder[(int)pageKey & finder.length - 1];
        return null != page && page.key == pageKey ? page : searchOrAddPage(pageKey);
    }

    private PricePage searchOrAddPage(final long pageKey)
    {
        final PricePage floor = floor(pageKey);
        final PricePage page = null != floor && floor.key == pageKey ? floor : addPage(pageKey, floor);
        finder[(int)pageKey & finder.length - 1] = page;
        return page;
    }

    private PricePage addPage(final long pageKey, final PricePage lower)
    {
        final PricePage page = memory.takePage();
        page.key = pageKey;
        final PricePage higher = null == lower ? lowest : lower.higher;
        page.lower = lower;
        page.higher = higher;
        if (null == lower)
        {
            if (null != unindexed)
            {
                index.insert(unindexed);
            }
            unindexed = page;
            lowest = page;
        }
        else
        {
            index.insert(page);
            lower.higher = page;
        }
        if (null == higher)
        {
            highest = page;
        }
        else
        {
            higher.lower = page;
        }
        if (++pageCount > finder.length / 2 && finder.length < MAX_FINDER_LENGTH)
        {
            finder = new PricePage[2 * finder.length];
        }
        return page;
    }

    private void closePage(final PricePage page)
    {
        final int at = (int)page.key & finder.length - 1;
        if (finder[at] == page)
        {
            finder[at] = null;
        }
        if (unindexed == page)
        {
            unindexed = null;
        }
        else
        {
            index.remove(page.key);
        }
        if (null == page.lower)
        {
            lowest = page.higher;
        }
        else
        {
            page.lower.higher = page.higher;
        }
        if (null == page.higher)
        {
            highest = page.lower;
        }
        else
        {
            page.higher.lower = page.lower;
        }
        pageCount--;
        memory.givePage(page);
    }
}
