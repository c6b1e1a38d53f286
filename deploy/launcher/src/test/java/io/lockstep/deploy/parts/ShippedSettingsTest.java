package io.lockstep.deploy.parts;

import io.lockstep.deploy.instance.SetUpDefaults;
import io.lockstep.deploy.parts.ExamplePlacement.Compose;
import io.lockstep.deploy.parts.ExamplePlacement.Debian;
import io.lockstep.deploy.parts.ExamplePlacement.Helm;
import io.lockstep.net.ReplyPorts;
import io.lockstep.settings.testing.ManualTable;
import io.lockstep.tools.roles.JvmDescription;
import io.lockstep.tools.roles.Placement;
import io.lockstep.tools.roles.ProcessRole;
import io.lockstep.tools.roles.RoleDescription;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static io.lockstep.tools.roles.ProcessRole.BRIDGE;
import static io.lockstep.tools.roles.ProcessRole.FEED;
import static io.lockstep.tools.roles.ProcessRole.GATEWAY;
import static io.lockstep.tools.roles.ProcessRole.NODE;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * The settings that the package, Compose and Helm ship are rendered from {@link RoleDescription}, and their JVM
 * options from {@link JvmDescription}. Run this test with {@code -Dmanual.tables=write} after a change of either.
 */
class ShippedSettingsTest
{
    private static final Path DEPLOY = ManualTable.find(Path.of("deploy/compose")).getParent();
    private static final List<ProcessRole> HELM_ROLES = List.of(NODE, GATEWAY, FEED, BRIDGE);
    /** Defaults of the processes. Released files have these lines, and an operator's script may edit them in place. */
    private static final Map<ProcessRole, List<String>> DEFAULTS_IN_FILES = Map.of(
        NODE, List.of("idle=backoff"),
        BRIDGE, List.of(
        "cql.keyspace=trading", "kafka.batch.interval.ms=0", "cql.batch.interval.ms=0", "cql.trades.interval.ms=20"));
    /** Comments for the operator, by the key that they precede. */
    private static final Map<String, String> NOTES = Map.ofEntries(
        Map.entry("node.id", "Each node has its own."),
        Map.entry("cluster.egress.host", "The address at which the nodes reach this process."),
        Map.entry("events.archive.dir", "The event archive, see docs/operating/archive.md."),
        Map.entry("operations.key.file", "A CASHIER's key, for the deposits and withdrawals of balance.operations."),
        Map.entry("operations.processes", "The processes that the /operations page polls."),
        Map.entry("api.keys.file", "The gateway edits it. Every gateway needs its line sealing.keys."),
        Map.entry("api.keys.import", "On every gateway but the first, which imports the file's API keys."),
        Map.entry("feed.status", "The feeds, see docs/operating/feed.md."),
        Map.entry("feed.host", "UDP subscribers are not authenticated, see docs/operating/feed.md."),
        Map.entry("fix.order.entry.port", "FIX, see docs/operating/gateway.md."),
        Map.entry("cql.keyspace.options", "The bridge omits this option if the store rejects it."),
        Map.entry("cql.sync.ms", "The store's commitlog_sync_period, or longer."),
        Map.entry("cql.batch.partitions", "See docs/reference/tables.md#batches."),
        Map.entry("fence.payouts", "Withdrawals wait for this standby, see docs/operating/payouts.md."),
        Map.entry("genesis.chain.id", "With it the gateway starts a new exchange itself."),
        Map.entry("reply.ports", "The UDP ports on which the nodes answer, in place of ephemeral ones."),
        Map.entry("datagram.bytes", "Through WireGuard, on every machine."));

