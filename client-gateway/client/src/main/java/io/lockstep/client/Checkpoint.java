package io.lockstep.client;

/**
 * Identifies the last event that a consumer of the event stream has processed. It is valid on every node, because all
 * nodes record the same bytes at the same positions.
 *
 * @param eventSeq the event's sequence; 0 before the first event.
 * @param position the stream position after the event, in bytes.
 * @param chainHash the event's chain hash, unsigned.
 */
public record Checkpoint(long eventSeq, long position, long chainHash)
{
    /** The checkpoint before the first event. The hash chain starts from the chain id in GenesisRecorded. */
    public static final Checkpoint START = new Checkpoint(0, 0, 0);

    /**
     * Validates the checkpoint.
     *
     * @param eventSeq 0 or greater.
     * @param position 0 before the first event, otherwise a multiple of 32.
     * @param chainHash any value.
     */
    public Checkpoint
    {
        if (eventSeq < 0)
        {
            throw new IllegalArgumentException("eventSeq must not be negative: " + eventSeq);
        }
        if (position < 0 || 0 != (position & 31))
        {
            throw new IllegalArgumentException("position must be a multiple of 32, from 0: " + position);
        }
        if (0 == eventSeq && 0 != position)
        {
            throw new IllegalArgumentException("position must be 0 when eventSeq is 0: " + position);
        }
    }

    /** Returns true for the checkpoint before the first event. */
    public boolean isStart()
    {
        return 0 == eventSeq;
    }
}
