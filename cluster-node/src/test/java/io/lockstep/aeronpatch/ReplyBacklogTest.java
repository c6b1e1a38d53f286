package io.lockstep.aeronpatch;

import io.aeron.Aeron;
import io.aeron.cluster.service.Cluster;
import io.aeron.driver.MediaDriver;
import io.lockstep.net.MediaDrivers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;

import static org.junit.jupiter.api.Assertions.assertEquals;

@Timeout(30)
class ReplyBacklogTest
{
    private final AtomicInteger failureCount = new AtomicInteger();
    private final ReplyBacklog backlog =
        new ReplyBacklog(new ReplayedSession(1, 2, "aeron:udp?endpoint=127.0.0.1:no-port", new byte[0]));

    @Test
    void shouldWaitBeforeItRetriesAReplyChannel(@TempDir final Path dir)
    {
        try (MediaDriver driver = MediaDriver.launch(MediaDrivers.context(dir.resolve("driver").toString())
            .performStorageChecks(false).errorHandler((error) -> failureCount.incrementAndGet()));
            Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName())))
        {
            sendRepeatedly(aeron, 0);
            sendRepeatedly(aeron, ReplyBacklog.RETRY_INTERVAL_NS - 1);
            assertEquals(1, failureCount.get());

            sendRepeatedly(aeron, ReplyBacklog.RETRY_INTERVAL_NS);
            assertEquals(2, failureCount.get());
        }
    }

    private void sendRepeatedly(final Aeron aeron, final long nowNs)
    {
        // Without a publication, the backlog asks the cluster only for its Aeron client.
        final Cluster cluster = (Cluster)Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[]{Cluster.class}, (proxy, method, arguments) -> aeron);
        for (int i = 0; i < 5; i++)
        {
            backlog.send(cluster, 0, nowNs);
            // The driver answers in order, so it has handled the backlog's request when this one returns.
            aeron.addCounter(1001, "barrier").close();
        }
    }
}
