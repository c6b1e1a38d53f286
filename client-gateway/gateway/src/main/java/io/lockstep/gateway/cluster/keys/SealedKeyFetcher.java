package io.lockstep.gateway.cluster.keys;

import io.aeron.driver.MediaDriver;
import io.lockstep.client.Checkpoint;
import io.lockstep.client.EventTail;
import io.lockstep.client.PrincipalKey;
import io.lockstep.client.event.EventView;
import io.lockstep.gateway.checkpoint.SnapshotFetcher;
import io.lockstep.gateway.cluster.ClusterConnection;
import io.lockstep.gateway.cluster.ImportHistoryReader;
import io.lockstep.gateway.model.SnapshotModelBuilder;
import io.lockstep.gateway.model.keys.SealedKey;
import io.lockstep.gateway.model.keys.SealedKeys;
import io.lockstep.gateway.security.ImportHistory;
import io.lockstep.gateway.security.KeyReplica;
import io.lockstep.idle.WakeupGroup;
import io.lockstep.net.MediaDrivers;
import io.lockstep.sbe.event.ApiKeyChangedDecoder;
import io.lockstep.sbe.event.ApiKeyRevokedDecoder;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/**
 * Reads the cluster's API keys once, from a node's snapshot and the events after it. It opens no cluster session, and
 * has a media driver of its own, so it can run beside a gateway with the same configuration. Single-threaded.
 */
public final class SealedKeyFetcher implements KeyReplica, AutoCloseable
{
    private static final Logger LOGGER = LoggerFactory.getLogger(SealedKeyFetcher.class);
    private static final long TIMEOUT_S = 60;
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final int EVENT_LIMIT = 1_024;

    private final ClusterConnection.Settings settings;
    private final PrincipalKey key;
    private final ErrorHandler errorHandler = (error) -> LOGGER.debug("cluster connection: {}", error.toString());
    private MediaDriver driver;
    private SealedKeys keys = new SealedKeys();

    public SealedKeyFetcher(final ClusterConnection.Settings settings)
    {
        this.settings = settings;
        this.key = PrincipalKey.read(settings.keyFile());
    }

    /** @throws IllegalStateException if the keys cannot be read within a minute. */
    public void fetch()
    {
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_S);
        final BooleanSupplier isLate = () -> System.nanoTime() - deadlineNs > 0;
        try
        {
            driver = MediaDriver.launch(
                settings.udp().configure(MediaDrivers.context(null, new WakeupGroup(), errorHandler)));
            final SnapshotModelBuilder snapshot =
                new SnapshotFetcher(settings.archives(), settings.egressHost(), driver.aeronDirectoryName(), key)
                .newest(1, isLate, SnapshotModelBuilder::ofApiKeys);
            final EventTail.Context context = tailContext();
            if (null != snapshot)
            {
                keys = snapshot.model().apiKeys();
                context.checkpoint(new Checkpoint(snapshot.eventSeq(), snapshot.eventPosition(), snapshot.chainHash()));
            }
            readEvents(context, isLate);
        }
        catch (final RuntimeException ex)
        {
            throw new IllegalStateException("cannot read the cluster's API keys: " + ex.getMessage(), ex);
        }
    }

    private void readEvents(final EventTail.Context context, final BooleanSupplier isLate)
    {
        final EventView view = new EventView();
        context.handler((buffer, offset, length, eventSeq, endPosition, chainHash) ->
        {
            final int templateId = view.wrap(buffer, offset).templateId();
            if (ApiKeyChangedDecoder.TEMPLATE_ID == templateId)
            {
                keys.apply(view.apiKeyChanged());
            }
            else if (ApiKeyRevokedDecoder.TEMPLATE_ID == templateId)
            {
                keys.apply(view.apiKeyRevoked());
            }
        });
        try (EventTail tail = EventTail.launch(context))
        {
            while (!tail.isCaughtUp())
            {
                if (isLate.getAsBoolean())
                {
                    throw new IllegalStateException("the events take over " + TIMEOUT_S + " s; take a snapshot first");
                }
                if (0 == tail.poll(EVENT_LIMIT))
                {
                    LockSupport.parkNanos(PAUSE_NS);
                }
            }
        }
    }

    private EventTail.Context tailContext()
    {
        return ClusterConnection.tailContext(settings, key, driver.aeronDirectoryName(), errorHandler);
    }

    /** Call it after {@link #fetch}. */
    public ImportHistory importHistory()
    {
        return new ImportHistoryReader(this::tailContext);
    }

    @Override
    public SealedKeys sealedKeys()
    {
        return keys;
    }

    @Override
    public long keysAgeNs()
    {
        return NEVER_CONFIRMED;
    }

    @Override
    public void listenToKeys(final BiConsumer<SealedKey, SealedKey> listener)
    {
        // The keys do not change after the fetch.
    }

    @Override
    public void close()
    {
        CloseHelper.quietClose(driver);
    }
}
