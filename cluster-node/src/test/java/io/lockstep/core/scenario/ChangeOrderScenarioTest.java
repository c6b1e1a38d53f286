package io.lockstep.core.scenario;

import org.junit.jupiter.api.Test;

class ChangeOrderScenarioTest
{
    private static final String FUNDS = """
        deposit 7 asset 2 amount 100 id d1
        => DEPOSIT 7 asset 2 100 (100/0 v1)
        deposit 8 asset 1 amount 100 id d1
        => DEPOSIT 8 asset 1 100 (100/0 v1)
        """;

    @Test
    void shouldReplaceAnOrderOutOfItsOwnHold()
    {
        Scenario.simple().run(FUNDS).run("""
            place 7 b1 BUY LIMIT 10@9
            => ACCEPTED #1 hold 90 of 2 (10/90 v2)
            # 100 is there with the old hold back, 101 is not.
            replace 7 b1 b2 LIMIT 101@1
            => REJECTED INSUFFICIENT_BALANCE
            replace 7 b1 b2 LIMIT 10@10
            => REPLACED #1 by #2 10@10 hold 100 of 2 (0/100 v3)
            # The same again, by the id of the order that is gone.
            replace 7 b1 b2 LIMIT 10@10
            => DUPLICATE #2 NEW cum 0 for 0
            replace 7 b1 b3 LIMIT 10@10
            => REJECTED ORDER_ALREADY_CLOSED CANCELED
            query 7 b1
            => STATUS #1 CANCELED cum 0 for 0
            replace 7 #2 b3 LIMIT 5@4
            => REPLACED #2 by #3 5@4 hold 20 of 2 (80/20 v4)
            replace 8 #3 s1 LIMIT 5@4
            => REJECTED UNKNOWN_ORDER
            replace 7 #3 b3 LIMIT 5@5
            => REJECTED DUPLICATE_CLIENT_ORDER_ID
            replace 7 #3 b4 MARKET 5
            => REJECTED INVALID_COMBINATION
            replace 7 #3 b4 LIMIT 0@4
            => REJECTED INVALID_QUANTITY
            """);
    }

    @Test
    void shouldLosePriorityAndTradeAtOnceWhenReplacedIntoTheOtherSide()
    {
        Scenario.simple().run(FUNDS).run("""
            place 7 b1 BUY LIMIT 2@5
            => ACCEPTED #1 hold 10 of 2 (90/10 v2)
            place 7 b2 BUY LIMIT 2@5
            => ACCEPTED #2 hold 10 of 2 (80/20 v3)
            replace 7 b1 b3 LIMIT 2@5
            => REPLACED #1 by #3 2@5 hold 10 of 2 (80/20 v4)
            place 8 s1 SELL LIMIT 1@5
            => ACCEPTED #4 hold 1 of 1 (99/1 v2)
            => TRADE 1 #2 buys 1@5 of #4 fees 0,0 refund 0 leaves 1,0 buyer (80/15 v5)(1/0 v1) seller (99/0 v3)(5/0 v1) revenue (-)(-)
            place 8 s2 SELL LIMIT 3@7
            => ACCEPTED #5 hold 3 of 1 (96/3 v4)
            # Replaced before its rest of one is filled; the new order begins unfilled and pays the maker's price.
            replace 7 b2 b4 LIMIT/IOC 4@8
            => REPLACED #2 by #6 4@8 hold 32 of 2 (53/42 v6)
            => TRADE 2 #6 buys 3@7 of #5 fees 0,0 refund 3 leaves 1,0 buyer (56/18 v7)(4/0 v2) seller (96/0 v5)(26/0 v2) revenue (-)(-)
            => EXPIRED #6 IOC_REMAINDER leaves 1 release 8 (64/10 v8)
            """);
    }

