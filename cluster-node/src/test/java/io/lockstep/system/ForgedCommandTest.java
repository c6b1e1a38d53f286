package io.lockstep.system;

import io.lockstep.sbe.client.DepositEncoder;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.proof.ProofEnvelope;
import io.lockstep.service.status.ProofFailure;
import io.lockstep.service.status.ServiceStatus;
import io.lockstep.testing.Await;
import io.lockstep.testing.TestClient;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import io.lockstep.testing.TestTrading;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** One session of a test cluster sends commands in the name of another. */
@Tag("system")
@Timeout(180)
class ForgedCommandTest
{
    private static final int NODES = 3;
    private static final int COPIES = 100;

    private final TestCluster cluster = TestCluster.launch(NODES);
    private TestClient other;
    private TestClient cashier;
    private int depositCount;

    @AfterEach
    void stop()
    {
        cluster.close();
    }

    @Test
    void shouldApplyNoForgedOrReplayedCommandOnAnyNode() throws IOException
    {
        other = cluster.connect(TestPrincipals.GATEWAY);
        new TestTrading(other).setUp();
        cashier = cluster.connectWithProof(TestPrincipals.CASHIER);
        final long sessionId = cashier.sessionId();
        assertForgeryWorksWithoutProof();

        final byte[] first = depositAsCashier();
        forgeAndReplay("at first", first);

        assertTrue(other.requestSnapshot());
        await("the snapshot", () -> nodes().allMatch((node) -> cluster.node(node).snapshotCount() > 0));
        final byte[] afterSnapshot = depositAsCashier();
        rotateTheCashiersSecret();
        final int leader = cluster.awaitReady();
        restart(leader, () -> cluster.kill(leader));
        forgeAndReplay("after a leader change and a replay with another secret", afterSnapshot);

        // No command follows this snapshot, so the counter can only come from it.
        final long[] snapshots = nodes().mapToLong((node) -> cluster.node(node).snapshotCount()).toArray();
        assertTrue(cluster.connect(TestPrincipals.ADMIN).requestSnapshot());
        await("the snapshot", () -> nodes().allMatch((node) -> cluster.node(node).snapshotCount() > snapshots[node]));
        final int follower = (cluster.awaitReady() + 1) % NODES;
        restart(follower, () -> cluster.stop(follower));
        forgeAndReplay("after a restart from a snapshot", afterSnapshot);

        assertFloodStaysOutOfTheLog();
        depositAsCashier();
        assertEquals(sessionId, cashier.sessionId(), "the real session went on");
        assertSameOnAllNodes();
    }

    /** Shows that the forged messages of this test reach the service. */
    private void assertForgeryWorksWithoutProof()
    {
        final long eventSeq = assertSameOnAllNodes();
        other.sendAs(cluster.connect(TestPrincipals.CASHIER).sessionId(), deposit());
        cluster.awaitEvent(eventSeq + 1);
    }

    private void assertFloodStaysOutOfTheLog()
    {
        final ServiceStatus leader = status(cluster.awaitReady());
        final long startPosition = leader.logPosition();
        final byte[] junk = new byte[1_024];
        for (int i = 0; i < 10_000; i++)
        {
            cashier.sendAs(cashier.sessionId(), junk);
        }
        depositAsCashier();
        final long loggedBytes = leader.logPosition() - startPosition;
        assertTrue(loggedBytes < 5_000_000, loggedBytes + " bytes of log for a flood of 10 MB");
    }

    private byte[] deposit()
    {
        final UnsafeBuffer buffer =
            new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + DepositEncoder.BLOCK_LENGTH]);
        new DepositEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .correlationId(++depositCount).accountId(1001).assetId(TestTrading.BTC).amount(1)
            .requestTimeNs(TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis())).transferId("d" + depositCount);
        return buffer.byteArray();
    }

    /** Returns the message as it went over the network. */
    private byte[] depositAsCashier()
    {
        final byte[] deposit = deposit();
        final List<DirectBuffer> replies = cashier.call(new UnsafeBuffer(deposit), deposit.length);
        assertEquals(RejectCode.NONE, TestClient.result(replies.getLast()).code());
        return cashier.lastSigned();
    }

    private void forgeAndReplay(final String when, final byte[] genuine)
    {
        final long eventSeq = assertSameOnAllNodes();
        final List<List<Long>> before = nodes().mapToObj(this::failures).toList();
        for (int i = 0; i < COPIES; i++)
        {
            final UnsafeBuffer forged = new UnsafeBuffer(genuine.clone());
            forged.putLong(MessageHeaderEncoder.ENCODED_LENGTH, Long.MAX_VALUE - i, ByteOrder.LITTLE_ENDIAN);
            forged.putBytes(ProofEnvelope.LENGTH, deposit());
            other.sendAs(cashier.sessionId(), deposit());
            other.sendAs(cashier.sessionId(), forged.byteArray());
            other.sendAs(cashier.sessionId(), genuine);
        }
        for (int i = 0; i < NODES; i++)
        {
            final int node = i;
            final List<Long> expected = before.get(node).stream().map((count) -> count + COPIES).toList();
            await("node " + node + " drops all " + when, () -> expected.equals(failures(node)));
            assertEquals(eventSeq, status(node).eventSeq(), "events of node " + node + ' ' + when);
        }
        assertSameOnAllNodes();
        System.out.println(when + ": " + 3 * COPIES + " forged or replayed, applied 0 on each of " + NODES + " nodes");
    }

    private List<Long> failures(final int node)
    {
        return Arrays.stream(ProofFailure.values()).map(status(node).counters()::proofFailures).toList();
    }

    /** Returns the number of the last event. */
    private long assertSameOnAllNodes()
    {
        final TestTrading trading = new TestTrading(other);
        trading.stateHash();
        // A resent request may have made a later event. The query's reply follows it.
        trading.balances(1001);
        final ServiceStatus leader = status(cluster.awaitReady());
        final long logPosition = leader.logPosition();
        await("all nodes apply the log", () -> nodes().allMatch((node) -> status(node).logPosition() >= logPosition));
        nodes().forEach((node) ->
        {
            assertEquals(leader.stateHash(), status(node).stateHash(), "state of node " + node);
            assertEquals(leader.chainHash(), status(node).chainHash(), "events of node " + node);
        });
        return leader.eventSeq();
    }

    private void rotateTheCashiersSecret() throws IOException
    {
        final Path file = Path.of(cluster.properties(0).getProperty("principals.file"));
        final Base64.Encoder base64 = Base64.getEncoder();
        Files.writeString(file, Files.readString(file).replace(
            base64.encodeToString(TestPrincipals.secret(TestPrincipals.CASHIER)),
            base64.encodeToString(TestPrincipals.secret("rotated"))));
    }

    private void restart(final int node, final Runnable end)
    {
        final CompletableFuture<Void> restart = CompletableFuture.runAsync(() ->
        {
            end.run();
            cluster.awaitReady();
            cluster.start(node);
            cluster.awaitReady();
        });
        await("node " + node + " restarts", restart::isDone);
        restart.join();
    }

    /** Keeps both sessions alive meanwhile. */
    private void await(final String what, final BooleanSupplier condition)
    {
        Await.until(what, () ->
        {
            cashier.poll();
            other.poll();
            return condition.getAsBoolean();
        });
    }

    private ServiceStatus status(final int node)
    {
        return cluster.node(node).status();
    }

    private static IntStream nodes()
    {
        return IntStream.range(0, NODES);
    }
}
