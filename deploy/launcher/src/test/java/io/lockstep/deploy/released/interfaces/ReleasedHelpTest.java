package io.lockstep.deploy.released.interfaces;

import io.lockstep.deploy.Lockstep;
import io.lockstep.deploy.parts.SourceTree;
import java.io.File;
import java.io.IOException;
import java.io.Reader;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Scripts and configuration files that were written for a release go on working: every command, option and key is still
 * there, with its default.
 */
@Tag("system")
class ReleasedHelpTest
{
    /** Their help comes from the program that they run. */
    private static final Pattern WITH_HELP_OF_ANOTHER = Pattern.compile("load|replay|bench-.*");
    /** Defaults that were changed on purpose. A file that names the old value keeps it. */
    private static final Set<String> CHANGED_DEFAULTS =
        Set.of("idle is park by default", "snapshot.mode is pause by default");
    private static final Map<String, List<String>> PROCESSES = Map.of(
        "ExchangeNode", List.of("cluster-node", "io.lockstep.node.ExchangeNode"),
        "GatewayServer", List.of("client-gateway/gateway", "io.lockstep.gateway.GatewayServer"),
        "FeedServer", List.of("client-gateway/gateway", "io.lockstep.gateway.feed.FeedServer"),
        "StandbyProcess", List.of("cluster-node", "io.lockstep.node.standby.StandbyProcess"),
        "LiveMarket", List.of("client-gateway/market", "io.lockstep.market.LiveMarket"),
        "SettlementBridge", List.of("settlement-bridge", "io.lockstep.settlement.SettlementBridge"));
    /** Building the commands and starting a JVM take most of the time, and every release asks for the same help. */
    private static final CommandLine LOCKSTEP = Lockstep.commandLine();
    private static final Map<List<String>, String> OUTPUTS = new HashMap<>();

    @TempDir
    Path folder;

    static List<Path> commands() throws IOException, URISyntaxException
    {
        return released(".txt");
    }

    static List<Path> processes() throws IOException, URISyntaxException
    {
        return released(".properties");
    }

    static List<Path> metrics() throws IOException, URISyntaxException
    {
        return released(".metrics");
    }

    private static List<Path> released(final String suffix) throws IOException, URISyntaxException
    {
        final Path here = Path.of(ReleasedHelpTest.class.getResource("").toURI());
        try (Stream<Path> files = Files.walk(here))
        {
            return files.filter((file) -> file.toString().endsWith(suffix)).sorted().toList();
        }
    }

    @Test
    void shouldFindWhatWasReleased() throws IOException, URISyntaxException
    {
        int promises = 0;
        for (final Path command : commands())
        {
            promises += CommandHelp.promises(Files.readString(command)).size();
        }
        assertTrue(promises > 100, "promises: " + promises);
        assertTrue(processes().size() >= PROCESSES.size(), "processes: " + processes());
    }

    @ParameterizedTest
    @MethodSource("commands")
    void shouldKeepEveryOptionOfACommand(final Path released) throws Exception
    {
        final String command = released.getFileName().toString().replaceAll("^lockstep-?|\\.txt$", "");
        final Set<String> promises = CommandHelp.promises(Files.readString(released));
        promises.removeAll(CommandHelp.promises(help(command)));
        assertEquals(Set.of(), promises, "gone from lockstep " + command);
    }

    private String help(final String command) throws Exception
    {
        if (WITH_HELP_OF_ANOTHER.matcher(command).matches())
        {
            final List<String> arguments = new ArrayList<>(List.of(command.split("-")));
            arguments.add("--help");
            return run(System.getProperty("java.class.path"), Lockstep.class.getName(), arguments);
        }
        final CommandLine line = find(LOCKSTEP, command);
        assertNotNull(line, "gone: " + command);
        return line.getUsageMessage(CommandLine.Help.Ansi.OFF);
    }

    /** In node-kill the hyphen parts two commands. In prove-balance it is part of the name. */
    private static CommandLine find(final CommandLine parent, final String command)
    {
        if (command.isEmpty())
        {
            return parent;
        }
        for (final Map.Entry<String, CommandLine> child : parent.getSubcommands().entrySet())
        {
            final String name = child.getKey();
            final CommandLine found = command.equals(name) ? child.getValue() :
                command.startsWith(name + "-") ? find(child.getValue(), command.substring(name.length() + 1)) : null;
            if (null != found)
            {
                return found;
            }
        }
        return null;
    }

    @ParameterizedTest
    @MethodSource("processes")
    void shouldKeepEveryKeyOfAProcess(final Path released) throws Exception
    {
        final Properties keys = new Properties();
        try (Reader reader = Files.newBufferedReader(released))
        {
            keys.load(reader);
        }
        assertTrue(keys.size() > 5, "keys: " + keys);

        final String name = released.getFileName().toString().replace(".properties", "");
        final List<String> missing = ConfigurationHelp.missing(keys, runProcess(name, "--help"));
        missing.removeAll(CHANGED_DEFAULTS);
        assertEquals(List.of(), missing, "gone from " + name);
    }

    @ParameterizedTest
    @MethodSource("metrics")
    void shouldKeepEveryMetricAndItsType(final Path released) throws Exception
    {
        final List<String> metrics = new ArrayList<>(Files.readAllLines(released));
        assertTrue(metrics.size() > 5, "metrics: " + metrics);

        final String name = released.getFileName().toString().replace(".metrics", "");
        metrics.removeAll(runProcess(name, "--metrics").lines().toList());
        assertEquals(List.of(), metrics, "gone from " + name);
    }

    private String runProcess(final String name, final String option) throws Exception
    {
        final List<String> process = PROCESSES.get(name);
        final String classpath = SourceTree.find().processClasspath(process.get(0)).stream()
            .map(Path::toString).collect(Collectors.joining(File.pathSeparator));
        return run(classpath, process.get(1), List.of(option));
    }

    private String run(final String classpath, final String mainClass, final List<String> arguments) throws Exception
    {
        final Path output = folder.resolve("out");
        final List<String> command = new ArrayList<>(Arrays.asList(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1",
            "--add-opens", "java.base/jdk.internal.misc=ALL-UNNAMED", "-cp", classpath, mainClass));
        command.addAll(arguments);
        if (!OUTPUTS.containsKey(command))
        {
            new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile()).start().waitFor();
            OUTPUTS.put(command, Files.readString(output, StandardCharsets.UTF_8));
        }
        return OUTPUTS.get(command);
    }
}
