package io.lockstep.system;

import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.client.EgressListener;
import io.aeron.logbuffer.Header;
import io.lockstep.node.SnapshotMode;
import io.lockstep.node.security.ChallengeResponse;
import io.lockstep.sbe.client.CancelOrderEncoder;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.sbe.common.Side;
import io.lockstep.testing.Await;
import io.lockstep.testing.TestClient;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import io.lockstep.testing.TestTrading;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Commands come at a fixed rate, whether the last ones were answered or not, while snapshots are taken in both ways. It
 * prints how long they waited. {@code -Dsnapshot.orders} sets how many orders are open, {@code -Dsnapshot.nodes} how
 * many nodes there are, and {@code -Dsnapshot.rounds} how often each way is tried.
 */
@Tag("system")
@Tag("slow")
@Timeout(value = 1, unit = TimeUnit.HOURS)
class SnapshotWaitTest
{
    private static final int ORDERS = Integer.getInteger("snapshot.orders", 2_000);
    private static final int NODES = Integer.getInteger("snapshot.nodes", 1);
    private static final int ROUNDS = Integer.getInteger("snapshot.rounds", 1);
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final int COMMANDS_WITHOUT = 600;
    private static final long LOOK_NS = TimeUnit.MICROSECONDS.toNanos(50);
    private static final long PRICE = 5_000_000;

    private final TestCluster cluster = TestCluster.prepare(NODES);

    /** Sends commands when they are due, and notes how long after that each was answered. */
    private static final class OpenLoop implements EgressListener, AutoCloseable
    {
        private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        private final AeronCluster client;
        private long[] dueNs = new long[1 << 16];
        private long[] waitNs = new long[1 << 16];
        private int sent;
        private int answered;

        OpenLoop(final TestCluster cluster)
        {
            client = AeronCluster.connect(new AeronCluster.Context()
                .aeronDirectoryName(cluster.clientAeronDirectoryName())
                .ingressChannel("aeron:udp?term-length=128k")
                .ingressEndpoints(cluster.ingressEndpoints())
                .egressChannel("aeron:udp?endpoint=127.0.0.1:0|term-length=128k")
                .credentialsSupplier(
                    new ChallengeResponse(TestPrincipals.GATEWAY, TestPrincipals.secret(TestPrincipals.GATEWAY)))
                .egressListener(this));
        }

        @Override
        public void onMessage(
            final long clusterSessionId,
            final long timestamp,
            final DirectBuffer message,
            final int offset,
            final int length,
            final Header header)
        {
            final int command =
                (int)message.getLong(offset + MessageHeaderDecoder.ENCODED_LENGTH, ByteOrder.LITTLE_ENDIAN);
            waitNs[command] = System.nanoTime() - dueNs[command];
            answered++;
        }

        /** Returns the waits in the order of their length. */
        long[] run(final BooleanSupplier isOver)
        {
            final int first = sent;
            final long startNs = System.nanoTime();
            while (!isOver.getAsBoolean())
            {
                final long nextNs = startNs + (sent - first) * INTERVAL_NS;
                if (System.nanoTime() - nextNs >= 0 && send(nextNs))
                {
                    sent++;
                }
                poll();
            }
            Await.until("everything is answered", () ->
            {
                poll();
                return answered == sent;
            });
            final long[] waits = Arrays.copyOfRange(waitNs, first, sent);
            Arrays.sort(waits);
            return waits;
        }

        private void poll()
        {
            if (0 == client.pollEgress())
            {
                LockSupport.parkNanos(LOOK_NS);
            }
        }

        /** The cancel of an order that is unknown takes the whole way, and leaves the state as it is. */
        private boolean send(final long intendedNs)
        {
            if (sent == dueNs.length)
            {
                dueNs = Arrays.copyOf(dueNs, 2 * sent);
                waitNs = Arrays.copyOf(waitNs, 2 * sent);
            }
            dueNs[sent] = intendedNs;
            new CancelOrderEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                .correlationId(sent).accountId(1001).orderId(Long.MAX_VALUE)
                .requestTimeNs(0).instrumentId(TestTrading.INSTRUMENT).origClientOrderId("");
            return client.offer(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + CancelOrderEncoder.BLOCK_LENGTH) > 0;
        }

        @Override
        public void close()
        {
            client.close();
        }
    }

    private void fill()
    {
        final TestTrading trading = new TestTrading(cluster.connect(TestPrincipals.GATEWAY));
        trading.setUp();
        for (int i = 0; i < ORDERS / 2; i++)
        {
            trading.sendLimit(1001, Side.SELL, PRICE + i % 5_000, 10_000, "s" + i);
            trading.sendLimit(1002, Side.BUY, PRICE - 1 - i % 5_000, 10_000, "b" + i);
        }
        trading.stateHash();
    }

    private void ask(final SnapshotMode mode)
    {
        if (SnapshotMode.PAUSE == mode)
        {
            final TestClient admin = cluster.connect(TestPrincipals.ADMIN);
            assertTrue(admin.requestSnapshot());
            return;
        }
        try
        {
            for (int i = 0; i < NODES; i++)
            {
                Files.write(cluster.node(i).configuration().dataDir().resolve("take-snapshot"), new byte[0]);
            }
        }
        catch (final IOException ex)
        {
            throw new AssertionError(ex);
        }
    }

    private long fewestSnapshots()
    {
        long fewest = Long.MAX_VALUE;
        for (int i = 0; i < NODES; i++)
        {
            fewest = Math.min(fewest, cluster.node(i).snapshotCount());
        }
        return fewest;
    }

    @Test
    void shouldAnswerWhileSnapshotsAreTaken()
    {
        try (cluster)
        {
            cluster.forceToDisk();
            cluster.snapshotMode(SnapshotMode.BACKGROUND);
            for (int i = 0; i < NODES; i++)
            {
                cluster.start(i);
            }
            cluster.awaitReady();
            fill();
            try (OpenLoop commands = new OpenLoop(cluster))
            {
                commands.run(() -> commands.sent == COMMANDS_WITHOUT);
                for (int round = 0; round < ROUNDS; round++)
                {
                    for (final SnapshotMode mode : SnapshotMode.values())
                    {
                        measure(commands, mode);
                    }
                }
                assertEquals(2L * ROUNDS, fewestSnapshots());
            }
        }
    }

    private void measure(final OpenLoop commands, final SnapshotMode mode)
    {
        final int end = commands.sent + COMMANDS_WITHOUT;
        final long[] without = commands.run(() -> commands.sent == end);
        final long before = fewestSnapshots();
        final Thread asking = new Thread(() -> ask(mode));
        final long startNs = System.nanoTime();
        asking.start();
        final long[] with = commands.run(() -> fewestSnapshots() > before);
        System.out.printf("%d orders, %d nodes, %s: snapshot %.1f s; without it %s; with it %s%n", ORDERS, NODES, mode,
            (System.nanoTime() - startNs) / 1e9, text(without), text(with));
    }

    private static String text(final long[] waits)
    {
        return String.format("median %.1f ms, p99 %.1f ms, longest %.1f ms of %d", waits[waits.length / 2] / 1e6,
            waits[waits.length * 99 / 100] / 1e6, waits[waits.length - 1] / 1e6, waits.length);
    }
}
