package io.lockstep.deploy.command;

import io.lockstep.deploy.hosts.ClusterDeployment;
import io.lockstep.deploy.hosts.ClusterPoller;
import io.lockstep.deploy.hosts.ClusterProcess;
import io.lockstep.deploy.hosts.Deployment;
import io.lockstep.deploy.hosts.HostDeployment;
import io.lockstep.deploy.parts.probe.SystemStatus;
import io.lockstep.deploy.process.Foreground;
import io.lockstep.deploy.process.LauncherScript;
import io.lockstep.deploy.process.ShellQuoter;
import io.lockstep.status.BridgeStatus;
import picocli.CommandLine;
import picocli.CommandLine.ExecutionException;
import picocli.CommandLine.IExecutionStrategy;
import picocli.CommandLine.ParseResult;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Executes commands, and routes those annotated with {@link RunsOnHost} to the right host. Given a cluster's directory,
 * it reruns the command on that host without {@code --dir}. On a host, it rejects a command that belongs on another
 * host. Stateless.
 */
public final class HostRouter implements IExecutionStrategy
{
    private static final String DIR = "--dir";
    /** These options name the files of a process on this machine, so a command that has one needs no routing. */
    private static final List<String> EXPLICIT = List.of("--config", "--node", "--standby");
    private static final int SSH_FAILED = 255;

    private final ToIntFunction<List<String>> runner;

    public HostRouter()
    {
        this((command) -> Foreground.attached(command.get(0), command));
    }

    /** @param runner runs a program on this process's input and output, and returns its exit code. */
    public HostRouter(final ToIntFunction<List<String>> runner)
    {
        this.runner = runner;
    }

    @Override
    public int execute(final ParseResult parsed)
    {
        final Integer helpExitCode = CommandLine.executeHelpRequest(parsed);
        if (null != helpExitCode)
        {
            return helpExitCode;
        }

        ParseResult last = parsed;
        while (last.hasSubcommand())
        {
            last = last.subcommand();
        }
        return tryRoute(last, parsed.expandedArgs()).orElseGet(() -> new CommandLine.RunLast().execute(parsed));
    }

    private OptionalInt tryRoute(final ParseResult command, final List<String> arguments)
    {
        try
        {
            return route(command, arguments);
        }
        catch (final RuntimeException ex)
        {
            throw new ExecutionException(command.commandSpec().commandLine(), ex.getMessage(), ex);
        }
    }

    /** Returns the exit code, or none if the command is to run in this process. */
    private OptionalInt route(final ParseResult command, final List<String> arguments)
    {
        final Object code = command.commandSpec().userObject();
        final RunsOnHost need = null == code ? null : declarationOf(code).getAnnotation(RunsOnHost.class);
        if (null == need || EXPLICIT.stream().anyMatch(command::hasMatchedOption) ||
            !(Deployment.of(InstanceOption.instanceIn(command.<Path>matchedOptionValue(DIR, null)))
            instanceof ClusterDeployment cluster))
        {
            return OptionalInt.empty();
        }

        final List<ClusterProcess> candidates = cluster.reachable(need.role(), need.reason());
        if (cluster instanceof HostDeployment host)
        {
            return need.writesData() && HostDeployment.needsServiceUser(host.dataDir(need.role())) ?
                OptionalInt.of(runner.applyAsInt(HostDeployment.asService(line(LauncherScript.program(), arguments)))) :
                OptionalInt.empty();
        }

        final List<String> remote = line("lockstep", withoutDir(arguments));
        int worstExitCode = 0;
        for (final ClusterProcess process : choose(candidates, need.choice(), command))
        {
            command.commandSpec().commandLine().getErr().println("on " + process.host() + ": " +
                remote.stream().map(ShellQuoter::of).collect(Collectors.joining(" ")));
            final int exitCode = runner.applyAsInt(cluster.onHostOf(process, remote));
            worstExitCode = Math.max(worstExitCode, SSH_FAILED == exitCode ? 1 : exitCode);
        }
        return OptionalInt.of(worstExitCode);
    }

    private static AnnotatedElement declarationOf(final Object command)
    {
        return command instanceof Method method ? method : command.getClass();
    }

    private static List<String> line(final String program, final List<String> arguments)
    {
        return Stream.concat(Stream.of(program), arguments.stream()).toList();
    }

    private static List<String> withoutDir(final List<String> arguments)
    {
        final List<String> kept = new ArrayList<>(arguments);
        final int index = IntStream.range(0, kept.size())
            .filter((i) -> DIR.equals(kept.get(i)) || kept.get(i).startsWith(DIR + "=")).findFirst().orElse(-1);
        if (index >= 0 && DIR.equals(kept.remove(index)))
        {
            kept.remove(index);
        }
        return kept;
    }

    private static List<ClusterProcess> choose(
        final List<ClusterProcess> candidates, final RunsOnHost.Choice choice, final ParseResult command)
    {
        return switch (choice)
        {
            case FIRST -> candidates.subList(0, 1);
            case READY -> first(candidates, SystemStatus.Entry::ready);
            case EACH -> candidates;
            case WRITERS -> ofShards(candidates, command, (state) -> BridgeStatus.State.STANDBY != state);
            case HALTED -> ofShards(candidates, command, BridgeStatus.State.HALTED::equals);
            case CQL_WRITER -> writer(candidates, BridgeStatus.CQL);
            case KAFKA_WRITER -> writer(candidates, BridgeStatus.KAFKA);
        };
    }

    /** Picks the active bridge. A standby bridge would keep the request until it takes over, perhaps months later. */
    private static List<ClusterProcess> writer(final List<ClusterProcess> bridges, final String sink)
    {
        return first(bridges, (bridge) -> bridge.bridge().hasAnswered() &&
            BridgeStatus.State.STANDBY != bridge.bridge().stage(sink).state());
    }

    /**
     * For each shard that the command selects, returns the first bridge at which the shard's state matches. If there is
     * none, returns the first bridge.
     */
    private static List<ClusterProcess> ofShards(
        final List<ClusterProcess> bridges, final ParseResult command, final Predicate<BridgeStatus.State> fits)
    {
        final String store = command.matchedPositional(0).originalStringValues().get(0).toLowerCase(Locale.ROOT);
        final Integer shard = command.matchedOptionValue("--shard", null);
        final List<SystemStatus.Entry> entries = ClusterPoller.poll(bridges).entries();
        final Map<String, ClusterProcess> bySink = new TreeMap<>();
        for (int i = 0; i < bridges.size(); i++)
        {
            final BridgeStatus status = entries.get(i).bridge();
            for (final String sink : status.sinksOf(store))
            {
                if ((null == shard || sink.equals(BridgeStatus.cqlShard(shard))) &&
                    fits.test(status.stage(sink).state()))
                {
                    bySink.putIfAbsent(sink, bridges.get(i));
                }
            }
        }
        return bySink.isEmpty() ? bridges.subList(0, 1) : bridges.stream().filter(bySink::containsValue).toList();
    }

    /** The first process that fits, or else the first of all. */
    private static List<ClusterProcess> first(
        final List<ClusterProcess> processes, final Predicate<SystemStatus.Entry> fits)
    {
        if (1 == processes.size())
        {
            return processes;
        }
        final List<SystemStatus.Entry> entries = ClusterPoller.poll(processes).entries();
        return List.of(processes.get(
            IntStream.range(0, entries.size()).filter((i) -> fits.test(entries.get(i))).findFirst().orElse(0)));
    }
}
