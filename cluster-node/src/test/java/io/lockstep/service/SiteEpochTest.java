package io.lockstep.service;

import io.lockstep.sbe.client.ChangeListenKeyEncoder;
import io.lockstep.sbe.client.ConfirmHoldsEncoder;
import io.lockstep.sbe.client.UnlockKeysEncoder;
import io.lockstep.sbe.client.WithdrawEncoder;
import io.lockstep.sbe.common.ClosureReason;
import io.lockstep.sbe.common.ListenKeyAction;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.proof.RestoreToken;
import io.lockstep.service.ingress.LoggedCommand;
import org.junit.jupiter.api.Test;

import java.util.function.IntSupplier;

import static io.lockstep.core.types.ExchangeLimits.MAX_REQUEST_TIME_AHEAD_NS;
import static io.lockstep.service.ControlFixture.CUSTOMER;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** What a restored or promoted exchange does with the requests and the holds of the history before it. */
class SiteEpochTest
{
    private static final RestoreToken TOKEN = RestoreToken.random();
    private static final String APPLIED = "site:NONE NONE";

    private final ControlFixture exchange = new ControlFixture();
    private final long funds = exchange.available();

    private void open()
    {
        assertEquals("NONE", exchange.told(exchange.open()));
        exchange.restart();
        exchange.service.tick(MAX_REQUEST_TIME_AHEAD_NS);
    }

    private int earlierWithdrawal(final String transferId)
    {
        return withdrawalAt(ServiceFixture.NOW_NS, transferId);
    }

    private int withdrawalAt(final long requestTimeNs, final String transferId)
    {
        final int length = exchange.withdraw(5, transferId);
        new WithdrawEncoder().wrap(exchange.service.buffer, MessageHeaderEncoder.ENCODED_LENGTH)
            .requestTimeNs(requestTimeNs);
        return length;
    }

    private String confirm(final long accountId, final String transferId)
    {
        return exchange.told(new ConfirmHoldsEncoder()
            .wrapAndApplyHeader(exchange.service.buffer, 0, exchange.service.header)
            .accountId(accountId).transferId(transferId).limit());
    }

    @Test
    void shouldApplyNoCopyWhoseVerdictMayBeLost()
    {
        exchange.restore(TOKEN);
        final long preparedNs = exchange.service.core.nowNs();
        open();

        assertEquals("site:NONE STALE_REQUEST", exchange.told(earlierWithdrawal("a")));
        assertEquals("site:NONE STALE_REQUEST", exchange.told(exchange.keyed(1, preparedNs, exchange.hold(5, "b"))));
        assertEquals("STALE_REQUEST", exchange.told(exchange.keyed(2, preparedNs, exchange.rule(1, 1))));
        final int length = exchange.service.limit(CUSTOMER, Side.BUY, 5_000_000, 100, "order");
        exchange.service.newOrder.requestTimeNs(preparedNs);
        assertEquals(RejectCode.STALE_REQUEST, exchange.send(length));
        assertEquals(funds, exchange.available());

        assertEquals(APPLIED, exchange.told(exchange.withdraw(5, "a")), "a retry");
        assertEquals(APPLIED, exchange.told(exchange.service.deposit(CUSTOMER, ControlFixture.USDT, 5, "lost")));
    }

    @Test
    void shouldApplyNoCopyFromAClockThatWasAhead()
    {
        exchange.restoreAndClaim();
        final long aheadNs = exchange.service.core.nowNs() + MAX_REQUEST_TIME_AHEAD_NS - 1;
        assertEquals("site:UNCONFIRMED", exchange.told(withdrawalAt(aheadNs, "a")), "a correction may yet debit it");
        assertEquals("NONE", exchange.told(exchange.open()));

        assertEquals("site:NONE STALE_REQUEST", exchange.told(withdrawalAt(aheadNs, "a")));
        assertEquals("site:NONE STALE_REQUEST", exchange.told(exchange.hold(5, "b")));
        assertEquals(funds, exchange.available());
        assertEquals(APPLIED, exchange.told(exchange.adjust(5, "by-staff")));
        assertEquals(APPLIED, exchange.told(withdrawalAt(aheadNs + 1, "a")));
    }

    @Test
    void shouldKeepTheRejectOfAWithdrawalThatCameBeforeTheOpening()
    {
        exchange.restore(TOKEN);
        exchange.send(exchange.operator,
            new UnlockKeysEncoder().wrapAndApplyHeader(exchange.service.buffer, 0, exchange.service.header).limit());
        final long nowNs = exchange.service.core.nowNs() + MAX_REQUEST_TIME_AHEAD_NS;
        assertEquals(RejectCode.EXCHANGE_CLOSED, exchange.send(exchange.keyed(1, nowNs, withdrawalAt(nowNs, "a"))));
        open();
        assertEquals(RejectCode.EXCHANGE_CLOSED, exchange.send(exchange.keyed(2, nowNs, withdrawalAt(nowNs, "a"))));
    }

