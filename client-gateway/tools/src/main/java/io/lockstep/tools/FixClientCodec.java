package io.lockstep.tools;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/**
 * Frames the messages of one FIX session in the gateway's plain profile. It does no I/O, and shares no code with the
 * gateway, which it helps to check. One thread may encode while another decodes.
 */
public final class FixClientCodec
{
    private static final char SOH = '\u0001';
    private static final String TRAILER = SOH + "10=";
    private static final int TRAILER_LENGTH = TRAILER.length() + 4;
    private static final DateTimeFormatter TIMESTAMP =
        DateTimeFormatter.ofPattern("uuuuMMdd-HH:mm:ss.SSS", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final String senderCompId;
    private final StringBuilder received = new StringBuilder();
    private long seqNum;

    /** @param senderCompId must differ from those of the account's other sessions. */
    public FixClientCodec(final String senderCompId)
    {
        this.senderCompId = senderCompId;
    }

    public static String now()
    {
        return TIMESTAMP.format(Instant.now());
    }

    public static long epochMs(final String timestamp)
    {
        return TIMESTAMP.parse(timestamp, Instant::from).toEpochMilli();
    }

    /** Encodes the session's next message. The fields have the form {@code tag=value}. */
    public byte[] encode(final String type, final List<String> fields)
    {
        final StringBuilder body = new StringBuilder(256).append("35=").append(type).append(SOH)
            .append("49=").append(senderCompId).append(SOH).append("56=LOCKSTEP").append(SOH)
            .append("34=").append(++seqNum).append(SOH).append("52=").append(now()).append(SOH);
        fields.forEach((field) -> body.append(field).append(SOH));
        final String message = "8=FIX.4.4" + SOH + "9=" + body.length() + SOH + body;
        return (message + "10=" + checksum(message, message.length()) + SOH).getBytes(StandardCharsets.ISO_8859_1);
    }

    /** The MsgSeqNum of the last encoded message. */
    public long seqNum()
    {
        return seqNum;
    }

    /**
     * Consumes the next bytes of the connection, and passes on each message that they complete.
     *
     * @throws ToolException if a checksum is wrong.
     */
    public void decode(final ByteBuffer bytes, final Consumer<FixReply> replies)
    {
        received.append(StandardCharsets.ISO_8859_1.decode(bytes));
        for (int at = received.indexOf(TRAILER);
            at >= 0 && at + TRAILER_LENGTH <= received.length();
            at = received.indexOf(TRAILER))
        {
            final FixReply reply = new FixReply(received.substring(0, at + TRAILER_LENGTH));
            received.delete(0, at + TRAILER_LENGTH);
            if (!checksum(reply.text(), at + 1).equals(reply.get(10)))
            {
                throw new ToolException("wrong FIX checksum: " + reply);
            }
            replies.accept(reply);
        }
    }

    private static String checksum(final String message, final int length)
    {
        int sum = 0;
        for (int i = 0; i < length; i++)
        {
            sum += message.charAt(i);
        }
        return Integer.toString(1_000 + (sum & 0xFF)).substring(1);
    }
}
