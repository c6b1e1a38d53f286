package io.lockstep.gateway.cluster;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.junit.jupiter.api.Assertions.assertEquals;

class GenesisStarterTest
{
    private final List<String> sent = new ArrayList<>();

    @TempDir
    private Path dir;
    private boolean isConnected = true;
    private long eventSeq;
    private Outcome.Kind answer = Outcome.Kind.APPLIED;

    @Test
    void shouldSendGenesisUntilItIsAppliedAndNeverAfterARestart()
    {
        final GenesisStarter starter = start();
        isConnected = false;
        starter.poll();
        assertEquals(List.of(), sent);

        isConnected = true;
        answer = Outcome.Kind.UNKNOWN;
        starter.poll();
        answer = Outcome.Kind.APPLIED;
        starter.poll();
        starter.poll();
        start().poll();

        assertEquals(List.of("Genesis", "Genesis"), sent);
    }

    @Test
    void shouldNotStartAnEmptyExchangeOnNodesThatHaveLostTheirData()
    {
        eventSeq = 7;
        start().poll();

        eventSeq = 0;
        start().poll();

        assertEquals(List.of(), sent);
    }

    private GenesisStarter start()
    {
        final AsyncClusterClient port = (AsyncClusterClient)Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[]{AsyncClusterClient.class}, (self, method, arguments) ->
            {
                if ("status".equals(method.getName()))
                {
                    return new ClusterStatus(true, isConnected, null, eventSeq, 0, 0, 0, 0);
                }
                sent.add(((ClusterCommand)arguments[1]).name());
                return completedFuture(Outcome.of(answer, null));
            });
        return new GenesisStarter(port, 42, dir.resolve("mark"));
    }
}
