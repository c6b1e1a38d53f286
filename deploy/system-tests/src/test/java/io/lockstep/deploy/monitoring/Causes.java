package io.lockstep.deploy.monitoring;

import com.datastax.oss.driver.api.core.CqlSession;
import io.lockstep.client.ExchangeCommands;
import io.lockstep.deploy.chaos.disk.FileCorrupter;
import io.lockstep.deploy.chaos.disk.FileKind;
import io.lockstep.deploy.cluster.ClusterClients;
import io.lockstep.deploy.instance.DirectoryTree;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.monitoring.FaultyExchange.Wrong;
import io.lockstep.deploy.parts.CqlSessions;
import io.lockstep.deploy.parts.probe.NodeStatusClient;
import io.lockstep.deploy.parts.probe.SinkControlClient;
import io.lockstep.deploy.parts.probe.SnapshotRequester;
import io.lockstep.deploy.process.Await;
import io.lockstep.sbe.LimitKind;
import io.lockstep.sbe.common.ClosureReason;
import io.lockstep.tools.BlockingClient;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringSerializer;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** The table of all causes. Those that need few events come first. */
final class Causes
{
    private static final String ACCOUNT = "trading.accounts WHERE user_id = 1001";
    /** For new objects, so that the collector runs all the time. */
    private static final String LITTLE_ROOM = "-Xmn512k";
    private static final String TOPIC = "engine.outputs";

    private final FaultyExchange exchange;
    private final OwnDisk disk;
    private final VerifyFile verify;
    private final List<AutoCloseable> opened = new ArrayList<>();
    private String row;
    private String faulty;
    private Path locked;
    private long slow;

    Causes(final FaultyExchange exchange, final OwnDisk disk, final VerifyFile verify)
    {
        this.exchange = exchange;
        this.disk = disk;
        this.verify = verify;
    }

    List<Cause> all()
    {
        return Stream.of(withFewEvents(), withManyEvents()).flatMap(List::stream).toList();
    }

    private List<Cause> withFewEvents()
    {
        return List.of(
            cause("a row of the database is deleted", this::deleteRow, this::putRowBack, "LockstepVerifyFailed"),
            cause("verify last ended three days ago", () -> verify.age(3), () -> verify.run(exchange),
                "LockstepVerifyOld"),
            cause("the last backup was made three days ago", this::forgetBackups, () -> verify.backUp(exchange),
                "LockstepBackupOld"),
            cause("an installation has never run a backup or verify", () -> verify.forget(),
                () -> verify.runBoth(exchange), "LockstepBackupMissing", "LockstepVerifyMissing"),
            cause("an operator closes the exchange",
                () -> administer((commands) -> commands.closeExchange(ClosureReason.OPERATOR, 0)),
                () -> administer(ExchangeCommands::openExchange), "LockstepExchangeClosed"),
            cause("the gateway has the defaults of 0.6",
                () -> exchange.restart(Instance.GATEWAY, Wrong.configuration("defaults=0.6\nexecution.ids=report\n")),
                this::mend, "LockstepUnsafeDefault"),
            cause("a node is killed", () -> exchange.kill(follower()), this::mend, "LockstepNodeDown"),
            cause("the bridge is killed", () -> exchange.kill(Instance.BRIDGE), this::mend, "LockstepProcessDown"),
            cause("the bridge is killed under a limit on settlement lag", this::lagBehind, this::catchUp,
                "LockstepLagLimitNear"),
            cause("a feed is killed", () -> exchange.kill(Instance.FEEDS.get(0)), this::mend, "LockstepFeedSilent"),
            cause("a folder is in the way of a feed's checkpoints", this::blockCheckpoints, this::mend,
                "LockstepFeedCheckpointFailing"),
            cause("the standby is killed", () -> exchange.kill(Instance.STANDBY), this::mend, "LockstepStandbyBehind"),
            cause("the standby is promoted while the nodes run", () -> exchange.promoteStandby(),
                () -> exchange.replaceStandby(), "LockstepOldSiteRunning"),
            cause("two of three nodes are killed", () -> exchange.kill(follower(), leader()), this::mend,
                "LockstepNoLeader", "LockstepNotReady"),
            cause("the leader falls silent again and again", this::changeLeaders, this::mend, "LockstepLeaderChanges"),
            cause("a node's clock is 5 s fast", () -> exchange.restart(follower(), Wrong.command(clock("+5s"))),
                this::mend, "LockstepClockOff"),
            cause("a node has a faulty memory", this::spoilEvents, this::replaceNode, "LockstepNodesDiffer"),
            cause("a bit of a stopped node's catalog flips", () -> damage(FileKind.CATALOG), this::restartDamaged,
                "LockstepNodeRepaired"),
            cause("a bit of a node's events flips, and no peer repairs it", this::damageWithoutPeers, this::replaceNode,
                "LockstepStorageDamaged"));
    }

