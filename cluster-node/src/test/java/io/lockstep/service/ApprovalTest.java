package io.lockstep.service;

import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.sbe.common.ApprovalDecoder;
import io.lockstep.sbe.common.ApprovalKind;
import io.lockstep.sbe.common.ApprovalStatus;
import io.lockstep.sbe.common.RejectCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

import static io.lockstep.sbe.common.RejectCode.APPROVAL_REQUIRED;
import static io.lockstep.sbe.common.RejectCode.NONE;
import static io.lockstep.sbe.common.RejectCode.SAME_PERSON;
import static io.lockstep.sbe.common.RejectCode.UNKNOWN_APPROVAL;
import static org.junit.jupiter.api.Assertions.assertEquals;

class ApprovalTest
{
    private static final int TRADE = 2;
    private static final int ADMIN = 8;

    private final ControlFixture exchange = new ControlFixture();
    private final long funds = exchange.available();

    @BeforeEach
    void setRule()
    {
        assertEquals(NONE, exchange.as("alice", exchange.rule(100, 1_000)));
    }

    private long request(final String name, final int length)
    {
        assertEquals(APPROVAL_REQUIRED, exchange.as(name, length));
        return exchange.lastApproval().approvalId();
    }

    @ParameterizedTest
    @CsvSource({
        "adjust, 100, NONE", "adjust, -100, NONE", "adjust, 101, APPROVAL_REQUIRED", "adjust, -101, APPROVAL_REQUIRED",
        "withdraw, 1000, NONE", "withdraw, 1001, APPROVAL_REQUIRED", "hold, 1000, NONE",
        "hold, 1001, APPROVAL_REQUIRED", "withdraw, 9223372036854775807, INSUFFICIENT_BALANCE",
        "adjust, -9223372036854775808, INSUFFICIENT_BALANCE"})
    void shouldStopOnlyAmountsAboveTheThreshold(final String command, final long amount, final RejectCode expected)
    {
        exchange.restart();
        final int length = "adjust".equals(command) ? exchange.adjust(amount, "t") :
            "hold".equals(command) ? exchange.hold(amount, "t") : exchange.withdraw(amount, "t");

        assertEquals(expected, exchange.as("alice", length));
        assertEquals(NONE == expected, funds != exchange.available());
        assertEquals(APPROVAL_REQUIRED == expected ? 1 : 0, exchange.approvalEvents().size());
    }

    @Test
    void shouldApplyAnAdjustmentOnceWhenAnotherPersonApproves()
    {
        final long id = request("alice", exchange.adjust(500, "t"));
        assertEquals(id, request("bob", exchange.adjust(500, "t")), "the same request waits once");
        exchange.restart();

        assertEquals(SAME_PERSON, exchange.as("alice", exchange.decide(id, true)));
        assertEquals(funds, exchange.available());
        assertEquals(NONE, exchange.as("bob", exchange.decide(id, true)));
        final ApprovalDecoder applied = exchange.lastApproval();
        assertEquals("APPLIED alice month's end t ticket-7", String.join(" ",
            applied.status().name(), applied.requestedBy(), applied.reason(), applied.transferId(), applied.note()));
        assertEquals(UNKNOWN_APPROVAL, exchange.as("carol", exchange.decide(id, true)));
        assertEquals(NONE, exchange.as("alice", exchange.adjust(500, "t")));
        assertEquals(funds + 500, exchange.available());
    }

    @Test
    void shouldKeepAnAdjustmentWaitingThatIsNoLongerCovered()
    {
        final long id = request("alice", exchange.adjust(-funds, "t"));
        exchange.send(exchange.withdraw(1, "w"));

        assertEquals(RejectCode.INSUFFICIENT_BALANCE, exchange.as("bob", exchange.decide(id, true)));
        exchange.send(exchange.adjust(1, "back"));
        assertEquals(NONE, exchange.as("bob", exchange.decide(id, true)));
        assertEquals(0, exchange.available());
    }

    @Test
    void shouldPermitExactlyTheApprovedWithdrawal()
    {
        final long id = request("payments", exchange.hold(5_000, "w"));
        assertEquals(NONE, exchange.as("bob", exchange.decide(id, true)));
        assertEquals(funds, exchange.available());
        exchange.restart();

        request("payments", exchange.hold(5_001, "w"));
        request("payments", exchange.hold(5_000, "other"));
        request("payments", exchange.withdraw(5_000, "w"));
        assertEquals(NONE, exchange.as("payments", exchange.hold(5_000, "w")));
        assertEquals(NONE, exchange.as("payments", exchange.complete("w", true)));
        assertEquals(funds - 5_000, exchange.available());
        assertEquals(ApprovalStatus.APPLIED, exchange.lastApproval().status());
    }

