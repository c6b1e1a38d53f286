package io.lockstep.deploy.checker;

import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.tools.FixReply;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class FixReportsTest
{
    private static final String NEW = "35=8|17=1-1|150=0|37=1|39=0|38=5|44=4|14=0|6=0|60=19700101-00:00:00.001";
    private static final String TRADE = "35=8|17=2-1|150=F|37=1|39=1|38=5|44=4|14=3|6=4|527=9|31=4|32=3|137=1";
    private static final String EXPIRY = "35=8|17=3-1|150=4|37=1|39=4|38=5|44=4|14=3|6=4";

    private final Story story = new Story();
    private final StreamRecording dropCopy = story.subscribe(true);
    private final Action.Place place = Story.buy("id.x", 4, 5);
    private final Request request = story.request(Protocol.FIX, RequestKind.LIMIT, false, 0, place);

    @BeforeEach
    void trade()
    {
        story.command(
            story.placed(1, place), () -> story.ledger.onFill(1, new Fill(9, 4, 3, 1), 3, 12, 2),
            () -> story.ledger.onClosed(1, OrderStatus.EXPIRED, CloseReason.SELF_TRADE));
    }

    @Test
    void shouldAcceptTrueReports()
    {
        tell(NEW, NEW, TRADE, EXPIRY);
        story.assertFindings();
    }

    @Test
    void shouldFindAFillThatTheDropCopyLacks()
    {
        tell(NEW, NEW, EXPIRY);
        story.assertFindings(Violation.Rule.MISSING_REPORT);
    }

    @Test
    void shouldFindAWrongAnswer()
    {
        tell(NEW.replace("44=4", "44=3"), NEW, TRADE, EXPIRY);
        story.assertFindings(Violation.Rule.WRONG_DESCRIPTION);
    }

    @Test
    void shouldFindAWrongFee()
    {
        tell(NEW, NEW, TRADE.replace("137=1", "137=2"), EXPIRY);
        story.assertFindings(Violation.Rule.WRONG_MESSAGE);
    }

    @Test
    void shouldFindARejectOfAnOrderThatWasPlaced()
    {
        tell("35=8|150=8|39=8|58=-2010 Insufficient balance.", NEW, TRADE, EXPIRY);
        story.assertFindings(Violation.Rule.REJECT_HAD_EFFECT);
    }

    @Test
    void shouldTellABusyExchangeFromAReject()
    {
        assertEquals(ActionResult.Outcome.TURNED_AWAY, FixMapper.verdict(reply("35=j|58=-1001 Busy.")).outcome());
    }

    @Test
    void shouldFailARunWithoutFix()
    {
        assertTrue(new RunCounters().missing(true)
            .containsAll(List.of("LIMIT over FIX", "CANCEL over FIX", "drop copy reports")));
    }

    private void tell(final String answer, final String... copies)
    {
        story.answer(request, FixMapper.verdict(reply(answer)));
        List.of(copies).forEach((copy) -> dropCopy.reports.add(FixMapper.report(reply(copy))));
    }

    private static FixReply reply(final String fields)
    {
        return new FixReply(('|' + fields + '|').replace('|', '\u0001'));
    }
}
