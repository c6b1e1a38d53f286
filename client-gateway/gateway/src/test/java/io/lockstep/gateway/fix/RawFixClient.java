package io.lockstep.gateway.fix;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import org.agrona.CloseHelper;
import quickfix.Message;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A socket that sends exactly what a test says. A bar stands for SOH, and a char for a byte. Every received message is
 * validated by {@link Dictionaries}, and must be in sequence.
 */
public final class RawFixClient implements AutoCloseable
{
    private static final AtomicInteger COUNT = new AtomicInteger();
    private static final DateTimeFormatter TIME =
        DateTimeFormatter.ofPattern("yyyyMMdd-HH:mm:ss.SSS").withZone(ZoneOffset.UTC);
    private static final int TIMEOUT_MS = 60_000;
    private static final int TRAILER_BYTES = 7;

    private final Socket socket;
    private final InputStream in;
    private final FixProfile profile;
    private String compId = "RAW" + COUNT.incrementAndGet();
    private long nextSeqNum = 1;
    private long receivedSeqNum;

    public RawFixClient(final int port, final FixProfile profile) throws IOException
    {
        this(new Socket(InetAddress.getLoopbackAddress(), port), profile);
    }

    public RawFixClient(final Socket socket, final FixProfile profile) throws IOException
    {
        this.socket = socket;
        this.profile = profile;
        socket.setSoTimeout(TIMEOUT_MS);
        socket.setTcpNoDelay(true);
        in = new BufferedInputStream(socket.getInputStream());
    }

    public static String time(final Instant time)
    {
        return TIME.format(time);
    }

    /** Puts BeginString, BodyLength and CheckSum around fields. */
    public static String frame(final String fields)
    {
        return withCheckSum("8=FIX.4.4|9=" + fields.length() + '|' + fields);
    }

    public static String withCheckSum(final String text)
    {
        return text + String.format("10=%03d|", text.replace('|', '\u0001').chars().sum() & 0xFF);
    }

    public RawFixClient named(final String senderCompId)
    {
        compId = senderCompId;
        return this;
    }

    /** Sets the MsgSeqNum of the next message. */
    public RawFixClient at(final long seqNum)
    {
        nextSeqNum = seqNum;
        return this;
    }

    /** The unframed fields of the next message. It uses up a sequence number. */
    public String fields(final String type, final String... body)
    {
        return fieldsAt(time(Instant.now()), type, body);
    }

    public String fieldsAt(final String time, final String type, final String... body)
    {
        return "35=" + type + "|49=" + compId + "|56=" + profile.compId() + "|34=" + nextSeqNum++ + "|52=" + time +
            '|' + Stream.of(body).map((field) -> field + '|').collect(Collectors.joining());
    }

    /** The unframed fields of a valid Logon. */
    public String logonFields(final FixKey key, final Instant sendingTime)
    {
        final String time = time(sendingTime);
        final String proof = null == key.pair() ?
            "554=" + key.secret() : "95=88|96=" + key.sign(compId, profile.compId(), "" + nextSeqNum, time);
        return fieldsAt(time, "A", "25000=60000|98=0|108=30|141=Y|553=" + key.apiKey(), proof) +
            (FixProfile.BINANCE == profile ? "25035=2|" : "");
    }

    public RawFixClient sendLogon(final FixKey key, final String... more)
    {
        return write(frame(logonFields(key, Instant.now()) +
            Stream.of(more).map((field) -> field + '|').collect(Collectors.joining())));
    }

    /** Sends a Logon that continues a session, and expects the gateway's next message to have this number. */
    public RawFixClient resume(final FixKey key, final long gatewaySeqNum, final String... more)
    {
        receivedSeqNum = gatewaySeqNum - 1;
        return write(frame(logonFields(key, Instant.now()).replace("141=Y|", "") +
            Stream.of(more).map((field) -> field + '|').collect(Collectors.joining())));
    }

    /** Resets the numbers of both sides in a session that is logged on. */
    public RawFixClient restartNumbers()
    {
        receivedSeqNum = 0;
        return at(1).send("A", "98=0|108=30|141=Y");
    }

    public RawFixClient logOn(final FixKey key, final String... more)
    {
        sendLogon(key, more).next("A");
        return this;
    }

    public RawFixClient send(final String type, final String... body)
    {
        return write(frame(fields(type, body)));
    }

    public RawFixClient write(final String text)
    {
        try
        {
            socket.getOutputStream().write(text.replace('|', '\u0001').getBytes(StandardCharsets.ISO_8859_1));
            return this;
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** The next message, or null at the end of the connection. */
    public Message read()
    {
        final String text = readText();
        if (null == text)
        {
            return null;
        }
        final Message message = Dictionaries.validate(profile, text);
        if (null == FixClient.get(message, Tags.POSS_DUP_FLAG))
        {
            assertEquals("" + ++receivedSeqNum, FixClient.get(message, Tags.MSG_SEQ_NUM), text);
        }
        return message;
    }

    /** The next message, which must have this type and these fields. */
    public Message next(final String type, final String... fields)
    {
        final Message message = read();
        assertNotNull(message, "the connection has ended");
        return FixClient.assertFields(FixClient.assertFields(message, "35=" + type), fields);
    }

    /** Asserts that the session works, and that nothing comes before the answer to a TestRequest. */
    public void assertQuiet()
    {
        send("1", "112=quiet").next("0", "112=quiet");
    }

    /** Asserts a Logout and then the end of the connection. Returns the Logout's text. */
    public String awaitLogout()
    {
        final String text = FixClient.get(next("5"), Tags.TEXT);
        assertNull(read());
        return text;
    }

    private String readText()
    {
        try
        {
            final StringBuilder head = new StringBuilder();
            for (int separators = 0; separators < 2; )
            {
                final int b = in.read();
                if (b < 0)
                {
                    return null;
                }
                separators += 1 == b ? 1 : 0;
                head.append((char)b);
            }
            final int length = Integer.parseInt(head, "8=FIX.4.4|9=".length(), head.length() - 1, 10) + TRAILER_BYTES;
            final byte[] rest = in.readNBytes(length);
            return rest.length < length ? null : head + new String(rest, StandardCharsets.ISO_8859_1);
        }
        catch (final SocketException ex)
        {
            return null;
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    @Override
    public void close()
    {
        CloseHelper.quietClose(socket);
    }
}
