package io.lockstep.deploy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lockstep.deploy.command.BridgeOption;
import io.lockstep.settings.testing.ManualTable;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.ParseResult;

class LockstepTest
{
    /** Hand it on to the program that they run, which has options of its own. */
    private static final Set<String> WITH_HELP_OF_ANOTHER = Set.of("load", "replay");
    private static final Path PAGE = Path.of("docs", "reference", "commands.md");
    private static final int MAX_LISTED_SUBCOMMANDS = 20;

    @TestFactory
    Iterable<DynamicTest> shouldExplainEveryCommand()
    {
        return Lockstep.commandLine().getSubcommands().keySet().stream()
            .filter((name) -> !WITH_HELP_OF_ANOTHER.contains(name))
            .map((name) -> DynamicTest.dynamicTest(name, () -> explain(name)))
            .toList();
    }

    @Test
    void shouldListEachCommandOnceOnOneScreen()
    {
        final CommandLine lockstep = Lockstep.commandLine();
        final List<String> lines = lockstep.getUsageMessage().lines().toList();
        assertTrue(lines.size() <= 55, "lines: " + lines.size());
        assertEquals(List.of(), lines.stream().filter((line) -> line.length() > 80).toList());
        assertEquals(
            Stream.concat(lockstep.getSubcommands().keySet().stream(), Stream.of("test")).sorted().toList(),
            lines.stream().filter((line) -> line.matches(" {2}\\w.*")).map((line) -> line.strip().split(" ")[0])
            .sorted().toList());
    }

    @Test
    void shouldListTheCommandsInTheManual() throws IOException
    {
        final CommandLine lockstep = Lockstep.commandLine();
        final StringBuilder table = new StringBuilder("| command | does | subcommands |\n|---|---|---|\n");
        for (final String line : lockstep.getUsageMessage().lines().toList())
        {
            if (line.matches("[\\w ]+:"))
            {
                table.append("| **%s** | | |\n".formatted(line.replace(":", "")));
            }
            else if (line.matches(" {2}\\w.*"))
            {
                final String[] cells = line.strip().split(" +", 2);
                final CommandLine command = lockstep.getSubcommands().get(cells[0]);
                final Set<String> names = null == command ? Set.of() : new TreeSet<>(command.getSubcommands().keySet());
                table.append("| `%s` | %s | %s |\n".formatted(cells[0], markUp(cells[1]),
                    names.size() > MAX_LISTED_SUBCOMMANDS ? "see `" + cells[0] + " --help`" :
                    names.stream().map("`%s`"::formatted).collect(Collectors.joining(", "))));
            }
        }
        ManualTable.assertShows(PAGE, "commands", table.toString());
    }

    @Test
    void shouldListTheOptionsOfUpInTheManual() throws IOException
    {
        final String rows = Lockstep.commandLine().getSubcommands().get("up").getCommandSpec().options().stream()
            .filter((option) -> !option.usageHelp() && !option.versionHelp())
            .map((option) -> "| `%s%s` | %s |\n".formatted(option.longestName(),
                0 == option.arity().max() ? "" : (0 == option.arity().min() ? "[=%s]" : " %s")
                .formatted(option.paramLabel().replace("|", "\\|")), markUp(String.join(" ", option.description()))))
            .collect(Collectors.joining());
        ManualTable.assertShows(PAGE, "options of up", "| option | effect |\n|---|---|\n" + rows);
    }

    /** Options, patterns of keys and paths become code. */
    private static String markUp(final String help)
    {
        return help.replaceAll("--[a-z-]+|\\w+\\.\\*|\\S+/\\w+", "`$0`");
    }

    @ParameterizedTest
    @ValueSource(strings = {"export trades", "prove-liabilities", "archive check", "loss status"})
    void shouldRunTheToolsOfAnInstalledBridge(final String command)
    {
        final List<CommandLine> parsed =
            Lockstep.commandLine().parseArgs((command + " --config bridge.properties").split(" ")).asCommandLineList();

        assertEquals(List.of(Path.of("bridge.properties")),
            parsed.getLast().getMixins().values().stream().filter(BridgeOption.class::isInstance)
            .map((option) -> ((BridgeOption)option).file()).toList());
    }

    @Test
    void shouldSuggestACommandForAMisspeltOne()
    {
        final StringWriter err = new StringWriter();
        assertEquals(2, Lockstep.commandLine("stauts").setErr(new PrintWriter(err, true)).execute("stauts"));
        assertTrue(err.toString().contains("lockstep status"), err.toString());
    }

    @Test
    void shouldPassOnOptionsThatPrecedeTheNameOfABenchmark()
    {
        assertEquals(7, bench("--rounds=7 regression old").matchedOptionValue("--rounds", 0));
        assertEquals(List.of("--rounds=7", "--part", "latency"), bench("--rounds=7 core --part latency").unmatched());

        final ParseResult idle = bench("--dir core --rate=9 idle");
        assertEquals(Path.of("core"), idle.matchedOptionValue("--dir", null));
        assertEquals(List.of("--rate=9"), idle.unmatched());
    }

    @ParameterizedTest
    @ValueSource(strings = {"load keys", "load feed", "load idle", "load isolation", "bench idle"})
    void shouldTellAPresetThatNothingRuns(final String command)
    {
        final StringWriter err = new StringWriter();
        final String[] arguments = (command + " --dir target/no-such-exchange").split(" ");

        assertEquals(1, Lockstep.commandLine(arguments[0]).setErr(new PrintWriter(err, true)).execute(arguments));
        assertTrue(err.toString().contains(" running; start it with: "), err.toString());
    }

    private static ParseResult bench(final String arguments)
    {
        return Lockstep.commandLine().parseArgs(("bench " + arguments).split(" ")).subcommand().subcommand();
    }

    private static void explain(final String name)
    {
        final StringWriter out = new StringWriter();
        final CommandLine lockstep = Lockstep.commandLine(name).setOut(new PrintWriter(out, true));
        assertEquals(Set.of(name), lockstep.getSubcommands().keySet());
        assertEquals(0, lockstep.execute(name, "--help"), name);
        assertTrue(out.toString().contains("Usage: lockstep " + name), out.toString());
    }
}
