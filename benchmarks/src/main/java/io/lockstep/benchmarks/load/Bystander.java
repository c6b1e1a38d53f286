package io.lockstep.benchmarks.load;

import io.lockstep.util.Threads;
import org.agrona.concurrent.SleepingIdleStrategy;
import org.agrona.concurrent.SystemNanoClock;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Another customer's connection, which places and cancels a few orders a second beside a load. It is an open loop too,
 * on a thread of its own.
 */
final class Bystander implements AutoCloseable
{
    private static final int ACCOUNTS = 2;
    private static final long RATE_PER_SECOND = 5;
    private static final int ALL_PERCENT = 100;
    private static final int CONNECTIONS = 16;
    private static final long CANCEL_AFTER_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long PARK_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final String protocol;
    private final OrderTransport transport;
    private LoadRun run;
    private CompletableFuture<LoadResult> result;

    Bystander(final String protocol, final OrderTransport transport)
    {
        this.protocol = protocol;
        this.transport = transport;
    }

    /** Creates the customer, whose accounts follow the load's, and connects it over HTTP and over SBE. */
    static List<Bystander> connect(final LoadOptions options, final String transferId)
    {
        final long accountId = options.firstAccountId + options.accounts;
        try (GatewaySetup setup = options.gatewaySetup(accountId, ACCOUNTS))
        {
            setup.create();
            setup.fund(transferId, 0);
            final OrderTransport http =
                new HttpTransport(options.gatewayUrl, setup.keys(), CONNECTIONS, options.answerTimeoutNs());
            final OrderTransport sbe = new SbeTransport(options.clientContext(), new PlainOrderSender(accountId));
            return List.of(new Bystander("sbe", sbe), new Bystander("http", http));
        }
    }

    /** Keeps the session alive between runs. */
    void poll()
    {
        transport.poll();
    }

    /**
     * Starts the orders. They are measured over the same period as the load, and continue after it for at most {@code
     * overtimeNs}.
     */
    void begin(final LoadPlan load, final long startNs, final long overtimeNs)
    {
        final LoadPlan plan = new LoadPlan(
            load.runId() + protocol, RATE_PER_SECOND, load.warmUpNs(), load.durationNs(),
            ACCOUNTS, ALL_PERCENT, CANCEL_AFTER_NS, load.answerTimeoutNs());
        run = new LoadRun(plan, startNs, transport, SystemNanoClock.INSTANCE, new SleepingIdleStrategy(PARK_NS),
            OrderEventListener.NONE).withOvertime(overtimeNs);
        result = CompletableFuture.supplyAsync(run::run, (task) -> Threads.daemon(name(), task).start());
    }

    RunProgress progress()
    {
        return run.progress();
    }

    /** Waits for the commands in flight, and adds the figures. */
    LoadResult end(final ResultCollector lines)
    {
        run.stop();
        final String name = name();
        final LoadResult ended = result.join();
        lines.addMillis(name + "_order", ended.ack)
            .addMillis(name + "_cancel", ended.cancel)
            .add(name + "_errors", ended.rejectCount() + ended.unknown + ended.errors + ended.unanswered + ended.unsent)
            .add(name + "_unknown", ended.unknown);
        ended.rejects.forEach((code, count) -> lines.add(name + "_rejected." + code, count));
        ended.cancelRejects.forEach((code, count) -> lines.add(name + "_cancel_rejected." + code, count));
        return ended;
    }

    String name()
    {
        return "bystander_" + protocol;
    }

    @Override
    public void close()
    {
        if (null != run)
        {
            run.stop();
            result.exceptionally((ex) -> null).join();
        }
        transport.close();
    }
}
