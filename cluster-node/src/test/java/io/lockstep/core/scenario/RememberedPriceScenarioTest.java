package io.lockstep.core.scenario;

import io.lockstep.core.instrument.InstrumentDefinition;
import io.lockstep.core.types.Code16;
import io.lockstep.core.types.InstrumentStatus;
import io.lockstep.core.types.RejectCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Remembered prices stay exact through changes of the rules. Trades and auctions are shown in ticks. */
class RememberedPriceScenarioTest
{
    private static Scenario tradedAt(final int price)
    {
        return Scenario.simple().run(Scenario.FUNDS).run("""
            place 8 first SELL LIMIT 1@%1$d
            => ACCEPTED #1 hold 1 of 1 (99/1 v2)
            place 9 first BUY LIMIT 1@%1$d
            => ACCEPTED #2 hold %1$d of 2 (%2$d/%1$d v2)
            => TRADE 1 #2 buys 1@%1$d of #1 fees 0,0 refund 0 leaves 0,0 buyer (%2$d/0 v3)(101/0 v2) seller (99/0 v3)(%3$d/0 v2) revenue (-)(-)
            """.formatted(price, 1_000 - price, 1_000 + price));
    }

    @Test
    void shouldKeepTheLastPriceThroughAMistakenTick()
    {
        tradedAt(190).run("""
            update 1 tick:100 band:1000
            => UPDATED 1 tick 100 from 100 to 1000000, lot 1 from 1 to 1000000, last 190
            update 1 tick:1
            => UPDATED 1 tick 1 from 100 to 1000000, lot 1 from 1 to 1000000, last 190
            place 7 a BUY LIMIT 1@190
            => ACCEPTED #3 hold 190 of 2 (810/190 v2)
            place 7 b SELL STOP_LOSS 1 stop:180
            => ACCEPTED #4 hold 1 of 1 (99/1 v2)
            place 7 c BUY LIMIT 1@170
            => REJECTED PRICE_OUTSIDE_BAND
            """);
    }

    @Test
    void shouldKeepTheReferencePriceOfTheCreation()
    {
        Scenario.of(Scenario.referring(190)).run(Scenario.FUNDS).run("""
            update 1 tick:100 band:1000
            => UPDATED 1 tick 100 from 100 to 1000000, lot 1 from 1 to 1000000
            update 1 tick:1
            => UPDATED 1 tick 1 from 100 to 1000000, lot 1 from 1 to 1000000
            place 7 a BUY LIMIT 1@209
            => ACCEPTED #1 hold 209 of 2 (791/209 v2)
            """);
    }

    @Test
    void shouldCentreTheBandBetweenTwoTicksAndBeyondALimit()
    {
        tradedAt(109).run("""
            # The band is from 87.2 to 130.8.
            update 1 tick:10 band:2000
            => UPDATED 1 tick 10 from 10 to 1000000, lot 1 from 1 to 1000000, last 109
            place 7 a SELL LIMIT 1@80
            => REJECTED PRICE_OUTSIDE_BAND
            place 7 a SELL LIMIT 1@140
            => REJECTED PRICE_OUTSIDE_BAND
            place 7 a SELL LIMIT 1@130
            => ACCEPTED #3 hold 1 of 1 (99/1 v2)
            update 1 minPrice:200
            => UPDATED 1 tick 10 from 200 to 1000000, lot 1 from 1 to 1000000, last 109
            => CANCELED #3 INSTRUMENT_STATUS leaves 1 release 1 (100/0 v3)
            => AFFECTED 1
            place 7 b SELL LIMIT 1@210
            => REJECTED PRICE_OUTSIDE_BAND
            place 7 b SELL LIMIT 1@200
            => ACCEPTED #4 hold 1 of 1 (99/1 v4)
            """);
    }

