package io.lockstep.core.book;

/**
 * A radix tree that finds the price pages of one book side by key. A node has 64 children, one for each value of six
 * bits.
 * <p>
 * A node exists only where keys differ (path compression). A look-up thus visits about log64(pages) nodes, however far
 * apart the prices are. One bit scan per node finds the neighbour of a new page. All keys of one side must have the
 * same sign.
 * <p>
 * Nodes are pooled, so nothing allocates after warm-up.
 */
final class PriceIndex
{
    private static final int BITS = 6;
    private static final int FAN_OUT = 1 << BITS;
    private static final int MASK = FAN_OUT - 1;

    private static final class Node
    {
        final Object[] slots = new Object[FAN_OUT];
        long bitmap;
        long prefix;
        int shift;
        Node parent;

        boolean covers(final long key)
        {
            return prefixOf(key, shift) == prefix;
        }

        int slotOf(final long key)
        {
            return (int)(key >>> shift) & MASK;
        }

        void put(final int slot, final Object child)
        {
            slots[slot] = child;
            bitmap |= 1L << slot;
        }

        void remove(final int slot)
        {
            slots[slot] = null;
            bitmap &= ~(1L << slot);
        }
    }

    /** Free nodes, shared by the indexes of all sides. */
    static final class NodePool
    {
        private Node free;

        private Node take()
        {
            final Node node = free;
            if (null == node)
            {
                return new Node();
            }
            free = node.parent;
            return node;
        }

        private void give(final Node node)
        {
            node.parent = free;
            free = node;
        }
    }

    private final NodePool pool;
    /** A {@link PricePage}, a {@link Node}, or null. */
    private Object root;

    PriceIndex(final NodePool pool)
    {
        this.pool = pool;
    }

    private static long prefixOf(final long key, final int shift)
    {
        return shift + BITS >= Long.SIZE ? 0 : key >>> (shift + BITS);
    }

    /** Returns the shift of the highest six-bit digit in which two different keys differ. */
    private static int partingShift(final long key, final long other)
    {
        return (Long.SIZE - 1 - Long.numberOfLeadingZeros(key ^ other)) / BITS * BITS;
    }

    /** Returns the page with the highest key at or below this one, or null. */
    PricePage floor(final long key)
    {
        Object below = null;
        Object at = root;
        while (at instanceof Node)
        {
            final Node node = (Node)at;
            if (!node.covers(key))
            {
                return highest(node.prefix < prefixOf(key, node.shift) ? node : below);
            }
            final int slot = node.slotOf(key);
            final long lowerSlots = node.bitmap & ((1L << slot) - 1);
            if (0 != lowerSlots)
            {
                below = node.slots[Long.SIZE - 1 - Long.numberOfLeadingZeros(lowerSlots)];
            }
            at = node.slots[slot];
        }
        return null != at && ((PricePage)at).key <= key ? (PricePage)at : highest(below);
    }

    private static PricePage highest(final Object from)
    {
        Object at = from;
        while (at instanceof Node)
        {
            final Node node = (Node)at;
            at = node.slots[Long.SIZE - 1 - Long.numberOfLeadingZeros(node.bitmap)];
        }
        return (PricePage)at;
    }

    /** Inserts a page whose key is not in the tree yet. */
    void insert(final PricePage page)
    {
        final long key = page.key;
        Node parent = null;
        Object at = root;
        while (at instanceof Node)
        {
            final Node node = (Node)at;
            if (!node.covers(key))
            {
                final long anyKey = node.prefix << (node.shift + BITS);
                replace(parent, key, join(parent, page, anyKey, node));
                return;
            }
            parent = node;
            at = node.slots[node.slotOf(key)];
        }
        if (null == at)
        {
            replace(parent, key, page);
        }
        else
        {
            final PricePage other = (PricePage)at;
            replace(parent, key, join(parent, page, other.key, other));
        }
    }

    private Node join(final Node parent, final PricePage page, final long otherKey, final Object other)
    {
        final Node node = pool.take();
        node.shift = partingShift(page.key, otherKey);
        node.prefix = prefixOf(page.key, node.shift);
        node.parent = parent;
        node.put(node.slotOf(page.key), page);
        node.put(node.slotOf(otherKey), other);
        if (other instanceof Node)
        {
            ((Node)other).parent = node;
        }
        return node;
    }

    private void replace(final Node parent, final long key, final Object child)
    {
        if (null == parent)
        {
            root = child;
        }
        else
        {
            parent.put(parent.slotOf(key), child);
        }
    }

    /** Removes the page with this key, which must be in the tree. */
    void remove(final long key)
    {
        Node node = null;
        Object at = root;
        while (at instanceof Node)
        {
            node = (Node)at;
            at = node.slots[node.slotOf(key)];
        }
        if (null == node)
        {
            root = null;
            return;
        }
        node.remove(node.slotOf(key));
        if (1 == Long.bitCount(node.bitmap))
        {
            final int slot = Long.numberOfTrailingZeros(node.bitmap);
            final Object onlyChild = node.slots[slot];
            if (onlyChild instanceof Node)
            {
                ((Node)onlyChild).parent = node.parent;
            }
            replace(node.parent, key, onlyChild);
            node.remove(slot);
            pool.give(node);
        }
    }
}
