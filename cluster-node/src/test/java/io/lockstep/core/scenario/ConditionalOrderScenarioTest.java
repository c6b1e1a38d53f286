package io.lockstep.core.scenario;

import org.junit.jupiter.api.Test;

class ConditionalOrderScenarioTest
{
    @Test
    void shouldTriggerOneAfterAnotherAndLookAtTheLastPriceEachTime()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            # Three at 7 and a twentieth: 23.
            place 7 b1 BUY STOP_LOSS 3 stop:7
            => ACCEPTED #1 hold 23 of 2 (977/23 v2)
            place 7 b1 BUY STOP_LOSS 3 stop:7
            => DUPLICATE #1 PENDING_TRIGGER cum 0 for 0
            query 7 b1
            => STATUS #1 PENDING_TRIGGER cum 0 for 0
            place 7 b2 BUY STOP_LOSS/IOC quote:25 stop:8
            => ACCEPTED #2 hold 25 of 2 (952/48 v3)
            place 8 s1 SELL LIMIT 2@6
            => ACCEPTED #3 hold 2 of 1 (98/2 v2)
            place 9 b1 BUY LIMIT 2@6
            => ACCEPTED #4 hold 12 of 2 (988/12 v2)
            => TRADE 1 #4 buys 2@6 of #3 fees 0,0 refund 0 leaves 0,0 buyer (988/0 v3)(102/0 v2) seller (98/0 v3)(1012/0 v2) revenue (-)(-)
            place 8 s2 SELL LIMIT 1@7
            => ACCEPTED #5 hold 1 of 1 (97/1 v4)
            place 8 s3 SELL LIMIT 2@8
            => ACCEPTED #6 hold 2 of 1 (95/3 v5)
            place 8 s4 SELL LIMIT 5@9
            => ACCEPTED #7 hold 5 of 1 (90/8 v6)
            # The trade at 7 triggers the first; its trade at 8 the second. The third unit would cost 9, and 7 is left.
            place 9 b2 BUY LIMIT 1@7
            => ACCEPTED #8 hold 7 of 2 (981/7 v4)
            => TRADE 2 #8 buys 1@7 of #5 fees 0,0 refund 0 leaves 0,0 buyer (981/0 v5)(103/0 v3) seller (90/7 v7)(1019/0 v3) revenue (-)(-)
            => TRIGGERED #1 by 7
            => TRADE 3 #1 buys 2@8 of #6 fees 0,0 refund 0 leaves 1,0 buyer (952/32 v4)(102/0 v2) seller (90/5 v8)(1035/0 v4) revenue (-)(-)
            => EXPIRED #1 BUDGET_SPENT leaves 1 release 7 (959/25 v5)
            => TRIGGERED #2 by 8
            => TRADE 4 #2 buys 2@9 of #7 fees 0,0 refund 0 leaves 0,3 buyer (959/7 v6)(104/0 v3) seller (90/3 v9)(1053/0 v5) revenue (-)(-)
            => FILLED #2 BUDGET_SPENT leaves 0 release 7 (966/0 v7)
            query 7 b1
            => STATUS #1 EXPIRED cum 2 for 16
            query 7 b2
            => STATUS #2 FILLED cum 2 for 18
            """);
    }

    @Test
    void shouldExpireAnOrderByQuoteQuantityThatBuysNothing()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            place 7 b1 BUY STOP_LOSS quote:15 stop:6
            => ACCEPTED #1 hold 15 of 2 (985/15 v2)
            place 8 s1 SELL LIMIT 1@6
            => ACCEPTED #2 hold 1 of 1 (99/1 v2)
            place 8 s2 SELL LIMIT 1@20
            => ACCEPTED #3 hold 1 of 1 (98/2 v3)
            place 9 b1 BUY LIMIT 1@6
            => ACCEPTED #4 hold 6 of 2 (994/6 v2)
            => TRADE 1 #4 buys 1@6 of #2 fees 0,0 refund 0 leaves 0,0 buyer (994/0 v3)(101/0 v2) seller (98/1 v4)(1006/0 v2) revenue (-)(-)
            => TRIGGERED #1 by 6
            => EXPIRED #1 BUDGET_SPENT leaves 0 release 15 (1000/0 v3)
            """);
    }

    @Test
    void shouldTriggerRisingFromTheLowestThenFallingFromTheHighestThenByAge()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            place 7 r2 BUY STOP_LOSS_LIMIT 1@5 stop:9
            => ACCEPTED #1 hold 5 of 2 (995/5 v2)
            place 7 r1 BUY STOP_LOSS_LIMIT 1@4 stop:8
            => ACCEPTED #2 hold 4 of 2 (991/9 v3)
            place 7 r3 SELL TAKE_PROFIT_LIMIT 1@20 stop:8
            => ACCEPTED #3 hold 1 of 1 (99/1 v2)
            place 8 f1 SELL STOP_LOSS_LIMIT 1@30 stop:9
            => ACCEPTED #4 hold 1 of 1 (99/1 v2)
            place 8 f2 BUY TAKE_PROFIT_LIMIT 1@3 stop:10
            => ACCEPTED #5 hold 3 of 2 (997/3 v2)
            place 8 f3 BUY TAKE_PROFIT_LIMIT 1@2 stop:9
            => ACCEPTED #6 hold 2 of 2 (995/5 v3)
            place 9 s1 SELL LIMIT 1@9
            => ACCEPTED #7 hold 1 of 1 (99/1 v2)
            place 8 b1 BUY LIMIT 1@9
            => ACCEPTED #8 hold 9 of 2 (986/14 v4)
            => TRADE 1 #8 buys 1@9 of #7 fees 0,0 refund 0 leaves 0,0 buyer (986/5 v5)(100/1 v3) seller (99/0 v3)(1009/0 v2) revenue (-)(-)
            => TRIGGERED #2 by 9
            => TRIGGERED #3 by 9
            => TRIGGERED #1 by 9
            => TRIGGERED #5 by 9
            => TRIGGERED #4 by 9
            => TRIGGERED #6 by 9
            """);
    }

    @Test
    void shouldRefuseWhatTheLastPriceHasReached()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            place 8 s1 SELL LIMIT 1@6
            => ACCEPTED #1 hold 1 of 1 (99/1 v2)
            place 7 b1 BUY LIMIT 1@6
            => ACCEPTED #2 hold 6 of 2 (994/6 v2)
            => TRADE 1 #2 buys 1@6 of #1 fees 0,0 refund 0 leaves 0,0 buyer (994/0 v3)(101/0 v2) seller (99/0 v3)(1006/0 v2) revenue (-)(-)
            place 7 c1 BUY STOP_LOSS 1 stop:6
            => REJECTED STOP_WOULD_TRIGGER
            place 7 c1 SELL STOP_LOSS 1 stop:6
            => REJECTED STOP_WOULD_TRIGGER
            place 7 c1 BUY TAKE_PROFIT 1 stop:6
            => REJECTED STOP_WOULD_TRIGGER
            place 7 c1 SELL TAKE_PROFIT 1 stop:6
            => REJECTED STOP_WOULD_TRIGGER
            place 7 c1 SELL STOP_LOSS 1 stop:7
            => REJECTED STOP_WOULD_TRIGGER
            place 7 c1 BUY STOP_LOSS_LIMIT 1@9 stop:5
            => REJECTED STOP_WOULD_TRIGGER
            place 7 c1 BUY STOP_LOSS 1 stop:7
            => ACCEPTED #3 hold 8 of 2 (986/8 v4)
            place 7 c2 SELL STOP_LOSS 1 stop:5
            => ACCEPTED #4 hold 1 of 1 (100/1 v3)
            place 7 c3 BUY TAKE_PROFIT 1 stop:5
            => ACCEPTED #5 hold 6 of 2 (980/14 v5)
            place 7 c4 SELL TAKE_PROFIT 1 stop:7
            => ACCEPTED #6 hold 1 of 1 (99/2 v4)
            """);
    }

    @Test
    void shouldWaitOutsideOfTheBookAndBeAmendedOrCancelledButNotReplaced()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            place 7 c1 BUY STOP_LOSS_LIMIT 3@7 stop:6
            => ACCEPTED #1 hold 21 of 2 (979/21 v2)
            place 8 s1 SELL MARKET 1
            => REJECTED NO_LIQUIDITY
            place 8 s1 SELL LIMIT_MAKER 3@7
            => ACCEPTED #2 hold 3 of 1 (97/3 v2)
            amend 7 c1 2
            => REDUCED #1 USER_REQUEST by 1 leaves 2 release 7 (986/14 v3)
            replace 7 c1 c2 LIMIT 2@6
            => REJECTED INVALID_COMBINATION
            cancel 7 c1
            => CANCELED #1 USER_REQUEST leaves 2 release 14 (1000/0 v4)
            query 7 c1
            => STATUS #1 CANCELED cum 0 for 0
            cancel 7 c1
            => DUPLICATE #1 CANCELED cum 0 for 0
            """);
    }

    @Test
    void shouldEndWhatTheBandOrTheBookOrTheAccountDoesNotLet()
    {
        Scenario.of(Scenario.instrument(0, 0, 1000)).run(Scenario.FUNDS).run("""
            place 8 s1 SELL LIMIT 1@100
            => ACCEPTED #1 hold 1 of 1 (99/1 v2)
            place 9 b1 BUY LIMIT 1@100
            => ACCEPTED #2 hold 100 of 2 (900/100 v2)
            => TRADE 1 #2 buys 1@100 of #1 fees 0,0 refund 0 leaves 0,0 buyer (900/0 v3)(101/0 v2) seller (99/0 v3)(1100/0 v2) revenue (-)(-)
            # Its limit price need not be within the band yet.
            place 7 c1 SELL STOP_LOSS_LIMIT 2@80 stop:95
            => ACCEPTED #3 hold 2 of 1 (98/2 v2)
            place 7 c2 BUY TAKE_PROFIT 2 stop:95
            => ACCEPTED #4 hold 200 of 2 (800/200 v2)
            place 8 c3 BUY TAKE_PROFIT/IOC 2 stop:95
            => ACCEPTED #5 hold 200 of 2 (900/200 v3)
            place 8 c4 BUY TAKE_PROFIT_LIMIT/FOK 2@100 stop:95
            => ACCEPTED #6 hold 200 of 2 (700/400 v4)
            account 8 status CANCEL_ONLY
            => ACCOUNT_CHANGED 8 CANCEL_ONLY group 0
            place 7 c3 BUY TAKE_PROFIT_LIMIT/FOK 2@100 stop:95
            => ACCEPTED #7 hold 200 of 2 (600/400 v3)
            place 9 s1 SELL LIMIT 1@95
            => ACCEPTED #8 hold 1 of 1 (100/1 v3)
            place 7 b2 BUY LIMIT 1@95
            => ACCEPTED #9 hold 95 of 2 (505/495 v4)
            => TRADE 2 #9 buys 1@95 of #8 fees 0,0 refund 0 leaves 0,0 buyer (505/400 v5)(99/2 v3) seller (100/0 v4)(995/0 v4) revenue (-)(-)
            => TRIGGERED #3 by 95
            => EXPIRED #3 PRICE_BAND leaves 2 release 2 (101/0 v4)
            => TRIGGERED #4 by 95
            => EXPIRED #4 NO_LIQUIDITY leaves 2 release 200 (705/200 v6)
            => EXPIRED #5 ACCOUNT_STATUS leaves 2 release 200 (900/200 v5)
            => EXPIRED #6 ACCOUNT_STATUS leaves 2 release 200 (1100/0 v6)
            => TRIGGERED #7 by 95
            => EXPIRED #7 FOK_NOT_FILLABLE leaves 2 release 200 (905/0 v7)
            account 8 status ACTIVE
            => ACCOUNT_CHANGED 8 ACTIVE group 0
            # Now 86 to 104.
            place 9 s2 SELL LIMIT 1@104
            => ACCEPTED #10 hold 1 of 1 (99/1 v5)
            place 7 c5 BUY STOP_LOSS 2 stop:96
            => ACCEPTED #11 hold 202 of 2 (703/202 v8)
            place 8 s2 SELL LIMIT 1@96
            => ACCEPTED #12 hold 1 of 1 (98/1 v4)
            place 8 s3 SELL LIMIT 5@104
            => ACCEPTED #13 hold 5 of 1 (93/6 v5)
            place 9 b3 BUY LIMIT 1@96
            => ACCEPTED #14 hold 96 of 2 (899/96 v5)
            => TRADE 3 #14 buys 1@96 of #12 fees 0,0 refund 0 leaves 0,0 buyer (899/0 v6)(100/1 v6) seller (93/5 v6)(1196/0 v7) revenue (-)(-)
            => TRIGGERED #11 by 96
            => TRADE 4 #11 buys 1@104 of #10 fees 0,0 refund 0 leaves 1,0 buyer (703/98 v9)(102/0 v5) seller (100/0 v7)(1003/0 v7) revenue (-)(-)
            => EXPIRED #11 BUDGET_SPENT leaves 1 release 98 (801/0 v10)
            """);
    }

    @Test
    void shouldTradeUpToTheBandAsItStoodWhenTriggered()
    {
        Scenario.of(Scenario.instrument(0, 0, 1000)).run(Scenario.FUNDS).run("""
            place 8 s1 SELL LIMIT 1@100
            => ACCEPTED #1 hold 1 of 1 (99/1 v2)
            place 9 b1 BUY LIMIT 1@100
            => ACCEPTED #2 hold 100 of 2 (900/100 v2)
            => TRADE 1 #2 buys 1@100 of #1 fees 0,0 refund 0 leaves 0,0 buyer (900/0 v3)(101/0 v2) seller (99/0 v3)(1100/0 v2) revenue (-)(-)
            place 8 s2 SELL LIMIT 1@104
            => ACCEPTED #3 hold 1 of 1 (98/1 v4)
            place 8 s3 SELL LIMIT 2@110
            => ACCEPTED #4 hold 2 of 1 (96/3 v5)
            place 8 s4 SELL LIMIT/IOC 1@109
            => ACCEPTED #5 hold 1 of 1 (95/4 v6)
            => EXPIRED #5 IOC_REMAINDER leaves 1 release 1 (96/3 v7)
            place 7 c1 BUY STOP_LOSS 3 stop:104
            => ACCEPTED #6 hold 328 of 2 (672/328 v2)
            place 9 b2 BUY LIMIT 1@104
            => ACCEPTED #7 hold 104 of 2 (796/104 v4)
            => TRADE 2 #7 buys 1@104 of #3 fees 0,0 refund 0 leaves 0,0 buyer (796/0 v5)(102/0 v3) seller (96/2 v8)(1204/0 v3) revenue (-)(-)
            => TRIGGERED #6 by 104
            => TRADE 3 #6 buys 2@110 of #4 fees 0,0 refund 0 leaves 1,0 buyer (672/108 v3)(102/0 v2) seller (96/0 v9)(1424/0 v4) revenue (-)(-)
            => EXPIRED #6 NO_LIQUIDITY leaves 1 release 108 (780/0 v4)
            # The last trade was at 110: 99 to 121, then at 99: 90 to 108.
            place 8 s5 SELL LIMIT 1@120
            => ACCEPTED #8 hold 1 of 1 (95/1 v10)
            place 7 b3 BUY LIMIT 2@99
            => ACCEPTED #9 hold 198 of 2 (582/198 v5)
            place 7 c2 SELL STOP_LOSS 1 stop:90
            => ACCEPTED #10 hold 1 of 1 (101/1 v3)
            place 9 c2 BUY TAKE_PROFIT 1 stop:99
            => ACCEPTED #11 hold 104 of 2 (692/104 v6)
            place 8 s6 SELL LIMIT 1@99
            => ACCEPTED #12 hold 1 of 1 (94/2 v11)
            => TRADE 4 #9 buys 1@99 of #12 fees 0,0 refund 0 leaves 1,0 buyer (582/99 v6)(102/1 v4) seller (94/1 v12)(1523/0 v5) revenue (-)(-)
            => TRIGGERED #11 by 99
            => EXPIRED #11 PRICE_BAND leaves 1 release 104 (796/0 v7)
            """);
    }

    @Test
    void shouldJudgeFokWhenTriggered()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            place 7 c1 BUY STOP_LOSS_LIMIT/FOK 3@8 stop:6
            => ACCEPTED #1 hold 24 of 2 (976/24 v2)
            place 8 s1 SELL LIMIT 2@6
            => ACCEPTED #2 hold 2 of 1 (98/2 v2)
            place 8 s2 SELL LIMIT 2@7
            => ACCEPTED #3 hold 2 of 1 (96/4 v3)
            place 8 s3 SELL LIMIT 1@8
            => ACCEPTED #4 hold 1 of 1 (95/5 v4)
            place 9 b1 BUY LIMIT 1@6
            => ACCEPTED #5 hold 6 of 2 (994/6 v2)
            => TRADE 1 #5 buys 1@6 of #2 fees 0,0 refund 0 leaves 0,1 buyer (994/0 v3)(101/0 v2) seller (95/4 v5)(1006/0 v2) revenue (-)(-)
            => TRIGGERED #1 by 6
            => TRADE 2 #1 buys 1@6 of #2 fees 0,0 refund 2 leaves 2,0 buyer (978/16 v3)(101/0 v2) seller (95/3 v6)(1012/0 v3) revenue (-)(-)
            => TRADE 3 #1 buys 2@7 of #3 fees 0,0 refund 2 leaves 0,0 buyer (980/0 v4)(103/0 v3) seller (95/1 v7)(1026/0 v4) revenue (-)(-)
            query 7 c1
            => STATUS #1 FILLED cum 3 for 20
            place 7 c2 SELL TAKE_PROFIT_LIMIT/FOK 9@5 stop:8
            => ACCEPTED #6 hold 9 of 1 (94/9 v4)
            place 9 b2 BUY LIMIT 2@8
            => ACCEPTED #7 hold 16 of 2 (978/16 v4)
            => TRADE 4 #7 buys 1@8 of #4 fees 0,0 refund 0 leaves 1,0 buyer (978/8 v5)(102/0 v3) seller (95/0 v8)(1034/0 v5) revenue (-)(-)
            => TRIGGERED #6 by 8
            => EXPIRED #6 FOK_NOT_FILLABLE leaves 9 release 9 (103/0 v5)
            """);
    }

    @Test
    void shouldRestWhatATriggeredLimitOrderLeavesAndTreatItAsAnyOther()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            place 7 c1 BUY STOP_LOSS_LIMIT 3@6 stop:6
            => ACCEPTED #1 hold 18 of 2 (982/18 v2)
            place 8 s1 SELL LIMIT 2@6
            => ACCEPTED #2 hold 2 of 1 (98/2 v2)
            place 9 b1 BUY LIMIT 1@6
            => ACCEPTED #3 hold 6 of 2 (994/6 v2)
            => TRADE 1 #3 buys 1@6 of #2 fees 0,0 refund 0 leaves 0,1 buyer (994/0 v3)(101/0 v2) seller (98/1 v3)(1006/0 v2) revenue (-)(-)
            => TRIGGERED #1 by 6
            => TRADE 2 #1 buys 1@6 of #2 fees 0,0 refund 0 leaves 2,0 buyer (982/12 v3)(101/0 v2) seller (98/0 v4)(1012/0 v3) revenue (-)(-)
            query 7 c1
            => STATUS #1 PARTIALLY_FILLED cum 1 for 6
            amend 7 c1 2
            => REDUCED #1 USER_REQUEST by 1 leaves 1 release 6 (988/6 v4)
            replace 7 c1 c2 LIMIT 1@5
            => REPLACED #1 by #4 1@5 hold 5 of 2 (989/5 v5)
            """);
    }

    @Test
    void shouldPreventSelfTradesOfATriggeredOrder()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            place 7 c1 BUY STOP_LOSS_LIMIT/GTC/EXPIRE_MAKER 3@7 stop:6
            => ACCEPTED #1 hold 21 of 2 (979/21 v2)
            place 7 c2 BUY STOP_LOSS 1 stop:6
            => ACCEPTED #2 hold 7 of 2 (972/28 v3)
            place 8 s1 SELL LIMIT 2@6
            => ACCEPTED #3 hold 2 of 1 (98/2 v2)
            place 7 s2 SELL LIMIT 1@6
            => ACCEPTED #4 hold 1 of 1 (99/1 v2)
            place 7 s3 SELL LIMIT 1@8
            => ACCEPTED #5 hold 1 of 1 (98/2 v3)
            place 9 b1 BUY LIMIT 1@6
            => ACCEPTED #6 hold 6 of 2 (994/6 v2)
            => TRADE 1 #6 buys 1@6 of #3 fees 0,0 refund 0 leaves 0,1 buyer (994/0 v3)(101/0 v2) seller (98/1 v3)(1006/0 v2) revenue (-)(-)
            => TRIGGERED #1 by 6
            => TRADE 2 #1 buys 1@6 of #3 fees 0,0 refund 1 leaves 2,0 buyer (973/21 v4)(99/2 v4) seller (98/0 v4)(1012/0 v3) revenue (-)(-)
            => PREVENTED #1 with #4 takes -,1
            => EXPIRED #4 SELF_TRADE leaves 1 release 1 (100/1 v5)
            => TRIGGERED #2 by 6
            => EXPIRED #2 BUDGET_SPENT leaves 1 release 7 (980/14 v5)
            """);
    }

    @Test
    void shouldTriggerByTheTradesOfTriggeredOrders()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            place 9 s0 SELL LIMIT 1@1
            => ACCEPTED #1 hold 1 of 1 (99/1 v2)
            place 8 b0 BUY LIMIT 1@1
            => ACCEPTED #2 hold 1 of 2 (999/1 v2)
            => TRADE 1 #2 buys 1@1 of #1 fees 0,0 refund 0 leaves 0,0 buyer (999/0 v3)(101/0 v2) seller (99/0 v3)(1001/0 v2) revenue (-)(-)
            place 7 c2 BUY STOP_LOSS_LIMIT 1@3 stop:2
            => ACCEPTED #3 hold 3 of 2 (997/3 v2)
            place 7 c3 BUY STOP_LOSS_LIMIT 1@4 stop:3
            => ACCEPTED #4 hold 4 of 2 (993/7 v3)
            place 7 c4 BUY STOP_LOSS_LIMIT 1@5 stop:4
            => ACCEPTED #5 hold 5 of 2 (988/12 v4)
            place 9 s2 SELL LIMIT 1@2
            => ACCEPTED #6 hold 1 of 1 (98/1 v4)
            place 9 s3 SELL LIMIT 1@3
            => ACCEPTED #7 hold 1 of 1 (97/2 v5)
            place 9 s4 SELL LIMIT 1@4
            => ACCEPTED #8 hold 1 of 1 (96/3 v6)
            place 9 s5 SELL LIMIT 1@5
            => ACCEPTED #9 hold 1 of 1 (95/4 v7)
            place 8 b1 BUY LIMIT 1@2
            => ACCEPTED #10 hold 2 of 2 (997/2 v4)
            => TRADE 2 #10 buys 1@2 of #6 fees 0,0 refund 0 leaves 0,0 buyer (997/0 v5)(102/0 v3) seller (95/3 v8)(1003/0 v3) revenue (-)(-)
            => TRIGGERED #3 by 2
            => TRADE 3 #3 buys 1@3 of #7 fees 0,0 refund 0 leaves 0,0 buyer (988/9 v5)(101/0 v2) seller (95/2 v9)(1006/0 v4) revenue (-)(-)
            => TRIGGERED #4 by 3
            => TRADE 4 #4 buys 1@4 of #8 fees 0,0 refund 0 leaves 0,0 buyer (988/5 v6)(102/0 v3) seller (95/1 v10)(1010/0 v5) revenue (-)(-)
            => TRIGGERED #5 by 4
            => TRADE 5 #5 buys 1@5 of #9 fees 0,0 refund 0 leaves 0,0 buyer (988/0 v7)(103/0 v4) seller (95/0 v11)(1015/0 v6) revenue (-)(-)
            """);
    }

    @Test
    void shouldCountWaitingOrdersAsOpen()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            place 7 c1 BUY STOP_LOSS 1 stop:2
            => ACCEPTED #1 hold 3 of 2 (997/3 v2)
            place 7 c2 BUY STOP_LOSS 1 stop:3
            => ACCEPTED #2 hold 4 of 2 (993/7 v3)
            place 7 c3 SELL STOP_LOSS 1 stop:4
            => ACCEPTED #3 hold 1 of 1 (99/1 v2)
            place 7 c4 SELL TAKE_PROFIT 1 stop:4
            => ACCEPTED #4 hold 1 of 1 (98/2 v3)
            place 7 c5 BUY LIMIT 1@1
            => REJECTED TOO_MANY_OPEN_ORDERS
            place 7 c5 BUY STOP_LOSS 1 stop:2
            => REJECTED TOO_MANY_OPEN_ORDERS
            """);
    }
}