    @Test
    void shouldWithdrawAPermitThatIsDeclinedOrHasExpired()
    {
        final long declined = request("payments", exchange.withdraw(5_000, "a"));
        exchange.as("bob", exchange.decide(declined, true));
        assertEquals(NONE, exchange.as("payments", exchange.decide(declined, false)));
        exchange.restart();
        assertEquals(RejectCode.APPROVAL_DECLINED, exchange.as("payments", exchange.withdraw(5_000, "a")));
        assertEquals(RejectCode.APPROVAL_DECLINED, exchange.as("payments", exchange.hold(1, "a")));

        final long expired = request("payments", exchange.withdraw(5_000, "b"));
        exchange.as("bob", exchange.decide(expired, true));
        exchange.service.tick(ExchangeLimits.APPROVAL_TIMEOUT_NS);
        final long waiting = request("payments", exchange.withdraw(5_000, "b"));
        exchange.service.tick(ExchangeLimits.APPROVAL_TIMEOUT_NS);
        assertEquals(UNKNOWN_APPROVAL, exchange.as("bob", exchange.decide(waiting, true)));
        assertEquals(funds, exchange.available());
    }

    @Test
    void shouldNeedASecondPersonToLoosenARule()
    {
        assertEquals(NONE, exchange.as("alice", exchange.rule(50, 1_000)));
        request("alice", exchange.rule(51, 0));
        final long id = request("alice", exchange.rule(50, ControlFixture.NONE));
        assertEquals(ApprovalKind.RULE, exchange.lastApproval().kind());
        request("alice", exchange.withdraw(5_000, "a"));
        assertEquals(RejectCode.INVALID_AMOUNT, exchange.as("alice", exchange.rule(-1, 0)));

        assertEquals(SAME_PERSON, exchange.as("alice", exchange.decide(id, true)));
        assertEquals(NONE, exchange.as("bob", exchange.decide(id, true)));
        assertEquals(NONE, exchange.as("alice", exchange.withdraw(5_000, "a")));
    }

    @Test
    void shouldCountAPrincipalAsOnePersonWhateverNamesItClaims()
    {
        assertEquals(APPROVAL_REQUIRED,
            exchange.send(exchange.operator, exchange.attributed("a", "", exchange.adjust(500, "t"))));
        final long id = exchange.lastApproval().approvalId();

        assertEquals("operator", exchange.lastApproval().requestedBy());
        assertEquals(SAME_PERSON,
            exchange.send(exchange.operator, exchange.attributed("b", "", exchange.decide(id, true))));
        assertEquals(RejectCode.UNAUTHORISED,
            exchange.send(exchange.service.trader("payments", "CASHIER", ""), exchange.decide(id, true)));
        assertEquals(NONE, exchange.as("operator", exchange.decide(id, true)));
    }

    @Test
    void shouldCountANewStaffKeyAsItsIssuerUntilAnotherPersonApprovesIt()
    {
        assertEquals(NONE, exchange.as("alice", exchange.putKey("customer", TRADE, 0)));
        assertEquals(List.of(), exchange.approvalEvents());
        assertEquals(NONE, exchange.as("alice", exchange.putKey("second", ADMIN, 0)));
        final long key = exchange.lastApproval().approvalId();
        assertEquals("second", exchange.lastApproval().reason());
        final long ofAlice = request("alice", exchange.adjust(500, "a"));
        final long ofSecond = request("second", exchange.rule(101, 1_000));
        assertEquals(SAME_PERSON, exchange.as("second", exchange.transfer(1, "b")));
        exchange.restart();

        assertEquals(SAME_PERSON, exchange.as("second", exchange.decide(ofAlice, true)));
        assertEquals(SAME_PERSON, exchange.as("alice", exchange.decide(ofSecond, true)));
        assertEquals(SAME_PERSON, exchange.as("alice", exchange.decide(key, true)));
        assertEquals(SAME_PERSON, exchange.as("second", exchange.decide(key, true)));
        assertEquals(SAME_PERSON, exchange.as("second", exchange.putKey("third", ADMIN, 0)));
        assertEquals(RejectCode.INVALID_COMBINATION, exchange.as("alice", exchange.decide(key, false)));

        assertEquals(NONE, exchange.as("bob", exchange.decide(key, true)));
        assertEquals(SAME_PERSON, exchange.as("second", exchange.decide(ofSecond, true)));
        assertEquals(NONE, exchange.as("second", exchange.decide(ofAlice, true)));
        assertEquals(funds + 500, exchange.available());
    }

