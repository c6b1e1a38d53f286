package io.lockstep.core.scenario;

import org.junit.jupiter.api.Test;

/** OTO and OTOCO lists, whose pending orders are activated when the working order fills. */
class WorkingOrderScenarioTest
{
    @Test
    void shouldPlaceThePendingOrderWhenTheWorkingOneIsFilledWhole()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            oto 7 l w BUY LIMIT 5@10 then p SELL LIMIT 5@12
            => LIST #1 OTO l
            => ACCEPTED #1 hold 50 of 2 (950/50 v2)
            => PENDING #2
            query 7 p
            => STATUS #2 PENDING_NEW cum 0 for 0
            # A part is not enough.
            place 8 s1 SELL LIMIT 3@10
            => ACCEPTED #3 hold 3 of 1 (97/3 v2)
            => TRADE 1 #1 buys 3@10 of #3 fees 0,0 refund 0 leaves 2,0 buyer (950/20 v3)(103/0 v2) seller (97/0 v3)(1030/0 v2) revenue (-)(-)
            place 8 s2 SELL LIMIT 2@10
            => ACCEPTED #4 hold 2 of 1 (95/2 v4)
            => TRADE 2 #1 buys 2@10 of #4 fees 0,0 refund 0 leaves 0,0 buyer (950/0 v4)(105/0 v3) seller (95/0 v5)(1050/0 v3) revenue (-)(-)
            => ACCEPTED #2 hold 5 of 1 (100/5 v4)
            query 7 p
            => STATUS #2 NEW cum 0 for 0
            # It is an order like any other now.
            amend 7 p 4
            => REDUCED #2 USER_REQUEST by 1 leaves 4 release 1 (101/4 v5)
            """);
    }

    @Test
    void shouldPlaceItAtOnceAfterAWorkingOrderThatTakes()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            place 8 s SELL LIMIT 5@10
            => ACCEPTED #1 hold 5 of 1 (95/5 v2)
            place 9 b BUY LIMIT 5@9
            => ACCEPTED #2 hold 45 of 2 (955/45 v2)
            oto 7 l w BUY LIMIT 5@10 then p SELL MARKET 3
            => LIST #3 OTO l
            => ACCEPTED #3 hold 50 of 2 (950/50 v2)
            => PENDING #4
            => TRADE 1 #3 buys 5@10 of #1 fees 0,0 refund 0 leaves 0,0 buyer (950/0 v3)(105/0 v2) seller (95/0 v3)(1050/0 v2) revenue (-)(-)
            => ACCEPTED #4 hold 3 of 1 (102/3 v3)
            => TRADE 2 #2 buys 3@9 of #4 fees 0,0 refund 0 leaves 2,0 buyer (955/18 v3)(103/0 v2) seller (102/0 v4)(977/0 v4) revenue (-)(-)
            """);
    }

    @Test
    void shouldEndThePendingOrderWhenItsOwnerHasTooLittle()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            # Nothing is held for the second order, so the first may have all.
            oto 7 l w BUY LIMIT 100@10 then p BUY LIMIT 1@5
            => LIST #1 OTO l
            => ACCEPTED #1 hold 1000 of 2 (0/1000 v2)
            => PENDING #2
            place 8 s SELL LIMIT 100@10
            => ACCEPTED #3 hold 100 of 1 (0/100 v2)
            => TRADE 1 #1 buys 100@10 of #3 fees 0,0 refund 0 leaves 0,0 buyer (0/0 v3)(200/0 v2) seller (0/0 v3)(2000/0 v2) revenue (-)(-)
            => EXPIRED #2 INSUFFICIENT_BALANCE leaves 1 release 0 (-)
            """);
    }

    @Test
    void shouldEndAPendingMarketOrderThatWouldBringTooLittle()
    {
        Scenario.of(Scenario.coarse()).run(Scenario.FUNDS).run("""
            deposit 7 asset 2 amount 9000 id d3
            => DEPOSIT 7 asset 2 9000 (10000/0 v2)
            deposit 9 asset 2 amount 9000 id d3
            => DEPOSIT 9 asset 2 9000 (10000/0 v2)
            place 9 b BUY LIMIT 30@70
            => ACCEPTED #1 hold 2100 of 2 (7900/2100 v3)
            place 8 s SELL LIMIT 20@100
            => ACCEPTED #2 hold 20 of 1 (80/20 v2)
            oto 7 l w BUY LIMIT 20@100 then p SELL MARKET 20
            => LIST #3 OTO l
            => ACCEPTED #3 hold 2000 of 2 (8000/2000 v3)
            => PENDING #4
            => TRADE 1 #3 buys 2@20 of #2 fees 0,0 refund 0 leaves 0,0 buyer (8000/0 v4)(120/0 v2) seller (80/0 v3)(3000/0 v2) revenue (-)(-)
            => EXPIRED #4 NOTIONAL leaves 2 release 0 (-)
            """);
    }

    @Test
    void shouldEndAllWhenOneEndsUnfilled()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            oto 7 l w BUY LIMIT 5@10 then p SELL LIMIT 5@12
            => LIST #1 OTO l
            => ACCEPTED #1 hold 50 of 2 (950/50 v2)
            => PENDING #2
            amend 7 w 4
            => REDUCED #1 USER_REQUEST by 1 leaves 4 release 10 (960/40 v3)
            move 7 p 13
            => REJECTED INVALID_COMBINATION
            cancel 7 p
            => CANCELED #2 USER_REQUEST leaves 5 release 0 (-)
            => CANCELED #1 ORDER_LIST leaves 4 release 40 (1000/0 v4)
            oto 7 l w2 BUY LIMIT/IOC 5@10 then p2 SELL LIMIT 5@12
            => LIST #3 OTO l
            => ACCEPTED #3 hold 50 of 2 (950/50 v5)
            => PENDING #4
            => EXPIRED #3 IOC_REMAINDER leaves 5 release 50 (1000/0 v6)
            => EXPIRED #4 ORDER_LIST leaves 5 release 0 (-)
            """);
    }

    @Test
    void shouldPlaceAPairOfWhichOneIsFilled()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            otoco 7 l w BUY LIMIT 5@10 then p SELL LIMIT_MAKER 5@12 or s SELL STOP_LOSS 5 stop:8
            => LIST #1 OTOCO l
            => ACCEPTED #1 hold 50 of 2 (950/50 v2)
            => PENDING #2
            => PENDING #3
            place 8 s1 SELL LIMIT 5@10
            => ACCEPTED #4 hold 5 of 1 (95/5 v2)
            => TRADE 1 #1 buys 5@10 of #4 fees 0,0 refund 0 leaves 0,0 buyer (950/0 v3)(105/0 v2) seller (95/0 v3)(1050/0 v2) revenue (-)(-)
            => ACCEPTED #2 hold 5 of 1 (100/5 v3)
            => ACCEPTED #3 hold 0 of 1 (100/5 v3)
            place 9 b1 BUY LIMIT 1@12
            => ACCEPTED #5 hold 12 of 2 (988/12 v2)
            => TRADE 2 #5 buys 1@12 of #2 fees 0,0 refund 0 leaves 0,4 buyer (988/0 v3)(101/0 v2) seller (100/4 v4)(962/0 v4) revenue (-)(-)
            => EXPIRED #3 ORDER_LIST leaves 5 release 0 (-)
            """);
    }

    @Test
    void shouldTriggerAPendingStopWhosePriceIsReachedAlready()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            place 9 b1 BUY LIMIT 1@7
            => ACCEPTED #1 hold 7 of 2 (993/7 v2)
            place 9 b2 BUY LIMIT 9@6
            => ACCEPTED #2 hold 54 of 2 (939/61 v3)
            otoco 7 l w BUY LIMIT 5@10 then p SELL LIMIT_MAKER 5@12 or s SELL STOP_LOSS 5 stop:8
            => LIST #3 OTOCO l
            => ACCEPTED #3 hold 50 of 2 (950/50 v2)
            => PENDING #4
            => PENDING #5
            # One order sells through the entry and through the stop price.
            place 8 s1 SELL LIMIT 6@7
            => ACCEPTED #6 hold 6 of 1 (94/6 v2)
            => TRADE 1 #3 buys 5@10 of #6 fees 0,0 refund 0 leaves 0,1 buyer (950/0 v3)(105/0 v2) seller (94/1 v3)(1050/0 v2) revenue (-)(-)
            => TRADE 2 #1 buys 1@7 of #6 fees 0,0 refund 0 leaves 0,0 buyer (939/54 v4)(101/0 v2) seller (94/0 v4)(1057/0 v3) revenue (-)(-)
            => ACCEPTED #4 hold 5 of 1 (100/5 v3)
            => ACCEPTED #5 hold 0 of 1 (100/5 v3)
            => EXPIRED #4 ORDER_LIST leaves 5 release 5 (105/0 v4)
            => HOLD_RAISED #5 by 5 of 1 (100/5 v5)
            => TRIGGERED #5 by 7
            => TRADE 3 #2 buys 5@6 of #5 fees 0,0 refund 0 leaves 4,0 buyer (939/24 v5)(106/0 v3) seller (100/0 v6)(980/0 v4) revenue (-)(-)
            """);
    }

    @Test
    void shouldKeepPendingOrdersUntilTradingGoesOn()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            status 1 PRE_OPEN
            => STATUS_CHANGED 1 TRADING to PRE_OPEN
            oto 7 l w BUY LIMIT 5@10 then p SELL LIMIT 5@12
            => LIST #1 OTO l
            => ACCEPTED #1 hold 50 of 2 (950/50 v2)
            => PENDING #2
            place 8 s SELL LIMIT 5@10
            => ACCEPTED #3 hold 5 of 1 (95/5 v2)
            status 1 HALT
            => STATUS_CHANGED 1 PRE_OPEN to HALT auction 5@10
            => TRADE 1 #1 buys 5@10 of #3 fees 0,0 refund 0 leaves 0,0 buyer (950/0 v3)(105/0 v2) seller (95/0 v3)(1050/0 v2) revenue (-)(-) auction taker SELL
            query 7 p
            => STATUS #2 PENDING_NEW cum 0 for 0
            status 1 TRADING
            => STATUS_CHANGED 1 HALT to TRADING
            => ACCEPTED #2 hold 5 of 1 (100/5 v3)
            """);
    }

    @Test
    void shouldRefuseOtherWorkingOrders()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            oto 7 l w BUY MARKET 5 then p SELL LIMIT 5@12
            => REJECTED INVALID_COMBINATION
            oto 7 l w BUY LIMIT 5@10 then p SELL STOP_LOSS 5@12 stop:3
            => REJECTED INVALID_COMBINATION
            oto 7 l w BUY LIMIT 5@10 then w SELL LIMIT 5@12
            => REJECTED DUPLICATE_CLIENT_ORDER_ID
            # The pair must stand on both sides of the price.
            otoco 7 l w BUY LIMIT 5@10 then p SELL LIMIT_MAKER 5@12 or s SELL STOP_LOSS 5 stop:13
            => REJECTED INVALID_COMBINATION
            otoco 7 l w BUY LIMIT 5@10 then p SELL LIMIT_MAKER 5@12 or s SELL STOP_LOSS 4 stop:8
            => REJECTED INVALID_COMBINATION
            """);
    }

    @Test
    void shouldFollowThePriceAfterTheFill()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            oto 7 l w BUY LIMIT 5@10 then p SELL STOP_LOSS 5 trail:2000
            => LIST #1 OTO l
            => ACCEPTED #1 hold 50 of 2 (950/50 v2)
            => PENDING #2
            place 8 s SELL LIMIT 5@10
            => ACCEPTED #3 hold 5 of 1 (95/5 v2)
            => TRADE 1 #1 buys 5@10 of #3 fees 0,0 refund 0 leaves 0,0 buyer (950/0 v3)(105/0 v2) seller (95/0 v3)(1050/0 v2) revenue (-)(-)
            => ACCEPTED #2 hold 5 of 1 (100/5 v3)
            => FOLLOWING #2 by 2000 from 10
            """);
    }

    @Test
    void shouldCountAllOrdersOfAListAgainstTheOrderRates()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            order-rates * 2 100
            => ORDER_RATES * 2 in 10 s, 100 a day
            otoco 7 l w BUY LIMIT 5@10 then p SELL LIMIT_MAKER 5@12 or s SELL STOP_LOSS 5 stop:8
            => REJECTED TOO_MANY_ORDERS_IN_10_SECONDS
            oto 7 l w BUY LIMIT 5@10 then p SELL LIMIT 5@12
            => LIST #1 OTO l
            => ACCEPTED #1 hold 50 of 2 (950/50 v2)
            => PENDING #2
            """);
    }
}
