package io.lockstep.service;

import io.lockstep.sbe.FeatureLevel;
import io.lockstep.sbe.common.ApprovalStatus;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.event.ApiKeyRevokedDecoder;
import org.junit.jupiter.api.Test;

import java.util.List;

import static io.lockstep.core.types.Quantities.NULL_VALUE;
import static io.lockstep.sbe.common.RejectCode.APPROVAL_REQUIRED;
import static io.lockstep.sbe.common.RejectCode.NONE;
import static io.lockstep.sbe.common.RejectCode.SAME_PERSON;
import static io.lockstep.sbe.common.RejectCode.UNKNOWN_API_KEY;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** Approvals between two keys whose names have the same hash below feature level 9. */
class SimilarNamesTest
{
    private static final String KEY = "cashier10041";
    private static final String TWIN = "cashier40000";
    private static final int TRADE = 2;
    private static final int ADMIN = 8;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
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

    private List<String> revokedKeys()
    {
        return exchange.events(ApiKeyRevokedDecoder.TEMPLATE_ID).stream()
            .map((event) -> new ApiKeyRevokedDecoder().wrapAndApplyHeader(event, 0, header).name())
            .toList();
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

    /** At level 8 the twin's approval replaces the key's own, which loses who has issued the key. */
    @Test
    void shouldRevokeWaitingTwinsWhenTheLevelIsRaised()
    {
        start(8);
        assertEquals(NONE, exchange.as("alice", exchange.putKey(KEY, ADMIN, 0)));
        assertEquals(NONE, exchange.as("bob", exchange.putKey(TWIN, ADMIN, 0)));
        assertEquals(NONE, raise());
        assertEquals(List.of(KEY, TWIN), revokedKeys());
        exchange.restart();

        assertEquals(UNKNOWN_API_KEY, exchange.as(KEY, exchange.transfer(1, "a")));
        assertEquals(UNKNOWN_API_KEY, exchange.as(TWIN, exchange.transfer(1, "b")));
    }

    /** At level 8 both are one person, so one approval frees both. */
    @Test
    void shouldRevokeTwinsThatOneApprovalHasFreed()
    {
        start(8);
        assertEquals(NONE, exchange.as("alice", exchange.putKey(KEY, ADMIN, 0)));
        assertEquals(NONE, exchange.as("alice", exchange.putKey(TWIN, ADMIN, 0)));
        assertEquals(NONE, exchange.as("bob", exchange.decide(exchange.lastApproval().approvalId(), true)));
        assertEquals(NONE, raise());

        assertEquals(List.of(KEY, TWIN), revokedKeys());
    }

    /** A restore also frees a key in this way, because it repeats lost revocations before a lost raise. */
    @Test
    void shouldRevokeAKeyThatTheRevocationOfItsTwinHasFreed()
    {
        start(8);
        issueKeyAndRevokeItsTwin();
        assertEquals(NONE, raise());

        assertEquals(List.of(TWIN, KEY), revokedKeys());
        assertEquals(UNKNOWN_API_KEY, exchange.as(KEY, exchange.decide(request("alice"), true)));
    }

    /** At level 8 this counts as a key that rotates itself, so it needs no approval. */
    @Test
    void shouldRevokeAKeyThatItsTwinHasIssuedWhenTheLevelIsRaised()
    {
        start(8);
        assertEquals(NONE, exchange.as(KEY, exchange.putKey(TWIN, ADMIN, 0)));
        assertEquals(NONE, raise());

        assertEquals(List.of(TWIN), revokedKeys());
        assertEquals(UNKNOWN_API_KEY, exchange.as(TWIN, exchange.decide(request(KEY), true)));
    }

    @Test
    void shouldKeepTradersKeysAndStaffKeysWithoutATwin()
    {
        exchange = new ControlFixture(8);
        assertEquals(NONE, exchange.as("own", exchange.putKey("own", ADMIN, 0)));
        assertEquals(NONE, exchange.as("alice", exchange.rule(100, 1_000)));
        assertEquals(NONE, exchange.as("alice", exchange.putKey(KEY, TRADE, 0)));
        assertEquals(NONE, exchange.as(KEY, exchange.putKey(TWIN, TRADE, 0)));
        assertEquals(NONE, exchange.as("alice", exchange.putKey("waiting", ADMIN, 0)));
        assertEquals(NONE, raise());

        assertEquals(List.of(), revokedKeys());
    }

    @Test
    void shouldKeepTwinsWhereNoRuleAsksForASecondPerson()
    {
        exchange = new ControlFixture(8);
        assertEquals(NONE, exchange.as(KEY, exchange.putKey(TWIN, ADMIN, 0)));
        assertEquals(NONE, raise());

        assertEquals(List.of(), revokedKeys());
    }

    @Test
    void shouldRevokeTwinsThatStillWaitAfterTheRuleWasLifted()
    {
        start(8);
        assertEquals(NONE, exchange.as("alice", exchange.putKey(KEY, ADMIN, 0)));
        assertEquals(NONE, exchange.as("alice", exchange.putKey(TWIN, ADMIN, 0)));
        assertEquals(APPROVAL_REQUIRED, exchange.as("alice", exchange.rule(NULL_VALUE, NULL_VALUE)));
        assertEquals(NONE, exchange.as("bob", exchange.decide(exchange.lastApproval().approvalId(), true)));
        assertEquals(NONE, raise());

        assertEquals(List.of(KEY, TWIN), revokedKeys());
    }

    @Test
    void shouldKeepTwinsOfLevelNineWhenTheRaiseIsRepeated()
    {
        start(FeatureLevel.LATEST);
        assertEquals(NONE, exchange.as(KEY, exchange.putKey(TWIN, ADMIN, 0)));
        assertEquals(NONE, raise());

        assertEquals(List.of(), revokedKeys());
    }

    @Test
    void shouldRecordAnAttributedRaiseThatRevokesAKey()
    {
        start(8);
        assertEquals(NONE, exchange.as("alice", exchange.putKey(KEY, ADMIN, 0)));
        assertEquals(NONE, exchange.as("alice", exchange.putKey(TWIN, ADMIN, 0)));
        assertEquals(NONE, exchange.as("bob", exchange.service.setFeatureLevel(9)));

        assertEquals(9, exchange.lastAttribution().featureLevel());
        assertEquals(List.of(KEY, TWIN), revokedKeys());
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
