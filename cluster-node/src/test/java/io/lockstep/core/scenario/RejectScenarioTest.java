package io.lockstep.core.scenario;

import org.junit.jupiter.api.Test;

class RejectScenarioTest
{
    @Test
    void shouldAnswerWithTheFirstRuleThatANewOrderBreaks()
    {
        Scenario.of(Scenario.coarse()).run(Scenario.FUNDS).run("""
            place 7 used SELL LIMIT 20@150
            => ACCEPTED #1 hold 20 of 1 (80/20 v2)
            account 7 status SUSPENDED
            => ACCOUNT_CHANGED 7 SUSPENDED group 0
            status 1 HALT
            => STATUS_CHANGED 1 TRADING to HALT
            place 6 b!d ? LIMIT/GTD 10/quote:0 until:0 2
            => REJECTED INVALID_REQUEST_ID
            place 6 a ? LIMIT/GTD 10/quote:0 until:0 2
            => REJECTED INVALID_ENUM_VALUE
            place 6 a BUY LIMIT/GTD 10/quote:0 until:0 2
            => REJECTED UNKNOWN_ACCOUNT
            place 1 a BUY LIMIT/GTD 10/quote:0 until:0 2
            => REJECTED UNKNOWN_ACCOUNT
            place 7 used BUY LIMIT/GTD 10/quote:0 until:0 2
            => REJECTED DUPLICATE_CLIENT_ORDER_ID
            place 7 a BUY LIMIT/GTD 10/quote:0 until:0 2
            => REJECTED ACCOUNT_NOT_ACTIVE
            account 7 status ACTIVE
            => ACCOUNT_CHANGED 7 ACTIVE group 0
            place 7 a BUY LIMIT/GTD 10/quote:0 until:0 2
            => REJECTED UNKNOWN_INSTRUMENT
            place 7 a BUY LIMIT/GTD 10/quote:0 until:0
            => REJECTED INSTRUMENT_NOT_TRADING
            status 1 TRADING
            => STATUS_CHANGED 1 HALT to TRADING
            place 7 a BUY LIMIT/GTD 10/quote:0 until:0
            => REJECTED INVALID_COMBINATION
            place 7 a BUY LIMIT/GTD 10@1001 show:5 until:0
            => REJECTED INVALID_EXPIRY
            place 7 a BUY LIMIT/GTD 10@1001 show:5 until:100
            => REJECTED INVALID_PRICE
            place 7 a BUY LIMIT/GTD 10@4 show:5 until:100
            => REJECTED INVALID_PRICE
            place 7 a BUY LIMIT/GTD 10@901 show:5 until:100
            => REJECTED PRICE_NOT_ON_TICK
            place 7 a BUY LIMIT/GTD 10@900 show:5 until:100
            => REJECTED PRICE_OUTSIDE_BAND
            place 7 a BUY LIMIT/GTD 10@100 show:5 until:100
            => REJECTED INVALID_QUANTITY
            place 7 a BUY LIMIT/GTD 1010@100 show:5 until:100
            => REJECTED INVALID_QUANTITY
            place 7 a BUY LIMIT/GTD 25@100 show:5 until:100
            => REJECTED QUANTITY_NOT_ON_LOT
            place 7 a BUY LIMIT/GTD 40@100 show:5 until:100
            => REJECTED INVALID_QUANTITY
            place 7 a BUY LIMIT/GTD 40@100 show:25 until:100
            => REJECTED QUANTITY_NOT_ON_LOT
            place 8 other SELL LIMIT 20@75
            => ACCEPTED #2 hold 20 of 1 (80/20 v2)
            place 7 second SELL LIMIT 20@150
            => ACCEPTED #3 hold 20 of 1 (60/40 v3)
            place 7 a BUY LIMIT/GTD 20@55 until:100
            => REJECTED TOO_MANY_OPEN_ORDERS
            cancel 7 second
            => CANCELED #3 USER_REQUEST leaves 2 release 20 (80/20 v4)
            place 7 a BUY LIMIT_MAKER 20@70
            => REJECTED BELOW_MIN_NOTIONAL
            place 7 a BUY LIMIT_MAKER 1000@75
            => REJECTED ABOVE_MAX_NOTIONAL
            place 7 a BUY LIMIT_MAKER 20@75
            => REJECTED WOULD_TAKE_LIQUIDITY
            place 7 a BUY LIMIT 20@75
            => REJECTED INSUFFICIENT_BALANCE
            """);
    }

