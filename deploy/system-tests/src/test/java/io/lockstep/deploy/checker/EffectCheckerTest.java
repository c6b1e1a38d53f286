package io.lockstep.deploy.checker;

import io.lockstep.deploy.chaos.topology.Markets;
import io.lockstep.sbe.common.BalanceReason;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.Side;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

class EffectCheckerTest
{
    private static final ActionResult REJECT = ActionResult.rejected("INSUFFICIENT_BALANCE");
    private static final ActionResult UNKNOWN = ActionResult.of(ActionResult.Outcome.UNKNOWN, "");
    private static final Action.Place ORDER = Story.buy("id.x", 6, 5);
    private static final Action.Money WITHDRAWAL = Story.money(BalanceReason.WITHDRAWAL, "id.w");
    private static final Balance EMPTY = new Balance(Markets.QUOTE, 0, 0);

    private final Story story = new Story();

    @Test
    void shouldAcceptTrueAnswersToCopiesAndRetries()
    {
        story.answer(story.request(RequestKind.LIMIT, ORDER), REJECT);
        final Request request = story.request(RequestKind.LIMIT, ORDER);
        story.answer(request, ActionResult.rejected("BUSY"));
        story.answer(request, UNKNOWN);
        story.command(story.placed(1, ORDER));
        story.answer(request, Story.success(true, story.facts(1)));
        story.answer(story.request(RequestKind.LIMIT, ORDER), Story.success(true, story.facts(1)));
        story.answer(story.request(RequestKind.WITHDRAWAL, WITHDRAWAL), UNKNOWN);
        story.assertFindings();
    }

    @Test
    void shouldTakeAllChangesOfQuotesAsOneEffectAndFindAHalfAppliedOne()
    {
        final OrderTerms bid = OrderTerms.quote(Side.BUY, 1, 5);
        final OrderTerms smallerBid = OrderTerms.quote(Side.BUY, 1, 3);
        final OrderTerms ask = OrderTerms.quote(Side.SELL, 9, 5);
        final OrderTerms nextAsk = OrderTerms.quote(Side.SELL, 8, 5);
        story.command(quoted(1, ask), quoted(2, bid));
        answerQuotes(2, List.of(bid, ask), story.facts(2), story.facts(1));
        story.command(
            story.cancelled(1, CloseReason.USER_REQUEST), () -> story.ledger.onAmended(2, 3), quoted(3, nextAsk));
        answerQuotes(5, List.of(smallerBid, nextAsk), story.facts(2), story.facts(3));
        story.assertFindings();

        story.command(quoted(4, ask));
        answerQuotes(6, List.of(smallerBid, ask), story.facts(2), story.facts(4));
        story.assertFindings(Violation.Rule.EFFECT_WITHOUT_REQUEST, Violation.Rule.SUCCESS_WITHOUT_EFFECT);
    }

    private Runnable quoted(final long orderId, final OrderTerms terms)
    {
        final RecordedOrder order = new RecordedOrder(orderId, Story.ACCOUNT, Story.MARKET, terms);
        order.isQuote = true;
        return () -> story.ledger.onPlaced(order, OrderStatus.NEW, 0);
    }

    private void answerQuotes(final long eventSeq, final List<OrderTerms> levels, final OrderSnapshot... orders)
    {
        final Action quotes = new Action.Quotes(Story.ACCOUNT, Story.MARKET, levels);
        story.answer(story.request(Protocol.SBE, RequestKind.QUOTES, false, 0, quotes), new ActionResult(
            ActionResult.Outcome.SUCCESS, "", false, 0, eventSeq, 0, 0, List.of(orders), null, List.of()));
    }

    @Test
    void shouldFindARejectThatWasApplied()
    {
        story.answer(story.request(RequestKind.WITHDRAWAL, WITHDRAWAL), REJECT);
        story.command(story.moved(WITHDRAWAL, -100, EMPTY));
        story.assertFindings(Violation.Rule.REJECT_HAD_EFFECT);
    }

    @Test
    void shouldFindABusyAnswerThatWasApplied()
    {
        story.answer(story.request(RequestKind.LIMIT, ORDER), ActionResult.rejected("BUSY"));
        story.command(story.placed(1, ORDER));
        story.assertFindings(Violation.Rule.REJECT_HAD_EFFECT);
    }

    @Test
    void shouldFindAnAppliedRejectBehindTheDuplicateOfALaterRetry()
    {
        story.answer(story.request(RequestKind.LIMIT, ORDER), REJECT);
        story.command(story.placed(1, ORDER));
        story.place(2, Story.buy("id.y", 5, 5));
        story.answer(story.request(RequestKind.LIMIT, ORDER), Story.success(true, story.facts(1)));
        story.assertFindings(Violation.Rule.REJECT_HAD_EFFECT);
    }

