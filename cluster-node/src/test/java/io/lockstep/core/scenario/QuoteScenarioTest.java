package io.lockstep.core.scenario;

import io.lockstep.core.types.ClosureReason;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules of docs/trading/quotes.md that its examples do not show. */
class QuoteScenarioTest
{
    private static final String ONE_ASK = """
        quotes 7 SELL 10@11
        => ACCEPTED #1 hold 10 of 1 (90/10 v2)
        => QUOTES #1
        """;

    private static final String WITHDRAWN = """
        quotes 7
        => CANCELED #1 USER_REQUEST leaves 10 release 10 (100/0 v3)
        => QUOTES
        quotes 7
        => QUOTES
        """;

    private final Scenario scenario = Scenario.simple().run(Scenario.FUNDS);

    @Test
    void shouldKeepThePlaceOfAnUnchangedOrSmallerLevelAndLoseThatOfARefill()
    {
        scenario.run(ONE_ASK).run("""
            place 8 behind SELL LIMIT 10@11
            => ACCEPTED #2 hold 10 of 1 (90/10 v2)
            quotes 7 SELL 10@11
            => QUOTES #1
            quotes 7 SELL 8@11
            => REDUCED #1 USER_REQUEST by 2 leaves 8 release 2 (92/8 v3)
            => QUOTES #1
            place 9 a BUY LIMIT 3@11
            => ACCEPTED #3 hold 33 of 2 (967/33 v2)
            => TRADE 1 #3 buys 3@11 of #1 fees 0,0 refund 0 leaves 0,5 buyer (967/0 v3)(103/0 v2) \
            seller (92/5 v4)(1033/0 v2) revenue (-)(-)
            quotes 7 SELL 5@11
            => QUOTES #1
            quotes 7 SELL 8@11
            => CANCELED #1 USER_REQUEST leaves 5 release 5 (97/0 v5)
            => ACCEPTED #4 hold 8 of 1 (89/8 v6)
            => QUOTES #4
            place 9 b BUY LIMIT 1@11
            => ACCEPTED #5 hold 11 of 2 (956/11 v4)
            => TRADE 2 #5 buys 1@11 of #2 fees 0,0 refund 0 leaves 0,9 buyer (956/0 v5)(104/0 v3) \
            seller (90/9 v3)(1011/0 v2) revenue (-)(-)
            """);
    }

    @Test
    void shouldMoveThroughItsOwnOldQuotesButNotThroughItsOtherOrders()
    {
        scenario.run(ONE_ASK).run("""
            place 7 mine SELL LIMIT_MAKER 1@13
            => ACCEPTED #2 hold 1 of 1 (89/11 v3)
            quotes 7 BUY 1@13 1@12
            => CANCELED #1 USER_REQUEST leaves 10 release 10 (99/1 v4)
            => ACCEPTED #3 hold 12 of 2 (988/12 v2)
            => QUOTES none #3
            """);
    }

    @Test
    void shouldNameTheLevelThatIsRejectedAndKeepTheOldQuotes()
    {
        Scenario.of(Scenario.coarse()).run(Scenario.FUNDS).run("""
            quotes 7 SELL 20@100
            => ACCEPTED #1 hold 20 of 1 (80/20 v2)
            => QUOTES #1
            quotes 7 SELL 20@105 20@1005
            => REJECTED INVALID_PRICE 2
            quotes 7 SELL 20@-9223372036854775808
            => REJECTED INVALID_PRICE 1
            quotes 7 SELL 20@102
            => REJECTED PRICE_NOT_ON_TICK 1
            quotes 7 SELL 20@105 20@155
            => REJECTED PRICE_OUTSIDE_BAND 2
            quotes 7 SELL 0@100
            => REJECTED INVALID_QUANTITY 1
            quotes 7 SELL -9223372036854775808@100
            => REJECTED INVALID_QUANTITY 1
            quotes 7 SELL 25@100
            => REJECTED QUANTITY_NOT_ON_LOT 1
            quotes 7 SELL 20@70
            => REJECTED BELOW_MIN_NOTIONAL 1
            quotes 7 SELL 200@105
            => REJECTED ABOVE_MAX_NOTIONAL 1
            quotes 7 SELL 20@100 ? 20@105
            => REJECTED INVALID_ENUM_VALUE 2
            quotes 7 SELL 20@100 20@100
            => REJECTED DUPLICATE_QUOTE_LEVEL 2
            quotes 7 SELL 20@100 BUY 20@105
            => REJECTED CROSSED_QUOTES 2
            quotes 7 SELL 20@100 20@105 20@110
            => REJECTED TOO_MANY_OPEN_ORDERS
            quotes 7 SELL 20@100 90@105
            => REJECTED INSUFFICIENT_BALANCE
            quotes 1 SELL 20@100
            => REJECTED UNKNOWN_ACCOUNT
            # A kept quote may be below the minimums, and what it releases funds the new one.
            quotes 7 SELL 10@100 90@105
            => REDUCED #1 USER_REQUEST by 1 leaves 1 release 10 (90/10 v3)
            => ACCEPTED #2 hold 90 of 1 (0/100 v4)
            => QUOTES #1 #2
            """);
    }

