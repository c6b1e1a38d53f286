package io.lockstep.gateway.cluster;

import io.lockstep.client.Checkpoint;
import io.lockstep.gateway.model.ModelWriter;
import io.lockstep.gateway.model.file.ModelSerializer;
import io.lockstep.util.Threads;
import org.agrona.CloseHelper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * Saves the read model to its file once a minute if it has changed, and at shutdown. The agent's thread serialises one
 * part per duty cycle, and a background thread writes it.
 */
final class ModelSaver implements AutoCloseable
{
    private static final Logger LOGGER = LoggerFactory.getLogger(ModelSaver.class);
    private static final long INTERVAL_NS = TimeUnit.MINUTES.toNanos(1);
    /** The pause after a save is at least this many times as long as the save took. */
    private static final int PAUSE_FACTOR = 10;
    private static final long NOTHING = -1;
    /** Bounds the save at shutdown, because supervisors wait only a few seconds. */
    private static final long MAX_LAST_NS = TimeUnit.SECONDS.toNanos(5);

    private final Path file;
    private final EventRecorder recorder;
    private final ExecutorService executor =
        Executors.newSingleThreadExecutor((task) -> new Thread(task, "model-file"));
    private final ModelSerializer image = ModelSerializer.empty();
    private ModelWriter writer;
    private ModelFile.Output output;
    private Checkpoint begin;
    private long beginNs;
    private long nextNs;
    private long lastNs;
    private boolean hasTime;
    private volatile boolean isWriting;
    private volatile boolean hasFailed;
    private volatile long savedEventSeq = NOTHING;
    private volatile long neededEventSeq;

    /** @param recorder is synced first, because a restart replays only the events after the saved model. */
    ModelSaver(final Path file, final EventRecorder recorder)
    {
        this.recorder = recorder;
        this.file = file;
    }

    /** The first event that the gateway must read after a restart. */
    long neededEventSeq()
    {
        return neededEventSeq;
    }

    boolean isSaving()
    {
        return null != writer;
    }

    /** Records the model's start point. */
    void begin(final ModelStartPoint start)
    {
        neededEventSeq = start.checkpoint().eventSeq() + 1;
        savedEventSeq = ModelStartPoint.Source.FILE == start.source() ? neededEventSeq : NOTHING;
    }

    /** Call it between commands. Returns the work count. */
    int poll(final long nowNs, final ModelUpdater feed)
    {
        if (isWriting)
        {
            return 0;
        }
        if (!hasTime)
        {
            hasTime = true;
            nextNs = nowNs + INTERVAL_NS;
        }
        if (null == writer)
        {
            begin = nowNs - nextNs < 0 || feed.model().eventSeq() == savedEventSeq ? null : feed.checkpointBefore();
            if (null == begin)
            {
                return 0;
            }
            beginNs = nowNs;
            hasFailed = false;
            writer = new ModelWriter(feed.model());
        }
        if (!hasFailed && writer.isOverrun())
        {
            LOGGER.info("the read model changes too fast to be saved to {}; will retry", file);
            hasFailed = true;
            executor.execute(this::abandon);
        }
        image.clear();
        final boolean isMore = !hasFailed && writer.write(image);
        if (!hasFailed)
        {
            final long lastHash = feed.chainHash();
            isWriting = true;
            executor.execute(() -> write(isMore, lastHash));
        }
        if (!isMore)
        {
            writer = null;
            lastNs = nowNs - beginNs;
            nextNs = nowNs + Math.max(INTERVAL_NS, PAUSE_FACTOR * lastNs);
        }
        return 1;
    }

    /** Runs on the writer thread. */
    private void write(final boolean isMore, final long lastHash)
    {
        try
        {
            if (null == output)
            {
                output = new ModelFile.Output(file, begin);
            }
            output.write(image);
            if (!isMore)
            {
                syncRecorder();
                output.finish(lastHash);
                neededEventSeq = begin.eventSeq() + 1;
                savedEventSeq = neededEventSeq;
                output = null;
            }
        }
        catch (final IOException | RuntimeException ex)
        {
            LOGGER.warn("cannot save the read model to {}: {}", file, ex.toString());
            hasFailed = true;
            abandon();
        }
        isWriting = false;
    }

    private void abandon()
    {
        CloseHelper.quietClose(output);
        output = null;
    }

    /** A restart from a model that is ahead of the stored reports would have to delete them. */
    private void syncRecorder() throws IOException
    {
        if (!recorder.sync())
        {
            throw new IOException("the reports of its events are not stored yet");
        }
    }

    /** Saves the whole model in one go, at shutdown. If the last save was slow, the previous file is kept instead. */
    void saveAll(final ModelUpdater feed)
    {
        close();
        final Checkpoint checkpoint = lastNs > MAX_LAST_NS || feed.model().eventSeq() == savedEventSeq ?
            null : feed.checkpointBefore();
        if (null == checkpoint)
        {
            return;
        }
        try (ModelFile.Output whole = new ModelFile.Output(file, checkpoint))
        {
            final ModelWriter all = new ModelWriter(feed.model());
            boolean isMore = true;
            while (isMore)
            {
                image.clear();
                isMore = all.write(image);
                whole.write(image);
            }
            syncRecorder();
            whole.finish(feed.chainHash());
            LOGGER.info("saved the read model to {} at event {}", file, feed.model().eventSeq());
        }
        catch (final IOException | UncheckedIOException ex)
        {
            LOGGER.warn("cannot save the read model to {}: {}", file, ex.toString());
        }
    }

    /** Abandons a save in progress. */
    @Override
    public void close()
    {
        executor.shutdown();
        if (!Threads.awaitTermination(executor, MAX_LAST_NS, TimeUnit.NANOSECONDS))
        {
            LOGGER.warn("timed out waiting for the write of {}", file);
        }
        abandon();
    }
}
