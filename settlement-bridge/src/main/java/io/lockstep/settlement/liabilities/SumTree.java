package io.lockstep.settlement.liabilities;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A Merkle sum tree: each node also holds the sum of its leaves. Leaves are sorted by hash, so their order leaks
 * nothing. Immutable once built.
 */
final class SumTree
{
    private final List<Node[]> levels = new ArrayList<>();

    /** A leaf or an inner node, with the sum of its subtree. */
    record Node(long sum, byte[] hash)
    {
        Node with(final Node right)
        {
            return new Node(Math.addExact(sum, right.sum), MerkleHasher.node(sum, hash, right.sum, right.hash));
        }
    }

    /** One step of a Merkle path: the sibling node, and whether it is the left child. */
    record Sibling(boolean onLeft, Node node)
    {
    }

    /** @param leaves at least one. */
    SumTree(final List<Node> leaves)
    {
        Node[] level = leaves.toArray(Node[]::new);
        Arrays.sort(level, (one, other) -> Arrays.compareUnsigned(one.hash, other.hash));
        levels.add(level);
        while (level.length > 1)
        {
            final Node[] above = new Node[(level.length + 1) / 2];
            for (int i = 0; i < above.length; i++)
            {
                // An unpaired last node is promoted unchanged.
                above[i] = 2 * i + 1 < level.length ? level[2 * i].with(level[2 * i + 1]) : level[2 * i];
            }
            levels.add(above);
            level = above;
        }
    }

    Node root()
    {
        return levels.getLast()[0];
    }

    /** Returns the Merkle path of the leaf with this hash, from the bottom up. */
    List<Sibling> path(final byte[] hash)
    {
        final Node[] leaves = levels.get(0);
        int index = Arrays.binarySearch(
            leaves, new Node(0, hash), (one, other) -> Arrays.compareUnsigned(one.hash, other.hash));
        final List<Sibling> path = new ArrayList<>();
        for (final Node[] level : levels)
        {
            final int other = index ^ 1;
            if (other < level.length)
            {
                path.add(new Sibling(other < index, level[other]));
            }
            index /= 2;
        }
        return path;
    }

    /**
     * Returns the root to which a leaf and its path lead.
     *
     * @throws ArithmeticException when a sum is negative or overflows, or a hash has the wrong length.
     */
    static Node climb(final Node leaf, final List<Sibling> path)
    {
        Node node = requireSound(leaf);
        for (final Sibling sibling : path)
        {
            requireSound(sibling.node);
            node = sibling.onLeft ? sibling.node.with(node) : node.with(sibling.node);
        }
        return node;
    }

    private static Node requireSound(final Node node)
    {
        if (node.sum < 0)
        {
            throw new ArithmeticException("the sum " + node.sum + " is negative");
        }
        if (MerkleHasher.LENGTH != node.hash.length)
        {
            // A hash of another length would shift the sums in the hashed bytes.
            throw new ArithmeticException(
                "a hash must have " + MerkleHasher.LENGTH + " bytes, not " + node.hash.length);
        }
        return node;
    }
}
