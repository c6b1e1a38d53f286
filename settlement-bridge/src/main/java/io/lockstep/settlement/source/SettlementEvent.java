package io.lockstep.settlement.source;

import org.agrona.concurrent.UnsafeBuffer;

/**
 * One event with its own copy of the encoded bytes, which must not be modified.
 *
 * @param eventSeq gapless, from 1.
 * @param position the event stream's position after the event.
 * @param chainHash unsigned.
 * @param chainId unsigned id of the event stream.
 * @param bytes from the SBE message header through the chain hash.
 * @param buffer wraps the bytes.
 */
public record SettlementEvent(
    long eventSeq, long position, long chainHash, long chainId, byte[] bytes, UnsafeBuffer buffer)
{
    public SettlementEvent(
        final long eventSeq, final long position, final long chainHash, final long chainId, final byte[] bytes)
    {
        this(eventSeq, position, chainHash, chainId, bytes, new UnsafeBuffer(bytes));
    }
}
