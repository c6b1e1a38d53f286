package io.lockstep.service;

import io.lockstep.core.reference.Command;
import io.lockstep.core.reference.OracleRun;
import io.lockstep.sbe.FeatureLevel;
import io.lockstep.sbe.client.SettlementAckEncoder;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.service.events.EventPublisher;
import io.lockstep.service.ingress.LogPrefetcher;
import io.lockstep.service.session.ConnectedSession;
import io.lockstep.service.session.Principal;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Three replicas of one log, through the ingress adapter, the event publisher and the snapshots that a node has. One
 * runs on; two fall behind, crash at any entry, lose the end of their recording, now and then a snapshot, and come
 * back. At every entry each has made the same bytes, whatever it was shown of the log ahead. {@code -Dlockstep.seed},
 * {@code -Dlockstep.seeds} and {@code -Dlockstep.commands}; the long run:
 * <pre>
 * mvn -pl cluster-node -am test -Dtest=ReplicaSimulationTest -Dsurefire.failIfNoSpecifiedTests=false \
 *     -Dlockstep.seeds=200 -Dlockstep.commands=20000
 * </pre>
 */
class ReplicaSimulationTest
{
    private static final int HEADER = MessageHeaderEncoder.ENCODED_LENGTH;
    private static final int COMMANDS = Integer.getInteger("lockstep.commands", 3_000);
    private static final int HASH_EVERY = 25;
    private static final int SET_UP = 400;

    private final CommandWire wire = new CommandWire();
    private final ConnectedSession[] sessions = {
        new ConnectedSession(null, Principal.of("all", "GATEWAY,CASHIER,ADMIN,BRIDGE", "")),
        new ConnectedSession(null, Principal.of("some", "TRADER", "100-105")),
        new ConnectedSession(null, Principal.NOBODY)};
    private final List<Replica.Entry> log = new ArrayList<>();
    private final Replica steady = new Replica(sessions);
    /** Of the steady replica, after each entry: how many events, their chain, and now and then the state hash. */
    private final List<long[]> marks = new ArrayList<>();
    private final Map<Integer, Long> stateHashes = new HashMap<>();
    private SplittableRandom random;
    private long logPosition;
    private int crashes;
    /** Crashes after which a replica went on from a snapshot that has more than what every run begins with. */
    private int restores;

