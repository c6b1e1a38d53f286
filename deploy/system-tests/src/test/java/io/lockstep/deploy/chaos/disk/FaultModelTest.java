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
    private static final String REBUILDS = "The node waits without a vote, and is rebuilt";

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
                "Each frame's header and checksum are checked at a start, in a replay or by the scrub" :
                "The recording ends before the position in the catalog or the watermark";
            case SNAPSHOT -> "The newest snapshot is checked at a start";
            case CATALOG, RECORDING_LOG, RESTORE_MANIFEST -> "It is compared with `metadata.copy` at a start";
            case NODE_STATE, WATERMARK, METADATA_COPY -> "It is checked at a start";
            case FOLDER -> DamageKind.EMPTY == damage.kind() ?
                "A peer has a log" : "Only by a peer that has the later log";
        };
    }

    private static String consequence(final Damage damage)
    {
        return switch (damage.file())
        {
            case LOG, EVENTS -> "The frames are fetched from a peer that has them intact";
            case SNAPSHOT -> "The node starts from the older snapshot";
            case CATALOG, RECORDING_LOG, RESTORE_MANIFEST -> "It is repaired from that copy";
            case NODE_STATE, WATERMARK, METADATA_COPY -> "It is written anew, or the node is rebuilt";
            case FOLDER -> DamageKind.EMPTY == damage.kind() ? REBUILDS : "The node catches up";
        };
    }
}
