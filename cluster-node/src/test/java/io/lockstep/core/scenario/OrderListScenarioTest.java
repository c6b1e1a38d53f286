package io.lockstep.core.scenario;

import org.junit.jupiter.api.Test;

class OrderListScenarioTest
{
    @Test
    void shouldHoldOnceAndCancelTheStopWhenTheLimitIsFilled()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            # The account has 100. Two orders of 60 would not fit, but they share one hold.
            oco 7 l1 SELL 60 p1 LIMIT_MAKER @12 s1 STOP_LOSS_LIMIT @7 stop:8
            => LIST #1 OCO l1
            => ACCEPTED #1 hold 60 of 1 (40/60 v2)
            => ACCEPTED #2 hold 0 of 1 (40/60 v2)
            query 7 s1
            => STATUS #2 PENDING_TRIGGER cum 0 for 0
            # A part is enough.
            place 8 b1 BUY LIMIT 10@12
            => ACCEPTED #3 hold 120 of 2 (880/120 v2)
            => TRADE 1 #3 buys 10@12 of #1 fees 0,0 refund 0 leaves 0,50 buyer (880/0 v3)(110/0 v2) seller (40/50 v3)(1120/0 v2) revenue (-)(-)
            => EXPIRED #2 ORDER_LIST leaves 60 release 0 (-)
            # What is left is an order like any other.
            move 7 p1 13
            => MOVED #1 to 50@13 hold 50 of 1 (-)
            amend 7 p1 50
            => REDUCED #1 USER_REQUEST by 10 leaves 40 release 10 (50/40 v4)
            cancel-list 7 l1
            => CANCELED #1 USER_REQUEST leaves 40 release 40 (90/0 v5)
            """);
    }

    @Test
    void shouldCancelTheLimitAndTakeItsHoldWhenTheStopIsTriggered()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            place 8 b1 BUY LIMIT 1@8
            => ACCEPTED #1 hold 8 of 2 (992/8 v2)
            place 8 b2 BUY LIMIT 5@7
            => ACCEPTED #2 hold 35 of 2 (957/43 v3)
            oco 7 l1 SELL 5 p1 LIMIT_MAKER @12 s1 STOP_LOSS_LIMIT @7 stop:8
            => LIST #3 OCO l1
            => ACCEPTED #3 hold 5 of 1 (95/5 v2)
            => ACCEPTED #4 hold 0 of 1 (95/5 v2)
            place 9 s1 SELL LIMIT 1@8
            => ACCEPTED #5 hold 1 of 1 (99/1 v2)
            => TRADE 1 #1 buys 1@8 of #5 fees 0,0 refund 0 leaves 0,0 buyer (957/35 v4)(101/0 v2) seller (99/0 v3)(1008/0 v2) revenue (-)(-)
            => EXPIRED #3 ORDER_LIST leaves 5 release 5 (100/0 v3)
            => HOLD_RAISED #4 by 5 of 1 (95/5 v4)
            => TRIGGERED #4 by 8
            => TRADE 2 #2 buys 5@7 of #4 fees 0,0 refund 0 leaves 0,0 buyer (957/0 v5)(106/0 v3) seller (95/0 v5)(1035/0 v2) revenue (-)(-)
            """);
    }

    @Test
    void shouldHoldForABuyerWhatTheDearerOrderNeeds()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            # Ten at 8 cost 80, and ten at 12 cost 120.
            oco 7 l1 BUY 10 p1 LIMIT_MAKER @8 s1 STOP_LOSS_LIMIT @12 stop:11
            => LIST #1 OCO l1
            => ACCEPTED #1 hold 80 of 2 (920/80 v2)
            => ACCEPTED #2 hold 40 of 2 (880/120 v3)
            # Three at 20 and a twentieth are 63.
            oco 7 l2 BUY 3 p2 TAKE_PROFIT_LIMIT @30 stop:5 s2 STOP_LOSS stop:20
            => LIST #3 OCO l2
            => ACCEPTED #3 hold 90 of 2 (790/210 v4)
            => ACCEPTED #4 hold 0 of 2 (790/210 v4)
            place 8 s1 SELL LIMIT 20@11
            => ACCEPTED #5 hold 20 of 1 (80/20 v2)
            place 9 b1 BUY LIMIT 1@11
            => ACCEPTED #6 hold 11 of 2 (989/11 v2)
            => TRADE 1 #6 buys 1@11 of #5 fees 0,0 refund 0 leaves 0,19 buyer (989/0 v3)(101/0 v2) seller (80/19 v3)(1011/0 v2) revenue (-)(-)
            => EXPIRED #1 ORDER_LIST leaves 10 release 80 (870/130 v5)
            => HOLD_RAISED #2 by 80 of 2 (790/210 v6)
            => TRIGGERED #2 by 11
            => TRADE 2 #2 buys 10@11 of #5 fees 0,0 refund 10 leaves 0,9 buyer (800/90 v7)(110/0 v2) seller (80/9 v4)(1121/0 v3) revenue (-)(-)
            cancel 7 s2
            => CANCELED #4 USER_REQUEST leaves 3 release 0 (-)
            => CANCELED #3 ORDER_LIST leaves 3 release 90 (890/0 v8)
            """);
    }

    @Test
    void shouldEndTogetherHoweverOneEnds()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            oco 7 l1 SELL 5 p1 LIMIT_MAKER @12 s1 STOP_LOSS stop:8
            => LIST #1 OCO l1
            => ACCEPTED #1 hold 5 of 1 (95/5 v2)
            => ACCEPTED #2 hold 0 of 1 (95/5 v2)
            amend 7 p1 4
            => REDUCED #2 USER_REQUEST by 1 leaves 4 release 0 (-)
            => REDUCED #1 USER_REQUEST by 1 leaves 4 release 1 (96/4 v3)
            move 7 p1 13
            => REJECTED INVALID_COMBINATION
            replace 7 p1 p2 LIMIT 4@13
            => REJECTED INVALID_COMBINATION
            cancel-list 7 #1
            => CANCELED #1 USER_REQUEST leaves 4 release 4 (100/0 v4)
            => CANCELED #2 ORDER_LIST leaves 4 release 0 (-)
            cancel-list 7 #1
            => DUPLICATE #1 CANCELED cum 0 for 0
            cancel-list 7 l1
            => REJECTED UNKNOWN_ORDER
            place 7 x SELL LIMIT 1@20
            => ACCEPTED #3 hold 1 of 1 (99/1 v5)
            oco 7 l2 SELL 5 p2 LIMIT_MAKER @12 s2 STOP_LOSS stop:8
            => LIST #4 OCO l2
            => ACCEPTED #4 hold 5 of 1 (94/6 v6)
            => ACCEPTED #5 hold 0 of 1 (94/6 v6)
            place 7 y SELL LIMIT 1@20
            => ACCEPTED #6 hold 1 of 1 (93/7 v7)
            mass-cancel 7 * *
            => CANCELED #3 MASS_CANCEL leaves 1 release 1 (94/6 v8)
            => CANCELED #4 MASS_CANCEL leaves 5 release 5 (99/1 v9)
            => CANCELED #5 ORDER_LIST leaves 5 release 0 (-)
            => CANCELED #6 MASS_CANCEL leaves 1 release 1 (100/0 v10)
            => AFFECTED 4
            # The buyer meets itself. Its resting order ends, and so does the stop.
            oco 7 l3 SELL 5 p3 LIMIT_MAKER @12 s3 STOP_LOSS stop:8
            => LIST #7 OCO l3
            => ACCEPTED #7 hold 5 of 1 (95/5 v11)
            => ACCEPTED #8 hold 0 of 1 (95/5 v11)
            place 7 b1 BUY LIMIT/GTC/DECREMENT 2@12
            => ACCEPTED #9 hold 24 of 2 (976/24 v2)
            => PREVENTED #9 with #7 takes 2,2
            => REDUCED #7 SELF_TRADE by 2 leaves 3 release 2 (97/3 v12)
            => EXPIRED #8 ORDER_LIST leaves 5 release 0 (-)
            => EXPIRED #9 SELF_TRADE leaves 2 release 24 (1000/0 v3)
            status 1 DELISTED
            => STATUS_CHANGED 1 TRADING to DELISTED
            => CANCELED #7 INSTRUMENT_STATUS leaves 3 release 3 (100/0 v13)
            => AFFECTED 1
            """);
    }

    @Test
    void shouldCountOnceWhenSentTwice()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            oco 7 l1 SELL 5 p1 LIMIT_MAKER @12 s1 STOP_LOSS stop:8
            => LIST #1 OCO l1
            => ACCEPTED #1 hold 5 of 1 (95/5 v2)
            => ACCEPTED #2 hold 0 of 1 (95/5 v2)
            oco 7 l1 SELL 5 p1 LIMIT_MAKER @12 s1 STOP_LOSS stop:8
            => DUPLICATE #1 NEW cum 0 for 0
            => DUPLICATE #2 PENDING_TRIGGER cum 0 for 0
            oco 7 l1 SELL 5 p1 LIMIT_MAKER @12 s1 STOP_LOSS stop:7
            => REJECTED DUPLICATE_CLIENT_ORDER_ID
            # The id of an open list is taken. Two orders must not have one id.
            oco 7 l1 SELL 5 p2 LIMIT_MAKER @12 s2 STOP_LOSS stop:8
            => REJECTED DUPLICATE_CLIENT_ORDER_ID
            oco 7 l2 SELL 5 p2 LIMIT_MAKER @12 p2 STOP_LOSS stop:8
            => REJECTED DUPLICATE_CLIENT_ORDER_ID
            place 7 s1 SELL STOP_LOSS 5 stop:8
            => REJECTED DUPLICATE_CLIENT_ORDER_ID
            """);
    }

    @Test
    void shouldRefuseWhatIsNoPairAroundThePrice()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            oco 7 l1 SELL 5 p1 LIMIT @12 s1 STOP_LOSS stop:8
            => REJECTED INVALID_COMBINATION
            oco 7 l1 SELL 5 s1 STOP_LOSS stop:8 p1 LIMIT_MAKER @12
            => REJECTED INVALID_COMBINATION
            oco 7 l1 SELL 5 p1 LIMIT_MAKER @8 s1 STOP_LOSS stop:8
            => REJECTED INVALID_COMBINATION
            oco 7 l1 BUY 5 p1 LIMIT_MAKER @8 s1 STOP_LOSS stop:8
            => REJECTED INVALID_COMBINATION
            oco 7 l1 SELL 101 p1 LIMIT_MAKER @12 s1 STOP_LOSS stop:8
            => REJECTED INSUFFICIENT_BALANCE
            # Four orders may be open, and a list counts as two.
            place 7 x SELL LIMIT 1@20
            => ACCEPTED #1 hold 1 of 1 (99/1 v2)
            place 7 y SELL LIMIT 1@20
            => ACCEPTED #2 hold 1 of 1 (98/2 v3)
            place 7 z SELL LIMIT 1@20
            => ACCEPTED #3 hold 1 of 1 (97/3 v4)
            oco 7 l1 SELL 5 p1 LIMIT_MAKER @12 s1 STOP_LOSS stop:8
            => REJECTED TOO_MANY_OPEN_ORDERS
            """);
    }
}
