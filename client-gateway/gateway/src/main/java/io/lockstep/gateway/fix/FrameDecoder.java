package io.lockstep.gateway.fix;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;

import java.nio.charset.StandardCharsets;
import java.util.List;

/** Turns a connection's bytes into {@link Frame}s. */
final class FrameDecoder extends ByteToMessageDecoder
{
    static final String BEGIN_STRING = "FIX.4.4";
    static final int MAX_FIELDS = 2_048;
    static final int MAX_VALUE_BYTES = 1_024;

    private static final String START = "8=FIX";
    /** A frame begins with these bytes. Each # stands for a digit. */
    private static final String HEAD = "8=FIX.#.#\u00019=";
    private static final String TRAILER = "\u000110=###\u0001";
    private static final int MAX_LENGTH_DIGITS = 18;
    /** A longer tag could overflow an int, and become another tag. */
    private static final int MAX_TAG_DIGITS = 9;
    private static final int INCOMPLETE = -1;
    private static final int MISMATCH = -2;

    private final int maxBodyBytes;
    private boolean isSkipping;
    private boolean hasFailed;

    FrameDecoder(final int maxBodyBytes)
    {
        this.maxBodyBytes = maxBodyBytes;
    }

    @Override
    protected void decode(final ChannelHandlerContext context, final ByteBuf in, final List<Object> out)
    {
        final Frame frame = hasFailed ? null : next(in);
        if (null != frame)
        {
            out.add(frame);
            hasFailed = null != frame.fault();
        }
        if (hasFailed)
        {
            in.skipBytes(in.readableBytes());
        }
    }

    /** Null if more bytes are needed, or if a stretch of garbled bytes goes on. */
    private Frame next(final ByteBuf in)
    {
        final int begin = in.readerIndex();
        int at = match(in, begin, HEAD);
        long bodyBytes = 0;
        for (int digits = 0; at >= 0 && digits < MAX_LENGTH_DIGITS && match(in, at, "#") >= 0; digits++)
        {
            bodyBytes = 10 * bodyBytes + in.getByte(at++) - '0';
        }
        at = at < 0 ? at : match(in, at, "\u0001");
        if (at >= 0 && bodyBytes > maxBodyBytes)
        {
            return Frame.fatal("BodyLength(9): at most " + maxBodyBytes + ", not " + bodyBytes);
        }
        final int end = at < 0 ? at : match(in, at + (int)bodyBytes - 1, TRAILER);
        if (end < 0)
        {
            return INCOMPLETE == end ? null : skip(in);
        }
        isSkipping = false;
        final ByteBuf whole = in.readSlice(end - begin);
        if (match(whole, 2, BEGIN_STRING) < 0)
        {
            return Frame.fatal("BeginString(8): must be " + BEGIN_STRING + ", not " +
                whole.toString(2, BEGIN_STRING.length(), StandardCharsets.US_ASCII));
        }
        final byte[] bytes = ByteBufUtil.getBytes(whole);
        return hasValidCheckSum(bytes) ? split(bytes, at - begin, at - begin + (int)bodyBytes) : Frame.GARBLED;
    }

    private static boolean hasValidCheckSum(final byte[] frame)
    {
        final int trailer = frame.length - TRAILER.length() + 1;
        int sum = 0;
        for (int i = 0; i < trailer; i++)
        {
            sum += frame[i];
        }
        return (sum & 0xFF) == numberOf(frame, trailer + "10=".length(), frame.length - 1);
    }

    /** Splits a body, whose last byte is SOH. A tag that is no number becomes 0, which no dictionary has. */
    private static Frame split(final byte[] bytes, final int begin, final int end)
    {
        int count = 0;
        for (int i = begin; i < end; i++)
        {
            count += FixWriter.SOH == bytes[i] ? 1 : 0;
        }
        if (count > MAX_FIELDS)
        {
            return Frame.fatal("a message has at most " + MAX_FIELDS + " fields");
        }
        final int[] tags = new int[count];
        final String[] values = new String[count];
        for (int i = 0, field = begin; i < count; i++)
        {
            final int fieldEnd = indexOf(FixWriter.SOH, bytes, field, end);
            final int value = indexOf('=', bytes, field, fieldEnd) + 1;
            if (value > fieldEnd)
            {
                return Frame.GARBLED;
            }
            if (fieldEnd - value > MAX_VALUE_BYTES)
            {
                return Frame.fatal("a value has at most " + MAX_VALUE_BYTES + " bytes");
            }
            tags[i] = numberOf(bytes, field, value - 1);
            values[i] = new String(bytes, value, fieldEnd - value, StandardCharsets.UTF_8);
            field = fieldEnd + 1;
        }
        return count > 0 && Tags.MSG_TYPE == tags[0] ? new Frame(tags, values, null) : Frame.GARBLED;
    }

    /** Returns {@code end} if the character is absent. */
    private static int indexOf(final char wanted, final byte[] bytes, final int begin, final int end)
    {
        int index = begin;
        while (index < end && wanted != bytes[index])
        {
            index++;
        }
        return index;
    }

    /** Returns {@link Frame#NO_NUMBER} for anything but a few digits, which may have a minus sign. */
    private static int numberOf(final byte[] bytes, final int begin, final int end)
    {
        final int first = '-' == bytes[begin] ? begin + 1 : begin;
        int number = first < end ? 0 : Frame.NO_NUMBER;
        for (int i = first; i < end; i++)
        {
            if (bytes[i] < '0' || bytes[i] > '9' || i - first == MAX_TAG_DIGITS)
            {
                return Frame.NO_NUMBER;
            }
            number = 10 * number + bytes[i] - '0';
        }
        return first == begin ? number : -number;
    }

    /** Skips to where the next message may begin. */
    private Frame skip(final ByteBuf in)
    {
        do
        {
            in.skipBytes(1);
        }
        while (MISMATCH == match(in, in.readerIndex(), START));
        final boolean wasSkipping = isSkipping;
        isSkipping = true;
        return wasSkipping ? null : Frame.GARBLED;
    }

    /** Returns the index after the pattern, {@link #INCOMPLETE} or {@link #MISMATCH}. */
    private static int match(final ByteBuf in, final int index, final String pattern)
    {
        for (int i = 0; i < pattern.length(); i++)
        {
            if (index + i >= in.writerIndex())
            {
                return INCOMPLETE;
            }
            final byte b = in.getByte(index + i);
            if ('#' == pattern.charAt(i) ? b < '0' || b > '9' : b != pattern.charAt(i))
            {
                return MISMATCH;
            }
        }
        return index + pattern.length();
    }
}
