package io.lockstep.gateway.api.market;

import io.lockstep.gateway.api.HttpFixture;
import io.lockstep.projection.OrderInfo;
import io.lockstep.projection.OrderLimits;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

import java.io.IOException;
import java.nio.file.Path;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The rules of a market, as bots read them. */
class TradingRulesTest
{
    @TempDir
    private Path directory;
    private HttpFixture http;

    @BeforeEach
    void start() throws IOException
    {
        http = new HttpFixture(directory);
        http.cluster.script.strictInstrument(2, "BANDED");
    }

    @AfterEach
    void stop()
    {
        http.close();
    }

    private String get(final String route)
    {
        return http.get("/api/v3/" + route).body();
    }

    private static void assertHas(final String part, final String text)
    {
        assertTrue(text.contains(part), text);
    }

    @Test
    void shouldGiveFiltersEightDecimalsOrMore()
    {
        http.cluster.script.instrument(3, "WHOLE", 10, 0, OrderInfo.NONE);
        final String info = get("exchangeInfo?symbol=WHOLE");
        assertHas("\"tickSize\":\"0.0000000001\"", info);
        assertHas("\"minQty\":\"1.00000000\",\"maxQty\":\"1000000000.00000000\",\"stepSize\":\"1.00000000\"", info);
    }

    @Test
    void shouldListThePriceBandOfAMarketThatHasOne()
    {
        assertHas(
            "{\"filterType\":\"PERCENT_PRICE\",\"multiplierUp\":\"1.1000\",\"multiplierDown\":\"0.9000\"," +
            "\"avgPriceMins\":0}", get("exchangeInfo?symbol=BANDED"));
        assertFalse(get("exchangeInfo?symbol=BTCUSDT").contains("PERCENT_PRICE"));
    }

    @Test
    void shouldGiveThePriceBandAsAnExecutionRule()
    {
        assertEquals(
            "{\"symbolRules\":[{\"symbol\":\"BTCUSDT\",\"rules\":[]},{\"symbol\":\"BANDED\",\"rules\":[{" +
            "\"ruleType\":\"PRICE_RANGE\",\"bidLimitMultUp\":\"1.1000\",\"bidLimitMultDown\":\"0.9000\"," +
            "\"askLimitMultUp\":\"1.1000\",\"askLimitMultDown\":\"0.9000\"}]}]}", get("executionRules"));
        assertEquals("{\"symbolRules\":[]}", get("executionRules?symbolStatus=HALT"));
        assertHas("-1128", get("executionRules?symbol=BANDED&symbolStatus=TRADING"));
    }

    @Test
    void shouldFollowTheCentreOfThePriceBand()
    {
        assertHas("-2043", get("referencePrice?symbol=BTCUSDT"));
        assertHas("-2043", get("referencePrice/calculation?symbol=BTCUSDT"));

        http.cluster.script.instrument(3, "NEW", 2, 6, 1_234);
        assertHas("\"referencePrice\":\"12.34\"", get("referencePrice?symbol=NEW"));
        assertHas("\"EXTERNAL\",\"externalCalculationId\":0}", get("referencePrice/calculation?symbol=NEW"));
        assertHas("-1220", get("referencePrice/calculation?symbol=NEW&symbolStatus=HALT"));

        http.cluster.script.in(3).limit(1, HttpFixture.ALICE, Side.SELL, TimeInForce.GTC, 1_300, 10, "a")
            .limit(2, HttpFixture.BOB, Side.BUY, TimeInForce.GTC, 1_300, 10, "b")
            .trade(1, 2, HttpFixture.BOB, 1, HttpFixture.ALICE, 1_300, 10, Side.BUY);
        assertHas("\"referencePrice\":\"13.00\"", get("referencePrice?symbol=NEW"));
        assertHas("\"ARITHMETIC_MEAN\"", get("referencePrice/calculation?symbol=NEW"));
    }

    @Test
    void shouldGiveAnAccountTheFiltersOfExchangeInfo() throws IOException
    {
        http.cluster.script.orderLimits(0, new OrderLimits(1, 2, 3, 4, 0))
            .orderLimits(2, new OrderLimits(0, 5, 0, 0, 0));
        final ObjectMapper mapper = new ObjectMapper();
        final JsonNode info = mapper.readTree(get("exchangeInfo?symbol=BANDED"));
        final JsonNode own =
            mapper.readTree(http.signed("GET", "/api/v3/myFilters", "symbol=BANDED", http.reader).body());
        assertEquals(info.at("/symbols/0/filters"), own.get("symbolFilters"));
        assertEquals(info.get("exchangeFilters"), own.get("exchangeFilters"));
    }

    @Test
    void shouldListTheCountsOfOrdersThatAreLimited()
    {
        assertHas("\"exchangeFilters\":[],", get("exchangeInfo"));
        http.cluster.script.orderLimits(0, new OrderLimits(1, 2, 0, 4, 0))
            .orderLimits(1, new OrderLimits(0, 0, 6, 7, 8));
        final String info = get("exchangeInfo?symbol=BTCUSDT");
        assertHas(
            "\"exchangeFilters\":[{\"filterType\":\"EXCHANGE_MAX_NUM_ORDERS\",\"maxNumOrders\":1}," +
            "{\"filterType\":\"EXCHANGE_MAX_NUM_ALGO_ORDERS\",\"maxNumAlgoOrders\":2}," +
            "{\"filterType\":\"EXCHANGE_MAX_NUM_ORDER_LISTS\",\"maxNumOrderLists\":4}]", info);
        assertHas(
            "2000},{\"filterType\":\"MAX_NUM_ICEBERG_ORDERS\",\"maxNumIcebergOrders\":6}," +
            "{\"filterType\":\"MAX_NUM_ORDER_LISTS\",\"maxNumOrderLists\":7}," +
            "{\"filterType\":\"MAX_NUM_ORDER_AMENDS\",\"maxNumOrderAmends\":8}]", info);
        assertFalse(get("exchangeInfo?symbol=BANDED").contains("AMENDS"));
    }

    private String setLimits(final String query)
    {
        return http.signed(
            "POST", "/api/v1/admin/order-limits", "maxNumAlgoOrders=2&maxNumIcebergOrders=3&maxNumOrderLists=4" + query,
            http.admin).body();
    }

    @Test
    void shouldSetAllLimitsOfAScopeOrNone()
    {
        assertHas("maxNumOrders: required", setLimits(""));
        assertHas("maxNumOrderAmends: only with symbol", setLimits("&maxNumOrders=1&maxNumOrderAmends=5"));
        assertHas("maxNumOrders: only without symbol", setLimits("&symbol=BANDED&maxNumOrders=1"));
        setLimits("&maxNumOrders=1");
        setLimits("&symbol=BANDED&maxNumOrderAmends=5");
        http.cluster.assertSent(
            (client) -> client.setOrderLimits(0, 1, 2, 3, 4, 0),
            (client) -> client.setOrderLimits(2, 0, 2, 3, 4, 5));
    }
}
