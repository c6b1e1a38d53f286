package io.lockstep.core.scenario;

import org.junit.jupiter.api.Test;

class DecrementScenarioTest
{
    @Test
    void shouldTakeTheSameOffBothAndGoOn()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            place 7 s1 SELL LIMIT 2@5
            => ACCEPTED #1 hold 2 of 1 (98/2 v2)
            place 8 s1 SELL LIMIT 2@5
            => ACCEPTED #2 hold 2 of 1 (98/2 v2)
            place 7 b1 BUY LIMIT/GTC/DECREMENT 5@6
            => ACCEPTED #3 hold 30 of 2 (970/30 v2)
            => PREVENTED #3 with #1 takes 2,2
            => EXPIRED #1 SELF_TRADE leaves 2 release 2 (100/0 v3)
            => REDUCED #3 SELF_TRADE by 2 leaves 3 release 12 (982/18 v3)
            => TRADE 1 #3 buys 2@5 of #2 fees 0,0 refund 2 leaves 1,0 buyer (984/6 v4)(102/0 v4) seller (98/0 v3)(1010/0 v2) revenue (-)(-)
            query 7 b1
            => STATUS #3 PARTIALLY_FILLED cum 2 for 10
            """);
    }

    @Test
    void shouldEndTheIncomingOrderWhenTheRestingOneIsLarger()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            place 7 s1 SELL LIMIT 5@5
            => ACCEPTED #1 hold 5 of 1 (95/5 v2)
            place 7 b1 BUY LIMIT/GTD/DECREMENT 3@5 until:10
            => ACCEPTED #2 hold 15 of 2 (985/15 v2)
            => PREVENTED #2 with #1 takes 3,3
            => REDUCED #1 SELF_TRADE by 3 leaves 2 release 3 (98/2 v3)
            => EXPIRED #2 SELF_TRADE leaves 3 release 15 (1000/0 v3)
            query 7 s1
            => STATUS #1 NEW cum 0 for 0
            place 8 b1 BUY LIMIT 2@5
            => ACCEPTED #3 hold 10 of 2 (990/10 v2)
            => TRADE 1 #3 buys 2@5 of #1 fees 0,0 refund 0 leaves 0,0 buyer (990/0 v3)(102/0 v2) seller (98/0 v4)(1010/0 v4) revenue (-)(-)
            """);
    }

    @Test
    void shouldEndBothWhenTheyAreEqual()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            place 7 s1 SELL LIMIT 3@5
            => ACCEPTED #1 hold 3 of 1 (97/3 v2)
            place 7 b1 BUY LIMIT/IOC/DECREMENT 3@5
            => ACCEPTED #2 hold 15 of 2 (985/15 v2)
            => PREVENTED #2 with #1 takes 3,3
            => EXPIRED #1 SELF_TRADE leaves 3 release 3 (100/0 v3)
            => EXPIRED #2 SELF_TRADE leaves 3 release 15 (1000/0 v3)
            """);
    }

    @Test
    void shouldKeepWhatWasFilled()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            place 7 b1 BUY LIMIT 4@4
            => ACCEPTED #1 hold 16 of 2 (984/16 v2)
            place 9 s1 SELL LIMIT 1@4
            => ACCEPTED #2 hold 1 of 1 (99/1 v2)
            => TRADE 1 #1 buys 1@4 of #2 fees 0,0 refund 0 leaves 3,0 buyer (984/12 v3)(101/0 v2) seller (99/0 v3)(1004/0 v2) revenue (-)(-)
            place 7 s1 SELL LIMIT/GTC/DECREMENT 2@4
            => ACCEPTED #3 hold 2 of 1 (99/2 v3)
            => PREVENTED #3 with #1 takes 2,2
            => REDUCED #1 SELF_TRADE by 2 leaves 1 release 8 (992/4 v4)
            => EXPIRED #3 SELF_TRADE leaves 2 release 2 (101/0 v4)
            query 7 b1
            => STATUS #1 PARTIALLY_FILLED cum 1 for 4
            query 7 s1
            => STATUS #3 EXPIRED cum 0 for 0
            # Its quantity is three now, one of it filled.
            amend 7 b1 3
            => REJECTED AMEND_NOT_SMALLER
            amend 7 b1 1
            => REJECTED AMEND_NOT_SMALLER
            place 7 s2 SELL LIMIT/GTC/DECREMENT 2@4
            => ACCEPTED #4 hold 2 of 1 (99/2 v5)
            => PREVENTED #4 with #1 takes 1,1
            => EXPIRED #1 SELF_TRADE leaves 1 release 4 (996/0 v5)
            => REDUCED #4 SELF_TRADE by 1 leaves 1 release 1 (100/1 v6)
            query 7 b1
            => STATUS #1 EXPIRED cum 1 for 4
            query 7 s2
            => STATUS #4 NEW cum 0 for 0
            """);
    }

    @Test
    void shouldTakeOnlyWhatAnIcebergShows()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            place 7 s1 SELL LIMIT 5@5 show:2
            => ACCEPTED #1 hold 5 of 1 (95/5 v2)
            place 8 s1 SELL LIMIT 1@5
            => ACCEPTED #2 hold 1 of 1 (99/1 v2)
            # Two of the shown part, which then queues behind; one traded; one more of the next part.
            place 7 b1 BUY LIMIT/GTC/DECREMENT 4@5
            => ACCEPTED #3 hold 20 of 2 (980/20 v2)
            => PREVENTED #3 with #1 takes 2,2
            => REDUCED #1 SELF_TRADE by 2 leaves 3 release 2 (97/3 v3)
            => REDUCED #3 SELF_TRADE by 2 leaves 2 release 10 (990/10 v3)
            => TRADE 1 #3 buys 1@5 of #2 fees 0,0 refund 0 leaves 1,0 buyer (990/5 v4)(98/3 v4) seller (99/0 v3)(1005/0 v2) revenue (-)(-)
            => PREVENTED #3 with #1 takes 1,1
            => REDUCED #1 SELF_TRADE by 1 leaves 2 release 1 (99/2 v5)
            => EXPIRED #3 SELF_TRADE leaves 1 release 5 (995/0 v5)
            place 9 b1 BUY LIMIT 2@5
            => ACCEPTED #4 hold 10 of 2 (990/10 v2)
            => TRADE 2 #4 buys 1@5 of #1 fees 0,0 refund 0 leaves 1,1 buyer (990/5 v3)(101/0 v2) seller (99/1 v6)(1000/0 v6) revenue (-)(-)
            => TRADE 3 #4 buys 1@5 of #1 fees 0,0 refund 0 leaves 0,0 buyer (990/0 v4)(102/0 v3) seller (99/0 v7)(1005/0 v7) revenue (-)(-)
            """);
    }

    @Test
    void shouldAllowDecrementWhereItMeansSomething()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            place 7 b1 BUY LIMIT/FOK/DECREMENT 1@5
            => REJECTED INVALID_COMBINATION
            place 7 b1 BUY MARKET/IOC/DECREMENT 1
            => REJECTED INVALID_COMBINATION
            place 7 b1 BUY STOP_LOSS/GTC/DECREMENT 1 stop:5
            => REJECTED INVALID_COMBINATION
            place 7 b1 BUY TAKE_PROFIT_LIMIT/GTC/DECREMENT 1@5 stop:5
            => REJECTED INVALID_COMBINATION
            place 7 b1 BUY LIMIT_MAKER/GTC/DECREMENT 1@5
            => ACCEPTED #1 hold 5 of 2 (995/5 v2)
            """);
    }
}
