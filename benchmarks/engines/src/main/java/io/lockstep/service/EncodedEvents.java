package io.lockstep.service;

import io.lockstep.core.ExchangeEvents;
import org.agrona.CloseHelper;

import java.nio.file.Path;

/**
 * The node's own event encoder outside of a node: SBE, chain hash, positions, all as there, written to memory or to a
 * recording. Lives in this package because the encoder is nobody else's business. Not safe for use by several threads.
 */
public final class EncodedEvents implements AutoCloseable
{
    /** What a command takes in the consensus log, more or less. */
    private static final long LOG_BYTES_PER_COMMAND = 192;

    private final CommandContext command = new CommandContext();
    private final NodeStatus status = new NodeStatus();
    private final EventPublisher publisher = new EventPublisher(command, status);
    private final ExchangeEvents encoder = new EventEncoder(command, publisher, status);
    private final MemoryEventChannel memory;
    private final EventArchive archive;

    /**
     * An empty stream in memory.
     */
    public EncodedEvents()
    {
        this(null);
    }

    /**
     * An empty stream.
     *
     * @param folder to record it in, new or empty; null for memory.
     */
    public EncodedEvents(final Path folder)
    {
        memory = null == folder ? new MemoryEventChannel() : null;
        archive = null == folder ? null : new EventArchive(folder);
        publisher.start(null == folder ? memory : archive.recording(), RecordedTail.emptyAt(0));
        publisher.onNewLeadershipTerm(0);
    }

    /**
     * @return where a core is to tell what happened.
     */
    public ExchangeEvents listener()
    {
        return encoder;
    }

    /**
     * @param nowNs cluster time of the next command.
     */
    public void beginCommand(final long nowNs)
    {
        command.logPosition += LOG_BYTES_PER_COMMAND;
        publisher.beginCommand(nowNs);
    }

    /**
     * The last event of a command is written now.
     */
    public void endCommand()
    {
        publisher.endCommand();
    }

    /**
     * @return hash over all events.
     */
    public long chainHash()
    {
        return publisher.chainHash();
    }

    /** Do what a node does between the entries of its log. */
    public void doBackgroundWork()
    {
        if (null != archive)
        {
            archive.recording().publish(System.nanoTime());
        }
    }

    /** Wait until all events are in the terms, and on disk if they are recorded. */
    public void awaitRecorded()
    {
        if (null == archive)
        {
            memory.publish();
        }
        else
        {
            archive.recording().awaitRecorded(publisher.eventPosition());
        }
    }

    @Override
    public void close()
    {
        CloseHelper.close(archive);
    }
}