    private List<Cause> withManyEvents()
    {
        return List.of(
            cause("Kafka is killed while many trade", this::stopKafka, this::mend,
                "LockstepStoreBehind", "LockstepStoreFarBehind", "LockstepNothingStored", "LockstepSinkRetrying"),
            cause("somebody deletes a topic and makes it anew", this::makeTopicAnew, this::fillTopic,
                "LockstepSinkHalted"),
            cause("Kafka rejects the answers to deposits", this::rejectAnswers, () -> limitAnswerBytes(1 << 20),
                "LockstepOperationsStalled"),
            cause("a node was away while many traded", this::startLate, this::mend, "LockstepNodeBehind"),
            cause("somebody fills the disk", () -> disk.fill(20), () -> disk.free(), "LockstepDiskFilling"),
            cause("somebody has filled the disk", () -> disk.fillUpTo(3), () -> disk.free(), "LockstepDiskFull",
                "LockstepDiskGuard"),
            cause("one node is down, another has a slow disk, and many trade", this::slowDown, this::speedUp,
                "LockstepSlowDisk", "LockstepSlowAnswers", "LockstepOverloaded"),
            cause("the gateway reaches one node's archive only, and that node is killed", this::hideEvents, this::mend,
                "LockstepReadModelStale"),
            cause("the gateway's software loses changes", this::loseChanges, this::mend, "LockstepReadModelGap"),
            cause("the gateway has lost the file with its sealing key", () ->
                exchange.restart(Instance.GATEWAY, Wrong.configuration("api.keys.file=" + folder("no-keys") + "\n")),
                this::mend, "LockstepApiKeysUnreadable"),
            cause("the gateway has too little space for reports", this::crampReports, this::mend,
                "LockstepReplayWindowShort"),
            cause("a client reads no replies", () -> clients().askAndNeverRead(), this::close,
                "LockstepRepliesDropped"),
            cause("a client omits the proof of sender that it agreed", () -> clients().omitProof(), this::close,
                "LockstepCommandsForged"),
            cause("many clients over SBE", () -> clients().open(80), this::close, "LockstepLimitNear"),
            cause("a gateway that may open 500 files has 320 connections", this::connect, this::close,
                "LockstepFilesNearLimit"),
            cause("a node's software keeps what it no longer needs", this::leak, this::mend,
                "LockstepHeapNearlyFull"),
            cause("the gateway's heap is smaller than it needs",
                () -> exchange.restart(Instance.GATEWAY, Wrong.options("-Xms160m", "-Xmx160m", "-Xmn32m")), this::mend,
                "LockstepGatewayHeapTooSmall"),
            cause("the gateway's heap has no room for new objects while many trade", this::crampHeap, this::mend,
                "LockstepLongPauses"),
            cause("the certificate was made a year ago", () -> serveHttps("-364.5d"), () -> makeCertificate("+0"),
                "LockstepCertificateExpires"),
            cause("a node's software fails now and then", this::failNowAndThen, this::mend, "LockstepErrors"),
            cause("a node waits each minute for all to take a snapshot, and the leader makes its own", () ->
                exchange.restart(follower(),
                    Wrong.configuration("snapshot.interval.minutes=1\nsnapshot.mode=pause\n")), this::mend,
                "LockstepSnapshotOld"),
            cause("the store of a node's event archive is not mounted", () ->
                exchange.restart(follower(), Wrong.configuration("events.archive.dir=not-mounted\n")), this::mend,
                "LockstepEventArchiveStalled"),
            cause("a file is in the way of a replaced node's older events", this::blockHistory, this::replaceNode,
                "LockstepHistoryFetchStalled"),
            cause("a node may make no files for a snapshot", this::lockArchive, this::unlockArchive,
                "LockstepSnapshotFailed"));
    }

