package io.lockstep.market;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * The gateway's trading page in a browser, trading against the live market. All tests share one exchange and one
 * browser, because those are slow to start.
 */
@Tag("system")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class TradingPageTest
{
    private static final String MESSAGE = "#ticket output";
    private static final String FIRST_ORDER = "#orders tbody tr";

    @TempDir
    private static Path dir;
    private static TestMarket market;
    private static Browser browser;

    @BeforeAll
    static void start() throws IOException
    {
        market = new TestMarket(dir);
        market.start();
        browser = new Browser(market.gatewayUrl());
    }

    @AfterAll
    static void stop()
    {
        if (null != browser)
        {
            browser.close();
        }
        market.close();
    }

    private static void connect(final String account) throws IOException
    {
        // A key file's line as it is.
        browser.type("[name=key]", Files.readString(market.keyFile(account)).trim());
        browser.click("#keys [type=submit]");
        browser.awaitText("#balances tbody", (text) -> text.contains("BTC"));
    }

    private static BigDecimal price(final String selector)
    {
        return new BigDecimal(browser.awaitText(selector, (text) -> !text.isEmpty()).replace(" ", ""));
    }

    /** The pure modules of the page, each with its own checks. */
    @Order(1)
    @ParameterizedTest
    @ValueSource(strings = {"decimal", "book", "signer", "channel", "feed", "ticket-panel"})
    void computesRight(final String module) throws IOException
    {
        final String script;
        try (InputStream in = TradingPageTest.class.getResourceAsStream("page/" + module + "-checks.js"))
        {
            script = new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
        final long seed = Long.getLong("lockstep.seed", 1) & 0xFFFF_FFFFL;

        final Map<?, ?> answer = browser.run("""
            const [module, seed, done] = arguments;
            const folder = document.querySelector('script').src.replace(/[^/]*$/, '');
            const wrong = [];
            let checks = 0;
            const same = (what, is, shouldBe) => {
              checks++;
              const [left, right] = [is, shouldBe].map((value) => JSON.stringify(
                value, (name, part) => (typeof part === 'bigint' ? `${part}n` : part)));
              if (left !== right) {
                wrong.push(`${what}: ${left}, not ${right}`);
              }
            };
            const fails = (what, action) => {
              checks++;
              try {
                action();
                wrong.push(`${what}: nothing was thrown`);
              } catch { }
            };
            import(`${folder}${module}.js`).then(async (tested) => {
            """ + script + """
            }).then(() => done({ checks, wrong }), (error) => done({ checks, wrong: [String(error.stack)] }));
            """, module, seed);

        assertEquals(List.of(), answer.get("wrong"), "seed " + seed);
        assertTrue((long)answer.get("checks") >= 5, answer.toString());
    }

    @Test
    @Order(2)
    void showsTheMarketAsItLives()
    {
        browser.awaitText("#connection", "Live");
        assertTrue(price(".asks .price").compareTo(price(".bids .price")) > 0, "the best ask is above the best bid");
        final String trade = browser.awaitText("#tape .rows", (text) -> !text.isEmpty());
        browser.awaitText("#tape .rows", (text) -> !text.equals(trade));
        browser.awaitText("#candles .readout", (text) -> text.contains(" O "));
        browser.awaitText("[data-day=last]", (text) -> text.matches("\\d+ \\d{3}\\.\\d\\d"));

        browser.choose("#market", "ETHBTC");

        browser.awaitText(".bids .price", (text) -> text.startsWith("0.0"));
        browser.awaitText("#ticket [type=submit]", "Buy ETH");
        browser.choose("#market", "BTCUSDT");
        browser.awaitText(".bids .price", (text) -> text.matches("\\d+ \\d{3}\\.\\d\\d"));
    }

    @Test
    @Order(3)
    void placesAndCancelsAnOrder() throws IOException
    {
        browser.awaitText("#orders .empty", "Connect a key to see your orders.");
        connect("alice");
        assertEquals("", browser.value("[name=secret]"));
        browser.awaitText("#orders .empty", "No orders.");

        browser.click(".bids .row:last-child");
        final String price = browser.value("[name=price]");
        assertTrue(price.matches("\\d+\\.\\d\\d"), price);
        browser.type("[name=price]", "50 000");
        browser.type("[name=quantity]", "0.01");
        assertEquals("500", browser.value("[name=total]"));
        browser.click("#ticket [type=submit]");

        browser.awaitText(MESSAGE, "BUY 0.01 BTC: NEW, nothing filled yet.");
        browser.awaitText(FIRST_ORDER, (text) -> text.contains("BTCUSDT BUY LIMIT 50 000.00 0.01000 0.00000"));
        browser.awaitText("#balances tbody tr:last-child", "USDT 999 500.00000000 500");
        browser.click(FIRST_ORDER + " button");
        browser.awaitText(FIRST_ORDER, (text) -> text.endsWith("CANCELED"));
        browser.awaitText("#balances tbody tr:last-child", "USDT 1 000 000.00000000 0");
    }

    @Test
    @Order(4)
    void tradesAtOnce()
    {
        browser.choose("[name=type]", "MARKET");
        browser.click(".sides .sell input");
        browser.type("[name=quantity]", "0.01");
        browser.awaitText("#ticket [type=submit]", "Sell BTC");
        browser.click("#ticket [type=submit]");

        browser.awaitText(MESSAGE, (text) -> text.startsWith("SELL 0.01 BTC: FILLED, 0.01 BTC for "));
        browser.awaitText("#balances tbody tr", "BTC 9.99000000 0");
    }

    @Test
    @Order(5)
    void saysWhatIsWrong()
    {
        browser.type("[name=quantity]", "0.000001");
        browser.click("#ticket [type=submit]");
        browser.awaitText(MESSAGE, (text) -> text.startsWith("Filter failure: LOT_SIZE quantity: 0.000001 "));

        browser.type("[name=quantity]", "0,5");
        browser.click("#ticket [type=submit]");
        browser.awaitText(MESSAGE, "Quantity: write it like 1234.5, with a point and without commas, not 0,5");
    }

    /** Also the last look at what the browser complained of: the connection that is cut makes it complain. */
    @Test
    @Order(6)
    void comesBackWithTheGateway() throws IOException
    {
        assertEquals(List.of(), browser.problems().stream().filter((text) -> !text.contains("status of 400")).toList());
        market.stopGateway();
        browser.awaitText("#connection", "Not connected, trying again");

        market.startGateway();

        browser.awaitText("#connection", "Live");
        market.awaitReady();
        final String trades = browser.awaitText("#tape .rows", (text) -> !text.isEmpty());
        browser.awaitText("#tape .rows", (text) -> !text.equals(trades));
        browser.awaitText(".asks .price", (text) -> !text.isEmpty());
        browser.type("[name=quantity]", "0.01");
        browser.click("#ticket [type=submit]");
        browser.awaitText("#balances tbody tr", "BTC 9.98000000 0");
    }

    @Test
    @Order(7)
    void showsOperatorsHowTheExchangeIs() throws IOException
    {
        browser.open(market.gatewayUrl().resolve("/operations"));
        browser.type("[name=key]", Files.readString(market.adminKeyFile()).trim());
        browser.click("#keys [type=submit]");

        browser.awaitText("#problems", "None");
        browser.awaitText("#processes tr:first-child td", "leader");
        browser.awaitText("#processes tr:last-child td", "ready");
        browser.awaitText("#figures div:first-child dd", (text) -> !text.equals("–") && !text.equals("0"));
        market.cluster().stop(0);
        browser.awaitText("#problems", (text) -> text.startsWith("No node leads, so nobody can trade."));
    }
}
