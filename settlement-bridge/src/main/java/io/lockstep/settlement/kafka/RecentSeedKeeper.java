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
 * Keeps a recent {@link TopicSeed} in the journal directory, from which lost topics can be restarted. Without it, the
 * events of reference.data could only be recovered by replaying the whole history. Single-threaded.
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
        // Skip the renewal without a journal directory, as when a tool uses the sink.
        if (0 == position.eventSeq() || System.nanoTime() - dueNs < 0 || !Files.isDirectory(configuration.journalDir()))
        {
            return;
        }
        dueNs = System.nanoTime() + INTERVAL_NS;
        try
        {
            // Never replace a later seed: during a refill from the first event, that seed offers a shortcut.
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

    /**
     * Moves the seed back to the fork. A seed of a lost history is useless, and its higher eventSeq would prevent its
     * renewal.
     */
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
