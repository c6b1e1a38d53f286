package io.lockstep.settlement.export;

import io.aeron.driver.MediaDriver;
import io.lockstep.client.Checkpoint;
import io.lockstep.client.EventHandler;
import io.lockstep.client.event.EventView;
import io.lockstep.settlement.checkpoint.CheckpointFolder;
import io.lockstep.settlement.checkpoint.CheckpointOptions;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.source.ChainProbe;
import io.lockstep.settlement.source.ClusterEventSource;
import io.lockstep.settlement.source.EventSource;
import io.lockstep.settlement.source.MediaDriverLauncher;
import io.lockstep.settlement.verify.NodeArchiveReader;
import org.agrona.CloseHelper;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** Replays the recorded events from the event archive and the nodes, verifying the hash chain. Single-threaded. */
public final class EventReplayer implements AutoCloseable
{
    private static final int FRAGMENT_LIMIT = 256;
    private static final long IDLE_NS = TimeUnit.MICROSECONDS.toNanos(200);
    private static final long SILENCE_NS = TimeUnit.SECONDS.toNanos(15);
    private static final long PROGRESS_NS = TimeUnit.SECONDS.toNanos(10);

    private final SettlementConfiguration configuration;
    private final String aeronDir;
    private final MediaDriver driver;
    private long lastSeq;
    private long position;
    private CheckpointFolder.Mark mark = new CheckpointFolder.Mark(0, Checkpoint.START, 0);
    private boolean isAtCommandEnd;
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

    /** A reader whose state a checkpoint can hold. */
    public interface ResumableReader extends Reader
    {
        /** Begins the names of the checkpoint files. */
        String kind();

        /** The object that holds all that the reader has learnt from the events. */
        Object state();

        /** The last event that is part of the state. */
        long eventSeq();

        /** Whether the reader's result needs only the state after this event, and later events. */
        boolean canBeginAfter(CheckpointFolder.Mark mark);
    }

    public EventReplayer(final SettlementConfiguration configuration)
    {
        this.configuration = configuration;
        // Use a private media driver, because the bridge's may stop at any time.
        this.aeronDir = configuration.aeronDir() + "-history-" + ProcessHandle.current().pid();
        this.driver = MediaDriverLauncher.launchUnlessRunning(aeronDir, configuration.udp());
    }

    /**
     * Replays until the reader stops, or to the current end of the recording.
     *
     * @throws Exception when no node can be read to that end.
     */
    public void read(final Reader reader) throws Exception
    {
        read(reader, end());
    }

    /** As {@link #read(Reader)}, but from the event after a given one. It may be called more than once. */
    public void readAfter(final Checkpoint last, final Reader reader) throws Exception
    {
        mark = new CheckpointFolder.Mark(0, last, 0);
        isWanted = true;
        read(reader);
    }

    /** Whether the next recorded event proves that this one is part of the history. */
    public boolean continues(final Checkpoint last)
    {
        return null == ChainProbe.mismatch(source(), last);
    }

    /** Returns the readers of the nodes' Aeron archives. */
    public List<NodeArchiveReader> nodes()
    {
        return Stream.of(configuration.clusterArchives().split(",")).map((archive) -> new NodeArchiveReader(
            archive, configuration.clusterEgressHost(), configuration.clusterKeyFile(), aeronDir)).toList();
    }

    /**
     * As {@link #read(Reader)}, but from the newest usable checkpoint. Leaves a checkpoint of the last event.
     *
     * @param checkpoints without a folder it reads from event 1, and leaves none.
     */
    public void read(final ResumableReader reader, final CheckpointOptions checkpoints) throws Exception
    {
        checkpoints.validate();
        final long end = end();
        if (null == checkpoints.dir())
        {
            read(reader, end);
            return;
        }
        final CheckpointFolder folder =
            new CheckpointFolder(checkpoints.dir(), reader.kind(), configuration.clusterKeyFile());
        // A checkpoint is verified with the event after it, so it must lie before the end.
        final CheckpointFolder.Found found = folder.newest(
            (saved) -> saved.last().position() < end && reader.canBeginAfter(saved),
            (saved) -> ChainProbe.mismatch(source(), saved.last()));
        if (null != found)
        {
            folder.restore(found, reader.state());
            mark = found.mark();
        }
        read((event, endPosition) ->
        {
            final boolean wantsMore = reader.onEvent(event, endPosition);
            if (reader.eventSeq() == event.view().header().eventSeq())
            {
                onApplied(event, endPosition);
            }
            return wantsMore;
        }, end);
        if (isAtCommandEnd)
        {
            folder.save(mark, reader.state());
            folder.keepLast(checkpoints.keptCount());
        }
    }

    private void onApplied(final RecordedEvent event, final long endPosition)
    {
        final EventView view = event.view();
        final long eventSeq = view.header().eventSeq();
        mark = new CheckpointFolder.Mark(1 == eventSeq ? view.genesis().chainId() : mark.chainId(),
            new Checkpoint(eventSeq, endPosition, event.chainHash()), view.header().clusterTimeNs());
        isAtCommandEnd = 0 != view.header().lastOfCommand();
    }

    private void read(final Reader reader, final long end) throws Exception
    {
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
        lastSeq = mark.last().eventSeq();
        position = mark.last().position();
        try (EventSource.Tail tail = source().open(0, mark.last(), handler))
        {
            poll(tail, end);
        }
    }

    private EventSource source()
    {
        return new ClusterEventSource(configuration.clusterArchives(), configuration.eventArchive(),
            configuration.clusterEgressHost(), configuration.clusterKeyFile(), aeronDir, () -> false);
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
                    "replay timed out after event " + lastSeq + ", at position " + position + " of " + end +
                    tail.lastProblem());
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
        for (final NodeArchiveReader node : nodes())
        {
            try
            {
                end = Math.max(end, node.recordedPosition());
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
