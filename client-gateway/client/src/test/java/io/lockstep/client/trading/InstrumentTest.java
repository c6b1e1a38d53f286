package io.lockstep.client.trading;

import io.lockstep.sbe.common.InstrumentStatus;
import io.lockstep.sbe.common.Side;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.math.BigDecimal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class InstrumentTest
{
    private final Instrument market = new Instrument(1, "BTC_USDT", null, null, InstrumentStatus.TRADING,
        new BigDecimal("0.05"), new BigDecimal("0.00001"), null, null);

    @ParameterizedTest
    @CsvSource({
        "0.05, 5", "95011.1, 9501110", "1.5000000, 150", "1E+3, 100000", "92233720368547758.05, 9223372036854775805"})
    void shouldConvertAPriceExactly(final String price, final long mantissa)
    {
        assertEquals(mantissa, market.limitOrder(Side.BUY, "1", price).price());
        assertEquals(0, new BigDecimal(price).compareTo(market.price(mantissa)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.06", "0.051", "0", "-1", "92233720368547758.10", "1E+999999999", "1E-999999999", "1,5"})
    void shouldNameAPriceThatItWouldHaveToRound(final String price)
    {
        final String message =
            assertThrows(IllegalArgumentException.class, () -> market.limitOrder(Side.BUY, "1", price)).getMessage();
        assertTrue(message.startsWith("price ") && message.endsWith("not " + price), message);
    }
}
