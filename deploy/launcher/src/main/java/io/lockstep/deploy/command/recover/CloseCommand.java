package io.lockstep.deploy.command.recover;

import io.lockstep.deploy.command.BaseCommand;
import io.lockstep.sbe.common.ClosureReason;
import io.lockstep.tools.BlockingClient;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

import java.util.concurrent.Callable;

/** The {@code close} command. It connects to the cluster directly, so it works without a gateway. */
@Command(
    name = "close",
    sortOptions = false,
    description = "Close the exchange: new orders, withdrawals and transfers are rejected until the command open. " +
        "Cancels and deposits are still accepted, and each market keeps its status.",
    footer = {"", "Exit codes: 0 the exchange is closed, 1 it may not be, 2 usage error."})
public final class CloseCommand extends BaseCommand implements Callable<Integer>
{
    @Mixin
    private ClusterAccess cluster;

    @Override
    public Integer call()
    {
        if (cluster.hasReasonOfCorrection())
        {
            // With such a reason, the core would end a restore's closure, bypassing the checks of the open command.
            throw usageError("--reason: must not begin with restore:");
        }
        try (BlockingClient client = cluster.connect())
        {
            final boolean wasClosed =
                cluster.send(client, (commands) -> commands.closeExchange(ClosureReason.OPERATOR, 0)).duplicate();
            out().println("the exchange " + (wasClosed ? "was closed already" : "is closed"));
            return 0;
        }
    }
}
