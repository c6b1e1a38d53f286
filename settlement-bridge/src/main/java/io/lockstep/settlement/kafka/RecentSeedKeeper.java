package io.lockstep.settlement.kafka;

import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.sink.SinkPosition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/**
 * Keeps a recent {@link TopicSeed} in the journal directory. Topics that are lost can then begin again without the
 * whole history, which alone has the events of reference.data. Single-threaded.
 */
final class RecentSeedKeeper
{
    private static final Logger LOG = LoggerFactory.getLogger(RecentSeedKeeper.class);
    private static final long INTERVAL_NS = TimeUnit.HOURS.toNanos(1);

    private final SettlementConfiguration configuration;
    private final Path file;
    private long dueNs = System.nanoTime();

    RecentSeedKeeper(final SettlementConfiguration configuration)
    {
        this.configuration = configuration;
        file = configuration.journalDir().resolve("kafka-recent.txt");
    }

    /** Returns null if there is none, or if the file is damaged. */
    TopicSeed read()
    {
        try
        {
            return TopicSeed.read(file);
        }
        catch (final IOException | IllegalArgumentException | IndexOutOfBoundsException ex)
        {
            LOG.warn("ignoring the unreadable {}: {}", file, ex.toString());
            return null;
        }
    }

    /** @param position an event that all topics have, and that is not their last one. */
    void renewIfDue(final SinkPosition position)
    {
        // A tool that only borrows the sink has no journal directory.
        if (0 == position.eventSeq() || System.nanoTime() - dueNs < 0 || !Files.isDirectory(configuration.journalDir()))
        {
            return;
        }
        dueNs = System.nanoTime() + INTERVAL_NS;
        try
        {
            // A refill from the first event must not displace the seed that could cut it short.
            final TopicSeed kept = read();
            if (null == kept || kept.start().chainId() != position.chainId() ||
                kept.start().eventSeq() < position.eventSeq())
            {
                replace(TopicSeed.of(configuration, position));
            }
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
        }
        catch (final Exception ex)
        {
            LOG.warn("cannot renew {}, and will retry in an hour: {}", file, ex.toString());
        }
    }

    /** A seed of a lost history is of no use, and its higher event would keep a newer seed out. */
    void cutBackTo(final SinkPosition fork)
    {
        final TopicSeed kept = read();
        if (null != kept && kept.start().eventSeq() > fork.eventSeq())
        {
            replace(new TopicSeed(
                fork, kept.references().stream().filter((event) -> event.eventSeq() <= fork.eventSeq()).toList()));
        }
    }

    void replace(final TopicSeed seed)
    {
        seed.write(file);
    }
}
