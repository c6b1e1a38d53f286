package io.lockstep.core.scenario;

import org.junit.jupiter.api.Test;

/** The limit on the fills of one order. Each table starts with a limit of 2, and three asks of one lot. */
class FillLimitScenarioTest
{
    private static Scenario limited()
    {
        return Scenario.simple().run(Scenario.FUNDS).run("""
            fill-limit * 2
            => FILL_LIMIT * 2
            place 8 a SELL LIMIT 1@5
            => ACCEPTED #1 hold 1 of 1 (99/1 v2)
            place 8 b SELL LIMIT 1@5
            => ACCEPTED #2 hold 1 of 1 (98/2 v3)
            place 8 c SELL LIMIT 1@6
            => ACCEPTED #3 hold 1 of 1 (97/3 v4)
            """);
    }

    @Test
    void shouldExpireTheRestOfAnOrderThatStillCrosses()
    {
        limited().run("""
            place 7 a BUY LIMIT 3@6
            => ACCEPTED #4 hold 18 of 2 (982/18 v2)
            => TRADE 1 #4 buys 1@5 of #1 fees 0,0 refund 1 leaves 2,0 \
            buyer (983/12 v3)(101/0 v2) seller (97/2 v5)(1005/0 v2) revenue (-)(-)
            => TRADE 2 #4 buys 1@5 of #2 fees 0,0 refund 1 leaves 1,0 \
            buyer (984/6 v4)(102/0 v3) seller (97/1 v6)(1010/0 v3) revenue (-)(-)
            => EXPIRED #4 FILL_LIMIT leaves 1 release 6 (990/0 v5)
            """);
    }

    @Test
    void shouldRestAnOrderThatNoLongerCrosses()
    {
        limited().run("""
            place 7 a BUY LIMIT 3@5
            => ACCEPTED #4 hold 15 of 2 (985/15 v2)
            => TRADE 1 #4 buys 1@5 of #1 fees 0,0 refund 0 leaves 2,0 \
            buyer (985/10 v3)(101/0 v2) seller (97/2 v5)(1005/0 v2) revenue (-)(-)
            => TRADE 2 #4 buys 1@5 of #2 fees 0,0 refund 0 leaves 1,0 \
            buyer (985/5 v4)(102/0 v3) seller (97/1 v6)(1010/0 v3) revenue (-)(-)
            """);
    }

    @Test
    void shouldReleaseTheHoldOfAMarketOrder()
    {
        limited().run("""
            place 7 a BUY MARKET 3
            => ACCEPTED #4 hold 16 of 2 (984/16 v2)
            => TRADE 1 #4 buys 1@5 of #1 fees 0,0 refund 0 leaves 2,0 \
            buyer (984/11 v3)(101/0 v2) seller (97/2 v5)(1005/0 v2) revenue (-)(-)
            => TRADE 2 #4 buys 1@5 of #2 fees 0,0 refund 0 leaves 1,0 \
            buyer (984/6 v4)(102/0 v3) seller (97/1 v6)(1010/0 v3) revenue (-)(-)
            => EXPIRED #4 FILL_LIMIT leaves 1 release 6 (990/0 v5)
            """);
    }

    @Test
    void shouldLimitAMovedOrder()
    {
        limited().run("""
            place 7 a BUY LIMIT 3@4
            => ACCEPTED #4 hold 12 of 2 (988/12 v2)
            move 7 a 6
            => MOVED #4 to 3@6 hold 18 of 2 (982/18 v3)
            => TRADE 1 #4 buys 1@5 of #1 fees 0,0 refund 1 leaves 2,0 \
            buyer (983/12 v4)(101/0 v2) seller (97/2 v5)(1005/0 v2) revenue (-)(-)
            => TRADE 2 #4 buys 1@5 of #2 fees 0,0 refund 1 leaves 1,0 \
            buyer (984/6 v5)(102/0 v3) seller (97/1 v6)(1010/0 v3) revenue (-)(-)
            => EXPIRED #4 FILL_LIMIT leaves 1 release 6 (990/0 v6)
            """);
    }

    @Test
    void shouldKillAnOrderThatNeedsMoreFills()
    {
        limited().run("""
            place 7 a BUY LIMIT/FOK 3@6
            => ACCEPTED #4 hold 18 of 2 (982/18 v2)
            => EXPIRED #4 FOK_NOT_FILLABLE leaves 3 release 18 (1000/0 v3)
            """);
    }

