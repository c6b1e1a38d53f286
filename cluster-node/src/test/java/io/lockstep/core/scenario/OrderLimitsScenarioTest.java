package io.lockstep.core.scenario;

import org.junit.jupiter.api.Test;

/** Limits on counts of open orders and on amendments. */
class OrderLimitsScenarioTest
{
    @Test
    void shouldCountEachKindInAnInstrument()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            order-limits 1 0 2 1 1 0
            => ORDER_LIMITS 1 orders 0, algo 2, icebergs 1, lists 1, amendments 0
            oco 7 l SELL 1 p TAKE_PROFIT stop:12 s STOP_LOSS stop:8
            => LIST #1 OCO l
            => ACCEPTED #1 hold 1 of 1 (99/1 v2)
            => ACCEPTED #2 hold 0 of 1 (99/1 v2)
            place 7 a SELL STOP_LOSS 1 stop:7
            => REJECTED TOO_MANY_ALGO_ORDERS
            trail 100 7 a SELL STOP_LOSS 1 stop:7
            => REJECTED TOO_MANY_ALGO_ORDERS
            oto 7 m w BUY LIMIT 1@5 then q SELL LIMIT 1@9
            => REJECTED TOO_MANY_ORDER_LISTS
            place 7 i SELL LIMIT 5@20 show:1
            => ACCEPTED #3 hold 5 of 1 (94/6 v3)
            place 7 j SELL LIMIT 5@20 show:1
            => REJECTED TOO_MANY_ICEBERG_ORDERS
            place 8 a SELL STOP_LOSS 1 stop:7
            => ACCEPTED #4 hold 1 of 1 (99/1 v2)
            cancel-list 7 l
            => CANCELED #1 USER_REQUEST leaves 1 release 1 (95/5 v4)
            => CANCELED #2 ORDER_LIST leaves 1 release 0 (-)
            place 7 a SELL STOP_LOSS 1 stop:7
            => ACCEPTED #5 hold 1 of 1 (94/6 v5)
            """);
    }

    @Test
    void shouldCountEachKindOverAllInstruments()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            order-limits * 4 1 1 1 0
            => ORDER_LIMITS * orders 4, algo 1, icebergs 1, lists 1, amendments 0
            oco 7 l SELL 5 p LIMIT_MAKER @12 show:1 s STOP_LOSS stop:8
            => LIST #1 OCO l
            => ACCEPTED #1 hold 5 of 1 (95/5 v2)
            => ACCEPTED #2 hold 0 of 1 (95/5 v2)
            place 7 a SELL STOP_LOSS 1 stop:7
            => REJECTED TOO_MANY_ALGO_ORDERS_ON_EXCHANGE
            place 7 i SELL LIMIT 5@20 show:1
            => REJECTED TOO_MANY_ICEBERG_ORDERS_ON_EXCHANGE
            oto 7 m w BUY LIMIT 1@5 then q SELL LIMIT 1@9
            => REJECTED TOO_MANY_ORDER_LISTS_ON_EXCHANGE
            order-limits * 2 0 0 0 0
            => ORDER_LIMITS * orders 2, algo 0, icebergs 0, lists 0, amendments 0
            place 7 b SELL LIMIT 1@20
            => REJECTED TOO_MANY_ORDERS_ON_EXCHANGE
            """);
    }

    @Test
    void shouldLimitTheAmendmentsOfAnOrder()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            order-limits 1 0 0 0 0 1
            => ORDER_LIMITS 1 orders 0, algo 0, icebergs 0, lists 0, amendments 1
            place 7 a SELL LIMIT 5@20
            => ACCEPTED #1 hold 5 of 1 (95/5 v2)
            amend 7 a 4
            => REDUCED #1 USER_REQUEST by 1 leaves 4 release 1 (96/4 v3)
            amend 7 a 4
            => DUPLICATE #1 NEW cum 0 for 0
            amend 7 a 3
            => REJECTED TOO_MANY_AMENDMENTS
            cancel 7 a
            => CANCELED #1 USER_REQUEST leaves 4 release 4 (100/0 v4)
            """);
    }

    @Test
    void shouldRejectInvalidLimits()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            order-limits 2 0 1 0 0 0
            => REJECTED UNKNOWN_INSTRUMENT
            order-limits 1 0 -1 0 0 0
            => REJECTED INVALID_REFERENCE_DATA
            order-limits 1 1 0 0 0 0
            => REJECTED INVALID_REFERENCE_DATA
            order-limits * 0 0 0 0 1
            => REJECTED INVALID_REFERENCE_DATA
            order-limits * 0 0 0 0 0
            => DUPLICATE
            """);
    }
}
