package io.lockstep.tools;

import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Incrementally parses one HTTP/1.1 response with a Content-Length. It supports only the responses of Lockstep's own
 * servers. Reusable; single-threaded.
 */
public final class HttpResponseReader
{
    private static final int MAX_LENGTH = 1 << 20;
    private static final int HEAD_END_LENGTH = 4;
    private static final byte[] CONTENT_LENGTH = "content-length:".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] CONNECTION = "connection:".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] KEEP_ALIVE = "keep-alive: timeout=".getBytes(StandardCharsets.US_ASCII);
    private static final int NOT_FOUND = -1;

    private byte[] bytes = new byte[4096];
    private int length;
    private int bodyStart = NOT_FOUND;
    private int bodyLength;
    private int status;
    private boolean isClosing;
    private int keepAliveSeconds;

    void reset()
    {
        length = 0;
        bodyStart = NOT_FOUND;
        bodyLength = 0;
        status = 0;
        isClosing = false;
        keepAliveSeconds = Integer.MAX_VALUE;
    }

    /**
     * Consumes the buffer, and returns true if the response is complete.
     *
     * @throws ProtocolException if the response is malformed or too long.
     */
    boolean accept(final ByteBuffer buffer) throws ProtocolException
    {
        final int count = buffer.remaining();
        if (length + count > MAX_LENGTH)
        {
            throw new ProtocolException("response is longer than " + MAX_LENGTH + " bytes");
        }
        if (length + count > bytes.length)
        {
            bytes = Arrays.copyOf(bytes, Math.max(bytes.length * 2, length + count));
        }
        buffer.get(bytes, length, count);
        length += count;
        if (NOT_FOUND == bodyStart)
        {
            readHead();
        }
        if (NOT_FOUND == bodyStart)
        {
            return false;
        }
        if (length > bodyStart + bodyLength)
        {
            throw new ProtocolException("response is longer than its Content-Length");
        }
        return length == bodyStart + bodyLength;
    }

    private void readHead() throws ProtocolException
    {
        final int end = headEnd();
        if (NOT_FOUND == end)
        {
            return;
        }
        final String start = line(0);
        if (!isStatusLine(start))
        {
            throw new ProtocolException("not an HTTP response: " + start);
        }
        status = Integer.parseInt(start, 9, 12, 10);
        bodyLength = NOT_FOUND;
        for (int at = start.length() + 2; at < end; at = lineEnd(at) + 2)
        {
            // Build strings only for the headers that matter: a load parses thousands of responses a second.
            if (isNamed(at, CONTENT_LENGTH))
            {
                bodyLength = Integer.parseInt(line(at + CONTENT_LENGTH.length).trim());
            }
            else if (isNamed(at, CONNECTION))
            {
                isClosing |= "close".equalsIgnoreCase(line(at + CONNECTION.length).trim());
            }
            else if (isNamed(at, KEEP_ALIVE))
            {
                keepAliveSeconds = Integer.parseInt(line(at + KEEP_ALIVE.length).split(",")[0].trim());
            }
        }
        if (NOT_FOUND == bodyLength)
        {
            throw new ProtocolException("response without Content-Length: " + start);
        }
        bodyStart = end + HEAD_END_LENGTH;
    }

    private static boolean isStatusLine(final String line)
    {
        return line.length() >= 12 && (line.startsWith("HTTP/1.1 ") || line.startsWith("HTTP/1.0 ")) &&
            line.chars().skip(9).limit(3).allMatch((digit) -> digit >= '0' && digit <= '9');
    }

    private String line(final int start)
    {
        return new String(bytes, start, lineEnd(start) - start, StandardCharsets.ISO_8859_1);
    }

    /** The headers must be complete, so that a CRLF is certain to follow. */
    private int lineEnd(final int start)
    {
        int at = start;
        while ('\r' != bytes[at] || '\n' != bytes[at + 1])
        {
            at++;
        }
        return at;
    }

    private boolean isNamed(final int start, final byte[] name)
    {
        for (int i = 0; i < name.length; i++)
        {
            final byte letter = bytes[start + i];
            if (name[i] != (letter >= 'A' && letter <= 'Z' ? letter | ' ' : letter))
            {
                return false;
            }
        }
        return true;
    }

    private int headEnd()
    {
        for (int i = 0; i + HEAD_END_LENGTH <= length; i++)
        {
            if ('\r' == bytes[i] && '\n' == bytes[i + 1] && '\r' == bytes[i + 2] && '\n' == bytes[i + 3])
            {
                return i;
            }
        }
        return NOT_FOUND;
    }

    public int status()
    {
        return status;
    }

    /** Returns true if the response has {@code Connection: close}. */
    boolean isClosing()
    {
        return isClosing;
    }

    /** The server's idle timeout from the Keep-Alive header; {@code Integer.MAX_VALUE} without that header. */
    int keepAliveSeconds()
    {
        return keepAliveSeconds;
    }

    /** Returns a copy of the body. */
    public byte[] body()
    {
        return Arrays.copyOfRange(bytes, bodyStart, bodyStart + bodyLength);
    }
}
