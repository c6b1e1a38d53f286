package io.lockstep.aeronpatch;

import io.aeron.cluster.ElectionState;
import io.aeron.cluster.codecs.AppendPositionDecoder;
import io.aeron.cluster.codecs.CanvassPositionDecoder;
import io.aeron.cluster.codecs.CommitPositionDecoder;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.RequestVoteDecoder;
import io.aeron.logbuffer.FragmentHandler;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;
import org.agrona.concurrent.status.CountersReader;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.ByteBuffer;
import java.util.StringJoiner;

import static org.junit.jupiter.api.Assertions.assertEquals;

class ConsensusInterceptorTest
{
    private static final int OFFSET = 32;

    private final StringJoiner path = new StringJoiner(" ");

    @ParameterizedTest
    @CsvSource({
        "CLOSED, " + AppendPositionDecoder.TEMPLATE_ID + ", filter aeron",
        "CLOSED, " + CommitPositionDecoder.TEMPLATE_ID + ", filter aeron",
        "CLOSED, " + RequestVoteDecoder.TEMPLATE_ID + ", last filter first aeron",
        "CLOSED, " + CanvassPositionDecoder.TEMPLATE_ID + ", last filter first aeron",
        "LEADER_READY, " + AppendPositionDecoder.TEMPLATE_ID + ", last filter first aeron",
        "FOLLOWER_REPLAY, " + CommitPositionDecoder.TEMPLATE_ID + ", last filter first aeron"})
    void shouldLetOnlyPositionsOutsideAnElectionBypassHandlers(
        final ElectionState state, final int templateId, final String expectedPath)
    {
        final AtomicCounter electionState =
            new AtomicCounter(new UnsafeBuffer(ByteBuffer.allocateDirect(CountersReader.COUNTER_LENGTH)), 0);
        electionState.set(state.code());
        final ConsensusInterceptor interceptor =
            new ConsensusInterceptor(electionState, (buffer, offset, length, frame) -> path.add("aeron"));
        interceptor.add((next) -> noting("first", next));
        interceptor.addForAllMessages((next) -> noting("filter", next));
        interceptor.add((next) -> noting("last", next));
        final UnsafeBuffer message = new UnsafeBuffer(new byte[2 * OFFSET]);
        new MessageHeaderEncoder().wrap(message, OFFSET).templateId(templateId);

        interceptor.onFragment(message, OFFSET, OFFSET, null);

        assertEquals(expectedPath, path.toString());
    }

    private FragmentHandler noting(final String name, final FragmentHandler next)
    {
        return (buffer, offset, length, frame) ->
        {
            path.add(name);
            next.onFragment(buffer, offset, length, frame);
        };
    }
}
