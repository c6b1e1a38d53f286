package io.lockstep.sbe;

import io.lockstep.sbe.client.IdempotentCommandEncoder;

/**
 * The bits of the byte that may follow the fields of an IdempotentCommand, inside its block. They change only the
 * reply. A node that does not know one ignores it, so they need no feature level.
 * <p>
 * The schema has no such field, because a program that was compiled with the released block length would then put the
 * inner command at the wrong offset.
 */
public final class ReplyOptions
{
    /** Offset of the byte in the block. */
    public static final int OFFSET = IdempotentCommandEncoder.BLOCK_LENGTH;
    public static final int NONE = 0;
    /**
     * After the command's first {@link #REPORTED_FILLS} fills as a taker, only the last of an order's consecutive fills
     * is reported. Those have consecutive trade ids, so a gap in the ids tells how many are omitted.
     */
    public static final int OMIT_FILLS = 1;
    /** A report has the exact close reason, and not the nearest that earlier clients know. */
    public static final int EXACT_REASONS = 2;
    /** Enough to report all fills of nearly every order, so that its sender need not wait for the event stream. */
    public static final int REPORTED_FILLS = 16;

    private ReplyOptions()
    {
    }
}
