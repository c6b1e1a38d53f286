package io.lockstep.settlement.verify;

import io.lockstep.client.Checkpoint;
import io.lockstep.client.EventHandler;
import io.lockstep.settlement.EventStreamFixture;
import io.lockstep.settlement.sink.ConfigurationException;
import io.lockstep.settlement.source.EventSource;
import io.lockstep.settlement.source.SettlementEvent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Makes one node at a time diverge, lag or fail, and checks the resulting verdict. */
@Timeout(30)
class NodesCheckTest
{
    private static final int EVENTS = 300;
    private static final long SILENCE_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private final List<SettlementEvent> events = EventStreamFixture.random(5, 2 * EVENTS).events();
    private final FakeNode[] nodes = {new FakeNode(EVENTS), new FakeNode(EVENTS), new FakeNode(EVENTS)};

    /** Gives the events that it has, and may get more while it is read. */
    private final class FakeNode implements NodeEventSource
    {
        private int recorded;
        private int recordedLater;
        private int lacking;
        private boolean isDown;
        private boolean isBroken;

        private FakeNode(final int recorded)
        {
            this.recorded = recorded;
            this.recordedLater = recorded;
        }

        @Override
        public long recordedPosition() throws IOException
        {
            if (isDown)
            {
                throw new IOException("nobody there");
            }
            return 0 == recorded ? 0 : events.get(recorded - 1).position();
        }

        @Override
        public long startPosition()
        {
            return 0 == lacking ? 0 : events.get(lacking - 1).position();
        }

        @Override
        public EventSource.Tail open(final Checkpoint checkpoint, final EventHandler handler)
        {
            if (checkpoint.eventSeq() < lacking)
            {
                throw new IllegalStateException("the events are deleted");
            }
            return new EventSource.Tail()
            {
                private int next = (int)checkpoint.eventSeq();

                @Override
                public int poll(final int limit)
                {
                    if (isBroken && next > EVENTS / 2)
                    {
                        throw new IllegalStateException("the chain is broken");
                    }
                    if (next >= recorded)
                    {
                        recorded = recordedLater;
                        return 0;
                    }
                    final SettlementEvent event = events.get(next++);
                    handler.onEvent(event.buffer(), 0, event.bytes().length, event.eventSeq(), event.position(),
                        event.chainHash());
                    return 1;
                }

                @Override
                public int currentNode()
                {
                    return 0;
                }

                @Override
                public void close()
                {
                }
            };
        }
    }

    private NodesCheck run(final Integer... leftOut)
    {
        final NodesCheck check = new NodesCheck(List.of(nodes), Set.of(leftOut), SILENCE_NS);
        check.next();
        return check;
    }

    private static Check agree(final NodesCheck nodes)
    {
        return nodes.checks().stream().filter((check) -> "nodes agree".equals(check.name())).findFirst().orElseThrow();
    }

    private static void assertBroken(final NodesCheck nodes, final String reason)
    {
        final Check agree = agree(nodes);
        assertFalse(agree.isOk(), agree.line());
        assertTrue(agree.line().contains(reason), agree.line());
    }

    @Test
    void shouldAgreeWhenEveryNodeHasTheSame()
    {
        final NodesCheck check = run();
        assertEquals("ok    nodes agree: " + 2 * (EVENTS + 1) + " checked, up to event " + EVENTS +
            " of nodes 0, 1, 2", agree(check).line());
        assertEquals(EVENTS, check.model().events());
    }

    @Test
    void shouldCompareANodeThatHasOnlyTheTailFromThereOn()
    {
        nodes[0].lacking = 100;
        final NodesCheck check = new NodesCheck(List.of(nodes), Set.of(), SILENCE_NS,
            events.get(EVENTS / 10).position(), Long.MAX_VALUE, (progress) ->
            {
            });
        boolean hasMore = true;
        while (hasMore)
        {
            hasMore = check.next();
        }
        assertTrue(agree(check).line().matches("ok .* event 300 of nodes 0, 1, 2, node 0 only from event 101"),
            agree(check).line());

        nodes[0].isBroken = true;
        assertBroken(run(), "node 0 cannot be read");
    }