    static LongStream seeds()
    {
        final long first = Long.getLong("lockstep.seed", 1);
        return LongStream.range(first, first + Long.getLong("lockstep.seeds", 2));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    @Timeout(value = 12, unit = TimeUnit.HOURS)
    void shouldMakeTheSameBytesWhateverHappensToAReplica(final long seed)
    {
        random = new SplittableRandom(seed);
        final Replica[] others = {new Replica(sessions), new Replica(sessions)};
        final int[] compared = new int[others.length];
        for (final Command command : OracleRun.commands(seed, COMMANDS, FeatureLevel.LATEST))
        {
            append(command);
            for (int i = 0; i < others.length; i++)
            {
                if (random.nextInt(i == 0 ? 400 : 150) == 0)
                {
                    crash(others[i]);
                    compared[i] = Math.min(compared[i], others[i].eventCount());
                }
                // The further behind, the faster: else it would never again have a snapshot worth going on from.
                final int behind = log.size() - others[i].applied();
                for (int steps = Math.min(behind, random.nextInt(3) + behind / 20); steps > 0; steps--)
                {
                    compared[i] = follow(others[i], compared[i], seed);
                }
            }
        }
        for (int i = 0; i < others.length; i++)
        {
            while (others[i].applied() < log.size())
            {
                compared[i] = follow(others[i], compared[i], seed);
            }
            assertEquals(steady.eventCount(), others[i].eventCount(), "seed " + seed);
            assertEquals(steady.service().core.stateHash(), others[i].service().core.stateHash(), "seed " + seed);
        }
        assertTrue(crashes > COMMANDS / 200 && restores > COMMANDS / 1_000,
            () -> "too little happened: " + crashes + " crashes, " + restores + " restores");
        System.out.println("seed " + seed + ": " + crashes + " crashes, " + restores + " restores");
    }

    private void append(final Command command)
    {
        final int length = command.sendTo(wire);
        final byte[] message = new byte[length];
        wire.buffer.getBytes(0, message);
        if (random.nextInt(40) == 0 && length > 0)
        {
            message[random.nextInt(length)] = (byte)random.nextInt();
        }
        final int session = random.nextInt(30) == 0 ? 1 + random.nextInt(2) : 0;
        add(0 == length ? Replica.Entry.Kind.TIMER : Replica.Entry.Kind.MESSAGE, message, session,
            command.timestampNs());
        if (random.nextInt(100) == 0)
        {
            add(Replica.Entry.Kind.MESSAGE, acknowledgement(), 0, command.timestampNs());
        }
        if (random.nextInt(150) == 0)
        {
            add(Replica.Entry.Kind.TERM, null, 0, command.timestampNs());
        }
        if (random.nextInt(200) == 0)
        {
            add(Replica.Entry.Kind.SNAPSHOT, null, 0, command.timestampNs());
        }
    }

    private byte[] acknowledgement()
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[HEADER + SettlementAckEncoder.BLOCK_LENGTH]);
        new SettlementAckEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .eventSeq(steady.service().events.eventSeq()).position(steady.service().events.eventPosition());
        return buffer.byteArray();
    }

    /** To the log, and to the replica that nothing happens to. */
    private void add(
        final Replica.Entry.Kind kind, final byte[] message, final int session, final long timestampNs)
    {
        logPosition += 64;
        final Replica.Entry entry = new Replica.Entry(kind, message, session, logPosition, timestampNs);
        log.add(entry);
        steady.apply(entry);
        final EventPublisher events = steady.service().events;
        marks.add(new long[]{
            events.eventSeq(), events.eventPosition(), events.chainHash(), steady.service().core.nowNs()});
        if (0 == log.size() % HASH_EVERY)
        {
            stateHashes.put(log.size(), steady.service().core.stateHash());
        }
    }

    private void crash(final Replica replica)
    {
        crashes++;
        replica.crash(random.nextInt(4) == 0 ? 1 : 0, random.nextInt(8));
        restores += replica.applied() > SET_UP ? 1 : 0;
    }

    /** One entry; the number of events that were found equal. */
    private int follow(final Replica replica, final int compared, final long seed)
    {
        final Replica.Entry entry = log.get(replica.applied());
        if (0 == random.nextInt(4))
        {
            showAhead(replica);
        }
        replica.apply(entry);
        final String where = "seed " + seed + " entry " + replica.applied() + " " + entry.kind();
        final EventPublisher events = replica.service().events;
        final long[] mark = marks.get(replica.applied() - 1);
        assertEquals(mark[0], events.eventSeq(), where);
        assertEquals(mark[1], events.eventPosition(), where);
        assertEquals(mark[2], events.chainHash(), where);
        assertEquals(mark[3], replica.service().core.nowNs(), where);
        final Long stateHash = stateHashes.get(replica.applied());
        if (null != stateHash)
        {
            assertEquals(stateHash, replica.service().core.stateHash(), where);
        }
        if (Replica.Entry.Kind.SNAPSHOT == entry.kind())
        {
            compareSnapshots(replica, where);
        }
        int equal = compared;
        for (; equal < Math.min(replica.eventCount(), (int)events.eventSeq()); equal++)
        {
            assertArrayEquals(steady.event(equal), replica.event(equal), where + " event " + (equal + 1));
        }
        return equal;
    }

    /** What follows in the log, a few bytes of it wrong. */
    private void showAhead(final Replica replica)
    {
        final LogTerm term = new LogTerm(16 * 1024);
        log.subList(replica.applied(), Math.min(log.size(), replica.applied() + 20)).stream()
            .filter(entry -> Replica.Entry.Kind.MESSAGE == entry.kind()).forEach(entry -> term.append(entry.message()));
        for (int i = random.nextInt(8); i > 0; i--)
        {
            term.buffer.putByte(random.nextInt(term.buffer.capacity()), (byte)random.nextInt());
        }
        new LogPrefetcher(replica.service().core.prefetcher()).prefetch(term.buffer, 0);
    }

    private void compareSnapshots(final Replica replica, final String where)
    {
        final Replica.Snapshot taken = replica.snapshots().get(replica.snapshots().size() - 1);
        final Replica.Snapshot expected = steady.snapshots().stream()
            .filter(snapshot -> snapshot.applied() == taken.applied()).findFirst().orElseThrow();
        assertEquals(expected.records().size(), taken.records().size(), where);
        for (int i = 0; i < taken.records().size(); i++)
        {
            assertTrue(Arrays.equals(expected.records().get(i), taken.records().get(i)), where + " record " + i);
        }
    }
}
