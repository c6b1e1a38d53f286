package io.lockstep.deploy.chaos;

import io.lockstep.sbe.common.RejectCode;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;

class FloodTallyTest
{
    private final FloodTally tally = new FloodTally();

    private void send(final int count)
    {
        IntStream.range(0, count).forEach((i) -> tally.onSent(true));
    }

    private void answer(final int count, final RejectCode code)
    {
        IntStream.range(0, count).forEach((i) -> tally.onAnswer(true, code));
    }

    @Test
    void shouldAcceptALightUserThatOvertakesTheFloodOrIsSlowByItself()
    {
        send(30_000);
        tally.onSent(false);
        answer(100, RejectCode.NONE);
        tally.onAnswer(false, RejectCode.NONE);
        answer(29_800, RejectCode.BUSY);
        tally.onSent(false);
        send(30_000);
        answer(30_100, RejectCode.NONE);
        tally.onAnswer(false, RejectCode.NONE);

        assertEquals(List.of(), tally.findings());
    }

    @Test
    void shouldFindAWaitBehindTheFloodAnUnknownOutcomeAndAWrongReject()
    {
        send(30_000);
        tally.onSent(false);
        answer(25_000, RejectCode.NONE);
        tally.onAnswer(false, RejectCode.BUSY);
        tally.onUnknown(2);

        assertEquals(
            List.of("2 unknown outcomes", "valid orders were rejected: {BUSY=1}",
            "a light user waited behind 25000 orders, over 24576"),
            tally.findings());
    }

    @Test
    void shouldNotPassWithoutAnswers()
    {
        assertEquals(List.of("the flooder got 0 answers, and the light user 0"), tally.findings());
    }
}
