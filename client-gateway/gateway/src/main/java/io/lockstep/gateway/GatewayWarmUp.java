package io.lockstep.gateway;

import io.lockstep.client.RequestKey;
import io.lockstep.gateway.api.ApiRequestFilter;
import io.lockstep.gateway.api.HistoryPager;
import io.lockstep.gateway.cluster.AsyncClusterClient;
import io.lockstep.gateway.cluster.Caller;
import io.lockstep.gateway.cluster.ClusterCommand;
import io.lockstep.gateway.cluster.ClusterStatus;
import io.lockstep.gateway.cluster.OrderReport;
import io.lockstep.gateway.cluster.Outcome;
import io.lockstep.gateway.fix.FixAcceptor;
import io.lockstep.gateway.fix.FixLimits;
import io.lockstep.gateway.fix.FixProfile;
import io.lockstep.gateway.fix.LogonReplayGuard;
import io.lockstep.gateway.fix.SessionKind;
import io.lockstep.gateway.fix.order.OrderSessions;
import io.lockstep.gateway.fix.order.ReportPublisher;
import io.lockstep.gateway.http.ConnectionInitializer;
import io.lockstep.gateway.http.ConnectionLimits;
import io.lockstep.gateway.limits.RateLimits;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.gateway.model.order.OrderRateTracker;
import io.lockstep.gateway.security.ApiKey;
import io.lockstep.gateway.security.ApiKeyFile;
import io.lockstep.gateway.security.ApiKeyStore;
import io.lockstep.gateway.security.ListenKeyRegistry;
import io.lockstep.gateway.security.Permission;
import io.lockstep.gateway.security.SignedPayload;
import io.lockstep.gateway.stream.StreamHub;
import io.lockstep.gateway.stream.StreamNameResolver;
import io.lockstep.gateway.websocket.WebSocketAcceptor;
import io.lockstep.gateway.websocket.WebSocketLimits;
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
import io.lockstep.sbe.order.ChainRole;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.embedded.EmbeddedChannel;
import org.agrona.concurrent.NanoClock;

