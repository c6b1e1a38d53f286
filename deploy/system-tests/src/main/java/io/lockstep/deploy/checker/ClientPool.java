package io.lockstep.deploy.checker;

import io.lockstep.client.ExchangeClient;
import io.lockstep.deploy.chaos.topology.Endpoints;
import io.lockstep.deploy.chaos.topology.Markets;
import io.lockstep.deploy.cluster.GatewayJsonClient;
import io.lockstep.deploy.process.Await;
import io.lockstep.tools.ApiKey;
import org.agrona.CloseHelper;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** The concurrent clients of one seed, each with its own account and thread. */
final class ClientPool implements AutoCloseable
{
    /**
     * For each entry, one client stays idle until a fault stalls the cluster, and then sends over the entry's protocol.
     * The other clients cannot send then, because they are blocked in earlier requests.
     */
    private static final List<Protocol> IDLE_CLIENT_PROTOCOLS =
        List.of(
            Protocol.HTTP, Protocol.SBE, Protocol.KAFKA, Protocol.HTTP, Protocol.WEBSOCKET, Protocol.SBE, Protocol.FIX);
    /** The first three of the idle clients withdraw; the rest place orders. */
    private static final int IDLE_CLIENT_WITHDRAWALS = 3;
    /** Long enough for the next fault to find every client with a request in flight. */
    private static final long HURRY_NS = TimeUnit.MILLISECONDS.toNanos(600);

    private final ClientHistory history;
    private final int thinkTimeMs;
    private final Map<Long, ApiKey> keys = new ConcurrentHashMap<>();
    private final List<ShuffledScenarios> scenarios = new ArrayList<>();
    private final List<WebSocketTransport> sockets = new ArrayList<>();
    /** By client, for those that use FIX. */
    private final Map<Integer, FixTransport> fixClients = new HashMap<>();
    private final List<Thread> threads = new ArrayList<>();
    private final List<HttpTransport> gateways = new ArrayList<>();
    private final SbeTransport sbe;
    private final KafkaTransport kafka;
    private volatile int holdCount;
    private volatile long hurryUntilNs = System.nanoTime();
    private volatile boolean isStopped;

    /** @param thinkTimeMs the mean pause of each client between two of its scenarios. */
    ClientPool(
        final Endpoints endpoints, final Markets markets, final ClientHistory history, final Random random,
        final int thinkTimeMs, final boolean hasReplays)
    {
        this.thinkTimeMs = thinkTimeMs;
        this.history = history;
        final ApiKey admin = endpoints.apiKey("ADMIN");
        final ApiKey cashier = endpoints.apiKey("CASHIER");
        final GatewayJsonClient first = endpoints.gateway(1).client();
        for (int i = 0; i < Markets.CLIENTS; i++)
        {
            keys.put(markets.accountId(i), Markets.createKey(first, admin, markets.accountId(i), hasBinanceRule(i)));
        }
        for (final Endpoints.Gateway gateway : endpoints.gateways())
        {
            awaitKeys(gateway.client());
            gateways.add(new HttpTransport(gateway.http(), (request) ->
                request.actions().get(0) instanceof Action.Money ? cashier : keys.get(request.accountId()), history));
        }
        sbe = new SbeTransport(endpoints, history);
        kafka = new KafkaTransport(endpoints.kafka(), history);
        for (int i = 0; i < Markets.CLIENTS; i++)
        {
            final long accountId = markets.accountId(i);
            final int home = AccountClient.homeGateway(accountId);
            final Random own = new Random(random.nextLong());
            // User data streams cost more than all requests together, so only half the accounts subscribe. That half
            // covers both client order id rules and every clock skew.
            sockets.add(new WebSocketTransport(
                endpoints.gateway(home), accountId, keys.get(accountId), history, i % 4 < 2));
            final Map<Protocol, Transport> transports = new HashMap<>(Map.of(
                Protocol.HTTP, gateways.get(home - 1), Protocol.WEBSOCKET, sockets.get(i), Protocol.SBE, sbe,
                Protocol.KAFKA, kafka));
            // Every fifth client also uses FIX. That includes the last idle client, and covers both gateways and both
            // client order id rules.
            if (1 == i % 5)
            {
                fixClients.put(i, new FixTransport(endpoints, accountId, keys.get(accountId), history, hasReplays));
                transports.put(Protocol.FIX, fixClients.get(i));
            }
            scenarios.add(new ShuffledScenarios(new AccountClient(
                accountId, hasBinanceRule(i), transports, gateways.get(2 - home), history, own),
                markets, i, own));
        }
    }

