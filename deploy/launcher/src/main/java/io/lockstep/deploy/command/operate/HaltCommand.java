package io.lockstep.deploy.command.operate;

import io.lockstep.client.ExchangeCommands;
import io.lockstep.deploy.command.InstanceCommand;
import io.lockstep.deploy.command.operate.MarketCommandSender.Attempt;
import io.lockstep.deploy.command.operate.MarketCommandSender.Result;
import io.lockstep.deploy.hosts.Deployment;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.util.Threads;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * The {@code halt} command: halts all trading. It tries the nodes and the gateway together, because an overloaded
 * cluster may open no new session while it still serves the gateway's, and the gateway may be down.
 */
@Command(
    name = "halt",
    sortOptions = false,
    description = "Halt trading in all markets. New orders are rejected, but cancels are still accepted. The " +
        "command tries the nodes and the gateway together until one confirms. The exchange records the user or " +
        "the admin key, and the reason.",
    footer = {"", "Exit codes: 0 trading is halted, 1 it may not be, 2 usage error."})
public final class HaltCommand extends InstanceCommand
{
    private static final long RETRY_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long GRACE_MS = 2_000;

    private final CompletableFuture<Attempt> verdict = new CompletableFuture<>();

    @Option(names = "--reason", paramLabel = "TEXT", description = "Reason for the audit trail, at most 128 bytes.")
    private String reason;

    @Option(
        names = "--timeout", paramLabel = "SECONDS", defaultValue = "300",
        description = "How long to keep trying. Default: ${DEFAULT-VALUE}")
    private int timeoutSeconds;

    @Override
    public Integer call() throws InterruptedException
    {
        require(timeoutSeconds >= 1, "--timeout must be at least 1, not " + timeoutSeconds);
        final Deployment deployment = deployment();
        final MarketCommandSender sender = new MarketCommandSender(
            deployment, ExchangeCommands::haltTrading, "/api/v1/admin/trading-halt", reason);

        final long beginNs = System.nanoTime();
        final Thread toNodes = start("halt-nodes", deployment.hasAdminKey(), sender::toNodes);
        start("halt-gateway", deployment.hasApiKeys(), sender::toGateway);
        try
        {
            report(verdict.get(timeoutSeconds, TimeUnit.SECONDS), System.nanoTime() - beginNs);
            // Only the direct path to the nodes records the user's name, so give that attempt a moment to finish.
            toNodes.join(GRACE_MS);
            return 0;
        }
        catch (final TimeoutException | ExecutionException ex)
        {
            throw new CommandFailure("neither the nodes nor the gateway confirmed the halt in " + timeoutSeconds +
                " s, so trading may continue", ex);
        }
        finally
        {
            verdict.cancel(false);
            sender.abandon();
        }
    }

    /**
     * Starts an attempt. The slower thread is never interrupted, because an interrupt breaks Aeron's shutdown. It ends
     * when the process exits.
     */
    private Thread start(final String name, final boolean hasKey, final Supplier<Attempt> way)
    {
        final Thread thread = Threads.daemon(name, hasKey ? () -> keepTrying(way) : () -> {});
        thread.start();
        return thread;
    }

    /** A halt is idempotent, so both paths retry until one of them has an answer. */
    private void keepTrying(final Supplier<Attempt> way)
    {
        String lastProblem = "";
        while (!verdict.isDone())
        {
            final Attempt attempt = attempt(way);
            if (attempt.isApplied() || Result.REJECTED == attempt.result())
            {
                verdict.complete(attempt);
            }
            else if (!verdict.isDone())
            {
                if (!lastProblem.equals(attempt.problem()))
                {
                    err().println(attempt.problem() + "; trying again");
                }
                lastProblem = attempt.problem();
                LockSupport.parkNanos(RETRY_INTERVAL_NS);
            }
        }
    }

    /**
     * On an overloaded machine any part of a client can time out. That fails one attempt, and must not end the retries
     * on this path.
     */
    private static Attempt attempt(final Supplier<Attempt> way)
    {
        try
        {
            return way.get();
        }
        catch (final RuntimeException ex)
        {
            return new Attempt(Result.UNKNOWN, ex.toString());
        }
    }

    private void report(final Attempt attempt, final long tookNs)
    {
        if (!attempt.isApplied())
        {
            throw new CommandFailure("the halt was rejected, so trading may continue: " + attempt.problem());
        }
        out().println(Result.DUPLICATE == attempt.result() ? "nothing trades" : String.format(
            Locale.ROOT, "trading is halted in every market, %.1f ms after the command",
            tookNs / (double)TimeUnit.MILLISECONDS.toNanos(1)));
    }
}