    @Test
    void shouldReadInRangesAndStopWhereItWasAskedTo()
    {
        final int half = EVENTS / 2;
        final NodesCheck check = new NodesCheck(List.of(nodes), Set.of(), SILENCE_NS,
            events.get(EVENTS / 10).position(), half, (progress) ->
            {
            });
        int ranges = 0;
        long lastSeq = 0;
        boolean hasMore = true;
        while (hasMore)
        {
            hasMore = check.next();
            assertEquals(lastSeq + 1, check.truth().firstSeq());
            lastSeq = check.truth().size();
            ranges++;
        }
        assertTrue(ranges >= 4, ranges + " ranges");
        assertTrue(lastSeq >= half && lastSeq < half + 20, "ends at " + lastSeq);
        assertTrue(agree(check).isOk(), agree(check).line());
        assertEquals(lastSeq, check.model().events());
    }

    @Test
    void shouldFailWhenANodeDoesNotAnswer()
    {
        nodes[1].isDown = true;
        final NodesCheck check = run();
        assertBroken(check, "node 1 does not answer: nobody there");
        assertEquals(EVENTS, check.truth().size());
    }

    @Test
    void shouldFailWhenANodeHasRecordedNothing()
    {
        nodes[0] = new FakeNode(0);
        assertBroken(run(), "node 0 ends at event 0, node 1 at " + EVENTS);
    }

    @Test
    void shouldFailWhenANodeEndsEarlyWhicheverItIs()
    {
        for (int id = 0; id < nodes.length; id++)
        {
            nodes[id] = new FakeNode(EVENTS - 1);
            final NodesCheck check = run();
            assertBroken(check, "node " + id + " ends at event " + (EVENTS - 1));
            assertEquals(EVENTS, check.model().events());
            nodes[id] = new FakeNode(EVENTS);
        }
    }

    @Test
    void shouldFailWhenANodeCannotBeReadToItsEnd()
    {
        nodes[0].isBroken = true;
        final NodesCheck check = run();
        assertBroken(check, "node 0 cannot be read: the chain is broken");
        assertEquals(EVENTS, check.model().events());
    }

    @Test
    void shouldFailWhenNoNodeCanBeRead()
    {
        for (final FakeNode node : nodes)
        {
            node.isDown = true;
        }
        final NodesCheck check = run();
        assertBroken(check, "node 0 does not answer");
        assertNull(check.truth());
    }

    @Test
    void shouldWaitForANodeThatIsBehindAndStopWhereTheFurthestWasAtTheStart()
    {
        nodes[0] = new FakeNode(EVENTS / 3);
        nodes[0].recordedLater = 2 * EVENTS;
        nodes[1].recordedLater = 2 * EVENTS;
        final NodesCheck check = run();
        assertTrue(agree(check).isOk(), agree(check).line());
        assertEquals(EVENTS, check.truth().size());
    }

    @Test
    void shouldLeaveANodeOutOnlyWhenAskedToAndSaySo()
    {
        nodes[1].isDown = true;
        final NodesCheck check = run(1);
        assertEquals("ok    nodes agree: " + (EVENTS + 1) + " checked, up to event " + EVENTS +
            " of nodes 0, 2, NOT checked: node 1", agree(check).line());
        assertEquals(", NOT checked: node 1", check.notChecked());
    }

    @Test
    void shouldTellHowFarTheClusterHasComeSince() throws Exception
    {
        final NodesCheck check = run();
        nodes[0].recorded = EVENTS + 7;
        nodes[0].recordedLater = EVENTS + 7;
        assertEquals(EVENTS + 5, check.recordedEvent(EVENTS + 5));
        assertEquals(EVENTS + 7, check.recordedEvent(EVENTS + 9));
    }

    @Test
    void shouldRefuseToLeaveOutWhatIsNoNodeOrAllOfThem()
    {
        assertEquals(Set.of(0, 2), VerifyCommandLine.nodes("2,0", 3));
        for (final String text : List.of("", "3", "-1", "1,", "one", "0,1,2"))
        {
            assertThrows(ConfigurationException.class, () -> VerifyCommandLine.nodes(text, 3), text);
        }
    }
}
