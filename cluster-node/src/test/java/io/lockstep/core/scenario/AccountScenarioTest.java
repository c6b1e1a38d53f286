package io.lockstep.core.scenario;

import org.junit.jupiter.api.Test;

/** The commands that each account status allows. */
class AccountScenarioTest
{
    private static final String FUNDS = """
        deposit 7 asset 2 amount 1000 id d1
        => DEPOSIT 7 asset 2 1000 (1000/0 v1)
        deposit 8 asset 1 amount 1000 id d1
        => DEPOSIT 8 asset 1 1000 (1000/0 v1)
        """;

    @Test
    void shouldTellOfEachChangeOnce()
    {
        Scenario.simple().run("""
            account 7 status CANCEL_ONLY
            => ACCOUNT_CHANGED 7 CANCEL_ONLY group 0
            account 7 status CANCEL_ONLY
            => DUPLICATE
            account 7 group 3
            => ACCOUNT_CHANGED 7 CANCEL_ONLY group 3
            account 7 status ACTIVE group 4
            => ACCOUNT_CHANGED 7 ACTIVE group 4
            # One of the two is another than before.
            account 7 status SUSPENDED group 4
            => ACCOUNT_CHANGED 7 SUSPENDED group 4
            account 7 status SUSPENDED group 0
            => ACCOUNT_CHANGED 7 SUSPENDED group 0
            account 7 status SUSPENDED group 0
            => DUPLICATE
            account 8 status ACTIVE
            => DUPLICATE
            """);
    }

    @Test
    void shouldRefuseInTheOrderOfTheRules()
    {
        Scenario.simple().run("""
            account 6 status ?
            => REJECTED INVALID_ENUM_VALUE
            account 6 cancel?
            => REJECTED INVALID_ENUM_VALUE
            account 6
            => REJECTED UNKNOWN_ACCOUNT
            account 1 status SUSPENDED
            => REJECTED UNKNOWN_ACCOUNT
            account 7
            => REJECTED INVALID_COMBINATION
            account 7 group -1
            => REJECTED INVALID_REFERENCE_DATA
            account 7 status SUSPENDED group -1
            => REJECTED INVALID_REFERENCE_DATA
            """);
    }

    @Test
    void shouldTakeNoNewOrdersButLetTheOldOnesLiveWhenCancelOnly()
    {
        Scenario.simple().run(FUNDS).run("""
            place 7 b1 BUY LIMIT 10@10
            => ACCEPTED #1 hold 100 of 2 (900/100 v2)
            place 7 b2 BUY LIMIT 10@9
            => ACCEPTED #2 hold 90 of 2 (810/190 v3)
            account 7 status CANCEL_ONLY
            => ACCOUNT_CHANGED 7 CANCEL_ONLY group 0
            place 7 b3 BUY LIMIT 10@8
            => REJECTED ACCOUNT_NOT_ACTIVE
            replace 7 b2 b4 LIMIT 5@9
            => REJECTED ACCOUNT_NOT_ACTIVE
            # What was placed before is answered before the state is looked at.
            place 7 b1 BUY LIMIT 10@10
            => DUPLICATE #1 NEW cum 0 for 0
            amend 7 b2 6
            => REDUCED #2 USER_REQUEST by 4 leaves 6 release 36 (846/154 v4)
            cancel 7 b2
            => CANCELED #2 USER_REQUEST leaves 6 release 54 (900/100 v5)
            place 8 s1 SELL LIMIT 4@10
            => ACCEPTED #3 hold 4 of 1 (996/4 v2)
            => TRADE 1 #1 buys 4@10 of #3 fees 0,0 refund 0 leaves 6,0 buyer (900/60 v6)(4/0 v1) seller (996/0 v3)(40/0 v1) revenue (-)(-)
            # Money goes in and out.
            deposit 7 asset 2 amount 5 id d2
            => DEPOSIT 7 asset 2 5 (905/60 v7)
            withdraw 7 asset 2 amount 5 id w1
            => WITHDRAWAL 7 asset 2 -5 (900/60 v8)
            """);
    }

