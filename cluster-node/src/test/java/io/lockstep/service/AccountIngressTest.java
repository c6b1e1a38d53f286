package io.lockstep.service;

import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.sbe.client.BalanceQueryEncoder;
import io.lockstep.sbe.client.BalanceReportDecoder;
import io.lockstep.sbe.client.CommandResultDecoder;
import io.lockstep.sbe.client.CompleteWithdrawalEncoder;
import io.lockstep.sbe.client.ReplaceOrderEncoder;
import io.lockstep.sbe.client.UpdateAccountEncoder;
import io.lockstep.sbe.common.AccountStatus;
import io.lockstep.sbe.common.BalanceReason;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.common.SelfTradePrevention;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import io.lockstep.sbe.event.AccountChangedDecoder;
import io.lockstep.sbe.event.BalanceChangedDecoder;
import io.lockstep.sbe.event.CommandRejectedDecoder;
import io.lockstep.sbe.event.EventHeaderDecoder;
import io.lockstep.sbe.event.FeesChangedDecoder;
import io.lockstep.sbe.event.OrderClosedDecoder;
import io.lockstep.sbe.event.TradeDecoder;
import io.lockstep.service.session.ConnectedSession;
import io.lockstep.service.session.Principal;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * Commands for accounts, money and fees: from the wire to their events and results.
 */
class AccountIngressTest
{
    private static final int HEADER = MessageHeaderDecoder.ENCODED_LENGTH;
    private static final long COINS = 1_000_000_000_000L;

    private final ServiceFixture service = new ServiceFixture().startEmpty().setUp();
    private final AccountMessages messages = new AccountMessages(service);
    private int eventsSeen = service.channel.frames.size();

    /** Events since the last call. */
    private List<UnsafeBuffer> events()
    {
        final List<UnsafeBuffer> events = new ArrayList<>();
        for (; eventsSeen < service.channel.frames.size(); eventsSeen++)
        {
            events.add(new UnsafeBuffer(service.channel.event(eventsSeen)));
        }
        return events;
    }

    private CommandResultDecoder send(final int length)
    {
        final DirectBuffer reply = service.send(length);
        return new CommandResultDecoder().wrapAndApplyHeader(reply, 0, new MessageHeaderDecoder());
    }

    private static void assertResult(
        final CommandResultDecoder result,
        final RejectCode code,
        final boolean isDuplicate,
        final long available,
        final long held)
    {
        assertEquals(code, result.code());
        assertEquals(isDuplicate ? Bool.TRUE : Bool.FALSE, result.duplicate());
        assertEquals(available, result.available());
        assertEquals(held, result.held());
        assertEquals(0, result.affectedOrders());
    }

    private static BalanceChangedDecoder balanceChanged(final DirectBuffer event)
    {
        return new BalanceChangedDecoder().wrapAndApplyHeader(event, 0, new MessageHeaderDecoder());
    }

    private static void assertChange(
        final DirectBuffer event,
        final BalanceReason reason,
        final long accountId,
        final long availableDelta,
        final long heldDelta,
        final long available,
        final long held)
    {
        final BalanceChangedDecoder change = balanceChanged(event);
        assertEquals(reason, change.reason());
        assertEquals(accountId, change.accountId());
        assertEquals(1, change.assetId());
        assertEquals(availableDelta, change.availableDelta());
        assertEquals(heldDelta, change.heldDelta());
        assertEquals(available, change.balance().available());
        assertEquals(held, change.balance().held());
    }

    @Test
    void shouldTellOfBothSidesOfATransferInOneGroup()
    {
        assertResult(send(messages.transfer(1001, 1002, 1, 30, "t-1")), RejectCode.NONE, false, COINS - 30, 0);
        final List<UnsafeBuffer> events = events();
        assertEquals(2, events.size());
        assertChange(events.get(0), BalanceReason.TRANSFER_OUT, 1001, -30, 0, COINS - 30, 0);
        assertEquals(1002, balanceChanged(events.get(0)).counterpartyAccountId());
        assertChange(events.get(1), BalanceReason.TRANSFER_IN, 1002, 30, 0, 30, 0);
        assertEquals(1001, balanceChanged(events.get(1)).counterpartyAccountId());
        for (int i = 0; i < 2; i++)
        {
            final EventHeaderDecoder header = new EventHeaderDecoder().wrap(events.get(i), HEADER);
            assertEquals(i, header.indexInCommand());
            assertEquals(i, header.lastOfCommand());
            assertEquals("t-1", balanceChanged(events.get(i)).transferId());
            assertEquals("", balanceChanged(events.get(i)).note());
        }

        final CommandResultDecoder again = send(messages.transfer(1001, 1002, 1, 30, "t-1"));
        assertResult(again, RejectCode.NONE, true, COINS - 30, 0);
        assertEquals("t-1", again.requestId());
        assertEquals(1001, again.accountId());
        assertEquals(0, events().size());
    }