    @Test
    void shouldFindAnAmendedOrderByItsNewIdOnly()
    {
        Scenario.simple().run(FUNDS).run("""
            place 7 a BUY LIMIT 9@5
            => ACCEPTED #1 hold 45 of 2 (55/45 v2)
            place 7 b BUY LIMIT 1@5
            => ACCEPTED #2 hold 5 of 2 (50/50 v3)
            amend 7 a 8 as b
            => REJECTED DUPLICATE_CLIENT_ORDER_ID
            amend 7 a 9 as c
            => REJECTED AMEND_NOT_SMALLER
            # The longest id that there is, and a short one again.
            amend 7 a 8 as abcdefghijklmnopqrstuvwxyz-123456789
            => RENAMED #1 from a to abcdefghijklmnopqrstuvwxyz-123456789
            => REDUCED #1 USER_REQUEST by 1 leaves 8 release 5 (55/45 v4)
            cancel 7 a
            => REJECTED UNKNOWN_ORDER
            amend 7 abcdefghijklmnopqrstuvwxyz-123456789 7 as c
            => RENAMED #1 from abcdefghijklmnopqrstuvwxyz-123456789 to c
            => REDUCED #1 USER_REQUEST by 1 leaves 7 release 5 (60/40 v5)
            cancel 7 b
            => CANCELED #2 USER_REQUEST leaves 1 release 5 (65/35 v6)
            amend 7 #1 6 as b
            => RENAMED #1 from c to b
            => REDUCED #1 USER_REQUEST by 1 leaves 6 release 5 (70/30 v7)
            cancel 7 b
            => CANCELED #1 USER_REQUEST leaves 6 release 30 (100/0 v8)
            """);
    }

    @Test
    void shouldFindAnEndedOrderAgainWhenAnotherGivesUpItsId()
    {
        Scenario.simple().run(FUNDS).run("""
            place 7 a BUY LIMIT 1@5
            => ACCEPTED #1 hold 5 of 2 (95/5 v2)
            cancel 7 a
            => CANCELED #1 USER_REQUEST leaves 1 release 5 (100/0 v3)
            place 7 b BUY LIMIT 3@5
            => ACCEPTED #2 hold 15 of 2 (85/15 v4)
            amend 7 b 2 as a
            => RENAMED #2 from b to a
            => REDUCED #2 USER_REQUEST by 1 leaves 2 release 5 (90/10 v5)
            query 7 a
            => STATUS #2 NEW cum 0 for 0
            amend 7 a 1 as c
            => RENAMED #2 from a to c
            => REDUCED #2 USER_REQUEST by 1 leaves 1 release 5 (95/5 v6)
            query 7 a
            => STATUS #1 CANCELED cum 0 for 0
            """);
    }

    @Test
    void shouldLeaveTheOldOrderWhenTheNewOneIsRefused()
    {
        Scenario.simple().run(FUNDS).run("""
            place 7 b1 BUY LIMIT 2@5
            => ACCEPTED #1 hold 10 of 2 (90/10 v2)
            place 8 s1 SELL LIMIT 1@6
            => ACCEPTED #2 hold 1 of 1 (99/1 v2)
            replace 7 b1 b2 LIMIT_MAKER 2@6
            => REJECTED WOULD_TAKE_LIQUIDITY
            query 7 b1
            => STATUS #1 NEW cum 0 for 0
            replace 7 b1 b2 LIMIT/FOK 2@6
            => REPLACED #1 by #3 2@6 hold 12 of 2 (88/12 v3)
            => EXPIRED #3 FOK_NOT_FILLABLE leaves 2 release 12 (100/0 v4)
            """);
    }

