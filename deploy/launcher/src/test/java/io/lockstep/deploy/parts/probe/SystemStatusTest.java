package io.lockstep.deploy.parts.probe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceSettings;
import io.lockstep.deploy.instance.Ports;
import io.lockstep.deploy.process.Progress;
import io.lockstep.deploy.process.Supervisor;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SystemStatusTest
{
    private static final long NO_PID = Integer.MAX_VALUE;

    @TempDir
    private Path dir;
    private Instance instance;
    private Supervisor supervisor;

    @BeforeEach
    void setUp()
    {
        instance = new Instance(dir);
        instance.save(InstanceSettings.create(Ports.pickFree(), InstanceSettings.Profile.FAST));
        supervisor = new Supervisor(instance.pids(), new Progress(System.out));
    }

    @Test
    void shouldMissEverythingWhereNothingWasStarted()
    {
        final String missing = new SystemStatus(instance, supervisor).notReady();
        instance.processNames().forEach((name) -> assertTrue(missing.contains(name + " (not running)"), missing));
    }

    @Test
    void shouldMissWhatCrashedAndNotWhatWasLeftOut()
    {
        List.of("node0", "node1", "node2", Instance.GATEWAY, Instance.KAFKA).forEach((name) ->
            supervisor.pidFile(name).write(NO_PID));
        final String missing = new SystemStatus(instance, supervisor).notReady();
        assertTrue(missing.contains("gateway (not running)"), missing);
        assertTrue(missing.contains("kafka (not running)"), missing);
        assertFalse(missing.contains(Instance.CASSANDRA), missing);
        assertFalse(missing.contains(Instance.BRIDGE), missing);
    }

    @Test
    void shouldMissWhatIsStillToBeStarted()
    {
        supervisor.pidFile(Instance.GATEWAY).write(NO_PID);
        supervisor.expect(List.of(Instance.KAFKA));
        final String missing = new SystemStatus(instance, supervisor).notReady();
        assertTrue(missing.contains("kafka (not running)"), missing);

        supervisor.stopStarted(0);
        assertFalse(supervisor.pidFile(Instance.KAFKA).exists());
    }

    /** The page is that of a bridge; this process answers in its place. */
    @Test
    void shouldTellHowOldTheLastAcknowledgedEventIs() throws IOException
    {
        final byte[] page = "{\"kafka\":{\"eventSeq\":9,\"ageMs\":1500},\"ackedEventSeq\":7,\"ackedAgeMs\":31000}"
            .getBytes(StandardCharsets.UTF_8);
        final HttpServer bridge = HttpServer.create(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), instance.settings().ports().bridge()), 0);
        bridge.createContext("/", (exchange) ->
        {
            exchange.sendResponseHeaders(200, page.length);
            exchange.getResponseBody().write(page);
            exchange.close();
        });
        bridge.start();
        try
        {
            supervisor.pidFile(Instance.BRIDGE).write(ProcessHandle.current().pid());
            assertEquals(
                List.of(new SystemStatus.Hop("kafka", 9, -1, 1_500, ""),
                new SystemStatus.Hop("acknowledged", 7, -1, 31_000, "")),
                new SystemStatus(instance, supervisor).hops());
        }
        finally
        {
            supervisor.pidFile(Instance.BRIDGE).delete();
            bridge.stop(0);
        }
    }
}
