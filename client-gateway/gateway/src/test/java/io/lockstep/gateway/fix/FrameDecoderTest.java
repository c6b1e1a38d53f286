package io.lockstep.gateway.fix;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

class FrameDecoderTest
{
    private static final long SEED = Long.getLong("lockstep.seed", 1);
    private static final int MAX_BODY_BYTES = 99_999;
    private static final String NOISE = "8=FIX.4|910-x";

    @Test
    void shouldFindEveryWholeMessageAmongDamagedOnesHoweverTheBytesAreSplit()
    {
        final Random random = new Random(SEED);
        final StringBuilder stream = new StringBuilder();
        final List<String> whole = new ArrayList<>();
        for (int i = 0; i < 5_000; i++)
        {
            final StringBuilder message = new StringBuilder(RawFixClient.frame("35=1|112=" + i + "|58=9=10=8=|"));
            final String intact = message.toString();
            final int at = random.nextInt(message.length());
            final char noise = NOISE.charAt(random.nextInt(NOISE.length()));
            // The version's digits are spared, because another version ends the connection.
            if (random.nextBoolean() && 6 != at && 8 != at)
            {
                message.setCharAt(at, noise);
            }
            if (intact.contentEquals(message))
            {
                whole.add("" + i);
            }
            stream.append(message);
        }
        // Completes the frames whose damaged length reaches beyond the last message.
        stream.append("x".repeat(MAX_BODY_BYTES));

        assertEquals(whole, decode(stream.toString(), random), "seed " + SEED);
    }

    private static List<String> decode(final String stream, final Random random)
    {
        final byte[] bytes = stream.replace('|', '\u0001').getBytes(StandardCharsets.US_ASCII);
        final EmbeddedChannel channel = new EmbeddedChannel(new FrameDecoder(MAX_BODY_BYTES));
        for (int at = 0; at < bytes.length; )
        {
            final int length = Math.min(bytes.length - at, 1 + random.nextInt(random.nextBoolean() ? 3 : 200));
            channel.writeInbound(Unpooled.copiedBuffer(bytes, at, length));
            at += length;
        }
        final List<String> ids = channel.inboundMessages().stream().map(Frame.class::cast).filter(Frame::isMessage)
            .map((frame) -> frame.find(Tags.TEST_REQ_ID)).toList();
        channel.finishAndReleaseAll();
        return ids;
    }
}
