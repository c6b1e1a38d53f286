package io.lockstep.service;

import io.lockstep.core.types.BalanceReason;
import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.core.types.RequestId;
import io.lockstep.sbe.client.PutApiKeyEncoder;
import io.lockstep.sbe.common.ApiKeyAction;
import io.lockstep.sbe.common.ApprovalStatus;
import io.lockstep.sbe.common.ClosureReason;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.event.ApiKeyRevokedDecoder;
import io.lockstep.sbe.event.ApprovalRuleChangedDecoder;
import io.lockstep.sbe.event.ClosureChangedDecoder;
import io.lockstep.sbe.event.CommandRejectedDecoder;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.concurrent.TimeUnit;

import static io.lockstep.sbe.common.ClosureReason.OPERATOR;
import static io.lockstep.sbe.common.ClosureReason.RESTORE;
import static io.lockstep.sbe.common.RejectCode.EXCHANGE_CLOSED;
import static io.lockstep.sbe.common.RejectCode.INVALID_REFERENCE_DATA;
import static io.lockstep.sbe.common.RejectCode.NONE;
import static io.lockstep.sbe.common.RejectCode.SAME_PERSON;
import static io.lockstep.sbe.common.RejectCode.UNKNOWN_APPROVAL;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

/** The events, repetitions and limits of closures, approvals and staff keys. */
class ControlEdgesTest
{
    private static final int ADMIN = 0b1000;

    private final ControlFixture exchange = new ControlFixture();

    private RejectCode operate(final int length)
    {
        return exchange.send(exchange.operator, length);
    }

    private int count(final int templateId)
    {
        return exchange.events(templateId).size();
    }

    private List<ApprovalStatus> statuses()
    {
        return exchange.approvalEvents().stream().map((approval) -> approval.status()).toList();
    }

    @Test
    void shouldEmitEachChangeOfTheClosureOnce()
    {
        final long floor = ExchangeLimits.MAX_ID_FLOOR;
        assertEquals(NONE, operate(exchange.open()));
        assertEquals(INVALID_REFERENCE_DATA, operate(exchange.close(OPERATOR, floor + 1)));
        assertEquals(RejectCode.INVALID_ENUM_VALUE, operate(exchange.close(ClosureReason.NONE, 0)));
        for (final long idFloor : new long[]{0, 0, floor, floor})
        {
            assertEquals(NONE, operate(exchange.close(OPERATOR, idFloor)));
        }
        operate(exchange.open());

        assertEquals(2, count(CommandRejectedDecoder.TEMPLATE_ID));
        assertEquals(List.of("OPERATOR 0 0", "OPERATOR " + floor + " 0", "NONE 0 " + (floor - 1)),
            exchange.events(ClosureChangedDecoder.TEMPLATE_ID).stream()
            .map((event) -> new ClosureChangedDecoder().wrapAndApplyHeader(event, 0, new MessageHeaderDecoder()))
            .map((event) -> event.reason() + " " + event.idFloor() + ' ' + event.lastTradeId()).toList());
    }

    @Test
    void shouldReleaseAHoldAfterARestoreOnlyAsACorrection()
    {
        final long funds = exchange.available();
        operate(exchange.hold(5, "paid"));
        operate(exchange.hold(7, "returned"));
        operate(exchange.close(RESTORE, 0));

        assertEquals(EXCHANGE_CLOSED, operate(exchange.complete("returned", false)));
        assertEquals(NONE, operate(exchange.complete("paid", true)));
        assertEquals(NONE, exchange.correct(exchange.complete("returned", false)));
        assertEquals(funds - 5, exchange.available());
        assertEquals(
            List.of(BalanceReason.WITHDRAWAL_SETTLE, BalanceReason.WITHDRAWAL_RELEASE),
            List.of(stateOf("paid"), stateOf("returned")));
    }

    private BalanceReason stateOf(final String transferId)
    {
        final RequestId id = new RequestId();
        id.set(transferId);
        return exchange.service.core.withdrawalState(ControlFixture.CUSTOMER, id);
    }

