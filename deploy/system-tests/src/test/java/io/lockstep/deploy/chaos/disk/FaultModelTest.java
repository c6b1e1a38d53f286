package io.lockstep.deploy.chaos.disk;

import io.lockstep.settings.testing.ManualTable;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Generates the manual's fault model from the list that the harness draws from. */
class FaultModelTest
{
    /** The cells of a row, apart from its kinds of damage. */
    private record Row(String file, String detection, String consequence)
    {
    }

    @Test
    void shouldShowEveryDamageInTheManual() throws IOException
    {
        final Map<Row, String> kindsByRow = Damage.ALL.stream().collect(Collectors.groupingBy(
            (damage) -> new Row(damage.file().words(), detection(damage), consequence(damage)), LinkedHashMap::new,
            Collectors.mapping((damage) -> damage.kind().words(), Collectors.joining(", "))));

        ManualTable.assertShows(Path.of("docs", "concepts", "guarantees.md"), "fault model",
            List.of("file", "what may go wrong", "how it is noticed", "what follows"),
            kindsByRow.entrySet().stream().map((entry) -> ManualTable.row(
            entry.getKey().file(), entry.getValue(), entry.getKey().detection(), entry.getKey().consequence())));
    }

    private static String detection(final Damage damage)
    {
        return switch (damage.file())
        {
            case LOG, EVENTS -> damage.kind().isLocal() ?
                "Each frame has a checksum of its header and one of its payload" :
                "The frames end before the position in the catalog, the watermark or the last event";
            case SNAPSHOT -> "The same checks, and its log position must be that of its entry";
            case CATALOG -> "Each entry has a checksum, and the file must continue `metadata.copy`";
            case RECORDING_LOG -> "It must continue `metadata.copy`, and list the terms of the log";
            case RESTORE_MANIFEST -> "It must equal `metadata.copy`";
            case NODE_STATE -> "Its term must fit the watermark's";
            case WATERMARK -> "It has checksums. An old one is harmless outside an election";
            case METADATA_COPY -> "It has checksums. An old one is harmless";
            case FOLDER -> DamageKind.EMPTY == damage.kind() ?
                "A peer has a log" : "A peer's watermark has a later position of this node";
        };
    }

    private static String consequence(final Damage damage)
    {
        return switch (damage.file())
        {
            case LOG -> "The frames are fetched from a peer";
            case EVENTS -> "The frames are fetched from a peer, or regenerated from the log";
            case SNAPSHOT -> "The older snapshot is used, or a new one is taken";
            case CATALOG, RECORDING_LOG, RESTORE_MANIFEST -> "It is restored from that copy";
            case NODE_STATE -> "It is written anew, with a later term. One election follows";
            case WATERMARK -> "It is written anew. After an unfinished election, the node catches up before it votes";
            case METADATA_COPY -> "It is written anew";
            case FOLDER -> "The node waits without a vote, and is rebuilt";
        };
    }
}
