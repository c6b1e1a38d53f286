package io.lockstep.deploy.pages;

import io.lockstep.market.TestMarket;
import io.lockstep.tools.ApiKey;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.Keys;

import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * The gateway's trading page in a browser, trading against the live market. All tests share one exchange and one
 * browser, because those are slow to start.
 */
@Tag("system")
@Tag("slow")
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

    private static List<Map<String, Object>> ask(final String method, final String route)
    {
        return market.ask(ApiKey.read(market.keyFile("alice")), method, "v3/" + route, "symbol=BTCUSDT");
    }

    private static String plain(final Object value)
    {
        final String text = String.valueOf(value);
        return text.matches("\\d+\\.\\d+") ? new BigDecimal(text).stripTrailingZeros().toPlainString() : text;
    }

    /** Fills in the ticket, from pairs such as "price=5". */
    private static void fillIn(final String fields)
    {
        for (final String field : fields.split(" "))
        {
            final String[] pair = field.split("=", 2);
            final String selector = "#ticket [name=" + pair[0] + "]";
            if ("side".equals(pair[0]))
            {
                browser.click(".sides ." + pair[1]);
            }
            else if ("open".equals(pair[0]))
            {
                browser.click("#ticket > .options details:not([open]) summary");
            }
            else if (pair[1].matches("[A-Z_]+"))
            {
                browser.choose(selector, pair[1]);
            }
            else
            {
                browser.type(selector, pair[1]);
            }
        }
    }

    /** Resets the ticket to a buy order of 0.01 BTC, without a reload that would forget the key. */
    private static void newTicket()
    {
        browser.run("""
            const form = document.querySelector('#ticket');
            form.reset();
            form.querySelectorAll('details').forEach((details) => (details.open = false));
            form.querySelector('output').textContent = '';
            form.elements.type.dispatchEvent(new Event('input', { bubbles: true }));
            arguments[0]({});
            """);
        fillIn("quantity=0.01");
    }

    private static BigDecimal price(final String selector)
    {
        return new BigDecimal(browser.awaitText(selector, (text) -> !text.isEmpty()).replace(" ", ""));
    }

    /** The pure modules of both pages, each with its own checks. */
    @Order(1)
    @ParameterizedTest
    @ValueSource(strings = {
        "decimal", "book", "json", "signer", "channel", "feed", "market-search", "ticket-panel", "snapshot",
        "audit-text"})
    void computesRight(final String module) throws IOException
    {
        final String script;
        try (InputStream in = TradingPageTest.class.getResourceAsStream(module + "-checks.js"))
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

        browser.click("#market");
        browser.press("eth");
        browser.awaitText("#found", "ETH_USDT ETH_BTC");
        browser.press(Keys.ARROW_DOWN, Keys.ENTER);

        browser.awaitText(".bids .price", (text) -> text.startsWith("0.0"));
        browser.awaitText("#ticket [type=submit]", "Buy ETH");
        browser.click("#market");
        browser.press("nothing");
        browser.awaitText(".popup", "No market matches \"nothing\".");
        browser.press(Keys.ESCAPE);
        assertEquals("ETH_BTC", browser.value("#market"));
        browser.press("btc/u");
        browser.click("#found li");
        browser.awaitText(".bids .price", (text) -> text.matches("\\d+ \\d{3}\\.\\d\\d"));
    }

    @Test
    @Order(2)
    void givesTheBookTheRoomOfEmptyPanels()
    {
        browser.awaitText(".asks .row:nth-child(11)", (text) -> !text.isEmpty());
        browser.awaitText(".bids .row:nth-child(11)", (text) -> !text.isEmpty());
    }

    @Test
    @Order(2)
    void marksTheMadeUpCandles() throws IOException
    {
        browser.awaitText("#candles .readout", (text) -> text.contains(" O ") && !text.contains("made up"));
        browser.assertFits("trading-public");
        browser.click("#candles canvas");
        browser.awaitText("#candles .readout", (text) -> text.contains(" made up O "));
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
        browser.doubleClick("#ticket [type=submit]");

        browser.awaitText(MESSAGE, "BUY 0.01 BTC: NEW, nothing filled yet.");
        assertEquals(1, ask("GET", "openOrders").size());
        browser.awaitText(FIRST_ORDER, (text) -> text.contains("BTC_USDT BUY LIMIT 50 000.00 0.01000 0.00000"));
        browser.awaitText("#balances tbody tr:last-child", "USDT 999 500.00000000 500.00000000");
        browser.awaitText("#balances thead", "Asset Free Held");
        browser.awaitText(".cancel-all", "Cancel all BTC_USDT orders");
        browser.click(FIRST_ORDER + " button");
        browser.awaitText(FIRST_ORDER, (text) -> text.endsWith("CANCELED"));
        browser.awaitText("#balances tbody tr:last-child", "USDT 1 000 000.00000000 0.00000000");
    }

    @Test
    @Order(4)
    void tradesAtOnce()
    {
        browser.choose("[name=type]", "MARKET");
        browser.click(".sides .sell");
        browser.type("[name=quantity]", "0.01");
        browser.awaitText("#ticket [type=submit]", "Sell BTC");
        browser.click("#ticket [type=submit]");

        browser.awaitText(MESSAGE, (text) -> text.startsWith("SELL 0.01 BTC: FILLED, 0.01 BTC for "));
        browser.awaitText("#balances tbody tr", "BTC 9.99000000 0.00000000");
        assertFillsAreShown();
    }

    private static void assertFillsAreShown()
    {
        final List<Map<String, Object>> fills = ask("GET", "myTrades");
        assertFalse(fills.isEmpty());
        for (int i = 0; i < fills.size(); i++)
        {
            final Map<String, Object> fill = fills.get(fills.size() - 1 - i);
            final String expected = (Boolean.TRUE.equals(fill.get("isBuyer")) ? "BUY" : "SELL") + fill.get("price") +
                fill.get("qty") + fill.get("quoteQty") + fill.get("commission") + fill.get("commissionAsset") + "taker";
            browser.awaitText(
                "#fills tbody tr:nth-child(" + (i + 1) + ")", (text) -> text.replace(" ", "").endsWith(expected));
        }
        browser.awaitText("#fills tbody tr:nth-child(" + fills.size() + "):last-child", (text) -> true);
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
        browser.awaitText("#balances tbody tr", "BTC 9.98000000 0.00000000");
    }

    /** The expected orders are separated by semicolons. Each lists fields that the exchange must hold. */
    @Order(7)
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        type=LIMIT_MAKER price=50000 open icebergQty=0.002 | type=LIMIT_MAKER price=50000 icebergQty=0.002
        open pegPriceType=PRIMARY_PEG pegOffsetValue=9     | type=LIMIT pegPriceType=PRIMARY_PEG pegOffsetValue=9
        type=STOP_LOSS stopPrice=200000 total=300          | type=STOP_LOSS stopPrice=200000 origQuoteOrderQty=300
        side=sell type=STOP_LOSS trailingDelta=12.5        | side=SELL stopPrice=0 trailingDelta=1250 origQty=0.01
        type=TAKE_PROFIT_LIMIT stopPrice=40000 price=41000 timeInForce=FOK \
            | type=TAKE_PROFIT_LIMIT stopPrice=40000 price=41000 timeInForce=FOK
        side=sell type=OCO profitPrice=200000 lossStopPrice=40000 \
            | side=SELL type=LIMIT_MAKER price=200000; type=STOP_LOSS stopPrice=40000
        type=OCO profitPrice=40000 lossType=STOP_LOSS_LIMIT lossStopPrice=200000 lossPrice=201000 \
            | side=BUY price=40000; type=STOP_LOSS_LIMIT stopPrice=200000 price=201000
        price=50000 then=ORDER pendingQuantity=0.005 pendingPrice=60000 \
            | side=BUY price=50000; side=SELL status=PENDING_NEW price=60000 origQty=0.005
        price=50000 then=ORDER pendingType=MARKET | price=50000; side=SELL type=MARKET origQty=0.01
        side=sell price=200000 then=PAIR pendingQuantity=0.02 profitPrice=190000 lossStopPrice=210000 \
            | side=SELL price=200000; side=BUY price=190000 origQty=0.02; side=BUY stopPrice=210000
        price=50000 then=PAIR profitPrice=60000 lossStopPrice=40000 \
            | side=BUY price=50000; side=SELL price=60000; side=SELL stopPrice=40000
        """)
    void placesEachKindOfOrder(final String fields, final String expected)
    {
        newTicket();
        fillIn(fields);
        browser.click("#ticket [type=submit]");

        final String message = browser.awaitText(MESSAGE, (text) -> text.endsWith("."));
        final List<Map<String, Object>> orders = ask("GET", "openOrders");
        final String[] terms = expected.split("; ");
        assertEquals(terms.length, orders.size(), message);
        for (int i = 0; i < terms.length; i++)
        {
            for (final String term : terms[i].split(" "))
            {
                final String name = term.split("=")[0];
                assertEquals(term, name + '=' + plain(orders.get(i).get(name)), orders.toString());
            }
        }
        browser.click(".cancel-all");
        browser.awaitText(".cancel-all", "");
        assertEquals(List.of(), ask("GET", "openOrders"));
    }

    @Test
    @Order(8)
    void boundsAnOrderByMoneyOrByTime()
    {
        newTicket();
        fillIn("type=MARKET cap=10");
        browser.click("#ticket [type=submit]");
        browser.awaitText(MESSAGE, "BUY 0.01 BTC: EXPIRED, nothing filled.");

        fillIn("total=200");
        browser.click("#ticket [type=submit]");
        browser.awaitText(MESSAGE, (text) -> text.matches("BUY .*: FILLED, 0\\.00\\d+ BTC for (19\\d|200).* USDT\\."));

        newTicket();
        fillIn("price=50000 timeInForce=GTD");
        // The order of the parts of a date field depends on the locale.
        final Object untilMs = browser.run("""
            const field = document.querySelector('[name=goodTillDate]');
            field.value = `${new Date().getFullYear() + 1}-06-15T12:30`;
            arguments[0]({ ms: new Date(new Date().getFullYear() + 1, 5, 15, 12, 30).getTime() });
            """).get("ms");
        browser.click("#ticket [type=submit]");
        browser.awaitText(MESSAGE, "BUY 0.01 BTC: NEW, nothing filled yet.");
        assertEquals(untilMs, ask("GET", "openOrders").get(0).get("goodTillDate"));
    }

    @Test
    @Order(9)
    void fitsAPhoneAndADesktop() throws IOException
    {
        browser.click("#keys .connected button");
        browser.awaitText("#fills .empty", "Connect a key to see your fills.");
        connect("alice");
        assertFillsAreShown();
        newTicket();
        fillIn("price=80000 then=PAIR profitPrice=110000 lossStopPrice=70000");
        browser.click("#ticket [type=submit]");
        browser.awaitText(FIRST_ORDER, (text) -> text.contains("pending"));
        browser.assertFits("trading-list");

        newTicket();
        browser.assertFits("trading");
        browser.click("#market");
        browser.assertFits("trading-search");
        browser.press(Keys.ESCAPE);
    }

    @Test
    @Order(10)
    void followsAnotherTickAndLot()
    {
        browser.click("#market");
        browser.press("sol", Keys.ENTER);
        browser.awaitText(".rules", "Tick 0.01, lot 0.001");
        market.stop();
        fillIn("price=10.25");

        market.ask(TestMarket.ADMIN, "POST", "v1/admin/instrument-updates", "symbol=SOLUSDT&tickSize=1&lotSize=1");
        browser.awaitText(".rules", "Tick 1, lot 1");
        assertEquals("1", browser.value("#book select"));
        assertEquals("10.25", browser.value("[name=price]"));

        market.ask(TestMarket.ADMIN, "POST", "v1/admin/instrument-updates", "symbol=SOLUSDT&tickSize=0.25&lotSize=0.5");
        browser.awaitText(".rules", "Tick 0.25, lot 0.5");
        fillIn("total=30");
        browser.click("#ticket [type=submit]");
        browser.awaitText(MESSAGE, "BUY 2.5 SOL: NEW, nothing filled yet.");
        browser.awaitText(".bids", (text) -> text.contains("10.25 2.5"));
    }
}
