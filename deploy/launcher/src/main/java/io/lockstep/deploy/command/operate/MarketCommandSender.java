package io.lockstep.deploy.command.operate;

import io.lockstep.client.ExchangeCommands;
import io.lockstep.deploy.cluster.ClusterClients;
import io.lockstep.deploy.cluster.GatewayJsonClient;
import io.lockstep.deploy.command.OperatorName;
import io.lockstep.deploy.hosts.Deployment;
import io.lockstep.deploy.hosts.LocalDeployment;
import io.lockstep.deploy.instance.DirectoryTree;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.tools.BlockingClient;
import io.lockstep.tools.Reply;
import io.lockstep.tools.ToolException;

import java.nio.charset.StandardCharsets;
import java.util.function.ToLongFunction;

/**
 * Sends a command that affects all markets over one of two paths: as an SBE message to the nodes, or as a request to
 * the gateway. Each call is one attempt. Thread-safe.
 */
final class MarketCommandSender
{
    private static final int MAX_REASON_BYTES = 128;

    private final Deployment deployment;
    private final ToLongFunction<ExchangeCommands> command;
    private final String path;
    private final String reason;
    private volatile boolean isAbandoned;

    enum Result
    {
        APPLIED,
        /** There was nothing to change. */
        DUPLICATE,
        /** The exchange itself rejected the command, so the other path would get the same result. */
        REJECTED,
        /** The command could not be sent over this path. */
        NOT_SENT,
        /** The command may or may not have been applied. */
        UNKNOWN
    }

    /** @param problem why the command was not applied; empty if it was. */
    record Attempt(Result result, String problem)
    {
        boolean isApplied()
        {
            return Result.APPLIED == result || Result.DUPLICATE == result;
        }
    }

    /** @param reason for the audit trail, or null. */
    MarketCommandSender(
        final Deployment deployment, final ToLongFunction<ExchangeCommands> command, final String path,
        final String reason)
    {
        final int reasonBytes = null == reason ? 0 : reason.getBytes(StandardCharsets.UTF_8).length;
        if (reasonBytes > MAX_REASON_BYTES)
        {
            throw new CommandFailure("--reason must have at most " + MAX_REASON_BYTES + " bytes, not " + reasonBytes);
        }
        // Fail at once if the directory has no exchange, because retrying cannot help.
        if (deployment instanceof LocalDeployment local)
        {
            local.instance().settings();
        }
        if (!deployment.hasAdminKey() && !deployment.hasApiKeys())
        {
            throw new CommandFailure("run this command with sudo on the host of a node, a bridge or the first " +
                "gateway, because no other has an administrator's key. On the operator's machine, give it the --dir " +
                "of cluster init");
        }

        this.deployment = deployment;
        this.command = command;
        this.path = path;
        this.reason = reason;
    }

    Attempt toNodes()
    {
        try (BlockingClient client = deployment.connectAsAdmin())
        {
            if (isAbandoned)
            {
                return new Attempt(Result.NOT_SENT, "nodes: the session came too late");
            }
            final Reply reply = client.send((exchange) -> exchange.attributed(OperatorName.get(), reason, command));
            if (reply.applied())
            {
                return applied(reply.duplicate());
            }
            return RejectCode.UNKNOWN_MESSAGE == reply.rejectCode() ? levelTooLow() :
                new Attempt(null == reply.rejectCode() ? Result.UNKNOWN : Result.NOT_SENT, "nodes: " + reply.code());
        }
        catch (final IllegalArgumentException ex)
        {
            return new Attempt(Result.REJECTED, ex.getMessage());
        }
        catch (final ToolException ex)
        {
            return new Attempt(Result.NOT_SENT, "nodes: " + ex.getMessage());
        }
    }

    Attempt toGateway()
    {
        final GatewayJsonClient.Reply reply = new GatewayJsonClient(deployment.gateway()).signed(
            deployment.apiKey("ADMIN"), "POST", path, null == reason ? new String[0] : new String[]{"reason", reason});
        if (200 == reply.code())
        {
            return applied(Boolean.TRUE.equals(reply.json().get("duplicate")));
        }
        return RejectCode.UNKNOWN_MESSAGE.name().equals(reply.json().get("reject")) ? levelTooLow() :
            new Attempt(Result.UNKNOWN, "gateway: " + reply.json().getOrDefault("msg", reply.body()));
    }

    /** Gives up an attempt that still waits for its session, and frees its shared memory. */
    void abandon()
    {
        isAbandoned = true;
        if (deployment instanceof LocalDeployment local)
        {
            DirectoryTree.delete(ClusterClients.aeronDir(local.instance(), LocalDeployment.ADMIN));
        }
        else
        {
            DirectoryTree.delete(ClusterClients.aeronDir());
        }
    }

    private static Attempt applied(final boolean isDuplicate)
    {
        return new Attempt(isDuplicate ? Result.DUPLICATE : Result.APPLIED, "");
    }

    private static Attempt levelTooLow()
    {
        return new Attempt(Result.REJECTED, "UNKNOWN_MESSAGE: the exchange's feature level is too low for it");
    }
}
