package io.lockstep.service;

import io.lockstep.core.ExchangeEvents;
import io.lockstep.service.events.EventEncoder;
import io.lockstep.service.events.EventPublisher;
import io.lockstep.service.events.RecordedTail;
import io.lockstep.service.session.CommandContext;
import io.lockstep.service.status.ServiceStatus;
import org.agrona.CloseHelper;

import java.nio.file.Path;

/**
 * Runs the node's event encoder without a node: the same SBE encoding, hash chain and positions, written to memory or
 * to a recording. It is in this package because the encoder is package-private. Single-threaded.
 */
public final class EventEncoderFixture implements AutoCloseable
{
    /** Approximate size of a command in the Raft log. */
    private static final long LOG_BYTES_PER_COMMAND = 192;

    private final CommandContext command = new CommandContext();
    private final ServiceStatus status = new ServiceStatus();
    private final EventPublisher publisher = new EventPublisher(command, status);
    private final ExchangeEvents encoder = new EventEncoder(command, publisher, status);
    private final MemoryEventChannel memory;
    private final DurableEventRecorder archive;

    public EventEncoderFixture()
    {
        this(null);
    }

    /**
     * Starts an empty stream.
     *
     * @param folder new or empty folder for the recording; null to write to memory.
     */
    public EventEncoderFixture(final Path folder)
    {
        memory = null == folder ? new MemoryEventChannel() : null;
        archive = null == folder ? null : new DurableEventRecorder(folder);
        publisher.start(null == folder ? memory : archive.recording(), RecordedTail.emptyAt(0));
        publisher.onNewLeadershipTerm(0);
    }

    /** Returns the listener to pass to the core. */
    public ExchangeEvents listener()
    {
        return encoder;
    }

    public void beginCommand(final long nowNs)
    {
        command.logPosition += LOG_BYTES_PER_COMMAND;
        publisher.beginCommand(nowNs);
    }

    /** Completes the current command's events. */
    public void endCommand()
    {
        publisher.endCommand();
    }

    /** Returns the chain hash over all events so far. */
    public long chainHash()
    {
        return publisher.chainHash();
    }

    /** Does the work that a node does between log entries. */
    public void doBackgroundWork()
    {
        if (null != archive)
        {
            archive.recording().publish(System.nanoTime());
        }
    }

    /** Waits until all events are in the term buffers, and on disk if they are recorded. */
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
