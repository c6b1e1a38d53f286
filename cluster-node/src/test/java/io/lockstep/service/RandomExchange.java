package io.lockstep.service;

import io.lockstep.core.reference.Command;
import io.lockstep.core.reference.OracleRun;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.event.EventHeaderDecoder;
import io.lockstep.service.session.ConnectedSession;
import io.lockstep.service.session.Principal;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.List;

/**
 * The events and snapshot that a node records for random commands, with ids and amounts up to their bounds. Public for
 * tests in other packages.
 */
public final class RandomExchange
{
    private final Replica replica = new Replica(
        new ConnectedSession(null, Principal.of("all", "GATEWAY,CASHIER,ADMIN,BRIDGE", "")));

    /**
     * @param seed          of the commands.
     * @param commandCount  of them.
     * @param snapshotAfter how many of them the node takes a snapshot.
     */
    public RandomExchange(final long seed, final int commandCount, final int snapshotAfter)
    {
        this(seed, commandCount, snapshotAfter, 5);
    }

    /** The same with the commands and rules of a feature level. */
    public RandomExchange(final long seed, final int commandCount, final int snapshotAfter, final int featureLevel)
    {
        this(seed, commandCount, snapshotAfter, featureLevel, featureLevel);
    }

    /** The same with the commands of a higher level, some of which the cluster rejects. */
    public RandomExchange(
        final long seed, final int commandCount, final int snapshotAfter, final int featureLevel, final int sentLevel)
    {
        final CommandWire wire = new CommandWire();
        wire.featureLevel = featureLevel;
        final List<Command> commands = OracleRun.commands(seed, commandCount, sentLevel);
        final int snapshotAt = commands.size() - commandCount + snapshotAfter;
        long logPosition = 0;
        for (int i = 0; i < commands.size(); i++)
        {
            final int length = commands.get(i).sendTo(wire);
            final byte[] message = new byte[length];
            wire.buffer.getBytes(0, message);
            logPosition += 64;
            replica.apply(new Replica.Entry(
                0 == length ? Replica.Entry.Kind.TIMER : Replica.Entry.Kind.MESSAGE, message, 0, logPosition,
                commands.get(i).timestampNs()));
            if (i == snapshotAt)
            {
                replica.apply(new Replica.Entry(Replica.Entry.Kind.SNAPSHOT, null, 0, logPosition, 0));
            }
        }
    }

    /** Number of events. */
    public int eventCount()
    {
        return replica.eventCount();
    }

    /**
     * @param eventSeq of an event.
     * @return the event as it is recorded.
     */
    public UnsafeBuffer event(final long eventSeq)
    {
        return new UnsafeBuffer(replica.event((int)eventSeq - 1));
    }

    /**
     * @param eventSeq of an event.
     * @return whether it is the last of its command.
     */
    public boolean isLastOfCommand(final long eventSeq)
    {
        return 0 != new EventHeaderDecoder()
            .wrap(event(eventSeq), MessageHeaderDecoder.ENCODED_LENGTH).lastOfCommand();
    }

    /** Records of the snapshot. */
    public List<byte[]> snapshot()
    {
        return replica.snapshots().get(0).records();
    }
}
