package io.lockstep.settlement.cql;

import io.lockstep.settlement.TestCertificate;
import io.lockstep.settlement.TestConfiguration;
import io.lockstep.settlement.sink.FailureDiagnoser;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.sink.SinkHaltedException;
import io.lockstep.settlement.sink.SinkStatus;
import io.lockstep.testing.TestPorts;
import io.lockstep.util.Threads;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;

import static io.lockstep.settlement.cql.SecuredStore.BRIDGE;
import static io.lockstep.settlement.cql.SecuredStore.CREATOR;
import static io.lockstep.settlement.cql.SecuredStore.GATEWAY;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Each way in which a real store refuses the bridge has a cure, and an outage has none. */
@Tag("system")
@Tag("slow")
@Timeout(300)
class CqlRefusalsTest
{
    private static final String KEYSPACE = "refusing";
    private static SecuredStore store;

    @TempDir
    private Path directory;

    @BeforeAll
    static void startStore() throws Exception
    {
        store = SecuredStore.get();
        store.createKeyspace(KEYSPACE);
    }

    private static RuntimeException failureOf(final SettlementConfiguration configuration)
    {
        try (CqlSink sink = new CqlSink(configuration, new SinkStatus(), "test"))
        {
            return assertThrows(RuntimeException.class, sink::open);
        }
    }

    private static void assertCure(final String cure, final SettlementConfiguration configuration)
    {
        final RuntimeException failure = failureOf(configuration);
        final String diagnosis = FailureDiagnoser.diagnose(failure);
        assertTrue(null != diagnosis && diagnosis.contains(cure), failure + " is diagnosed as " + diagnosis);
    }

    @Test
    void shouldNameTheKeyOfAWrongPasswordCertificateOrDataCentre() throws Exception
    {
        final Path wrong = Files.writeString(directory.resolve("wrong.key"), BRIDGE + ":mistyped\n");
        assertCure("password in cql.key.file", store.direct(BRIDGE, KEYSPACE, "cql.key.file", wrong.toString()));
        assertCure("password in cql.key.file", store.direct(BRIDGE, KEYSPACE, "cql.key.file", ""));
        assertCure("the cql.tls keys", store.direct(BRIDGE, KEYSPACE,
            "cql.tls.ca.file", TestCertificate.create(directory, "stranger").pemFile().toString()));
        assertCure("cql.datacenter: must be one of [datacenter1]",
            store.direct(BRIDGE, KEYSPACE, "cql.datacenter", "elsewhere"));
    }

    @Test
    void shouldNameAMissingGrantAndMissingNodes()
    {
        assertCure("GRANT ALL PERMISSIONS on the keyspace", store.direct(GATEWAY, KEYSPACE));
        assertCure("GRANT ALL PERMISSIONS ON KEYSPACE ungranted", store.direct(BRIDGE, "ungranted"));
        assertCure("replication factor 3, but datacenter1 has 1 node", store.direct(CREATOR, "too_wide",
            "cql.keyspace.replication", "{'class':'SimpleStrategy','replication_factor':3}"));
    }

    @Test
    void shouldNameTheSwitchIfAServerAcceptsOnlyTls() throws Exception
    {
        final TestCertificate own = TestCertificate.create(directory, "server");
        final String pem = own.pemFile().toString();
        final SSLContext tls = store.direct(BRIDGE, KEYSPACE,
            "cql.tls.certificate.file", pem, "cql.tls.key.file", own.keyFile().toString()).cqlAccess().sslContext();
        // The shared store's TLS is optional, so a listener that only shakes hands stands in for it.
        try (ServerSocket server =
            tls.getServerSocketFactory().createServerSocket(0, 0, InetAddress.getLoopbackAddress()))
        {
            Threads.daemon("tls-only", () -> shakeHands(server)).start();
            assertCure("expects TLS; set cql.tls=on",
                TestConfiguration.with("cql.contact", "127.0.0.1:" + server.getLocalPort()));
        }
    }

    private static void shakeHands(final ServerSocket server)
    {
        while (!server.isClosed())
        {
            try (Socket socket = server.accept())
            {
                ((SSLSocket)socket).startHandshake();
            }
            catch (final IOException ignore)
            {
                // A plain client fails the handshake, and so does one that does not trust the certificate.
            }
        }
    }

    @Test
    void shouldRetryAStoreThatIsDown()
    {
        assertNull(FailureDiagnoser.diagnose(
            failureOf(store.direct(BRIDGE, KEYSPACE, "cql.contact", "127.0.0.1:" + TestPorts.findPort()))));
    }

    @Test
    void shouldNeitherAlterNorDropAnotherProgramsTable()
    {
        store.createKeyspace("shop");
        store.run("CREATE TABLE shop.orders (basket int PRIMARY KEY)");
        try (CqlSink sink = new CqlSink(store.direct(BRIDGE, "shop"), new SinkStatus(), "test");
            DdlRunner changes = new DdlRunner(store.admin()))
        {
            assertEquals("keyspace shop has the tables [orders], which no bridge has created: set another cql.keyspace",
                assertThrows(SinkHaltedException.class, sink::open).getMessage());
            assertThrows(SinkHaltedException.class, () -> sink.wipe(""));
            assertEquals(Map.of("orders", Set.of("basket")), changes.columns(changes.liveNodes().get(0), "shop"));
        }
    }
}
