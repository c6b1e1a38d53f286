package io.lockstep.core.scenario;

import org.junit.jupiter.api.Test;

class IcebergScenarioTest
{
    @Test
    void shouldShowAPartAndQueueTheNextBehindTheOthers()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            place 8 s1 SELL LIMIT 5@5 show:2
            => ACCEPTED #1 hold 5 of 1 (95/5 v2)
            place 9 s1 SELL LIMIT 2@5
            => ACCEPTED #2 hold 2 of 1 (98/2 v2)
            query 8 s1
            => STATUS #1 NEW cum 0 for 0
            # Two of the first, two of the second, then the next two of the first.
            place 7 b1 BUY LIMIT 5@5
            => ACCEPTED #3 hold 25 of 2 (975/25 v2)
            => TRADE 1 #3 buys 2@5 of #1 fees 0,0 refund 0 leaves 3,3 buyer (975/15 v3)(102/0 v2) seller (95/3 v3)(1010/0 v2) revenue (-)(-)
            => TRADE 2 #3 buys 2@5 of #2 fees 0,0 refund 0 leaves 1,0 buyer (975/5 v4)(104/0 v3) seller (98/0 v3)(1010/0 v2) revenue (-)(-)
            => TRADE 3 #3 buys 1@5 of #1 fees 0,0 refund 0 leaves 0,2 buyer (975/0 v5)(105/0 v4) seller (95/2 v4)(1015/0 v3) revenue (-)(-)
            # Of the second part one is left, and it keeps its place.
            place 9 s2 SELL LIMIT 1@5
            => ACCEPTED #4 hold 1 of 1 (97/1 v4)
            place 7 b2 BUY LIMIT 2@5
            => ACCEPTED #5 hold 10 of 2 (965/10 v6)
            => TRADE 4 #5 buys 1@5 of #1 fees 0,0 refund 0 leaves 1,1 buyer (965/5 v7)(106/0 v5) seller (95/1 v5)(1020/0 v4) revenue (-)(-)
            => TRADE 5 #5 buys 1@5 of #4 fees 0,0 refund 0 leaves 0,0 buyer (965/0 v8)(107/0 v6) seller (97/0 v5)(1015/0 v3) revenue (-)(-)
            place 7 b3 BUY LIMIT 1@5
            => ACCEPTED #6 hold 5 of 2 (960/5 v9)
            => TRADE 6 #6 buys 1@5 of #1 fees 0,0 refund 0 leaves 0,0 buyer (960/0 v10)(108/0 v7) seller (95/0 v6)(1025/0 v5) revenue (-)(-)
            query 8 s1
            => STATUS #1 FILLED cum 5 for 25
            """);
    }

    @Test
    void shouldTradeWithAllOfAnArrivingIceberg()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            place 8 s1 SELL LIMIT 3@5
            => ACCEPTED #1 hold 3 of 1 (97/3 v2)
            place 7 b1 BUY LIMIT/GTC 8@5 show:2
            => ACCEPTED #2 hold 40 of 2 (960/40 v2)
            => TRADE 1 #2 buys 3@5 of #1 fees 0,0 refund 0 leaves 5,0 buyer (960/25 v3)(103/0 v2) seller (97/0 v3)(1015/0 v2) revenue (-)(-)
            # Five rest, two of them shown.
            place 9 b1 BUY LIMIT 1@5
            => ACCEPTED #3 hold 5 of 2 (995/5 v2)
            place 8 s2 SELL LIMIT 3@5
            => ACCEPTED #4 hold 3 of 1 (94/3 v4)
            => TRADE 2 #2 buys 2@5 of #4 fees 0,0 refund 0 leaves 3,1 buyer (960/15 v4)(105/0 v3) seller (94/1 v5)(1025/0 v3) revenue (-)(-)
            => TRADE 3 #3 buys 1@5 of #4 fees 0,0 refund 0 leaves 0,0 buyer (995/0 v3)(101/0 v2) seller (94/0 v6)(1030/0 v4) revenue (-)(-)
            """);
    }

    @Test
    void shouldTakeTheHiddenPartFirstWhenAmended()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            place 8 s1 SELL LIMIT 6@5 show:2
            => ACCEPTED #1 hold 6 of 1 (94/6 v2)
            place 9 s1 SELL LIMIT 2@5
            => ACCEPTED #2 hold 2 of 1 (98/2 v2)
            amend 8 s1 3
            => REDUCED #1 USER_REQUEST by 3 leaves 3 release 3 (97/3 v3)
            place 7 b1 BUY LIMIT 3@5
            => ACCEPTED #3 hold 15 of 2 (985/15 v2)
            => TRADE 1 #3 buys 2@5 of #1 fees 0,0 refund 0 leaves 1,1 buyer (985/5 v3)(102/0 v2) seller (97/1 v4)(1010/0 v2) revenue (-)(-)
            => TRADE 2 #3 buys 1@5 of #2 fees 0,0 refund 0 leaves 0,1 buyer (985/0 v4)(103/0 v3) seller (98/1 v3)(1005/0 v2) revenue (-)(-)
            amend 8 s1 2
            => REJECTED AMEND_NOT_SMALLER
            """);
    }

    @Test
    void shouldShrinkTheShownPartWhenNothingIsHidden()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            place 8 s1 SELL LIMIT 6@5 show:3
            => ACCEPTED #1 hold 6 of 1 (94/6 v2)
            place 9 s1 SELL LIMIT 2@5
            => ACCEPTED #2 hold 2 of 1 (98/2 v2)
            amend 8 s1 2
            => REDUCED #1 USER_REQUEST by 4 leaves 2 release 4 (98/2 v3)
            place 7 b1 BUY LIMIT 3@5
            => ACCEPTED #3 hold 15 of 2 (985/15 v2)
            => TRADE 1 #3 buys 2@5 of #1 fees 0,0 refund 0 leaves 1,0 buyer (985/5 v3)(102/0 v2) seller (98/0 v4)(1010/0 v2) revenue (-)(-)
            => TRADE 2 #3 buys 1@5 of #2 fees 0,0 refund 0 leaves 0,1 buyer (985/0 v4)(103/0 v3) seller (98/1 v3)(1005/0 v2) revenue (-)(-)
            """);
    }

    @Test
    void shouldCountWhatIsHiddenAsLiquidity()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            place 8 s1 SELL LIMIT 9@5 show:1
            => ACCEPTED #1 hold 9 of 1 (91/9 v2)
            place 7 b1 BUY LIMIT/FOK 9@5
            => ACCEPTED #2 hold 45 of 2 (955/45 v2)
            => TRADE 1 #2 buys 1@5 of #1 fees 0,0 refund 0 leaves 8,8 buyer (955/40 v3)(101/0 v2) seller (91/8 v3)(1005/0 v2) revenue (-)(-)
            => TRADE 2 #2 buys 1@5 of #1 fees 0,0 refund 0 leaves 7,7 buyer (955/35 v4)(102/0 v3) seller (91/7 v4)(1010/0 v3) revenue (-)(-)
            => TRADE 3 #2 buys 1@5 of #1 fees 0,0 refund 0 leaves 6,6 buyer (955/30 v5)(103/0 v4) seller (91/6 v5)(1015/0 v4) revenue (-)(-)
            => TRADE 4 #2 buys 1@5 of #1 fees 0,0 refund 0 leaves 5,5 buyer (955/25 v6)(104/0 v5) seller (91/5 v6)(1020/0 v5) revenue (-)(-)
            => TRADE 5 #2 buys 1@5 of #1 fees 0,0 refund 0 leaves 4,4 buyer (955/20 v7)(105/0 v6) seller (91/4 v7)(1025/0 v6) revenue (-)(-)
            => TRADE 6 #2 buys 1@5 of #1 fees 0,0 refund 0 leaves 3,3 buyer (955/15 v8)(106/0 v7) seller (91/3 v8)(1030/0 v7) revenue (-)(-)
            => TRADE 7 #2 buys 1@5 of #1 fees 0,0 refund 0 leaves 2,2 buyer (955/10 v9)(107/0 v8) seller (91/2 v9)(1035/0 v8) revenue (-)(-)
            => TRADE 8 #2 buys 1@5 of #1 fees 0,0 refund 0 leaves 1,1 buyer (955/5 v10)(108/0 v9) seller (91/1 v10)(1040/0 v9) revenue (-)(-)
            => TRADE 9 #2 buys 1@5 of #1 fees 0,0 refund 0 leaves 0,0 buyer (955/0 v11)(109/0 v10) seller (91/0 v11)(1045/0 v10) revenue (-)(-)
            place 8 s2 SELL LIMIT 9@5 show:4
            => ACCEPTED #3 hold 9 of 1 (82/9 v12)
            place 7 b2 BUY MARKET 12
            => ACCEPTED #4 hold 45 of 2 (910/45 v12)
            => TRADE 10 #4 buys 4@5 of #3 fees 0,0 refund 0 leaves 8,5 buyer (910/25 v13)(113/0 v11) seller (82/5 v13)(1065/0 v11) revenue (-)(-)
            => TRADE 11 #4 buys 4@5 of #3 fees 0,0 refund 0 leaves 4,1 buyer (910/5 v14)(117/0 v12) seller (82/1 v14)(1085/0 v12) revenue (-)(-)
            => TRADE 12 #4 buys 1@5 of #3 fees 0,0 refund 0 leaves 3,0 buyer (910/0 v15)(118/0 v13) seller (82/0 v15)(1090/0 v13) revenue (-)(-)
            => EXPIRED #4 NO_LIQUIDITY leaves 3 release 0 (-)
            """);
    }

    @Test
    void shouldStopAtAnOwnOrderBeforeTheHiddenPart()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            place 8 s1 SELL LIMIT 9@5 show:2
            => ACCEPTED #1 hold 9 of 1 (91/9 v2)
            place 7 s1 SELL LIMIT 1@5
            => ACCEPTED #2 hold 1 of 1 (99/1 v2)
            place 9 s1 SELL LIMIT 9@5 show:2
            => ACCEPTED #3 hold 9 of 1 (91/9 v2)
            place 7 b1 BUY LIMIT/FOK 3@5
            => ACCEPTED #4 hold 15 of 2 (985/15 v2)
            => EXPIRED #4 FOK_NOT_FILLABLE leaves 3 release 15 (1000/0 v3)
            place 7 b2 BUY MARKET 3
            => ACCEPTED #5 hold 10 of 2 (990/10 v4)
            => TRADE 1 #5 buys 2@5 of #1 fees 0,0 refund 0 leaves 1,7 buyer (990/0 v5)(101/1 v3) seller (91/7 v3)(1010/0 v2) revenue (-)(-)
            => PREVENTED #5 with #2 takes 1,-
            => EXPIRED #5 SELF_TRADE leaves 1 release 0 (-)
            place 7 b3 BUY LIMIT/FOK/EXPIRE_MAKER 16@5
            => ACCEPTED #6 hold 80 of 2 (910/80 v6)
            => PREVENTED #6 with #2 takes -,1
            => EXPIRED #2 SELF_TRADE leaves 1 release 1 (102/0 v4)
            => TRADE 2 #6 buys 2@5 of #3 fees 0,0 refund 0 leaves 14,7 buyer (910/70 v7)(104/0 v5) seller (91/7 v3)(1010/0 v2) revenue (-)(-)
            => TRADE 3 #6 buys 2@5 of #1 fees 0,0 refund 0 leaves 12,5 buyer (910/60 v8)(106/0 v6) seller (91/5 v4)(1020/0 v3) revenue (-)(-)
            => TRADE 4 #6 buys 2@5 of #3 fees 0,0 refund 0 leaves 10,5 buyer (910/50 v9)(108/0 v7) seller (91/5 v4)(1020/0 v3) revenue (-)(-)
            => TRADE 5 #6 buys 2@5 of #1 fees 0,0 refund 0 leaves 8,3 buyer (910/40 v10)(110/0 v8) seller (91/3 v5)(1030/0 v4) revenue (-)(-)
            => TRADE 6 #6 buys 2@5 of #3 fees 0,0 refund 0 leaves 6,3 buyer (910/30 v11)(112/0 v9) seller (91/3 v5)(1030/0 v4) revenue (-)(-)
            => TRADE 7 #6 buys 2@5 of #1 fees 0,0 refund 0 leaves 4,1 buyer (910/20 v12)(114/0 v10) seller (91/1 v6)(1040/0 v5) revenue (-)(-)
            => TRADE 8 #6 buys 2@5 of #3 fees 0,0 refund 0 leaves 2,1 buyer (910/10 v13)(116/0 v11) seller (91/1 v6)(1040/0 v5) revenue (-)(-)
            => TRADE 9 #6 buys 1@5 of #1 fees 0,0 refund 0 leaves 1,0 buyer (910/5 v14)(117/0 v12) seller (91/0 v7)(1045/0 v6) revenue (-)(-)
            => TRADE 10 #6 buys 1@5 of #3 fees 0,0 refund 0 leaves 0,0 buyer (910/0 v15)(118/0 v13) seller (91/0 v7)(1045/0 v6) revenue (-)(-)
            """);
    }

    @Test
    void shouldEndAWholeIcebergBySelfTradePrevention()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            place 7 s1 SELL LIMIT 9@5 show:2
            => ACCEPTED #1 hold 9 of 1 (91/9 v2)
            place 8 s1 SELL LIMIT 1@5
            => ACCEPTED #2 hold 1 of 1 (99/1 v2)
            place 7 b1 BUY LIMIT/IOC/EXPIRE_MAKER 2@5
            => ACCEPTED #3 hold 10 of 2 (990/10 v2)
            => PREVENTED #3 with #1 takes -,9
            => EXPIRED #1 SELF_TRADE leaves 9 release 9 (100/0 v3)
            => TRADE 1 #3 buys 1@5 of #2 fees 0,0 refund 0 leaves 1,0 buyer (990/5 v3)(101/0 v4) seller (99/0 v3)(1005/0 v2) revenue (-)(-)
            => EXPIRED #3 IOC_REMAINDER leaves 1 release 5 (995/0 v4)
            """);
    }

    @Test
    void shouldBePostOnlyToo()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            place 8 s1 SELL LIMIT_MAKER 3@5 show:2
            => ACCEPTED #1 hold 3 of 1 (97/3 v2)
            place 7 b1 BUY LIMIT_MAKER 3@5 show:1
            => REJECTED WOULD_TAKE_LIQUIDITY
            place 7 b1 BUY LIMIT_MAKER/GTD 3@4 show:1 until:100
            => ACCEPTED #2 hold 12 of 2 (988/12 v2)
            """);
    }

    @Test
    void shouldCheckTheDisplayQuantity()
    {
        Scenario.of(Scenario.coarse()).run(Scenario.FUNDS).run("""
            place 8 s1 SELL LIMIT 100@100 show:100
            => REJECTED INVALID_QUANTITY
            place 8 s1 SELL LIMIT 100@100 show:10
            => REJECTED INVALID_QUANTITY
            place 8 s1 SELL LIMIT 100@100 show:0
            => REJECTED INVALID_QUANTITY
            place 8 s1 SELL LIMIT 100@100 show:-20
            => REJECTED INVALID_QUANTITY
            place 8 s1 SELL LIMIT 100@100 show:25
            => REJECTED QUANTITY_NOT_ON_LOT
            place 8 s1 SELL LIMIT 110@100 show:120
            => REJECTED INVALID_QUANTITY
            place 8 s1 SELL LIMIT 100@100 show:20
            => ACCEPTED #1 hold 100 of 1 (0/100 v2)
            """);
    }

    @Test
    void shouldLimitTheNumberOfParts()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            deposit 7 asset 1 amount 1000 id more
            => DEPOSIT 7 asset 1 1000 (1100/0 v2)
            place 7 s1 SELL LIMIT 101@5 show:1
            => REJECTED INVALID_QUANTITY
            place 7 s1 SELL LIMIT 201@5 show:2
            => REJECTED INVALID_QUANTITY
            place 7 s1 SELL LIMIT 200@5 show:2
            => ACCEPTED #1 hold 200 of 1 (900/200 v3)
            place 7 s2 SELL LIMIT 100@5 show:1
            => ACCEPTED #2 hold 100 of 1 (800/300 v4)
            """);
    }
}
