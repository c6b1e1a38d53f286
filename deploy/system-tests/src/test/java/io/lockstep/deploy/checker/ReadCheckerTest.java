package io.lockstep.deploy.checker;

import io.lockstep.deploy.chaos.topology.Markets;
import io.lockstep.sbe.common.BalanceReason;
import io.lockstep.sbe.common.CloseReason;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReadCheckerTest
{
    private static final Action READ = new Action.Read(Story.ACCOUNT, Story.MARKET);
    private static final Action CANCEL = new Action.Cancel(Story.ACCOUNT, Story.MARKET, "id.x");

    private final Story story = new Story();
    private OrderSnapshot open;

    @BeforeEach
    void placeAnOrder()
    {
        story.place(1, Story.buy("id.x", 6, 5));
        open = story.facts(1);
    }

    @Test
    void shouldAcceptTheOldStateUntilTheChangeIsAnswered()
    {
        story.command(story.cancelled(1, CloseReason.USER_REQUEST));
        story.answer(story.request(RequestKind.CANCEL, CANCEL), ActionResult.of(ActionResult.Outcome.UNKNOWN, ""));
        readOrder(Story.success(false, open));
        story.assertFindings();
        story.answer(story.request(RequestKind.CANCEL, CANCEL), Story.success(true, story.facts(1)));
        readOrder(Story.success(false, story.facts(1)));
        story.assertFindings();
        readOrder(Story.success(false, open));
        story.assertFindings(Violation.Rule.WRONG_READ);
    }

    @Test
    void shouldFindAnAcknowledgedOrderThatIsUnknown()
    {
        readOrder(ActionResult.rejected("UNKNOWN_ORDER"));
        story.assertFindings(Violation.Rule.WRONG_READ);
    }

    @Test
    void shouldFindOpenOrdersThatLackAnAcknowledgedOne()
    {
        story.place(2, Story.buy("id.y", 5, 5));
        story.answer(story.request(RequestKind.READ_OPEN_ORDERS, READ), Story.success(false, open, story.facts(2)));
        story.assertFindings();
        story.answer(story.request(RequestKind.READ_OPEN_ORDERS, READ), Story.success(false, open));
        story.assertFindings(Violation.Rule.WRONG_READ);
    }

    @Test
    void shouldFindABalanceThatLacksAnAcknowledgedDeposit()
    {
        final Action.Money deposit = Story.money(BalanceReason.DEPOSIT, "id.d");
        final Balance balance = new Balance(Markets.QUOTE, 100, 0);
        story.command(story.moved(deposit, 100, balance));
        story.answer(story.request(RequestKind.DEPOSIT, deposit), Story.paid(false, "", balance));
        story.answer(story.request(RequestKind.READ_BALANCES, READ), Story.paid(false, "", balance));
        story.assertFindings();
        story.answer(
            story.request(RequestKind.READ_BALANCES, READ), Story.paid(false, "", new Balance(Markets.QUOTE, 0, 0)));
        story.assertFindings(Violation.Rule.WRONG_READ);
    }

    private void readOrder(final ActionResult verdict)
    {
        story.answer(story.request(Protocol.HTTP, RequestKind.READ_ORDER, false, 1, READ), verdict);
    }
}