    @ParameterizedTest
    @EnumSource(ProcessRole.class)
    void shouldShipTheDescriptionInThePackage(final ProcessRole role) throws IOException
    {
        final Map<String, String> active = RoleDescription.settings(new Debian(false), role, 0);
        final Map<String, String> all =
            RoleDescription.settings(new Debian(true), role, GATEWAY == role ? 1 : 0);
        if (GATEWAY == role)
        {
            // A gateway that is installed by hand reads no history from the store until the operator names it.
            active.remove("cql.contact");
            all.put("fix.host", Placement.EVERY_INTERFACE);
            all.put("genesis.chain.id", "");
        }
        all.putAll(SetUpDefaults.IMPLIED.settingsOf(role.word()));
        active.putAll(SetUpDefaults.IMPLIED.settingsOf(role.word()));
        active.keySet().removeIf((key) -> key.startsWith("fix."));
        all.put("reply.ports", ReplyPorts.STANDARD.toString());
        all.put("datagram.bytes", "1376");
        assertFile("package/installers/src/deb/etc/" + role.word(), role, active, all);
    }

    @ParameterizedTest
    @CsvSource({
        "node0, NODE, 0", "node1, NODE, 1", "node2, NODE, 2", "gateway, GATEWAY, 0", "gateway2, GATEWAY, 1",
        "bridge, BRIDGE, 0", "feed-a, FEED, 0", "feed-b, FEED, 1"})
    void shouldShipTheDescriptionForCompose(final String name, final ProcessRole role, final int index)
        throws IOException
    {
        final Map<String, String> all = RoleDescription.settings(new Compose(true), role, index);
        all.putAll(SetUpDefaults.IMPLIED.settingsOf(role.word()).subMap("fix.", "fix/"));
        assertFile(
            "compose/config/" + name, role, RoleDescription.settings(new Compose(false), role, index), all);
    }

    /** Settings that are not active are examples, in comments. */
    private static void assertFile(
        final String name, final ProcessRole role, final Map<String, String> active, final Map<String, String> all)
        throws IOException
    {
        if (NODE == role)
        {
            all.put("events.keep.days", "7");
        }
        for (final String line : DEFAULTS_IN_FILES.getOrDefault(role, List.of()))
        {
            final String[] setting = line.split("=");
            active.putIfAbsent(setting[0], setting[1]);
            all.putIfAbsent(setting[0], setting[1]);
        }
        final StringBuilder text = new StringBuilder("# docs/reference/configuration.md lists the keys.\n");
        all.forEach((key, value) ->
            text.append(note("", key)).append(active.containsKey(key) ? "" : "#").append(key + "=" + value + "\n"));
        ManualTable.assertHolds(DEPLOY.resolve(name + ".properties"), text.toString());
    }

    private static String note(final String indent, final String key)
    {
        return NOTES.containsKey(key) ? indent + "# " + NOTES.get(key) + "\n" : "";
    }

    /** The chart fills in what follows from the placement. Its start.sh adds what differs between a role's pods. */
    @Test
    void shouldShipThePlacedSettingsInTheChart() throws IOException
    {
        final Path file = DEPLOY.resolve("helm/lockstep/templates/settings.yaml");
        String text = Files.readString(file);
        for (final ProcessRole role : HELM_ROLES)
        {
            final Map<String, String> plain = RoleDescription.placed(new Helm(false), role, 0);
            final StringBuilder lines = new StringBuilder();
            RoleDescription.placed(new Helm(true), role, 0).forEach((key, value) ->
            {
                final String line = "node.id".equals(key) ? "" : "    " + key + "=" + value + "\n";
                final String option = key.startsWith("feed.") ? "(.Values.feed).replicas" : ".Values.eventArchive";
                lines.append(
                    plain.containsKey(key) ? line : "    {{- if " + option + " }}\n" + line + "    {{- end }}\n");
            });
            text = replace(
                text, "(\n  " + role.word() + "\\.properties: \\|\n).*?(    \\{\\{- include \"lockstep.set)", lines);
        }
        ManualTable.assertHolds(file, text);
    }

