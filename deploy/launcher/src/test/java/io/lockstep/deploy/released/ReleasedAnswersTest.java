package io.lockstep.deploy.released;

import static io.lockstep.deploy.released.ReleasedFiles.NODES;
import static io.lockstep.deploy.released.ReleasedFiles.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lockstep.deploy.demo.HttpApi;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.json.Json;
import io.lockstep.sbe.FeatureLevel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * The instance that release 089c10d9 left has every kind of state, once in its snapshots and once in the log after
 * them. It opens, gives the answers that the release gave, and trades on as the release did, at its own feature
 * level and at the latest.
 */
@Tag("system")
@Timeout(600)
class ReleasedAnswersTest extends ReleasedExchangeFixture
{
    /** Recorded answers that were wrong, as {@link RecordedAnswers} words the difference. */
    private static final List<String> CORRECTED_AT_OPENING = List.of();
    private static final List<String> CORRECTED_WHEN_TRADING = List.of();
    private static final String V3 = "/api/v3/";
    private static final long COUNTDOWN_MS = Duration.ofDays(1).toMillis();
    private static final long COUNTDOWN_MARGIN_MS = Duration.ofMinutes(30).toMillis();

    @BeforeEach
    void unpack() throws IOException
    {
        unpack("089c10d9/instance.tar.gz", Files.readString(ReleasedFiles.FOLDER.resolve("089c10d9/answers.json")));
    }

    @Test
    void shouldOpenSnapshotsModelFileAndStores() throws Exception
    {
        ReleasedFiles.startWithStores(exchange);
        exchange.up(Set.of(Instance.GATEWAY));
        assertAnswersAtOpening();
        assertCountdowns();
        assertEquals(4, client.featureLevel());
        run("admin", "feature-level", "--dir", instance.dir());
        client.awaitFeatureLevel(FeatureLevel.LATEST);
        assertTradingOn();

        run("verify", "--dir", instance.dir());
        try (Stream<Path> files = Files.list(dir.resolve("records")))
        {
            final List<Path> proofs = files.filter((file) -> file.toString().endsWith(".proof")).toList();
            assertEquals(3, proofs.size());
            proofs.forEach((proof) -> run("export", "check", proof, "--dir", instance.dir()));
        }
    }

    @Test
    @Tag("slow")
    void shouldAnswerTheSameFromTheLogAlone() throws Exception
    {
        ReleasedFiles.invalidateSnapshots(instance);
        Files.delete(instance.data(Instance.GATEWAY).resolve("read-model"));
        // A node stops when an event is not the one that it recorded.
        exchange.up(NODES);
        exchange.up(Set.of(Instance.GATEWAY));
        assertAnswersAtOpening();
        assertTradingOn();
        assertEquals(4, client.featureLevel());
    }

    @Test
    void shouldVerifyAndRenewProofsOfBalances()
    {
        final Path renewed = dir.resolve("balance-1003.json");
        run("verify-balance", dir.resolve("balance-1002.json"), "--root", plan.get("root"));
        run("prove-balance", 1003, "--from", dir.resolve("liabilities"), "--out", renewed);
        run("verify-balance", renewed, "--root", plan.get("root"));
    }

    private void assertAnswersAtOpening() throws Exception
    {
        final RecordedAnswers answers = new RecordedAnswers(recorded.get("at opening"));
        final String span = "startTime=" + plan.get("began") + "&endTime=" + plan.get("ended");
        for (int node = 0; node < NODES.size(); node++)
        {
            answers.compare("last state hash in the log, node " + node, client.nodeStatus(node));
        }
        for (final Map.Entry<String, Object> account : Json.asObject(plan.get("accounts")).entrySet())
        {
            compareAccount(answers, account.getKey(), texts(account.getValue()), span);
        }
        for (final String symbol : texts(plan.get("symbols")))
        {
            final String query = "symbol=" + symbol;
            answers.compare(symbol + " exchangeInfo",
                Json.asObject(client.get(null, V3 + "exchangeInfo", query)).get("symbols"));
            answers.compare(
                symbol + " historicalTrades", client.get(null, V3 + "historicalTrades", query + "&fromId=0"));
            answers.compare(symbol + " klines", client.get(null, V3 + "klines", query + "&interval=1m&" + span));
            answers.compare(symbol + " depth", client.get(null, V3 + "depth", query));
        }
        for (final String key : texts(plan.get("keys")))
        {
            final HttpApi.Reply reply = client.ask(key, "GET", V3 + "account", "");
            answers.compare("key " + key, Json.parse(
                "{\"status\":" + reply.code() + ",\"code\":" + reply.json().get("code") + '}'));
        }
        final List<?> keys = client.ask("admin", "GET", "/api/v1/admin/api-keys", "").list();
        answers.compare("list of keys", keys);
        answers.assertEqualBut(CORRECTED_AT_OPENING);
        assertEquals(Collections.nCopies(keys.size(), "IDEMPOTENT"),
            keys.stream().map((key) -> Json.asObject(key).get("clientOrderIdRule")).toList());
    }

