package io.lockstep.deploy.bench;

import io.lockstep.deploy.command.measure.BenchCommand.FeedOptions;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceSettings.Profile;
import io.lockstep.deploy.parts.LocalExchange;
import picocli.CommandLine.Model.CommandSpec;

import java.util.Set;
import java.util.concurrent.TimeUnit;

/** The {@code bench feed} command: runs a {@link FeedBenchClient} against a temporary exchange of each profile. */
public final class FeedBench extends ExchangeBench
{
    private static final int MAX_SECONDS = 600;
    private static final int MAX_READERS = 100;

    private final FeedOptions options;

    public FeedBench(final CommandSpec spec, final FeedOptions options)
    {
        super(spec, "feed");
        this.options = options;
    }

    @Override
    public int getAsInt()
    {
        requireRange("--seconds", options.seconds(), MAX_SECONDS);
        options.readerCounts().forEach((count) -> requireRange("--readers", count, MAX_READERS));
        for (final Profile profile : options.profiles())
        {
            print("profile %s", profile);
            withExchange(profile, this::run);
        }
        return 0;
    }

    private boolean run(final LocalExchange exchange)
    {
        exchange.setFeed(true);
        exchange.up(Set.of(Instance.node(0), Instance.node(1), Instance.node(2), Instance.FEEDS.get(0)));
        final long durationNs = TimeUnit.SECONDS.toNanos(options.seconds());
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
            for (final int count : options.readerCounts())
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
}
