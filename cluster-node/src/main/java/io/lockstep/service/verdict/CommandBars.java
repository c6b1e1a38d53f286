package io.lockstep.service.verdict;

/** The fingerprints of the commands that have stopped the nodes. They are replicated state. Allocates nothing. */
public final class CommandBars
{
    public static final int CAPACITY = 64;

    private final long[] fingerprints = new long[CAPACITY];
    private final long[] timesNs = new long[CAPACITY];
    private int size;

    /** Returns false if there is no room. */
    public boolean add(final long fingerprint, final long sinceNs)
    {
        if (indexOf(fingerprint) < 0 && size < CAPACITY)
        {
            fingerprints[size] = fingerprint;
            timesNs[size++] = sinceNs;
        }
        return indexOf(fingerprint) >= 0;
    }

    /** Negative if the command is not barred. */
    public int indexOf(final long fingerprint)
    {
        int index = size - 1;
        while (index >= 0 && fingerprints[index] != fingerprint)
        {
            index--;
        }
        return index;
    }

    public int size()
    {
        return size;
    }

    public long fingerprint(final int index)
    {
        return fingerprints[index];
    }

    /** The cluster time since which the command at this index has been barred from running. */
    public long sinceNs(final int index)
    {
        return timesNs[index];
    }

    public void clear()
    {
        size = 0;
    }
}
