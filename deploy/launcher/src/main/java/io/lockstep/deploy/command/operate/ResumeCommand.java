package io.lockstep.deploy.command.operate;

import io.lockstep.client.ExchangeCommands;
import io.lockstep.deploy.command.InstanceCommand;
import io.lockstep.deploy.command.operate.MarketCommandSender.Attempt;
import io.lockstep.deploy.command.operate.MarketCommandSender.Result;
import io.lockstep.deploy.hosts.Deployment;
import io.lockstep.deploy.process.CommandFailure;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * The {@code resume} command. Unlike {@code halt}, it never has two copies in flight, because a late copy could undo
 * the next halt.
 */
@Command(
    name = "resume",
    sortOptions = false,
    description = "Resume the markets that a halt stopped, each in its earlier state. A market whose state was set " +
        "since stays as it is.",
    footer = {"", "Exit codes: 0 no market waits for a resume, 1 one may, 2 usage error."})
public final class ResumeCommand extends InstanceCommand
{
    @Option(names = "--reason", paramLabel = "TEXT", description = "Reason for the audit trail, at most 128 bytes.")
    private String reason;

    @Override
    public Integer call()
    {
        final Deployment deployment = deployment();
        final MarketCommandSender sender = new MarketCommandSender(
            deployment, ExchangeCommands::resumeTrading, "/api/v1/admin/trading-resume", reason);
        Attempt attempt = deployment.hasAdminKey() ? sender.toNodes() : sender.toGateway();
        if (Result.NOT_SENT == attempt.result() && deployment.hasApiKeys())
        {
            err().println(attempt.problem() + "; trying the gateway");
            attempt = sender.toGateway();
        }
        if (!attempt.isApplied())
        {
            throw new CommandFailure("markets may still be halted: " + attempt.problem());
        }

        out().println(Result.DUPLICATE == attempt.result() ? "no market waits for a resume" :
            "the markets that the halt stopped are back in their earlier states");
        return 0;
    }
}
