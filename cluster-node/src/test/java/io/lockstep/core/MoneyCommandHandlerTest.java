package io.lockstep.core;

import io.lockstep.core.command.MoneyCommand;
import io.lockstep.core.command.Requester;
import io.lockstep.core.command.WithdrawalCompletion;
import io.lockstep.core.instrument.Asset;
import io.lockstep.core.scenario.EventText;
import io.lockstep.core.types.BalanceReason;
import io.lockstep.core.types.Code16;
import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.core.types.RejectCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Money commands when their tables are full. */
class MoneyCommandHandlerTest
{
    private static final long NOW_NS = 1_700_000_000_000_000_000L;
    private static final int MAX_TRANSFERS = 6;
    private static final int MAX_PENDING = 2;

    private final ExchangeState state = new ExchangeState(MAX_TRANSFERS, MAX_PENDING);
    private final EventText events = new EventText();
    private final CommandOutcome outcome = new CommandOutcome();
    private final MoneyCommand money = new MoneyCommand();
    private final WithdrawalCompletion completion = new WithdrawalCompletion();
    private final Requester requester = new Requester();
    private final MoneyCommandHandler treasury =
        new MoneyCommandHandler(state, requester, new ApprovalGate(state, requester, events), events, outcome);

    @BeforeEach
    void setUp()
    {
        state.nowNs = NOW_NS;
        state.referenceData.add(new Asset(1, 0, Code16.of("COIN")));
        state.ubs.createAccount(7, 0);
    }

    private RejectCode move(final BalanceReason reason, final long amount, final String id)
    {
        money.accountId = 7;
        money.toAccountId = 7;
        money.assetId = 1;
        money.amount = amount;
        money.requestTimeNs = state.nowNs;
        money.transferId.set(id);
        money.note.set("why");
        outcome.reset();
        return treasury.move(money, reason).code();
    }

    private RejectCode complete(final boolean isSettle, final String id)
    {
        completion.accountId = 7;
        completion.transferId.set(id);
        completion.isSettle = isSettle;
        completion.isSettleKnown = true;
        outcome.reset();
        return treasury.complete(completion).code();
    }

    @Test
    void shouldRefuseEveryMoneyCommandButACompletionWhileNoMoreTransfersCanBeRemembered()
    {
        assertEquals(RejectCode.NONE, move(BalanceReason.DEPOSIT, 100, "d1"));
        assertEquals(RejectCode.NONE, move(BalanceReason.DEPOSIT, 1, "d2"));
        assertEquals(RejectCode.NONE, move(BalanceReason.DEPOSIT, 1, "d3"));
        assertEquals(RejectCode.NONE, move(BalanceReason.WITHDRAWAL, 1, "d5"));
        // It takes room for two: that it was held, and how it will end.
        assertEquals(RejectCode.NONE, move(BalanceReason.WITHDRAWAL_HOLD, 10, "w1"));
        assertEquals(RejectCode.BUSY, move(BalanceReason.DEPOSIT, 1, "d4"));
        assertEquals(RejectCode.BUSY, move(BalanceReason.WITHDRAWAL, 1, "d4"));
        assertEquals(RejectCode.BUSY, move(BalanceReason.WITHDRAWAL_HOLD, 1, "d4"));
        assertEquals(RejectCode.BUSY, move(BalanceReason.ADJUSTMENT, -1, "d4"));
        // It is the last thing that is looked at, and what is known is answered without room.
        assertEquals(RejectCode.INSUFFICIENT_BALANCE, move(BalanceReason.WITHDRAWAL, 1000, "d4"));
        assertEquals(RejectCode.NONE, move(BalanceReason.DEPOSIT, 1, "d3"));
        assertTrue(outcome.isDuplicate());
        assertEquals(RejectCode.UNKNOWN_TRANSFER, complete(true, "w2"));
        events.take();

        assertEquals(RejectCode.NONE, complete(true, "w1"));
        assertEquals("WITHDRAWAL_SETTLE 7 asset 1 0 held -10 (91/0 v6)", events.take().get(0));
        assertEquals(RejectCode.BUSY, move(BalanceReason.DEPOSIT, 1, "d4"));
        state.nowNs += ExchangeLimits.TRANSFER_MEMORY_NS + 1;
        state.transfers.expire(state.nowNs);
        assertEquals(RejectCode.NONE, move(BalanceReason.DEPOSIT, 1, "d4"));
    }

    @Test
    void shouldRefuseToHoldMoreThanCanBePending()
    {
        assertEquals(RejectCode.NONE, move(BalanceReason.DEPOSIT, 100, "d1"));
        assertEquals(RejectCode.NONE, move(BalanceReason.WITHDRAWAL_HOLD, 10, "w1"));
        assertEquals(RejectCode.NONE, move(BalanceReason.WITHDRAWAL_HOLD, 10, "w2"));
        assertEquals(RejectCode.BUSY, move(BalanceReason.WITHDRAWAL_HOLD, 10, "w3"));
        assertEquals(RejectCode.NONE, move(BalanceReason.WITHDRAWAL, 10, "w3"));
        state.nowNs += ExchangeLimits.TRANSFER_MEMORY_NS + 1;
        state.transfers.expire(state.nowNs);
        assertEquals(RejectCode.BUSY, move(BalanceReason.WITHDRAWAL_HOLD, 10, "w3"));
        assertEquals(RejectCode.NONE, complete(false, "w1"));
        assertEquals(RejectCode.NONE, move(BalanceReason.WITHDRAWAL_HOLD, 10, "w3"));
    }
}
