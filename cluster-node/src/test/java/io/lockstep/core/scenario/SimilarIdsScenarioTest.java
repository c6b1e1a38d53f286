package io.lockstep.core.scenario;

import org.junit.jupiter.api.Test;

/** Below feature level 9, order-000081 and order-030040 have the same hash, as do ticket-00043 and ticket-30000. */
class SimilarIdsScenarioTest
{
    private static final String ORIGINALS = """
        place 7 order-000081 BUY LIMIT 10@5
        => ACCEPTED #1 hold 50 of 2 (950/50 v2)
        replace 7 order-000081 next LIMIT 10@4
        => REPLACED #1 by #2 10@4 hold 40 of 2 (960/40 v3)
        oco 7 order-000081 SELL 5 p1 LIMIT_MAKER @12 s1 STOP_LOSS stop:8
        => LIST #3 OCO order-000081
        => ACCEPTED #3 hold 5 of 1 (95/5 v2)
        => ACCEPTED #4 hold 0 of 1 (95/5 v2)
        adjust 8 asset 2 amount 5 id a1 note ticket-00043
        => ADJUSTMENT 8 asset 2 5 (1005/0 v2) note ticket-00043
        """;
    private static final String RESENDS = """
        replace 7 order-000081 next LIMIT 10@4
        => DUPLICATE #2 NEW cum 0 for 0
        oco 7 order-000081 SELL 5 p1 LIMIT_MAKER @12 s1 STOP_LOSS stop:8
        => DUPLICATE #3 NEW cum 0 for 0
        => DUPLICATE #4 PENDING_TRIGGER cum 0 for 0
        adjust 8 asset 2 amount 5 id a1 note ticket-00043
        => DUPLICATE 1005/0
        """;

    @Test
    void shouldNotTakeACommandWithASimilarIdForAResend()
    {
        Scenario.simple().run(Scenario.FUNDS).run(ORIGINALS).run(RESENDS).run("""
            replace 7 order-030040 next LIMIT 10@4
            => REJECTED DUPLICATE_CLIENT_ORDER_ID
            oco 7 order-030040 SELL 5 p1 LIMIT_MAKER @12 s1 STOP_LOSS stop:8
            => REJECTED DUPLICATE_CLIENT_ORDER_ID
            adjust 8 asset 2 amount 5 id a1 note ticket-30000
            => REJECTED DUPLICATE_TRANSFER_ID
            """);
    }

    @Test
    void shouldReplayALogOfLevelEightAsItWasAnswered()
    {
        Scenario.atLevel(8).run(Scenario.FUNDS).run(ORIGINALS)
            .run(RESENDS.replace("order-000081", "order-030040").replace("ticket-00043", "ticket-30000"));
    }

    @Test
    void shouldRecogniseAResendAfterTheLevelWasRaised()
    {
        Scenario.atLevel(8).run(Scenario.FUNDS).run(ORIGINALS).raiseLevel().run(RESENDS);
    }
}
