package io.lockstep.deploy.chaos.topology;

import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.parts.TextFile;
import io.lockstep.deploy.process.LauncherScript;
import io.lockstep.deploy.process.ShellQuoter;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Runs the launcher with the directory of the installed cluster. A script stands in for ssh, so that the hosts need no
 * ssh server. The script refers to each host's running systemd process, so this object is invalid after a host reboots.
 */
final class OperatorMachine
{
    private final Path exchange;
    private final Path scratch;
    private final CommandRunner commands;

    /** @param instance holds the logs. */
    OperatorMachine(final InstalledTopology topology, final Instance instance)
    {
        exchange = topology.exchangeDir().toAbsolutePath();
        scratch = exchange.resolveSibling("operator");
        commands = new CommandRunner(instance.log("operator"));

        // The last two arguments of ssh are the host and the command.
        final StringBuilder script = new StringBuilder("#!/bin/sh\nwhile [ $# -gt 2 ]; do shift; done\ncase $1 in\n");
        InstalledProcess.ALL.stream().map((process) -> topology.host(process.name())).distinct().forEach((host) ->
            script.append(host.name()).append(") exec ").append(host.inside("eval \"$0\"").stream()
            .map(ShellQuoter::of).collect(Collectors.joining(" "))).append(" \"$2\";;\n"));
        TextFile.write(scratch.resolve("ssh"), script + "esac\nexit 255\n");
        commands.run("chmod", "700", scratch.resolve("ssh").toString());
    }

    /** The shell's words for a command of the launcher. */
    String typed(final String command)
    {
        return ShellQuoter.of(Path.of(LauncherScript.program()).toAbsolutePath().toString()) + " " + command +
            " --dir " + ShellQuoter.of(exchange.toString());
    }

    /** Runs a command of the launcher, which must succeed. */
    void run(final String command)
    {
        commands.run(shell(typed(command)));
    }

    /** The output of a shell script, whatever its exit code. */
    List<String> output(final String script)
    {
        return commands.output("command", shell(script));
    }

    private List<String> shell(final String script)
    {
        return List.of("env", "-C", scratch.toString(), "LOCKSTEP_SSH=./ssh", "sh", "-c", script);
    }
}