    @Test
    void shouldAnswerWithTheFirstRuleThatAMarketOrderBreaks()
    {
        Scenario.of(Scenario.coarse()).run(Scenario.FUNDS).run("""
            place 7 a BUY MARKET 25/quote:0
            => REJECTED INVALID_COMBINATION
            place 7 a BUY MARKET/IOC 25/quote:0
            => REJECTED INVALID_QUANTITY
            place 7 a BUY MARKET quote:-1
            => REJECTED INVALID_QUANTITY
            place 7 a BUY MARKET 10
            => REJECTED INVALID_QUANTITY
            place 7 a BUY MARKET 25
            => REJECTED QUANTITY_NOT_ON_LOT
            place 8 s1 SELL LIMIT 20@75
            => ACCEPTED #1 hold 20 of 1 (80/20 v2)
            place 8 s2 SELL LIMIT 20@80
            => ACCEPTED #2 hold 20 of 1 (60/40 v3)
            place 7 first SELL LIMIT 20@150
            => ACCEPTED #3 hold 20 of 1 (80/20 v2)
            place 7 second SELL LIMIT 20@150
            => ACCEPTED #4 hold 20 of 1 (60/40 v3)
            place 7 a BUY MARKET quote:100
            => REJECTED TOO_MANY_OPEN_ORDERS
            cancel 7 second
            => CANCELED #4 USER_REQUEST leaves 2 release 20 (80/20 v4)
            cancel 8 s1
            => CANCELED #1 USER_REQUEST leaves 2 release 20 (80/20 v4)
            cancel 8 s2
            => CANCELED #2 USER_REQUEST leaves 2 release 20 (100/0 v5)
            place 7 a BUY MARKET/GTC/EXPIRE_TAKER quote:100
            => REJECTED NO_LIQUIDITY
            place 8 s3 SELL LIMIT 20@75
            => ACCEPTED #5 hold 20 of 1 (80/20 v6)
            place 7 a BUY MARKET quote:750
            => REJECTED BELOW_MIN_NOTIONAL
            place 7 a BUY MARKET quote:20001
            => REJECTED ABOVE_MAX_NOTIONAL
            place 7 a BUY MARKET/FOK 20/quote:100
            => REJECTED BELOW_MIN_NOTIONAL
            place 7 a BUY MARKET quote:1500
            => REJECTED INSUFFICIENT_BALANCE
            """);
    }

    @Test
    void shouldRefuseAConditionalOrderOfAnotherShape()
    {
        Scenario.of(Scenario.coarse()).run(Scenario.FUNDS).run("""
            place 7 a BUY STOP_LOSS 20/quote:100 stop:5
            => REJECTED INVALID_COMBINATION
            place 7 a SELL STOP_LOSS quote:100 stop:5
            => REJECTED INVALID_COMBINATION
            place 7 a BUY STOP_LOSS 20
            => REJECTED INVALID_COMBINATION
            place 7 a BUY STOP_LOSS 20@100 stop:5
            => REJECTED INVALID_COMBINATION
            place 7 a BUY STOP_LOSS/FOK 20 stop:5
            => REJECTED INVALID_COMBINATION
            place 7 a BUY TAKE_PROFIT/GTD 20 stop:5 until:100
            => REJECTED INVALID_COMBINATION
            place 7 a BUY TAKE_PROFIT 20 stop:5 show:10
            => REJECTED INVALID_COMBINATION
            place 7 a BUY STOP_LOSS_LIMIT 20 stop:5
            => REJECTED INVALID_COMBINATION
            place 7 a BUY STOP_LOSS_LIMIT quote:100 stop:5
            => REJECTED INVALID_COMBINATION
            place 7 a BUY LIMIT 20@100 stop:5
            => REJECTED INVALID_COMBINATION
            place 7 a BUY MARKET 20 stop:5
            => REJECTED INVALID_COMBINATION
            """);
    }

