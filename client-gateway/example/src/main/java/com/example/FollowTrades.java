package com.example;

import io.lockstep.client.Checkpoint;
import io.lockstep.client.EventTail;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.event.TradeDecoder;
import org.agrona.DirectBuffer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.concurrent.locks.LockSupport;

/**
 * Prints every trade since the exchange began, then follows new ones until it is stopped. After a restart it resumes
 * from its checkpoint, and so repeats the trades that it printed after the last save.
 */
public final class FollowTrades
{
    private static final MessageHeaderDecoder HEADER = new MessageHeaderDecoder();
    private static final TradeDecoder TRADE = new TradeDecoder();

    private FollowTrades()
    {
    }

    /** Arguments: the nodes' archive endpoints, a key file of the role BRIDGE, and the checkpoint file. */
    public static void main(final String[] args) throws IOException
    {
        final Path checkpointFile = Path.of(args[2]);
        try (EventTail tail = EventTail.launch(new EventTail.Context()
            .archives(args[0])
            .keyFile(Path.of(args[1]))
            .checkpoint(read(checkpointFile))
            .handler(FollowTrades::onEvent)))
        {
            while (true)
            {
                if (0 == tail.poll(100))
                {
                    LockSupport.parkNanos(1_000_000);
                }
                else
                {
                    write(checkpointFile, tail.checkpoint());
                }
            }
        }
    }

    private static void onEvent(
        final DirectBuffer buffer,
        final int offset,
        final int length,
        final long eventSeq,
        final long endPosition,
        final long chainHash)
    {
        HEADER.wrap(buffer, offset);
        if (TradeDecoder.TEMPLATE_ID == HEADER.templateId())
        {
            TRADE.wrapAndApplyHeader(buffer, offset, HEADER);
            System.out.println("event " + eventSeq + ": trade " + TRADE.tradeId() + " in instrument " +
                TRADE.instrumentId() + ", " + TRADE.quantity() + " at " + TRADE.price());
        }
    }

    private static Checkpoint read(final Path file) throws IOException
    {
        if (!Files.exists(file))
        {
            return Checkpoint.START;
        }
        final String[] parts = Files.readString(file).trim().split(" ");
        return new Checkpoint(Long.parseLong(parts[0]), Long.parseLong(parts[1]), Long.parseUnsignedLong(parts[2]));
    }

    /** A kill in the middle of a write must leave the old checkpoint. */
    private static void write(final Path file, final Checkpoint checkpoint) throws IOException
    {
        final Path next = Files.writeString(file.resolveSibling(file.getFileName() + ".next"),
            checkpoint.eventSeq() + " " + checkpoint.position() + " " + Long.toUnsignedString(checkpoint.chainHash()));
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }
}
