package io.lockstep.market;

import io.aeron.driver.MediaDriver;
import io.lockstep.client.EventTail;
import io.lockstep.client.ExchangeClient;
import io.lockstep.idle.WakeupGroup;
import io.lockstep.json.JsonFactories;
import io.lockstep.net.MediaDrivers;
import io.lockstep.net.StatusServer;
import io.lockstep.tools.ApiKey;
import io.lockstep.tools.ToolException;
import io.lockstep.util.UncheckedIo;
import org.agrona.CloseHelper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

import static io.lockstep.net.StatusServer.JSON;

/**
 * Waits for the exchange, creates the missing markets and accounts, and trades until stopped. One thread runs it;
 * another serves the status pages.
 */
final class MarketMaker implements AutoCloseable
{
    private static final Logger LOGGER = LoggerFactory.getLogger(MarketMaker.class);
    /** Step interval while no other client trades. A step is four or five orders and cancels in one market. */
    private static final long QUIET_STEP_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long ACTIVE_STEP_NS = TimeUnit.MILLISECONDS.toNanos(125);
    private static final long CANCEL_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);
    private static final JsonFactory JSON_FACTORY = JsonFactories.builder().build();

    private final MarketConfiguration configuration;
    private final GatewayClient gateway;
    private final MediaDriver driver;
    private final ExchangeSession session;
    private final StatusServer statusServer;
    private volatile boolean isStopped;
    private boolean isCancelling;
    private long cancellingSinceNs;
    private volatile String waitingFor = "the start";
    private volatile List<Market> markets = List.of();
    private volatile TradingLoop trading;

    /** Begins to connect, and starts the status server. {@link #run()} does the rest. */
    MarketMaker(final MarketConfiguration configuration)
    {
        this.configuration = configuration;
        gateway = new GatewayClient(configuration.gatewayUrl(), ApiKey.read(configuration.adminKeyFile()));
        final WakeupGroup wakeups = new WakeupGroup();
        driver = MediaDriver.launch(wakeups.configure(MediaDrivers.context(configuration.aeronDirectory()))
            .errorHandler(MarketMaker::onError));
        ExchangeSession opened = null;
        try
        {
            opened = new ExchangeSession(
                new ExchangeClient.Context()
                    .ingressEndpoints(configuration.ingress())
                    .aeronDirectoryName(driver.aeronDirectoryName())
                    .keyFile(configuration.keyFile())
                    .errorHandler(MarketMaker::onError),
                wakeups, this::mustAbortWait);
            session = opened;
            statusServer = new StatusServer("127.0.0.1", configuration.httpPort(), JSON, this::notReady)
                .page("/status", JSON, this::status)
                .start();
        }
        catch (final RuntimeException ex)
        {
            CloseHelper.quietCloseAll(opened, driver);
            throw ex;
        }
    }

    private static void onError(final Throwable throwable)
    {
        LOGGER.warn("cluster client error: {}", throwable.toString());
    }

    int port()
    {
        return statusServer.port();
    }

    /** Asks {@link #run()} to return. May be called from any thread. */
    void stop()
    {
        isStopped = true;
    }

    boolean isStopped()
    {
        return isStopped;
    }

    /** Trades until {@link #stop()} is called. */
    void run()
    {
        try
        {
            final MarketProvisioner setup = provision(Market.ALL);
            setup.createFarMakers(configuration.bookLevels());
            final long run = setup.topUpHouse();
            final Map<String, Double> lastPrices = untilAnswered(gateway::lastPrices);
            final OrderFlowGenerator flow = new OrderFlowGenerator(
                configuration.seed(), run, markets, dollars(lastPrices), configuration.bookLevels());
            trading = new TradingLoop(session, setup, flow, new StepThrottle(QUIET_STEP_NS, ACTIVE_STEP_NS));
            trading.begin();
            trading.open(
                markets.stream().filter((market) -> 0 == lastPrices.getOrDefault(market.httpSymbol(), 0.0)).toList());
            markReady();
            LOGGER.info("trading {} with seed {}, run {}",
                markets.stream().map(Market::httpSymbol).toList(), configuration.seed(), run);
            trading.run(Long.MAX_VALUE);
        }
        catch (final ExchangeSession.StoppedException ex)
        {
            LOGGER.info("market is stopping");
        }
    }

    /** Waits for the exchange, and creates the missing markets, accounts and API keys. */
    MarketProvisioner provision(final List<Market> wanted)
    {
        waitingFor = "the gateway at " + configuration.gatewayUrl();
        final Set<String> listed = untilAnswered(gateway::lastPrices).keySet();
        waitingFor = "a session with the exchange at " + configuration.ingress();
        final MarketProvisioner setup = new MarketProvisioner(session, this::catalogue);
        markets = setup.createMarkets(wanted, listed);
        waitingFor = "accounts and money";
        setup.createAccounts();
        waitingFor = "API keys of the gateway";
        untilAnswered(this::createKeys);
        waitingFor = "the first quotes";
        return setup;
    }

    /** The markets that {@link #provision} found or created, with the exchange's rules. */
    List<Market> markets()
    {
        return markets;
    }

    ExchangeSession session()
    {
        return session;
    }

    void markReady()
    {
        waitingFor = null;
    }

    /** Retries a gateway request after an {@link IOException}. */
    private <T> T untilAnswered(final UncheckedIo.Query<T> request)
    {
        while (true)
        {
            try
            {
                if (gateway.isReady())
                {
                    return request.get();
                }
            }
            catch (final IOException ex)
            {
                LOGGER.info("gateway request failed, retrying: {}", ex.toString());
            }
            session.pause();
        }
    }

    private ReferenceDataReader catalogue()
    {
        LOGGER.info("replaying the events to read the reference data");
        return ReferenceDataReader.read(
            new EventTail.Context()
                .archives(configuration.archives())
                .eventArchive(configuration.eventArchive())
                .aeronDirectoryName(driver.aeronDirectoryName())
                .keyFile(configuration.keyFile())
                .errorHandler(MarketMaker::onError),
            session.eventSeq(), session);
    }

    /** Returns each coin's last traded price in its USDT market. Coins without a trade are omitted. */
    private static Map<Coin, Double> dollars(final Map<String, Double> lastPrices)
    {
        final Map<Coin, Double> dollars = new HashMap<>();
        for (final Market market : Market.ALL)
        {
            final double price = lastPrices.getOrDefault(market.httpSymbol(), 0.0);
            if (Coin.USDT == market.quote() && price > 0)
            {
                dollars.put(market.base(), price);
            }
        }
        return dollars;
    }

    /** Creates an API key for each test user, unless the gateway still accepts the key on file. */
    private Void createKeys() throws IOException
    {
        for (final MarketAccounts.Person person : MarketAccounts.PEOPLE)
        {
            final Path file = configuration.keysDir().resolve("api-" + person.name() + ".key");
            if (!Files.exists(file) || !gateway.isKnown(ApiKey.read(file)))
            {
                gateway.createKey(person.accountId()).write(file);
                LOGGER.info("{} has account {} and the API key in {}", person.name(), person.accountId(), file);
            }
        }
        return null;
    }

    /**
     * After a stop request, the only wait that may continue is for the mass cancel of the quotes, up to its timeout.
     */
    private boolean mustAbortWait()
    {
        return isStopped && !(isCancelling && System.nanoTime() - cancellingSinceNs < CANCEL_TIMEOUT_NS);
    }

    @Override
    public void close()
    {
        if (null != trading)
        {
            cancelQuotes();
        }
        statusServer.close();
        CloseHelper.quietCloseAll(session, driver);
        LOGGER.info("market stopped");
    }

    private void cancelQuotes()
    {
        isStopped = true;
        isCancelling = true;
        cancellingSinceNs = System.nanoTime();
        try
        {
            session.cancelQuotes();
        }
        catch (final ExchangeSession.StoppedException | ToolException ex)
        {
            LOGGER.warn("cannot cancel the quotes, so they rest until the next start: {}", ex.getMessage());
        }
    }

    /** Returns null once the market is ready. */
    String notReady()
    {
        if (null != waitingFor)
        {
            return "waiting for " + waitingFor;
        }
        return session.isConnected() ? null : "no session with the exchange";
    }

    private String status()
    {
        final StringWriter text = new StringWriter();
        try (JsonGenerator generator = JSON_FACTORY.createGenerator(ObjectWriteContext.empty(), text))
        {
            generator.writeStartObject();
            final String reason = notReady();
            generator.writeBooleanProperty("ready", null == reason);
            if (null != reason)
            {
                generator.writeStringProperty("reason", reason);
            }
            describe(generator);
            generator.writeEndObject();
        }
        return text.toString();
    }

    private void describe(final JsonGenerator generator)
    {
        generator.writeNumberProperty("seed", configuration.seed());
        generator.writeArrayPropertyStart("markets");
        for (final Market market : markets)
        {
            generator.writeString(market.httpSymbol());
        }
        generator.writeEndArray();
        generator.writeNumberProperty("steps", null == trading ? 0 : trading.stepCount());
        generator.writeNumberProperty("orders", session.orderCount());
        generator.writeNumberProperty("refused", session.rejectCount());
        generator.writeStringProperty("lastRefusal", session.lastReject().name());
    }
}
