package io.lockstep.core.scenario;

import org.junit.jupiter.api.Test;

/** The rules for stops that feature level 6 changed, each beside the rule of level 5. */
class StopRulesScenarioTest
{
    @Test
    void shouldTriggerByATradeInTheMiddleOfASweep()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            place 8 t1 SELL LIMIT 1@100
            => ACCEPTED #1 hold 1 of 1 (99/1 v2)
            place 9 t1 BUY LIMIT 1@100
            => ACCEPTED #2 hold 100 of 2 (900/100 v2)
            => TRADE 1 #2 buys 1@100 of #1 fees 0,0 refund 0 leaves 0,0 \
            buyer (900/0 v3)(101/0 v2) seller (99/0 v3)(1100/0 v2) revenue (-)(-)
            place 7 c SELL STOP_LOSS 1 stop:95
            => ACCEPTED #3 hold 1 of 1 (99/1 v2)
            place 9 b BUY LIMIT 1@80
            => ACCEPTED #4 hold 80 of 2 (820/80 v4)
            place 8 s1 SELL LIMIT 1@90
            => ACCEPTED #5 hold 1 of 1 (98/1 v4)
            place 8 s2 SELL LIMIT 5@98
            => ACCEPTED #6 hold 5 of 1 (93/6 v5)
            place 9 b1 BUY MARKET 2
            => ACCEPTED #7 hold 188 of 2 (632/268 v5)
            => TRADE 2 #7 buys 1@90 of #5 fees 0,0 refund 0 leaves 1,0 \
            buyer (632/178 v6)(102/0 v3) seller (93/5 v6)(1190/0 v3) revenue (-)(-)
            => TRADE 3 #7 buys 1@98 of #6 fees 0,0 refund 0 leaves 0,4 \
            buyer (632/80 v7)(103/0 v4) seller (93/4 v7)(1288/0 v4) revenue (-)(-)
            => TRIGGERED #3 by 90
            => TRADE 4 #4 buys 1@80 of #3 fees 0,0 refund 0 leaves 0,0 \
            buyer (632/0 v8)(104/0 v5) seller (99/0 v3)(1080/0 v2) revenue (-)(-)
            """);
    }

    @Test
    void shouldSeeOnlyTheLastTradeAtLevel5()
    {
        Scenario.atLevel(5).run(Scenario.FUNDS).run("""
            place 8 t1 SELL LIMIT 1@100
            => ACCEPTED #1 hold 1 of 1 (99/1 v2)
            place 9 t1 BUY LIMIT 1@100
            => ACCEPTED #2 hold 100 of 2 (900/100 v2)
            => TRADE 1 #2 buys 1@100 of #1 fees 0,0 refund 0 leaves 0,0 \
            buyer (900/0 v3)(101/0 v2) seller (99/0 v3)(1100/0 v2) revenue (-)(-)
            place 7 c SELL STOP_LOSS 1 stop:95
            => ACCEPTED #3 hold 1 of 1 (99/1 v2)
            place 9 b BUY LIMIT 1@80
            => ACCEPTED #4 hold 80 of 2 (820/80 v4)
            place 8 s1 SELL LIMIT 1@90
            => ACCEPTED #5 hold 1 of 1 (98/1 v4)
            place 8 s2 SELL LIMIT 5@98
            => ACCEPTED #6 hold 5 of 1 (93/6 v5)
            place 9 b1 BUY MARKET 2
            => ACCEPTED #7 hold 188 of 2 (632/268 v5)
            => TRADE 2 #7 buys 1@90 of #5 fees 0,0 refund 0 leaves 1,0 \
            buyer (632/178 v6)(102/0 v3) seller (93/5 v6)(1190/0 v3) revenue (-)(-)
            => TRADE 3 #7 buys 1@98 of #6 fees 0,0 refund 0 leaves 0,4 \
            buyer (632/80 v7)(103/0 v4) seller (93/4 v7)(1288/0 v4) revenue (-)(-)
            """);
    }

    @Test
    void shouldStartAndTriggerATrailingStopWithinOneSweep()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            place 8 t1 SELL LIMIT 1@20
            => ACCEPTED #1 hold 1 of 1 (99/1 v2)
            place 9 t1 BUY LIMIT 1@20
            => ACCEPTED #2 hold 20 of 2 (980/20 v2)
            => TRADE 1 #2 buys 1@20 of #1 fees 0,0 refund 0 leaves 0,0 \
            buyer (980/0 v3)(101/0 v2) seller (99/0 v3)(1020/0 v2) revenue (-)(-)
            # The first trade starts the trailing, and the second is more than a tenth above it.
            trail 1000 7 t BUY TAKE_PROFIT_LIMIT 1@5 stop:10
            => ACCEPTED #3 hold 5 of 2 (995/5 v2)
            => FOLLOWING #3 by 1000 from -
            place 8 s1 SELL LIMIT 1@10
            => ACCEPTED #4 hold 1 of 1 (98/1 v4)
            place 8 s2 SELL LIMIT 1@12
            => ACCEPTED #5 hold 1 of 1 (97/2 v5)
            place 9 b BUY MARKET 2
            => ACCEPTED #6 hold 22 of 2 (958/22 v4)
            => TRADE 2 #6 buys 1@10 of #4 fees 0,0 refund 0 leaves 1,0 \
            buyer (958/12 v5)(102/0 v3) seller (97/1 v6)(1030/0 v3) revenue (-)(-)
            => FOLLOWING #3 by 1000 from 10
            => TRADE 3 #6 buys 1@12 of #5 fees 0,0 refund 0 leaves 0,0 \
            buyer (958/0 v6)(103/0 v4) seller (97/0 v7)(1042/0 v4) revenue (-)(-)
            => TRIGGERED #3 by 12
            """);
    }

    @Test
    void shouldTriggerAReachedStopAlthoughTheCascadeMovesThePriceBack()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            place 8 t1 SELL LIMIT 1@10
            => ACCEPTED #1 hold 1 of 1 (99/1 v2)
            place 9 t1 BUY LIMIT 1@10
            => ACCEPTED #2 hold 10 of 2 (990/10 v2)
            => TRADE 1 #2 buys 1@10 of #1 fees 0,0 refund 0 leaves 0,0 \
            buyer (990/0 v3)(101/0 v2) seller (99/0 v3)(1010/0 v2) revenue (-)(-)
            place 7 a SELL TAKE_PROFIT 1 stop:11
            => ACCEPTED #3 hold 1 of 1 (99/1 v2)
            place 7 b SELL TAKE_PROFIT_LIMIT 1@20 stop:12
            => ACCEPTED #4 hold 1 of 1 (98/2 v3)
            place 9 low BUY LIMIT 1@5
            => ACCEPTED #5 hold 5 of 2 (985/5 v4)
            place 8 s SELL LIMIT 1@12
            => ACCEPTED #6 hold 1 of 1 (98/1 v4)
            place 9 b BUY LIMIT 1@12
            => ACCEPTED #7 hold 12 of 2 (973/17 v5)
            => TRADE 2 #7 buys 1@12 of #6 fees 0,0 refund 0 leaves 0,0 \
            buyer (973/5 v6)(102/0 v3) seller (98/0 v5)(1022/0 v3) revenue (-)(-)
            => TRIGGERED #3 by 12
            => TRADE 3 #5 buys 1@5 of #3 fees 0,0 refund 0 leaves 0,0 \
            buyer (973/0 v7)(103/0 v4) seller (98/1 v4)(1005/0 v2) revenue (-)(-)
            => TRIGGERED #4 by 12
            """);
    }

    @Test
    void shouldHoldTheTrailingDistanceOfABuy()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            place 8 t1 SELL LIMIT 1@11
            => ACCEPTED #1 hold 1 of 1 (99/1 v2)
            place 9 t1 BUY LIMIT 1@11
            => ACCEPTED #2 hold 11 of 2 (989/11 v2)
            => TRADE 1 #2 buys 1@11 of #1 fees 0,0 refund 0 leaves 0,0 \
            buyer (989/0 v3)(101/0 v2) seller (99/0 v3)(1011/0 v2) revenue (-)(-)
            trail 2000 7 t BUY TAKE_PROFIT 10 stop:10
            => ACCEPTED #3 hold 126 of 2 (874/126 v2)
            => FOLLOWING #3 by 2000 from -
            place 8 t2 SELL LIMIT 1@10
            => ACCEPTED #4 hold 1 of 1 (98/1 v4)
            place 9 t2 BUY LIMIT 1@10
            => ACCEPTED #5 hold 10 of 2 (979/10 v4)
            => TRADE 2 #5 buys 1@10 of #4 fees 0,0 refund 0 leaves 0,0 \
            buyer (979/0 v5)(102/0 v3) seller (98/0 v5)(1021/0 v3) revenue (-)(-)
            => FOLLOWING #3 by 2000 from 10
            place 8 s SELL LIMIT 11@12
            => ACCEPTED #6 hold 11 of 1 (87/11 v6)
            place 9 b BUY LIMIT 1@12
            => ACCEPTED #7 hold 12 of 2 (967/12 v6)
            => TRADE 3 #7 buys 1@12 of #6 fees 0,0 refund 0 leaves 0,10 \
            buyer (967/0 v7)(103/0 v4) seller (87/10 v7)(1033/0 v4) revenue (-)(-)
            => TRIGGERED #3 by 12
            => TRADE 4 #3 buys 10@12 of #6 fees 0,0 refund 6 leaves 0,0 \
            buyer (880/0 v3)(110/0 v2) seller (87/0 v8)(1153/0 v5) revenue (-)(-)
            """);
    }

    @Test
    void shouldHoldOnlyTheStopPriceAtLevel5()
    {
        Scenario.atLevel(5).run(Scenario.FUNDS).run("""
            place 8 t1 SELL LIMIT 1@11
            => ACCEPTED #1 hold 1 of 1 (99/1 v2)
            place 9 t1 BUY LIMIT 1@11
            => ACCEPTED #2 hold 11 of 2 (989/11 v2)
            => TRADE 1 #2 buys 1@11 of #1 fees 0,0 refund 0 leaves 0,0 \
            buyer (989/0 v3)(101/0 v2) seller (99/0 v3)(1011/0 v2) revenue (-)(-)
            trail 2000 7 t BUY TAKE_PROFIT 10 stop:10
            => ACCEPTED #3 hold 105 of 2 (895/105 v2)
            => FOLLOWING #3 by 2000 from -
            place 8 t2 SELL LIMIT 1@10
            => ACCEPTED #4 hold 1 of 1 (98/1 v4)
            place 9 t2 BUY LIMIT 1@10
            => ACCEPTED #5 hold 10 of 2 (979/10 v4)
            => TRADE 2 #5 buys 1@10 of #4 fees 0,0 refund 0 leaves 0,0 \
            buyer (979/0 v5)(102/0 v3) seller (98/0 v5)(1021/0 v3) revenue (-)(-)
            => FOLLOWING #3 by 2000 from 10
            place 8 s SELL LIMIT 11@12
            => ACCEPTED #6 hold 11 of 1 (87/11 v6)
            place 9 b BUY LIMIT 1@12
            => ACCEPTED #7 hold 12 of 2 (967/12 v6)
            => TRADE 3 #7 buys 1@12 of #6 fees 0,0 refund 0 leaves 0,10 \
            buyer (967/0 v7)(103/0 v4) seller (87/10 v7)(1033/0 v4) revenue (-)(-)
            => TRIGGERED #3 by 12
            => TRADE 4 #3 buys 8@12 of #6 fees 0,0 refund 0 leaves 2,2 \
            buyer (895/9 v3)(108/0 v2) seller (87/2 v8)(1129/0 v5) revenue (-)(-)
            => EXPIRED #3 BUDGET_SPENT leaves 2 release 9 (904/0 v4)
            """);
    }

    @Test
    void shouldHoldTheTrailingDistanceAboveTheLastPriceWithoutAStopPrice()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            place 8 t1 SELL LIMIT 1@10
            => ACCEPTED #1 hold 1 of 1 (99/1 v2)
            place 9 t1 BUY LIMIT 1@10
            => ACCEPTED #2 hold 10 of 2 (990/10 v2)
            => TRADE 1 #2 buys 1@10 of #1 fees 0,0 refund 0 leaves 0,0 \
            buyer (990/0 v3)(101/0 v2) seller (99/0 v3)(1010/0 v2) revenue (-)(-)
            trail 2000 7 t BUY TAKE_PROFIT 10
            => ACCEPTED #3 hold 126 of 2 (874/126 v2)
            => FOLLOWING #3 by 2000 from 10
            """);
    }

    @Test
    void shouldKeepTheLastPriceBetweenThePricesOfAPair()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            place 8 t1 SELL LIMIT 1@10
            => ACCEPTED #1 hold 1 of 1 (99/1 v2)
            place 9 t1 BUY LIMIT 1@10
            => ACCEPTED #2 hold 10 of 2 (990/10 v2)
            => TRADE 1 #2 buys 1@10 of #1 fees 0,0 refund 0 leaves 0,0 \
            buyer (990/0 v3)(101/0 v2) seller (99/0 v3)(1010/0 v2) revenue (-)(-)
            oco 7 l SELL 1 p LIMIT_MAKER @9 s STOP_LOSS stop:8
            => REJECTED INVALID_COMBINATION
            oco 7 l SELL 1 p LIMIT_MAKER @10 s STOP_LOSS stop:8
            => REJECTED INVALID_COMBINATION
            oco 7 l BUY 1 p LIMIT_MAKER @10 s STOP_LOSS stop:12
            => REJECTED INVALID_COMBINATION
            oco 7 l SELL 1 p LIMIT_MAKER @11 s STOP_LOSS stop:8
            => LIST #3 OCO l
            => ACCEPTED #3 hold 1 of 1 (99/1 v2)
            => ACCEPTED #4 hold 0 of 1 (99/1 v2)
            """);
    }

    @Test
    void shouldShowASliceOfATriggeredStop()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            place 7 c SELL TAKE_PROFIT_LIMIT/IOC 5@12 stop:10 show:2
            => REJECTED INVALID_COMBINATION
            place 7 c SELL TAKE_PROFIT_LIMIT 5@12 stop:10 show:2
            => ACCEPTED #1 hold 5 of 1 (95/5 v2)
            place 8 t1 SELL LIMIT 1@10
            => ACCEPTED #2 hold 1 of 1 (99/1 v2)
            place 9 t1 BUY LIMIT 1@10
            => ACCEPTED #3 hold 10 of 2 (990/10 v2)
            => TRADE 1 #3 buys 1@10 of #2 fees 0,0 refund 0 leaves 0,0 \
            buyer (990/0 v3)(101/0 v2) seller (99/0 v3)(1010/0 v2) revenue (-)(-)
            => TRIGGERED #1 by 10
            place 9 b BUY LIMIT 3@12
            => ACCEPTED #4 hold 36 of 2 (954/36 v4)
            => TRADE 2 #4 buys 2@12 of #1 fees 0,0 refund 0 leaves 1,3 \
            buyer (954/12 v5)(103/0 v3) seller (95/3 v3)(1024/0 v2) revenue (-)(-)
            => TRADE 3 #4 buys 1@12 of #1 fees 0,0 refund 0 leaves 0,2 \
            buyer (954/0 v6)(104/0 v4) seller (95/2 v4)(1036/0 v3) revenue (-)(-)
            """);
    }

    @Test
    void shouldKeepTheOtherRulesOfLevel5()
    {
        Scenario.atLevel(5).run(Scenario.FUNDS).run("""
            place 8 t1 SELL LIMIT 1@10
            => ACCEPTED #1 hold 1 of 1 (99/1 v2)
            place 9 t1 BUY LIMIT 1@10
            => ACCEPTED #2 hold 10 of 2 (990/10 v2)
            => TRADE 1 #2 buys 1@10 of #1 fees 0,0 refund 0 leaves 0,0 \
            buyer (990/0 v3)(101/0 v2) seller (99/0 v3)(1010/0 v2) revenue (-)(-)
            oco 7 l SELL 2 p LIMIT_MAKER @9 s STOP_LOSS stop:8
            => LIST #3 OCO l
            => ACCEPTED #3 hold 2 of 1 (98/2 v2)
            => ACCEPTED #4 hold 0 of 1 (98/2 v2)
            amend 7 p 1
            => REJECTED INVALID_COMBINATION
            place 7 c SELL STOP_LOSS_LIMIT 5@8 stop:8 show:2
            => REJECTED INVALID_COMBINATION
            opo 7 m w BUY LIMIT 1@5 then q SELL LIMIT all@12
            => REJECTED INVALID_ENUM_VALUE
            place 7 own BUY LIMIT 1@9
            => ACCEPTED #5 hold 9 of 2 (991/9 v2)
            => EXPIRED #5 SELF_TRADE leaves 1 release 9 (1000/0 v3)
            """);
    }
}
