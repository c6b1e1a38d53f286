package io.lockstep.system;

import io.lockstep.sbe.common.ExecType;
import io.lockstep.sbe.common.Side;
import io.lockstep.settings.SettingsException;
import io.lockstep.testing.Await;
import io.lockstep.testing.TestClient;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import io.lockstep.testing.TestTrading;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("system")
@Timeout(120)
class DedicatedThreadsTest
{
    private static String allowedCpus(final Path task) throws IOException
    {
        return Files.readString(task.resolve("status")).replaceAll("(?s).*Cpus_allowed_list:\\s*(\\S+).*", "$1");
    }

    private static long threadsOn(final String cpu, final String name)
    {
        return Stream.of(new File("/proc/self/task").listFiles()).map(File::toPath).filter((task) ->
        {
            try
            {
                return Files.readString(task.resolve("comm")).startsWith(name) && cpu.equals(allowedCpus(task));
            }
            catch (final IOException ex)
            {
                // The thread has exited.
                return false;
            }
        }).count();
    }

    @Test
    void shouldTradeAndFailOverOnPinnedDedicatedThreads() throws IOException
    {
        final String cpu = allowedCpus(Path.of("/proc/self")).split("[-,]")[0];
        try (TestCluster cluster = TestCluster.prepare(3))
        {
            cluster.forceToDisk();
            cluster.configure(
                Map.of("threading", "dedicated", "idle", "park", "cpu.pins", "recorder:" + cpu + ",sender:" + cpu));
            List.of(0, 1, 2).forEach(cluster::start);
            final int leader = cluster.awaitReady();
            final TestTrading trading = new TestTrading(cluster.connect(TestPrincipals.GATEWAY));
            trading.setUp();
            trading.limit(1001, Side.SELL, 5_000_000, 10_000, "a");
            Await.until("threads are pinned",
                () -> 3 == threadsOn(cpu, "archive-record") && 3 == threadsOn(cpu, "sender"));

            cluster.stop(leader);
            cluster.awaitReady();
            final List<DirectBuffer> replies = new TestTrading(cluster.connect(TestPrincipals.GATEWAY))
                .limit(1002, Side.BUY, 5_000_000, 10_000, "b");
            assertEquals(ExecType.TRADE, TestClient.report(replies.get(1)).execType());
        }
    }

    @Test
    void shouldNotStartWithACpuThatItCannotUse()
    {
        try (TestCluster cluster = TestCluster.prepare(1))
        {
            cluster.configure(Map.of("cpu.pins", "archive:9999"));
            final String message = assertThrows(SettingsException.class, () -> cluster.start(0)).getMessage();
            assertTrue(message.startsWith("cpu.pins: cannot pin archive to CPU 9999: "), message);
        }
    }
}
