package io.lockstep.core.scenario;

import org.junit.jupiter.api.Test;

class IdempotencyScenarioTest
{
    private static final String FUNDS = """
        deposit 7 asset 2 amount 100000 id d1
        => DEPOSIT 7 asset 2 100000 (100000/0 v1)
        deposit 8 asset 1 amount 100000 id d1
        => DEPOSIT 8 asset 1 100000 (100000/0 v1)
        """;

    @Test
    void shouldAnswerARepeatedOrderWithHowItStands()
    {
        Scenario.simple().run(FUNDS).run("""
            place 7 b1 BUY LIMIT 10@5
            => ACCEPTED #1 hold 50 of 2 (99950/50 v2)
            place 7 b1 BUY LIMIT 10@5
            => DUPLICATE #1 NEW cum 0 for 0
            place 7 b1 BUY LIMIT 11@5
            => REJECTED DUPLICATE_CLIENT_ORDER_ID
            place 7 b1 SELL LIMIT 10@5
            => REJECTED DUPLICATE_CLIENT_ORDER_ID
            place 8 b1 SELL LIMIT 4@5
            => ACCEPTED #2 hold 4 of 1 (99996/4 v2)
            => TRADE 1 #1 buys 4@5 of #2 fees 0,0 refund 0 leaves 6,0 buyer (99950/30 v3)(4/0 v1) seller (99996/0 v3)(20/0 v1) revenue (-)(-)
            place 7 b1 BUY LIMIT 10@5
            => DUPLICATE #1 PARTIALLY_FILLED cum 4 for 20
            place 8 b1 SELL LIMIT 4@5
            => DUPLICATE #2 FILLED cum 4 for 20
            """);
    }

    @Test
    void shouldFreeTheIdOfAClosedOrderUnderBinancesRule()
    {
        Scenario.simple().run(FUNDS).run("""
            place 7 x BUY LIMIT 10@5 binance
            => ACCEPTED #1 hold 50 of 2 (99950/50 v2)
            place 7 x BUY LIMIT 10@5 binance
            => REJECTED DUPLICATE_CLIENT_ORDER_ID
            place 8 x SELL LIMIT 4@5 binance
            => ACCEPTED #2 hold 4 of 1 (99996/4 v2)
            => TRADE 1 #1 buys 4@5 of #2 fees 0,0 refund 0 leaves 6,0 buyer (99950/30 v3)(4/0 v1) seller (99996/0 v3)(20/0 v1) revenue (-)(-)
            place 8 x SELL LIMIT 4@6 binance
            => ACCEPTED #3 hold 4 of 1 (99992/4 v4)
            query 8 x
            => STATUS #3 NEW cum 0 for 0
            replace 8 x x LIMIT 3@7 binance
            => REPLACED #3 by #4 3@7 hold 3 of 1 (99993/3 v5)
            # Under the released rule the same command is a repeat.
            replace 8 x x LIMIT 3@7
            => DUPLICATE #4 NEW cum 0 for 0
            """);
    }

    @Test
    void shouldAnswerARepeatedCancelWithHowTheOrderEnded()
    {
        Scenario.simple().run(FUNDS).run("""
            place 7 b1 BUY LIMIT 10@5
            => ACCEPTED #1 hold 50 of 2 (99950/50 v2)
            cancel 8 #1
            => REJECTED UNKNOWN_ORDER
            cancel 8 b1
            => REJECTED UNKNOWN_ORDER
            cancel 7 b2
            => REJECTED UNKNOWN_ORDER
            cancel 7 #2
            => REJECTED UNKNOWN_ORDER
            cancel 7 #1 9
            => REJECTED UNKNOWN_INSTRUMENT
            cancel 7 #1
            => CANCELED #1 USER_REQUEST leaves 10 release 50 (100000/0 v3)
            cancel 7 #1
            => DUPLICATE #1 CANCELED cum 0 for 0
            cancel 7 b1
            => DUPLICATE #1 CANCELED cum 0 for 0
            place 8 s1 SELL LIMIT 1@5
            => ACCEPTED #2 hold 1 of 1 (99999/1 v2)
            place 7 b2 BUY LIMIT 1@5
            => ACCEPTED #3 hold 5 of 2 (99995/5 v4)
            => TRADE 1 #3 buys 1@5 of #2 fees 0,0 refund 0 leaves 0,0 buyer (99995/0 v5)(1/0 v1) seller (99999/0 v3)(5/0 v1) revenue (-)(-)
            cancel 7 b2
            => REJECTED ORDER_ALREADY_CLOSED FILLED
            cancel 8 #2
            => REJECTED ORDER_ALREADY_CLOSED FILLED
            """);
    }

    /**
     * Account 7 ends orders b1 to b9, then others end as many as are remembered: of its own it has 8 remembered, so one
     * is forgotten. Its commands are a nanosecond apart, those of the others take no time.
     */
    private static Scenario withAForgottenOrder()
    {
        return withNineOrders().endOrdersOfOthers(262_144);
    }

    private static Scenario withNineOrders()
    {
        final Scenario scenario = Scenario.simple().run(FUNDS);
        for (int i = 1; i <= 9; i++)
        {
            placeAndCancel(scenario, i);
        }
        return scenario;
    }