    @Test
    void shouldEmitARuleAndAPermitOnceAndForgetAnExpiredRequest()
    {
        assertEquals(List.of(NONE, NONE), List.of(operate(exchange.rule(0, 0)), operate(exchange.rule(0, 0))));
        assertEquals(1, count(ApprovalRuleChangedDecoder.TEMPLATE_ID));
        exchange.as("payments", exchange.withdraw(5, "w"));
        final long id = exchange.lastApproval().approvalId();
        assertEquals(TimeUnit.NANOSECONDS.toMillis(exchange.service.core.nowNs()), id, "no id returns after a restore");
        assertEquals(NONE, exchange.as("bob", exchange.decide(id, true)));
        assertEquals(NONE, exchange.as("carol", exchange.decide(id, true)));
        assertEquals(2, statuses().size());
        assertEquals(ApprovalStatus.PERMITTED, exchange.lastApproval().status());

        final int rejects = count(CommandRejectedDecoder.TEMPLATE_ID);
        exchange.service.stopClockAt(exchange.lastApproval().expireTimeNs());
        assertEquals(UNKNOWN_APPROVAL, exchange.as("bob", exchange.decide(id, false)));
        assertEquals(ApprovalStatus.EXPIRED, exchange.lastApproval().status());
        assertEquals(rejects + 1, count(CommandRejectedDecoder.TEMPLATE_ID));
    }

    @Test
    void shouldMakeAStaffKeyWaitOnlyWhileThereIsARule()
    {
        exchange.as("alice", exchange.putKey("before", ADMIN, 0));
        operate(exchange.rule(0, 0));
        exchange.restoreAndClaim();
        assertEquals(NONE, exchange.correct(exchange.rule(ControlFixture.NONE, ControlFixture.NONE)));
        operate(exchange.open());
        assertEquals(NONE, exchange.as("alice", exchange.putKey("after", ADMIN, 0)));
        assertEquals(List.of(), statuses());
    }

    @Test
    void shouldCountAWaitingKeyAsThePersonWhoRotatedItLast()
    {
        operate(exchange.rule(0, 0));
        exchange.as("alice", exchange.putKey("new", ADMIN, 0));
        final long first = exchange.lastApproval().approvalId();
        assertEquals(NONE, exchange.as("bob", exchange.putKey("new", ADMIN, exchange.service.core.nowNs())));
        final long second = exchange.lastApproval().approvalId();

        assertNotEquals(first, second);
        assertEquals(UNKNOWN_APPROVAL, exchange.as("bob", exchange.decide(first, true)));
        assertEquals(SAME_PERSON, exchange.as("bob", exchange.decide(second, true)));
    }

    @Test
    void shouldCountARestoredKeyAsThePersonWhoIssuedIt()
    {
        operate(exchange.rule(0, 0));
        exchange.restoreAndClaim();
        final int length = exchange.putKey("lost", ADMIN, 9);
        new PutApiKeyEncoder().wrap(exchange.service.buffer, MessageHeaderEncoder.ENCODED_LENGTH)
            .action(ApiKeyAction.RESTORE).issuedBy("alice");
        assertEquals(NONE, exchange.correct(length));
        operate(exchange.open());

        assertEquals(SAME_PERSON, exchange.as("alice", exchange.decide(exchange.lastApproval().approvalId(), true)));
    }

    @Test
    void shouldLimitTheWaitingKeysAndEmitEachRevocation()
    {
        operate(exchange.rule(0, 0));
        exchange.as("alice", exchange.adjust(5, "not-a-key"));
        for (int i = 0; i < ExchangeLimits.MAX_UNAPPROVED_KEYS; i++)
        {
            assertEquals(NONE, exchange.as("alice", exchange.putKey("key" + i, ADMIN, 0)));
        }
        final int rejects = count(CommandRejectedDecoder.TEMPLATE_ID);
        assertEquals(RejectCode.BUSY, exchange.as("alice", exchange.putKey("more", ADMIN, 0)));
        assertEquals(rejects + 1, count(CommandRejectedDecoder.TEMPLATE_ID));

        exchange.as("alice", exchange.revokeKey("key0"));
        exchange.as("alice", exchange.revokeKey("unknown"));
        assertEquals(2, count(ApiKeyRevokedDecoder.TEMPLATE_ID));
        assertEquals(NONE, exchange.as("alice", exchange.putKey("more", ADMIN, 0)));
    }
}