    @Test
    void shouldGiveAnOldWithdrawalNoVerdictUntilTheOpeningAlthoughTheKeysAreUnlocked()
    {
        exchange.restoreAndClaim();
        assertEquals("site:UNCONFIRMED", exchange.told(earlierWithdrawal("lost")));
        assertEquals(RejectCode.NONE, exchange.correct(exchange.withdraw(5, "lost")));
        open();
        assertEquals("site:INHERITED NONE", exchange.told(earlierWithdrawal("lost")));
    }

    @Test
    void shouldNotRejectABarredRepeatOfAnAppliedWithdrawal()
    {
        final int length = exchange.withdraw(5, "paid");
        final long fingerprint = LoggedCommand.of(exchange.service.buffer, 0, length).get(0).fingerprint();
        assertEquals("NONE", exchange.told(length));
        exchange.service.verdicts.bars.add(fingerprint, exchange.service.core.nowNs());

        assertEquals("site:UNCONFIRMED", exchange.told(earlierWithdrawal("paid")));
        exchange.service.verdicts.bars.clear();
        assertEquals("NONE", exchange.told(earlierWithdrawal("paid")));
        assertEquals(funds - 5, exchange.available());
    }

    @Test
    void shouldOpenNoListenKeyWhileTheKeysAreLocked()
    {
        final IntSupplier listen = () -> new ChangeListenKeyEncoder()
            .wrapAndApplyHeader(exchange.service.buffer, 0, exchange.service.header)
            .action(ListenKeyAction.OPEN).accountId(CUSTOMER).limit();
        exchange.restore(TOKEN);
        assertEquals(RejectCode.EXCHANGE_CLOSED, exchange.send(listen.getAsInt()));
        open();
        assertEquals(RejectCode.UNKNOWN_API_KEY, exchange.send(listen.getAsInt()));
    }

    @Test
    void shouldMarkTheWithdrawalsOfAnEarlierEpoch()
    {
        assertEquals("NONE", exchange.told(exchange.withdraw(5, "kept")));
        exchange.restore(TOKEN);
        assertEquals("site:UNCONFIRMED", exchange.told(earlierWithdrawal("lost")));
        assertEquals("site:UNCONFIRMED", exchange.told(exchange.withdraw(5, "lost")));
        exchange.correct(exchange.withdraw(5, "lost"));
        open();
        exchange.send(exchange.withdraw(5, "new"));

        assertEquals("site:INHERITED NONE", exchange.told(exchange.withdraw(5, "kept")));
        assertEquals("site:INHERITED NONE", exchange.told(earlierWithdrawal("lost")));
        assertEquals(APPLIED, exchange.told(exchange.withdraw(5, "new")));
        assertEquals(funds - 15, exchange.available());
    }

    @Test
    void shouldNeitherOfferNorReleaseAnInheritedHoldUntilItIsConfirmed()
    {
        exchange.send(exchange.hold(5, "paid"));
        exchange.send(exchange.hold(5, "unpaid"));
        exchange.restore(TOKEN);
        exchange.correct(exchange.hold(5, "lost"));
        assertEquals(APPLIED, exchange.told());
        open();

        assertEquals("site:UNCONFIRMED", exchange.told(exchange.hold(5, "unpaid")));
        assertEquals("site:NONE HOLD_UNCONFIRMED", exchange.told(exchange.complete("paid", false)));
        assertEquals(APPLIED, exchange.told(exchange.complete("paid", true)));
        assertEquals("UNKNOWN_TRANSFER", confirm(CUSTOMER, "paid"));
        assertEquals("NONE", confirm(CUSTOMER, "unpaid"));
        assertEquals(APPLIED, exchange.told(exchange.hold(5, "unpaid")));
        assertEquals("site:UNCONFIRMED", exchange.told(exchange.hold(5, "lost")));
        assertEquals("NONE", confirm(ControlFixture.NONE, ""));
        assertEquals(APPLIED, exchange.told(exchange.complete("lost", false)));
    }

    @Test
    void shouldExemptCorrectionsOnlyWithTheTokenAndUntilTheOpening()
    {
        exchange.send(exchange.rule(0, 0));
        assertEquals("UNAUTHORISED", exchange.told(exchange.close(ClosureReason.RESTORE, 0)));
        exchange.restore(TOKEN);
        assertEquals("INVALID_REFERENCE_DATA", exchange.told(exchange.claim(RestoreToken.random())));
        assertEquals(RejectCode.UNAUTHORISED, exchange.correct(exchange.adjust(5, "a")));
        assertEquals("UNAUTHORISED", exchange.told(exchange.open()));

        assertEquals("NONE", exchange.told(exchange.claim(TOKEN)));
        assertEquals(RejectCode.UNAUTHORISED, exchange.send(exchange.service.trader("operator", "ADMIN", ""),
            exchange.attributed("root", "restore:", exchange.adjust(5, "b"))));
        exchange.restart();
        assertEquals(RejectCode.NONE, exchange.correct(exchange.adjust(5, "c")));

        open();
        assertEquals("INVALID_REFERENCE_DATA", exchange.told(exchange.claim(TOKEN)));
        assertEquals("UNAUTHORISED", exchange.told(exchange.close(ClosureReason.RESTORE, 0)));
        assertEquals(funds + 5, exchange.available());
    }
}
