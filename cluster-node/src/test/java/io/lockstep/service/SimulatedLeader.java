package io.lockstep.service;

import io.lockstep.sbe.client.SetMessageLimitEncoder;
import io.lockstep.service.Replica.Entry;
import io.lockstep.service.ingress.MessageLimitEnforcer;
import io.lockstep.service.session.ConnectedSession;
import io.lockstep.service.session.Principal;
import io.lockstep.service.status.KeyActivities;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** The real service with one session of the key {@code firm}, for a client on the same thread and clock. */
public final class SimulatedLeader
{
    /** The earliest time that the clock may have. */
    public static final long START_NS = ServiceFixture.NOW_NS + 1_000_000;
    public static final long ACCOUNT_ID = 1001;

    private static final int STAFF = 0;
    private static final int FIRM = 1;

    private final ConnectedSession[] sessions = {new ConnectedSession(null, Principal.of("staff", "ADMIN", "")), null};
    private final Replica replica = new Replica(sessions);
    private final List<Entry> log = new ArrayList<>();
    private final LongSupplier clock;
    private final Consumer<byte[]> client;
    private MessageLimitEnforcer enforcer;
    private boolean hasClosedSession;

    public SimulatedLeader(final LongSupplier clock, final Consumer<byte[]> client)
    {
        this.clock = clock;
        this.client = client;
        replica.service().setUp();
        takeSnapshot();
        loadSession();
    }

    public void send(final byte[] message)
    {
        append(Entry.Kind.MESSAGE, message, FIRM);
    }

    public void setLimit(final int messagesPerSecond)
    {
        final ServiceFixture service = replica.service();
        final int length = new SetMessageLimitEncoder().wrapAndApplyHeader(service.buffer, 0, service.header)
            .correlationId(log.size()).keyName("").messagesPerSecond(messagesPerSecond).limit();
        append(Entry.Kind.MESSAGE, Arrays.copyOf(service.buffer.byteArray(), length), STAFF);
    }

    public void tick()
    {
        append(Entry.Kind.TIMER, null, STAFF);
    }

    public void takeSnapshot()
    {
        append(Entry.Kind.SNAPSHOT, null, STAFF);
    }

    /** Another node loads the last snapshot, replays the log as a follower, and then leads. */
    public void failOver()
    {
        replica.crash(0, 0);
        replica.service().egress.isLeader = false;
        loadSession();
        log.subList(replica.applied(), log.size()).forEach(this::apply);
        replica.service().egress.isLeader = true;
    }

    public boolean hasClosedSession()
    {
        return hasClosedSession;
    }

    public long openOrderCount()
    {
        return replica.service().core.openOrderCount();
    }

    private void loadSession()
    {
        final ServiceFixture service = replica.service();
        sessions[FIRM] = new ConnectedSession(null, Principal.of("firm", "TRADER", Long.toString(ACCOUNT_ID)));
        enforcer = new MessageLimitEnforcer(
            service.ingress, service.egress, new KeyActivities(), (id) -> hasClosedSession = true);
        enforcer.onLoaded(sessions[FIRM]);
    }

    private void append(final Entry.Kind kind, final byte[] message, final int session)
    {
        final Entry entry = new Entry(kind, message, session, 256L * (100 + log.size()), clock.getAsLong());
        log.add(entry);
        apply(entry);
        final ServiceFixture.KeptEgress egress = replica.service().egress;
        for (int i = 0; i < egress.replies.size(); i++)
        {
            if (sessions[FIRM] == egress.receivers.get(i))
            {
                client.accept(egress.replies.get(i).byteArray());
            }
        }
    }

    private void apply(final Entry entry)
    {
        replica.apply(entry);
        if (Entry.Kind.MESSAGE == entry.kind())
        {
            enforcer.onMessage(sessions[entry.session()]);
        }
        else if (Entry.Kind.TIMER == entry.kind())
        {
            enforcer.onTick(entry.timestampNs());
        }
    }
}
