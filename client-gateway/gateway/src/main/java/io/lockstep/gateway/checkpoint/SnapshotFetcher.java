package io.lockstep.gateway.checkpoint;

import io.aeron.Aeron;
import io.aeron.RethrowingErrorHandler;
import io.aeron.archive.client.AeronArchive;
import io.aeron.exceptions.AeronException;
import io.lockstep.client.PrincipalKey;
import io.lockstep.client.SnapshotRecording;
import io.lockstep.idle.WakeupGroup;
import io.lockstep.gateway.model.SnapshotModelBuilder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/** Fetches the nodes' latest snapshot from their Aeron Archives. Calls block. Not thread-safe. */
public final class SnapshotFetcher
{
    private static final Logger LOGGER = LoggerFactory.getLogger(SnapshotFetcher.class);
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final String archives;
    private final String egressHost;
    private final String aeronDirectory;
    private final PrincipalKey key;

    public SnapshotFetcher(
        final String archives, final String egressHost, final String aeronDirectory, final PrincipalKey key)
    {
        this.archives = archives;
        this.egressHost = egressHost;
        this.aeronDirectory = aeronDirectory;
        this.key = key;
    }

    /**
     * The latest snapshot of the first node that responds.
     *
     * @param minEventSeq older snapshots are ignored.
     * @param isStopped polled while no node responds.
     * @return null if there is no such snapshot.
     * @throws IllegalArgumentException if no model can be built from the snapshot.
     */
    public SnapshotModelBuilder newest(final long minEventSeq, final BooleanSupplier isStopped)
    {
        return newest(minEventSeq, isStopped, SnapshotModelBuilder::new);
    }

    public SnapshotModelBuilder newest(
        final long minEventSeq, final BooleanSupplier isStopped, final Supplier<SnapshotModelBuilder> builders)
    {
        return ask("fetch a snapshot", isStopped, (archive) -> newest(archive, minEventSeq, builders));
    }

    /** Runs a query on the first node that answers it. Returns null once it is stopped. */
    <T> T ask(final String purpose, final BooleanSupplier isStopped, final Function<AeronArchive, T> query)
    {
        while (!isStopped.getAsBoolean())
        {
            for (final String endpoint : archives.split(","))
            {
                try (AeronArchive archive = connect(endpoint))
                {
                    return query.apply(archive);
                }
                catch (final AeronException ex)
                {
                    LOGGER.info("cannot {} from {}: {}", purpose, endpoint, ex.getMessage());
                }
            }
            LockSupport.parkNanos(PAUSE_NS);
        }
        return null;
    }

    private AeronArchive connect(final String endpoint)
    {
        final Aeron aeron = Aeron.connect(WakeupGroup.of(aeronDirectory).matchDriver(new Aeron.Context())
            .aeronDirectoryName(aeronDirectory)
            .subscriberErrorHandler(RethrowingErrorHandler.INSTANCE));
        // The archive client closes the Aeron client, also when it fails to connect.
        return AeronArchive.connect(new AeronArchive.Context()
            .aeron(aeron)
            .ownsAeronClient(true)
            .controlRequestChannel("aeron:udp?endpoint=" + endpoint)
            .controlResponseChannel("aeron:udp?endpoint=" + egressHost + ":0")
            .credentialsSupplier(key));
    }

    private SnapshotModelBuilder newest(
        final AeronArchive archive, final long minEventSeq, final Supplier<SnapshotModelBuilder> builders)
    {
        // Skip incomplete snapshots, as the nodes do.
        for (final SnapshotRecording recording : SnapshotRecording.newestFirst(archive))
        {
            final SnapshotModelBuilder snapshot = builders.get();
            final BooleanSupplier isTooOld = () -> snapshot.hasBegun() && snapshot.eventSeq() < minEventSeq;
            recording.replay(egressHost, snapshot::onRecord, isTooOld);
            if (isTooOld.getAsBoolean())
            {
                return null;
            }
            if (snapshot.isWhole())
            {
                return snapshot;
            }
        }
        return null;
    }
}