    @Test
    void shouldNeitherCancelNorRejectAnOrderNextToTheLastPrice()
    {
        tradedAt(13).run("""
            place 7 a SELL STOP_LOSS 1 stop:10
            => ACCEPTED #3 hold 1 of 1 (99/1 v2)
            update 1 tick:5
            => UPDATED 1 tick 5 from 5 to 1000000, lot 1 from 1 to 1000000, last 13
            place 7 b SELL STOP_LOSS 1 stop:10
            => ACCEPTED #4 hold 1 of 1 (98/2 v3)
            place 7 c SELL STOP_LOSS 1 stop:15
            => REJECTED STOP_WOULD_TRIGGER
            oco 7 l BUY 1 p LIMIT_MAKER @10 s STOP_LOSS_LIMIT @15 stop:15
            => LIST #5 OCO l
            => ACCEPTED #5 hold 10 of 2 (990/10 v2)
            => ACCEPTED #6 hold 5 of 2 (985/15 v3)
            """);
    }

    @Test
    void shouldTrailFromTheExactBestPrice()
    {
        tradedAt(109).run("""
            trail 500 7 a SELL STOP_LOSS 1
            => ACCEPTED #3 hold 1 of 1 (99/1 v2)
            => FOLLOWING #3 by 500 from 109
            update 1 tick:10
            => UPDATED 1 tick 10 from 10 to 1000000, lot 1 from 1 to 1000000, last 109
            # It would trigger at 114.45, so it holds for 120, and 5 % more.
            trail 500 7 b BUY STOP_LOSS 1
            => ACCEPTED #4 hold 126 of 2 (874/126 v2)
            => FOLLOWING #4 by 500 from 109
            place 8 c SELL LIMIT 1@100
            => ACCEPTED #5 hold 1 of 1 (98/1 v4)
            place 9 c BUY LIMIT 1@100
            => ACCEPTED #6 hold 100 of 2 (791/100 v4)
            => TRADE 2 #6 buys 1@10 of #5 fees 0,0 refund 0 leaves 0,0 buyer (791/0 v5)(102/0 v3) seller (98/0 v5)(1209/0 v3) revenue (-)(-)
            => TRIGGERED #3 by 100
            => EXPIRED #3 NO_LIQUIDITY leaves 1 release 1 (100/0 v3)
            """);
    }

    @Test
    void shouldTriggerByThePriceThatReachedTheStop()
    {
        Scenario.of(Scenario.referring(13)).run(Scenario.FUNDS).run("""
            place 7 a SELL STOP_LOSS 1 stop:15
            => ACCEPTED #1 hold 1 of 1 (99/1 v2)
            place 8 b SELL LIMIT 1@13
            => ACCEPTED #2 hold 1 of 1 (99/1 v2)
            place 9 b BUY LIMIT 1@13
            => ACCEPTED #3 hold 13 of 2 (987/13 v2)
            status 1 HALT
            => STATUS_CHANGED 1 PRE_OPEN to HALT auction 1@13
            => TRADE 1 #3 buys 1@13 of #2 fees 0,0 refund 0 leaves 0,0 buyer (987/0 v3)(101/0 v2) seller (99/0 v3)(1013/0 v2) revenue (-)(-) auction taker BUY
            update 1 tick:5
            => UPDATED 1 tick 5 from 5 to 1000000, lot 1 from 1 to 1000000, last 13
            status 1 TRADING
            => STATUS_CHANGED 1 HALT to TRADING
            => TRIGGERED #1 by 13
            => EXPIRED #1 NO_LIQUIDITY leaves 1 release 1 (100/0 v3)
            """);
    }

    @Test
    void shouldOpenAtTheTickNearestToTheExactPrice()
    {
        Scenario.of(Scenario.referring(19)).run(Scenario.FUNDS).run("""
            update 1 tick:10
            => UPDATED 1 tick 10 from 10 to 1000000, lot 1 from 1 to 1000000
            place 8 a SELL LIMIT 1@10
            => ACCEPTED #1 hold 1 of 1 (99/1 v2)
            place 9 a BUY LIMIT 1@30
            => ACCEPTED #2 hold 30 of 2 (970/30 v2)
            status 1 TRADING
            => STATUS_CHANGED 1 PRE_OPEN to TRADING auction 1@2
            => TRADE 1 #2 buys 1@2 of #1 fees 0,0 refund 10 leaves 0,0 buyer (980/0 v3)(101/0 v2) seller (99/0 v3)(1020/0 v2) revenue (-)(-) auction taker BUY
            """);
    }

