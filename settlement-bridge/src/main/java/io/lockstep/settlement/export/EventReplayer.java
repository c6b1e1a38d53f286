package io.lockstep.settlement.export;

import io.aeron.driver.MediaDriver;
import io.lockstep.client.Checkpoint;
import io.lockstep.client.EventHandler;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.source.ClusterEventSource;
import io.lockstep.settlement.source.EventSource;
import io.lockstep.settlement.source.MediaDriverLauncher;
import io.lockstep.settlement.verify.NodeArchiveReader;
import org.agrona.CloseHelper;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;

/** Replays all recorded events from the nodes' archives, from event 1, verifying the hash chain. Single-threaded. */
public final class EventReplayer implements AutoCloseable
{
    private static final String LOG_CONFIGURATION = "logback.configurationFile";
    private static final int FRAGMENT_LIMIT = 256;
    private static final long IDLE_NS = TimeUnit.MICROSECONDS.toNanos(200);
    private static final long SILENCE_NS = TimeUnit.SECONDS.toNanos(15);
    private static final long PROGRESS_NS = TimeUnit.SECONDS.toNanos(10);

    private final SettlementConfiguration configuration;
    private final String aeronDir;
    private final MediaDriver driver;
    private long lastSeq;
    private long position;
    private boolean isWanted = true;

    /** Receives the replayed events. */
    @FunctionalInterface
    public interface Reader
    {
        /**
         * @param endPosition the event stream's position after the event.
         * @return false to stop the replay.
         */
        boolean onEvent(RecordedEvent event, long endPosition);
    }

    public EventReplayer(final SettlementConfiguration configuration)
    {
        this.configuration = configuration;
        if (null == System.getProperty(LOG_CONFIGURATION))
        {
            // The bridge logs to standard output, which would garble a tool's output.
            System.setProperty(LOG_CONFIGURATION, "logback-verify.xml");
        }
        // Use a private media driver, because the bridge's may stop at any time.
        this.aeronDir = configuration.aeronDir() + "-history-" + ProcessHandle.current().pid();
        this.driver = MediaDriverLauncher.launchUnlessRunning(aeronDir);
    }

    /**
     * Replays until the reader stops, or to the current end of the recording.
     *
     * @throws Exception when no node can be read to that end.
     */
    public void read(final Reader reader) throws Exception
    {
        final long end = end();
        final RecordedEvent event = new RecordedEvent();
        final EventHandler handler = (buffer, offset, length, eventSeq, endPosition, chainHash) ->
        {
            if (isWanted && position < end)
            {
                isWanted = reader.onEvent(event.wrap(buffer, offset, length, chainHash), endPosition);
                lastSeq = eventSeq;
                position = endPosition;
            }
        };
        try (EventSource.Tail tail = new ClusterEventSource(configuration.clusterArchives(),
            configuration.clusterEgressHost(), configuration.clusterKeyFile(), aeronDir, () -> false)
            .open(0, Checkpoint.START, handler))
        {
            poll(tail, end);
        }
    }

    private void poll(final EventSource.Tail tail, final long end) throws TimeoutException
    {
        long heardNs = System.nanoTime();
        long reportedNs = heardNs;
        while (isWanted && position < end)
        {
            final long before = position;
            if (0 == tail.poll(FRAGMENT_LIMIT))
            {
                LockSupport.parkNanos(IDLE_NS);
            }
            final long nowNs = System.nanoTime();
            heardNs = position > before ? nowNs : heardNs;
            if (nowNs - heardNs > SILENCE_NS)
            {
                throw new TimeoutException(
                    "replay timed out after event " + lastSeq + ", at position " + position + " of " + end);
            }
            if (nowNs - reportedNs > PROGRESS_NS)
            {
                reportedNs = nowNs;
                System.err.println("event " + lastSeq + ", " + 100 * position / end + " %");
            }
        }
    }

    private long end() throws Exception
    {
        long end = 0;
        Exception failure = null;
        for (final String archive : configuration.clusterArchives().split(","))
        {
            try
            {
                end = Math.max(end, new NodeArchiveReader(archive, configuration.clusterEgressHost(),
                    configuration.clusterKeyFile(), aeronDir).recordedPosition());
            }
            catch (final Exception ex)
            {
                failure = ex;
            }
        }
        if (0 == end)
        {
            throw null == failure ? new IllegalStateException("the nodes have recorded no event yet") : failure;
        }
        return end;
    }

    @Override
    public void close()
    {
        CloseHelper.quietClose(driver);
    }
}