    @Test
    void shouldShrinkInPlaceAndKeepPriority()
    {
        Scenario.simple().run(FUNDS).run("""
            place 7 b1 BUY LIMIT 5@5
            => ACCEPTED #1 hold 25 of 2 (75/25 v2)
            place 7 b2 BUY LIMIT 5@5
            => ACCEPTED #2 hold 25 of 2 (50/50 v3)
            amend 7 b1 3
            => REDUCED #1 USER_REQUEST by 2 leaves 3 release 10 (60/40 v4)
            amend 7 b1 3
            => DUPLICATE #1 NEW cum 0 for 0
            amend 7 b1 4
            => REJECTED AMEND_NOT_SMALLER
            amend 7 b1 0
            => REJECTED INVALID_QUANTITY
            place 8 s1 SELL LIMIT 1@5
            => ACCEPTED #3 hold 1 of 1 (99/1 v2)
            => TRADE 1 #1 buys 1@5 of #3 fees 0,0 refund 0 leaves 2,0 buyer (60/35 v5)(1/0 v1) seller (99/0 v3)(5/0 v1) revenue (-)(-)
            amend 7 b1 1
            => REJECTED AMEND_NOT_SMALLER
            amend 7 b1 2
            => REDUCED #1 USER_REQUEST by 1 leaves 1 release 5 (65/30 v6)
            amend 8 b1 1
            => REJECTED UNKNOWN_ORDER
            cancel 7 b1
            => CANCELED #1 USER_REQUEST leaves 1 release 5 (70/25 v7)
            amend 7 b1 1
            => REJECTED ORDER_ALREADY_CLOSED CANCELED
            """);
    }

    @Test
    void shouldBuyAllForAtMostTheCapOrNothing()
    {
        Scenario.simple().run(FUNDS).run("""
            place 8 s1 SELL LIMIT 3@5
            => ACCEPTED #1 hold 3 of 1 (97/3 v2)
            place 8 s2 SELL LIMIT 2@6
            => ACCEPTED #2 hold 2 of 1 (95/5 v3)
            place 7 b1 BUY MARKET/FOK 4/quote:20
            => ACCEPTED #3 hold 20 of 2 (80/20 v2)
            => EXPIRED #3 FOK_NOT_FILLABLE leaves 4 release 20 (100/0 v3)
            # It costs 21; the last fill gives back what the cap was above it.
            place 7 b2 BUY MARKET/IOC 4/quote:25
            => ACCEPTED #4 hold 25 of 2 (75/25 v4)
            => TRADE 1 #4 buys 3@5 of #1 fees 0,0 refund 0 leaves 1,0 buyer (75/10 v5)(3/0 v1) seller (95/2 v4)(15/0 v1) revenue (-)(-)
            => TRADE 2 #4 buys 1@6 of #2 fees 0,0 refund 4 leaves 0,1 buyer (79/0 v6)(4/0 v2) seller (95/1 v5)(21/0 v2) revenue (-)(-)
            place 7 b3 BUY MARKET/FOK 2/quote:50
            => ACCEPTED #5 hold 50 of 2 (29/50 v7)
            => EXPIRED #5 FOK_NOT_FILLABLE leaves 2 release 50 (79/0 v8)
            """);
    }

    @Test
    void shouldSellAllForAtLeastTheCapOrNothing()
    {
        Scenario.simple().run(FUNDS).run("""
            place 7 b1 BUY LIMIT 3@5
            => ACCEPTED #1 hold 15 of 2 (85/15 v2)
            place 7 b2 BUY LIMIT 3@4
            => ACCEPTED #2 hold 12 of 2 (73/27 v3)
            place 8 s1 SELL MARKET/FOK 4/quote:20
            => ACCEPTED #3 hold 4 of 1 (96/4 v2)
            => EXPIRED #3 FOK_NOT_FILLABLE leaves 4 release 4 (100/0 v3)
            place 8 s2 SELL MARKET/FOK 4/quote:19
            => ACCEPTED #4 hold 4 of 1 (96/4 v4)
            => TRADE 1 #1 buys 3@5 of #4 fees 0,0 refund 0 leaves 0,1 buyer (73/12 v4)(3/0 v1) seller (96/1 v5)(15/0 v1) revenue (-)(-)
            => TRADE 2 #2 buys 1@4 of #4 fees 0,0 refund 0 leaves 2,0 buyer (73/8 v5)(4/0 v2) seller (96/0 v6)(19/0 v2) revenue (-)(-)
            """);
    }
}
