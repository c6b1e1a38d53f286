package io.lockstep.gateway.report;

import io.aeron.Aeron;
import io.aeron.Subscription;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.driver.DefaultNameResolver;
import io.aeron.driver.MediaDriver;
import io.lockstep.net.AsyncNameResolver;
import io.lockstep.net.MediaDrivers;
import io.lockstep.sbe.client.ForwardedReportQueryDecoder;
import io.lockstep.sbe.client.ForwardedReportQueryEncoder;
import io.lockstep.sbe.client.ReplayEndDecoder;
import io.lockstep.sbe.client.ReportQueryKind;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.testing.Await;
import org.agrona.CloseHelper;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.net.InetAddress;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Clients give host names as their reply addresses. Their replays are empty, and so need no store. */
@Timeout(30)
class ReplayServerTest
{
    private static final long FIRM = 1001;
    private static final long SLOW_FIRM = 1002;

    private final CompletableFuture<Void> lookupBegan = new CompletableFuture<>();
    private final CompletableFuture<Void> dnsRecovered = new CompletableFuture<>();
    private final Set<String> hostsOfDriver = ConcurrentHashMap.newKeySet();
    private final Set<Long> answeredSessions = new HashSet<>();
    private final ReplayServer server = new ReplayServer(null, null, null, 1, new AsyncNameResolver(this::lookUp));
    private MediaDriver driver;
    private Aeron aeron;
    private Subscription egress;
    private String port;

    @BeforeEach
    void start()
    {
        driver = MediaDriver.launch(MediaDrivers.context(null).nameResolver(new DefaultNameResolver()
        {
            @Override
            public InetAddress resolve(final String name, final String uriParamName, final boolean isReResolution)
            {
                hostsOfDriver.add(name);
                return lookUp(name);
            }
        }));
        aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()));
        egress = aeron.addSubscription("aeron:udp?endpoint=127.0.0.1:0", AeronCluster.Configuration.egressStreamId());
        Await.until("the port is bound", () -> null != egress.resolvedEndpoint());
        port = egress.resolvedEndpoint().split(":")[1];
        server.start(driver.aeronDirectoryName());
    }

    @AfterEach
    void stop()
    {
        dnsRecovered.complete(null);
        CloseHelper.closeAll(server, aeron, driver);
    }

    @Test
    void shouldServeOthersWhileANameIsSlow() throws Exception
    {
        ask(SLOW_FIRM, 1, "slow.test");
        lookupBegan.get();

        ask(FIRM, 2, "firm.test");
        ask(FIRM, 3, "127.0.0.1");
        awaitAnswers(2L, 3L);

        dnsRecovered.complete(null);
        awaitAnswers(1L, 2L, 3L);
        assertEquals(Set.of("127.0.0.1"), hostsOfDriver);
    }

    @Test
    void shouldServeOthersWhileAFirmHasMoreSlowNamesThanTheServerHasLookupsAndSessions()
    {
        for (int sessionId = 100; sessionId < 1_200; sessionId++)
        {
            ask(SLOW_FIRM, sessionId, sessionId + ".slow.test");
        }

        ask(FIRM, 1, "firm.test");

        awaitAnswers(1L);
    }

    @Test
    void shouldServeASessionWhoseEarlierQueriesHadNoAddress()
    {
        Await.until("the name is known", () ->
        {
            ask(FIRM, 1, "new.test");
            ask(FIRM, 2, "no|address");
            ask(FIRM, 2, "firm.test");
            pollAnswers();
            return answeredSessions.size() == 2;
        });
    }

    private void ask(final long accountId, final long sessionId, final String host)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer(1024);
        new ForwardedReportQueryEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .correlationId(sessionId).accountId(accountId).clusterSessionId(sessionId).kind(ReportQueryKind.REPLAY)
            .responseChannel("aeron:udp?endpoint=" + host + ":" + port);
        server.onQuery(new ForwardedReportQueryDecoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderDecoder()));
    }

    private void awaitAnswers(final Long... sessionIds)
    {
        Await.until("the replays have ended", () ->
        {
            pollAnswers();
            return answeredSessions.equals(Set.of(sessionIds));
        });
    }

    private void pollAnswers()
    {
        egress.poll((buffer, offset, length, header) -> answeredSessions.add(new ReplayEndDecoder()
            .wrapAndApplyHeader(buffer, offset + AeronCluster.SESSION_HEADER_LENGTH, new MessageHeaderDecoder())
            .correlationId()), Integer.MAX_VALUE);
    }

    private InetAddress lookUp(final String name)
    {
        if (name.endsWith("slow.test"))
        {
            lookupBegan.complete(null);
            dnsRecovered.join();
        }
        return "new.test".equals(name) && lookupBegan.complete(null) ? null : InetAddress.ofLiteral("127.0.0.1");
    }
}
