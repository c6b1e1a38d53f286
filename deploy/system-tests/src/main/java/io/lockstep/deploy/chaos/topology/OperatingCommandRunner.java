package io.lockstep.deploy.chaos.topology;

import io.lockstep.deploy.chaos.topology.OperatingCommands.Step;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.process.Progress;
import io.lockstep.util.UncheckedIo;

import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs the {@link OperatingCommands} twice: on the hosts, and with the directory of the cluster.
 * Not thread-safe.
 */
public final class OperatingCommandRunner
{
    private static final String MANUAL = "/usr/share/lockstep/docs/";
    private static final int LINES_SHOWN = 40;
    private static final String EXIT = "exit code ";

    private final InstalledTopology topology;
    private final Progress progress;
    private final OperatorMachine operator;
    private final List<String> failures = new ArrayList<>();

    /** @param instance holds the hosts' files, and the logs. */
    public OperatingCommandRunner(final InstalledTopology topology, final Instance instance, final Progress progress)
    {
        this.topology = topology;
        this.progress = progress;
        operator = new OperatorMachine(topology, instance);
    }

    /** Returns false if a command has failed, or if the manual names one that has no step. */
    public boolean run()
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

        for (final Step step : OperatingCommands.steps())
        {
            check(step.withDir(), "with --dir", operator.output(reportingExit(operator.typed(step.command()))));
        }
        progress.say(!failures.isEmpty() ? "FAIL " + failures.size() + " operating commands: " + failures :
            OperatingCommands.steps().size() + " operating commands work on the hosts and with --dir, in " +
            (progress.elapsedMs() - beginMs) / 1_000 + " s");
        return failures.isEmpty();
    }

    private List<String> onHost(final String process, final String command)
    {
        return topology.host(process).output("command", reportingExit("lockstep " + command));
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
            lines.subList(Math.max(0, lines.size() - LINES_SHOWN), lines.size())
                .forEach((line) -> progress.say("    " + line));
        }
    }

    private void fail(final String what)
    {
        failures.add(what);
        progress.say("FAIL " + what);
    }
}
