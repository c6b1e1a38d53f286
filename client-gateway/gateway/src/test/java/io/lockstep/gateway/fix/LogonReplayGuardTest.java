package io.lockstep.gateway.fix;

import io.lockstep.client.RequestKey;
import io.lockstep.sbe.common.ClientOrderIdReuse;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

class LogonReplayGuardTest
{
    @ParameterizedTest
    @CsvSource({
        "ORDER_ENTRY, ORDER_ENTRY, 127.0.0.1, 0, false", "ORDER_ENTRY, DROP_COPY, 127.0.0.2, 0, false",
        "ORDER_ENTRY, DROP_COPY, 127.0.0.1, 2000001, true", "MARKET_DATA, ORDER_ENTRY, 127.0.0.1, 2000000, true",
        "MARKET_DATA, ORDER_ENTRY, 127.0.0.1, 2000001, false", "ORDER_ENTRY, ORDER_ENTRY, 127.0.0.1, 61000000, false"})
    void shouldTakeASignatureAgainOnlyForTheOtherSessionsOfOneEngine(
        final SessionKind first, final SessionKind second, final String address, final long laterUs,
        final boolean isTaken) throws UnknownHostException
    {
        final RequestKey logon = RequestKey.of(0, ClientOrderIdReuse.AS_COMMAND, new byte[1], new byte[1]);
        for (final boolean isShared : List.of(true, false))
        {
            final LogonReplayGuard guard = new LogonReplayGuard(null, isShared);

            assertNull(guard.claim(logon, 1, first, InetAddress.getByName("127.0.0.1"), 0).join());
            assertEquals(isShared && isTaken,
                null == guard.claim(logon, 1, second, InetAddress.getByName(address), laterUs).join());
        }
    }
}
