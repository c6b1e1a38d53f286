package io.lockstep.node.integrity;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.function.UnaryOperator;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

class FrameProtocolTest
{
    private static final FrameSource.Request REQUEST = new FrameSource.Request("restore-1", 100, 64, 128, -1, 0, true);
    private static final FrameSource.Answer ANSWER =
        new FrameSource.Answer(FrameSource.Outcome.FOUND, new byte[]{1, 2});

    private final FrameProtocol protocol = new FrameProtocol(List.of(new byte[]{42}));
    private String query;

    private FrameSource.Answer ask(final UnaryOperator<byte[]> network)
    {
        return protocol.client("peer", (path) ->
        {
            query = path.substring(path.indexOf('?') + 1);
            return network.apply(protocol.encode(query, ANSWER));
        }).read(REQUEST);
    }

    @Test
    void shouldServeOnlyTheRangeThatWasSignedWithTheKey()
    {
        assertArrayEquals(ANSWER.frames(), ask((body) -> body).frames());

        assertEquals(REQUEST, protocol.parse(query));
        assertNull(protocol.parse(query.replace("to=128", "to=999")));
        assertNull(new FrameProtocol(List.of(new byte[]{43})).parse(query));
        assertNull(protocol.parse(null));
    }

    @Test
    void shouldServeAPeerThatHasTheOtherKeyOfARotation()
    {
        final FrameProtocol rotated = new FrameProtocol(List.of(new byte[]{43}, new byte[]{42}));

        assertArrayEquals(ANSWER.frames(), ask((body) -> rotated.encode(query, ANSWER)).frames());
        assertEquals(REQUEST, rotated.parse(query));
    }

    @Test
    void shouldIgnoreAnAnswerThatIsChangedOrReplayed()
    {
        final byte[][] earlier = new byte[1][];
        assertEquals(FrameSource.Outcome.SILENT, ask((body) ->
        {
            earlier[0] = body.clone();
            body[1] ^= 1;
            return body;
        }).outcome());
        assertEquals(FrameSource.Outcome.SILENT, ask((body) -> earlier[0]).outcome());
        assertEquals(FrameSource.Outcome.SILENT, ask((body) -> new byte[0]).outcome());
    }
}
