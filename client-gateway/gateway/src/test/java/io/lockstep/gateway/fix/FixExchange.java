package io.lockstep.gateway.fix;

import io.lockstep.gateway.websocket.KeyGateway;
import io.lockstep.sbe.FeatureLevel;
import io.lockstep.sbe.client.GenesisAtLevelEncoder;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.testing.Await;
import io.lockstep.testing.TestClient;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import org.agrona.CloseHelper;
import org.agrona.ExpandableArrayBuffer;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * One node and one gateway that serves FIX. The market BTCUSDT has a tick of 0.01, a lot of 0.000001, and fees of 10
 * basis points for the maker and 20 for the taker. Alice and Bob each have 1,000,000 BTC and 10,000,000,000 USDT.
 */
public final class FixExchange implements AutoCloseable
{
    public static final FixKey ALICE = FixKey.hmac("alice", 1001, "READ,TRADE");
    public static final FixKey BOB = FixKey.hmac("bob", 1002, "READ,TRADE");
    public static final FixKey ALICE_ED25519 = FixKey.ed25519("aliceEd", 1001, "READ,TRADE");
    public static final FixKey BOB_ED25519 = FixKey.ed25519("bobEd", 1002, "READ,TRADE");
    public static final FixKey ADMIN = FixKey.hmac("admin", 0, "ADMIN");
    public static final FixKey CASHIER = FixKey.hmac("cashier", 0, "CASHIER");

    public final TestCluster cluster = TestCluster.launch(1);
    private final Map<SessionKind, Integer> ports = new EnumMap<>(SessionKind.class);
    private final Supplier<KeyGateway> gateways;
    private KeyGateway gateway;

    public FixExchange(final Path directory)
    {
        this(directory, Map.of());
    }

    /** {@code settings} are added to the gateway's configuration. */
    public FixExchange(final Path directory, final Map<String, String> settings, final FixKey... moreKeys)
    {
        this(directory, FeatureLevel.LATEST, settings, moreKeys);
    }

    public FixExchange(
        final Path directory, final int featureLevel, final Map<String, String> settings, final FixKey... moreKeys)
    {
        final Map<String, String> all = new HashMap<>(
            Map.of("cluster.max.wait.ms", "0", "fix.replace.keeps.order.id", "true", "fix.logon.shared", "false"));
        for (final SessionKind kind : SessionKind.values())
        {
            ports.put(kind, cluster.freePort());
            all.put(kind.portKey(), "" + port(kind));
        }
        all.putAll(settings);
        final String keys = Stream.concat(
            Stream.of(ALICE, BOB, ALICE_ED25519, BOB_ED25519, ADMIN, CASHIER), Stream.of(moreKeys))
            .map(FixKey::lines).collect(Collectors.joining());
        gateways = () -> new KeyGateway(cluster, directory.resolve("api.keys"), keys, all).awaitReady();
        gateway = gateways.get();
        try (TestClient client = cluster.connect(TestPrincipals.ADMIN))
        {
            final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
            new GenesisAtLevelEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                .correlationId(client.nextCorrelationId()).chainId(42).featureLevel(featureLevel);
            client.call(buffer, MessageHeaderEncoder.ENCODED_LENGTH + GenesisAtLevelEncoder.BLOCK_LENGTH);
        }
        admin("assets", "assetId=1&code=BTC&scale=8");
        admin("assets", "assetId=2&code=USDT&scale=8");
        admin("instruments", "instrumentId=1&symbol=BTC_USDT&baseAsset=BTC&quoteAsset=USDT&priceScale=2" +
            "&quantityScale=6&tickSize=0.01&maxPrice=10000000&lotSize=0.000001&maxQuantity=100000&minNotional=0" +
            "&maxNotional=1000000000&makerFeeBps=10&takerFeeBps=20&maxOpenOrders=10000");
        addAccount(ALICE.accountId());
        addAccount(BOB.accountId());
    }

    /** Creates an account with the same funds as Alice's. */
    public void addAccount(final long accountId)
    {
        admin("accounts", "accountId=" + accountId);
        Map.of("BTC", "1000000", "USDT", "10000000000").forEach((asset, amount) ->
            Await.until("the deposit is taken", () -> 200 == signed(CASHIER, "POST", "/api/v1/transfer_in",
                "request_id=" + asset + accountId + "&user_id=" + accountId + "&asset=" + asset + "&amount=" + amount)
                .statusCode()));
    }

    /** Starts another gateway with a copy of these keys and a drop copy port. */
    public KeyGateway addGateway(final Path keyFile, final int dropCopyPort, final FixKey... keys)
    {
        return new KeyGateway(
            cluster, keyFile, Stream.of(keys).map(FixKey::lines).collect(Collectors.joining()),
            Map.of(SessionKind.DROP_COPY.portKey(), "" + dropCopyPort, "api.keys.import", "false",
                "fix.replace.keeps.order.id", "true")).awaitReady();
    }

    public int port(final SessionKind kind)
    {
        return ports.get(kind);
    }

    public KeyGateway gateway()
    {
        return gateway;
    }

    /** A QuickFIX/J session. Binance's profile needs an Ed25519 key. */
    public FixClient logOn(final SessionKind kind, final FixProfile profile, final FixKey key, final String... fields)
    {
        final boolean needsFlag = SessionKind.DROP_COPY == kind && FixProfile.BINANCE == profile;
        return FixClient.logOn(port(kind), profile, key,
            Stream.concat(Stream.of(fields), needsFlag ? Stream.of("9406=Y") : Stream.of()).toArray(String[]::new));
    }

    /** A socket that has not logged on. */
    public RawFixClient connect(final SessionKind kind, final FixProfile profile) throws IOException
    {
        return new RawFixClient(port(kind), profile);
    }

    public String admin(final String route, final String query)
    {
        return ok(ADMIN, "POST", "/api/v1/admin/" + route, query);
    }

    /** The body of a signed HTTP request that must succeed. The key must have an HMAC secret. */
    public String ok(final FixKey key, final String method, final String path, final String query)
    {
        final HttpResponse<String> response = signed(key, method, path, query);
        assertEquals(200, response.statusCode(), response.body());
        return response.body();
    }

    public HttpResponse<String> signed(final FixKey key, final String method, final String path, final String query)
    {
        return gateway.signed(method, path, query, key.forHttp());
    }

    /** Sends a request that has been signed, so that a test can send the same bytes again. */
    public HttpResponse<String> send(final FixKey key, final String method, final String pathAndQuery)
    {
        return gateway.send(method, pathAndQuery, key.forHttp());
    }

    /** The body of a public route. */
    public String get(final String pathAndQuery)
    {
        return gateway.send("GET", pathAndQuery, null).body();
    }

    public void startGateway()
    {
        gateway = gateways.get();
    }

    public void stopGateway()
    {
        gateway.close();
        gateway = null;
    }

    @Override
    public void close()
    {
        CloseHelper.quietCloseAll(gateway, cluster);
    }
}
