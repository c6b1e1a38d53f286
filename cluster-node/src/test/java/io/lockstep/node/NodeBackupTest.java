package io.lockstep.node;

import io.lockstep.status.NodeStatus;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class NodeBackupTest
{
    private static final long SEGMENT_LENGTH = 64;
    private static final NodeStatus WHOLE = NodeStatus.parse("{\"missingHistoryBytes\":0}");
    private static final NodeStatus FETCHING = NodeStatus.parse("{\"missingHistoryBytes\":128}");

    @Test
    void shouldFailIfItLacksASegmentThatANodeStillFetches()
    {
        final IOException failure = assertThrows(IOException.class,
            () -> NodeBackup.requireHistory(List.of(NodeStatus.SILENT, FETCHING), List.of(64L), 128, SEGMENT_LENGTH));

        assertTrue(failure.getMessage().contains("lacks the events before position 128"), failure.getMessage());
    }

    @Test
    void shouldPassIfTheOlderEventsWerePurgedOrAreInTheBackup()
    {
        assertDoesNotThrow(() -> NodeBackup.requireHistory(List.of(WHOLE), List.of(0L), 128, SEGMENT_LENGTH));
        assertDoesNotThrow(() -> NodeBackup.requireHistory(List.of(FETCHING), List.of(65L), 128, SEGMENT_LENGTH));
    }
}
