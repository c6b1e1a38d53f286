package io.lockstep.gateway.api;

import io.lockstep.gateway.error.ApiException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** Times go in and out in milliseconds or microseconds. */
class TimesTest
{
    private static TimeRange range(final String query)
    {
        final Params params = new Params();
        params.addEncoded(query);
        final TimeRange range = TimeRange.of(params);
        params.requireAllRead();
        return range;
    }

    @ParameterizedTest
    @CsvSource({
        "startTime=1700000000001, 1700000000001000000, 9223372036854775807",
        "startTime=1700000000001002, 1700000000001002000, 9223372036854775807",
        "endTime=1700000000001, -1, 1700000000001999999",
        "endTime=1700000000001002, -1, 1700000000001002999",
        "startTime=0&endTime=0, 0, 999999",
        "endTime=9223372036854774, -1, 9223372036854774999",
        "endTime=99999999999999, -1, 9223372036854775806"
    })
    void shouldReadBothUnits(final String query, final long startNs, final long endNs)
    {
        assertEquals(new TimeRange(startNs, endNs), range(query));
    }

    @Test
    void shouldHoldBothEnds()
    {
        final TimeRange range = range("startTime=1700000000001&endTime=1700000000002");
        assertEquals(1_700_000_000_001_000_000L, range.startNs());
        assertEquals(1_700_000_000_002_999_999L, range.endNs());
        assertEquals(Long.MAX_VALUE, range("").endNs());
    }

    @ParameterizedTest
    @CsvSource({"startTime=9223372036854775, -1130", "endTime=-1, -1100", "startTime=x, -1100", "endTime=, -1105"})
    void shouldRefuseWhatIsNoTime(final String query, final int code)
    {
        assertEquals(code, assertThrows(ApiException.class, () -> range(query)).code());
    }

    @ParameterizedTest
    @CsvSource({
        ", 1700000000001", "MILLISECOND, 1700000000001", "MICROSECOND, 1700000000001002",
        "microsecond, 1700000000001002"
    })
    void shouldAnswerInTheUnitThatIsAskedFor(final String header, final long time)
    {
        assertEquals(time, ResponseTimeUnit.of(header).of(1_700_000_000_001_002_003L));
    }

    @Test
    void shouldRefuseAnotherUnit()
    {
        final ApiException error = assertThrows(ApiException.class, () -> ResponseTimeUnit.of("NANOSECOND"));
        assertEquals(-1194, error.code());
    }
}
