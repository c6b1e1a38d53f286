package io.lockstep.node;

import com.sun.net.httpserver.HttpServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Properties;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Node 0 monitors a stub server that stands in for node 1. */
@Timeout(60)
class FailureDetectorTest
{
    private static final int HTTP_PORT = 6;

    private final FailureDetectorServer lifelines = new FailureDetectorServer();
    private final CountDownLatch isWatched = new CountDownLatch(1);
    private final BlockingQueue<NodeConfiguration.Member> ended = new LinkedBlockingQueue<>();
    private HttpServer node;
    private NodeConfiguration configuration;
    private FailureDetector watch;

    @BeforeEach
    void watch() throws IOException, InterruptedException
    {
        node = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        node.createContext("/lifeline", (exchange) ->
        {
            lifelines.add(exchange);
            isWatched.countDown();
        });
        node.start();
        final Properties properties = new Properties();
        properties.setProperty("node.id", "0");
        properties.setProperty("cluster.members",
            "127.0.0.1:20000,127.0.0.1:" + (node.getAddress().getPort() - HTTP_PORT) + ",127.0.0.1:20200");
        properties.setProperty("data.dir", "data");
        properties.setProperty("principals.file", "principals.properties");
        configuration = NodeConfiguration.of(properties);
        watch = new FailureDetector(configuration, ended::add);
        watch.start();
        isWatched.await();
    }

    @AfterEach
    void stop()
    {
        watch.close();
        node.stop(0);
    }

    @Test
    void shouldTellOfAProcessThatHasEnded() throws InterruptedException
    {
        node.stop(0);
        assertEquals(configuration.members().get(1), ended.take());
    }

    @Test
    void shouldTellOfANodeThatStopsBeforeItsProcess() throws InterruptedException, IOException
    {
        lifelines.retire();
        assertEquals(configuration.members().get(1), ended.take());
        try (InputStream late = PeerHttpClient.open(configuration.members().get(1), "/lifeline", 1_000))
        {
            assertEquals(FailureDetectorServer.RETIRED, late.read(), "a reconnecting peer must see it too");
        }
    }
}