    @Test
    void shouldLetNoMoneyOutWhenSuspended()
    {
        Scenario.simple().run(FUNDS).run("""
            place 7 b1 BUY LIMIT 10@10
            => ACCEPTED #1 hold 100 of 2 (900/100 v2)
            place 7 b2 BUY LIMIT 10@9
            => ACCEPTED #2 hold 90 of 2 (810/190 v3)
            hold 7 asset 2 amount 10 id w0
            => WITHDRAWAL_HOLD 7 asset 2 -10 held 10 (800/200 v4)
            account 7 status SUSPENDED
            => ACCOUNT_CHANGED 7 SUSPENDED group 0
            place 7 b3 BUY LIMIT 10@8
            => REJECTED ACCOUNT_NOT_ACTIVE
            replace 7 b2 b4 LIMIT 5@9
            => REJECTED ACCOUNT_NOT_ACTIVE
            withdraw 7 asset 2 amount 1 id w1
            => REJECTED ACCOUNT_NOT_ACTIVE
            hold 7 asset 2 amount 1 id w1
            => REJECTED ACCOUNT_NOT_ACTIVE
            transfer 7 asset 2 amount 1 id w1 to 8
            => REJECTED ACCOUNT_NOT_ACTIVE
            hold 7 asset 2 amount 10 id w0
            => DUPLICATE 800/200
            # In is possible, and so is what gives money back or was set aside before.
            deposit 7 asset 2 amount 5 id d2
            => DEPOSIT 7 asset 2 5 (805/200 v5)
            transfer 8 asset 1 amount 10 id t1 to 7
            => TRANSFER_OUT 8 asset 1 -10 with 7 (990/0 v2)
            => TRANSFER_IN 7 asset 1 10 with 8 (10/0 v1)
            amend 7 b2 6
            => REDUCED #2 USER_REQUEST by 4 leaves 6 release 36 (841/164 v6)
            cancel 7 b2
            => CANCELED #2 USER_REQUEST leaves 6 release 54 (895/110 v7)
            release 7 id w0
            => WITHDRAWAL_RELEASE 7 asset 2 10 held -10 (905/100 v8)
            place 8 s1 SELL LIMIT 4@10
            => ACCEPTED #3 hold 4 of 1 (986/4 v3)
            => TRADE 1 #1 buys 4@10 of #3 fees 0,0 refund 0 leaves 6,0 buyer (905/60 v9)(14/0 v2) seller (986/0 v4)(40/0 v1) revenue (-)(-)
            account 7 status ACTIVE
            => ACCOUNT_CHANGED 7 ACTIVE group 0
            withdraw 7 asset 2 amount 905 id w1
            => WITHDRAWAL 7 asset 2 -905 (0/60 v10)
            """);
    }

    @Test
    void shouldCancelEveryOrderOfTheAccountByIdWhenKilled()
    {
        Scenario.simple().run(FUNDS).run("""
            deposit 8 asset 2 amount 1000 id d2
            => DEPOSIT 8 asset 2 1000 (1000/0 v1)
            place 8 s1 SELL LIMIT 10@20
            => ACCEPTED #1 hold 10 of 1 (990/10 v2)
            place 7 b1 BUY LIMIT 10@10
            => ACCEPTED #2 hold 100 of 2 (900/100 v2)
            place 8 s2 SELL LIMIT 10@15
            => ACCEPTED #3 hold 10 of 1 (980/20 v3)
            place 8 b2 BUY LIMIT 10@9
            => ACCEPTED #4 hold 90 of 2 (910/90 v2)
            place 7 b3 BUY LIMIT 5@15
            => ACCEPTED #5 hold 75 of 2 (825/175 v3)
            => TRADE 1 #5 buys 5@15 of #3 fees 0,0 refund 0 leaves 0,5 buyer (825/100 v4)(5/0 v1) seller (980/15 v4)(985/90 v3) revenue (-)(-)
            # One that waits for its stop price is open as well.
            place 8 c1 SELL STOP_LOSS_LIMIT 10@5 stop:6
            => ACCEPTED #6 hold 10 of 1 (970/25 v5)
            account 8 status SUSPENDED cancel
            => ACCOUNT_CHANGED 8 SUSPENDED group 0
            => CANCELED #1 ACCOUNT_STATUS leaves 10 release 10 (980/15 v6)
            => CANCELED #3 ACCOUNT_STATUS leaves 5 release 5 (985/10 v7)
            => CANCELED #4 ACCOUNT_STATUS leaves 10 release 90 (1075/0 v4)
            => CANCELED #6 ACCOUNT_STATUS leaves 10 release 10 (995/0 v8)
            => AFFECTED 4
            account 8 status SUSPENDED cancel
            => DUPLICATE
            account 8 cancel
            => DUPLICATE
            # Without a change of state it is the orders alone, and only this account's.
            place 7 b4 BUY LIMIT 10@11
            => ACCEPTED #7 hold 110 of 2 (715/210 v5)
            account 7 cancel
            => CANCELED #2 ACCOUNT_STATUS leaves 10 release 100 (815/110 v6)
            => CANCELED #7 ACCOUNT_STATUS leaves 10 release 110 (925/0 v7)
            => AFFECTED 2
            place 7 b5 BUY LIMIT 10@11
            => ACCEPTED #8 hold 110 of 2 (815/110 v8)
            cancel 7 #2
            => DUPLICATE #2 CANCELED cum 0 for 0
            """);
    }
}