    /** The stores and the tuning are values, so that an operator can change them. */
    @Test
    void shouldShipTheOtherSettingsAsTheChartsValues() throws IOException
    {
        final Path file = DEPLOY.resolve("helm/lockstep/values.yaml");
        String text = Files.readString(file);
        for (final ProcessRole role : HELM_ROLES)
        {
            final Map<String, String> values = RoleDescription.stores(new Helm(false).stores(), role);
            values.putAll(RoleDescription.tuning(role));
            final StringBuilder lines = new StringBuilder(values.isEmpty() ? " {}\n" : "\n");
            values.forEach((key, value) -> lines.append(note("    ", key))
                .append("    " + key + ": " + (value.contains("{") ? '"' + value + '"' : value) + "\n"));
            text = replace(text, "(\n" + role.word() + ":\n.*?\n  settings:)[^\n]*\n(?:    [^\n]*\n)*()", lines);
        }
        ManualTable.assertHolds(file, text);
    }

    @Test
    void shouldShipTheJvmOptionsInTheScripts() throws IOException
    {
        final StringBuilder lines = new StringBuilder("common=(\n");
        Stream.of(JvmDescription.BASICS, JvmDescription.LOCALE, JvmDescription.PROPERTIES, JvmDescription.OPENS)
            .forEach((options) -> lines.append("  " + String.join(" ", options).replace(" --", "\n  --") + "\n"));
        lines.append(")\ncase \"$1\" in\n");
        for (final ProcessRole role : ProcessRole.values())
        {
            final JvmDescription jvm = JvmDescription.of(role);
            lines.append("  %s) heap=\"%s\" options=(%s) ;;\n".formatted(role.word(),
                null == jvm.heapVariable() ? jvm.maxHeap() : "${" + jvm.heapVariable() + ":-" + jvm.maxHeap() + "}",
                String.join(" ", jvm.options()).replace(" -XX:", "\n    -XX:")));
        }
        lines.append("esac\ngateway_min_mib=%d gateway_large_mib=%d gateway_small=(%s)\ngateway_large=(%s)\n".formatted(
            JvmDescription.GATEWAY_MIN_HEAP_MIB, JvmDescription.GATEWAY_LARGE_HEAP_MIB,
            String.join(" ", JvmDescription.GATEWAY_SMALL_HEAP), String.join(" ", JvmDescription.GATEWAY_LARGE_HEAP)));
        assertPart("package/src/dist/bin/run", "(# Rendered from JvmDescription.\n).*?(# End of)", lines);
        assertPart("java.sh", "(\nquiet=\\()[^)]*()", String.join(" ", JvmDescription.QUIET));
    }

    @ParameterizedTest
    @CsvSource({"NODE, docker-compose.yml", "GATEWAY, docker-compose.yml", "FEED, feed.yml"})
    void shouldShipTheDefaultHeaps(final ProcessRole role, final String composeFile) throws IOException
    {
        final JvmDescription jvm = JvmDescription.of(role);
        assertPart("package/installers/src/deb/etc/default", "(#" + jvm.heapVariable() + "=)\\w+()", jvm.maxHeap());
        assertPart("compose/" + composeFile, "(" + jvm.heapVariable() + ":-)\\w+()", jvm.maxHeap());
        assertPart("helm/lockstep/values.yaml", "(\n" + role.word() + ":\n.*?  heap: )\\w+()", jvm.maxHeap());
        if (GATEWAY == role)
        {
            assertPart("helm/lockstep/templates/_pod.tpl", "(GATEWAY_HEAP[^\n]*default \")\\w+()", jvm.maxHeap());
        }
    }

    private static void assertPart(final String name, final String pattern, final CharSequence text) throws IOException
    {
        ManualTable.assertHolds(DEPLOY.resolve(name), replace(Files.readString(DEPLOY.resolve(name)), pattern, text));
    }

    /** Replaces what lies between the two groups of a pattern. */
    private static String replace(final String text, final String pattern, final CharSequence lines)
    {
        final Matcher matcher = Pattern.compile(pattern, Pattern.DOTALL).matcher(text);
        assertTrue(matcher.find(), pattern);
        return text.substring(0, matcher.end(1)) + lines + text.substring(matcher.start(2));
    }
}
