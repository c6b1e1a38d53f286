package io.lockstep.core.scenario;

import io.lockstep.core.instrument.InstrumentDefinition;
import io.lockstep.core.types.Code16;
import io.lockstep.core.types.InstrumentStatus;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/** Cases at the limits of the number range, and where two rules interact. */
@Timeout(30)
class EdgeScenarioTest
{
    private static Scenario anyPrice()
    {
        return Scenario.of(new InstrumentDefinition(
            1, Code16.of("BASE_QUOTE"), 1, 2, 0, 0, 1, 1, Long.MAX_VALUE, 1, 1, 1_000, 0, Long.MAX_VALUE,
            NULL_VALUE, 8, 0, 0, 0, InstrumentStatus.TRADING));
    }

    @Test
    void shouldRefuseAMarketOrderThatCostsMoreThanANumberHolds()
    {
        anyPrice().run("""
            deposit 7 asset 2 amount 9200000000000000000 id d1
            => DEPOSIT 7 asset 2 9200000000000000000 (9200000000000000000/0 v1)
            deposit 8 asset 1 amount 10 id d1
            => DEPOSIT 8 asset 1 10 (10/0 v1)
            place 8 s1 SELL LIMIT 1@9000000000000000000
            => ACCEPTED #1 hold 1 of 1 (9/1 v2)
            place 8 s2 SELL LIMIT 1@9000000000000000001
            => ACCEPTED #2 hold 1 of 1 (8/2 v3)
            place 7 m1 BUY MARKET 2
            => REJECTED AMOUNT_OVERFLOW
            place 7 m2 BUY MARKET/IOC 2/quote:9200000000000000000
            => ACCEPTED #3 hold 9200000000000000000 of 2 (0/9200000000000000000 v2)
            => EXPIRED #3 FOK_NOT_FILLABLE leaves 2 release 9200000000000000000 (9200000000000000000/0 v3)
            """);
    }

    @Test
    void shouldLeaveNothingOfAnOrderThatIsDone()
    {
        Scenario.simple().run("""
            deposit 7 asset 2 amount 100 id d1
            => DEPOSIT 7 asset 2 100 (100/0 v1)
            deposit 8 asset 1 amount 100 id d1
            => DEPOSIT 8 asset 1 100 (100/0 v1)
            place 8 s1 SELL LIMIT 1@5
            => ACCEPTED #1 hold 1 of 1 (99/1 v2)
            place 8 s2 SELL LIMIT 1@7
            => ACCEPTED #2 hold 1 of 1 (98/2 v3)
            place 7 b1 BUY MARKET quote:11
            => ACCEPTED #3 hold 11 of 2 (89/11 v2)
            => TRADE 1 #3 buys 1@5 of #1 fees 0,0 refund 0 leaves 1,0 buyer (89/6 v3)(1/0 v1) seller (98/1 v4)(5/0 v1) revenue (-)(-)
            => FILLED #3 BUDGET_SPENT leaves 0 release 6 (95/0 v4)
            """);
    }

    @Test
    void shouldBeDoneBeforeItMeetsItsOwnerWhereItAffordsNothing()
    {
        Scenario.simple().run("""
            deposit 7 asset 2 amount 1000 id d1
            => DEPOSIT 7 asset 2 1000 (1000/0 v1)
            deposit 7 asset 1 amount 100 id d2
            => DEPOSIT 7 asset 1 100 (100/0 v1)
            deposit 8 asset 2 amount 1000 id d1
            => DEPOSIT 8 asset 2 1000 (1000/0 v1)
            place 7 b1 BUY LIMIT 6@51
            => ACCEPTED #1 hold 306 of 2 (694/306 v2)
            place 8 b1 BUY LIMIT 7@50
            => ACCEPTED #2 hold 350 of 2 (650/350 v2)
            place 7 s1 SELL MARKET/IOC/EXPIRE_MAKER quote:50
            => REJECTED NO_LIQUIDITY
            """);
    }

    @Test
    void shouldKeepABandWhosePricesHardlyFit()
    {
        Scenario.of(new InstrumentDefinition(
            1, Code16.of("BASE_QUOTE"), 1, 2, 0, 0, 1, 1, Long.MAX_VALUE, 1, 1, 1_000, 0, Long.MAX_VALUE,
            6_000_000_000_000_000_000L, 8, 0, 0, 10_000, InstrumentStatus.TRADING)).run("""
            deposit 7 asset 2 amount 9200000000000000000 id d1
            => DEPOSIT 7 asset 2 9200000000000000000 (9200000000000000000/0 v1)
            place 7 b1 BUY LIMIT 1@6000000000000000000
            => ACCEPTED #1 hold 6000000000000000000 of 2 (3200000000000000000/6000000000000000000 v2)
            """);
    }

    @Test
    void shouldRefuseAReplacementThatShowsAPart()
    {
        Scenario.simple().run("""
            deposit 7 asset 2 amount 100 id d1
            => DEPOSIT 7 asset 2 100 (100/0 v1)
            place 7 b1 BUY LIMIT 10@5
            => ACCEPTED #1 hold 50 of 2 (50/50 v2)
            replace 7 b1 b2 LIMIT 10@5 show:2
            => REJECTED INVALID_COMBINATION
            """);
    }
}
