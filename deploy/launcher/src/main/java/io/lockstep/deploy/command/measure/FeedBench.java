package io.lockstep.deploy.command.measure;

import io.lockstep.deploy.command.TemporaryExchange;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceSettings;
import io.lockstep.deploy.instance.InstanceSettings.Profile;
import io.lockstep.deploy.instance.Ports;
import io.lockstep.deploy.parts.LocalExchange;
import io.lockstep.deploy.parts.SourceTree;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/** The {@code bench feed} command: runs a {@link FeedBenchClient} against a temporary exchange of each profile. */
@Command(
    name = "bench feed",
    mixinStandardHelpOptions = true,
    description = "Start three nodes and one feed. Time orders, one at a time, to their private report and to their " +
        "public message. Then count the messages a second that all readers keep up with.")
final class FeedBench implements Callable<Integer>
{
    private static final int MAX_SECONDS = 600;
    private static final int MAX_READERS = 100;

    @Spec
    private CommandSpec spec;

    @Option(names = "--seconds", paramLabel = "N", defaultValue = "10",
        description = "Duration of each measurement, and of the warm-up. Default: ${DEFAULT-VALUE}")
    private int seconds;

    @Option(names = "--readers", paramLabel = "N", split = ",", defaultValue = "1,20",
        description = "The numbers of readers at which to measure the rate. Default: ${DEFAULT-VALUE}")
    private List<Integer> readerCounts;

    @Option(names = "--profile", paramLabel = "durable|fast", split = ",", defaultValue = "durable,fast",
        description = "The nodes' profiles. Default: both, in turn")
    private List<Profile> profiles;

    private final SourceTree sources;
    private final Instance instance;

    FeedBench(final SourceTree sources)
    {
        this.sources = sources;
        this.instance = new Instance(sources.defaultInstanceDir().resolveSibling("bench-feed"));
    }

    @Override
    public Integer call()
    {
        requireRange("--seconds", seconds, MAX_SECONDS);
        readerCounts.forEach((count) -> requireRange("--readers", count, MAX_READERS));
        for (final Profile profile : profiles)
        {
            print("profile %s", profile);
            new TemporaryExchange(sources, instance).use(InstanceSettings.create(Ports.pickFree(), profile), this::run);
        }
        return 0;
    }

    private void requireRange(final String option, final int value, final int max)
    {
        if (value < 1 || value > max)
        {
            throw new ParameterException(spec.commandLine(), option + " must be 1 to " + max + ", not " + value);
        }
    }

    private boolean run(final LocalExchange exchange)
    {
        exchange.setFeed(true);
        exchange.up(Set.of(Instance.node(0), Instance.node(1), Instance.node(2), Instance.FEEDS.get(0)));
        final long durationNs = TimeUnit.SECONDS.toNanos(seconds);
        try (FeedBenchClient client = new FeedBenchClient(instance))
        {
            client.setReaderCount(1);
            client.measureRate(durationNs);
            final FeedBenchClient.Latencies latencies = client.measureLatency(durationNs);
            for (final int percentile : new int[]{50, 99})
            {
                final double privateUs = percentileUs(latencies.privateNs(), percentile);
                final double publicUs = percentileUs(latencies.publicNs(), percentile);
                print("  p%d of %,d orders: private report %,.0f us, public message %,.0f us, %.2f times", percentile,
                    latencies.publicNs().length, privateUs, publicUs, publicUs / privateUs);
            }
            for (final int count : readerCounts)
            {
                client.setReaderCount(count);
                final int staleBefore = client.staleCount();
                final double rate = client.measureRate(durationNs);
                print("  %d readers: %,.0f messages/s to each, %,.0f in all; %d books went stale", count, rate,
                    rate * count, client.staleCount() - staleBefore);
            }
        }
        return true;
    }

    private static double percentileUs(final long[] sortedNs, final int percentile)
    {
        return sortedNs[(int)((long)sortedNs.length * percentile / 100)] / 1e3;
    }

    private void print(final String format, final Object... values)
    {
        spec.commandLine().getOut().println(String.format(Locale.ROOT, format, values));
    }
}
