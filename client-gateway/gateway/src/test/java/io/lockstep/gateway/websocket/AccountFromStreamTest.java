package io.lockstep.gateway.websocket;

import static io.lockstep.gateway.api.HttpFixture.ALICE;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lockstep.gateway.api.HttpFixture;
import io.lockstep.gateway.model.EventScript;
import io.lockstep.gateway.model.RandomMarket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Random;

/**
 * A client that keeps losing its connection during random trading can still reconstruct its account. {@code
 * -Dlockstep.seed} sets the seed.
 */
class AccountFromStreamTest
{
    private static final int CONNECTIONS = 12;
    private static final int MAX_COMMANDS = 80;
    private static final long MONEY = 1_000_000_000_000_000L;

    @Test
    void shouldFindOutWhatWasMissed(@TempDir final Path directory) throws IOException
    {
        final long seed = Long.getLong("lockstep.seed", 1);
        final Random random = new Random(seed);
        try (HttpFixture http = new HttpFixture(directory))
        {
            final EventScript script = http.cluster.script;
            final RandomMarket market = new RandomMarket(script, random);
            final StreamedAccount account = new StreamedAccount(
                (path, query) -> http.signed("GET", path, query, http.alice).body());
            script.deposit(ALICE, EventScript.USDT, MONEY).deposit(ALICE, EventScript.BTC, MONEY);
            int missed = 0;
            for (int i = 1; i <= CONNECTIONS; i++)
            {
                try (ApiClient client = new ApiClient(http, ""))
                {
                    client.askSigned("userDataStream.subscribe.signature", Map.of(), http.alice);
                    trade(http, market, random);
                    final int known = account.orders();
                    account.catchUp();
                    missed += account.orders() - known;
                    trade(http, market, random);
                    // Its event is the last.
                    script.deposit(ALICE, EventScript.USDT, i);
                    http.passTime(1);
                    final String last = "\"d\":\"0.000000" + (i < 10 ? "0" : "") + i + '"';
                    String message;
                    do
                    {
                        message = client.socket().next();
                        hear(account, message);
                    }
                    while (!message.contains(last));
                    hear(account, client.socket().next());
                    account.requireComplete("seed " + seed + ", connection " + i);
                }
                trade(http, market, random);
            }
            assertTrue(missed > CONNECTIONS && account.trades() > CONNECTIONS,
                "seed " + seed + ": " + missed + " orders missed, " + account.trades() + " trades");
        }
    }

    private static void hear(final StreamedAccount account, final String message)
    {
        final String opening = "{\"subscriptionId\":0,\"event\":";
        assertTrue(message.startsWith(opening), message);
        account.hear(message.substring(opening.length(), message.length() - 1));
    }

    private static void trade(final HttpFixture http, final RandomMarket market, final Random random)
    {
        for (int commands = random.nextInt(MAX_COMMANDS); commands > 0; commands--)
        {
            market.step();
            http.passTime(random.nextInt(60));
        }
    }
}
