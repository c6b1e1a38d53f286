package io.lockstep.core.scenario;

import org.junit.jupiter.api.Test;

/** Amendments of untriggered stops and of a list's orders. */
class ContingentAmendScenarioTest
{
    @Test
    void shouldAmendAnUntriggeredStop()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            place 7 a BUY STOP_LOSS_LIMIT 10@7 stop:6
            => ACCEPTED #1 hold 70 of 2 (930/70 v2)
            amend 7 a 4 as b
            => RENAMED #1 from a to b
            => REDUCED #1 USER_REQUEST by 6 leaves 4 release 42 (972/28 v3)
            amend 7 a 4 as b
            => DUPLICATE #1 PENDING_TRIGGER cum 0 for 0
            place 7 c BUY STOP_LOSS 10 stop:7
            => ACCEPTED #2 hold 74 of 2 (898/102 v4)
            amend 7 c 3
            => REDUCED #2 USER_REQUEST by 7 leaves 3 release 49 (947/53 v5)
            query 7 c
            => STATUS #2 PENDING_TRIGGER cum 0 for 0
            place 7 q BUY STOP_LOSS quote:50 stop:7
            => ACCEPTED #3 hold 50 of 2 (897/103 v6)
            amend 7 q 1
            => REJECTED INVALID_COMBINATION
            """);
    }

    @Test
    void shouldReduceBothOrdersOfAPair()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            oco 7 l SELL 10 p LIMIT_MAKER @12 s STOP_LOSS_LIMIT @9 stop:8
            => LIST #1 OCO l
            => ACCEPTED #1 hold 10 of 1 (90/10 v2)
            => ACCEPTED #2 hold 0 of 1 (90/10 v2)
            amend 7 p 6
            => REDUCED #2 USER_REQUEST by 4 leaves 6 release 0 (-)
            => REDUCED #1 USER_REQUEST by 4 leaves 6 release 4 (94/6 v3)
            amend 7 s 4
            => REDUCED #1 USER_REQUEST by 2 leaves 4 release 2 (96/4 v4)
            => REDUCED #2 USER_REQUEST by 2 leaves 4 release 0 (-)
            place 8 t1 SELL LIMIT 1@8
            => ACCEPTED #3 hold 1 of 1 (99/1 v2)
            place 9 t1 BUY LIMIT 1@8
            => ACCEPTED #4 hold 8 of 2 (992/8 v2)
            => TRADE 1 #4 buys 1@8 of #3 fees 0,0 refund 0 leaves 0,0 \
            buyer (992/0 v3)(101/0 v2) seller (99/0 v3)(1008/0 v2) revenue (-)(-)
            => EXPIRED #1 ORDER_LIST leaves 4 release 4 (100/0 v5)
            => HOLD_RAISED #2 by 4 of 1 (96/4 v6)
            => TRIGGERED #2 by 8
            """);
    }

    @Test
    void shouldAmendWorkingAndPendingOrdersSeparately()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            otoco 7 l w BUY LIMIT 5@10 then p SELL LIMIT_MAKER 5@12 or s SELL STOP_LOSS 5 stop:8
            => LIST #1 OTOCO l
            => ACCEPTED #1 hold 50 of 2 (950/50 v2)
            => PENDING #2
            => PENDING #3
            amend 7 w 4
            => REDUCED #1 USER_REQUEST by 1 leaves 4 release 10 (960/40 v3)
            amend 7 s 3
            => REDUCED #2 USER_REQUEST by 2 leaves 3 release 0 (-)
            => REDUCED #3 USER_REQUEST by 2 leaves 3 release 0 (-)
            place 8 s SELL LIMIT 4@10
            => ACCEPTED #4 hold 4 of 1 (96/4 v2)
            => TRADE 1 #1 buys 4@10 of #4 fees 0,0 refund 0 leaves 0,0 \
            buyer (960/0 v4)(104/0 v2) seller (96/0 v3)(1040/0 v2) revenue (-)(-)
            => ACCEPTED #2 hold 3 of 1 (101/3 v3)
            => ACCEPTED #3 hold 0 of 1 (101/3 v3)
            """);
    }
}
