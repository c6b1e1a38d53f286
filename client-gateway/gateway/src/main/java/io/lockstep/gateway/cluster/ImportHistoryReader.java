package io.lockstep.gateway.cluster;

import io.lockstep.client.EventHandler;
import io.lockstep.client.EventTail;
import io.lockstep.client.TailHaltedException;
import io.lockstep.client.event.EventView;
import io.lockstep.gateway.model.keys.KeyDigest;
import io.lockstep.gateway.model.keys.SealedKey;
import io.lockstep.gateway.model.keys.SealedKeys;
import io.lockstep.gateway.security.ImportHistory;
import io.lockstep.sbe.event.ApiKeyChangedDecoder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** Reads the imports of API keys from the start of the event stream, on the caller's thread. Stateless. */
public final class ImportHistoryReader implements ImportHistory
{
    private static final Logger LOGGER = LoggerFactory.getLogger(ImportHistoryReader.class);
    private static final int EVENT_LIMIT = 1_024;
    private static final long PROGRESS_STEP = 5_000_000;
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long STALL_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);

    private final Supplier<EventTail.Context> contexts;

    public ImportHistoryReader(final Supplier<EventTail.Context> contexts)
    {
        this.contexts = contexts;
    }

    @Override
    public List<SealedKey> importsOf(final Set<KeyDigest> digests)
    {
        LOGGER.info("reading the imports of {} API keys, to see whether the key file was edited", digests.size());
        final Set<KeyDigest> wanted = new HashSet<>(digests);
        final SealedKeys found = new SealedKeys();
        final EventView view = new EventView();
        final EventHandler handler = (buffer, offset, length, eventSeq, endPosition, chainHash) ->
        {
            if (ApiKeyChangedDecoder.TEMPLATE_ID == view.wrap(buffer, offset).templateId() &&
                wanted.remove(new KeyDigest(view.apiKeyChanged().digestHigh(), view.apiKeyChanged().digestLow())))
            {
                found.apply(view.apiKeyChanged());
            }
            if (0 == eventSeq % PROGRESS_STEP)
            {
                LOGGER.info("read {} events; {} imports are still to come", eventSeq, wanted.size());
            }
        };
        try (EventTail tail = EventTail.launch(contexts.get().handler(handler)))
        {
            long progressNs = System.nanoTime();
            while (!wanted.isEmpty() && System.nanoTime() - progressNs < STALL_TIMEOUT_NS &&
                !Thread.currentThread().isInterrupted())
            {
                final long eventSeq = tail.eventSeq();
                if (0 == tail.poll(EVENT_LIMIT))
                {
                    LockSupport.parkNanos(PAUSE_NS);
                }
                progressNs = eventSeq == tail.eventSeq() ? progressNs : System.nanoTime();
            }
        }
        catch (final TailHaltedException ex)
        {
            LOGGER.warn("cannot read the imports; events.archive.dir may have them: {}", ex.getMessage());
        }
        return found.oldestFirst().stream().filter((key) -> SealedKey.IMPORTED_VERSION == key.version()).toList();
    }
}
