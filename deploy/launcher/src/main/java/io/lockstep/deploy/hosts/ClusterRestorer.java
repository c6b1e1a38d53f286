package io.lockstep.deploy.hosts;

import io.lockstep.deploy.hosts.RestoreProcedure.Goal;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.Progress;
import io.lockstep.deploy.process.UsageFailure;
import io.lockstep.restore.LogPoint;
import io.lockstep.restore.PreparedBackup;
import io.lockstep.util.Threads;
import io.lockstep.util.UncheckedIo;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Restores a cluster from the operator's machine: it has one host prepare the backup, copies that to the hosts which
 * need it, and runs each host's {@link RestoreProcedure}. The hosts keep all progress, so a repeated call resumes.
 * Not thread-safe.
 */
public final class ClusterRestorer
{
    /** Names a {@link Goal}. With it, a host's command ends when its standard input does. */
    public static final String UNTIL = "--until";

    private static final String PREPARED_TAG = "lockstep-prepared ";
    /** The exit code for a host that lacks the folder. Neither ssh nor sudo uses this code. */
    private static final int NO_FOLDER = 10;

    /** One process stands for each host. */
    private final Map<String, ClusterProcess> hosts = new LinkedHashMap<>();
    private final List<String> receivers = new ArrayList<>();
    private final List<ClusterProcess> bridges;
    private final BiFunction<ClusterProcess, List<String>, List<String>> onHost;
    private final Progress progress;

    /**
     * What the operator has typed. The paths are those of the hosts.
     *
     * @param host has the folder; null if only one does.
     * @param before null to keep the whole log.
     * @param oldData on the first bridge's host.
     */
    public record Request(Path folder, String host, LogPoint before, List<Path> oldData)
    {
    }

    /** @param exitCode {@link RestoreProcedure#OPEN} or 0. */
    public record Result(String id, int exitCode)
    {
    }

    private record Preparation(String id, String folder)
    {
    }

    /**
     * @param leftOut the hosts that are down.
     * @param onHost see {@link ClusterDeployment#onHostOf}.
     */
    public ClusterRestorer(
        final List<ClusterProcess> processes,
        final List<String> leftOut,
        final BiFunction<ClusterProcess, List<String>, List<String>> onHost,
        final Progress progress)
    {
        this.onHost = onHost;
        this.progress = progress;
        processes.forEach((process) -> hosts.putIfAbsent(process.host(), process));
        leftOut.forEach((host) -> requireHost("--without-host", host));
        hosts.keySet().removeAll(leftOut);
        bridges = processes.stream().filter((process) -> Role.BRIDGE == process.role()).toList();
        final List<String> nodes =
            processes.stream().filter((it) -> Role.NODE == it.role()).map(ClusterProcess::host).toList();
        if (2 * nodes.stream().filter(hosts::containsKey).count() <= nodes.size() ||
            leftOut.stream().anyMatch(this::isRecorder))
        {
            throw new UsageFailure("--without-host: must leave the first bridge and a majority of the nodes, but " +
                "names " + String.join(", ", leftOut));
        }
        hosts.keySet().stream().filter((host) -> nodes.contains(host) || isRecorder(host)).forEach(receivers::add);
    }

    /** The line with which a host reports that it has reached {@link Goal#PREPARED}. */
    public static String report(final PreparedBackup prepared)
    {
        return PREPARED_TAG + prepared.manifest().id() + " " + prepared.folder();
    }

    public boolean hasFurtherBridges()
    {
        return bridges.size() > 1;
    }

    /** No host begins its steps before all have answered, and have their copy. */
    public Result restore(final Request request, final Goal goal)
    {
        final String source = findSource(request);
        final List<String> preparing = restoreCommand(source, request.folder().toString(), Goal.PREPARED, request);
        if (null != request.before())
        {
            preparing.add("--before=" + request.before());
        }
        final HostCommand first = new HostCommand(source, preparing, null);
        awaitAll(List.of(first));
        final Preparation prepared = first.preparation();

        final List<String> archive = onHost.apply(
            hosts.get(source), List.of("tar", "-C", prepared.folder, "-Sc", "."));
        final List<HostCommand> copies = receivers.stream().filter((host) -> !host.equals(source))
            .map((host) -> new HostCommand(host, restoreCommand(host, "-", Goal.PREPARED, request), archive)).toList();
        progress.say("copying restore " + prepared.id + " from " + source + " to the other nodes and the first bridge");
        awaitAll(copies);

        final Map<String, String> folders = new HashMap<>(Map.of(source, prepared.folder));
        copies.forEach((copy) -> folders.put(copy.host, copy.preparation().folder));
        return runSteps(prepared.id, folders, goal, request);
    }

    /** Takes the steps that are left once the nodes and the first bridge are restored. */
    public Result resume(final String id, final Goal goal)
    {
        // Skip the first bridge's host. It would apply its open corrections again, which needs a closed exchange.
        hosts.keySet().removeIf(this::isRecorder);
        probe(Path.of("/"));
        return runSteps(id, Map.of(), goal, new Request(null, null, null, List.of()));
    }

    private Result runSteps(final String id, final Map<String, String> folders, final Goal goal, final Request request)
    {
        return new Result(id, awaitAll(hosts.keySet().stream().map((host) -> new HostCommand(
            host, restoreCommand(host, folders.getOrDefault(host, "--id=" + id), goal, request), null)).toList()));
    }