    @Test
    void shouldFindCopiesWithDifferentVerdicts()
    {
        final Request request = story.request(RequestKind.WITHDRAWAL, WITHDRAWAL);
        story.answer(request, REJECT);
        story.command(story.moved(WITHDRAWAL, -100, EMPTY));
        story.answer(request, Story.paid(false, "", EMPTY));
        story.assertFindings(Violation.Rule.COPIES_DISAGREE);
    }

    @Test
    void shouldFindACopyThatPlacesASecondOrder()
    {
        final Request request = story.place(1, ORDER);
        cancel(1);
        story.command(story.placed(2, ORDER));
        story.answer(request, Story.success(false, story.facts(2)));
        story.assertFindings(Violation.Rule.APPLIED_TWICE);
    }

    @Test
    void shouldLetANewRequestHaveTheIdOfACancelledOrder()
    {
        story.place(1, ORDER);
        cancel(1);
        story.place(2, ORDER);
        story.assertFindings();
    }

    @Test
    void shouldFindAnUnknownOutcomeWithTwoEffects()
    {
        final Request request = story.request(RequestKind.LIMIT, ORDER);
        story.answer(request, UNKNOWN);
        story.answer(request, UNKNOWN);
        story.command(story.placed(1, ORDER));
        cancel(1);
        story.command(story.placed(2, ORDER));
        story.assertFindings(Violation.Rule.APPLIED_TWICE);
    }

    @Test
    void shouldFindMoneyMovedAgainByARetry()
    {
        for (int i = 0; i < 2; i++)
        {
            story.answer(story.request(RequestKind.WITHDRAWAL, WITHDRAWAL), UNKNOWN);
            story.command(story.moved(WITHDRAWAL, -100, EMPTY));
        }
        story.assertFindings(Violation.Rule.APPLIED_TWICE);
    }

    @Test
    void shouldFindARetryOfAFilledOrderAppliedUnderTheReleasedRule()
    {
        fillTwice(false);
        story.assertFindings(Violation.Rule.APPLIED_TWICE);
    }

    @Test
    void shouldFreeTheIdOfAFilledOrderUnderBinancesRule()
    {
        fillTwice(true);
        story.assertFindings();
    }

    @Test
    void shouldFindAnOldOrderAnsweredToANewRequestUnderBinancesRule()
    {
        story.command(story.placed(1, ORDER), fill(1));
        story.answer(
            story.request(Protocol.HTTP, RequestKind.LIMIT, true, 0, ORDER), Story.success(false, story.facts(1)));
        story.answer(
            story.request(Protocol.HTTP, RequestKind.LIMIT, true, 0, ORDER), Story.success(true, story.facts(1)));
        story.assertFindings(Violation.Rule.SUCCESS_WITHOUT_EFFECT);
    }

    @Test
    void shouldFindASuccessWithoutAnEvent()
    {
        story.answer(story.request(RequestKind.WITHDRAWAL, WITHDRAWAL), Story.paid(false, "", EMPTY));
        story.assertFindings(Violation.Rule.SUCCESS_WITHOUT_EFFECT);
    }

    @Test
    void shouldFindAnOrderPlacedWithOtherTerms()
    {
        story.command(story.placed(1, Story.buy("id.x", 6, 9)));
        story.answer(story.request(RequestKind.LIMIT, ORDER), Story.success(false, story.facts(1)));
        story.assertFindings(Violation.Rule.EFFECT_WITHOUT_REQUEST, Violation.Rule.SUCCESS_WITHOUT_EFFECT);
    }

    @Test
    void shouldFindARepeatThatPosesAsTheFirstAnswer()
    {
        story.answer(story.place(1, ORDER), Story.success(false, story.facts(1)));
        story.assertFindings(Violation.Rule.REPEAT_NOT_MARKED);
    }

    @Test
    void shouldFindARepeatWithANewTime()
    {
        final Request request = story.place(1, ORDER);
        story.answer(request, received(1, null));
        story.assertFindings();
        story.answer(request, received(2, null));
        story.assertFindings(Violation.Rule.WRONG_DESCRIPTION);
    }

    @Test
    void shouldFindAStateFromTheMiddleOfTheCommand()
    {
        story.command(story.placed(1, ORDER), fill(1));
        story.answer(
            story.request(RequestKind.LIMIT, ORDER),
            Story.success(false, new OrderSnapshot(1, OrderStatus.NEW, 6, 5, 0, 0)));
        story.assertFindings(Violation.Rule.WRONG_DESCRIPTION);
    }

