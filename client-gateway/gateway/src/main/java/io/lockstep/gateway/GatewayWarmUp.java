package io.lockstep.gateway;

import io.lockstep.client.RequestKey;
import io.lockstep.gateway.api.HistoryPager;
import io.lockstep.gateway.cluster.AsyncClusterClient;
import io.lockstep.gateway.cluster.ClusterCommand;
import io.lockstep.gateway.cluster.ClusterStatus;
import io.lockstep.gateway.cluster.OrderReport;
import io.lockstep.gateway.cluster.Outcome;
import io.lockstep.gateway.cluster.Requester;
import io.lockstep.gateway.http.ConnectionInitializer;
import io.lockstep.gateway.limits.RateLimits;
import io.lockstep.gateway.model.OrderRateTracker;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.gateway.security.ApiKey;
import io.lockstep.gateway.security.ApiKeyFile;
import io.lockstep.gateway.security.ApiKeyStore;
import io.lockstep.gateway.security.ListenKeyRegistry;
import io.lockstep.gateway.security.Permission;
import io.lockstep.gateway.security.SignedPayload;
import io.lockstep.projection.Asset;
import io.lockstep.projection.Instrument;
import io.lockstep.projection.OrderExtras;
import io.lockstep.projection.ReferenceData;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.InstrumentStatus;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.SelfTradePrevention;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.embedded.EmbeddedChannel;
import org.agrona.concurrent.NanoClock;

import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Warms up the JIT compiler before the gateway listens: it places and cancels orders through the real pipeline, with no
 * socket and a stub cluster. After a restart all clients reconnect at once, and on cold code they would wait a second
 * or more.
 */
public final class GatewayWarmUp implements AsyncClusterClient
{
    private static final long ACCOUNT_ID = 1;
    private static final int MAX_BODY_BYTES = 1_024;
    private static final String OK = "HTTP/1.1 200 ";
    private static final Instrument INSTRUMENT = new Instrument(
        1, "BTC_USDT", new Asset(1, "BTC", 8), new Asset(2, "USDT", 8), 2, 6, 1, 1, Integer.MAX_VALUE, 1, 1,
        Integer.MAX_VALUE, 1, Long.MAX_VALUE, 200, 0, 0, 0, InstrumentStatus.TRADING, null);
    private static final ReferenceData REFERENCE_DATA =
        ReferenceData.EMPTY.with(INSTRUMENT.base()).with(INSTRUMENT.quote()).with(INSTRUMENT);

    private final ApiKey key =
        new ApiKey("rehearsal", "known to all", ACCOUNT_ID, EnumSet.of(Permission.READ, Permission.TRADE));
    private final EmbeddedChannel channel;
    private final OrderRateTracker orderRates = new OrderRateTracker();
    private int answeredOk;

    private GatewayWarmUp()
    {
        final ApiKeyStore keys = ApiKeyStore.of(ApiKeyFile.of(key));
        channel = new EmbeddedChannel(new ConnectionInitializer(
            1, MAX_BODY_BYTES, GatewayRoutes.create(
            this, keys, Runnable::run, new ListenKeyRegistry(() -> 0, keys), RateLimits.UNLIMITED,
            HistoryPager.RECENT,
            "XXXX", () -> 0), null));
    }

    /**
     * Runs the warm-up on the calling thread, and stops early at the timeout.
     *
     * @return the number of responses with status 200: two per order, unless it timed out.
     */
    public static int run(final int orders, final long timeoutNs, final NanoClock clock)
    {
        final long beginNs = clock.nanoTime();
        final GatewayWarmUp rehearsal = new GatewayWarmUp();
        for (int order = 0; order < orders && clock.nanoTime() - beginNs < timeoutNs; order++)
        {
            rehearsal.send("POST", "symbol=BTCUSDT&side=BUY&type=LIMIT&timeInForce=GTC&quantity=0.010000" +
                "&price=50000.00&newClientOrderId=rehearsal-" + order + "&timestamp=0");
            rehearsal.send("DELETE", "symbol=BTCUSDT&origClientOrderId=rehearsal-" + order + "&timestamp=0");
        }
        rehearsal.channel.finishAndReleaseAll();
        return rehearsal.answeredOk;
    }

    private void send(final String method, final String query)
    {
        final byte[] signature = key.sign(SignedPayload.of(method, "/api/v3/order", query, new byte[0], true));
        channel.writeInbound(ByteBufUtil.writeAscii(
            channel.alloc(),
            method + " /api/v3/order?" + query + "&signature=" + HexFormat.of().formatHex(signature) +
            " HTTP/1.1\r\nHost: localhost\r\nX-MBX-APIKEY: " + key.key() + "\r\n\r\n"));
        for (ByteBuf part = channel.readOutbound(); null != part; part = channel.readOutbound())
        {
            if (part.readableBytes() >= OK.length() &&
                OK.equals(part.toString(part.readerIndex(), OK.length(), StandardCharsets.US_ASCII)))
            {
                answeredOk++;
            }
            part.release();
        }
    }

    /** Reports every command as applied. */
    @Override
    public CompletableFuture<Outcome> submit(
        final Requester requester,
        final ClusterCommand command,
        final RequestKey key,
        final long expiresAtUs,
        final Executor handOff)
    {
        final Outcome outcome = Outcome.ofOrder(
            new OrderReport(
                1, ACCOUNT_ID, INSTRUMENT.instrumentId(), "rehearsal", 5_000_000, 10_000, OrderReport.NONE,
                OrderReport.NONE, OrderReport.NONE, OrderReport.NONE, 0, 0, OrderStatus.NEW, CloseReason.NONE, Side.BUY,
                OrderType.LIMIT, TimeInForce.GTC, SelfTradePrevention.EXPIRE_TAKER, 0, 0, 0,
                OrderReport.NO_LIST, 0, OrderExtras.NONE),
            List.of(), 1, 0, false);
        final CompletableFuture<Outcome> result = new CompletableFuture<>();
        handOff.execute(() -> result.complete(outcome));
        return result;
    }

    @Override
    public <T> CompletableFuture<T> read(
        final Requester requester,
        final Function<ReadModel, T> query,
        final Supplier<T> fallback,
        final Executor handOff)
    {
        return CompletableFuture.supplyAsync(fallback, handOff);
    }

    @Override
    public OrderRateTracker orderRates()
    {
        return orderRates;
    }

    @Override
    public ReferenceData referenceData()
    {
        return REFERENCE_DATA;
    }

    @Override
    public ClusterStatus status()
    {
        return new ClusterStatus(true, true, null, 0, 0, 0, 0, 0);
    }
}
