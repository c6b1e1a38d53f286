package io.lockstep.core.scenario;

import io.lockstep.core.order.OrderState;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Changes of trading rules. The tables show prices in ticks and quantities in lots, except in commands. */
class InstrumentUpdateScenarioTest
{
    @Test
    void shouldCancelWhatIsOffTheNewStepsAndKeepTheQueue()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            place 8 a SELL LIMIT 4@10
            => ACCEPTED #1 hold 4 of 1 (96/4 v2)
            place 7 b SELL LIMIT 3@10
            => ACCEPTED #2 hold 3 of 1 (97/3 v2)
            place 7 c SELL LIMIT 2@10
            => ACCEPTED #3 hold 2 of 1 (95/5 v3)
            place 7 d BUY LIMIT 2@7
            => ACCEPTED #4 hold 14 of 2 (986/14 v2)
            update 1 tick:5 lot:2
            => UPDATED 1 tick 5 from 5 to 1000000, lot 2 from 2 to 1000000
            => CANCELED #2 INSTRUMENT_STATUS leaves 3 release 3 (98/2 v4)
            => CANCELED #4 INSTRUMENT_STATUS leaves 2 release 14 (1000/0 v3)
            => AFFECTED 2
            update 1 tick:5
            => DUPLICATE
            place 9 e BUY LIMIT 2@12
            => REJECTED PRICE_NOT_ON_TICK
            place 9 f BUY LIMIT 3@10
            => REJECTED QUANTITY_NOT_ON_LOT
            place 9 g BUY LIMIT 4@10
            => ACCEPTED #5 hold 40 of 2 (960/40 v2)
            => TRADE 1 #5 buys 2@2 of #1 fees 0,0 refund 0 leaves 0,0 buyer (960/0 v3)(104/0 v2) seller (96/0 v3)(1040/0 v2) revenue (-)(-)
            query 8 a
            => STATUS #1 FILLED cum 2 for 40
            query 7 c
            => STATUS #3 NEW cum 0 for 0
            """);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Timeout(value = 20, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void shouldReachNoStopAtTheLargestPrice(final boolean hadTrailingStop)
    {
        final Scenario scenario = Scenario.atLevel(7).run(Scenario.FUNDS).run("""
            place 8 a SELL LIMIT 1@5
            => ACCEPTED #1 hold 1 of 1 (99/1 v2)
            place 7 b BUY LIMIT 1@5
            => ACCEPTED #2 hold 5 of 2 (995/5 v2)
            => TRADE 1 #2 buys 1@5 of #1 fees 0,0 refund 0 leaves 0,0 buyer (995/0 v3)(101/0 v2) seller (99/0 v3)(1005/0 v2) revenue (-)(-)
            """);
        if (hadTrailingStop)
        {
            scenario.run("""
                trail 1000 7 t BUY STOP_LOSS_LIMIT 1@9
                => ACCEPTED #3 hold 9 of 2 (986/9 v4)
                => FOLLOWING #3 by 1000 from 5
                cancel 7 t
                => CANCELED #3 USER_REQUEST leaves 1 release 9 (995/0 v5)
                """);
        }
        scenario.run("""
            update 1 minPrice:9223372036854775807 maxPrice:9223372036854775807
            => UPDATED 1 tick 1 from 9223372036854775807 to 9223372036854775807, lot 1 from 1 to 1000000, last 9223372036854775807
            status 1 POST_ONLY
            => STATUS_CHANGED 1 TRADING to POST_ONLY
            status 1 TRADING
            => STATUS_CHANGED 1 POST_ONLY to TRADING
            """);
    }

    @Test
    void shouldRejectRulesThatContradictEachOther()
    {
        Scenario.simple().run("""
            update 2 tick:5
            => REJECTED UNKNOWN_INSTRUMENT
            update 1 tick:0
            => REJECTED INVALID_REFERENCE_DATA
            update 1 tick:5 minPrice:7
            => REJECTED INVALID_REFERENCE_DATA
            update 1 lot:9223372036854775807
            => REJECTED INVALID_REFERENCE_DATA
            update 1 band:10001
            => REJECTED INVALID_REFERENCE_DATA
            """);
    }

    @Test
    void shouldApplyTighterLimitsToNewOrdersOnly()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            place 7 a SELL LIMIT 1@10
            => ACCEPTED #1 hold 1 of 1 (99/1 v2)
            place 7 b SELL LIMIT 1@90
            => ACCEPTED #2 hold 1 of 1 (98/2 v3)
            update 1 minQuantity:2 minNotional:50 orders:1
            => UPDATED 1 tick 1 from 1 to 1000000, lot 1 from 2 to 1000000
            place 7 c SELL LIMIT 5@10
            => REJECTED TOO_MANY_OPEN_ORDERS
            place 8 d SELL LIMIT 4@10
            => REJECTED BELOW_MIN_NOTIONAL
            update 1 maxPrice:50
            => UPDATED 1 tick 1 from 1 to 50, lot 1 from 2 to 1000000
            => CANCELED #2 INSTRUMENT_STATUS leaves 1 release 1 (99/1 v4)
            => AFFECTED 1
            """);
    }

    @Test
    void shouldCancelAWholeListForOnePendingOrder()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            oto 7 m w BUY LIMIT 1@5 then q SELL LIMIT 1@9
            => LIST #1 OTO m
            => ACCEPTED #1 hold 5 of 2 (995/5 v2)
            => PENDING #2
            update 1 tick:5
            => UPDATED 1 tick 5 from 5 to 1000000, lot 1 from 1 to 1000000
            => CANCELED #2 INSTRUMENT_STATUS leaves 1 release 0 (-)
            => CANCELED #1 ORDER_LIST leaves 1 release 5 (1000/0 v3)
            => AFFECTED 2
            """);
    }

    @Test
    void shouldCancelAStopRatherThanTriggerItByRoundingAtLevel7()
    {
        final Scenario scenario = Scenario.atLevel(7).run(Scenario.FUNDS).run("""
            place 8 a SELL LIMIT 1@13
            => ACCEPTED #1 hold 1 of 1 (99/1 v2)
            place 9 b BUY LIMIT 1@13
            => ACCEPTED #2 hold 13 of 2 (987/13 v2)
            => TRADE 1 #2 buys 1@13 of #1 fees 0,0 refund 0 leaves 0,0 buyer (987/0 v3)(101/0 v2) seller (99/0 v3)(1013/0 v2) revenue (-)(-)
            place 7 c SELL STOP_LOSS 1 stop:10
            => ACCEPTED #3 hold 1 of 1 (99/1 v2)
            place 7 d SELL STOP_LOSS 1 stop:5
            => ACCEPTED #4 hold 1 of 1 (98/2 v3)
            update 1 tick:5
            => UPDATED 1 tick 5 from 5 to 1000000, lot 1 from 1 to 1000000, last 10
            => CANCELED #3 INSTRUMENT_STATUS leaves 1 release 1 (99/1 v4)
            => AFFECTED 1
            """);

        final OrderState closed = scenario.machine().queryOrders(8, 1, 1).orderState();
        assertEquals(13, closed.steps().price(closed.priceTicks()), "a closed order keeps its price");
    }

    @Test
    void shouldResumeWhatTheHaltStopped()
    {
        Scenario.simple().run("""
            status 1 POST_ONLY
            => STATUS_CHANGED 1 TRADING to POST_ONLY
            halt
            => STATUS_CHANGED 1 POST_ONLY to HALT
            halt
            => DUPLICATE
            resume
            => STATUS_CHANGED 1 HALT to POST_ONLY
            => AFFECTED 1
            resume
            => DUPLICATE
            halt
            => STATUS_CHANGED 1 POST_ONLY to HALT
            status 1 HALT
            => STATUS_CHANGED 1 HALT to HALT
            resume
            => DUPLICATE
            status 1 HALT
            => DUPLICATE
            """);
    }

    @Test
    void shouldListADelistedInstrumentAgainFromLevel7()
    {
        final String delisting = """
            status 1 DELISTED
            => STATUS_CHANGED 1 TRADING to DELISTED
            status 1 PRE_OPEN
            """;

        Scenario.atLevel(6).run(delisting + "=> REJECTED INVALID_COMBINATION");
        Scenario.simple().run(Scenario.FUNDS).run(delisting + """
            => STATUS_CHANGED 1 DELISTED to PRE_OPEN
            place 7 a SELL LIMIT 1@10
            => ACCEPTED #1 hold 1 of 1 (99/1 v2)
            """);
    }

    @Test
    void shouldNotTriggerATrailingBuyWhoseTriggerIsBeyondTheHighestPrice()
    {
        Scenario.atLevel(7).run(Scenario.FUNDS).run("""
            place 8 a SELL LIMIT 1@5
            => ACCEPTED #1 hold 1 of 1 (99/1 v2)
            place 7 b BUY LIMIT 1@5
            => ACCEPTED #2 hold 5 of 2 (995/5 v2)
            => TRADE 1 #2 buys 1@5 of #1 fees 0,0 refund 0 leaves 0,0 buyer (995/0 v3)(101/0 v2) seller (99/0 v3)(1005/0 v2) revenue (-)(-)
            trail 1000 7 t BUY STOP_LOSS 1
            => ACCEPTED #3 hold 7 of 2 (988/7 v4)
            => FOLLOWING #3 by 1000 from 5
            update 1 tick:7 minPrice:9223372036854775807 maxPrice:9223372036854775807
            => UPDATED 1 tick 7 from 9223372036854775807 to 9223372036854775807, lot 1 from 1 to 1000000, last 9223372036854775807
            status 1 POST_ONLY
            => STATUS_CHANGED 1 TRADING to POST_ONLY
            status 1 TRADING
            => STATUS_CHANGED 1 POST_ONLY to TRADING
            """);
    }
}
