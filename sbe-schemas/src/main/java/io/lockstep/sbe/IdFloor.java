package io.lockstep.sbe;

/**
 * The first order id and trade id after a restore. This floor grows with the clock, faster than an exchange can use
 * ids. So it also exceeds lost ids that no store has recorded, and those used after an earlier restore of the same
 * backup.
 */
public final class IdFloor
{
    /** The highest floor. It leaves half of the ids below 2^53. */
    public static final long MAX = 1L << 52;

    /** 2026-01-01T00:00:00Z. */
    private static final long ORIGIN_MS = 1_767_225_600_000L;
    private static final long IDS_PER_MS = 1_000;

    private IdFloor()
    {
    }

    /** The floor at a time. It allows for a million ids a second, sustained since 2026. */
    public static long at(final long epochMs)
    {
        return Math.min(MAX, Math.max(0, epochMs - ORIGIN_MS) * IDS_PER_MS);
    }
}