    private static Cause cause(
        final String words, final Cause.Step begin, final Cause.Step undo, final String... alerts)
    {
        return new Cause(words, begin, undo, List.of(alerts));
    }

    private void blockCheckpoints() throws IOException
    {
        Files.createDirectories(folder("blocked").resolve("checkpoint.part").resolve("content"));
        exchange.restart(Instance.FEEDS.get(0),
            Wrong.configuration("data.dir=" + folder("blocked") + "\ncheckpoint.interval.ms=1000\n"));
    }

    private void forgetBackups() throws IOException
    {
        verify.backUp(exchange);
        verify.ageBackup(3);
    }

    private void administer(final ToLongFunction<ExchangeCommands> command)
    {
        try (BlockingClient client = ClusterClients.connect(exchange.instance(), "admin"))
        {
            assertTrue(client.send(command::applyAsLong).applied());
        }
    }

    /** Setting the limit emits the event that then waits. */
    private void lagBehind()
    {
        exchange.kill(Instance.BRIDGE);
        administer((commands) -> commands.setLimit(LimitKind.SETTLEMENT_LAG, 120));
    }

    private void catchUp()
    {
        administer((commands) -> commands.setLimit(LimitKind.SETTLEMENT_LAG, 0));
        mend();
    }

    private void mend()
    {
        exchange.mend();
    }

    private String leader()
    {
        return exchange.nodes().get(2);
    }

    private String follower()
    {
        return exchange.nodes().get(0);
    }

    /** Words that have a command see another time than the machine's. */
    private static String[] clock(final String offset)
    {
        return new String[]{
            "env", "LD_PRELOAD=/usr/$LIB/faketime/libfaketimeMT.so.1", "FAKETIME=" + offset,
            "FAKETIME_DONT_FAKE_MONOTONIC=1"};
    }

    private void deleteRow()
    {
        try (CqlSession session = CqlSessions.open(exchange.instance().settings().ports().cql()))
        {
            row = session.execute("SELECT JSON * FROM " + ACCOUNT).one().getString(0);
            session.execute("DELETE FROM " + ACCOUNT);
        }
        verify.run(exchange);
    }

    private void putRowBack()
    {
        try (CqlSession session = CqlSessions.open(exchange.instance().settings().ports().cql()))
        {
            session.execute("INSERT INTO trading.accounts JSON '" + row + "'");
        }
        verify.run(exchange);
    }

    private void changeLeaders()
    {
        for (int i = 0; i < 5; i++)
        {
            final String leader = leader();
            exchange.freeze(leader);
            try
            {
                exchange.awaitOtherLeader(leader);
            }
            finally
            {
                exchange.thaw(leader);
            }
        }
    }

    private void spoilEvents()
    {
        exchange.load("sbe", 200);
        exchange.awaitEvents(2_000);
        faulty = follower();
        exchange.restart(faulty, PlantedFault.plant("cluster-node", "io/lockstep/service/events/EventPublisher.java",
            "EventChain.next(chainHash, address, length)",
            "EventChain.next(chainHash, address, length) ^ (isClaimed ? 1 : 0)", folder("faulty-node")));
    }

