package io.lockstep.gateway.fix;

import static io.lockstep.gateway.fix.FixExchange.ALICE;
import static io.lockstep.gateway.fix.FixExchange.ALICE_ED25519;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;

/** FIX on a gateway of a real cluster. */
class FixGatewayTest
{
    @TempDir
    private Path directory;

    @Test
    void shouldServeEachKindOfSessionInBothProfiles()
    {
        try (FixExchange exchange = new FixExchange(directory))
        {
            for (final SessionKind kind : SessionKind.values())
            {
                for (final FixProfile profile : FixProfile.values())
                {
                    try (FixClient client =
                        exchange.logOn(kind, profile, FixProfile.PLAIN == profile ? ALICE : ALICE_ED25519))
                    {
                        client.assertQuiet();
                        client.logOut();
                    }
                }
            }
        }
    }
}
