package io.lockstep.gateway.limits;

import io.lockstep.gateway.error.ApiException;
import org.junit.jupiter.api.Test;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

class AddressRateLimiterTest
{
    private static final long MINUTE_MS = 60_000;
    private static final long DAY_MS = TimeUnit.DAYS.toMillis(1);

    private long nowMs = 100 * DAY_MS;
    private final AddressRateLimiter limits = new AddressRateLimiter(10, () -> nowMs);

    private static InetAddress address(final String text) throws UnknownHostException
    {
        return InetAddress.getByName(text);
    }

    private ApiException refusal(final String address)
    {
        return assertThrows(ApiException.class, () -> limits.use(address(address), 1));
    }

    /** Until it is banned; returns for how many seconds. */
    private long provoke(final String address)
    {
        for (int i = 0; i <= 10 + AddressRateLimiter.MAX_REJECTIONS + 1; i++)
        {
            try
            {
                limits.use(address(address), 1);
            }
            catch (final ApiException ex)
            {
                if (418 == ex.httpStatus())
                {
                    return ex.retryAfterSeconds();
                }
            }
            catch (final UnknownHostException ex)
            {
                throw new AssertionError(ex);
            }
        }
        throw new AssertionError("not banned");
    }

    @Test
    void shouldHoldEachAddressToItsWeight() throws UnknownHostException
    {
        nowMs += 12_500;
        assertEquals(4, limits.use(address("10.0.0.1"), 4));
        assertEquals(10, limits.use(address("10.0.0.1"), 6));
        final ApiException refusal = refusal("10.0.0.1");
        assertEquals(429, refusal.httpStatus());
        assertEquals(-1003, refusal.code());
        assertEquals(48, refusal.retryAfterSeconds());
        assertEquals(1, limits.use(address("10.0.0.2"), 1));
        nowMs += 47_500;
        assertEquals(1, limits.use(address("10.0.0.1"), 1));
    }

    @Test
    void shouldTakeANetworkOfIp6ForOneClient() throws UnknownHostException
    {
        limits.use(address("2001:db8:0:1::1"), 10);
        assertEquals(429, refusal("2001:db8:0:1:ffff::2").httpStatus());
        assertEquals(1, limits.use(address("2001:db8:0:2::1"), 1));
    }

    @Test
    void shouldBanWhoGoesOnForLongerEachTime() throws UnknownHostException
    {
        assertEquals(120, provoke("10.0.0.1"));
        nowMs += 119_999;
        assertEquals(1, refusal("10.0.0.1").retryAfterSeconds());
        nowMs++;
        assertEquals(1, limits.use(address("10.0.0.1"), 1));
        long banSeconds = 120;
        for (int i = 0; i < 12; i++)
        {
            banSeconds = Math.min(2 * banSeconds, 3 * DAY_MS / 1_000);
            assertEquals(banSeconds, provoke("10.0.0.1"));
            nowMs += banSeconds * 1_000;
        }
        assertEquals(3 * DAY_MS / 1_000, banSeconds);
        nowMs += DAY_MS + 1;
        assertEquals(120, provoke("10.0.0.1"));
    }

    @Test
    void shouldForgetCountsButNoBansWhenThereAreTooManyAddresses() throws UnknownHostException
    {
        provoke("10.0.0.1");
        limits.use(address("10.0.0.2"), 9);
        for (int i = 0; i < AddressRateLimiter.MAX_ADDRESSES; i++)
        {
            limits.use(InetAddress.getByAddress(new byte[]{11, 0, (byte)(i >> 8), (byte)i}), 1);
        }
        assertEquals(418, refusal("10.0.0.1").httpStatus());
        assertEquals(1, limits.use(address("10.0.0.2"), 1));
        nowMs += 3 * MINUTE_MS;
        assertEquals(1, limits.use(address("10.0.0.1"), 1));
    }
}
