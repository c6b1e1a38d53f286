package io.lockstep.core.scenario;

import org.junit.jupiter.api.Test;

/** Replacements that state the total of their chain. Each table starts with a bid of 10, of which 9 have traded. */
class ChainScenarioTest
{
    private static Scenario nearlyFilled()
    {
        return Scenario.simple().run(Scenario.FUNDS).run("""
            place 7 a BUY LIMIT 10@5
            => ACCEPTED #1 hold 50 of 2 (950/50 v2)
            place 8 s SELL LIMIT 9@5
            => ACCEPTED #2 hold 9 of 1 (91/9 v2)
            => TRADE 1 #1 buys 9@5 of #2 fees 0,0 refund 0 leaves 1,0 \
            buyer (950/5 v3)(109/0 v2) seller (91/0 v3)(1045/0 v2) revenue (-)(-)
            """);
    }

    @Test
    void shouldApplyTheMinimumsToTheTotal()
    {
        nearlyFilled().run("""
            update 1 minQuantity:5 minNotional:40
            => UPDATED 1 tick 1 from 1 to 1000000, lot 1 from 5 to 1000000, last 5
            replace 7 a b LIMIT 10@3 chain-order:0
            => REJECTED BELOW_MIN_NOTIONAL
            replace 7 a b LIMIT 10@4 chain-order:0
            => OPTIONS #3 chain 9 for 45 since #1
            => REPLACED #1 by #3 1@4 hold 4 of 2 (951/4 v4)
            """);
    }

    @Test
    void shouldCancelTheRestOfAnAccountThatMayPlaceNoOrder()
    {
        nearlyFilled().run("""
            account 7 status SUSPENDED
            => ACCOUNT_CHANGED 7 SUSPENDED group 0
            replace 7 a b LIMIT 10@4 chain-order:0
            => REJECTED ACCOUNT_NOT_ACTIVE
            replace 7 a b LIMIT 9@4 chain-order:0
            => CANCEL b of #1
            => CANCELED #1 REDUCED_TO_FILLED leaves 1 release 5 (955/0 v4)
            """);
    }

    /** A renaming makes the account forget a request, as the eviction of a verdict does. */
    @Test
    void shouldRejectALateCancelOfTheRestThatHasOnlyAClientOrderId()
    {
        nearlyFilled().run("""
            place 7 x BUY LIMIT 2@1
            => ACCEPTED #3 hold 2 of 2 (948/7 v4)
            amend 7 x 1 as y
            => RENAMED #3 from x to y
            => REDUCED #3 USER_REQUEST by 1 leaves 1 release 1 (949/6 v5)
            replace 7 a b LIMIT 9@4 chain-order:0 age 1
            => REJECTED STALE_REQUEST
            """);
    }
}