    private void compareAccount(
        final RecordedAnswers answers, final String account, final List<String> symbols, final String span)
        throws Exception
    {
        answers.compare(account + " balances", balances(account));
        for (final String route : List.of("openOrders", "openOrderList", "allOrderList"))
        {
            answers.compare(account + ' ' + route, client.get(account, V3 + route, ""));
        }
        for (final String route : List.of("deposit/hisrec", "withdraw/history"))
        {
            answers.compare(account + ' ' + route, client.get(account, "/sapi/v1/capital/" + route, span));
        }
        for (final String symbol : symbols)
        {
            for (final String route : List.of("allOrders", "myTrades", "account/commission"))
            {
                answers.compare(
                    account + ' ' + route + ' ' + symbol, client.get(account, V3 + route, "symbol=" + symbol));
            }
        }
    }

    /** The countdowns end about a day after the instance was stopped. Near that moment either state is right. */
    private void assertCountdowns() throws Exception
    {
        final long overdueMs = System.currentTimeMillis() - Json.number(plan.get("ended")) - COUNTDOWN_MS;
        final Set<String> states = overdueMs > COUNTDOWN_MARGIN_MS ? Set.of("CANCELED") :
            overdueMs < -COUNTDOWN_MARGIN_MS ? Set.of("NEW") : Set.of("NEW", "CANCELED");
        for (final Map.Entry<String, Object> countdown : Json.asObject(plan.get("countdowns")).entrySet())
        {
            final Object order = order(countdown.getKey(), countdown.getValue(), "countdown");
            assertTrue(states.contains(String.valueOf(Json.asObject(order).get("status"))), order::toString);
        }
    }

    /** Trades show the state that no read does: an iceberg's slice, a trailing stop's best price, fees. */
    private void assertTradingOn() throws Exception
    {
        final RecordedAnswers answers = new RecordedAnswers(recorded.get("trading on"));
        for (final Object half : (List<?>)plan.get("halves"))
        {
            trade(answers, Json.asObject(half));
        }
        for (final String account : Json.asObject(plan.get("accounts")).keySet())
        {
            answers.compare(account + " balances afterwards", balances(account));
            answers.compare(account + " openOrders afterwards", client.get(account, V3 + "openOrders", ""));
        }
        answers.assertEqualBut(CORRECTED_WHEN_TRADING);
    }

    private void trade(final RecordedAnswers answers, final Map<String, Object> half) throws Exception
    {
        final String maker = (String)half.get("maker");
        final String taker = (String)half.get("taker");
        final String symbol = (String)half.get("main");
        answers.compare(symbol + " takes 0.07 and 0.01 of the iceberg",
            place(taker, symbol, "BUY", "0.08", "50900", "on-iceberg"));
        answers.compare(symbol + " fills the working order of the OTO",
            place(taker, symbol, "SELL", "0.03", "50200", "on-oto"));
        for (final String where : List.of("above", "at"))
        {
            final String price = "at".equals(where) ? "48450" : "48450.01";
            answers.compare(symbol + " offers " + where + " the trailing stop",
                place(maker, symbol, "SELL", "0.001", price, "on-" + where));
            answers.compare(symbol + " trades " + where + " the trailing stop",
                place(taker, symbol, "BUY", "0.001", price, "on-" + where));
            answers.compare(
                symbol + " trailing stop after a trade at " + price, order(half.get("stops"), symbol, "trailing"));
        }
        answers.compare(symbol + " an open order is sent again",
            place(maker, symbol, "SELL", "1", "50900", "iceberg&icebergQty=0.1"));
        answers.compare(taker + " held withdrawal is settled",
            client.post("cashier", "/api/v1/withdraw_settle", "request_id=held&user_id=" + taker));
        for (final String closed : texts(half.get("reopen")))
        {
            answers.compare(closed + " opens", client.post(
                "admin", "/api/v1/admin/instrument-status", "symbol=" + closed + "&instrumentStatus=TRADING"));
        }
    }

    private Object place(final String account, final Object... terms) throws Exception
    {
        return client.post(account, V3 + "order",
            "type=LIMIT&timeInForce=GTC&symbol=%s&side=%s&quantity=%s&price=%s&newClientOrderId=%s".formatted(terms));
    }

    private Object order(final Object account, final Object symbol, final String clientOrderId) throws Exception
    {
        return client.get((String)account, V3 + "order", "symbol=" + symbol + "&origClientOrderId=" + clientOrderId);
    }

    private Object balances(final String account) throws Exception
    {
        return client.get(account, V3 + "account", "omitZeroBalances=true");
    }

    private static List<String> texts(final Object list)
    {
        return ((List<?>)list).stream().map(String::valueOf).toList();
    }
}
