package io.lockstep.deploy.pages;

import io.lockstep.market.TestMarket;
import io.lockstep.testing.Await;
import io.lockstep.tools.ApiKey;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * An operator's day on the operations page. Each change is made by clicking, and then read through the API. The tests
 * build on each other, and share one exchange and one browser.
 */
@Tag("system")
@Tag("slow")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class OperationsPageTest
{
    private static final String MARKUP = "<img src=x> & \"ticket\" 17";
    /** A dump of fields has no full stop, and a field that a sentence lacks shows as one of these words. */
    private static final Pattern SENTENCE = Pattern.compile("(?!.*(undefined|null|NaN|false))[A-Z].*\\.");
    private static final String OUTCOME = "dialog output";
    private static final String BUY = "symbol=BTCUSDT&side=BUY&type=LIMIT&timeInForce=GTC&price=50000&quantity=";

    @TempDir
    private static Path dir;
    private static TestMarket market;
    private static Browser browser;
    private static ApiKey alice;
    private static ApiKey cashier;

    @BeforeAll
    static void start() throws IOException
    {
        market = new TestMarket(dir);
        market.start();
        alice = ApiKey.read(market.keyFile("alice"));
        browser = new Browser(market.gatewayUrl().resolve("/operations"));
        connect(TestMarket.ADMIN);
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

    @Test
    @Order(1)
    void showsHowTheExchangeIs() throws IOException
    {
        browser.awaitText("#problems", "None");
        browser.awaitText("#processes tr:first-child [data-name=State]", "leader");
        browser.awaitText("#processes tr:first-child [data-name=Process]", "Node 0");
        browser.awaitText("#processes tr:last-child [data-name=State]", "ready");
        browser.awaitText("#trading", "TRADING 4");
        assertEquals(List.of("Close the exchange", "Halt all markets"), browser.texts("#overview .danger"));
        browser.awaitText("#figures div:first-child dd", (text) -> !text.equals("–") && !text.equals("0"));
        browser.assertFits("overview");
    }

    @Test
    @Order(2)
    void findsACustomer() throws IOException
    {
        market.ask(alice, "POST", "v3/order", BUY + "0.01&newClientOrderId=complaint");
        market.ask(alice, "POST", "v3/order", "symbol=BTCUSDT&side=SELL&type=MARKET&quantity=0.001");
        assertEquals(400, market.send(alice, "POST", "v3/order", BUY + "100&newClientOrderId=greedy").status());
        market.stop();
        final List<Map<String, Object>> fills = market.ask(alice, "GET", "v3/myTrades", "symbol=BTCUSDT");

        open("Customers");
        find("accountId=77");
        browser.awaitText("#view > section > output", (text) -> text.contains("77"));
        find("apiKey=" + alice.name());

        awaitPanel("Account 1001", "Status ACTIVE Fee group 0 Open orders 1");
        awaitPanel("Balances", "BTC 9.99900000 0.00000000");
        awaitPanel("Open orders", "complaint BTC_USDT BUY LIMIT 50 000.00 0.01000 0.00000 NEW");
        browser.click(By.linkText("Fills"));
        awaitPanel("Fills", fills.get(0).get("commission") + " USDT taker");
        browser.click(By.linkText("Rejects"));
        awaitPanel("Rejects", "INSUFFICIENT_BALANCE");
        browser.click(By.linkText("Money"));
        awaitPanel("Money", "DEPOSIT USDT 1 000 000.00000000 DONE");
        browser.click(By.linkText("All orders"));
        awaitPanel("All orders", "FILLED");
        assertEquals(List.of("Freeze account", "Adjust balance", "Cancel order"), browser.texts("#view .danger"));
        browser.assertFits("customer");
    }

    @Test
    @Order(3)
    void cancelsAnOrderAndFreezesItsAccount() throws IOException
    {
        open("Orders");
        find("accountId=1001", "clientOrderId=complaint");
        awaitPanel("Life", "ACCEPTED");

        press("Cancel order");
        browser.press(Keys.ENTER);
        browser.awaitText(OUTCOME, "Reason: required.");
        browser.press(MARKUP, Keys.ENTER, Keys.ENTER);
        browser.awaitText("dialog .summary", "Reason " + MARKUP);
        assertEquals(List.of("Do nothing", "Edit", "Cancel the order"), browser.texts("dialog button"));
        assertEquals(List.of("Cancel the order"), browser.texts("dialog .danger"));
        browser.assertFits("confirmation");
        assertEquals("NEW", complaint().get("status"), "nothing is sent before the confirmation");
        browser.press(Keys.TAB, Keys.TAB, Keys.TAB, Keys.ENTER);
        browser.awaitText(OUTCOME, "Done.");
        browser.press(Keys.ESCAPE);

        assertEquals("CANCELED", complaint().get("status"));
        awaitPanel("Life", "CLOSED");
        final Object orderId = complaint().get("orderId");
        open("Orders");
        find("orderId=" + orderId);
        awaitPanel("Order " + orderId, "Status CANCELED");
        browser.assertFits("order");
        browser.click(By.linkText("1001"));
        browser.click(By.linkText("All orders"));
        awaitPanel("All orders", "STAFF_REQUEST");

        change("Freeze account");
        assertEquals(false, aliceAccount().get("canTrade"));
        change("Unfreeze account");
        assertEquals(true, aliceAccount().get("canTrade"));
    }

    @Test
    @Order(4)
    void adjustsABalanceOnceAndToTheLastDigit()
    {
        open("Customers");
        browser.click(By.linkText("1001"));
        review("Adjust balance", "asset=SOL", "amount=-6000", "note=case-1");
        browser.click("dialog .confirm");
        browser.awaitText(OUTCOME, (text) -> text.contains("insufficient balance"));

        fillIn("dialog", "amount=9007199254.74099301");
        browser.doubleClick("dialog .review");
        assertEquals("5000.00000000", free("SOL"), "a double click does not confirm");
        loseNextResponse();
        browser.doubleClick("dialog .confirm");
        browser.awaitText(OUTCOME, (text) -> text.contains("The change may have been applied."));
        browser.click("dialog .close");
        awaitPanel("Balances", "SOL 9 007");
        press("Adjust balance");
        browser.click("dialog .confirm");
        browser.awaitText(OUTCOME, "Done. The exchange had this change already.");
        browser.click("dialog .close");

        assertEquals("9007204254.74099301", free("SOL"));
        awaitPanel("Balances", "SOL 9 007 204 254.74099301");
    }

    @Test
    @Order(5)
    void makesChangesAndRevokesKeys() throws IOException
    {
        open("Keys");
        find("accountId=1002");
        review("New key", "permissions=CASHIER", "label=" + MARKUP);
        loseNextResponse();
        browser.click("dialog .confirm");
        browser.awaitText("dialog .confirm", "Send again");
        browser.click("dialog .confirm");
        browser.awaitText("dialog .outcome", (text) -> text.endsWith("Rotate the key."));
        final String name = browser.awaitText("dialog .outcome dd", (text) -> true);
        browser.click("dialog .close");
        awaitPanel("API keys", name);
        assertEquals(2, browser.count("#view tbody tr"), "the customer's key, and one new key");

        review(name + "/Rotate");
        browser.click("dialog .confirm");
        cashier = new ApiKey(name, browser.awaitText("dialog .outcome div:last-child dd", (text) -> !text.isEmpty()));
        browser.assertFits("secret");
        browser.click("dialog .close");
        assertTrue(admin("api-keys", "accountId=1002").contains("\"requireRouteSignature\":true"));
        change(name + "/Change", "requireRouteSignature=false");
        assertFalse(admin("api-keys", "accountId=1002").contains("\"requireRouteSignature\":true"));
        awaitPanel("API keys", MARKUP);
        final ApiKey bob = ApiKey.read(market.keyFile("bob"));
        change(bob.name() + "/Revoke");
        assertEquals(401, market.send(bob, "GET", "v3/account", "").status());
        browser.click(By.linkText("All keys"));
        awaitPanel("API keys", "SUPPORT");
        browser.assertFits("keys");
    }

    @Test
    @Order(6)
    void settlesAndReleasesWithdrawals() throws IOException
    {
        market.ask(cashier, "POST", "v1/withdraw_hold", "request_id=wire-1&user_id=1001&asset=ETH&amount=3");
        market.ask(cashier, "POST", "v1/withdraw_hold", "request_id=wire-2&user_id=1001&asset=ETH&amount=40");
        open("Withdrawals");
        awaitPanel("Waiting withdrawals", "1001 ETH 40.00000000 wire-2");
        browser.assertFits("withdrawals");

        change("Set the payout fence");
        awaitPanel("Site", "Payout fence set Epoch 0");
        change("Lift the payout fence");
        change("wire-1/Mark as paid");
        change("wire-2/Return funds");

        awaitPanel("Waiting withdrawals", "No withdrawal waits.");
        assertEquals("197.00000000", free("ETH"));
    }

    @Test
    @Order(7)
    void listsAndChangesMarkets() throws IOException
    {
        open("Assets");
        change("New asset", "code=ADA", "scale=6");
        open("Markets");
        change("New market", "symbol=ADA_USDT", "baseAsset=ADA", "quoteAsset=USDT", "priceScale=4", "quantityScale=1",
            "tickSize=0.001", "maxPrice=100", "lotSize=1", "maxQuantity=1000000", "minNotional=5",
            "maxNotional=1000000", "makerFeePpm=1000", "takerFeePpm=2000");
        change("ADA_USDT/Set status", "instrumentStatus=POST_ONLY");
        change("ADA_USDT/Set rules", "tickSize=0.0005");
        assertTrue(admin("instruments", "symbol=ADA_USDT").contains("\"tickSize\":\"0.0005\""));

        open("Overview");
        change("Halt all markets");
        assertFalse(admin("instruments", "").contains("TRADING"));
        browser.awaitText("#trading", "TRADING 0 HALT 5");
        open("Markets");
        change("Resume trading");
        awaitPanel("Markets", "BTC_USDT TRADING");
        awaitPanel("Markets", "ADA_USDT POST_ONLY 0.0005");
        browser.assertFits("markets");
        press("ADA_USDT/Set rules");
        browser.assertFits("rules");
        browser.press(Keys.ESCAPE);

        open("Fees");
        find("symbol=ada");
        change("ADA_USDT/Change", "makerFeePpm=-250");
        awaitPanel("Fees", "ADA_USDT -0.025 % 0.2 %");
        change("New rates", "feeGroupId=3", "makerFeePpm=0", "takerFeePpm=500");
        assertTrue(admin("fees", "").contains(":3,\"symbol\":null,\"makerFeePpm\":0,\"takerFeePpm\":500"));
    }

    @Test
    @Order(8)
    void letsASecondPersonApprove() throws IOException
    {
        open("Approvals");
        change("New rule", "asset=ETH", "adjustmentsAbove=10");
        open("Customers");
        browser.click(By.linkText("1001"));
        for (final String amount : List.of("11", "12"))
        {
            review("Adjust balance", "asset=ETH", "amount=" + amount, "note=bonus-" + amount);
            browser.click("dialog .confirm");
            browser.awaitText(OUTCOME, "Not applied yet: it waits under Approvals for a second person.");
            browser.click("dialog .close");
        }
        browser.awaitText("#waiting", "(2)");
        open("Approvals");
        review("bonus-11/Approve");
        browser.click("dialog .confirm");
        browser.awaitText("dialog[data-step=edit] .problem", (text) -> !text.isEmpty());
        browser.click("dialog .close");
        assertEquals("197.00000000", free("ETH"));

        browser.click("#keys .connected button");
        connect(TestMarket.SECOND_ADMIN);
        awaitPanel("Rules", "ETH 10.00000000 no second person");
        browser.assertFits("approvals");
        change("bonus-11/Approve");
        change("bonus-12/Decline");
        change("New transfer rule", "asset=ETH", "transfersAbove=0");
        market.send(cashier, "POST", "v1/transfer", "request_id=t&user_id=1001&to_user_id=1002&asset=ETH&amount=1");
        open("Approvals");
        awaitPanel("Waiting for a second person", "To account 1002 " + MARKUP);
        browser.assertFits("transfer");
        change("TRANSFER/Decline");

        awaitPanel("Waiting for a second person", "Nothing waits.");
        assertEquals("208.00000000", free("ETH"));
    }

    @Test
    @Order(9)
    void showsAClosedExchange() throws IOException
    {
        open("Overview");
        change("Close the exchange");

        browser.awaitText("#closed", (text) -> text.startsWith("The exchange is closed. An operator closed it."));
        assertFalse(market.send(alice, "POST", "v3/order", BUY + "0.01").isOk());
        browser.assertFits("closed");
        change("Open the exchange");
        browser.awaitText("#closed", "");
        market.ask(alice, "POST", "v3/order", BUY + "0.01");
    }

    @Test
    @Order(10)
    void showsWhoDidWhatAndWhy() throws IOException
    {
        open("Audit trail");
        awaitPanel("Audit trail", MARKUP + " (" + cashier.name().substring(0, 8) + "...) HoldWithdrawal 1001");
        awaitPanel("Audit trail", "second, your key CloseExchange");
        assertEquals(0, browser.count("img"));
        final List<String> effects = browser.texts("[data-name=Effect] p");
        assertEquals(List.of(), effects.stream().filter((text) -> !SENTENCE.matcher(text).matches()).toList());
        assertEquals(List.of(), Stream.of(
            "Held 40 ETH of account 1001 for a withdrawal (transfer id wire-2).",
            "Marked a withdrawal of 3 ETH from account 1001 as paid (transfer id wire-1).",
            "Returned 40 ETH of an unpaid withdrawal to account 1001 (transfer id wire-2).",
            "Account 1001 is now SUSPENDED, in fee group 0.",
            "Changed BTC_USDT from TRADING to HALT.",
            "Set the fees of group 0 in ADA_USDT: maker -0.025 %, taker 0.2 %.",
            "In ETH, a second person is needed for adjustments above 10, transfers above 0.",
            "Closed the exchange.").filter((text) -> !effects.contains(text)).toList(), effects.toString());
        browser.assertFits("trail");
        find("accountId=1001", "requestedBy=admin");

        awaitPanel("Audit trail", "1001 " + MARKUP);
        assertEquals(0, browser.count("img"));
        browser.assertFits("audit");
        browser.run("document.querySelector('[name=endTime]').value = '2020-01-01T00:00'; arguments[0]({})");
        find();
        awaitPanel("Audit trail", "No changes.");
    }

    @Test
    @Order(11)
    void pagesThroughCustomers()
    {
        for (int accountId = 5_000; accountId < 5_100; accountId++)
        {
            market.ask(TestMarket.ADMIN, "POST", "v1/admin/accounts", "accountId=" + accountId);
        }
        open("Customers");
        change("New account", "accountId=9007199254740991");
        // The change reloads the list, and a count during that reload would be 0.
        open("Orders");
        open("Customers");
        browser.awaitText("#view .more", "More");
        assertEquals(100, browser.count("#view tbody tr"));

        browser.click("#view .more");
        browser.click(By.linkText("9007199254740991"));
        awaitPanel("Account 9007199254740991", "Fee group 0");
        change("Change", "feeGroupId=3");

        assertTrue(admin("account", "accountId=9007199254740991").contains("\"feeGroupId\":3"));
    }

    @Test
    @Order(12)
    void offersSupportNoChange()
    {
        market.ask(cashier, "POST", "v1/withdraw_hold", "request_id=wire-3&user_id=1001&asset=ETH&amount=1");
        market.ask(TestMarket.ADMIN, "POST", "v1/admin/closure", "closed=true");
        browser.click("#keys .connected button");
        connect(TestMarket.SUPPORT);
        browser.awaitText("#role", "Read only");
        browser.awaitText("#closed", (text) -> text.startsWith("The exchange is closed."));

        Map.of("Withdrawals", "wire-3", "Approvals", "ETH", "Markets", "ADA_USDT", "Assets", "ADA", "Fees", "ADA_USDT",
            "Keys", "ADMIN", "Audit trail", "a reason").forEach((view, text) ->
            {
                open(view);
                assertOnlyReads(text);
            });
        open("Customers");
        browser.click(By.linkText("1001"));
        assertOnlyReads("BUY LIMIT");
        browser.click("[data-name=Order] a");
        assertOnlyReads("ACCEPTED");
    }

    @Test
    @Order(13)
    void saysWhenNoNodeLeads()
    {
        assertEquals(List.of(), browser.problems().stream().filter((text) -> !text.contains("status of 4")).toList());
        open("Overview");

        market.cluster().stop(0);
        browser.click("#keys .connected button");
        Await.until("the gateway doubts its keys", () -> !market.send(alice, "GET", "v3/rateLimit/order", "").isOk());
        connect(TestMarket.ADMIN);

        browser.awaitText("#problems", (text) -> text.startsWith("No node leads, so nobody can trade."));
    }

    private static void assertOnlyReads(final String expected)
    {
        browser.awaitText("#view", (text) -> text.contains(expected));
        assertEquals(0, browser.count("button:not(dialog *, #keys *, [role=search] *, .more)"), expected);
    }

    private static void connect(final ApiKey key)
    {
        browser.type("[name=key]", key.name() + ':' + key.secret());
        browser.click("#keys [type=submit]");
        browser.awaitText("#connection", "Live");
    }

    private static void open(final String view)
    {
        browser.click(By.xpath("//*[@id='views']/a[text()='" + view + "']"));
        browser.awaitText("#views [aria-current]", (text) -> text.startsWith(view));
    }

    private static void awaitPanel(final String title, final String part)
    {
        browser.awaitText("section[aria-label='" + title + "']", (text) -> text.contains(part));
    }

    private static void fillIn(final String form, final String... fields)
    {
        for (final String field : fields)
        {
            final String[] pair = field.split("=", 2);
            final String named = form + " [name=" + pair[0] + ']';
            final String choice = named + " [value='" + pair[1] + "']";
            if (browser.count(choice) > 0)
            {
                browser.click(choice);
            }
            else
            {
                browser.type(named, pair[1]);
            }
        }
    }

    private static void find(final String... fields)
    {
        browser.awaitText("[role=search] button", "Find");
        fillIn("[role=search]", fields);
        browser.click("[role=search] button");
    }

    /** Presses "Text", or "cell/Text" in the row with such a cell. */
    private static void press(final String button)
    {
        final int slash = button.lastIndexOf('/');
        final String row = slash < 0 ? "" : "//tr[td='" + button.substring(0, slash) + "']";
        browser.click(By.xpath(row + "//button[.='" + button.substring(slash + 1) + "']"));
    }

    private static void review(final String button, final String... fields)
    {
        press(button);
        fillIn("dialog", fields);
        browser.type("dialog [name=reason]", "a reason" + Keys.ENTER);
    }

    private static void change(final String button, final String... fields)
    {
        review(button, fields);
        browser.awaitText("dialog .confirm", browser.awaitText("dialog h2", (text) -> !text.isEmpty()));
        browser.click("dialog .confirm");
        assertEquals("Done.", browser.awaitText(OUTCOME, (text) -> !text.startsWith("Sending")), button);
        browser.click("dialog .close");
    }

    /** The next change reaches the gateway, and its response does not reach the page. */
    private static void loseNextResponse()
    {
        browser.run("""
            const send = window.fetch;
            window.fetch = async (url, request) => {
              if (request.method === 'GET') {
                return send(url, request);
              }
              window.fetch = send;
              await send(url, request);
              throw new TypeError('the connection broke');
            };
            arguments[0]({});
            """);
    }

    private static String admin(final String route, final String params)
    {
        return market.send(TestMarket.ADMIN, "GET", "v1/admin/" + route, params).body();
    }

    private static Map<String, Object> complaint()
    {
        return market.ask(alice, "GET", "v3/order", "symbol=BTCUSDT&origClientOrderId=complaint");
    }

    private static Map<String, Object> aliceAccount()
    {
        return market.ask(alice, "GET", "v3/account", "");
    }

    private static Object free(final String asset)
    {
        return ((List<?>)aliceAccount().get("balances")).stream().map((balance) -> (Map<?, ?>)balance)
            .filter((balance) -> asset.equals(balance.get("asset"))).findFirst().orElseThrow().get("free");
    }
}