    @Test
    void shouldCountOnlyNewOrdersAgainstRatesAndCounts()
    {
        scenario.run("""
            order-rates 7 3 0
            => ORDER_RATES 7 3 in 10 s, 0 a day
            order-limits * 2 0 0 0 0
            => ORDER_LIMITS * orders 2, algo 0, icebergs 0, lists 0, amendments 0
            """).run(ONE_ASK).run("""
            quotes 7 SELL 1@12 1@13 1@14
            => REJECTED TOO_MANY_ORDERS_IN_10_SECONDS 3
            quotes 7 SELL 10@11 1@13 1@14
            => REJECTED TOO_MANY_ORDERS_ON_EXCHANGE 2
            quotes 7 SELL 1@13 1@14
            => CANCELED #1 USER_REQUEST leaves 10 release 10 (100/0 v3)
            => ACCEPTED #2 hold 1 of 1 (99/1 v4)
            => ACCEPTED #3 hold 1 of 1 (98/2 v5)
            => QUOTES #2 #3
            quotes 7 SELL 1@14
            => CANCELED #2 USER_REQUEST leaves 1 release 1 (99/1 v6)
            => QUOTES #3
            quotes 7 SELL 1@15
            => REJECTED TOO_MANY_ORDERS_IN_10_SECONDS 3
            """);
    }

    @Test
    void shouldPlaceANewOrderAtTheLimitOfAmendments()
    {
        scenario.run(ONE_ASK).run("""
            order-limits 1 0 0 0 0 1
            => ORDER_LIMITS 1 orders 0, algo 0, icebergs 0, lists 0, amendments 1
            quotes 7 SELL 9@11
            => REDUCED #1 USER_REQUEST by 1 leaves 9 release 1 (91/9 v3)
            => QUOTES #1
            quotes 7 SELL 9@11
            => QUOTES #1
            quotes 7 SELL 8@11
            => CANCELED #1 USER_REQUEST leaves 9 release 9 (100/0 v4)
            => ACCEPTED #2 hold 8 of 1 (92/8 v5)
            => QUOTES #2
            """);
    }

    @Test
    void shouldNotLetAnOlderCommandUndoANewerOne()
    {
        scenario.run(ONE_ASK).run("""
            wait 10
            quotes 7 SELL 10@11
            => QUOTES #1
            quotes 7 SELL 10@12 age 5
            => REJECTED STALE_REQUEST
            quotes 7 age 5
            => REJECTED STALE_REQUEST
            quotes 7 SELL 10@12 age -61
            => REJECTED STALE_REQUEST
            """);
    }

    @ParameterizedTest
    @ValueSource(strings = {"HALT", "CANCEL_ONLY"})
    void shouldOnlyCancelInAStoppedInstrument(final String status)
    {
        scenario.run(ONE_ASK).run("""
            status 1 %1$s
            => STATUS_CHANGED 1 TRADING to %1$s
            quotes 7 SELL 10@11
            => REJECTED INSTRUMENT_NOT_TRADING
            """.formatted(status)).run(WITHDRAWN);
    }

    @Test
    void shouldOnlyCancelForASuspendedAccount()
    {
        scenario.run(ONE_ASK).run("""
            account 7 status SUSPENDED
            => ACCOUNT_CHANGED 7 SUSPENDED group 0
            quotes 7 SELL 10@11
            => REJECTED ACCOUNT_NOT_ACTIVE
            """).run(WITHDRAWN);
    }

    @Test
    void shouldOnlyCancelInAClosedExchange()
    {
        scenario.run(ONE_ASK).close(ClosureReason.OPERATOR, 0).run("""
            quotes 7 SELL 10@11
            => REJECTED EXCHANGE_CLOSED
            """).run(WITHDRAWN);
    }

    @Test
    void shouldRecogniseQuotesWithTheLongIdsAfterARestore()
    {
        scenario.close(ClosureReason.OPERATOR, 999_999_999_999_999L).open().run("""
            quotes 7 SELL 1@11 1@12
            => ACCEPTED #999999999999999 hold 1 of 1 (99/1 v2)
            => ACCEPTED #1000000000000000 hold 1 of 1 (98/2 v3)
            => QUOTES #999999999999999 #1000000000000000
            query 7 q:1000000000000000
            => STATUS #1000000000000000 NEW cum 0 for 0
            quotes 7 SELL 1@12
            => CANCELED #999999999999999 USER_REQUEST leaves 1 release 1 (99/1 v4)
            => QUOTES #1000000000000000
            """);
    }

    @Test
    void shouldCrossTheBookButNotItselfBeforeAnAuction()
    {
        scenario.run(ONE_ASK).run("""
            status 1 PRE_OPEN
            => STATUS_CHANGED 1 TRADING to PRE_OPEN
            quotes 8 BUY 5@12 SELL 5@12
            => REJECTED CROSSED_QUOTES 2
            quotes 8 BUY 5@12
            => ACCEPTED #2 hold 60 of 2 (940/60 v2)
            => QUOTES #2
            quotes 7 SELL 10@11
            => QUOTES #1
            """);
    }

    @Test
    void shouldLeaveARenamedQuoteAndAGuessedIdAlone()
    {
        scenario.run("""
            place 7 q:1 SELL STOP_LOSS 1 stop:5
            => ACCEPTED #1 hold 1 of 1 (99/1 v2)
            place 7 q:3 SELL LIMIT 1@20
            => ACCEPTED #2 hold 1 of 1 (98/2 v3)
            quotes 7 SELL 10@11
            => REJECTED DUPLICATE_CLIENT_ORDER_ID
            place 8 a SELL LIMIT 1@20
            => ACCEPTED #3 hold 1 of 1 (99/1 v2)
            quotes 7 SELL 10@11
            => ACCEPTED #4 hold 10 of 1 (88/12 v4)
            => QUOTES #4
            amend 7 q:4 9 as mine
            => RENAMED #4 from q:4 to mine
            => REDUCED #4 USER_REQUEST by 1 leaves 9 release 1 (89/11 v5)
            quotes 7
            => QUOTES
            """);
    }
}
