package io.lockstep.sbe;

/** The values of SetTransferCapacity's {@code maxTransfers}. */
public final class TransferCapacity
{
    public static final int FEATURE_LEVEL = 9;
    public static final int MIN = 1_000;
    public static final int MAX = 64_000_000;

    private TransferCapacity()
    {
    }
}
