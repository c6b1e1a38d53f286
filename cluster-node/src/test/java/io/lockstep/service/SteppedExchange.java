package io.lockstep.service;

import io.lockstep.core.ExchangeStateMachine;
import io.lockstep.core.reference.Command;
import io.lockstep.core.reference.OracleRun;
import io.lockstep.sbe.FeatureLevel;
import io.lockstep.service.session.ConnectedSession;
import io.lockstep.service.session.Principal;
import org.agrona.DirectBuffer;

import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * A node without Aeron that applies random commands up to any point, and then takes an operator's. Two of them with
 * the same seed have the same events. Public for tests in other packages.
 */
public final class SteppedExchange
{
    private static final int OPERATOR = 1;

    private final Replica replica = new Replica(
        new ConnectedSession(null, Principal.of("all", "GATEWAY,CASHIER,ADMIN,BRIDGE", "")),
        new ConnectedSession(null, Principal.of("admin", "ADMIN,CASHIER", "")));
    private final CommandWire wire = new CommandWire();
    private final List<Command> commands;
    private int applied;
    private long logPosition;
    private long nowNs;

    /** Applies the commands that set the exchange up, but none of the {@code count} random ones. */
    public SteppedExchange(final long seed, final int count)
    {
        this(OracleRun.commands(seed, count, FeatureLevel.LATEST), FeatureLevel.LATEST);
        advance(commands.size() - count);
    }

    /** An exchange before its genesis, which has applied none of the commands. */
    public SteppedExchange(final List<Command> commands, final int featureLevel)
    {
        wire.featureLevel = featureLevel;
        this.commands = commands;
    }

    /** Applies the next random commands. */
    public SteppedExchange advance(final int count)
    {
        commands.subList(applied, applied + count).forEach(this::apply);
        applied += count;
        return this;
    }

    /** Applies a command that is not one of the list. */
    public void apply(final Command command)
    {
        nowNs = Math.max(nowNs, command.timestampNs());
        apply(0, wire.buffer, 0, command.sendTo(wire), command.timestampNs());
    }

    /** Opens a TRADER session for all accounts. The result supplies the messages that the last command sent it. */
    public Supplier<List<DirectBuffer>> watchReports()
    {
        final ServiceFixture.KeptEgress egress = replica.service().egress;
        final ConnectedSession trader = replica.service().trader("watcher", "1-" + Long.MAX_VALUE);
        return () -> IntStream.range(0, egress.replies.size()).filter((i) -> trader == egress.receivers.get(i))
            .mapToObj(egress.replies::get).toList();
    }

    public ExchangeStateMachine core()
    {
        return replica.service().core;
    }

    /** Begins a new leadership term at a later time, as a cluster does that starts from a backup. */
    public void restartAt(final long timeNs)
    {
        nowNs = timeNs;
        replica.apply(new Replica.Entry(Replica.Entry.Kind.TERM, null, 0, logPosition, nowNs));
    }

    /** Applies a message of a principal with the roles ADMIN and CASHIER, and returns the replies. */
    public List<DirectBuffer> send(final DirectBuffer buffer, final int offset, final int length)
    {
        apply(OPERATOR, buffer, offset, length, ++nowNs);
        return List.copyOf(replica.service().egress.replies);
    }

    private void apply(
        final int session, final DirectBuffer buffer, final int offset, final int length, final long timeNs)
    {
        final byte[] message = new byte[length];
        buffer.getBytes(offset, message);
        logPosition += 64;
        replica.apply(new Replica.Entry(0 == length ? Replica.Entry.Kind.TIMER : Replica.Entry.Kind.MESSAGE,
            message, session, logPosition, timeNs));
    }

    /** Takes a snapshot, and returns its records. */
    public List<byte[]> snapshot()
    {
        replica.apply(new Replica.Entry(Replica.Entry.Kind.SNAPSHOT, null, 0, logPosition, 0));
        return replica.snapshots().get(replica.snapshots().size() - 1).records();
    }

    public long nowNs()
    {
        return nowNs;
    }

    /** All events as they are recorded. */
    public List<byte[]> events()
    {
        return eventsAfter(0);
    }

    public List<byte[]> eventsAfter(final long eventSeq)
    {
        return IntStream.range((int)eventSeq, replica.eventCount()).mapToObj(replica::event).toList();
    }
}
