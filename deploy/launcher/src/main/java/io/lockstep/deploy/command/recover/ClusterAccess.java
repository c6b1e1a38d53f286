package io.lockstep.deploy.command.recover;

import io.lockstep.client.ExchangeCommands;
import io.lockstep.deploy.cluster.ClusterClients;
import io.lockstep.deploy.command.InstanceOption;
import io.lockstep.deploy.command.OperatorName;
import io.lockstep.deploy.hosts.Deployment;
import io.lockstep.deploy.hosts.LocalDeployment;
import io.lockstep.deploy.parts.ExchangeParts;
import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.deploy.parts.StartGuard;
import io.lockstep.deploy.parts.probe.StatusPageClient;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.restore.ProcessProperties;
import io.lockstep.settings.Endpoint;
import io.lockstep.settings.Rule;
import io.lockstep.status.NodeStatus;
import io.lockstep.tools.BlockingClient;
import io.lockstep.tools.Reply;
import org.agrona.collections.MutableReference;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.ToLongFunction;

/** Picocli mixin that reaches a cluster as an administrator: a deployment's, or the one that a bridge follows. */
final class ClusterAccess
{
    /** A node's status port is its base port + 6, and its archive port is the base port + 1. */
    private static final int STATUS_PORT_OFFSET = 5;
    private static final long ELECTION_TIMEOUT_MS = 3_000;
    private static final String CORRECTION = "restore:";

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Mixin
    private InstanceOption instanceOption;

    @Option(names = "--config", paramLabel = "FILE",
        description = "Instead of --dir: the properties file of the bridge on this machine.")
    private Path config;

    @Option(names = "--key-file", paramLabel = "FILE",
        description = "With --config: the cluster key of a principal with the role ADMIN.")
    private Path keyFile;

    @Option(names = "--reason", paramLabel = "TEXT", description = "Reason for the audit trail, at most 128 bytes.")
    private String reason;

    /** The status page of the leader that a majority of a bridge's nodes follows. */
    static NodeStatus leaderStatus(final ProcessProperties bridge)
    {
        final List<Endpoint> archives = bridge.get("cluster.archives", Rule.endpoints());
        final MutableReference<NodeStatus> leader = new MutableReference<>();
        final BooleanSupplier isFound = () ->
        {
            NodeStatus.leadership(archives.stream().map(ClusterAccess::status).toList()).confirmed()
                .ifPresent(leader::set);
            return null != leader.get();
        };
        Await.require(ELECTION_TIMEOUT_MS, isFound, () -> "no majority of the nodes reports a leader at /status on " +
            "their base port + 6; start the nodes, or wait for their election");
        return leader.get();
    }

    private static NodeStatus status(final Endpoint archive)
    {
        return StatusPageClient.node(archive.host(), archive.port() + STATUS_PORT_OFFSET);
    }

    /** Empty if the exchange was never restored. */
    static String restoreId(final NodeStatus status)
    {
        return status.restoreId().orElse("");
    }

    ProcessProperties bridge()
    {
        if (isExplicit())
        {
            return new ProcessProperties(config);
        }
        final Deployment deployment = Deployment.of(instanceOption.instance());
        if (deployment instanceof LocalDeployment local)
        {
            StartGuard.requireNoUnfinishedRestore(local.instance());
            return new ProcessProperties(new ExchangeParts(SourceTree.find(), local.instance()).writeBridgeConfig());
        }
        return new ProcessProperties(deployment.bridgeSettings());
    }

    BlockingClient connect()
    {
        if (isExplicit())
        {
            return ClusterClients.connect(bridge(), keyFile);
        }
        final Deployment deployment = Deployment.of(instanceOption.instance());
        if (deployment instanceof LocalDeployment)
        {
            // Fails during an unfinished restore.
            bridge();
        }
        return deployment.connectAsAdmin();
    }

    private boolean isExplicit()
    {
        if (null == config != (null == keyFile))
        {
            throw new ParameterException(spec.commandLine(), "--config and --key-file: each requires the other");
        }
        if (null != config && spec.commandLine().getParseResult().hasMatchedOption("--dir"))
        {
            throw new ParameterException(spec.commandLine(), "--config: cannot be used with --dir");
        }
        return null != config;
    }

    /**
     * Sends a command in the name of the user.
     *
     * @throws CommandFailure if it is rejected.
     */
    Reply send(final BlockingClient client, final ToLongFunction<ExchangeCommands> command)
    {
        return send(client, reason, command);
    }

    /** Whether the user's reason would make a command a correction. */
    boolean hasReasonOfCorrection()
    {
        return null != reason && reason.startsWith(CORRECTION);
    }

    /** Sends a command with the reason that makes it a correction of a restore. */
    Reply correct(final BlockingClient client, final ToLongFunction<ExchangeCommands> command)
    {
        return send(client, null == reason ? CORRECTION : CORRECTION + " " + reason, command);
    }

    private static Reply send(
        final BlockingClient client, final String reason, final ToLongFunction<ExchangeCommands> command)
    {
        try
        {
            final Reply reply = client.send((exchange) -> exchange.attributed(OperatorName.get(), reason, command));
            if (!reply.applied())
            {
                throw new CommandFailure("the cluster rejects the command: " + reply.code());
            }
            return reply;
        }
        catch (final IllegalArgumentException ex)
        {
            throw new CommandFailure(ex.getMessage(), ex);
        }
    }
}
