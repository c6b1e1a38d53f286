package io.lockstep.gateway.fix;

import com.paritytrading.philadelphia.FIXConfig;
import com.paritytrading.philadelphia.FIXMessage;
import com.paritytrading.philadelphia.FIXMessageOverflowException;
import com.paritytrading.philadelphia.FIXMessageParser;
import com.paritytrading.philadelphia.FIXValue;
import com.paritytrading.philadelphia.FIXValueOverflowException;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.util.concurrent.FastThreadLocal;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Turns a connection's bytes into {@link Frame}s. Philadelphia verifies the checksum and splits the fields. It trusts
 * BodyLength, even a negative or a huge one, so it only gets frames whose bounds have been checked here.
 */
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
    private static final int INCOMPLETE = -1;
    private static final int MISMATCH = -2;
    /** A parser preallocates the largest message, so the connections of an event loop share one. */
    private static final FastThreadLocal<FieldParser> PARSERS = new FastThreadLocal<>()
    {
        @Override
        protected FieldParser initialValue()
        {
            return new FieldParser();
        }
    };

    private final int maxBodyBytes;
    private boolean isSkipping;
    private boolean hasFailed;

    private static final class FieldParser
    {
        private final FIXMessageParser parser = new FIXMessageParser(
            FIXConfig.newBuilder().setMaxFieldCount(MAX_FIELDS).setFieldCapacity(MAX_VALUE_BYTES + 1).build(),
            this::copy);
        private final byte[] bytes = new byte[MAX_VALUE_BYTES];
        private Frame frame;

        private Frame parse(final ByteBuf whole) throws IOException
        {
            try
            {
                return parser.parse(whole.nioBuffer()) ? frame : Frame.GARBLED;
            }
            catch (final FIXMessageOverflowException ex)
            {
                return Frame.fatal("a message has at most " + MAX_FIELDS + " fields");
            }
            catch (final FIXValueOverflowException ex)
            {
                return Frame.fatal("a value has at most " + MAX_VALUE_BYTES + " bytes");
            }
        }

        private void copy(final FIXMessage message)
        {
            final int[] tags = new int[message.getFieldCount()];
            final String[] values = new String[tags.length];
            for (int i = 0; i < tags.length; i++)
            {
                final FIXValue value = message.valueAt(i);
                value.copyTo(bytes);
                tags[i] = message.tagAt(i);
                values[i] = new String(bytes, 0, value.length(), StandardCharsets.UTF_8);
            }
            frame = tags.length > 0 && Tags.MSG_TYPE == tags[0] ? new Frame(tags, values, null) : Frame.GARBLED;
        }
    }

    FrameDecoder(final int maxBodyBytes)
    {
        this.maxBodyBytes = maxBodyBytes;
    }

    @Override
    protected void decode(final ChannelHandlerContext context, final ByteBuf in, final List<Object> out)
        throws IOException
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
    private Frame next(final ByteBuf in) throws IOException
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
        return PARSERS.get().parse(whole);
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
