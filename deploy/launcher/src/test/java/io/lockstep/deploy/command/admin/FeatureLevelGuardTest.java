package io.lockstep.deploy.command.admin;

import io.lockstep.deploy.parts.probe.SystemStatus;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.sbe.FeatureLevel;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class FeatureLevelGuardTest
{
    private static final List<SystemStatus.Entry> HALF_UPGRADED = List.of(
        process("node0", Map.of("featureLevel", 7L, "latestFeatureLevel", 8L)),
        process("node1", Map.of("featureLevel", 7L)),
        process("node2", Map.of()),
        process("gateway", Map.of("ready", true)));

    private static SystemStatus.Entry process(final String name, final Map<String, Object> page)
    {
        return new SystemStatus.Entry(name, "", 0, 0, "", page, true);
    }

    private static String check(final int level, final List<SystemStatus.Entry> processes)
    {
        final StringWriter err = new StringWriter();
        FeatureLevelGuard.check(Integer.toString(level), processes, new PrintWriter(err));
        return err.toString();
    }

    @Test
    void shouldRejectALevelThatANodeDoesNotKnow()
    {
        assertEquals("level 8 is not raised, because the replicas would diverge: node1 knows levels up to 7. " +
            "Upgrade the nodes, or give a lower LEVEL",
            assertThrows(CommandFailure.class, () -> check(8, HALF_UPGRADED)).getMessage());
    }

    @Test
    void shouldSayWhichNodesWereNotChecked()
    {
        assertTrue(check(7, HALF_UPGRADED).contains("node2 does not answer"));
        assertTrue(check(7, List.of()).contains("The nodes were not checked"));
    }

    @Test
    void shouldNameTheAnswersThatChangeWithTheRaisedLevels()
    {
        final List<SystemStatus.Entry> atLevel7 =
            List.of(process("node0", Map.of("featureLevel", 7L, "latestFeatureLevel", 9L)));
        final String raise = check(9, atLevel7);
        assertTrue(raise.contains("level 8: FIX: a G whose OrderQty is not above CumQty cancels the rest"), raise);
        assertFalse(raise.contains("level 7:") || raise.contains("need no upgrade"), raise);

        assertTrue(check(7, atLevel7).contains("No answer to a program that trades"));
        final String unknown = check(7, List.of());
        assertTrue(unknown.contains("level 6: ") && unknown.contains("level 7: ") && !unknown.contains("level 8:"));
    }

    @Test
    void shouldWarnOfWhatLevelNineChangesAndRevokes()
    {
        final String raise = check(9, List.of(process("node0", Map.of("featureLevel", 8L, "latestFeatureLevel", 9L))));
        assertTrue(raise.contains("level 9: the id of an order that has traded stays taken"), raise);
        assertTrue(raise.contains("upgrade.md#staff-keys-at-level-9"), raise);

        final String repeat = check(9, List.of(process("node0", Map.of("featureLevel", 9L, "latestFeatureLevel", 9L))));
        assertFalse(repeat.contains("staff-keys") || check(8, List.of()).contains("staff-keys"), repeat);
    }

    @Test
    void shouldSayThatAHigherLevelStays()
    {
        assertTrue(check(6, HALF_UPGRADED).contains("The exchange stays at its higher level 7."));
        assertFalse(check(7, HALF_UPGRADED).contains("stays"));
    }

    @Test
    void shouldNameTheReleaseThatTheChangelogNames() throws IOException
    {
        final String changelog = Files.readString(Path.of("../../docs/CHANGELOG.md"));
        for (int level = 0; level <= FeatureLevel.LATEST; level++)
        {
            final Matcher row = Pattern.compile("\n\\| " + level + " \\| ([\\d.]+) \\|").matcher(changelog);
            assertTrue(row.find(), "level " + level);
            assertTrue(check(level, List.of()).contains("to " + row.group(1) + " or later: nodes"), "level " + level);
        }
    }
}
