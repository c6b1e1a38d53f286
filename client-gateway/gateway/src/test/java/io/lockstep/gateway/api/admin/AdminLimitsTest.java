package io.lockstep.gateway.api.admin;

import io.lockstep.gateway.api.HttpFixture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Invalid admin requests: each error names the parameter, its limit and the value. */
class AdminLimitsTest
{
    private static final String INSTRUMENT = "instrumentId=2&symbol=BTC_USDT2&baseAsset=BTC&quoteAsset=USDT" +
        "&priceScale=2&quantityScale=6&tickSize=0.01&lotSize=0.000001&maxPrice=1000000&maxQuantity=9000" +
        "&minNotional=1&maxNotional=1000&makerFeeBps=10&takerFeeBps=20";

    @TempDir
    private Path directory;
    private HttpFixture http;

    @BeforeEach
    void start() throws IOException
    {
        http = new HttpFixture(directory);
    }

    @AfterEach
    void stop()
    {
        http.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "assets | assetId=7000&code=X&scale=8 | assetId: must be 1 to 4096, not 7000",
        "assets | assetId=7&code=X&scale=19 | scale: must be 0 to 18, not 19",
        "assets | assetId=7&code=x&scale=8 | code: must match ^[A-Z0-9_]{1,16}$",
        "balance-adjustments | transferId=t&accountId=1&assetId=7000&amount=1&note=n | " +
            "assetId: must be 1 to 4096, not 7000",
        "balance-adjustments | transferId=t&accountId=1&assetId=70&amount=1&note=n | assetId: no asset has the id 70",
        "accounts | accountId=9007199254740992 | accountId: must be 1 to 9007199254740991, not 9007199254740992",
        "accounts | accountId=7&feeGroupId=2147483648 | feeGroupId: must be 0 to 2147483647, not 2147483648",
        "fees | symbol=BTCUSDT&makerFeeBps=5001&takerFeeBps=0 | makerFeeBps: must be -5000 to 5000, not 5001",
        "fees | symbol=BTCUSDT&makerFeeBps=-10&takerFeeBps=9 | takerFeeBps: must be 10 to 5000, not 9",
        "fees | symbol=BTCUSDT&makerFeePpm=-1&takerFeeBps=0 | takerFeeBps: must be 1 to 5000, not 0",
        "fees | symbol=BTCUSDT&makerFeePpm=1&takerFeePpm=500001 | takerFeePpm: must be 0 to 500000, not 500001"
    })
    void shouldNameLimitAndValue(final String route, final String form, final String detail)
    {
        assertRefused(detail, http.form("/api/v1/admin/" + route, form, http.admin));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "instrumentId=4097 | instrumentId: must be 1 to 4096, not 4097",
        "tickSize=0 | tickSize: must be at least 0.01, not 0",
        "tickSize=0.03 | maxPrice: must be a multiple of tickSize, which is 0.03, not 1000000.00",
        "maxPrice=0 | maxPrice: must be 0.01 to 92233720368547758.07, not 0.00",
        "minQuantity=9001 | maxQuantity: must be 9001.000000 to 9223372036854.775807, not 9000.000000",
        "minNotional=1001 | maxNotional: must be 1001.00000000 to 92233720368.54775807, not 1000.00000000",
        "referencePrice=2000000 | referencePrice: must be 0.01 to 1000000.00, not 2000000.00",
        "maxOpenOrders=10000001 | maxOpenOrders: must be 1 to 10000000, not 10000001",
        "priceBandBps=10001 | priceBandBps: must be 0 to 10000, not 10001",
        "baseAsset=USDT | quoteAsset: must be another asset than the base, not USDT",
        "quantityScale=9&lotSize=0.000000001 | lotSize: it must have at most the 8 decimals of BTC, not 0.000000001",
        "quantityScale=7&lotSize=0.0000001 | " +
            "tickSize: tickSize times lotSize must have at most the 8 decimals of USDT, not 0.000000001",
        "symbol=BTCUSDT | symbol: BTCUSDT is taken: clients call instrument 1, BTC_USDT, by this name too",
        "symbol=BT_CUSDT | symbol: BT_CUSDT is taken: clients call instrument 1, BTC_USDT, by this name too"
    })
    void shouldNameLimitAndValueOfAnInstrument(final String changes, final String detail)
    {
        final Map<String, String> params = new LinkedHashMap<>();
        for (final String param : (INSTRUMENT + '&' + changes).split("&"))
        {
            params.put(param.substring(0, param.indexOf('=')), param.substring(param.indexOf('=') + 1));
        }
        final String form = params.entrySet().stream().map(Map.Entry::toString).collect(Collectors.joining("&"));
        assertRefused(detail, http.form("/api/v1/admin/instruments", form, http.admin));
    }

    /** The gateway's limits must equal those in the exchange's source. */
    @ParameterizedTest
    @CsvSource({
        "MAX_ASSETS, 4_096", "MAX_INSTRUMENTS, 4_096", "MAX_SCALE, 18", "MAX_FEE_PPM, 500_000",
        "MAX_PRICE_BAND_BPS, 10_000", "MAX_OPEN_ORDERS_PER_ACCOUNT_AND_INSTRUMENT, 10_000_000"})
    void shouldHaveTheLimitsOfTheExchange(final String name, final String value) throws IOException
    {
        final String limits = Files.readString(
            Path.of("../../cluster-node/src/main/java/io/lockstep/core/types/ExchangeLimits.java"));
        assertTrue(limits.contains(" " + name + " = " + value + ";"), name);
    }

    private void assertRefused(final String detail, final HttpResponse<String> response)
    {
        assertEquals(400, response.statusCode(), response.body());
        assertTrue(response.body().endsWith("\"detail\":\"" + detail + "\"}"), response.body());
        assertTrue(http.cluster.commands.isEmpty());
    }
}
