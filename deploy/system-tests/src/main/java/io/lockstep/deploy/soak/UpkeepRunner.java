package io.lockstep.deploy.soak;

import io.lockstep.deploy.chaos.topology.CommandRunner;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.parts.LocalExchange;
import io.lockstep.deploy.parts.probe.NodeStatusClient;
import io.lockstep.deploy.process.LauncherScript;
import io.lockstep.deploy.process.Progress;
import io.lockstep.util.StoppableLoop;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Runs the timer jobs of an installed cluster once in each simulated day. Every third day also has a fault. */
final class UpkeepRunner extends StoppableLoop
{
    static final String BACKUPS = "backups";
    static final String CHECKPOINTS = "checkpoints";

    /** An hour is the shortest retention that a topic takes. */
    static final String BRIDGE_SETTINGS = """
        kafka.retention.outputs.ms=3600000
        kafka.retention.balances.ms=3600000
        """;

    private static final int KEPT_DAYS = 3;
    private static final int DAYS_PER_FAULT = 3;

    private final Instance instance;
    private final LocalExchange exchange;
    private final Progress progress;
    private final CommandRunner commands;
    private final long dayNs;
    private final AtomicInteger failureCount = new AtomicInteger();

    UpkeepRunner(final Instance instance, final LocalExchange exchange, final Progress progress, final int dayMinutes)
    {
        super("upkeep");
        this.instance = instance;
        this.exchange = exchange;
        this.progress = progress;
        dayNs = TimeUnit.MINUTES.toNanos(dayMinutes);
        commands = new CommandRunner(instance.log("upkeep"), TimeUnit.HOURS.toMillis(1));
    }

    /** The nodes' settings for days of this length. A snapshot cannot come more often than once a minute. */
    static String nodeSettings(final int dayMinutes)
    {
        return "snapshot.interval.minutes=" + Math.max(1, dayMinutes / 24) + "\nevents.keep.minutes=" +
            KEPT_DAYS * dayMinutes + "\n";
    }

    @Override
    public void run()
    {
        final long beginNs = System.nanoTime();
        final String backups = instance.dir().resolve(BACKUPS).toString();
        for (int day = 1; !isStopped(); day++)
        {
            pause(beginNs + day * dayNs - System.nanoTime());
            step(day, "backup", () -> lockstep("backup", backups, "--keep=" + KEPT_DAYS));
            step(day, "verify", () -> lockstep("verify", "--checkpoints=" + instance.dir().resolve(CHECKPOINTS),
                "--keep-checkpoints=" + KEPT_DAYS, "--surplus=100000"));
            if (0 == day % DAYS_PER_FAULT)
            {
                injectFault(day);
            }
        }
    }

    /** A killed process is started again, as its service manager would. */
    private void injectFault(final int day)
    {
        final int leader = new NodeStatusClient(instance).leader();
        final int follower = (leader + 1) % instance.settings().ports().nodes().size();
        final int node = List.of(leader, -1, follower).get((day / DAYS_PER_FAULT - 1) % 3);
        if (node < 0)
        {
            step(day, "kill of the bridge", () ->
            {
                exchange.killBridge();
                exchange.start(Instance.BRIDGE);
            });
        }
        else
        {
            step(day, node == leader ? "kill of the leader" : "kill of a follower", () ->
            {
                exchange.killNode(node);
                lockstep("node", "start", Integer.toString(node));
            });
        }
    }

    private void step(final int day, final String name, final Runnable action)
    {
        if (isStopped())
        {
            return;
        }
        final long beginNs = System.nanoTime();
        try
        {
            action.run();
            progress.say("day " + day + ": " + name + " took " +
                TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - beginNs) + " s");
        }
        catch (final RuntimeException ex)
        {
            failureCount.incrementAndGet();
            progress.say("day " + day + ": " + name + " FAILED: " + ex.getMessage());
        }
    }

    private void lockstep(final String... arguments)
    {
        commands.runOn(instance, LauncherScript.program(), arguments);
    }

    /** Waits for a running step, and returns how many have failed. */
    int finish()
    {
        stopAndJoin(TimeUnit.HOURS.toMillis(1));
        return failureCount.get();
    }
}