    @Test
    void shouldAnswerWithTheFirstRuleThatAConditionalOrderBreaks()
    {
        Scenario.of(Scenario.coarse()).run(Scenario.FUNDS).run("""
            place 7 a BUY STOP_LOSS_LIMIT/GTD 10@3 stop:7 until:0
            => REJECTED INVALID_EXPIRY
            place 7 a BUY STOP_LOSS_LIMIT/GTD 10@3 stop:4 until:100
            => REJECTED INVALID_PRICE
            place 7 a BUY STOP_LOSS_LIMIT 10@7 stop:4
            => REJECTED PRICE_NOT_ON_TICK
            # Outside of the band, which does not matter yet.
            place 7 a BUY STOP_LOSS_LIMIT 10@5 stop:4
            => REJECTED INVALID_PRICE
            place 7 a BUY STOP_LOSS_LIMIT 10@5 stop:1005
            => REJECTED INVALID_PRICE
            place 7 a BUY STOP_LOSS_LIMIT 10@5 stop:7
            => REJECTED PRICE_NOT_ON_TICK
            place 7 a BUY STOP_LOSS_LIMIT 10@5 stop:10
            => REJECTED INVALID_QUANTITY
            place 7 a BUY STOP_LOSS quote:0 stop:10
            => REJECTED INVALID_QUANTITY
            place 7 a BUY STOP_LOSS 10 stop:10
            => REJECTED INVALID_QUANTITY
            place 7 a BUY STOP_LOSS 25 stop:10
            => REJECTED QUANTITY_NOT_ON_LOT
            place 8 s1 SELL LIMIT 20@75
            => ACCEPTED #1 hold 20 of 1 (80/20 v2)
            place 9 b1 SELL LIMIT 20@75
            => ACCEPTED #2 hold 20 of 1 (80/20 v2)
            place 7 a BUY STOP_LOSS 20 stop:70
            => REJECTED BELOW_MIN_NOTIONAL
            place 7 a BUY STOP_LOSS 1000 stop:70
            => REJECTED ABOVE_MAX_NOTIONAL
            place 7 a BUY STOP_LOSS 20 stop:75
            => REJECTED INSUFFICIENT_BALANCE
            deposit 9 asset 2 amount 9000 id more
            => DEPOSIT 9 asset 2 9000 (10000/0 v2)
            place 9 b2 BUY LIMIT/IOC/EXPIRE_MAKER 20@75
            => ACCEPTED #3 hold 1500 of 2 (8500/1500 v3)
            => TRADE 1 #3 buys 2@15 of #1 fees 0,0 refund 0 leaves 0,0 buyer (8500/0 v4)(100/20 v3) seller (80/0 v3)(2500/0 v2) revenue (-)(-)
            place 7 a BUY STOP_LOSS 20 stop:75
            => REJECTED STOP_WOULD_TRIGGER
            place 7 a BUY STOP_LOSS 20 stop:80
            => REJECTED INSUFFICIENT_BALANCE
            place 7 a BUY STOP_LOSS quote:1499 stop:80
            => REJECTED BELOW_MIN_NOTIONAL
            place 7 a BUY STOP_LOSS quote:20001 stop:80
            => REJECTED ABOVE_MAX_NOTIONAL
            place 7 a BUY STOP_LOSS quote:1500 stop:80
            => REJECTED INSUFFICIENT_BALANCE
            """);
    }

    @Test
    void shouldRefuseAmountsThatDoNotFit()
    {
        Scenario.of(Scenario.huge()).run(Scenario.FUNDS).run("""
            place 7 a BUY LIMIT 3@4000000000000000000
            => REJECTED AMOUNT_OVERFLOW
            place 7 a BUY LIMIT 9223372036854775807@9223372036854775807
            => REJECTED AMOUNT_OVERFLOW
            place 7 a BUY STOP_LOSS 3 stop:4000000000000000000
            => REJECTED AMOUNT_OVERFLOW
            # The notional fits, with a twentieth more it does not.
            place 7 a BUY STOP_LOSS 1 stop:9000000000000000000
            => REJECTED AMOUNT_OVERFLOW
            place 7 a SELL STOP_LOSS 1 stop:9000000000000000000
            => ACCEPTED #1 hold 1 of 1 (99/1 v2)
            place 7 b BUY STOP_LOSS_LIMIT 1@9000000000000000000 stop:1
            => REJECTED INSUFFICIENT_BALANCE
            place 7 b SELL LIMIT 9223372036854775807@1 show:9223372036854775806
            => REJECTED INSUFFICIENT_BALANCE
            """);
    }

