package io.lockstep.settlement.verify;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Set;

/** Produces the smallest wrong value that a cell's type allows. */
final class WrongValues
{
    /** No event determines these, so only their absence is wrong. */
    private static final Set<String> FREE_COLUMNS = Set.of("settlement_progress.nodes",
        "settlement_progress.updated_at", "settlement_writer.epoch", "settlement_writer.owner", "skipped_events.reason",
        "skipped_events.skipped_at");
    /** The neighbouring key belongs to another row. */
    private static final int KEY_DISTANCE = 1_000_000;

    private WrongValues()
    {
    }

    static Object of(
        final String table, final String column, final String type, final boolean isKey, final Object value)
    {
        if (FREE_COLUMNS.contains(table + "." + column))
        {
            return null;
        }
        final long number = (value instanceof Number before ? before.longValue() : 0) + (isKey ? KEY_DISTANCE : 1);
        return switch (type)
        {
            case "int" -> (Object)(int)number;
            case "bigint" -> number;
            case "varint" -> BigInteger.valueOf(number);
            case "text" -> value + "x";
            case "blob" -> null == value ? ByteBuffer.allocate(1) : withLastBitFlipped((ByteBuffer)value);
            case "boolean" -> !Boolean.TRUE.equals(value);
            case "timestamp" -> (null == value ? Instant.EPOCH : (Instant)value).plusMillis(1);
            default -> throw new AssertionError("no wrong value for " + table + "." + column + " of type " + type);
        };
    }

    private static ByteBuffer withLastBitFlipped(final ByteBuffer blob)
    {
        final byte[] bytes = new byte[blob.remaining()];
        blob.duplicate().get(bytes);
        bytes[bytes.length - 1] ^= 1;

        return ByteBuffer.wrap(bytes);
    }
}
