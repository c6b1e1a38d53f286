package io.lockstep.service;

import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.sbe.FeatureLevel;
import io.lockstep.sbe.common.ApprovalStatus;
import io.lockstep.sbe.common.RejectCode;
import org.junit.jupiter.api.Test;

import static io.lockstep.sbe.common.RejectCode.APPROVAL_REQUIRED;
import static io.lockstep.sbe.common.RejectCode.BUSY;
import static io.lockstep.sbe.common.RejectCode.NONE;
import static io.lockstep.sbe.common.RejectCode.SAME_PERSON;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** Approvals between two keys whose names have the same hash below feature level 9. */
class SimilarNamesTest
{
    private static final String KEY = "cashier10041";
    private static final String TWIN = "cashier40000";
    private static final int TRADE = 2;
    private static final int ADMIN = 8;

    private ControlFixture exchange;

    private void start(final int featureLevel)
    {
        exchange = new ControlFixture(featureLevel);
        assertEquals(NONE, exchange.as("alice", exchange.rule(100, 1_000)));
    }

    private long request(final String name)
    {
        assertEquals(APPROVAL_REQUIRED, exchange.as(name, exchange.adjust(500, "t")));
        return exchange.lastApproval().approvalId();
    }

    private RejectCode raise()
    {
        return exchange.send(exchange.node, exchange.service.setFeatureLevel(FeatureLevel.LATEST));
    }

    private void issueKeyAndRevokeItsTwin()
    {
        assertEquals(NONE, exchange.as("alice", exchange.putKey(KEY, ADMIN, 0)));
        assertEquals(NONE, exchange.as("alice", exchange.putKey(TWIN, TRADE, 0)));
        assertEquals(NONE, exchange.as("alice", exchange.revokeKey(TWIN)));
    }

    @Test
    void shouldKeepAKeyWaitingWhenItsTwinIsRevoked()
    {
        start(FeatureLevel.LATEST);
        issueKeyAndRevokeItsTwin();

        assertEquals(SAME_PERSON, exchange.as(KEY, exchange.decide(request("alice"), true)));
    }

    @Test
    void shouldReplayALogOfLevelEightAsItWasAnswered()
    {
        start(8);
        issueKeyAndRevokeItsTwin();

        assertEquals(NONE, exchange.as(KEY, exchange.decide(request("alice"), true)));
    }

    @Test
    void shouldNeedApprovalForTheIssuersTwin()
    {
        start(FeatureLevel.LATEST);
        assertEquals(NONE, exchange.as(KEY, exchange.putKey(TWIN, ADMIN, 0)));

        assertEquals(SAME_PERSON, exchange.as(TWIN, exchange.transfer(1, "b")));
    }

    @Test
    void shouldCountTwinsAsTwoPersons()
    {
        start(FeatureLevel.LATEST);

        assertEquals(NONE, exchange.as(TWIN, exchange.decide(request(KEY), true)));
        assertEquals(ApprovalStatus.APPLIED, exchange.lastApproval().status());
    }

    /** At level 8 the twin's approval replaces the key's own, and stands for both. */
    @Test
    void shouldKeepAKeyWaitingBehindItsTwinWhenTheLevelIsRaised()
    {
        start(8);
        assertEquals(NONE, exchange.as("alice", exchange.putKey(KEY, ADMIN, 0)));
        assertEquals(NONE, exchange.as("alice", exchange.putKey(TWIN, ADMIN, 0)));
        assertEquals(NONE, raise());
        final long keyApprovalId = exchange.lastApproval().approvalId();
        exchange.restart();

        assertEquals(SAME_PERSON, exchange.as(KEY, exchange.transfer(1, "a")));
        assertEquals(NONE, exchange.as("alice", exchange.revokeKey(TWIN)));
        final long id = request("alice");
        assertEquals(SAME_PERSON, exchange.as(KEY, exchange.decide(id, true)));

        assertEquals(SAME_PERSON, exchange.as("alice", exchange.decide(keyApprovalId, true)));
        assertEquals(NONE, exchange.as("bob", exchange.decide(keyApprovalId, true)));
        assertEquals(NONE, exchange.as(KEY, exchange.decide(id, true)));
    }

    @Test
    void shouldStayAtLevelEightWhileATwinHasNoRoomToWait()
    {
        start(8);
        assertEquals(NONE, exchange.as("alice", exchange.putKey(KEY, ADMIN, 0)));
        assertEquals(NONE, exchange.as("alice", exchange.putKey(TWIN, ADMIN, 0)));
        for (int i = 1; i < ExchangeLimits.MAX_UNAPPROVED_KEYS; i++)
        {
            assertEquals(NONE, exchange.as("alice", exchange.putKey("k" + i, ADMIN, 0)));
        }
        assertEquals(BUSY, raise());

        assertEquals(NONE, exchange.as("alice", exchange.revokeKey("k1")));
        assertEquals(NONE, raise());
    }

    @Test
    void shouldKnowThePersonsOfOpenApprovalsAfterTheLevelWasRaised()
    {
        start(8);
        assertEquals(NONE, exchange.as("alice", exchange.putKey(KEY, ADMIN, 0)));
        final long id = request("alice");
        assertEquals(NONE, raise());
        exchange.restart();

        assertEquals(SAME_PERSON, exchange.as("alice", exchange.decide(id, true)));
        assertEquals(SAME_PERSON, exchange.as(KEY, exchange.decide(id, true)));
        assertEquals(NONE, exchange.as("bob", exchange.decide(id, true)));
    }
}