    @Test
    void shouldAnswerWithTheFirstRuleThatAReplacementBreaks()
    {
        Scenario.of(Scenario.coarse()).run(Scenario.FUNDS).run("""
            place 7 live SELL LIMIT 20@150
            => ACCEPTED #1 hold 20 of 1 (80/20 v2)
            place 7 waits BUY STOP_LOSS quote:1500 stop:80
            => REJECTED INSUFFICIENT_BALANCE
            deposit 7 asset 2 amount 9000 id more
            => DEPOSIT 7 asset 2 9000 (10000/0 v2)
            place 7 waits BUY STOP_LOSS quote:1500 stop:80
            => ACCEPTED #2 hold 1500 of 2 (8500/1500 v3)
            account 7 status CANCEL_ONLY
            => ACCOUNT_CHANGED 7 CANCEL_ONLY group 0
            status 1 HALT
            => STATUS_CHANGED 1 TRADING to HALT
            replace 7 gone b!d MARKET 25
            => REJECTED INVALID_REQUEST_ID
            replace 6 gone a MARKET 25
            => REJECTED UNKNOWN_ACCOUNT
            replace 7 gone live MARKET 25
            => REJECTED DUPLICATE_CLIENT_ORDER_ID
            replace 7 gone a MARKET 25
            => REJECTED ACCOUNT_NOT_ACTIVE
            account 7 status ACTIVE
            => ACCOUNT_CHANGED 7 ACTIVE group 0
            replace 7 b!d a MARKET 25
            => REJECTED INVALID_REQUEST_ID
            replace 7 gone a MARKET 25
            => REJECTED UNKNOWN_ORDER
            replace 7 waits a MARKET 25
            => REJECTED INVALID_COMBINATION
            replace 7 live a MARKET 25
            => REJECTED INVALID_COMBINATION
            replace 7 waits a LIMIT 25@100
            => REJECTED INVALID_COMBINATION
            replace 7 live a LIMIT 25@100
            => REJECTED INSTRUMENT_NOT_TRADING
            status 1 TRADING
            => STATUS_CHANGED 1 HALT to TRADING
            replace 7 live a LIMIT/GTD 25@3
            => REJECTED INVALID_COMBINATION
            replace 7 live a LIMIT 25@3
            => REJECTED INVALID_PRICE
            replace 7 live a LIMIT 25@100
            => REJECTED QUANTITY_NOT_ON_LOT
            replace 7 live a LIMIT 1000@100
            => REJECTED ABOVE_MAX_NOTIONAL
            replace 7 live a LIMIT 200@50
            => REJECTED INSUFFICIENT_BALANCE
            replace 7 live a LIMIT 100@100
            => REPLACED #1 by #3 10@20 hold 100 of 1 (0/100 v3)
            cancel 7 live
            => DUPLICATE #1 CANCELED cum 0 for 0
            replace 7 live b LIMIT 100@100
            => REJECTED ORDER_ALREADY_CLOSED CANCELED
            """);
    }

    @Test
    void shouldAnswerWithTheFirstRuleThatAnAmendmentBreaks()
    {
        Scenario.of(Scenario.coarse()).run(Scenario.FUNDS).run("""
            place 7 live SELL LIMIT 40@100
            => ACCEPTED #1 hold 40 of 1 (60/40 v2)
            deposit 7 asset 2 amount 9000 id more
            => DEPOSIT 7 asset 2 9000 (10000/0 v2)
            place 7 waits BUY STOP_LOSS 40 stop:80
            => ACCEPTED #2 hold 3360 of 2 (6640/3360 v3)
            status 1 HALT
            => STATUS_CHANGED 1 TRADING to HALT
            amend 6 b!d 0
            => REJECTED INVALID_REQUEST_ID
            amend 6 live 0
            => REJECTED UNKNOWN_ACCOUNT
            amend 7 gone 0
            => REJECTED UNKNOWN_ORDER
            amend 7 live 0
            => REJECTED INSTRUMENT_NOT_TRADING
            amend 7 waits 0
            => REJECTED INSTRUMENT_NOT_TRADING
            status 1 TRADING
            => STATUS_CHANGED 1 HALT to TRADING
            amend 7 live 0
            => REJECTED INVALID_QUANTITY
            amend 7 live 25
            => REJECTED QUANTITY_NOT_ON_LOT
            amend 7 live 50
            => REJECTED AMEND_NOT_SMALLER
            amend 7 live 10
            => REDUCED #1 USER_REQUEST by 3 leaves 1 release 30 (90/10 v3)
            """);
    }
}
