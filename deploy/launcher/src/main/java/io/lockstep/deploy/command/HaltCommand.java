package io.lockstep.deploy.command;

import io.lockstep.deploy.cluster.ClusterClients;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.tools.BlockingClient;
import io.lockstep.tools.Reply;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The {@code halt} command: halts all trading. It connects to the cluster directly, so it works without a gateway. */
@Command(
    name = "halt",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = "Halt trading in all markets. New orders are rejected, but cancels are still accepted. The " +
        "exchange records the user and the reason.",
    footer = {"", "Exit codes: 0 trading is halted, 1 it may not be, 2 usage error."})
public final class HaltCommand implements Callable<Integer>
{
    @Spec
    private CommandSpec spec;

    @Mixin
    private InstanceOption instanceOption;

    @Option(names = "--reason", paramLabel = "TEXT", description = "Reason for the audit trail, at most 128 bytes.")
    private String reason;

    HaltCommand()
    {
    }

    @Override
    public Integer call()
    {
        final String user = System.getProperty("user.name").replaceAll("[^ -~]", "?");
        final String requestedBy = user.substring(0, Math.min(user.length(), 64));
        try (BlockingClient client = ClusterClients.connect(instanceOption.instance(), "admin"))
        {
            final long sentNs = System.nanoTime();
            final Reply reply = client.send((exchange) ->
                exchange.attributed(requestedBy, reason, (commands) -> commands.haltTrading()));
            final double tookMs = (System.nanoTime() - sentNs) / (double)TimeUnit.MILLISECONDS.toNanos(1);
            if (!reply.applied())
            {
                throw new CommandFailure("the halt was rejected, so trading may continue: " + reply.code());
            }
            spec.commandLine().getOut().println(reply.duplicate() ? "nothing trades" :
                String.format(Locale.ROOT, "trading is halted in every market, %.1f ms after the command", tookMs));
            return 0;
        }
        catch (final IllegalArgumentException ex)
        {
            throw new CommandFailure(ex.getMessage(), ex);
        }
    }
}
