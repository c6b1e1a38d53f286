package io.lockstep.settlement;

import io.lockstep.client.HistoryMark;
import io.lockstep.settlement.journal.EventJournal;
import io.lockstep.settlement.sink.SinkPosition;
import io.lockstep.settlement.sink.SinkStatus;
import io.lockstep.settlement.source.SettlementEvent;
import io.lockstep.testing.Await;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

class AckSenderTest
{
    private final List<SettlementEvent> events = EventStreamFixture.random(1, 100).events();
    private final List<SinkStatus> sinks = List.of(new SinkStatus(), new SinkStatus());
    private final List<Long> sent = new ArrayList<>();
    private EventJournal journal;
    private JournalingAgent tail;
    private HistoryMark mark;
    private AckSender acks;

    @BeforeEach
    void receiveFiftyEvents(@TempDir final Path directory)
    {
        sinks.forEach((sink) -> sink.position(SinkPosition.EMPTY));
        journal = EventJournal.open(directory);
        mark = new HistoryMark(directory.resolve(HistoryMark.BRIDGE_FILE), System.out::println);
        tail = new JournalingAgent(new ListedEvents(events.subList(0, 50)), journal, sinks);
        acks = new AckSender(TestConfiguration.with("journal.dir", directory.toString()), sinks, tail, mark);
        tail.start();
        Await.until("the tail has the events", () -> 50 == tail.position().eventSeq());
    }

    @AfterEach
    void close()
    {
        CloseHelper.closeAll(tail, journal, mark);
    }

    @Test
    void shouldRepeatTheLowestSyncedPositionWhileTheExchangeIsIdle()
    {
        acknowledge(50, 40);
        acknowledge(50, 50);
        acknowledge(50, 50);

        assertEquals(List.of(40L, 50L, 50L), sent);
    }

    /** Restored nodes have forgotten the earlier ack, and would count the refilled stores as lagging. */
    @Test
    void shouldAcknowledgeBelowAnEarlierAck()
    {
        acknowledge(50, 50);
        acknowledge(30, 30);

        assertEquals(List.of(50L, 30L), sent);
        assertEquals(50, acks.ackedEventSeq());
    }

    @Test
    void shouldAcknowledgeNothingForAnEmptyStoreOrBeyondTheTail()
    {
        acknowledge(50, 0);
        acknowledge(51, 51);

        assertEquals(List.of(), sent);
    }

    private void acknowledge(final int... syncedSeqs)
    {
        for (int i = 0; i < syncedSeqs.length; i++)
        {
            sinks.get(i).synced(
                0 == syncedSeqs[i] ? SinkPosition.EMPTY : SinkPosition.after(events.get(syncedSeqs[i] - 1)));
        }
        acks.acknowledge((eventSeq, position) ->
        {
            assertEquals(events.get((int)eventSeq - 1).position(), position);
            sent.add(eventSeq);
            return 0;
        });
    }
}
