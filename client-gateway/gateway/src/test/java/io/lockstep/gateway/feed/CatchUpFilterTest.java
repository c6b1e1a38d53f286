package io.lockstep.gateway.feed;

import io.lockstep.sbe.FeedProtocol;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.sbe.feed.FeedPacketDecoder;
import io.lockstep.sbe.feed.FeedPacketEncoder;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;

class CatchUpFilterTest
{
    private final List<Long> sent = new ArrayList<>();
    private final CatchUpFilter filter = new CatchUpFilter((buffer, offset, length) ->
        sent.add(new FeedPacketDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder()).sequence()));
    private long sequence;

    @Test
    void shouldDropTheCatchUpAfterTheStartAndDelayAShortBacklog()
    {
        increment(0);
        filter.onCaughtUp();
        increment(0);
        filter.onBehind();
        increment(60_000);
        increment(61_000);
        assertEquals(List.of(2L), sent);

        filter.onCaughtUp();

        assertEquals(List.of(2L, 3L, 4L), sent);
        assertEquals(0, filter.gapCount());
    }

    @ParameterizedTest
    @CsvSource({"3, 1001", "1000, 0"})
    void shouldDropABacklogThatIsOldOrLarge(final int count, final long intervalMs)
    {
        filter.onCaughtUp();
        filter.onBehind();
        for (int i = 0; i < count; i++)
        {
            increment(i * intervalMs);
        }

        filter.onCaughtUp();
        increment(count * intervalMs);

        assertEquals(List.of(count + 1L), sent);
        assertEquals(1, filter.gapCount());
    }

    private void increment(final long timeMs)
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[FeedProtocol.MAX_PACKET_LENGTH]);
        new FeedPacketEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .sequence(++sequence).timeNs(TimeUnit.MILLISECONDS.toNanos(timeMs));
        filter.onPacket(buffer, 0, buffer.capacity());
    }
}
