package io.lockstep.core.scenario;

import org.junit.jupiter.api.Test;

/** OPO and OPOCO lists. */
class ProceedsScenarioTest
{
    @Test
    void shouldHoldTheProceedsOfEachFillForThePair()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            fees 0 in 1 100000 0
            => FEES 0 in 1 100000,0
            opoco 7 l w BUY LIMIT 20@10 then p SELL LIMIT_MAKER all@12 or s SELL STOP_LOSS all stop:8
            => LIST #1 OPOCO l
            => ACCEPTED #1 hold 200 of 2 (800/200 v2)
            => PENDING #2
            => PENDING #3
            place 8 s1 SELL LIMIT 10@10
            => ACCEPTED #4 hold 10 of 1 (90/10 v2)
            => TRADE 1 #1 buys 10@10 of #4 fees 1,0 refund 0 leaves 10,0 \
            buyer (800/100 v3)(109/0 v2) seller (90/0 v3)(1100/0 v2) revenue (1/0 v1)(-)
            => HOLD_RAISED #2 by 9 of 1 (100/9 v3)
            withdraw 7 asset 1 amount 101 id w
            => REJECTED INSUFFICIENT_BALANCE
            amend 7 p 5
            => REJECTED INVALID_COMBINATION
            place 8 s2 SELL LIMIT 10@10
            => ACCEPTED #5 hold 10 of 1 (80/10 v4)
            => TRADE 2 #1 buys 10@10 of #5 fees 1,0 refund 0 leaves 0,0 \
            buyer (800/0 v4)(109/9 v4) seller (80/0 v5)(1200/0 v3) revenue (2/0 v2)(-)
            => HOLD_RAISED #2 by 9 of 1 (100/18 v5)
            => HOLD_RAISED #2 by -18 of 1 (118/0 v6)
            => ACCEPTED #2 hold 18 of 1 (100/18 v7)
            => ACCEPTED #3 hold 0 of 1 (100/18 v7)
            cancel-list 7 l
            => CANCELED #2 USER_REQUEST leaves 18 release 18 (118/0 v8)
            => CANCELED #3 ORDER_LIST leaves 18 release 0 (-)
            """);
    }

    @Test
    void shouldReleaseTheProceedsWithTheList()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            place 8 s SELL LIMIT 3@10
            => ACCEPTED #1 hold 3 of 1 (97/3 v2)
            opo 7 l w BUY LIMIT 5@10 then p SELL MARKET all
            => LIST #2 OPO l
            => ACCEPTED #2 hold 50 of 2 (950/50 v2)
            => PENDING #3
            => TRADE 1 #2 buys 3@10 of #1 fees 0,0 refund 0 leaves 2,0 \
            buyer (950/20 v3)(103/0 v2) seller (97/0 v3)(1030/0 v2) revenue (-)(-)
            => HOLD_RAISED #3 by 3 of 1 (100/3 v3)
            cancel 7 w
            => CANCELED #2 USER_REQUEST leaves 2 release 20 (970/0 v4)
            => CANCELED #3 ORDER_LIST leaves 5 release 3 (103/0 v4)
            """);
    }

    @Test
    void shouldExpireWhenTheFeeLeavesNothingToSell()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            fees 0 in 1 0 100000
            => FEES 0 in 1 0,100000
            place 8 s SELL LIMIT 1@10
            => ACCEPTED #1 hold 1 of 1 (99/1 v2)
            opo 7 l w BUY LIMIT 1@10 then p SELL LIMIT all@12
            => LIST #2 OPO l
            => ACCEPTED #2 hold 10 of 2 (990/10 v2)
            => PENDING #3
            => TRADE 1 #2 buys 1@10 of #1 fees 1,0 refund 0 leaves 0,0 \
            buyer (990/0 v3)(100/0 v2) seller (99/0 v3)(1010/0 v2) revenue (1/0 v1)(-)
            => EXPIRED #3 NOTIONAL leaves 1 release 0 (-)
            """);
    }

    @Test
    void shouldOnlyBuyAndThenSellWithoutAQuantity()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            opo 7 l w SELL LIMIT 1@10 then p SELL LIMIT all@12
            => REJECTED INVALID_COMBINATION
            opo 7 l w BUY LIMIT 1@10 then p BUY LIMIT all@8
            => REJECTED INVALID_COMBINATION
            opo 7 l w BUY LIMIT 1@10 then p SELL LIMIT 1@12
            => REJECTED INVALID_COMBINATION
            """);
    }
}
