package io.lockstep.gateway.checkpoint;

import io.lockstep.client.Checkpoint;
import io.lockstep.gateway.follow.EventRecorder;
import io.lockstep.gateway.follow.ModelUpdater;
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
import java.util.concurrent.atomic.AtomicReference;

/**
 * Saves the read model to its file once a minute if it has changed, and at shutdown. The agent's thread serialises one
 * part per duty cycle, and a background thread writes it.
 */
public final class ModelSaver implements AutoCloseable
{
    private static final Logger LOGGER = LoggerFactory.getLogger(ModelSaver.class);
    static final long INTERVAL_NS = TimeUnit.MINUTES.toNanos(1);
    /** The pause after a save is at least this many times as long as the save took. */
    static final int PAUSE_FACTOR = 10;
    private static final long NOTHING = -1;
    /** Bounds the save at shutdown, because supervisors wait only a few seconds. */
    static final long MAX_LAST_NS = TimeUnit.SECONDS.toNanos(5);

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
    private Runnable onWritten;
    private final AtomicReference<Runnable> onNextSave = new AtomicReference<>();
    private volatile boolean isWriting;
    private volatile boolean hasFailed;
    private volatile boolean isBackfilling;
    private volatile long savedEventSeq = NOTHING;
    private volatile long neededEventSeq;

    /** @param recorder is synced first, because a restart replays only the events after the saved model. */
    public ModelSaver(final Path file, final EventRecorder recorder)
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

    /** The model's contents are about to be replaced, so a save in progress is abandoned. */
    void onReplaced()
    {
        if (null != writer)
        {
            writer = null;
            executor.execute(this::abandon);
        }
    }

    /** Saves the model again, even if no event arrives, and then runs the task on any thread. */
    void afterNextSave(final Runnable task)
    {
        onNextSave.set(task);
    }

    /** Sets whether later saves mark the model as having an unfinished backfill. */
    void onBackfill(final boolean isRunning)
    {
        isBackfilling = isRunning;
    }

    private boolean isSaved(final ModelUpdater feed)
    {
        return feed.model().eventSeq() == savedEventSeq && null == onNextSave.get();
    }

    private void complete(final Runnable task)
    {
        if (null != task && onNextSave.compareAndSet(task, null))
        {
            task.run();
        }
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
            begin = nowNs - nextNs < 0 || isSaved(feed) ? null : feed.checkpointBefore();
            if (null == begin)
            {
                return 0;
            }
            beginNs = nowNs;
            hasFailed = false;
            onWritten = onNextSave.get();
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
                output = new ModelFile.Output(file, begin, isBackfilling);
            }
            output.write(image);
            if (!isMore)
            {
                syncRecorder(recorder);
                output.finish(lastHash);
                neededEventSeq = begin.eventSeq() + 1;
                savedEventSeq = neededEventSeq;
                output = null;
                complete(onWritten);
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

    /**
     * The reports must be durable before the model is saved. A restart from a model that is ahead of the stored reports
     * would have to delete them.
     */
    private static void syncRecorder(final EventRecorder recorder) throws IOException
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
        if (lastNs <= MAX_LAST_NS && !isSaved(feed) && saveWhole(file, feed, recorder, isBackfilling))
        {
            complete(onNextSave.get());
        }
    }

    /** Saves a model on its own thread, between commands. Returns whether it did. */
    static boolean saveWhole(
        final Path file, final ModelUpdater feed, final EventRecorder recorder, final boolean isBackfilling)
    {
        final Checkpoint checkpoint = feed.checkpointBefore();
        if (null == checkpoint)
        {
            return false;
        }
        final ModelSerializer image = ModelSerializer.empty();
        try (ModelFile.Output whole = new ModelFile.Output(file, checkpoint, isBackfilling))
        {
            final ModelWriter all = new ModelWriter(feed.model());
            boolean isMore = true;
            while (isMore)
            {
                image.clear();
                isMore = all.write(image);
                whole.write(image);
            }
            syncRecorder(recorder);
            whole.finish(feed.chainHash());
            LOGGER.info("saved the read model to {} at event {}", file, feed.model().eventSeq());
            return true;
        }
        catch (final IOException | UncheckedIOException ex)
        {
            LOGGER.warn("cannot save the read model to {}: {}", file, ex.toString());
            return false;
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
