package io.lockstep.gateway.checkpoint;

import io.lockstep.client.Checkpoint;
import io.lockstep.gateway.checkpoint.ModelStartPoint.Source;
import io.lockstep.gateway.model.HeapEstimator;
import io.lockstep.gateway.model.SnapshotModelBuilder;
import io.lockstep.util.Threads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;

/**
 * Chooses and loads the read model's start point on a background thread. It prefers the gateway's own file, but takes a
 * node's snapshot if that avoids replaying many events. With neither, the model starts from the first event.
 */
public final class ModelLoader implements AutoCloseable
{
    /** Replaying this many events takes a few seconds, and yields more history than a snapshot has. */
    public static final long MAX_EVENTS_TO_READ = 250_000;
    static final int HEAP_PER_FILE_BYTE = 2;
    private static final Logger LOGGER = LoggerFactory.getLogger(ModelLoader.class);

    /** The source of the nodes' snapshots. */
    public interface Snapshots
    {
        /** As {@link SnapshotFetcher#newest}. */
        SnapshotModelBuilder newest(long minEventSeq, BooleanSupplier isStopped);
    }

    private final Path file;
    private final Snapshots snapshots;
    private final long maxEventsToRead;
    private final long maxHeapBytes;
    private final BackfillWindow window;
    private final BackfillPlanner planner;
    private final Set<Source> rejected = EnumSet.noneOf(Source.class);
    private final AtomicReference<ModelStartPoint> found = new AtomicReference<>();
    private Thread thread;
    private volatile boolean isClosed;

    /** @param maxEventsToRead a snapshot is used only if it saves replaying more events than this. */
    public ModelLoader(final Path file, final Snapshots snapshots, final long maxEventsToRead)
    {
        this(file, snapshots, maxEventsToRead, Runtime.getRuntime().maxMemory(), null);
    }

    /** @param window null to backfill from the first event. */
    public ModelLoader(
        final Path file,
        final Snapshots snapshots,
        final long maxEventsToRead,
        final long maxHeapBytes,
        final BackfillWindow window)
    {
        this.window = window;
        this.planner = new BackfillPlanner(file, window, this::fitsHeap);
        this.maxHeapBytes = maxHeapBytes;
        this.file = file;
        this.snapshots = snapshots;
        this.maxEventsToRead = maxEventsToRead;
        startLoading();
    }

    private void startLoading()
    {
        thread = Threads.daemon("model-loader", this::run);
        thread.start();
    }

    Path file()
    {
        return file;
    }

    /** Use it only after {@link #poll} has returned a start point. */
    BackfillPlanner planner()
    {
        return planner;
    }

    /** Takes the start point; null while it is still loading, and after it has been taken. */
    public ModelStartPoint poll()
    {
        return found.getAndSet(null);
    }

    /** Rules out the start point's source and looks for another. Returns false if no source is left. */
    public boolean reject(final ModelStartPoint start, final String reason)
    {
        LOGGER.warn("the read model cannot begin with {}: {}", textOf(start), reason);
        final boolean isNew = rejected.add(start.source());
        if (isNew)
        {
            startLoading();
        }
        return isNew;
    }

    private void run()
    {
        final ModelStartPoint start = find();
        if (!isClosed)
        {
            LOGGER.info("the read model begins with {}", textOf(start));
            planner.prepare(start);
            found.set(start);
        }
    }

    /** Whether the heap can hold models of this total size. */
    boolean fitsHeap(final long modelBytes)
    {
        return HeapEstimator.neededBytes(modelBytes) <= maxHeapBytes;
    }

    /**
     * Chooses between the file and a snapshot by reading only the file's header, so that the heap need not hold both
     * models.
     */
    private ModelStartPoint find()
    {
        final Checkpoint saved = rejected.contains(Source.FILE) ? null : savedCheckpoint();
        if (null != saved)
        {
            final SnapshotModelBuilder newer = snapshot(saved.eventSeq() + 1 + maxEventsToRead);
            final ModelStartPoint start = null == newer ? read(file) : ofSnapshot(newer, true);
            if (null != start)
            {
                return start;
            }
        }
        final SnapshotModelBuilder snapshot = snapshot(rejected.contains(Source.FIRST_EVENT) ? 1 : maxEventsToRead);
        return null == snapshot ? ModelStartPoint.ofFirstEvent() : ofSnapshot(snapshot, false);
    }

    private Checkpoint savedCheckpoint()
    {
        try
        {
            return Files.exists(file) ? ModelFile.checkpoint(file) : null;
        }
        catch (final IOException | RuntimeException ex)
        {
            warnOfFile(file, ex);
            return null;
        }
    }

    private static void warnOfFile(final Path file, final Exception cause)
    {
        LOGGER.warn("ignoring the unreadable read model file {}: {}", file, cause.toString());
    }

    /** Returns null if the file is unreadable. */
    static ModelStartPoint read(final Path file)
    {
        try
        {
            final ModelFile.Content content = ModelFile.read(file);
            return new ModelStartPoint(
                Source.FILE, content.model(), content.checkpoint(), content.last(), content.lastHash(), null);
        }
        catch (final IOException | RuntimeException ex)
        {
            warnOfFile(file, ex);
            return null;
        }
    }

    /**
     * Starts from a snapshot. If the heap has room for two models, a second one is loaded from the file and catches up
     * in the background.
     */
    private ModelStartPoint ofSnapshot(final SnapshotModelBuilder snapshot, final boolean hasFile)
    {
        final long bytes = snapshot.model().heapBytes();
        ModelStartPoint past = null;
        if (fitsHeap(2 * bytes))
        {
            past = hasFile && fitsHeap(bytes + HEAP_PER_FILE_BYTE * file.toFile().length()) ? read(file) : null;
            if (null == window)
            {
                past = null == past ? ModelStartPoint.ofFirstEvent() : past;
            }
            else if (null != past &&
                !window.coversOutage(snapshot.model().clusterTimeNs() - past.model().clusterTimeNs()))
            {
                past = null;
            }
        }
        return new ModelStartPoint(
            Source.SNAPSHOT, snapshot.model(),
            new Checkpoint(snapshot.eventSeq(), snapshot.eventPosition(), snapshot.chainHash()), 0, 0, past);
    }

    private SnapshotModelBuilder snapshot(final long minEventSeq)
    {
        try
        {
            final SnapshotModelBuilder snapshot =
                rejected.contains(Source.SNAPSHOT) ? null : snapshots.newest(minEventSeq, () -> isClosed);
            final Set<String> names = null == snapshot ? Set.of() : snapshot.model().referenceData().contestedNames();
            if (names.isEmpty())
            {
                return snapshot;
            }

            final boolean isLastResort = rejected.contains(Source.FIRST_EVENT);
            LOGGER.warn("a snapshot does not tell which of two markets is called {}; {}", names, isLastResort ?
                "this gateway rejects that name, and exchangeInfo has the names to use" : "reading the events instead");
            return isLastResort ? snapshot : null;
        }
        catch (final RuntimeException ex)
        {
            LOGGER.warn("ignoring the latest snapshot, which is unreadable: {}", ex.toString());
            return null;
        }
    }

    private String textOf(final ModelStartPoint start)
    {
        return switch (start.source())
        {
            case FILE -> file + ", which has event " + (start.checkpoint().eventSeq() + 1);
            case SNAPSHOT -> "the nodes' snapshot after event " + start.checkpoint().eventSeq();
            default -> "the first event, because no snapshot saves many";
        };
    }

    @Override
    public void close()
    {
        isClosed = true;
        thread.interrupt();
        planner.close();
    }
}
