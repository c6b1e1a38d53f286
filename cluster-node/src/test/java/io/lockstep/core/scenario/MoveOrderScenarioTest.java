package io.lockstep.core.scenario;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A moved order keeps its id and loses its time priority. */
@Timeout(20)
class MoveOrderScenarioTest
{
    private static final String FUNDS = """
        deposit 7 asset 2 amount 100 id d1
        => DEPOSIT 7 asset 2 100 (100/0 v1)
        deposit 8 asset 1 amount 100 id d1
        => DEPOSIT 8 asset 1 100 (100/0 v1)
        """;

    @Test
    void shouldKeepItsIdsAndHoldWhatItNeeds()
    {
        Scenario.simple().run(FUNDS).run("""
            place 7 b1 BUY LIMIT 10@5
            => ACCEPTED #1 hold 50 of 2 (50/50 v2)
            move 7 b1 8
            => MOVED #1 to 10@8 hold 80 of 2 (20/80 v3)
            move 7 #1 3
            => MOVED #1 to 10@3 hold 30 of 2 (70/30 v4)
            # The price that it has: it keeps its place, as a command that comes again must not lose it twice.
            move 7 #1 3
            => DUPLICATE #1 NEW cum 0 for 0
            # Sent again, the order says how it stands.
            place 7 b1 BUY LIMIT 10@5
            => DUPLICATE #1 NEW cum 0 for 0
            # 100 is there with the old hold back, 110 is not.
            move 7 #1 11
            => REJECTED INSUFFICIENT_BALANCE
            move 7 #1 10
            => MOVED #1 to 10@10 hold 100 of 2 (0/100 v5)
            # What a seller holds does not depend on the price: no change of a balance.
            place 8 s1 SELL LIMIT 4@12
            => ACCEPTED #2 hold 4 of 1 (96/4 v2)
            move 8 s1 11
            => MOVED #2 to 4@11 hold 4 of 1 (-)
            cancel 8 s1
            => CANCELED #2 USER_REQUEST leaves 4 release 4 (100/0 v3)
            move 8 s1 12
            => REJECTED ORDER_ALREADY_CLOSED CANCELED
            move 7 s1 12
            => REJECTED UNKNOWN_ORDER
            """);
    }

    @Test
    void shouldLoseItsPlaceAndTradeAtOnce()
    {
        Scenario.simple().run(FUNDS).run("""
            place 7 b1 BUY LIMIT 2@5
            => ACCEPTED #1 hold 10 of 2 (90/10 v2)
            place 7 b2 BUY LIMIT 2@4
            => ACCEPTED #2 hold 8 of 2 (82/18 v3)
            move 7 b1 4
            => MOVED #1 to 2@4 hold 8 of 2 (84/16 v4)
            place 8 s1 SELL LIMIT 3@4
            => ACCEPTED #3 hold 3 of 1 (97/3 v2)
            => TRADE 1 #2 buys 2@4 of #3 fees 0,0 refund 0 leaves 0,1 buyer (84/8 v5)(2/0 v1) seller (97/1 v3)(8/0 v1) revenue (-)(-)
            => TRADE 2 #1 buys 1@4 of #3 fees 0,0 refund 0 leaves 1,0 buyer (84/4 v6)(3/0 v2) seller (97/0 v4)(12/0 v2) revenue (-)(-)
            place 8 s2 SELL LIMIT 3@7
            => ACCEPTED #4 hold 3 of 1 (94/3 v5)
            # It goes on with what is left, pays the maker's price and gets back what that leaves of its hold.
            move 7 b1 9
            => MOVED #1 to 1@9 hold 9 of 2 (79/9 v7)
            => TRADE 3 #1 buys 1@7 of #4 fees 0,0 refund 2 leaves 0,2 buyer (81/0 v8)(4/0 v3) seller (94/2 v6)(19/0 v3) revenue (-)(-)
            """);
    }

