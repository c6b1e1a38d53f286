package io.lockstep.system;

import io.lockstep.node.BackupPreparer;
import io.lockstep.node.NodeBackup;
import io.lockstep.restore.NodeDataCopier;
import io.lockstep.restore.PreparedBackup;
import io.lockstep.restore.RestoreManifest;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.Side;
import io.lockstep.service.status.ServiceStatus;
import io.lockstep.settings.SettingsException;
import io.lockstep.testing.Await;
import io.lockstep.testing.TestClient;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import io.lockstep.testing.TestTrading;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** One backup is prepared twice beside the running cluster, which then stops. */
@Tag("system")
@Timeout(180)
class BackupPreparerTest
{
    private static final int NODES = 3;

    @TempDir
    private static Path dir;
    private static long backupEventSeq;
    private static long backupChainHash;
    private static long oldSessionId;
    private static long sessionIdAfterPreparing;

    @BeforeAll
    static void prepareTwice() throws IOException
    {
        try (TestCluster cluster = TestCluster.launch(1))
        {
            final TestClient client = cluster.connect(TestPrincipals.GATEWAY);
            final TestTrading trading = new TestTrading(client);
            trading.setUp();
            trading.deposit(1001, TestTrading.BTC, TestTrading.ONE, "a");
            trading.deposit(1002, TestTrading.BTC, TestTrading.ONE, "b");
            trading.limit(1001, Side.SELL, 5_000_000, 10_000, "stays");
            new TestTrading(cluster.connect(TestPrincipals.LEAVING_1002))
                .limit(1002, Side.SELL, 5_000_000, 10_000, "goes");
            cluster.awaitEvent(TestClient.stateHashReport(trading.stateHash()).eventSeq());
            final ServiceStatus status = cluster.node(0).status();
            backupEventSeq = status.eventSeq();
            backupChainHash = status.chainHash();
            NodeBackup.run(cluster.node(0).configuration(), dir.resolve("backup"));

            oldSessionId = client.sessionId();
            final CompletableFuture<Void> preparing = CompletableFuture.runAsync(() ->
                List.of("first", "second").forEach((name) -> prepare(dir.resolve("backup"), dir.resolve(name))));
            Await.until("both preparations", () -> null != trading.balances(1001) && preparing.isDone());
            preparing.join();
            trading.balances(1001);
            sessionIdAfterPreparing = client.sessionId();
        }
    }

    @Test
    void shouldLeaveTheClientsOfTheRunningClusterAlone()
    {
        assertEquals(oldSessionId, sessionIdAfterPreparing);
    }

    @Test
    void shouldNameTheLastEventOfTheBackup()
    {
        final RestoreManifest first = manifest("first");
        assertEquals(backupEventSeq, first.lastCommonEventSeq());
        assertEquals(backupChainHash, first.lastCommonChainHash());
        assertTrue(manifest("second").idFloor() > first.idFloor());
    }

    @Test
    void shouldStartClosedAndOnlyWithNodesOfTheSamePreparation() throws IOException
    {
        try (TestCluster cluster = TestCluster.prepare(NODES))
        {
            install("first", cluster.dataDir(0));
            install("first", cluster.dataDir(1));
            cluster.start(0);
            cluster.start(1);
            cluster.awaitReady();
            final TestClient client = cluster.connect(TestPrincipals.GATEWAY);
            final TestTrading trading = new TestTrading(client);
            assertEquals("RESTORE", cluster.node(0).status().closure().name());
            assertNull(trading.withdraw(1001, TestTrading.BTC, 1, "w"), "no verdict before the corrections");
            assertTrue(client.sessionId() >= manifest("first").idFloor(), "session " + client.sessionId());
            assertEquals(OrderStatus.NEW, TestClient.report(trading.query(1001, "stays")).orderStatus());
            assertEquals(OrderStatus.CANCELED, TestClient.report(trading.query(1002, "goes")).orderStatus());

            install("second", cluster.dataDir(2));
            assertRefused(cluster, "this node has the data of restore " + manifest("second").id());
            NodeDataCopier.copy(dir.resolve("backup"), cluster.dataDir(2), System.out::println);
            assertRefused(cluster, "this node has data that was never restored");
            Files.createDirectories(cluster.dataDir(2).resolve(RestoreManifest.INCOMING_FOLDER));
            assertRefused(cluster, "did not finish");

            cluster.start(2);
            cluster.awaitReady();
            assertEquals(Optional.of(manifest("first")), RestoreManifest.read(cluster.dataDir(2)));
            assertFalse(PreparedBackup.isPrepared(cluster.dataDir(2)));
            assertTrue(assertThrows(SettingsException.class, () -> prepare(cluster.dataDir(2), dir.resolve("no")))
                .getMessage().startsWith("a node is running"));
        }
    }

    @Test
    void shouldRefuseADamagedBackupAndLeaveNoTarget() throws IOException
    {
        final Path damaged = dir.resolve("damaged");
        NodeDataCopier.copy(dir.resolve("backup"), damaged, System.out::println);
        try (RandomAccessFile log = new RandomAccessFile(damaged.resolve("archive/0-0.rec").toFile(), "rw"))
        {
            log.seek(1_000);
            log.write("not what the leader wrote, and longer than a header".getBytes(StandardCharsets.US_ASCII));
        }
        final Path target = dir.resolve("target");
        final String message = assertThrows(IllegalStateException.class, () -> prepare(damaged, target)).getMessage();
        assertTrue(message.startsWith("cannot restore " + damaged), message);
        assertFalse(Files.exists(target) || Files.exists(dir.resolve("target.part")));

        Files.createFile(damaged.resolve("copying"));
        assertTrue(assertThrows(SettingsException.class, () -> prepare(damaged, target))
            .getMessage().contains("is incomplete"));
        assertTrue(assertThrows(SettingsException.class, () -> prepare(dir.resolve("backup"), damaged))
            .getMessage().contains("exists already"));
    }

    private static void assertRefused(final TestCluster cluster, final String reason)
    {
        final String message = assertThrows(IllegalStateException.class, () -> cluster.start(2)).getMessage();
        assertTrue(message.contains(reason), message);
        cluster.wipe(2);
    }

    private static void prepare(final Path backup, final Path target)
    {
        BackupPreparer.prepare(backup, target, System.out::println);
    }

    private static void install(final String name, final Path dataDir)
    {
        PreparedBackup.open(dir.resolve(name)).copyTo(dataDir, System.out::println);
    }

    private static RestoreManifest manifest(final String name)
    {
        return PreparedBackup.open(dir.resolve(name)).manifest();
    }
}
