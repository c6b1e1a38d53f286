package io.lockstep.deploy.chaos.topology;

import io.lockstep.deploy.chaos.topology.OperatingCommands.Step;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.parts.TextFile;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.LauncherScript;
import io.lockstep.deploy.process.Progress;
import io.lockstep.deploy.process.ShellQuoter;
import io.lockstep.util.UncheckedIo;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Runs the {@link OperatingCommands} twice: on the hosts, and with the directory of the cluster. A script stands in for
 * ssh, so that the hosts need no server for it. Not thread-safe.
 */
public final class OperatingCommandRunner
{
    private static final String MANUAL = "/usr/share/lockstep/docs/";
    private static final String EXIT = "exit code ";

    private final InstalledTopology topology;
    private final Progress progress;
    private final Path exchange;
    private final Path scratch;
    private final CommandRunner commands;
    private final List<String> failures = new ArrayList<>();

    /** @param instance holds the hosts' files, and the logs. */
    public OperatingCommandRunner(final InstalledTopology topology, final Instance instance, final Progress progress)
    {
        this.topology = topology;
        this.progress = progress;
        exchange = topology.exchangeDir();
        scratch = exchange.resolveSibling("operator");
        commands = new CommandRunner(instance.log("operator"));
    }

    /** @throws CommandFailure at the end, if a command has failed, or if the manual names one that has no step. */
    public void run()
    {
        for (final String page : OperatingCommands.PAGES)
        {
            OperatingCommands.missingFor(UncheckedIo.get(
                () -> Files.readString(topology.host(Instance.BRIDGE).file(MANUAL + page))))
                .forEach((command) -> fail(page + " names a command that nothing runs: " + command));
        }

        final long beginMs = progress.elapsedMs();
        for (final Step step : OperatingCommands.steps())
        {
            check(step, "on " + step.process(), onHost(step.process(), step.command()));
        }
        check(new Step("", "verify", 1, "run this command on a bridge's host (bridge)"), "on a node",
            onHost(Instance.node(0), "verify"));

        writeSsh();
        for (final Step step : OperatingCommands.steps().stream().filter((it) -> !it.isOfHost()).toList())
        {
            // Only the operator's machine has the settings of both stores, and the keys to trade.
            check("smoke".equals(step.command()) ? new Step("", "smoke", 0, " in Kafka = ") : step, "with --dir",
                withDir(step.command()));
        }
        if (!failures.isEmpty())
        {
            throw new CommandFailure(failures.size() + " operating commands have failed: " + failures);
        }
        progress.say(OperatingCommands.steps().size() + " operating commands work on the hosts and with --dir, in " +
            (progress.elapsedMs() - beginMs) / 1_000 + " s");
    }

    private List<String> onHost(final String process, final String command)
    {
        return topology.host(process).output("command", reportingExit("lockstep " + command));
    }

    private List<String> withDir(final String command)
    {
        return commands.output("command", List.of("env", "-C", scratch.toString(), "LOCKSTEP_SSH=./ssh", "sh", "-c",
            reportingExit("\"$0\" " + command + " --dir \"$1\""),
            Path.of(LauncherScript.program()).toAbsolutePath().toString(), exchange.toString()));
    }

    private static String reportingExit(final String command)
    {
        return "code=0; " + command + " || code=$?; echo; echo " + EXIT + "$code";
    }

    private void check(final Step step, final String where, final List<String> lines)
    {
        if (!lines.contains(EXIT + step.exitCode()) || lines.stream().noneMatch((line) -> line.contains(step.output())))
        {
            fail("lockstep " + step.command() + " " + where);
            lines.subList(Math.max(0, lines.size() - 12), lines.size()).forEach((line) -> progress.say("    " + line));
        }
    }

    private void fail(final String what)
    {
        failures.add(what);
        progress.say("FAIL " + what);
    }

    /** The last two arguments of ssh are the host and the command. */
    private void writeSsh()
    {
        final StringBuilder script = new StringBuilder("#!/bin/sh\nwhile [ $# -gt 2 ]; do shift; done\ncase $1 in\n");
        InstalledProcess.ALL.stream().map((process) -> topology.host(process.name())).distinct().forEach((host) ->
            script.append(host.name()).append(") exec ").append(host.inside("eval \"$0\"").stream()
            .map(ShellQuoter::of).collect(Collectors.joining(" "))).append(" \"$2\";;\n"));
        TextFile.write(scratch.resolve("ssh"), script + "esac\n");
        commands.run("chmod", "700", scratch.resolve("ssh").toString());
    }
}