    private static void placeAndCancel(final Scenario scenario, final int number)
    {
        scenario.run("place 7 b%1$d BUY LIMIT 1@1\n=> ACCEPTED #%1$d hold 1 of 2 (99999/1 v%2$d)\n".formatted(
            number, 2 * number));
        scenario.run("cancel 7 b%1$d\n=> CANCELED #%1$d USER_REQUEST leaves 1 release 1 (100000/0 v%2$d)\n".formatted(
            number, 2 * number + 1));
    }

    @Test
    void shouldRememberTheLastFewOrdersOfAnAccountHoweverManyOthersEnd()
    {
        withAForgottenOrder().run("""
            query 7 b9
            => STATUS #9 CANCELED cum 0 for 0
            query 7 b2
            => STATUS #2 CANCELED cum 0 for 0
            cancel 7 b1
            => REJECTED UNKNOWN_ORDER
            cancel 7 #1
            => REJECTED UNKNOWN_ORDER
            place 7 b2 BUY LIMIT 1@1
            => DUPLICATE #2 CANCELED cum 0 for 0
            # The id is free again, for a request that is newer than what is forgotten.
            place 7 b1 BUY LIMIT 1@1
            => ACCEPTED #262154 hold 1 of 2 (99999/1 v20)
            """);
    }

    @Test
    void shouldRememberAllOrdersOfAnAccountUntilManyOthersHaveEnded()
    {
        withNineOrders().endOrdersOfOthers(262_144 - 9).run("""
            place 7 b1 BUY LIMIT 1@1
            => DUPLICATE #1 CANCELED cum 0 for 0
            """);
    }

    @Test
    void shouldRefuseAnUnknownOrderThatIsNotNewerThanWhatIsForgotten()
    {
        // b1 was requested 18 commands before the first one here.
        withAForgottenOrder().run("""
            place 7 b1 BUY LIMIT 1@1 age 18ns
            => REJECTED STALE_REQUEST
            place 7 other BUY LIMIT 1@1 age 19ns
            => REJECTED STALE_REQUEST
            # What is remembered is answered, however old.
            place 7 b2 BUY LIMIT 1@1 age 999999
            => DUPLICATE #2 CANCELED cum 0 for 0
            place 7 b2 BUY LIMIT 2@1 age 999999
            => REJECTED DUPLICATE_CLIENT_ORDER_ID
            # Another account has forgotten nothing.
            place 8 b1 SELL LIMIT 1@9 age 999999
            => ACCEPTED #262154 hold 1 of 1 (99999/1 v2)
            # A nanosecond newer than the forgotten one.
            place 7 other BUY LIMIT 1@1 age 22ns
            => ACCEPTED #262155 hold 1 of 2 (99999/1 v20)
            replace 7 other b1 LIMIT 1@2 age 24ns
            => REJECTED STALE_REQUEST
            replace 7 other b1 LIMIT 1@2 age 520
            => REJECTED STALE_REQUEST
            replace 7 other b1 LIMIT 1@2
            => REPLACED #262155 by #262156 1@2 hold 2 of 2 (99998/2 v21)
            # That was the tenth of 7 to end: 2 is forgotten as well, three commands after 1.
            place 7 b2 BUY LIMIT 1@1 age 25ns
            => REJECTED STALE_REQUEST
            """);
    }

    @Test
    void shouldRefuseOrdersInTheOrderOfTheRulesWhenStale()
    {
        withAForgottenOrder().run("""
            place 6 b1 BUY LIMIT 1@1 age 514
            => REJECTED UNKNOWN_ACCOUNT
            account 7 status SUSPENDED
            => ACCOUNT_CHANGED 7 SUSPENDED group 0
            place 7 b1 BUY LIMIT 1@1 age 514
            => REJECTED STALE_REQUEST
            place 7 b1 BUY LIMIT 1@1 age -61
            => REJECTED STALE_REQUEST
            place 7 b1 BUY LIMIT 1@1 age -60
            => REJECTED ACCOUNT_NOT_ACTIVE
            replace 7 #1 b1 LIMIT 1@1 age 514
            => REJECTED STALE_REQUEST
            """);
    }

    @Test
    void shouldNotForgetTheLatestRequestWhenAnOlderOneIsForgottenAfterIt()
    {
        final Scenario scenario = Scenario.simple().run(FUNDS).run("""
            place 7 old BUY LIMIT 1@1 age 100
            => ACCEPTED #1 hold 1 of 2 (99999/1 v2)
            place 7 new BUY LIMIT 1@1 age 50
            => ACCEPTED #2 hold 1 of 2 (99998/2 v3)
            cancel 7 new
            => CANCELED #2 USER_REQUEST leaves 1 release 1 (99999/1 v4)
            cancel 7 old
            => CANCELED #1 USER_REQUEST leaves 1 release 1 (100000/0 v5)
            """);
        for (int i = 3; i <= 10; i++)
        {
            placeAndCancel(scenario, i);
        }
        scenario.endOrdersOfOthers(262_144).run("""
            place 7 x BUY LIMIT 1@1 age 51
            => REJECTED STALE_REQUEST
            place 7 x BUY LIMIT 1@1 age 49
            => ACCEPTED #262155 hold 1 of 2 (99999/1 v22)
            """);
    }
}
