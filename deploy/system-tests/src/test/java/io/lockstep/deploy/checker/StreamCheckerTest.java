package io.lockstep.deploy.checker;

import io.lockstep.deploy.chaos.topology.Markets;
import io.lockstep.sbe.common.BalanceReason;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.Side;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.Collections;

class StreamCheckerTest
{
    private static final Balance BALANCE = new Balance(Markets.QUOTE, 100, 0);

    private final Story story = new Story();
    private final StreamRecording stream = story.subscribe();

    /** A limit order; an order by quote quantity that ends after its trade; a deposit. All are told truly. */
    @BeforeEach
    void tellEverything()
    {
        story.place(1, Story.buy("id.x", 4, 5));
        final Action.Place market =
            new Action.Place(Story.ACCOUNT, Story.MARKET, OrderTerms.marketByQuote("id.y", Side.BUY, 20), "");
        story.command(story.placed(2, market), () -> story.ledger.onFill(2, new Fill(1, 5, 3, 0), 3, 15, 1),
            () -> story.ledger.onClosed(2, OrderStatus.FILLED, CloseReason.BUDGET_SPENT));
        story.answer(story.request(RequestKind.MARKET_BY_QUOTE, market), Story.success(false, story.facts(2)));
        final Action.Money deposit = Story.money(BalanceReason.DEPOSIT, "id.d");
        story.command(story.moved(deposit, 100, BALANCE));
        story.answer(story.request(RequestKind.DEPOSIT, deposit), Story.paid(false, "", BALANCE));

        stream.reports.add(
            new StreamRecording.Report(1, "NEW", new OrderSnapshot(1, OrderStatus.NEW, 4, 5, 0, 0), null));
        stream.reports.add(
            new StreamRecording.Report(2, "NEW", new OrderSnapshot(2, OrderStatus.NEW, 0, 3, 0, 0), null));
        stream.reports.add(trade(OrderStatus.FILLED, 3, 5));
        stream.updates.add(new StreamRecording.BalanceUpdate(Markets.QUOTE, 100));
        stream.positions.add(BALANCE);
    }

    @Test
    void shouldAcceptACompleteStream()
    {
        story.assertFindings();
    }

    @Test
    void shouldFindALastReportThatIsNotFinal()
    {
        stream.reports.set(2, trade(OrderStatus.PARTIALLY_FILLED, 3, 5));
        story.assertFindings(Violation.Rule.NOT_FINAL);
    }

    @Test
    void shouldFindAQuantityThatChanges()
    {
        stream.reports.set(2, trade(OrderStatus.FILLED, 4, 5));
        story.assertFindings(Violation.Rule.QUANTITY_CHANGES);
    }

    @Test
    void shouldFindAWrongFill()
    {
        stream.reports.set(2, trade(OrderStatus.FILLED, 3, 6));
        story.assertFindings(Violation.Rule.WRONG_MESSAGE);
    }

    @Test
    void shouldFindAMissingFirstReport()
    {
        stream.reports.remove(0);
        story.assertFindings(Violation.Rule.MISSING_REPORT);
    }

    @Test
    void shouldMissTheLastReportOnlyOnAnUnbrokenStream()
    {
        stream.reports.remove(2);
        story.assertFindings(Violation.Rule.MISSING_REPORT);
        stream.isUnbroken = false;
        story.assertFindings();
    }

    @Test
    void shouldFindAGapBeforeTheBreak()
    {
        stream.isUnbroken = false;
        stream.reports.remove(1);
        story.assertFindings(Violation.Rule.MISSING_REPORT);
    }

    @Test
    void shouldFindARepeatedReport()
    {
        stream.reports.add(stream.reports.get(2));
        story.assertFindings(Violation.Rule.WRONG_MESSAGE);
    }

    @Test
    void shouldFindReportsOutOfOrder()
    {
        Collections.swap(stream.reports, 0, 1);
        story.assertFindings(Violation.Rule.WRONG_MESSAGE);
    }

    @Test
    void shouldFindAMissingBalanceUpdateAndAWrongPosition()
    {
        stream.updates.clear();
        stream.positions.add(new Balance(Markets.QUOTE, 99, 0));
        story.assertFindings(Violation.Rule.WRONG_MESSAGE, Violation.Rule.MISSING_REPORT);
    }

    @Test
    void shouldFindAMissingPositionOfAnAssetThatIsNeverTold()
    {
        stream.positions.clear();
        story.assertFindings(Violation.Rule.MISSING_REPORT);
    }

    @Test
    void shouldFindTheStatusOfAListThatDoesNotExist()
    {
        stream.lists.add(new StreamRecording.ListStatus(1, true));
        story.assertFindings(Violation.Rule.WRONG_MESSAGE);
    }

    private static StreamRecording.Report trade(final OrderStatus status, final long quantity, final long price)
    {
        return new StreamRecording.Report(
            3, "TRADE", new OrderSnapshot(2, status, 0, quantity, 3, 15), new Fill(1, price, 3, 0));
    }
}