    @Test
    void shouldListAgainAtTheOperatorsPrice()
    {
        tradedAt(100).run("""
            status 1 DELISTED
            => STATUS_CHANGED 1 TRADING to DELISTED
            reference-price 2 10
            => REJECTED UNKNOWN_INSTRUMENT
            reference-price 1 0
            => REJECTED INVALID_REFERENCE_DATA
            reference-price 1 10
            => REFERENCE_PRICE 1 10
            reference-price 1 10
            => DUPLICATE
            status 1 PRE_OPEN
            => STATUS_CHANGED 1 DELISTED to PRE_OPEN
            place 7 a BUY STOP_LOSS 1 stop:10
            => REJECTED STOP_WOULD_TRIGGER
            place 7 a BUY STOP_LOSS 1 stop:15
            => ACCEPTED #3 hold 16 of 2 (984/16 v2)
            place 8 b SELL LIMIT 1@9
            => ACCEPTED #4 hold 1 of 1 (98/1 v4)
            place 9 b BUY LIMIT 1@50
            => ACCEPTED #5 hold 50 of 2 (850/50 v4)
            status 1 TRADING
            => STATUS_CHANGED 1 PRE_OPEN to TRADING auction 1@10
            => TRADE 2 #5 buys 1@10 of #4 fees 0,0 refund 40 leaves 0,0 buyer (890/0 v5)(102/0 v3) seller (98/0 v5)(1110/0 v3) revenue (-)(-) auction taker BUY
            """);
    }

    @Test
    void shouldLetOnlyATradeTriggerAStop()
    {
        tradedAt(100).run("""
            place 7 a SELL STOP_LOSS 1 stop:90
            => ACCEPTED #3 hold 1 of 1 (99/1 v2)
            trail 1000 7 b SELL STOP_LOSS 1
            => ACCEPTED #4 hold 1 of 1 (98/2 v3)
            => FOLLOWING #4 by 1000 from 100
            reference-price 1 50
            => REFERENCE_PRICE 1 50
            trail 1000 7 c SELL STOP_LOSS 1
            => ACCEPTED #5 hold 1 of 1 (97/3 v4)
            => FOLLOWING #5 by 1000 from -
            place 8 d SELL LIMIT 1@50
            => ACCEPTED #6 hold 1 of 1 (98/1 v4)
            place 9 d BUY LIMIT 1@50
            => ACCEPTED #7 hold 50 of 2 (850/50 v4)
            => TRADE 2 #7 buys 1@50 of #6 fees 0,0 refund 0 leaves 0,0 buyer (850/0 v5)(102/0 v3) seller (98/0 v5)(1150/0 v3) revenue (-)(-)
            => TRIGGERED #3 by 50
            => EXPIRED #3 NO_LIQUIDITY leaves 1 release 1 (98/2 v5)
            => TRIGGERED #4 by 50
            => EXPIRED #4 NO_LIQUIDITY leaves 1 release 1 (99/1 v6)
            """);
    }

    @ParameterizedTest
    @CsvSource({
        "7, BASEQUOTE, NONE", "8, BASEQUOTE, ALREADY_EXISTS", "8, _BA__SEQUOTE____, ALREADY_EXISTS",
        "8, BASEQUOT, NONE", "8, BASE_QUOTE_____2, NONE"})
    void shouldRejectASecondSpellingOfASymbol(final int featureLevel, final String symbol, final RejectCode expected)
    {
        assertEquals(expected, Scenario.atLevel(featureLevel).machine().createInstrument(new InstrumentDefinition(
            2, Code16.of(symbol), 1, 2, 0, 0, 1, 1, 9, 1, 1, 9, 0, 99, 5, 4, 0, 0, 0, InstrumentStatus.HALT)).code());
    }
}
