package io.lockstep.service.egress;

import io.lockstep.sbe.batch.BatchReader;
import io.lockstep.sbe.client.Packing;
import io.lockstep.service.session.ConnectedSession;
import io.lockstep.service.session.Principal;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class ReplyGatheringTest
{
    private final Map<ConnectedSession, List<Integer>> received = new LinkedHashMap<>();
    private final BatchReader reader = new BatchReader();
    private int messageCount;
    private final Egress egress = new Egress(null)
    {
        @Override
        protected void sendNow(final ConnectedSession session, final DirectBuffer buffer, final int length)
        {
            messageCount++;
            assertTrue(reader.wrap(buffer, 0, length));
            assertEquals(session.packing(), reader.packing());
            IntStream.range(0, reader.count())
                .forEach((i) -> received.get(session).add(reader.buffer().getInt(reader.offset(i))));
        }
    };

    @ParameterizedTest
    @CsvSource({"1, 1", "8, 8", "9, 18", "100, 200"})
    void shouldGiveEachSessionItsOwnRepliesInOrder(final int sessionCount, final int expectedMessages)
    {
        for (int i = 0; i < sessionCount; i++)
        {
            final ConnectedSession session = new ConnectedSession(null, Principal.NOBODY);
            session.packing(0 == i % 3 ? Packing.NONE : Packing.XOR);
            received.put(session, new ArrayList<>());
        }
        final List<ConnectedSession> sessions = List.copyOf(received.keySet());
        final UnsafeBuffer reply = new UnsafeBuffer(new byte[Long.BYTES]);
        for (int i = 0; i < 4 * sessionCount; i++)
        {
            reply.putInt(0, i);
            egress.send(sessions.get(i / 2 % sessionCount), reply, Long.BYTES);
        }
        egress.flush();

        for (int i = 0; i < sessionCount; i++)
        {
            final int later = 2 * (i + sessionCount);
            assertEquals(List.of(2 * i, 2 * i + 1, later, later + 1), received.get(sessions.get(i)));
        }
        assertEquals(expectedMessages, messageCount);
    }
}