import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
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
    private static final int MAX_PENDING_BYTES = 65_536;
    private static final int CONNECTIONS = 3;
    /**
     * In each round of this many orders, one goes over FIX and one over WebSocket. That is enough, because both share
     * most of their code with HTTP.
     */
    private static final int ROUND = 5;
    private static final String SECRET = "known to all";
    private static final String HTTP_OK = "HTTP/1.1 200 ";
    private static final String WEB_SOCKET_OK = "\"status\":200";
    private static final String FIX_OK = "\u0001150=0\u0001";
    private static final String UPGRADE = "GET /ws-api/v3 HTTP/1.1\r\nHost: localhost\r\nUpgrade: websocket\r\n" +
        "Connection: Upgrade\r\nSec-WebSocket-Version: 13\r\nSec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n\r\n";
    private static final Instrument INSTRUMENT = new Instrument(
        1, "BTC_USDT", new Asset(1, "BTC", 8), new Asset(2, "USDT", 8), 2, 6, 1, 1, Integer.MAX_VALUE, 1, 1,
        Integer.MAX_VALUE, 1, Long.MAX_VALUE, 200, 0, 0, 0, InstrumentStatus.TRADING, null);
    private static final ReferenceData REFERENCE_DATA =
        ReferenceData.EMPTY.with(INSTRUMENT.base()).with(INSTRUMENT.quote()).with(INSTRUMENT);

    private final ApiKey key =
        new ApiKey("rehearsal", SECRET, ACCOUNT_ID, EnumSet.of(Permission.READ, Permission.TRADE));
    private final OrderRateTracker orderRates = new OrderRateTracker();
    private final ReportPublisher reports = new ReportPublisher();
    private final EmbeddedChannel http;
    private final EmbeddedChannel webSocket;
    private final EmbeddedChannel fix = new EmbeddedChannel();
    private long fixSeqNum;
    private long acceptedCount;
    private boolean isFixTurn;
    private int answeredOk;

    private GatewayWarmUp(final boolean hasFix)
    {
        final ApiKeyStore keys = ApiKeyStore.of(ApiKeyFile.of(key));
        final ListenKeyRegistry listenKeys = new ListenKeyRegistry(() -> 0, keys);
        final ApiRequestFilter gate = GatewayRoutes.create(
            this, keys, Runnable::run, listenKeys, RateLimits.UNLIMITED, HistoryPager.RECENT, "XXXX", () -> 0);
        final StreamHub hub = new StreamHub();
        // No certificate: the requests pass through memory.
        final ConnectionInitializer initializer = new ConnectionInitializer(
            new ConnectionLimits(CONNECTIONS, 0, MAX_BODY_BYTES), gate, null, new WebSocketAcceptor(
            hub, new StreamNameResolver(this, hub, listenKeys), gate,
            new WebSocketLimits(1, 1, 1, MAX_BODY_BYTES, MAX_PENDING_BYTES), () -> 0));
        http = new EmbeddedChannel(initializer);
        webSocket = new EmbeddedChannel(initializer);
        exchange(webSocket, UPGRADE, WEB_SOCKET_OK);
        if (hasFix)
        {
            new FixAcceptor(
                gate,
                Map.of(SessionKind.ORDER_ENTRY,
                    new OrderSessions(this, gate, reports, null, false, true)::create),
                new FixLimits(1, 0, 1, 0, MAX_BODY_BYTES, MAX_PENDING_BYTES), null, () -> 0, null,
                () -> 0, new LogonReplayGuard(null, false))
                .accept(fix, SessionKind.ORDER_ENTRY, initializer.connections());
            sendFix("A", "98=0|108=60|553=" + key.key() + "|554=" + SECRET);
        }
    }

    /**
     * Runs the warm-up on the calling thread, and stops early at the timeout.
     *
     * @return the number of successful answers: two per order over HTTP and WebSocket, and one per order over FIX.
     */
    public static int run(final int orders, final boolean hasFix, final long timeoutNs, final NanoClock clock)
    {
        final long beginNs = clock.nanoTime();
        final GatewayWarmUp rehearsal = new GatewayWarmUp(hasFix);
        for (int order = 0; order < orders && clock.nanoTime() - beginNs < timeoutNs; order++)
        {
            final String id = "rehearsal-" + order;
            rehearsal.isFixTurn = hasFix && 0 == order % ROUND;
            if (rehearsal.isFixTurn)
            {
                rehearsal.sendFix("D", "11=" + id + "|55=BTCUSDT|54=1|40=2|59=1|38=0.010000|44=50000.00");
                rehearsal.sendFix("F", "11=c" + id + "|41=" + id + "|55=BTCUSDT");
            }
            else if (1 == order % ROUND)
            {
                rehearsal.sendWebSocket("order.place", placement(id));
                rehearsal.sendWebSocket("order.cancel", cancellation(id));
            }
            else
            {
                rehearsal.sendHttp("POST", placement(id));
                rehearsal.sendHttp("DELETE", cancellation(id));
            }
        }
        List.of(rehearsal.http, rehearsal.webSocket, rehearsal.fix).forEach(EmbeddedChannel::finishAndReleaseAll);
        return rehearsal.answeredOk;
    }

    /** Returns the parameters of a new order, sorted by name because a WebSocket request is signed in that order. */
    private static String placement(final String id)
    {
        return "newClientOrderId=" + id + "&price=50000.00&quantity=0.010000&side=BUY&symbol=BTCUSDT" +
            "&timeInForce=GTC&timestamp=0&type=LIMIT";
    }

    private static String cancellation(final String id)
    {
        return "origClientOrderId=" + id + "&symbol=BTCUSDT&timestamp=0";
    }

    private String signed(final String method, final String query)
    {
        return query + "&signature=" +
            HexFormat.of().formatHex(key.sign(SignedPayload.of(method, "/api/v3/order", query, new byte[0], true)));
    }

    private void sendHttp(final String method, final String query)
    {
        exchange(http, method + " /api/v3/order?" + signed(method, query) +
            " HTTP/1.1\r\nHost: localhost\r\nX-MBX-APIKEY: " + key.key() + "\r\n\r\n", HTTP_OK);
    }

    private void sendWebSocket(final String method, final String query)
    {
        final String text = "{\"id\":1,\"method\":\"" + method + "\",\"params\":{\"" +
            signed("POST", "apiKey=" + key.key() + '&' + query).replace("=", "\":\"").replace("&", "\",\"") + "\"}}";
        // A final text frame with a length of 16 bits, and a mask that changes nothing.
        exchange(
            webSocket, "\u0081\u00fe" + (char)(text.length() >> 8) + (char)(text.length() & 0xFF) + "\0\0\0\0" + text,
            WEB_SOCKET_OK);
    }

    private void sendFix(final String type, final String fields)
    {
        final String body = "35=" + type + "|49=REHEARSAL|56=" + FixProfile.PLAIN.compId() + "|34=" + ++fixSeqNum +
            "|52=19700101-00:00:00.000|" + fields + '|';
        final String message = ("8=FIX.4.4|9=" + body.length() + '|' + body).replace('|', '\u0001');
        exchange(
            fix, message + "10=" + Integer.toString(1_000 + message.chars().sum() % 256).substring(1) + '\u0001',
            FIX_OK);
    }

    private void exchange(final EmbeddedChannel channel, final String request, final String markOfSuccess)
    {
        channel.writeInbound(ByteBufUtil.writeAscii(channel.alloc(), request));
        for (ByteBuf part = channel.readOutbound(); null != part; part = channel.readOutbound())
        {
            if (part.toString(StandardCharsets.ISO_8859_1).contains(markOfSuccess))
            {
                answeredOk++;
            }
            part.release();
        }
    }

    /** Reports every command as applied. */
    @Override
    public CompletableFuture<Outcome> submit(
        final Caller caller,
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
                OrderReport.NO_LIST, 0, OrderExtras.NONE, ChainRole.UNKNOWN),
            List.of(), 1, 0, false);
        if (isFixTurn && command instanceof ClusterCommand.NewOrder)
        {
            acceptedCount++;
            reports.onEarlyAcceptance(outcome.order(), acceptedCount, acceptedCount, REFERENCE_DATA);
        }
        final CompletableFuture<Outcome> result = new CompletableFuture<>();
        handOff.execute(() -> result.complete(outcome));
        return result;
    }

    @Override
    public <T> CompletableFuture<T> read(
        final Caller caller,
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