    private void damage(final FileKind kind)
    {
        faulty = follower();
        exchange.kill(faulty);
        FileCorrupter.flipBit(kind.files(exchange.instance().data(faulty)).get(0), 0, 0);
        exchange.start(faulty);
    }

    private void restartDamaged()
    {
        exchange.kill(faulty);
        exchange.mend();
    }

    /** With another key, the peers reject its requests for frames. */
    private void damageWithoutPeers() throws IOException
    {
        faulty = follower();
        exchange.restart(faulty, PlantedFault.plant("cluster-node", "io/lockstep/node/NodeStorage.java",
            "deriveNodeKeys(\"frames\")", "deriveNodeKeys(\"planted\")", folder("lonely-node")));
        exchange.awaitReady();
        final Path dataDir = exchange.instance().data(faulty);
        FileCorrupter.flipBit(FileKind.EVENTS.files(dataDir).get(0), 0, 0);
        Files.createFile(dataDir.resolve("scrub"));
    }

    private void replaceNode()
    {
        exchange.kill(faulty);
        DirectoryTree.delete(exchange.instance().data(faulty));
        exchange.mend();
    }

    /** A copy leaves out only whole segments of 64 MiB. */
    private void blockHistory() throws IOException
    {
        exchange.load("sbe", 2_000);
        final NodeStatusClient nodes = new NodeStatusClient(exchange.instance());
        while (nodes.ofLeader().eventPosition() <= 64 << 20)
        {
            exchange.awaitEvents(20_000);
        }
        mend();
        new SnapshotRequester(exchange.instance()).take(Await.TIMEOUT_MS);
        faulty = follower();
        exchange.kill(faulty);
        final Path dataDir = exchange.instance().data(faulty);
        DirectoryTree.delete(dataDir);
        Files.createFile(Files.createDirectories(dataDir).resolve("fetched-segment"));
        exchange.restart(faulty, Wrong.configuration("history.in.background=true\n"));
    }

    private void lockArchive()
    {
        locked = exchange.instance().data(follower()).resolve("archive");
        OwnDisk.run("chattr", "+i", locked.toString());
        new SnapshotRequester(exchange.instance()).begin();
    }

    private void unlockArchive()
    {
        OwnDisk.run("chattr", "-i", locked.toString());
    }

    /** A datagram that is lost by it is sent again, so the node goes on. */
    private void failNowAndThen()
    {
        final String text = "        if (!isSound(header.streamId(), buffer, length))";
        exchange.restart(follower(), PlantedFault.plant(
            "cluster-node", "io/lockstep/aeronpatch/DatagramLengthFilter.java", text,
            "        if (0 == System.nanoTime() % 100) { throw new IllegalStateException(\"planted\"); }\n" + text,
            folder("failing-node")));
    }

    private Path folder(final String name)
    {
        return exchange.instance().dir().resolve(name);
    }

    private void stopKafka()
    {
        exchange.kill(Instance.KAFKA);
        exchange.load("sbe", 1_000);
        exchange.awaitEvents(15_000);
    }

    private Map<String, Object> broker()
    {
        return Map.of("bootstrap.servers", "127.0.0.1:" + exchange.instance().settings().ports().kafka());
    }

    private void rejectAnswers() throws Exception
    {
        limitAnswerBytes(100);
        try (KafkaProducer<String, String> producer =
            new KafkaProducer<>(broker(), new StringSerializer(), new StringSerializer()))
        {
            producer.send(new ProducerRecord<>("balance.operations", "unreadable")).get();
        }
    }

    private void limitAnswerBytes(final int bytes) throws Exception
    {
        try (Admin admin = Admin.create(broker()))
        {
            admin.incrementalAlterConfigs(Map.of(
                new ConfigResource(ConfigResource.Type.TOPIC, "balance.operations.results"),
                List.of(new AlterConfigOp(
                new ConfigEntry("max.message.bytes", Integer.toString(bytes)), AlterConfigOp.OpType.SET)))).all().get();
        }
    }

