package io.lockstep.deploy.bench;

import io.lockstep.client.InstrumentRequest;
import io.lockstep.client.OrderRequest;
import io.lockstep.deploy.cluster.ClusterClients;
import io.lockstep.deploy.cluster.GatewayJsonClient;
import io.lockstep.deploy.command.measure.BenchCommand.CapacityOptions;
import io.lockstep.deploy.instance.DirectoryTree;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.parts.LocalExchange;
import io.lockstep.deploy.parts.probe.SnapshotRequester;
import io.lockstep.deploy.parts.probe.StatusPageClient;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.sbe.common.Side;
import io.lockstep.tools.ApiKey;
import io.lockstep.tools.BlockingClient;
import io.lockstep.tools.MarketSetup;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Fills a temporary exchange with open orders, and checks that the gateway responds before and after restarts. */
public final class CapacityBench implements IntSupplier
{
    private static final long FIRST_ACCOUNT_ID = 1_000;
    private static final int QUOTE_ASSET_ID = 1;
    private static final int PRICE_LEVELS = 1_000;
    private static final long WEALTH = 1_000_000_000_000L;
    private static final int BATCH_COMMANDS = 5_000;
    private static final int PROGRESS_COMMANDS = 500_000;
    private static final long SAVE_WAIT_MS = TimeUnit.MINUTES.toMillis(2);
    private static final int PROBE_ORDERS = 200;
    private static final long PROBE_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final String SYMBOL = "A0_USD";
    private static final Pattern MODEL_SOURCE = Pattern.compile("the read model begins with ([^\"]*)");

    private final CommandSpec spec;
    private final CapacityOptions options;
    private final Instance instance;
    private GatewayJsonClient http;
    private ApiKey trader;

    public CapacityBench(final CommandSpec spec, final CapacityOptions options)
    {
        this.spec = spec;
        this.options = options;
        instance = options.exchange().instance();
    }

    @Override
    public int getAsInt()
    {
        requireRange("--orders", options.orders(), 11_999_000);
        requireRange("--accounts", options.accounts(), 3_999_000);
        requireRange("--markets", options.markets(), 4_095);
        return options.exchange().run(this::run);
    }

    private void requireRange(final String option, final int value, final int max)
    {
        if (value < 1 || value > max)
        {
            throw new ParameterException(spec.commandLine(), option + " must be 1 to " + max + ", not " + value);
        }
    }

    private int run(final LocalExchange exchange)
    {
        http = new GatewayJsonClient(instance.settings().ports().gateway());
        final long beginNs = System.nanoTime();
        final long filledEventSeq = fill();
        print("%,d open orders of %,d accounts in %,d markets, placed in %.0f s",
            options.orders(), options.accounts(), options.markets(), secondsSince(beginNs));
        require(Await.until(Await.TIMEOUT_MS, () -> metric("lockstep_gateway_event_seq") >= filledEventSeq),
            "timed out waiting for the gateway to catch up");
        final Map<String, Object> key = answer(http.signed(
            ApiKey.read(instance.apiKeyFile("admin")), "POST", "/api/v1/admin/api-keys",
            "accountId", Long.toString(FIRST_ACCOUNT_ID), "permissions", "READ,TRADE")).json();
        trader = new ApiKey(String.valueOf(key.get("apiKey")), String.valueOf(key.get("secret")));

        final Path modelFile = instance.modelFile(Instance.GATEWAY);
        final long filledMs = System.currentTimeMillis();
        final BooleanSupplier isSaved = () -> modelFile.toFile().lastModified() > filledMs;
        // The interval between saves grows with the read model, so kill the gateway after a timeout even if it has not
        // saved yet.
        trade("before the kill", () -> isSaved.getAsBoolean() || System.currentTimeMillis() - filledMs > SAVE_WAIT_MS);
        print("model file: %,d MB, saved %s the last order of the fill", modelFile.toFile().length() >> 20,
            isSaved.getAsBoolean() ? "after" : "before");

        exchange.supervisor().kill(Instance.GATEWAY);
        restart(exchange);

        if (!options.isWithoutSnapshot())
        {
            exchange.supervisor().kill(Instance.GATEWAY);
            new SnapshotRequester(instance).take(Await.TIMEOUT_MS);
            DirectoryTree.delete(modelFile);
            restart(exchange);
        }
        return 0;
    }

    /** Returns the eventSeq of the last event. */
    private long fill()
    {
        try (BlockingClient client = ClusterClients.connect(instance, "gateway"))
        {
            final MarketSetup setup = new MarketSetup(client);
            setup.createAsset(QUOTE_ASSET_ID, 2, "USD");
            for (int i = 0; i < options.markets(); i++)
            {
                setup.createAsset(2 + i, 0, "A" + i);
                setup.createInstrument(new InstrumentRequest()
                    .instrumentId(1 + i).symbol("A" + i + "_USD").baseAssetId(2 + i).quoteAssetId(QUOTE_ASSET_ID)
                    .priceScale(2).quantityScale(0).tickSize(1).minPrice(1).maxPrice(PRICE_LEVELS).lotSize(1)
                    .minQuantity(1).maxQuantity(1).minNotional(1).maxNotional(WEALTH).maxOpenOrders(10_000_000));
            }
            inBatches(options.accounts(), (first, size) -> setup.createAccounts(FIRST_ACCOUNT_ID + first, size));
            inBatches(options.accounts(), (first, size) -> setup.depositAll(size, (i) ->
                new MarketSetup.Deposit(FIRST_ACCOUNT_ID + first + i, QUOTE_ASSET_ID, WEALTH, "wealth")));
            inBatches(options.orders(), (first, size) ->
                client.applyAll("order", size, (i) -> (exchange) -> exchange.newOrder(order(first + i))));
            return client.send((exchange) -> exchange.queryBalances(FIRST_ACCOUNT_ID)).eventSeq();
        }
    }