    @Test
    void shouldNotLetAnAdministratorTakeOverAColleaguesKey()
    {
        exchange.as("alice", exchange.putKey("carol", ADMIN, 0));
        long version = exchange.service.core.nowNs();
        exchange.as("bob", exchange.decide(exchange.lastApproval().approvalId(), true));
        assertEquals(NONE, exchange.as("carol", exchange.putKey("carol", ADMIN, version)));
        version = exchange.service.core.nowNs();
        assertEquals(ApprovalStatus.APPLIED, exchange.lastApproval().status(), "a key may rotate itself");

        assertEquals(NONE, exchange.as("alice", exchange.putKey("carol", ADMIN, version)));
        final long id = request("alice", exchange.adjust(500, "a"));
        assertEquals(SAME_PERSON, exchange.as("carol", exchange.decide(id, true)));
        exchange.as("bob", exchange.revokeKey("carol"));
        assertEquals(ApprovalStatus.DECLINED, exchange.lastApproval().status());
    }

    @Test
    void shouldEndTheRequestsAndPermitsOfARevokedKey()
    {
        exchange.as("alice", exchange.putKey("carol", ADMIN, 0));
        exchange.as("bob", exchange.decide(exchange.lastApproval().approvalId(), true));
        exchange.as("carol", exchange.decide(request("payments", exchange.withdraw(5_000, "hers")), true));
        exchange.as("bob", exchange.decide(request("payments", exchange.withdraw(5_000, "his")), true));
        final long id = request("carol", exchange.adjust(500, "a"));
        exchange.restart();

        exchange.as("alice", exchange.revokeKey("carol"));

        assertEquals(UNKNOWN_APPROVAL, exchange.as("bob", exchange.decide(id, true)));
        request("payments", exchange.withdraw(5_000, "hers"));
        assertEquals(NONE, exchange.as("payments", exchange.withdraw(5_000, "his")));
    }

    /** A gateway admits a key's requests until it has read the revocation. */
    @Test
    void shouldNotCountARevokedKeyAsAnotherPerson()
    {
        exchange.as("alice", exchange.putKey("second", ADMIN, 0));
        final long id = request("alice", exchange.adjust(500, "a"));
        exchange.as("alice", exchange.revokeKey("second"));

        assertEquals(RejectCode.UNKNOWN_API_KEY, exchange.as("second", exchange.decide(id, true)));
        assertEquals(RejectCode.UNKNOWN_API_KEY, exchange.as("second", exchange.adjust(500, "b")));
        assertEquals(RejectCode.UNKNOWN_API_KEY, exchange.as("second", exchange.rule(101, 1_000)));
        assertEquals(RejectCode.UNKNOWN_API_KEY, exchange.as("second", exchange.putKey("third", ADMIN, 0)));
        assertEquals(funds, exchange.available());
    }

    @Test
    void shouldEvictTheOldestRequestAtTheLimit()
    {
        final long oldest = request("alice", exchange.adjust(500, "first"));
        final long second = request("alice", exchange.adjust(500, "second"));
        for (int i = 1; i < ExchangeLimits.MAX_APPROVALS; i++)
        {
            assertEquals(APPROVAL_REQUIRED, exchange.as("alice", exchange.adjust(500, "t" + i)));
        }
        exchange.restart();

        assertEquals(UNKNOWN_APPROVAL, exchange.as("bob", exchange.decide(oldest, true)));
        assertEquals(NONE, exchange.as("bob", exchange.decide(second, true)));
    }

    /** An evicted key would count as another person. */
    @Test
    void shouldKeepAWaitingKeyAtTheLimit()
    {
        exchange.as("alice", exchange.putKey("second", ADMIN, 0));
        final long key = exchange.lastApproval().approvalId();
        for (int i = 0; i < ExchangeLimits.MAX_APPROVALS; i++)
        {
            assertEquals(APPROVAL_REQUIRED, exchange.as("alice", exchange.adjust(500, "t" + i)));
        }
        final long last = exchange.lastApproval().approvalId();

        assertEquals(SAME_PERSON, exchange.as("second", exchange.decide(last, true)));
        assertEquals(NONE, exchange.as("bob", exchange.decide(key, true)));
    }
}