    private void makeTopicAnew() throws Exception
    {
        try (Admin admin = Admin.create(broker()))
        {
            admin.deleteTopics(List.of(TOPIC)).all().get();
            admin.createTopics(List.of(new NewTopic(TOPIC, 1, (short)1))).all().get();
        }
    }

    private void fillTopic()
    {
        new SinkControlClient(exchange.instance()).give("kafka", "rebuild", TOPIC);
    }

    private void startLate()
    {
        final String node = follower();
        exchange.kill(node);
        exchange.load("sbe", 1_000);
        exchange.awaitEvents(30_000);
        exchange.start(node);
    }

    private void slowDown()
    {
        final List<String> nodes = exchange.nodes();
        exchange.load("http", 200);
        exchange.awaitEvents(2_000);
        slow = exchange.pid(nodes.get(0));
        disk.slowDown(slow, 10);
        exchange.kill(nodes.get(1));
    }

    private void speedUp()
    {
        disk.speedUp(slow);
        exchange.mend();
    }

    private void hideEvents()
    {
        final String node = follower();
        final int archive = exchange.instance().settings().ports().nodes().get(Instance.nodeId(node)) + 1;
        exchange.restart(Instance.GATEWAY, Wrong.configuration("cluster.archives=127.0.0.1:" + archive + "\n"));
        exchange.awaitReady();
        exchange.load("http", 10);
        exchange.awaitEvents(200);
        exchange.kill(node);
    }

    private void crampReports()
    {
        exchange.restart(Instance.GATEWAY, Wrong.configuration("reports.max.bytes=65536\n"));
        exchange.awaitReady();
        exchange.load("http", 50);
    }

    private void loseChanges()
    {
        exchange.restart(Instance.GATEWAY, PlantedFault.plant("client-gateway/gateway",
            "io/lockstep/gateway/model/ReadModel.java", "if (orders.isKnown(accountId))",
            "if (orders.isKnown(accountId) || 0 == balance.version() % 5)", folder("faulty-gateway")));
    }

    private Clients clients()
    {
        final Clients clients = new Clients(exchange.instance());
        opened.add(clients);
        return clients;
    }

    private void connect() throws IOException
    {
        exchange.restart(Instance.GATEWAY, Wrong.command("prlimit", "--nofile=500:500"));
        exchange.awaitReady();
        for (int i = 0; i < 320; i++)
        {
            opened.add(new Socket("127.0.0.1", exchange.instance().settings().ports().gateway()));
        }
    }

    private void close() throws Exception
    {
        for (final AutoCloseable each : opened)
        {
            each.close();
        }
        opened.clear();
    }

    private void leak()
    {
        final String text = "public final class ExchangeNode implements AutoCloseable\n{\n";
        final Wrong leaking = PlantedFault.plant("cluster-node", "io/lockstep/node/ExchangeNode.java", text, text +
            "    static final java.util.List<byte[]> KEPT =\n" +
            "        java.util.stream.Stream.generate(() -> new byte[1 << 20]).limit(52).toList();\n",
            folder("leaking-node"));
        exchange.restart(follower(),
            new Wrong(List.of(), List.of(LITTLE_ROOM, "-Xms64m", "-Xmx64m"), "", leaking.classes()));
    }

    private void crampHeap()
    {
        exchange.restart(Instance.GATEWAY, Wrong.options(LITTLE_ROOM));
        exchange.awaitReady();
        exchange.load("http", 200);
    }

    private void serveHttps(final String made)
    {
        makeCertificate(made);
        exchange.restart(Instance.GATEWAY, Wrong.configuration(
            "http.tls.certificate.file=" + folder("tls.pem") + "\nhttp.tls.key.file=" + folder("tls.key") + "\n"));
    }

    private void makeCertificate(final String made)
    {
        final List<String> command = new ArrayList<>(List.of(clock(made)));
        command.addAll(List.of("openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=gateway",
            "-days", "365", "-keyout", folder("tls.key").toString(), "-out", folder("tls.pem").toString()));
        OwnDisk.run(command.toArray(String[]::new));
    }
}
