package io.lockstep.node;

import io.lockstep.node.security.Principals;
import io.lockstep.preflight.Preflight;
import io.lockstep.preflight.ProcessPlan;
import io.lockstep.settings.SettingsException;
import io.lockstep.util.Threads;
import org.agrona.concurrent.ShutdownSignalBarrier;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/** Runs a node as a process: handles arguments, logging, signals and the exit code. */
final class NodeProcess
{
    private static final int CLEAN = 0;
    private static final int FAILED = 1;
    private static final int UNUSABLE_CONFIGURATION = 2;

    private NodeProcess()
    {
    }

    static void run(final String[] args)
    {
        ProcessBootstrap.run((barrier, isStopping) -> exitCode(args, barrier, isStopping));
    }

    private static int exitCode(
        final String[] args, final ShutdownSignalBarrier barrier, final AtomicBoolean isStopping)
    {
        if (1 != args.length)
        {
            System.err.println(usage());
            return UNUSABLE_CONFIGURATION;
        }
        if ("--help".equals(args[0]) || "-h".equals(args[0]))
        {
            System.out.println(usage());
            return CLEAN;
        }
        if ("--metrics".equals(args[0]))
        {
            System.out.print(NodeMetrics.LIST.help());
            return CLEAN;
        }
        if (Preflight.isAsked(args))
        {
            return Preflight.report(args, (file) -> plan(NodeConfiguration.read(file)), System.out);
        }
        try
        {
            final NodeConfiguration configuration = NodeConfiguration.read(Path.of(args[0]));
            QuarantineMarker.check(configuration.dataDir());
            Preflight.atStart(plan(configuration), NodeLog.LOG::info, NodeLog.LOG::warn);
            ExchangeNode.warmUp(configuration);
            try (NodeStorage storage = new NodeStorage(configuration))
            {
                return ElectionJoinGate.pass(configuration, storage, isStopping::get) ?
                    runNode(configuration, storage, barrier) : CLEAN;
            }
        }
        catch (final SettingsException ex)
        {
            System.err.println(ex.getMessage());
            return UNUSABLE_CONFIGURATION;
        }
        catch (final RuntimeException ex)
        {
            NodeLog.LOG.error("node failed to start", ex);
            return FAILED;
        }
    }

    private static ProcessPlan plan(final NodeConfiguration node)
    {
        return new ProcessPlan(
            ProcessPlan.Role.NODE, "cluster.members", node.self().host(),
            node.members().stream().filter((member) -> member != node.self())
            .map((member) -> ProcessPlan.Node.ofMember(member.host(), member.basePort(), false)).toList(),
            node.udp(), Path.of(node.aeronDirectoryName()), List.of(Principals.keyFile(node.principalsFile())),
            MemoryEstimator.warnings());
    }

    private static String usage()
    {
        return "Usage: ExchangeNode CONFIG.properties\n" +
            "       ExchangeNode --metrics    lists the metrics and their meaning\n" +
            "       ExchangeNode --preflight=CONFIG.properties    checks this host and its paths to the nodes\n" +
            "Runs one node of the exchange until SIGTERM.\n\n" +
            "Keys of CONFIG.properties:\n\n" + NodeConfiguration.KEYS.help();
    }

    private static int runNode(
        final NodeConfiguration configuration, final NodeStorage storage, final ShutdownSignalBarrier barrier)
    {
        try (ExchangeNode node = ExchangeNode.launch(configuration, storage))
        {
            NodeLog.LOG.info("node {} is running, http port {}", configuration.nodeId(), node.httpPort());
            Threads.daemon("failure-relay", () -> relayFailure(node, barrier)).start();
            barrier.await();
            NodeLog.LOG.info("node {} is stopping, failed={}", configuration.nodeId(), node.hasFailed());
            return node.hasFailed() ? FAILED : CLEAN;
        }
    }

    private static void relayFailure(final ExchangeNode node, final ShutdownSignalBarrier barrier)
    {
        try
        {
            node.awaitFailure();
            barrier.signal();
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
        }
    }
}