    @Test
    void shouldCountEachSliceOfAnIceberg()
    {
        limited().run("""
            place 9 i SELL LIMIT 5@4 show:2
            => ACCEPTED #4 hold 5 of 1 (95/5 v2)
            place 7 a BUY LIMIT/FOK 5@4
            => ACCEPTED #5 hold 20 of 2 (980/20 v2)
            => EXPIRED #5 FOK_NOT_FILLABLE leaves 5 release 20 (1000/0 v3)
            place 7 b BUY LIMIT/FOK 4@4
            => ACCEPTED #6 hold 16 of 2 (984/16 v4)
            => TRADE 1 #6 buys 2@4 of #4 fees 0,0 refund 0 leaves 2,3 \
            buyer (984/8 v5)(102/0 v2) seller (95/3 v3)(1008/0 v2) revenue (-)(-)
            => TRADE 2 #6 buys 2@4 of #4 fees 0,0 refund 0 leaves 0,1 \
            buyer (984/0 v6)(104/0 v3) seller (95/1 v4)(1016/0 v3) revenue (-)(-)
            """);
    }

    @Test
    void shouldCountPreventedSelfTrades()
    {
        limited().run("""
            place 8 d BUY LIMIT/IOC/EXPIRE_MAKER 1@6
            => ACCEPTED #4 hold 6 of 2 (994/6 v2)
            => PREVENTED #4 with #1 takes -,1
            => EXPIRED #1 SELF_TRADE leaves 1 release 1 (98/2 v5)
            => PREVENTED #4 with #2 takes -,1
            => EXPIRED #2 SELF_TRADE leaves 1 release 1 (99/1 v6)
            => EXPIRED #4 FILL_LIMIT leaves 1 release 6 (1000/0 v3)
            """);
    }

    @Test
    void shouldGiveEachTriggeredStopItsOwnLimit()
    {
        limited().run("""
            fill-limit 1 1
            => FILL_LIMIT 1 1
            place 9 s BUY STOP_LOSS_LIMIT 2@6 stop:5
            => ACCEPTED #4 hold 12 of 2 (988/12 v2)
            place 7 a BUY LIMIT 1@5
            => ACCEPTED #5 hold 5 of 2 (995/5 v2)
            => TRADE 1 #5 buys 1@5 of #1 fees 0,0 refund 0 leaves 0,0 \
            buyer (995/0 v3)(101/0 v2) seller (97/2 v5)(1005/0 v2) revenue (-)(-)
            => TRIGGERED #4 by 5
            => TRADE 2 #4 buys 1@5 of #2 fees 0,0 refund 1 leaves 1,0 \
            buyer (989/6 v3)(101/0 v2) seller (97/1 v6)(1010/0 v3) revenue (-)(-)
            => EXPIRED #4 FILL_LIMIT leaves 1 release 6 (995/0 v4)
            """);
    }

    @Test
    void shouldUncrossAnAuctionCompletely()
    {
        limited().run("""
            status 1 PRE_OPEN
            => STATUS_CHANGED 1 TRADING to PRE_OPEN
            place 7 a BUY LIMIT 3@6
            => ACCEPTED #4 hold 18 of 2 (982/18 v2)
            status 1 TRADING
            => STATUS_CHANGED 1 PRE_OPEN to TRADING auction 3@6
            => TRADE 1 #4 buys 1@6 of #1 fees 0,0 refund 0 leaves 2,0 \
            buyer (982/12 v3)(101/0 v2) seller (97/2 v5)(1006/0 v2) revenue (-)(-) auction taker BUY
            => TRADE 2 #4 buys 1@6 of #2 fees 0,0 refund 0 leaves 1,0 \
            buyer (982/6 v4)(102/0 v3) seller (97/1 v6)(1012/0 v3) revenue (-)(-) auction taker BUY
            => TRADE 3 #4 buys 1@6 of #3 fees 0,0 refund 0 leaves 0,0 \
            buyer (982/0 v5)(103/0 v4) seller (97/0 v7)(1018/0 v4) revenue (-)(-) auction taker BUY
            """);
    }

    @Test
    void shouldRejectInvalidLimits()
    {
        limited().run("""
            fill-limit 1 -1
            => DUPLICATE
            fill-limit 2 1
            => REJECTED UNKNOWN_INSTRUMENT
            fill-limit * -1
            => REJECTED INVALID_REFERENCE_DATA
            fill-limit 1 -2
            => REJECTED INVALID_REFERENCE_DATA
            """);
    }
}
