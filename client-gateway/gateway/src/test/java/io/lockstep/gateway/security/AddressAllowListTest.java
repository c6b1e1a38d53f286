package io.lockstep.gateway.security;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

class AddressAllowListTest
{
    @ParameterizedTest
    @CsvSource({
        "192.0.2.7, 192.0.2.7, true", "192.0.2.7, 192.0.2.8, false",
        "10.1.2.3/8, 10.255.0.1, true", "10.1.2.3/8, 11.0.0.1, false",
        "0.0.0.0/0, 203.0.113.9, true", "0.0.0.0/0, ::1, false",
        "2001:db8::/32, 2001:db8:ffff::1, true", "2001:db8::/32, 2001:db9::1, false"
    })
    void shouldHoldANetwork(final String network, final String client, final boolean isIn) throws UnknownHostException
    {
        final InetAddress address = InetAddress.getByName(client);
        assertEquals(isIn, AddressAllowList.of(List.of(network)).permits(address));
        assertEquals(isIn, AddressAllowList.of(List.of("198.51.100.1", network)).permits(address));
    }

    @Test
    void shouldNeedAnAddressOnlyWhenItIsLimited()
    {
        assertTrue(AddressAllowList.ANYWHERE.permits(null));
        assertFalse(AddressAllowList.of(List.of("0.0.0.0/0")).permits(null));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "localhost", "10.0.0.0/33", "10.0.0.0/-1", "1.2.3.4/", "1.2.3", "::1/129", "1.2.3.4/x"})
    void shouldRejectWhatIsNoNetwork(final String text)
    {
        assertNull(AddressAllowList.of(List.of("192.0.2.7", text)));
    }
}
