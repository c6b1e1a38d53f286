package io.lockstep.core.scenario;

import org.junit.jupiter.api.Test;

class InstrumentStatusScenarioTest
{
    @Test
    void shouldTakeInPreOpenWhatCanWait()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            status 1 PRE_OPEN
            => STATUS_CHANGED 1 TRADING to PRE_OPEN
            place 7 b1 BUY LIMIT 2@6
            => ACCEPTED #1 hold 12 of 2 (988/12 v2)
            place 8 s1 SELL LIMIT/GTD 2@5 until:100
            => ACCEPTED #2 hold 2 of 1 (98/2 v2)
            place 9 x1 BUY LIMIT/IOC 1@6
            => REJECTED INSTRUMENT_NOT_TRADING
            place 9 x1 BUY LIMIT/FOK 1@6
            => REJECTED INSTRUMENT_NOT_TRADING
            place 9 x1 BUY LIMIT_MAKER 1@4
            => REJECTED INSTRUMENT_NOT_TRADING
            place 9 x1 BUY MARKET 1
            => REJECTED INSTRUMENT_NOT_TRADING
            place 9 c1 BUY STOP_LOSS/IOC 1 stop:7
            => ACCEPTED #3 hold 8 of 2 (992/8 v2)
            place 9 c2 SELL STOP_LOSS_LIMIT/FOK 1@3 stop:4
            => ACCEPTED #4 hold 1 of 1 (99/1 v2)
            replace 7 b1 b2 LIMIT 2@7
            => REPLACED #1 by #5 2@7 hold 14 of 2 (986/14 v3)
            replace 7 b2 b3 LIMIT_MAKER 2@7
            => REJECTED INSTRUMENT_NOT_TRADING
            replace 7 b2 b3 LIMIT/IOC 2@7
            => REJECTED INSTRUMENT_NOT_TRADING
            amend 7 b2 1
            => REDUCED #5 USER_REQUEST by 1 leaves 1 release 7 (993/7 v4)
            cancel 7 b2
            => CANCELED #5 USER_REQUEST leaves 1 release 7 (1000/0 v5)
            mass-cancel 9 * *
            => CANCELED #3 MASS_CANCEL leaves 1 release 8 (1000/0 v3)
            => CANCELED #4 MASS_CANCEL leaves 1 release 1 (100/0 v3)
            => AFFECTED 2
            """);
    }

    @Test
    void shouldOnlyPostInPostOnly()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            place 7 b1 BUY LIMIT 2@5
            => ACCEPTED #1 hold 10 of 2 (990/10 v2)
            status 1 POST_ONLY
            => STATUS_CHANGED 1 TRADING to POST_ONLY
            place 8 x1 SELL LIMIT 1@9
            => REJECTED INSTRUMENT_NOT_TRADING
            place 8 x1 SELL LIMIT/IOC 1@9
            => REJECTED INSTRUMENT_NOT_TRADING
            place 8 x1 SELL MARKET 1
            => REJECTED INSTRUMENT_NOT_TRADING
            place 8 x1 SELL STOP_LOSS 1 stop:3
            => REJECTED INSTRUMENT_NOT_TRADING
            place 8 x1 SELL LIMIT_MAKER 1@5
            => REJECTED WOULD_TAKE_LIQUIDITY
            place 8 s1 SELL LIMIT_MAKER 2@6 show:1
            => ACCEPTED #2 hold 2 of 1 (98/2 v2)
            replace 7 b1 b2 LIMIT 2@5
            => REJECTED INSTRUMENT_NOT_TRADING
            replace 7 b1 b2 LIMIT_MAKER 2@6
            => REJECTED WOULD_TAKE_LIQUIDITY
            replace 7 b1 b2 LIMIT_MAKER 2@4
            => REPLACED #1 by #3 2@4 hold 8 of 2 (992/8 v3)
            amend 7 b2 1
            => REDUCED #3 USER_REQUEST by 1 leaves 1 release 4 (996/4 v4)
            cancel 7 b2
            => CANCELED #3 USER_REQUEST leaves 1 release 4 (1000/0 v5)
            """);
    }

    @Test
    void shouldHaltWhereverOrdersCanTrade()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            place 7 b1 BUY LIMIT 2@5
            => ACCEPTED #1 hold 10 of 2 (990/10 v2)
            halt
            => STATUS_CHANGED 1 TRADING to HALT
            halt
            => DUPLICATE
            place 8 s1 SELL LIMIT 2@5
            => REJECTED INSTRUMENT_NOT_TRADING
            cancel 7 b1
            => CANCELED #1 USER_REQUEST leaves 2 release 10 (1000/0 v3)
            status 1 POST_ONLY
            => STATUS_CHANGED 1 HALT to POST_ONLY
            halt
            => STATUS_CHANGED 1 POST_ONLY to HALT
            status 1 PRE_OPEN
            => STATUS_CHANGED 1 HALT to PRE_OPEN
            halt
            => DUPLICATE
            """);
    }

    @Test
    void shouldOnlyLetGoInCancelOnly()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            place 7 b1 BUY LIMIT 2@5
            => ACCEPTED #1 hold 10 of 2 (990/10 v2)
            status 1 CANCEL_ONLY
            => STATUS_CHANGED 1 TRADING to CANCEL_ONLY
            place 8 x1 SELL LIMIT 1@9
            => REJECTED INSTRUMENT_NOT_TRADING
            place 8 x1 SELL LIMIT_MAKER 1@9
            => REJECTED INSTRUMENT_NOT_TRADING
            place 8 x1 SELL STOP_LOSS 1 stop:3
            => REJECTED INSTRUMENT_NOT_TRADING
            replace 7 b1 b2 LIMIT_MAKER 2@4
            => REJECTED INSTRUMENT_NOT_TRADING
            amend 7 b1 1
            => REDUCED #1 USER_REQUEST by 1 leaves 1 release 5 (995/5 v3)
            cancel 7 b1
            => CANCELED #1 USER_REQUEST leaves 1 release 5 (1000/0 v4)
            """);
    }

    @Test
    void shouldKeepTheBookInAHalt()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            place 7 b1 BUY LIMIT 2@5
            => ACCEPTED #1 hold 10 of 2 (990/10 v2)
            status 1 HALT
            => STATUS_CHANGED 1 TRADING to HALT
            place 8 x1 SELL LIMIT 1@5
            => REJECTED INSTRUMENT_NOT_TRADING
            place 8 x1 SELL LIMIT_MAKER 1@9
            => REJECTED INSTRUMENT_NOT_TRADING
            place 8 x1 SELL STOP_LOSS 1 stop:3
            => REJECTED INSTRUMENT_NOT_TRADING
            replace 7 b1 b2 LIMIT 2@4
            => REJECTED INSTRUMENT_NOT_TRADING
            amend 7 b1 1
            => REJECTED INSTRUMENT_NOT_TRADING
            amend 7 b1 0
            => REJECTED INSTRUMENT_NOT_TRADING
            status 1 TRADING
            => STATUS_CHANGED 1 HALT to TRADING
            place 8 s1 SELL LIMIT 1@5
            => ACCEPTED #2 hold 1 of 1 (99/1 v2)
            => TRADE 1 #1 buys 1@5 of #2 fees 0,0 refund 0 leaves 1,0 buyer (990/5 v3)(101/0 v2) seller (99/0 v3)(1005/0 v2) revenue (-)(-)
            amend 7 b1 1
            => REJECTED AMEND_NOT_SMALLER
            cancel 7 b1
            => CANCELED #1 USER_REQUEST leaves 1 release 5 (995/0 v4)
            """);
    }

    @Test
    void shouldCancelAllByPriorityWhenDelistedAndForEverBelowLevel7()
    {
        Scenario.atLevel(6).run(Scenario.FUNDS).run("""
            place 7 b1 BUY LIMIT 1@4
            => ACCEPTED #1 hold 4 of 2 (996/4 v2)
            place 8 b1 BUY LIMIT 1@5
            => ACCEPTED #2 hold 5 of 2 (995/5 v2)
            place 7 b2 BUY LIMIT 1@5
            => ACCEPTED #3 hold 5 of 2 (991/9 v3)
            place 9 s1 SELL LIMIT 1@9
            => ACCEPTED #4 hold 1 of 1 (99/1 v2)
            place 8 s1 SELL LIMIT 1@8
            => ACCEPTED #5 hold 1 of 1 (99/1 v2)
            place 9 c1 BUY STOP_LOSS 1 stop:20
            => ACCEPTED #6 hold 21 of 2 (979/21 v2)
            place 9 c2 SELL TAKE_PROFIT 1 stop:19
            => ACCEPTED #7 hold 1 of 1 (98/2 v3)
            place 8 c1 SELL STOP_LOSS 1 stop:2
            => ACCEPTED #8 hold 1 of 1 (98/2 v3)
            place 7 c2 BUY TAKE_PROFIT 1 stop:3
            => ACCEPTED #9 hold 4 of 2 (987/13 v4)
            status 1 DELISTED
            => STATUS_CHANGED 1 TRADING to DELISTED
            => CANCELED #2 INSTRUMENT_STATUS leaves 1 release 5 (1000/0 v3)
            => CANCELED #3 INSTRUMENT_STATUS leaves 1 release 5 (992/8 v5)
            => CANCELED #1 INSTRUMENT_STATUS leaves 1 release 4 (996/4 v6)
            => CANCELED #5 INSTRUMENT_STATUS leaves 1 release 1 (99/1 v4)
            => CANCELED #4 INSTRUMENT_STATUS leaves 1 release 1 (99/1 v4)
            => CANCELED #7 INSTRUMENT_STATUS leaves 1 release 1 (100/0 v5)
            => CANCELED #6 INSTRUMENT_STATUS leaves 1 release 21 (1000/0 v3)
            => CANCELED #9 INSTRUMENT_STATUS leaves 1 release 4 (1000/0 v7)
            => CANCELED #8 INSTRUMENT_STATUS leaves 1 release 1 (100/0 v5)
            => AFFECTED 9
            status 1 DELISTED
            => DUPLICATE
            status 1 TRADING
            => REJECTED INVALID_COMBINATION
            place 7 b3 BUY LIMIT 1@4
            => REJECTED INSTRUMENT_NOT_TRADING
            place 7 c3 BUY STOP_LOSS 1 stop:20
            => REJECTED INSTRUMENT_NOT_TRADING
            mass-cancel 7 * *
            => AFFECTED 0
            cancel 7 b1
            => DUPLICATE #1 CANCELED cum 0 for 0
            """);
    }

    @Test
    void shouldNotUncrossWhatIsDelisted()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            status 1 PRE_OPEN
            => STATUS_CHANGED 1 TRADING to PRE_OPEN
            place 7 b1 BUY LIMIT 1@6
            => ACCEPTED #1 hold 6 of 2 (994/6 v2)
            place 8 s1 SELL LIMIT 1@5
            => ACCEPTED #2 hold 1 of 1 (99/1 v2)
            status 1 DELISTED
            => STATUS_CHANGED 1 PRE_OPEN to DELISTED
            => CANCELED #1 INSTRUMENT_STATUS leaves 1 release 6 (1000/0 v3)
            => CANCELED #2 INSTRUMENT_STATUS leaves 1 release 1 (100/0 v3)
            => AFFECTED 2
            """);
    }

    @Test
    void shouldCheckAStatusCommand()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            status 1 ?
            => REJECTED INVALID_ENUM_VALUE
            status 2 HALT
            => REJECTED UNKNOWN_INSTRUMENT
            status 2 ?
            => REJECTED INVALID_ENUM_VALUE
            status 0 HALT
            => REJECTED UNKNOWN_INSTRUMENT
            status 1 TRADING
            => DUPLICATE
            status 1 HALT
            => STATUS_CHANGED 1 TRADING to HALT
            status 1 HALT
            => DUPLICATE
            status 1 CANCEL_ONLY
            => STATUS_CHANGED 1 HALT to CANCEL_ONLY
            status 1 POST_ONLY
            => STATUS_CHANGED 1 CANCEL_ONLY to POST_ONLY
            status 1 PRE_OPEN
            => STATUS_CHANGED 1 POST_ONLY to PRE_OPEN
            status 1 PRE_OPEN
            => DUPLICATE
            status 1 TRADING
            => STATUS_CHANGED 1 PRE_OPEN to TRADING
            """);
    }

    @Test
    void shouldTriggerWhatWasReachedMeanwhileWhenTradingBegins()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            place 8 s0 SELL LIMIT 1@5
            => ACCEPTED #1 hold 1 of 1 (99/1 v2)
            place 9 b0 BUY LIMIT 1@5
            => ACCEPTED #2 hold 5 of 2 (995/5 v2)
            => TRADE 1 #2 buys 1@5 of #1 fees 0,0 refund 0 leaves 0,0 buyer (995/0 v3)(101/0 v2) seller (99/0 v3)(1005/0 v2) revenue (-)(-)
            place 7 c1 BUY STOP_LOSS_LIMIT 1@7 stop:6
            => ACCEPTED #3 hold 7 of 2 (993/7 v2)
            status 1 PRE_OPEN
            => STATUS_CHANGED 1 TRADING to PRE_OPEN
            place 8 s1 SELL LIMIT 2@6
            => ACCEPTED #4 hold 2 of 1 (97/2 v4)
            place 9 b1 BUY LIMIT 1@6
            => ACCEPTED #5 hold 6 of 2 (989/6 v4)
            # Conditional orders do not trigger in a halt.
            status 1 HALT
            => STATUS_CHANGED 1 PRE_OPEN to HALT auction 1@6
            => TRADE 2 #5 buys 1@6 of #4 fees 0,0 refund 0 leaves 0,1 buyer (989/0 v5)(102/0 v3) seller (97/1 v5)(1011/0 v3) revenue (-)(-) auction taker BUY
            place 7 c2 BUY STOP_LOSS 1 stop:6
            => REJECTED INSTRUMENT_NOT_TRADING
            status 1 TRADING
            => STATUS_CHANGED 1 HALT to TRADING
            => TRIGGERED #3 by 6
            => TRADE 3 #3 buys 1@6 of #4 fees 0,0 refund 1 leaves 0,0 buyer (994/0 v3)(101/0 v2) seller (97/0 v6)(1017/0 v4) revenue (-)(-)
            """);
    }

    @Test
    void shouldRefuseAStopThatIsReachedInPreOpenToo()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            place 8 s0 SELL LIMIT 1@5
            => ACCEPTED #1 hold 1 of 1 (99/1 v2)
            place 9 b0 BUY LIMIT 1@5
            => ACCEPTED #2 hold 5 of 2 (995/5 v2)
            => TRADE 1 #2 buys 1@5 of #1 fees 0,0 refund 0 leaves 0,0 buyer (995/0 v3)(101/0 v2) seller (99/0 v3)(1005/0 v2) revenue (-)(-)
            status 1 PRE_OPEN
            => STATUS_CHANGED 1 TRADING to PRE_OPEN
            place 7 c1 BUY STOP_LOSS 1 stop:5
            => REJECTED STOP_WOULD_TRIGGER
            place 7 c1 BUY STOP_LOSS 1 stop:6
            => ACCEPTED #3 hold 7 of 2 (993/7 v2)
            """);
    }
}