    @Test
    void shouldNotBeTakenBackByAnOlderRequest()
    {
        Scenario.simple().run(FUNDS).run("""
            place 7 b1 BUY LIMIT 2@5
            => ACCEPTED #1 hold 10 of 2 (90/10 v2)
            wait 10
            move 7 b1 6
            => MOVED #1 to 2@6 hold 12 of 2 (88/12 v3)
            move 7 b1 4 age 1
            => REJECTED STALE_REQUEST
            move 7 b1 4 age -61
            => REJECTED STALE_REQUEST
            # A request to stay counts too: what was asked for before it comes too late.
            wait 10
            move 7 b1 6
            => DUPLICATE #1 NEW cum 0 for 0
            move 7 b1 4 age 5
            => REJECTED STALE_REQUEST
            move 7 b1 4
            => MOVED #1 to 2@4 hold 8 of 2 (92/8 v4)
            """);
    }

    @Test
    void shouldStillBeWhatItIs()
    {
        Scenario.simple().run(FUNDS).run("""
            place 8 s1 SELL LIMIT 2@9
            => ACCEPTED #1 hold 2 of 1 (98/2 v2)
            place 7 m1 BUY LIMIT_MAKER 1@5
            => ACCEPTED #2 hold 5 of 2 (95/5 v2)
            move 7 m1 9
            => REJECTED WOULD_TAKE_LIQUIDITY
            move 7 m1 8
            => MOVED #2 to 1@8 hold 8 of 2 (92/8 v3)
            cancel 8 s1
            => CANCELED #1 USER_REQUEST leaves 2 release 2 (100/0 v3)
            # An iceberg arrives whole and shows a part again.
            place 8 i1 SELL LIMIT 6@9 show:2
            => ACCEPTED #3 hold 6 of 1 (94/6 v4)
            move 8 i1 8
            => MOVED #3 to 6@8 hold 6 of 1 (-)
            => TRADE 1 #2 buys 1@8 of #3 fees 0,0 refund 0 leaves 0,5 buyer (92/0 v4)(1/0 v1) seller (94/5 v5)(8/0 v1) revenue (-)(-)
            # One that waits for its stop price is in no book to be moved in.
            place 8 c1 SELL STOP_LOSS_LIMIT 1@4 stop:5
            => ACCEPTED #4 hold 1 of 1 (93/6 v6)
            move 8 c1 5
            => REJECTED INVALID_COMBINATION
            """);
    }

    @Test
    void shouldMoveWhereANewOrderWouldBeTaken()
    {
        Scenario.simple().run(FUNDS).run("""
            place 7 b1 BUY LIMIT 2@5
            => ACCEPTED #1 hold 10 of 2 (90/10 v2)
            place 7 m1 BUY LIMIT_MAKER 2@5
            => ACCEPTED #2 hold 10 of 2 (80/20 v3)
            status 1 POST_ONLY
            => STATUS_CHANGED 1 TRADING to POST_ONLY
            move 7 b1 6
            => REJECTED INSTRUMENT_NOT_TRADING
            move 7 m1 6
            => MOVED #2 to 2@6 hold 12 of 2 (78/22 v4)
            status 1 PRE_OPEN
            => STATUS_CHANGED 1 POST_ONLY to PRE_OPEN
            move 7 m1 5
            => REJECTED INSTRUMENT_NOT_TRADING
            place 8 s1 SELL LIMIT 1@6
            => ACCEPTED #3 hold 1 of 1 (99/1 v2)
            # Nothing trades while orders are collected.
            move 7 b1 6
            => MOVED #1 to 2@6 hold 12 of 2 (76/24 v5)
            status 1 HALT
            => STATUS_CHANGED 1 PRE_OPEN to HALT auction 1@6
            => TRADE 1 #2 buys 1@6 of #3 fees 0,0 refund 0 leaves 1,0 buyer (76/18 v6)(1/0 v1) seller (99/0 v3)(6/0 v1) revenue (-)(-) auction taker SELL
            move 7 b1 5
            => REJECTED INSTRUMENT_NOT_TRADING
            """);
    }
}
