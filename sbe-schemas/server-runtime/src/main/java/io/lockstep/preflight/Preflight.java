package io.lockstep.preflight;

import io.lockstep.settings.SettingsException;
import io.lockstep.util.Threads;

import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

import static io.lockstep.preflight.CheckResult.Level.FAILED;
import static io.lockstep.preflight.CheckResult.Level.FATAL;
import static io.lockstep.preflight.CheckResult.Level.NOT_CHECKED;
import static io.lockstep.preflight.CheckResult.Level.OK;
import static io.lockstep.preflight.CheckResult.Level.WARNING;

/** Runs the checks for one process: all at once for an operator, or beside the process as it starts. */
public final class Preflight
{
    /**
     * The option and its file form one argument, so that it passes through the package's {@code bin/run} like a file
     * name.
     */
    public static final String OPTION = "--preflight=";
    public static final int EXIT_FAILED = 2;

    private static final int PROBE_TIMEOUT_MS = 2_000;
    private static final long FIRST_RETRY_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long LONGEST_RETRY_NS = TimeUnit.MINUTES.toNanos(1);

    /** Compares a process's files of keys with the state of the running cluster. */
    @FunctionalInterface
    public interface KeyComparison
    {
        /**
         * Returns what it has found to be in order, or null if there is nothing to compare.
         *
         * @param isClusterUp whether a node has accepted the process's key.
         * @throws IllegalArgumentException if the process would not start.
         * @throws IllegalStateException if the cluster's state cannot be read.
         */
        String run(Path configurationFile, boolean isClusterUp) throws IOException;
    }

    private Preflight()
    {
    }

    /** Whether a process's arguments ask for {@link #report} instead of a start. */
    public static boolean isAsked(final String[] args)
    {
        return 1 == args.length && args[0].startsWith(OPTION);
    }

    /**
     * Prints every finding, and returns the exit code.
     *
     * @param args for which {@link #isAsked} holds.
     * @param planner reads a configuration file, and throws an unchecked exception if it is invalid.
     */
    public static int report(final String[] args, final Function<Path, ProcessPlan> planner, final PrintStream out)
    {
        return report(args, planner, (file, isClusterUp) -> null, out);
    }

    /** As {@link #report(String[], Function, PrintStream)}. The comparison runs last, unless a check has failed. */
    public static int report(
        final String[] args,
        final Function<Path, ProcessPlan> planner,
        final KeyComparison comparison,
        final PrintStream out)
    {
        final ProcessPlan plan;
        try
        {
            plan = planner.apply(Path.of(args[0].substring(OPTION.length())));
        }
        catch (final RuntimeException ex)
        {
            String.valueOf(ex.getMessage()).lines().forEach((line) -> out.println(FAILED.of("configuration", line)));
            return EXIT_FAILED;
        }
        final List<CheckResult> findings = checkHost(plan);
        final List<CheckResult> ofNodes = new ArrayList<>();
        plan.nodes().stream().map((node) -> inBackground(() -> checkNode(plan, node))).toList()
            .forEach((check) -> ofNodes.addAll(check.join()));
        findings.addAll(ofNodes);
        if (findings.stream().noneMatch((finding) -> finding.isAtLeast(FAILED)))
        {
            findings.addAll(compare(comparison, Path.of(args[0].substring(OPTION.length())), ofNodes));
        }
        findings.forEach(out::println);
        return findings.stream().anyMatch((finding) -> finding.isAtLeast(FAILED)) ? EXIT_FAILED : 0;
    }

    private static List<CheckResult> compare(
        final KeyComparison comparison, final Path file, final List<CheckResult> ofNodes)
    {
        final boolean isClusterUp =
            ofNodes.stream().anyMatch((finding) -> OK == finding.level() && KeyCheck.TOPIC.equals(finding.topic()));
        try
        {
            final String text = comparison.run(file, isClusterUp);
            return null == text ? List.of() : List.of(OK.of(KeyCheck.TOPIC, text));
        }
        catch (final IllegalArgumentException | IOException ex)
        {
            return List.of(FAILED.of(KeyCheck.TOPIC,
                "the process would exit at its start: " + String.valueOf(ex.getMessage()).replace('\n', ' ')));
        }
        catch (final IllegalStateException ex)
        {
            return List.of(NOT_CHECKED.of(KeyCheck.TOPIC, ex.getMessage()));
        }
    }

    /**
     * Checks the host, and returns. Each node on another address than loopback is checked in the background, again and
     * again until it passes: the first node of a cluster starts when no peer can answer.
     *
     * @param info gets what was not checked, and what has passed.
     * @throws SettingsException if the process cannot work on this host.
     */
    public static void atStart(final ProcessPlan plan, final Consumer<String> info, final Consumer<String> warning)
    {
        for (final CheckResult finding : checkHost(plan))
        {
            if (finding.isAtLeast(FATAL))
            {
                throw new SettingsException(finding.text());
            }
            if (finding.isAtLeast(WARNING))
            {
                warning.accept("preflight: " + finding);
            }
        }
        plan.nodes().forEach((node) -> startThread(() -> watch(plan, node, info, warning)));
    }

    private static void watch(
        final ProcessPlan plan, final ProcessPlan.Node node, final Consumer<String> info,
        final Consumer<String> warning)
    {
        final Set<CheckResult> logged = new HashSet<>();
        List<CheckResult> previous = List.of();
        for (long retryNs = FIRST_RETRY_NS; !isOnLoopback(node); retryNs = Math.min(2 * retryNs, LONGEST_RETRY_NS))
        {
            final List<CheckResult> open = checkNode(plan, node).stream()
                .filter((finding) -> finding.isAtLeast(NOT_CHECKED)).toList();
            if (open.isEmpty())
            {
                info.accept("preflight: ok: all checks with " + node.archive() + " have passed");
                return;
            }
            // Report a finding only if it occurs twice in a row, because a busy or restarting node can miss one probe.
            open.stream().filter(previous::contains).filter(logged::add).forEach((finding) ->
                (finding.isAtLeast(WARNING) ? warning : info).accept("preflight: " + finding));
            previous = open;
            LockSupport.parkNanos(retryNs);
        }
    }

    private static boolean isOnLoopback(final ProcessPlan.Node node)
    {
        final InetAddress address = NameCheck.resolve(node.archive().host());
        return null != address && address.isLoopbackAddress();
    }

    private static List<CheckResult> checkHost(final ProcessPlan plan)
    {
        final List<CheckResult> findings = new ArrayList<>(List.of(NameCheck.check(plan)));
        findings.addAll(MemoryCheck.check(plan));
        plan.keys().forEach((key) -> findings.add(KeyCheck.of(key).finding()));
        return findings;
    }

    private static List<CheckResult> checkNode(final ProcessPlan plan, final ProcessPlan.Node node)
    {
        final List<KeyCheck> logons = OK != NameCheck.check(plan).level() ? List.of() :
            plan.keys().stream().map(KeyCheck::of).filter((key) -> null != key.credentials()).toList();
        return NodeCheck.check(plan, node, logons, PROBE_TIMEOUT_MS);
    }

    static <T> CompletableFuture<T> inBackground(final Supplier<T> task)
    {
        return CompletableFuture.supplyAsync(task, Preflight::startThread);
    }

    private static void startThread(final Runnable task)
    {
        Threads.daemon("preflight", task).start();
    }
}