    private List<String> restoreCommand(final String host, final String what, final Goal goal, final Request request)
    {
        final List<String> command = new ArrayList<>(List.of("lockstep", "restore", what, UNTIL + "=" + goal));
        if (isRecorder(host))
        {
            request.oldData().forEach((dir) -> command.add("--old-data=" + dir));
        }
        return command;
    }

    private boolean isRecorder(final String host)
    {
        return !bridges.isEmpty() && bridges.get(0).host().equals(host);
    }

    private String findSource(final Request request)
    {
        // Any host can fetch from an S3 store.
        final boolean isRemote = request.folder().startsWith("s3:");
        final Path folder = isRemote ? Path.of("/") : request.folder();
        Stream.concat(Stream.of(folder), request.oldData().stream()).filter((path) -> !path.isAbsolute())
            .findFirst().ifPresent((path) ->
            {
                throw new UsageFailure("with the --dir of a cluster, a folder must be an absolute path on a host, " +
                    "not " + path);
            });
        if (null != request.host())
        {
            requireHost("--host", request.host());
        }
        final List<String> found = probe(folder).stream()
            .filter((host) -> null == request.host() || host.equals(request.host())).toList();
        if (found.isEmpty())
        {
            throw new UsageFailure("FOLDER: " + request.folder() + " is not a directory on " +
                (null == request.host() ? "any host; copy the backup to one" : request.host()));
        }
        if (found.size() > 1)
        {
            throw new UsageFailure(isRemote ? "--host: is missing; name the host that has the keys of the S3 store" :
                "--host: is missing, and " + request.folder() + " is on " + String.join(", ", found));
        }
        return found.get(0);
    }

    private void requireHost(final String option, final String host)
    {
        if (!hosts.containsKey(host))
        {
            throw new UsageFailure(option + ": must be one of " + String.join(", ", hosts.keySet()) + ", not " + host);
        }
    }

    /** Returns the hosts that have the folder. It asks one at a time, because ssh may prompt. */
    private List<String> probe(final Path folder)
    {
        final List<String> found = new ArrayList<>();
        for (final String host : hosts.keySet())
        {
            final int exitCode = new HostCommand(host,
                List.of("sh", "-c", "test -d \"$0\" || exit " + NO_FOLDER, folder.toString()), null).exitCode.join();
            if (0 == exitCode)
            {
                found.add(host);
            }
            else if (NO_FOLDER != exitCode)
            {
                throw new CommandFailure("cannot run a command as root on " + host + ", and nothing has changed. If " +
                    "it is down, keep it away from the nodes, and add: --without-host " + host);
            }
        }
        return found;
    }

    /** The hosts wait for each other, so the first failure ends all. Returns the highest exit code. */
    private static int awaitAll(final List<HostCommand> commands)
    {
        final CompletableFuture<HostCommand> firstFailed = new CompletableFuture<>();
        CompletableFuture.allOf(commands.stream().map((command) -> command.exitCode.thenAccept((code) ->
        {
            if (0 != code && RestoreProcedure.OPEN != code && firstFailed.complete(command))
            {
                commands.forEach(HostCommand::hangUp);
            }
        })).toArray(CompletableFuture<?>[]::new)).join();
        if (firstFailed.isDone())
        {
            throw new CommandFailure("the restore has failed on " + firstFailed.join().host +
                "; remove the cause, and run this command again");
        }
        return commands.stream().mapToInt((command) -> command.exitCode.join()).max().orElse(0);
    }

    /** A command that runs on a host. Its standard input stays open until it is to end, or this process does. */
    private final class HostCommand
    {
        private final String host;
        private final List<Process> pipeline;
        private final CompletableFuture<Integer> exitCode;
        private String report;

        /** @param feeder a command line whose output is this command's input; null for none. */
        HostCommand(final String host, final List<String> command, final List<String> feeder)
        {
            this.host = host;
            final List<ProcessBuilder> builders = new ArrayList<>();
            if (null != feeder)
            {
                builders.add(new ProcessBuilder(feeder).redirectError(ProcessBuilder.Redirect.INHERIT));
            }
            builders.add(new ProcessBuilder(onHost.apply(hosts.get(host), command)).redirectErrorStream(true));
            pipeline = UncheckedIo.get(() -> ProcessBuilder.startPipeline(builders));
            exitCode = CompletableFuture.supplyAsync(this::follow, (task) -> Threads.daemon(host, task).start());
        }

        private int follow()
        {
            final Process last = pipeline.getLast();
            last.inputReader(UTF_8).lines().forEach((line) ->
            {
                if (line.startsWith(PREPARED_TAG))
                {
                    report = line;
                }
                else
                {
                    progress.say(host + ": " + line.replaceFirst("^\\[ *[\\d.]+s] ", ""));
                }
            });
            final int own = last.onExit().join().exitValue();
            if (0 != own)
            {
                pipeline.forEach(Process::destroy);
                return own;
            }
            return 0 == pipeline.get(0).onExit().join().exitValue() ? 0 : 1;
        }

        void hangUp()
        {
            UncheckedIo.run(() -> pipeline.get(0).getOutputStream().close());
        }

        /** Call it after the command's end. */
        Preparation preparation()
        {
            if (null == report)
            {
                throw new CommandFailure(host + " has not reported a prepared backup");
            }
            final String[] words = report.split(" ", 3);
            return new Preparation(words[1], words[2]);
        }
    }
}
