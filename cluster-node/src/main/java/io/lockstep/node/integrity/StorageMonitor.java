package io.lockstep.node.integrity;

import io.lockstep.aeronpatch.DamagedFileException;
import io.lockstep.restore.DurableFiles;
import io.lockstep.util.StoppableLoop;
import org.agrona.IoUtil;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Keeps a running node's proofs current: it fsyncs the {@link Watermark}, and renews the copy of the metadata. The
 * metadata must continue its copy, so damage never gets into the copy.
 */
public final class StorageMonitor extends StoppableLoop
{
    private static final Logger LOG = LoggerFactory.getLogger(StorageMonitor.class);
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
    /**
     * Files are also checked periodically, because damage does not change a file's modification time, and a write
     * through a mapping may not.
     */
    private static final int ROUNDS_PER_FULL_CHECK = 60;
    /** A single failed check is not damage, because the read may have overlapped an update. */
    private static final int FAILURES_FOR_DAMAGE = 3;
    private static final long CLOSE_TIMEOUT_MS = TimeUnit.SECONDS.toMillis(10);

    private final Path dataDir;
    private final Watermark watermark;
    private final LongSupplier syncedEventPosition;
    private final Supplier<Optional<Instant>> clock;
    private final Consumer<String> onFatalDamage;
    private MetadataFiles copy;
    private List<Long> copiedVersion = List.of();
    private int failureCount;

    /** @param clock supplies the time, unless it is in doubt. Nothing that was set aside expires then. */
    public StorageMonitor(
        final Path dataDir,
        final Watermark watermark,
        final LongSupplier syncedEventPosition,
        final Supplier<Optional<Instant>> clock,
        final Consumer<String> onFatalDamage)
    {
        super("storage-monitor");
        this.dataDir = dataDir;
        this.watermark = watermark;
        this.syncedEventPosition = syncedEventPosition;
        this.clock = clock;
        this.onFatalDamage = onFatalDamage;
        copy = MetadataFiles.readCopy(dataDir);
    }

    @Override
    public void run()
    {
        for (long round = 0; !isStopped(); round++)
        {
            final boolean isFullCheck = 0 == round % ROUNDS_PER_FULL_CHECK;
            update(isFullCheck);
            if (isFullCheck)
            {
                purgeSetAside();
            }
            pause(INTERVAL_NS);
        }
    }

    private void purgeSetAside()
    {
        try
        {
            clock.get().ifPresent(new SetAsideStore(dataDir)::purge);
        }
        catch (final UncheckedIOException ex)
        {
            LOG.warn("cannot purge {}: {}", SetAsideStore.FOLDER, ex.getMessage());
        }
    }

    private synchronized void update(final boolean isFullCheck)
    {
        try
        {
            watermark.onEventsSynced(syncedEventPosition.getAsLong());
            watermark.force();
            final List<Long> version =
                Stream.of(MetadataFiles.recordingLogFile(dataDir), MetadataFiles.catalogFile(dataDir))
                .map(Path::toFile).flatMap((file) -> Stream.of(file.lastModified(), file.length())).toList();
            if (isFullCheck || failureCount > 0 || !version.equals(copiedVersion))
            {
                renewCopy();
                copiedVersion = version;
                failureCount = 0;
            }
        }
        catch (final DamagedFileException ex)
        {
            if (FAILURES_FOR_DAMAGE == ++failureCount)
            {
                onFatalDamage.accept(ex.getMessage());
            }
        }
        catch (final UncheckedIOException ex)
        {
            // Only warn: an outdated copy and an outdated watermark are safe, and a full disk stops the log by itself.
            LOG.warn("cannot renew {} or {}: {}", Watermark.FILE, MetadataFiles.COPY, ex.getMessage());
        }
    }

    private void renewCopy() throws DamagedFileException
    {
        final MetadataFiles current = MetadataFiles.read(dataDir, copy);
        if (null != current.recordingLog().lastTerm())
        {
            current.writeCopy(dataDir);
            copy = current;
        }
    }

    /** Makes a change to the metadata that the copy would take for damage. */
    public synchronized void changeMetadata(final Runnable change)
    {
        update(true);
        if (0 == failureCount)
        {
            IoUtil.deleteIfExists(dataDir.resolve(MetadataFiles.COPY).toFile());
            DurableFiles.sync(dataDir);
            copy = null;
            change.run();
            update(true);
        }
    }

    /** Call it after the archive has stopped, so that the copy has the final state. */
    @Override
    public void close()
    {
        stopAndJoin(CLOSE_TIMEOUT_MS);
        update(true);
    }
}
