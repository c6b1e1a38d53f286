package io.lockstep.deploy.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lockstep.deploy.chaos.TrackedCommand.Answer;
import io.lockstep.deploy.chaos.TrackedCommand.Kind;
import org.junit.jupiter.api.Test;

class CommandHistoryTest
{
    private final CommandHistory history = new CommandHistory("c0");
    private final String first = history.nextId();
    private final TrackedCommand order = history.add(Kind.SELL, 10);
    private final String second = history.nextId();
    private final TrackedCommand deposit = history.add(Kind.DEPOSIT, 20);

    private void recordBoth()
    {
        history.onRecorded(first, 5, 77);
        history.onRecorded(second, 6, 0);
    }

    @Test
    void shouldFindNothingWhenAllIsAsAnswered()
    {
        order.onAnswer(Answer.APPLIED, 77, 15);
        deposit.onAnswer(Answer.APPLIED, 0, 25);
        recordBoth();
        history.onRecorded("wealth", 7, 0);
        history.onRecorded("c00-1", 8, 0);

        assertEquals(Discrepancies.NONE, history.compare());
        assertEquals(2, history.answeredCount());
    }

    @Test
    void shouldFindAnAcknowledgedOrderThatIsMissing()
    {
        order.onAnswer(Answer.APPLIED, 77, 15);
        history.onRecorded(second, 6, 0);

        assertEquals(new Discrepancies(1, 0, 0, 0), history.compare());
    }

    @Test
    void shouldFindAnOrderThatWasAppliedTwice()
    {
        recordBoth();
        history.onRecorded(first, 7, 78);

        assertEquals(new Discrepancies(0, 1, 0, 0), history.compare());
    }

    @Test
    void shouldFindAnotherResultThanWasAnswered()
    {
        order.onAnswer(Answer.APPLIED, 78, 15);
        deposit.onAnswer(Answer.REJECTED, 0, 25);
        recordBoth();

        assertEquals(new Discrepancies(0, 0, 2, 0), history.compare());
    }

    @Test
    void shouldFindWhatNobodyAskedFor()
    {
        history.onRecorded(history.nextId(), 7, 0);

        assertEquals(new Discrepancies(0, 0, 1, 0), history.compare());
    }

    @Test
    void shouldFindACommandThatOvertookAnAnswer()
    {
        order.onAnswer(Answer.APPLIED, 77, 15);
        history.onRecorded(first, 6, 77);
        history.onRecorded(second, 5, 0);

        assertEquals(new Discrepancies(0, 0, 0, 1), history.compare());
    }

    @Test
    void shouldLetCommandsUnderWayTogetherComeInAnyOrder()
    {
        order.onAnswer(Answer.APPLIED, 77, 30);
        history.onRecorded(first, 6, 77);
        history.onRecorded(second, 5, 0);

        assertEquals(Discrepancies.NONE, history.compare());
    }

    @Test
    void shouldAllowAnythingButTwiceWithoutAnAnswer()
    {
        history.onRecorded(second, 6, 0);

        assertEquals(Discrepancies.NONE, history.compare());
    }

    @Test
    void shouldReadEachNodeAfresh()
    {
        order.onAnswer(Answer.APPLIED, 77, 15);
        recordBoth();
        history.forgetRecords();

        assertEquals(new Discrepancies(1, 0, 0, 0), history.compare());

        recordBoth();
        assertEquals(Discrepancies.NONE, history.compare());
    }
}