    private int marketOf(final int order)
    {
        return order % options.accounts() % options.markets();
    }

    private OrderRequest order(final int index)
    {
        return new OrderRequest()
            .accountId(FIRST_ACCOUNT_ID + index % options.accounts()).instrumentId(1 + marketOf(index)).side(Side.BUY)
            .price(1 + index / options.markets() % PRICE_LEVELS).quantity(1).clientOrderId(new UUID(0,
                index).toString());
    }

    /** Calls the sender with the first index and the size of each batch, and prints the progress. */
    private void inBatches(final int count, final BiConsumer<Integer, Integer> sender)
    {
        for (int first = 0; first < count; first += BATCH_COMMANDS)
        {
            final int end = Math.min(count, first + BATCH_COMMANDS);
            sender.accept(first, end - first);
            if (0 == end % PROGRESS_COMMANDS)
            {
                spec.commandLine().getErr().printf(Locale.ROOT, "  %,d of %,d commands%n", end, count);
            }
        }
    }

    private void restart(final LocalExchange exchange)
    {
        final long beginNs = System.nanoTime();
        exchange.up(Set.of(Instance.GATEWAY));
        print("gateway killed, and ready again in %.1f s with %s", secondsSince(beginNs), modelSource());
        trade("after that start", () -> true);
    }

    /**
     * Reads from the gateway's log how the gateway rebuilt its read model. If there are few events, the gateway replays
     * them and skips the snapshot.
     */
    private String modelSource()
    {
        try (Stream<String> lines = Files.lines(instance.log(Instance.GATEWAY)))
        {
            return lines.map(MODEL_SOURCE::matcher).filter(Matcher::find)
                .map((line) -> line.group(1).replace("\\/", "/"))
                .reduce((earlier, later) -> later).orElseThrow();
        }
        catch (final IOException ex)
        {
            throw new CommandFailure("cannot read the gateway's log: " + ex.getMessage(), ex);
        }
    }

    /** Places, reads and cancels orders until a condition holds, then counts the orders of the first market. */
    private void trade(final String phase, final BooleanSupplier isDone)
    {
        final List<Long> durationsNs = new ArrayList<>();
        final long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(Await.TIMEOUT_MS);
        while (durationsNs.size() < PROBE_ORDERS || !isDone.getAsBoolean())
        {
            final long beginNs = System.nanoTime();
            require(beginNs - deadlineNs < 0, "timeout " + phase);
            final String orderId = String.valueOf(answer(http.signed(
                trader, "POST", "/api/v3/order", "symbol", SYMBOL, "side", "BUY", "type", "LIMIT",
                "timeInForce", "GTC", "price", "1", "quantity", "1")).json().get("orderId"));
            answer(http.signed(trader, "GET", "/api/v3/order", "symbol", SYMBOL, "orderId", orderId));
            answer(http.signed(trader, "DELETE", "/api/v3/order", "symbol", SYMBOL, "orderId", orderId));
            durationsNs.add(System.nanoTime() - beginNs);
            LockSupport.parkNanos(PROBE_PAUSE_NS);
        }
        final long expected = IntStream.range(0, options.orders()).filter((i) -> 0 == marketOf(i)).count();
        final long inBook = ((List<?>)answer(http.open("/api/v3/depth", "symbol", SYMBOL, "limit", "5000")).json()
            .get("bids")).stream().mapToLong((level) -> Long.parseLong(((List<?>)level).get(1).toString())).sum();
        require(expected == inBook, SYMBOL + " shows " + inBook + " orders, expected " + expected);
        Collections.sort(durationsNs);
        print("  %s: %,d times placed, read and cancelled over HTTP; median %.1f ms, slowest %.0f ms; " +
            "heap needed %,.0f MB, used %,.0f MB, of %,.0f MB",
            phase, durationsNs.size(), durationsNs.get(durationsNs.size() / 2) / 1e6,
            durationsNs.getLast() / 1e6, metric("lockstep_gateway_heap_needed_bytes") / (1 << 20),
            metric("jvm_memory_used_bytes{area=\"heap\"}") / (1 << 20),
            metric("jvm_memory_max_bytes{area=\"heap\"}") / (1 << 20));
    }

    /** Returns 0 if the gateway does not respond. */
    private double metric(final String series)
    {
        return StatusPageClient.get(instance.settings().ports().gateway(), "/metrics").body().lines()
            .filter((line) -> line.startsWith(series + ' '))
            .mapToDouble((line) -> Double.parseDouble(line.substring(series.length()))).findFirst().orElse(0);
    }

    private static GatewayJsonClient.Reply answer(final GatewayJsonClient.Reply reply)
    {
        require(200 == reply.code(), "unexpected gateway response: " + reply);
        return reply;
    }

    private static void require(final boolean condition, final String failure)
    {
        if (!condition)
        {
            throw new CommandFailure(failure);
        }
    }

    private void print(final String format, final Object... values)
    {
        spec.commandLine().getOut().println(String.format(Locale.ROOT, format, values));
    }

    private static double secondsSince(final long beginNs)
    {
        return (System.nanoTime() - beginNs) / 1e9;
    }
}