    @Test
    void shouldHoldSettleAndReleaseWithdrawals()
    {
        assertResult(send(messages.holdWithdrawal(1001, 1, 50, "w-1")), RejectCode.NONE, false, COINS - 50, 50);
        assertResult(send(messages.holdWithdrawal(1001, 1, 20, "w-2")), RejectCode.NONE, false, COINS - 70, 70);
        assertResult(
            send(messages.completeWithdrawal(1001, Bool.TRUE, "w-1")), RejectCode.NONE, false, COINS - 70, 20);
        assertResult(
            send(messages.completeWithdrawal(1001, Bool.FALSE, "w-2")), RejectCode.NONE, false, COINS - 50, 0);
        final List<UnsafeBuffer> events = events();
        assertEquals(4, events.size());
        assertChange(events.get(0), BalanceReason.WITHDRAWAL_HOLD, 1001, -50, 50, COINS - 50, 50);
        assertChange(events.get(1), BalanceReason.WITHDRAWAL_HOLD, 1001, -20, 20, COINS - 70, 70);
        assertChange(events.get(2), BalanceReason.WITHDRAWAL_SETTLE, 1001, 0, -50, COINS - 70, 20);
        assertEquals("w-1", balanceChanged(events.get(2)).transferId());
        assertEquals(
            BalanceChangedDecoder.counterpartyAccountIdNullValue(),
            balanceChanged(events.get(2)).counterpartyAccountId());
        assertChange(events.get(3), BalanceReason.WITHDRAWAL_RELEASE, 1001, 20, -20, COINS - 50, 0);

        final CommandResultDecoder again = send(messages.completeWithdrawal(1001, Bool.TRUE, "w-1"));
        assertResult(again, RejectCode.NONE, true, COINS - 70, 20);
        assertEquals("w-1", again.requestId());
        assertEquals(CompleteWithdrawalEncoder.TEMPLATE_ID, again.refTemplateId());
        assertEquals(
            RejectCode.WRONG_TRANSFER_STATE, send(messages.completeWithdrawal(1001, Bool.FALSE, "w-1")).code());
    }

