package io.lockstep.status;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.Optional;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class StatusPagesTest
{
    @ParameterizedTest
    @ValueSource(strings = {"", "<html>Bad Gateway</html>", "[1]", "{\"ready\":true,\"logPosition\":12"})
    void shouldCountAnythingButAWholePageAsNoAnswer(final String body)
    {
        assertEquals(NodeStatus.SILENT, NodeStatus.parse(body));
    }

    @Test
    void shouldDependNeitherOnTheLayoutNorOnNestedFields()
    {
        final NodeStatus node = NodeStatus.parse("""
            { "peer": {"ready":true,"logPosition":9,"restoreId":"b","catchingUp":true},
              "restoreId": "a", "ready": false, "logPosition": 64, "snapshotLogPosition": -1 }""");

        assertFalse(node.raft().isJoined());
        assertFalse(node.servesCheckpoints());
        assertEquals(64, node.logPosition());
        assertEquals(-1, node.snapshotLogPosition());
        assertEquals(Optional.of("a"), node.restoreId());
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        no answer          | {}                                    |    | UNKNOWN
        an earlier release | {"nodeId":0}                          | '' | NONE
        no data            | {"restoreId":null,"closure":"NONE"}   |    | NONE
        restored           | {"restoreId":"a","closure":"RESTORE"} | a  | RESTORE
        a later release    | {"restoreId":"","closure":"AUDIT"}    | '' | UNKNOWN
        """)
    void shouldTellWhatANodeDoesNotKnowFromWhatItDoesNotSay(
        final String name, final String body, final String restoreId, final NodeStatus.Closure closure)
    {
        assertEquals(Optional.ofNullable(restoreId), NodeStatus.parse(body).restoreId());
        assertEquals(closure, NodeStatus.parse(body).closure());
    }

    @Test
    void shouldKnowTheEventAtWhichASinkHasHalted()
    {
        assertTrue(sink("'state':'HALTED','eventSeq':4,'haltedEventSeq':7").isHaltedAt(7));
        assertFalse(sink("'state':'HALTED','eventSeq':6,'haltedEventSeq':0,'error':'event 7: x'").isHaltedAt(7));
        assertFalse(sink("'state':'HALTED','eventSeq':6,'haltedEventSeq':0").isHaltedAt(0));
        assertTrue(sink("'state':'HALTED','eventSeq':6").isHaltedAt(7), "an earlier release");
        assertFalse(sink("'state':'RUNNING','eventSeq':6").isHaltedAt(7));
    }

    private static BridgeStatus.Stage sink(final String fields)
    {
        return new BridgeStatus(StatusPageParser.fields(("{'cql':{" + fields + "}}").replace('\'', '"')))
            .stage(BridgeStatus.CQL);
    }
}
