package io.lockstep.client;

import org.agrona.collections.Long2LongHashMap;

import java.util.Arrays;

/**
 * Limits how far each account's orders may run ahead of its oldest command without a response. The exchange
 * deduplicates orders against the open ones and a bounded set of recently closed ones. The resend of an order older
 * than that set is rejected as stale, and its outcome stays unknown. An account is also blocked while it has an
 * exclusive command in flight: one, such as a mass cancel, whose resend could undo later commands.
 * <p>
 * Indexed by the slots of {@link PendingCommands}. Constant time, allocation-free, not thread-safe.
 */
final class OrderWindows
{
    private static final int NULL_INDEX = -1;

    private final int windowLength;
    private final Long2LongHashMap indexByAccountId;
    private final long[] accountIds;
    private final long[] nextSeqs;
    private final int[] heads;
    private final int[] tails;
    private final int[] nextFrees;
    private final int[] accountIndices;
    private final int[] exclusiveCounts;
    private final boolean[] areExclusive;
    private final long[] seqs;
    private final int[] nexts;
    private final int[] previouses;
    private int freeHead;

    OrderWindows(final int slots, final int windowLength)
    {
        this.windowLength = windowLength;
        indexByAccountId = new Long2LongHashMap(2 * slots, 0.65f, NULL_INDEX);
        accountIds = new long[slots];
        nextSeqs = new long[slots];
        heads = new int[slots];
        tails = new int[slots];
        nextFrees = new int[slots];
        accountIndices = new int[slots];
        exclusiveCounts = new int[slots];
        areExclusive = new boolean[slots];
        seqs = new long[slots];
        nexts = new int[slots];
        previouses = new int[slots];
        Arrays.fill(accountIndices, NULL_INDEX);
        for (int i = 0; i < slots; i++)
        {
            nextFrees[i] = i + 1 < slots ? i + 1 : NULL_INDEX;
        }
    }

    /** Whether the account must wait for the response to an earlier command. */
    boolean isFull(final long accountId)
    {
        final int index = (int)indexByAccountId.get(accountId);
        return NULL_INDEX != index &&
            (exclusiveCounts[index] > 0 || nextSeqs[index] - seqs[heads[index]] >= windowLength);
    }

    /**
     * Records a sent command that may close an order, or that is exclusive. After an exclusive command, the account may
     * send nothing until the response arrives.
     */
    void add(final int slot, final long accountId, final boolean isExclusive)
    {
        int index = (int)indexByAccountId.get(accountId);
        if (NULL_INDEX == index)
        {
            index = freeHead;
            freeHead = nextFrees[index];
            indexByAccountId.put(accountId, index);
            accountIds[index] = accountId;
            nextSeqs[index] = 0;
            heads[index] = slot;
            previouses[slot] = NULL_INDEX;
        }
        else
        {
            nexts[tails[index]] = slot;
            previouses[slot] = tails[index];
        }
        tails[index] = slot;
        nexts[slot] = NULL_INDEX;
        seqs[slot] = nextSeqs[index]++;
        accountIndices[slot] = index;
        areExclusive[slot] = isExclusive;
        if (isExclusive)
        {
            exclusiveCounts[index]++;
        }
    }

    /** Removes a slot's command. Does nothing if the command was in no window. */
    void remove(final int slot)
    {
        final int index = accountIndices[slot];
        if (NULL_INDEX == index)
        {
            return;
        }
        accountIndices[slot] = NULL_INDEX;
        if (areExclusive[slot])
        {
            exclusiveCounts[index]--;
        }
        final int next = nexts[slot];
        final int previous = previouses[slot];
        if (NULL_INDEX == previous)
        {
            heads[index] = next;
        }
        else
        {
            nexts[previous] = next;
        }
        if (NULL_INDEX == next)
        {
            tails[index] = previous;
        }
        else
        {
            previouses[next] = previous;
        }
        if (NULL_INDEX == heads[index])
        {
            indexByAccountId.remove(accountIds[index]);
            nextFrees[index] = freeHead;
            freeHead = index;
        }
    }
}