    private static boolean hasBinanceRule(final int client)
    {
        return 1 == client % 2;
    }

    private void awaitKeys(final GatewayJsonClient api)
    {
        for (final ApiKey key : keys.values())
        {
            Await.require(Transport.TIMEOUT_MS, () -> 200 == api.signed(key, "GET", "/api/v3/account").code(),
                () -> "a gateway does not accept a key that was made at the first");
        }
    }

    void start()
    {
        inParallel((i) -> scenarios.get(i).begin());
        awaitThreads();
        inParallel(this::play);
    }

    private void play(final int client)
    {
        int holdsSeen = 0;
        while (!isStopped)
        {
            sockets.get(client).connect();
            Optional.ofNullable(fixClients.get(client)).ifPresent(FixTransport::connect);
            if (client >= IDLE_CLIENT_PROTOCOLS.size())
            {
                scenarios.get(client).playNext();
                Await.until(ThreadLocalRandom.current().nextInt(2 * thinkTimeMs + 1),
                    () -> isStopped || System.nanoTime() - hurryUntilNs < 0);
            }
            else if (holdsSeen < holdCount)
            {
                holdsSeen = holdCount;
                scenarios.get(client).askTooEarlyOnce(
                    IDLE_CLIENT_PROTOCOLS.get(client), client >= IDLE_CLIENT_WITHDRAWALS);
            }
            else
            {
                Await.pause();
            }
        }
    }

    /** The clients send without a pause for a moment. */
    void hurry()
    {
        hurryUntilNs = System.nanoTime() + HURRY_NS;
    }

    void onAnswersHeld()
    {
        holdCount++;
    }

    /** Closes all HTTP connections, and about a third of the WebSocket and FIX connections. */
    void cutConnections(final Random random)
    {
        gateways.forEach(HttpTransport::cut);
        sockets.stream().filter((socket) -> 0 == random.nextInt(3)).forEach(WebSocketTransport::cut);
        fixClients.values().stream().filter((fix) -> 0 == random.nextInt(3)).forEach(FixTransport::cut);
    }

    /** Lets every client finish its scenario, cancel its orders and drain its stream. */
    void finish()
    {
        isStopped = true;
        awaitThreads();
        inParallel((i) -> scenarios.get(i).closeOrders());
        awaitThreads();
        inParallel((i) ->
        {
            Await.require(Transport.TIMEOUT_MS, sockets.get(i)::connect,
                () -> "client " + i + " cannot subscribe to its account's stream");
            Optional.ofNullable(fixClients.get(i)).ifPresent((fix) -> fix.finish(scenarios.get(i)::markLastOrder));
            sockets.get(i).finish(scenarios.get(i).markEnd());
        });
        awaitThreads();
    }

    private void inParallel(final Consumer<Integer> task)
    {
        threads.clear();
        IntStream.range(0, Markets.CLIENTS)
            .forEach((i) -> threads.add(new Thread(history.guarded(() -> task.accept(i)), "client-" + i)));
        threads.forEach(Thread::start);
    }

    private void awaitThreads()
    {
        Await.require(Await.TIMEOUT_MS, () -> threads.stream().noneMatch(Thread::isAlive),
            () -> "timed out waiting for the client threads to finish");
    }

    @Override
    public void close()
    {
        isStopped = true;
        threads.forEach(Thread::interrupt);
        sockets.forEach(WebSocketTransport::cut);
        fixClients.values().forEach(FixTransport::cut);
        CloseHelper.closeAll(gateways);
        CloseHelper.closeAll(sbe, kafka);
        history.tally().add(RunCounters.Note.SBE_RESENDS, sbe.total(ExchangeClient::resendCount));
        history.tally().add(RunCounters.Note.SBE_BATCHES, sbe.total(ExchangeClient::batchCount));
    }
}
