package io.lockstep.settlement.kafka;

import io.lockstep.client.Checkpoint;
import io.lockstep.settlement.sink.ForeignRecordException;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;

import java.nio.charset.StandardCharsets;
import java.util.stream.IntStream;

/** The headers of the bridge's Kafka records. Numbers are ASCII decimals, so that any tool can display them. */
public final class RecordHeaders
{
    /** The event's sequence number. */
    public static final String EVENT_SEQ = "eventSeq";
    /** The event's SBE template id. */
    public static final String TEMPLATE_ID = "templateId";
    /** The event's chain hash, unsigned. */
    public static final String CHAIN_HASH = "chainHash";
    /** The event stream's chain id, unsigned. */
    public static final String CHAIN_ID = "chainId";
    /** The event stream's position after the event. */
    public static final String POSITION = "position";
    /** The index of a balance leg within its event. */
    public static final String LEG = "leg";

    /** The operator's reason for skipping the event, in UTF-8. */
    public static final String SKIPPED = "skipped";

    /** If engine.outputs lacks event 1: the number, position and unsigned hash of the event before its first. */
    public static final String STARTS_AFTER = "startsAfter";

    private static final byte[][] SMALL = IntStream.range(0, 128).mapToObj(RecordHeaders::text).toArray(byte[][]::new);

    private RecordHeaders()
    {
    }

    static byte[] text(final long value)
    {
        return Long.toString(value).getBytes(StandardCharsets.US_ASCII);
    }

    static byte[] unsignedText(final long value)
    {
        return Long.toUnsignedString(value).getBytes(StandardCharsets.US_ASCII);
    }

    /** Returns cached text for small values, such as template ids and leg indexes. */
    static byte[] smallText(final int value)
    {
        return value < SMALL.length ? SMALL[value] : text(value);
    }

    /**
     * Parses a numeric header. Unsigned values are returned in two's complement.
     *
     * @throws ForeignRecordException when the header is missing or not a number.
     */
    public static long get(final ConsumerRecord<?, ?> record, final String name)
    {
        final Header header = record.headers().lastHeader(name);
        if (null == header || null == header.value())
        {
            throw foreign(record, "no header " + name);
        }
        final String text = new String(header.value(), StandardCharsets.US_ASCII);
        try
        {
            return text.startsWith("-") ? Long.parseLong(text) : Long.parseUnsignedLong(text);
        }
        catch (final NumberFormatException ex)
        {
            throw foreign(record, "no number in header " + name);
        }
    }

    static byte[] text(final Checkpoint last)
    {
        return (last.eventSeq() + " " + last.position() + " " + Long.toUnsignedString(last.chainHash()))
            .getBytes(StandardCharsets.US_ASCII);
    }

    /** Returns the event after which a record's engine.outputs begins; {@link Checkpoint#START} for a whole topic. */
    public static Checkpoint startsAfter(final ConsumerRecord<?, ?> record)
    {
        final Header header = record.headers().lastHeader(STARTS_AFTER);
        if (null == header || null == header.value())
        {
            return Checkpoint.START;
        }
        final String[] words = new String(header.value(), StandardCharsets.US_ASCII).split(" ");
        try
        {
            return new Checkpoint(Long.parseLong(words[0]), Long.parseLong(words[1]), Long.parseUnsignedLong(words[2]));
        }
        catch (final IllegalArgumentException | IndexOutOfBoundsException ex)
        {
            throw foreign(record, "no event in header " + STARTS_AFTER);
        }
    }

    private static ForeignRecordException foreign(final ConsumerRecord<?, ?> record, final String lack)
    {
        return new ForeignRecordException(
            record.topic() + "-" + record.partition() + "@" + record.offset() + " has " + lack);
    }
}
