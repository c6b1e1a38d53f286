package io.lockstep.gateway.model;

import io.lockstep.client.event.EventView;
import io.lockstep.client.event.LedgerLeg;
import io.lockstep.client.event.LedgerLegs;
import io.lockstep.service.RandomExchange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * The read model decodes balance legs itself, because {@link LedgerLegs} allocates a record and a string for each. Both
 * must arrive at the same balances. {@code -Dlockstep.seed} sets the seed.
 */
@Timeout(60)
class BalanceLegsTest
{
    private static final int COMMANDS = 3_000;

    @Test
    void shouldHaveTheBalancesOfTheLedger()
    {
        final long seed = Long.getLong("lockstep.seed", 1);
        final RandomExchange exchange = new RandomExchange(seed, COMMANDS, 0);
        final ReadModel model = new ReadModel();
        final EventView event = new EventView();
        final Map<List<Long>, BalanceView> ledger = new HashMap<>();
        for (int eventSeq = 1; eventSeq <= exchange.eventCount(); eventSeq++)
        {
            model.apply(exchange.event(eventSeq), 0);
            LedgerLegs.forEach(event.wrap(exchange.event(eventSeq), 0), (leg) -> post(ledger, leg));
            assertEquals(ledger, balancesOf(model), "seed " + seed + ", event " + eventSeq);
        }
        assertTrue(ledger.size() > 10, "balances: " + ledger.size());
    }

    private static void post(final Map<List<Long>, BalanceView> ledger, final LedgerLeg leg)
    {
        ledger.put(
            List.of(leg.accountId(), (long)leg.assetId()),
            new BalanceView(leg.assetId(), leg.available(), leg.held(), leg.version()));
    }

    private static Map<List<Long>, BalanceView> balancesOf(final ReadModel model)
    {
        final Map<List<Long>, BalanceView> balances = new HashMap<>();
        for (final AccountView account : model.state().accounts)
        {
            account.balances().forEach(
                (balance) -> balances.put(List.of(account.accountId(), (long)balance.assetId()), balance));
        }
        return balances;
    }
}