    @Test
    void shouldFindOtherFills()
    {
        story.command(story.placed(1, ORDER), fill(1));
        final Request request = story.request(RequestKind.LIMIT, ORDER);
        story.answer(request, received(1, List.of(new Fill(1, 6, 5, 0))));
        story.assertFindings();
        story.answer(request, received(1, List.of(new Fill(1, 5, 5, 0))));
        story.assertFindings(Violation.Rule.WRONG_DESCRIPTION);
    }

    @Test
    void shouldFindAMassCancelThatLeavesAnOrderOut()
    {
        story.place(1, ORDER);
        story.place(2, Story.buy("id.y", 5, 5));
        story.command(story.cancelled(1, CloseReason.MASS_CANCEL), story.cancelled(2, CloseReason.MASS_CANCEL));
        story.answer(story.request(RequestKind.CANCEL_ALL, new Action.CancelAll(Story.ACCOUNT, Story.MARKET)),
            Story.success(false, story.facts(1)));
        story.assertFindings(Violation.Rule.WRONG_DESCRIPTION);
    }

    @ParameterizedTest
    @CsvSource({"true, 2, true", "false, 2, false", "true, 1, false"})
    void shouldLetACancelOverSbeFindItsOrderCancelledOnlyIfItWas(
        final boolean isDuplicate, final long asOfEventSeq, final boolean isTrue)
    {
        story.place(1, ORDER);
        story.command(story.cancelled(1, CloseReason.MASS_CANCEL));
        story.answer(story.request(RequestKind.CANCEL_ALL, new Action.CancelAll(Story.ACCOUNT, Story.MARKET)),
            Story.success(false, story.facts(1)));
        final Action cancel = new Action.Cancel(Story.ACCOUNT, Story.MARKET, ORDER.terms().clientOrderId());
        story.answer(story.request(Protocol.SBE, RequestKind.CANCEL, false, 0, cancel), new ActionResult(
            ActionResult.Outcome.SUCCESS, "", isDuplicate, 1, asOfEventSeq, 0, 1, List.of(story.facts(1)), null,
            List.of()));

        story.assertFindings(isTrue ?
            new Violation.Rule[0] : new Violation.Rule[]{Violation.Rule.SUCCESS_WITHOUT_EFFECT});
    }

    @Test
    void shouldFindAReleasedWithdrawalAnsweredAsHeld()
    {
        final Action.Money hold = Story.money(BalanceReason.WITHDRAWAL_HOLD, "id.w");
        final Action.Money release = Story.money(BalanceReason.WITHDRAWAL_RELEASE, "id.w");
        final Balance held = new Balance(Markets.QUOTE, 0, 100);
        final Balance free = new Balance(Markets.QUOTE, 100, 0);
        final Request request = story.request(RequestKind.HOLD, hold);
        story.command(story.moved(hold, -100, held));
        story.answer(request, Story.paid(false, "HELD", held));
        story.command(story.moved(release, 100, free));
        story.answer(story.request(RequestKind.RELEASE, release), Story.paid(false, "", free));
        story.answer(request, Story.paid(true, "RELEASED", free));
        story.assertFindings();
        story.answer(request, Story.paid(true, "HELD", held));
        story.assertFindings(Violation.Rule.WRONG_DESCRIPTION);
    }

    private ActionResult received(final long timeMs, final List<Fill> fills)
    {
        return new ActionResult(
            ActionResult.Outcome.SUCCESS, "", true, 1, 0, timeMs, 1, List.of(story.facts(1)), fills, List.of());
    }

    private Runnable fill(final long orderId)
    {
        return () -> story.ledger.onFill(orderId, new Fill(orderId, 6, 5, 0), 5, 30, 0);
    }

    private void fillTwice(final boolean hasBinanceRule)
    {
        for (long orderId = 1; orderId <= 2; orderId++)
        {
            story.command(story.placed(orderId, ORDER), fill(orderId));
            story.answer(story.request(Protocol.HTTP, RequestKind.LIMIT, hasBinanceRule, 0, ORDER),
                Story.success(false, story.facts(orderId)));
        }
    }

    private void cancel(final long orderId)
    {
        story.command(story.cancelled(orderId, CloseReason.USER_REQUEST));
        story.answer(story.request(RequestKind.CANCEL, new Action.Cancel(Story.ACCOUNT, Story.MARKET, "id.x")),
            Story.success(false, story.facts(orderId)));
    }
}