    @Test
    void shouldCarryTheNoteOfAnAdjustmentAndOfNothingElse()
    {
        assertResult(
            send(messages.adjustBalance(1001, 1, -7, "a-1", "OPS-12")), RejectCode.NONE, false, COINS - 7, 0);
        assertResult(send(messages.holdWithdrawal(1001, 1, 3, "w-1")), RejectCode.NONE, false, COINS - 10, 3);
        final List<UnsafeBuffer> events = events();
        assertChange(events.get(0), BalanceReason.ADJUSTMENT, 1001, -7, 0, COINS - 7, 0);
        assertEquals("OPS-12", balanceChanged(events.get(0)).note());
        assertEquals("", balanceChanged(events.get(1)).note());
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 77, 254, 255})
    void shouldRefuseAFlagThatDoesNotExist(final int raw)
    {
        send(messages.holdWithdrawal(1001, 1, 50, "w-1"));
        int length = messages.completeWithdrawal(1001, Bool.TRUE, "w-1");
        service.buffer.putByte(HEADER + CompleteWithdrawalEncoder.settleEncodingOffset(), (byte)raw);
        assertEquals(RejectCode.INVALID_ENUM_VALUE, send(length).code());
        length = messages.updateAccount(1001, 1, AccountStatus.SUSPENDED, Bool.TRUE);
        service.buffer.putByte(HEADER + UpdateAccountEncoder.cancelOrdersEncodingOffset(), (byte)raw);
        assertEquals(RejectCode.INVALID_ENUM_VALUE, send(length).code());
        assertEquals(RejectCode.NONE, send(messages.completeWithdrawal(1001, Bool.TRUE, "w-1")).code());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 4, 100, 254})
    void shouldRefuseAStatusThatDoesNotExist(final int raw)
    {
        final int length = messages.updateAccount(1001, null, AccountStatus.ACTIVE, Bool.FALSE);
        service.buffer.putByte(HEADER + UpdateAccountEncoder.accountStatusEncodingOffset(), (byte)raw);
        assertEquals(RejectCode.INVALID_ENUM_VALUE, send(length).code());
        final List<UnsafeBuffer> events = events();
        assertEquals(1, events.size());
        final CommandRejectedDecoder rejected =
            new CommandRejectedDecoder().wrapAndApplyHeader(events.get(0), 0, new MessageHeaderDecoder());
        assertEquals(RejectCode.INVALID_ENUM_VALUE, rejected.code());
        assertEquals(UpdateAccountEncoder.TEMPLATE_ID, rejected.refTemplateId());
        assertEquals(1001, rejected.accountId());
    }

    @Test
    void shouldChangeOnlyWhatIsGiven()
    {
        assertEquals(RejectCode.NONE, send(messages.updateAccount(1001, 7, null, Bool.FALSE)).code());
        assertEquals(
            RejectCode.NONE, send(messages.updateAccount(1001, null, AccountStatus.CANCEL_ONLY, Bool.FALSE)).code());
        assertEquals(
            Bool.TRUE, send(messages.updateAccount(1001, 7, AccountStatus.CANCEL_ONLY, Bool.TRUE)).duplicate());
        assertEquals(
            RejectCode.INVALID_COMBINATION, send(messages.updateAccount(1001, null, null, Bool.FALSE)).code());
        final List<UnsafeBuffer> events = events();
        assertEquals(3, events.size());
        final AccountChangedDecoder changed = new AccountChangedDecoder();
        changed.wrapAndApplyHeader(events.get(0), 0, new MessageHeaderDecoder());
        assertEquals(1001, changed.accountId());
        assertEquals(7, changed.feeGroupId());
        assertEquals(AccountStatus.ACTIVE, changed.accountStatus());
        changed.wrapAndApplyHeader(events.get(1), 0, new MessageHeaderDecoder());
        assertEquals(7, changed.feeGroupId());
        assertEquals(AccountStatus.CANCEL_ONLY, changed.accountStatus());
    }

    @Test
    void shouldTellTheOwnerAndCountTheOrdersThatTheKillSwitchCancels()
    {
        final ConnectedSession owner = service.trader("owner", "1001");
        service.send(service.limit(1001, Side.SELL, 5_000_000, 100, "s-1"));
        service.send(service.limit(1002, Side.BUY, 4_000_000, 100, "b-1"));
        service.send(service.limit(1001, Side.SELL, 6_000_000, 100, "s-2"));
        events();

        final CommandResultDecoder result =
            send(messages.updateAccount(1001, null, AccountStatus.SUSPENDED, Bool.TRUE));
        assertEquals(RejectCode.NONE, result.code());
        assertEquals(2, result.affectedOrders());
        assertEquals(CommandResultDecoder.availableNullValue(), result.available());
        final List<UnsafeBuffer> events = events();
        assertEquals(3, events.size());
        for (int i = 1; i < 3; i++)
        {
            final OrderClosedDecoder closed =
                new OrderClosedDecoder().wrapAndApplyHeader(events.get(i), 0, new MessageHeaderDecoder());
            assertEquals(1001, closed.accountId());
            assertEquals(CloseReason.ACCOUNT_STATUS, closed.closeReason());
            assertEquals(OrderStatus.CANCELED, closed.orderStatus());
        }
        assertEquals(2, service.egress.reportsTo(owner).size());
        assertEquals(CloseReason.ACCOUNT_STATUS, service.egress.reportsTo(owner).get(0).closeReason());
        // What was said of many orders is not said of the next answer.
        final ConnectedSession nobody = new ConnectedSession(null, Principal.NOBODY);
        final DirectBuffer refusal = service.send(nobody, service.deposit(1001, 1, 5, "d-9"));
        assertEquals(0, new CommandResultDecoder()
            .wrapAndApplyHeader(refusal, 0, new MessageHeaderDecoder()).affectedOrders());
    }

    @Test
    void shouldTakeTheFeesThatWereSetLast()
    {
        assertEquals(RejectCode.NONE, send(messages.setFees(0, 1, 0, 5000)).code());
        assertEquals(RejectCode.NONE, send(messages.setFees(9, null, 0, 100_000)).code());
        assertEquals(Bool.TRUE, send(messages.setFees(9, null, 0, 100_000)).duplicate());
        assertEquals(RejectCode.NONE, send(messages.updateAccount(1002, 9, null, Bool.FALSE)).code());
        // On the wire 0 is an instrument that there is not, never all of them.
        assertEquals(RejectCode.UNKNOWN_INSTRUMENT, send(messages.setFees(9, 0, 0, 100_000)).code());
        final List<UnsafeBuffer> events = events();
        final FeesChangedDecoder fees = new FeesChangedDecoder();
        fees.wrapAndApplyHeader(events.get(0), 0, new MessageHeaderDecoder());
        assertEquals(0, fees.feeGroupId());
        assertEquals(1, fees.instrumentId());
        assertEquals(0, fees.makerFeePpm());
        assertEquals(5000, fees.takerFeePpm());
        fees.wrapAndApplyHeader(events.get(1), 0, new MessageHeaderDecoder());
        assertEquals(9, fees.feeGroupId());
        assertEquals(FeesChangedDecoder.instrumentIdNullValue(), fees.instrumentId());

        service.send(service.limit(1001, Side.SELL, 5_000_000, 10, "s-1"));
        service.send(service.limit(1002, Side.BUY, 5_000_000, 10, "b-1"));
        final TradeDecoder trade =
            new TradeDecoder().wrapAndApplyHeader(events().get(2), 0, new MessageHeaderDecoder());
        assertEquals(trade.baseAmount() / 10, trade.buyerFee());
        assertEquals(0, trade.sellerFee());
    }

    @Test
    void shouldTellTheCoreWhenAnOrderWasRequested()
    {
        int length = service.limit(1001, Side.SELL, 5_000_000, 10, "s-1");
        service.newOrder.requestTimeNs(ServiceFixture.NOW_NS + 62_000_000_000L);
        assertEquals(RejectCode.STALE_REQUEST, send(length).code());
        service.send(service.limit(1001, Side.SELL, 5_000_000, 10, "s-1"));
        new ReplaceOrderEncoder().wrapAndApplyHeader(service.buffer, 0, service.header)
            .correlationId(1)
            .accountId(1001)
            .orderId(ReplaceOrderEncoder.orderIdNullValue())
            .price(5_000_000)
            .quantity(10)
            .requestTimeNs(ServiceFixture.NOW_NS + 62_000_000_000L)
            .instrumentId(1)
            .orderType(OrderType.LIMIT)
            .timeInForce(TimeInForce.GTC)
            .selfTradePrevention(SelfTradePrevention.NULL_VAL)
            .origClientOrderId("s-1")
            .clientOrderId("s-2");
        length = HEADER + ReplaceOrderEncoder.BLOCK_LENGTH;
        assertEquals(RejectCode.STALE_REQUEST, send(length).code());
    }

    /** More balances than one report takes, created from the highest asset id down. */
    @Test
    void shouldReportEveryBalanceByRisingAssetId()
    {
        final int balances = 100;
        final List<String> expected = new ArrayList<>();
        for (int i = 0; i < balances; i++)
        {
            final int assetId = ExchangeLimits.MAX_ASSETS - 37 * i;
            service.send(service.createAsset(assetId, "ASSET" + assetId));
            service.send(service.deposit(1002, assetId, 1_000 + assetId, "d-" + assetId));
            expected.add(0, assetId + ": " + (1_000 + assetId));
        }
        expected.add(0, "2: 100000000000000000");

        new BalanceQueryEncoder().wrapAndApplyHeader(service.buffer, 0, service.header)
            .correlationId(1).accountId(1002);
        service.send(HEADER + BalanceQueryEncoder.BLOCK_LENGTH);

        final List<String> reported = new ArrayList<>();
        final List<Bool> lastOfCommand = new ArrayList<>();
        for (final DirectBuffer reply : service.egress.replies)
        {
            final BalanceReportDecoder report =
                new BalanceReportDecoder().wrapAndApplyHeader(reply, 0, new MessageHeaderDecoder());
            lastOfCommand.add(report.lastOfCommand());
            report.balances().forEach(balance -> reported.add(balance.assetId() + ": " + balance.available()));
        }
        assertEquals(expected, reported);
        assertEquals(List.of(Bool.FALSE, Bool.FALSE, Bool.TRUE), lastOfCommand);
    }
}
