package io.lockstep.aeronpatch;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.cluster.ConsensusModule;
import io.aeron.status.ReadableCounter;

import java.lang.reflect.Field;

import static io.lockstep.aeronpatch.Reflection.field;

/** Reads how far the Raft log has been appended and recorded. Used by the consensus module's thread. */
public final class LogPositionReader
{
    private final Object agent;
    private final Object logPublisher;
    private final Field publication;
    private final Field recordedPosition;

    public LogPositionReader(final ConsensusModule consensusModule)
    {
        try
        {
            agent = Reflection.read(consensusModule, "conductor");
            logPublisher = Reflection.read(agent, "logPublisher");
            publication = field(logPublisher.getClass(), "publication");
            recordedPosition = field(agent.getClass(), "appendPosition");
        }
        catch (final ReflectiveOperationException ex)
        {
            throw Reflection.unreachable(ex);
        }
    }

    /** The end of the log that this node publishes; negative unless it leads. */
    public long appendedPosition()
    {
        final ExclusivePublication log = (ExclusivePublication)read(publication, logPublisher);
        return null == log ? Aeron.NULL_VALUE : log.position();
    }

    /** The archive's position in the log, which any thread may read. Null while the log is not being recorded. */
    public ReadableCounter recordedPosition()
    {
        return (ReadableCounter)read(recordedPosition, agent);
    }

    private static Object read(final Field field, final Object owner)
    {
        try
        {
            return field.get(owner);
        }
        catch (final IllegalAccessException ex)
        {
            throw Reflection.unreachable(ex);
        }
    }
}
