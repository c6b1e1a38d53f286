package io.lockstep.core.scenario;

import org.junit.jupiter.api.Test;

/** Orders that take their price from the book. */
class PegScenarioTest
{
    @Test
    void shouldTakeOnlyThePeggedLevels()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            place 8 s1 SELL LIMIT 1@5
            => ACCEPTED #1 hold 1 of 1 (99/1 v2)
            place 8 s2 SELL LIMIT 1@7
            => ACCEPTED #2 hold 1 of 1 (98/2 v3)
            place 8 s3 SELL LIMIT 1@9
            => ACCEPTED #3 hold 1 of 1 (97/3 v4)
            place 7 a BUY LIMIT/IOC 3 market-peg:3
            => REJECTED NO_LIQUIDITY
            place 7 a BUY LIMIT/IOC 3 market-peg:1
            => OPTIONS #4 MARKET_PEG 1
            => ACCEPTED #4 hold 21 of 2 (979/21 v2)
            => TRADE 1 #4 buys 1@5 of #1 fees 0,0 refund 2 leaves 2,0 \
            buyer (981/14 v3)(101/0 v2) seller (97/2 v5)(1005/0 v2) revenue (-)(-)
            => TRADE 2 #4 buys 1@7 of #2 fees 0,0 refund 0 leaves 1,0 \
            buyer (981/7 v4)(102/0 v3) seller (97/1 v6)(1012/0 v3) revenue (-)(-)
            => EXPIRED #4 IOC_REMAINDER leaves 1 release 7 (988/0 v5)
            """);
    }

    @Test
    void shouldRejectAPegThatTheOrderCannotUse()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            place 7 a BUY LIMIT 1@5 primary-peg:0
            => REJECTED INVALID_COMBINATION
            place 7 a BUY LIMIT/IOC 1 primary-peg:0
            => REJECTED INVALID_COMBINATION
            place 7 a BUY LIMIT_MAKER 1 market-peg:0
            => REJECTED INVALID_COMBINATION
            place 7 a BUY MARKET 1 market-peg:0
            => REJECTED INVALID_COMBINATION
            place 7 a BUY STOP_LOSS 1 stop:5 market-peg:0
            => REJECTED INVALID_COMBINATION
            place 7 a BUY LIMIT 1 market-peg:101
            => REJECTED INVALID_COMBINATION
            """);
    }

    @Test
    void shouldPegAStopWhenItTriggers()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            place 7 a BUY STOP_LOSS_LIMIT 2 stop:10 market-peg:0
            => OPTIONS #1 MARKET_PEG 0
            => ACCEPTED #1 hold 21 of 2 (979/21 v2)
            place 7 b BUY STOP_LOSS_LIMIT 2 stop:10 primary-peg:0
            => OPTIONS #2 PRIMARY_PEG 0
            => ACCEPTED #2 hold 21 of 2 (958/42 v3)
            place 7 c BUY STOP_LOSS_LIMIT 80 stop:10 market-peg:0
            => OPTIONS #3 MARKET_PEG 0
            => ACCEPTED #3 hold 840 of 2 (118/882 v4)
            place 8 s SELL LIMIT 5@15
            => ACCEPTED #4 hold 5 of 1 (95/5 v2)
            place 8 t1 SELL LIMIT 1@10
            => ACCEPTED #5 hold 1 of 1 (94/6 v3)
            place 9 t1 BUY LIMIT 1@10
            => ACCEPTED #6 hold 10 of 2 (990/10 v2)
            => TRADE 1 #6 buys 1@10 of #5 fees 0,0 refund 0 leaves 0,0 \
            buyer (990/0 v3)(101/0 v2) seller (94/5 v4)(1010/0 v2) revenue (-)(-)
            => PEGGED #1 at 15
            => HOLD_RAISED #1 by 9 of 2 (109/891 v5)
            => TRIGGERED #1 by 10
            => TRADE 2 #1 buys 2@15 of #4 fees 0,0 refund 0 leaves 0,3 \
            buyer (109/861 v6)(102/0 v2) seller (94/3 v5)(1040/0 v3) revenue (-)(-)
            => TRIGGERED #2 by 10
            => EXPIRED #2 NO_LIQUIDITY leaves 2 release 21 (130/840 v7)
            => TRIGGERED #3 by 10
            => EXPIRED #3 INSUFFICIENT_BALANCE leaves 80 release 840 (970/0 v8)
            """);
    }

    @Test
    void shouldPegAPendingOrderWhenItIsPlaced()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            oto 7 l w BUY LIMIT 1@10 then p BUY LIMIT_MAKER 2 primary-peg:0
            => LIST #1 OTO l
            => ACCEPTED #1 hold 10 of 2 (990/10 v2)
            => OPTIONS #2 PRIMARY_PEG 0
            => PENDING #2
            place 9 b BUY LIMIT 1@8
            => ACCEPTED #3 hold 8 of 2 (992/8 v2)
            place 8 s SELL LIMIT 1@10
            => ACCEPTED #4 hold 1 of 1 (99/1 v2)
            => TRADE 1 #1 buys 1@10 of #4 fees 0,0 refund 0 leaves 0,0 \
            buyer (990/0 v3)(101/0 v2) seller (99/0 v3)(1010/0 v2) revenue (-)(-)
            => ACCEPTED #2 hold 16 of 2 (974/16 v4)
            """);
    }
}
