package io.lockstep.aeronpatch;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.cluster.ConsensusModule;
import io.aeron.status.ReadableCounter;

import java.lang.invoke.VarHandle;

/** Reads how far the Raft log has been appended and recorded. Used by the consensus module's thread. */
public final class LogPositionReader
{
    private static final VarHandle PUBLICATION = Reflection.handle("io.aeron.cluster.LogPublisher", "publication");
    private static final VarHandle RECORDED_POSITION =
        Reflection.handle("io.aeron.cluster.ConsensusModuleAgent", "appendPosition");

    private final Object agent;
    private final Object logPublisher;

    public LogPositionReader(final ConsensusModule consensusModule)
    {
        try
        {
            agent = Reflection.read(consensusModule, "conductor");
            logPublisher = Reflection.read(agent, "logPublisher");
        }
        catch (final ReflectiveOperationException ex)
        {
            throw Reflection.unreachable(ex);
        }
    }

    /** The end of the log that this node publishes; negative unless it leads. */
    public long appendedPosition()
    {
        final ExclusivePublication log = (ExclusivePublication)PUBLICATION.get(logPublisher);
        return null == log ? Aeron.NULL_VALUE : log.position();
    }

    /** The archive's position in the log, which any thread may read. Null while the log is not being recorded. */
    public ReadableCounter recordedPosition()
    {
        return (ReadableCounter)RECORDED_POSITION.get(agent);
    }
}
