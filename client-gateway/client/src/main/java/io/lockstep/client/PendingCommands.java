package io.lockstep.client;

import io.lockstep.sbe.common.MessageHeaderDecoder;
import org.agrona.BitUtil;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.Arrays;

/**
 * The encoded commands that await a response, in the order of their first send. They lie in fixed slots, threaded on a
 * doubly linked list, so add, find and remove take constant time and do not allocate. Not thread-safe.
 */
final class PendingCommands
{
    static final int NULL_SLOT = -1;
    /** Fits the longest command with all its envelopes. */
    static final int SLOT_LENGTH = 1344;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final int capacity;
    private final UnsafeBuffer commands;
    private final long[] correlationIds;
    private final long[] firstSentNs;
    private final long[] resendAtNs;
    private final int[] sendCounts;
    private final int[] templateIds;
    private final int[] lengths;
    private final int[] nexts;
    private final int[] previouses;
    /**
     * A chained hash table of the slots. The low bits of a correlation id select its bucket. The ids count up, so
     * consecutive commands use the same cache line, and few share a bucket.
     */
    private final int[] buckets;
    private final int[] nextsInBucket;
    private final OrderWindows orderWindows;
    private int freeHead;
    private int head = NULL_SLOT;
    private int tail = NULL_SLOT;
    private int resendCursor = NULL_SLOT;
    private int size;

    PendingCommands(final int capacity, final int orderWindow)
    {
        this.capacity = capacity;
        // One spare slot, so that the next command can always be encoded.
        final int slots = capacity + 1;
        commands = new UnsafeBuffer(new byte[slots * SLOT_LENGTH]);
        correlationIds = new long[slots];
        firstSentNs = new long[slots];
        resendAtNs = new long[slots];
        sendCounts = new int[slots];
        templateIds = new int[slots];
        lengths = new int[slots];
        nexts = new int[slots];
        previouses = new int[slots];
        orderWindows = new OrderWindows(slots, orderWindow);
        buckets = new int[BitUtil.findNextPositivePowerOfTwo(slots)];
        nextsInBucket = new int[slots];
        Arrays.fill(buckets, NULL_SLOT);
        for (int i = 0; i < slots; i++)
        {
            nexts[i] = i + 1 < slots ? i + 1 : NULL_SLOT;
        }
        Arrays.fill(previouses, NULL_SLOT);
    }

    int size()
    {
        return size;
    }

    int slotCount()
    {
        return nexts.length;
    }

    boolean isFull()
    {
        return size == capacity;
    }

    /** Whether the account must wait, because one more command would make the resend of an earlier one unsafe. */
    boolean isOrderWindowFull(final long accountId)
    {
        return orderWindows.isFull(accountId);
    }

    UnsafeBuffer buffer()
    {
        return commands;
    }

    /** The slot that the next {@link #add} will take; encode into it at its {@link #offset}. */
    int freeSlot()
    {
        return freeHead;
    }

    int offset(final int slot)
    {
        return slot * SLOT_LENGTH;
    }

    /**
     * Records that the command in the free slot was sent.
     *
     * @param orderAccountId the account whose order window applies, or 0 for none.
     * @param isExclusive whether the account's further commands must wait for this one's response.
     */
    void add(
        final long correlationId,
        final int templateId,
        final long orderAccountId,
        final boolean isExclusive,
        final int length,
        final long nowNs,
        final long resendIntervalNs)
    {
        final int slot = freeHead;
        freeHead = nexts[slot];

        correlationIds[slot] = correlationId;
        templateIds[slot] = templateId;
        lengths[slot] = length;
        firstSentNs[slot] = nowNs;
        resendAtNs[slot] = nowNs + resendIntervalNs;
        sendCounts[slot] = 1;

        nexts[slot] = NULL_SLOT;
        previouses[slot] = tail;
        if (NULL_SLOT == tail)
        {
            head = slot;
        }
        else
        {
            nexts[tail] = slot;
        }
        tail = slot;
        nextsInBucket[slot] = buckets[bucket(correlationId)];
        buckets[bucket(correlationId)] = slot;
        if (0 != orderAccountId)
        {
            orderWindows.add(slot, orderAccountId, isExclusive);
        }
        size++;
    }

    int find(final long correlationId)
    {
        int slot = buckets[bucket(correlationId)];
        while (NULL_SLOT != slot && correlationIds[slot] != correlationId)
        {
            slot = nextsInBucket[slot];
        }
        return slot;
    }

    private int bucket(final long correlationId)
    {
        return (int)correlationId & buckets.length - 1;
    }

    private void removeFromBucket(final int slot)
    {
        final int bucket = bucket(correlationIds[slot]);
        int previous = buckets[bucket];
        if (slot == previous)
        {
            buckets[bucket] = nextsInBucket[slot];
            return;
        }
        while (slot != nextsInBucket[previous])
        {
            previous = nextsInBucket[previous];
        }
        nextsInBucket[previous] = nextsInBucket[slot];
    }

    void remove(final int slot)
    {
        final int next = nexts[slot];
        final int previous = previouses[slot];
        if (slot == resendCursor)
        {
            resendCursor = next;
        }
        if (NULL_SLOT == previous)
        {
            head = next;
        }
        else
        {
            nexts[previous] = next;
        }
        if (NULL_SLOT == next)
        {
            tail = previous;
        }
        else
        {
            previouses[next] = previous;
        }
        removeFromBucket(slot);
        orderWindows.remove(slot);
        nexts[slot] = freeHead;
        freeHead = slot;
        size--;
    }

    /**
     * Strips the outer envelope from a command that the exchange has not processed. Returns false if the outer message
     * has another template, because the envelope was already removed.
     */
    boolean removeEnvelope(final int slot, final int templateId)
    {
        if (templateId != header.wrap(commands, offset(slot)).templateId())
        {
            return false;
        }
        final int envelopeLength = MessageHeaderDecoder.ENCODED_LENGTH + header.blockLength();
        lengths[slot] -= envelopeLength;
        sendCounts[slot]--;
        final byte[] command = new byte[lengths[slot]];
        commands.getBytes(offset(slot) + envelopeLength, command);
        commands.putBytes(offset(slot), command);
        return true;
    }

    /** The slot of the command that was first sent earliest, or {@link #NULL_SLOT}. */
    int head()
    {
        return head;
    }

    int next(final int slot)
    {
        return nexts[slot];
    }

    long correlationId(final int slot)
    {
        return correlationIds[slot];
    }

    int templateId(final int slot)
    {
        return templateIds[slot];
    }

    int sendCount(final int slot)
    {
        return sendCounts[slot];
    }

    int length(final int slot)
    {
        return lengths[slot];
    }

    long firstSentNs(final int slot)
    {
        return firstSentNs[slot];
    }

    long resendAtNs(final int slot)
    {
        return resendAtNs[slot];
    }

    /** Records a resend. The delay before the next resend doubles, up to eight times {@code resendIntervalNs}. */
    void onResent(final int slot, final long nowNs, final long resendIntervalNs)
    {
        resendAtNs[slot] = nowNs + (resendIntervalNs << Math.min(sendCounts[slot], 3));
        sendCounts[slot]++;
    }

    /** Starts resending all commands, oldest first. */
    void resendAll()
    {
        resendCursor = head;
    }

    /** The next slot to resend, or {@link #NULL_SLOT}. It stays valid when commands are removed. */
    int resendCursor()
    {
        return resendCursor;
    }

    void advanceResendCursor()
    {
        resendCursor = nexts[resendCursor];
    }
}
