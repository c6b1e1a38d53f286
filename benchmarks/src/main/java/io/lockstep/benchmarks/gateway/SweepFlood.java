package io.lockstep.benchmarks.gateway;

import io.lockstep.benchmarks.load.GatewaySetup;
import io.lockstep.benchmarks.load.LoadInstrument;
import io.lockstep.benchmarks.load.LoadOptions;
import io.lockstep.tools.ApiKey;
import io.lockstep.tools.AsyncConnection;
import io.lockstep.tools.ToolException;
import io.lockstep.tools.WebSocketClientConnection;
import io.netty.channel.EventLoopGroup;

import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Fills a dedicated market with iceberg orders and sweeps them all with one order, as often as the gateway allows. The
 * taker subscribes to its user data stream.
 */
final class SweepFlood implements AutoCloseable
{
    static final int ICEBERG_PARTS = 100;

    private static final int INSTRUMENT_ID = LoadInstrument.INSTRUMENT_ID + 1;
    private static final String SYMBOL = "SWEEP";
    private static final int BATCH_ORDERS = 20;
    private static final int FUNDED_ORDERS = 10_000_000;
    private static final long RETRY_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long CONNECT_TIMEOUT_MS = 10_000;

    private final EventLoopGroup group = AsyncConnection.eventLoops(1);
    private final LongAdder reports = new LongAdder();
    private final GatewaySetup accounts;
    private final ApiKey maker;
    private final URI url;
    private final int icebergs;
    private ApiKey taker;
    private int resting;

    /**
     * Uses the six account ids that follow those of the main load. Every second of these accounts is funded as a
     * buyer.
     *
     * @param fills of a sweep, unless the market allows fewer.
     * @param maxFills the limit to set for the market; null leaves it as it is.
     */
    SweepFlood(final LoadOptions options, final int fills, final Integer maxFills)
    {
        url = options.gatewayUrl;
        final ApiKey admin = ApiKey.read(options.adminKeyFile);
        accounts = new GatewaySetup(
            url, admin, ApiKey.read(options.cashierKeyFile), null, options.firstAccountId + options.accounts, 6);
        accounts.create();
        accounts.createInstrument(INSTRUMENT_ID, SYMBOL);
        if (null != maxFills)
        {
            accounts.post(admin, "/api/v1/admin/fill-limit", "symbol=" + SYMBOL + "&maxFills=" + maxFills);
        }
        final int limit = Integer.parseInt(accounts.get("/api/v3/exchangeInfo", "symbol=" + SYMBOL)
            .getOrDefault("maxFills", Integer.toString(fills)));
        if (limit < ICEBERG_PARTS)
        {
            throw new ToolException("the market allows " + limit + " fills; set --max-fills to 100 or more");
        }
        icebergs = Math.min(fills, limit) / ICEBERG_PARTS;
        accounts.fund("sweep" + System.currentTimeMillis(), FUNDED_ORDERS);
        maker = accounts.keys().get(0);
    }

    /** Switches to taker 0, 1 or 2. Each scenario needs its own, whose fill rate limit no other has used up. */
    void useTaker(final int index)
    {
        taker = accounts.keys().get(2 * index + 1);
    }

    void endWarmUp()
    {
        reports.reset();
    }

    /** Refills the book. Call it before a run, so that the run begins with a sweep. */
    void fillBook(final BooleanSupplier isRunning)
    {
        final String iceberg = "{\"" + (order("SELL", 1) + "&icebergQty=" +
            GatewaySetup.decimal(LoadInstrument.QUANTITY / ICEBERG_PARTS, LoadInstrument.QUANTITY_SCALE))
            .replace("=", "\":\"").replace("&", "\",\"") + "\"}";
        while (resting < icebergs && isRunning.getAsBoolean())
        {
            final int count = Math.min(BATCH_ORDERS, icebergs - resting);
            final String batch = '[' + String.join(",", Collections.nCopies(count, iceberg)) + ']';
            final Map<String, String> answer = accounts.post(
                maker, "/api/v3/batchOrders", "batchOrders=" + URLEncoder.encode(batch, StandardCharsets.UTF_8));
            if (answer.containsKey("code"))
            {
                throw new ToolException("an iceberg was rejected: " + answer.get("detail"));
            }
            resting += count;
        }
    }

    /** Sweeps until stopped, and returns the number of sweeps. */
    long run(final BooleanSupplier isRunning) throws Exception
    {
        long sweeps = 0;
        WebSocketClientConnection stream = null;
        try
        {
            for (; isRunning.getAsBoolean(); fillBook(isRunning))
            {
                // Resubscribe if the gateway has disconnected the stream as a slow consumer.
                stream = null != stream && stream.isWritable() ? stream : subscribe();
                final String status = sweep();
                if (null == status)
                {
                    LockSupport.parkNanos(RETRY_PAUSE_NS);
                    continue;
                }
                if (!"FILLED".equals(status))
                {
                    throw new IOException("the sweep is " + status);
                }
                resting = 0;
                sweeps++;
            }
            return sweeps;
        }
        finally
        {
            if (null != stream)
            {
                stream.cut();
            }
        }
    }

    /** Returns the order's status, or null if the gateway's fill rate limit rejected it. */
    private String sweep()
    {
        try
        {
            return accounts.post(taker, "/api/v3/order", order("BUY", resting)).get("status");
        }
        catch (final ToolException ex)
        {
            if (ex.getMessage().contains("code=-1015"))
            {
                return null;
            }
            throw ex;
        }
    }

    /** The fills of each sweep. */
    int fills()
    {
        return icebergs * ICEBERG_PARTS;
    }

    /** The number of messages that the taker's stream has delivered. */
    long reports()
    {
        return reports.sum();
    }

    private static String order(final String side, final int icebergCount)
    {
        return "symbol=" + SYMBOL + "&side=" + side + "&type=LIMIT&timeInForce=GTC&price=" +
            GatewaySetup.decimal(LoadInstrument.MIDDLE_PRICE, LoadInstrument.PRICE_SCALE) + "&quantity=" +
            GatewaySetup.decimal(icebergCount * LoadInstrument.QUANTITY, LoadInstrument.QUANTITY_SCALE);
    }

    private WebSocketClientConnection subscribe() throws IOException
    {
        final String listenKey = accounts.post(taker, "/api/v3/userDataStream", "recvWindow=5000").get("listenKey");
        final WebSocketClientConnection stream = new WebSocketClientConnection(group);
        stream.open(url, "/ws/" + listenKey, CONNECT_TIMEOUT_MS, (message) -> reports.increment());
        return stream;
    }

    @Override
    public void close()
    {
        group.shutdownGracefully(0, 0, TimeUnit.SECONDS);
    }
}
