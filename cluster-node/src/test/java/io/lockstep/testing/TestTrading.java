package io.lockstep.testing;

import io.lockstep.sbe.FeatureLevel;
import io.lockstep.sbe.client.AdjustBalanceEncoder;
import io.lockstep.sbe.client.BalanceQueryEncoder;
import io.lockstep.sbe.client.CancelOrderEncoder;
import io.lockstep.sbe.client.CancelOrderListEncoder;
import io.lockstep.sbe.client.CommandResultDecoder;
import io.lockstep.sbe.client.CompleteWithdrawalEncoder;
import io.lockstep.sbe.client.CreateAccountEncoder;
import io.lockstep.sbe.client.CreateAssetEncoder;
import io.lockstep.sbe.client.CreateInstrumentEncoder;
import io.lockstep.sbe.client.DepositEncoder;
import io.lockstep.sbe.client.GenesisAtLevelEncoder;
import io.lockstep.sbe.client.GenesisEncoder;
import io.lockstep.sbe.client.HoldWithdrawalEncoder;
import io.lockstep.sbe.client.NewOrderEncoder;
import io.lockstep.sbe.client.OrderQueryEncoder;
import io.lockstep.sbe.client.SetFeatureLevelEncoder;
import io.lockstep.sbe.client.SetFeesEncoder;
import io.lockstep.sbe.client.SiteReportDecoder;
import io.lockstep.sbe.client.StateHashRequestEncoder;
import io.lockstep.sbe.client.TransferEncoder;
import io.lockstep.sbe.client.UpdateAccountEncoder;
import io.lockstep.sbe.client.WithdrawEncoder;
import io.lockstep.sbe.common.AccountStatus;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.InstrumentStatus;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.common.SelfTradePrevention;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Commands of the users' own example, sent by a {@link TestClient}: BTC and USDT with 8 decimals, BTC_USDT with tick
 * 0.01 and lot 0.000001, fees of 10 and 20 basis points. Prices are in cents, quantities in millionths.
 */
public final class TestTrading
{
    /** Asset that is traded. */
    public static final int BTC = 1;
    /** Asset that prices are in. */
    public static final int USDT = 2;
    /** BTC_USDT. */
    public static final int INSTRUMENT = 1;
    /** Name of the event chain. */
    public static final long CHAIN_ID = 0x1234_5678_9ABCL;
    /** One whole BTC or USDT. */
    public static final long ONE = 100_000_000L;

    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    private final TestClient client;
    private long lastRequestTimeNs;

    /**
     * @param client that sends.
     */
    public TestTrading(final TestClient client)
    {
        this.client = client;
    }

    private DirectBuffer one(final int blockLength)
    {
        final List<DirectBuffer> replies = client.call(buffer, MessageHeaderEncoder.ENCODED_LENGTH + blockLength);
        return replies.getLast();
    }

    /** Returns null if a SiteReport stands in place of the result. */
    private RejectCode code(final int blockLength)
    {
        final DirectBuffer reply = one(blockLength);
        return SiteReportDecoder.TEMPLATE_ID == new MessageHeaderDecoder().wrap(reply, 0).templateId() ?
            null : TestClient.result(reply).code();
    }

    /**
     * Genesis, assets, instrument and two accounts with money: 1001 with BTC, 1002 with USDT.
     */
    public void setUp()
    {
        requireNone(genesis(CHAIN_ID));
        createMarket();
    }

    /** {@link #setUp} for a cluster that takes only the commands of the first release. */
    public void setUpAtFirstLevel()
    {
        new GenesisEncoder().wrapAndApplyHeader(buffer, 0, messageHeader)
            .correlationId(client.nextCorrelationId()).chainId(CHAIN_ID);
        requireNone(code(GenesisEncoder.BLOCK_LENGTH));
        createMarket();
    }

    private void createMarket()
    {
        requireNone(createAsset(BTC, "BTC"));
        requireNone(createAsset(USDT, "USDT"));
        requireNone(createInstrument());
        requireNone(createAccount(1001));
        requireNone(createAccount(1002));
        requireNone(deposit(1001, BTC, 10_000 * ONE, "dep-1"));
        requireNone(deposit(1002, USDT, 100_000_000 * ONE, "dep-2"));
    }

    private static void requireNone(final RejectCode code)
    {
        if (RejectCode.NONE != code)
        {
            throw new AssertionError("refused: " + code);
        }
    }

    /**
     * @param chainId name of the event chain.
     * @return outcome.
     */
    public RejectCode genesis(final long chainId)
    {
        new GenesisAtLevelEncoder().wrapAndApplyHeader(buffer, 0, messageHeader)
            .correlationId(client.nextCorrelationId()).chainId(chainId)
            .featureLevel(FeatureLevel.LATEST);
        return code(GenesisAtLevelEncoder.BLOCK_LENGTH);
    }

    /**
     * @param featureLevel of the commands that the cluster is to take.
     * @return outcome.
     */
    public RejectCode setFeatureLevel(final int featureLevel)
    {
        new SetFeatureLevelEncoder().wrapAndApplyHeader(buffer, 0, messageHeader)
            .correlationId(client.nextCorrelationId()).featureLevel(featureLevel);
        return code(SetFeatureLevelEncoder.BLOCK_LENGTH);
    }

    /**
     * @param clientListId of an order list of account 1001.
     * @return outcome.
     */
    public RejectCode cancelOrderList(final String clientListId)
    {
        new CancelOrderListEncoder().wrapAndApplyHeader(buffer, 0, messageHeader)
            .correlationId(client.nextCorrelationId())
            .accountId(1001)
            .orderListId(CancelOrderListEncoder.orderListIdNullValue())
            .requestTimeNs(nowNs())
            .instrumentId(INSTRUMENT)
            .clientListId(clientListId);
        return code(CancelOrderListEncoder.BLOCK_LENGTH);
    }

    /**
     * @param assetId of a new asset.
     * @param name    of it.
     * @return outcome.
     */
    public RejectCode createAsset(final int assetId, final String name)
    {
        new CreateAssetEncoder().wrapAndApplyHeader(buffer, 0, messageHeader)
            .correlationId(client.nextCorrelationId()).assetId(assetId).scale((short)8).code(name);
        return code(CreateAssetEncoder.BLOCK_LENGTH);
    }

    /**
     * @return outcome of creating BTC_USDT.
     */
    public RejectCode createInstrument()
    {
        new CreateInstrumentEncoder().wrapAndApplyHeader(buffer, 0, messageHeader)
            .correlationId(client.nextCorrelationId())
            .tickSize(1)
            .minPrice(1)
            .maxPrice(100_000_000)
            .lotSize(1)
            .minQuantity(1)
            .maxQuantity(1_000_000_000)
            .minNotional(0)
            .maxNotional(1_000_000_000 * ONE)
            .referencePrice(CreateInstrumentEncoder.referencePriceNullValue())
            .instrumentId(INSTRUMENT)
            .baseAssetId(BTC)
            .quoteAssetId(USDT)
            .maxOpenOrders(100_000)
            .makerFeePpm(1000)
            .takerFeePpm(2000)
            .priceBandBps(0)
            .priceScale((short)2)
            .quantityScale((short)6)
            .instrumentStatus(InstrumentStatus.TRADING)
            .symbol("BTC_USDT");
        return code(CreateInstrumentEncoder.BLOCK_LENGTH);
    }

    /**
     * @param accountId of a new account.
     * @return outcome.
     */
    public RejectCode createAccount(final long accountId)
    {
        new CreateAccountEncoder().wrapAndApplyHeader(buffer, 0, messageHeader)
            .correlationId(client.nextCorrelationId()).accountId(accountId).feeGroupId(0);
        return code(CreateAccountEncoder.BLOCK_LENGTH);
    }

    /**
     * @param accountId  that gets money.
     * @param assetId    of the money.
     * @param amount     minor units.
     * @param transferId of the deposit.
     * @return outcome.
     */
    public RejectCode deposit(
        final long accountId, final int assetId, final long amount, final String transferId)
    {
        new DepositEncoder().wrapAndApplyHeader(buffer, 0, messageHeader)
            .correlationId(client.nextCorrelationId())
            .accountId(accountId)
            .amount(amount)
            .requestTimeNs(nowNs())
            .assetId(assetId)
            .transferId(transferId);
        return code(DepositEncoder.BLOCK_LENGTH);
    }

    /**
     * @param accountId  that gives money.
     * @param assetId    of the money.
     * @param amount     minor units.
     * @param transferId of the withdrawal.
     * @return outcome.
     */
    public RejectCode withdraw(
        final long accountId, final int assetId, final long amount, final String transferId)
    {
        new WithdrawEncoder().wrapAndApplyHeader(buffer, 0, messageHeader)
            .correlationId(client.nextCorrelationId())
            .accountId(accountId)
            .amount(amount)
            .requestTimeNs(nowNs())
            .assetId(assetId)
            .transferId(transferId);
        return code(WithdrawEncoder.BLOCK_LENGTH);
    }

    /**
     * @param fromAccountId that pays.
     * @param toAccountId   that gets it.
     * @param assetId       of the money.
     * @param amount        minor units.
     * @param transferId    of the transfer.
     * @return the result.
     */
    public CommandResultDecoder transfer(
        final long fromAccountId,
        final long toAccountId,
        final int assetId,
        final long amount,
        final String transferId)
    {
        new TransferEncoder().wrapAndApplyHeader(buffer, 0, messageHeader)
            .correlationId(client.nextCorrelationId())
            .accountId(fromAccountId)
            .toAccountId(toAccountId)
            .amount(amount)
            .requestTimeNs(nowNs())
            .assetId(assetId)
            .transferId(transferId);
        return TestClient.result(one(TransferEncoder.BLOCK_LENGTH));
    }

    /**
     * @param accountId  whose money is set aside.
     * @param assetId    of the money.
     * @param amount     minor units.
     * @param transferId of the withdrawal.
     * @return the result.
     */
    public CommandResultDecoder holdWithdrawal(
        final long accountId, final int assetId, final long amount, final String transferId)
    {
        new HoldWithdrawalEncoder().wrapAndApplyHeader(buffer, 0, messageHeader)
            .correlationId(client.nextCorrelationId())
            .accountId(accountId)
            .amount(amount)
            .requestTimeNs(nowNs())
            .assetId(assetId)
            .transferId(transferId);
        return TestClient.result(one(HoldWithdrawalEncoder.BLOCK_LENGTH));
    }

    /**
     * @param accountId  whose money was set aside.
     * @param transferId of the withdrawal.
     * @param settle     whether it has left.
     * @return the result.
     */
    public CommandResultDecoder completeWithdrawal(
        final long accountId, final String transferId, final Bool settle)
    {
        new CompleteWithdrawalEncoder().wrapAndApplyHeader(buffer, 0, messageHeader)
            .correlationId(client.nextCorrelationId())
            .accountId(accountId)
            .requestTimeNs(nowNs())
            .settle(settle)
            .transferId(transferId);
        return TestClient.result(one(CompleteWithdrawalEncoder.BLOCK_LENGTH));
    }

    /**
     * @param accountId  whose balance is corrected.
     * @param assetId    of the money.
     * @param amount     minor units, negative to take away.
     * @param transferId of the adjustment.
     * @param note       why.
     * @return the result.
     */
    public CommandResultDecoder adjustBalance(
        final long accountId, final int assetId, final long amount, final String transferId, final String note)
    {
        new AdjustBalanceEncoder().wrapAndApplyHeader(buffer, 0, messageHeader)
            .correlationId(client.nextCorrelationId())
            .accountId(accountId)
            .amount(amount)
            .requestTimeNs(nowNs())
            .assetId(assetId)
            .transferId(transferId)
            .note(note);
        return TestClient.result(one(AdjustBalanceEncoder.BLOCK_LENGTH));
    }

    /**
     * @param accountId    to change.
     * @param feeGroupId   that it is to have, {@link UpdateAccountEncoder#feeGroupIdNullValue} for unchanged.
     * @param status       that it is to have, NULL_VAL for unchanged.
     * @param cancelOrders whether all of its orders are to be cancelled.
     * @return the result.
     */
    public CommandResultDecoder updateAccount(
        final long accountId, final int feeGroupId, final AccountStatus status, final Bool cancelOrders)
    {
        new UpdateAccountEncoder().wrapAndApplyHeader(buffer, 0, messageHeader)
            .correlationId(client.nextCorrelationId())
            .accountId(accountId)
            .feeGroupId(feeGroupId)
            .accountStatus(status)
            .cancelOrders(cancelOrders);
        return TestClient.result(one(UpdateAccountEncoder.BLOCK_LENGTH));
    }

    /**
     * @param feeGroupId   group, 0 for the instrument's own rates.
     * @param instrumentId instrument, {@link SetFeesEncoder#instrumentIdNullValue} for everywhere.
     * @param makerFeePpm  millionths.
     * @param takerFeePpm  millionths.
     * @return outcome.
     */
    public RejectCode setFees(
        final int feeGroupId, final int instrumentId, final int makerFeePpm, final int takerFeePpm)
    {
        new SetFeesEncoder().wrapAndApplyHeader(buffer, 0, messageHeader)
            .correlationId(client.nextCorrelationId())
            .feeGroupId(feeGroupId)
            .instrumentId(instrumentId)
            .makerFeePpm(makerFeePpm)
            .takerFeePpm(takerFeePpm);
        return code(SetFeesEncoder.BLOCK_LENGTH);
    }

    /** Rises with every order: one that is not newer than a forgotten one would be refused. */
    private long nextRequestTimeNs()
    {
        lastRequestTimeNs = Math.max(nowNs(), lastRequestTimeNs + 1);
        return lastRequestTimeNs;
    }

    private static long nowNs()
    {
        return TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis());
    }

    /**
     * A GTC limit order.
     *
     * @param accountId     owner.
     * @param side          bought or sold.
     * @param price         in cents.
     * @param quantity      in millionths.
     * @param clientOrderId of it.
     * @return the replies.
     */
    public List<DirectBuffer> limit(
        final long accountId, final Side side, final long price, final long quantity, final String clientOrderId)
    {
        encodeLimit(accountId, side, price, quantity, clientOrderId);
        return client.call(buffer, MessageHeaderEncoder.ENCODED_LENGTH + NewOrderEncoder.BLOCK_LENGTH);
    }

    /**
     * A limit order that expires.
     *
     * @param accountId     owner.
     * @param side          bought or sold.
     * @param price         in cents.
     * @param quantity      in millionths.
     * @param expireTimeNs  cluster time.
     * @param clientOrderId of it.
     * @return the replies.
     */
    public List<DirectBuffer> limitUntil(
        final long accountId,
        final Side side,
        final long price,
        final long quantity,
        final long expireTimeNs,
        final String clientOrderId)
    {
        encodeLimit(accountId, side, price, quantity, clientOrderId)
            .timeInForce(TimeInForce.GTD).expireTimeNs(expireTimeNs);
        return client.call(buffer, MessageHeaderEncoder.ENCODED_LENGTH + NewOrderEncoder.BLOCK_LENGTH);
    }

    /**
     * A GTC limit order whose answer is not waited for.
     *
     * @param accountId     owner.
     * @param side          bought or sold.
     * @param price         in cents.
     * @param quantity      in millionths.
     * @param clientOrderId of it.
     */
    public void sendLimit(
        final long accountId, final Side side, final long price, final long quantity, final String clientOrderId)
    {
        encodeLimit(accountId, side, price, quantity, clientOrderId);
        client.send(buffer, MessageHeaderEncoder.ENCODED_LENGTH + NewOrderEncoder.BLOCK_LENGTH);
    }

    /**
     * An order to sell that shows a hundredth of itself at a time, so who buys it causes a hundred trades. Nobody waits
     * for its answer.
     *
     * @param accountId     owner.
     * @param price         in cents.
     * @param quantity      in millionths, a multiple of 100.
     * @param clientOrderId of it.
     */
    public void sendIceberg(
        final long accountId, final long price, final long quantity, final String clientOrderId)
    {
        encodeLimit(accountId, Side.SELL, price, quantity, clientOrderId).displayQuantity(quantity / 100);
        client.send(buffer, MessageHeaderEncoder.ENCODED_LENGTH + NewOrderEncoder.BLOCK_LENGTH);
    }

    /** Makes 190,000 trades, whose events fill more than a segment, and waits for the last one. */
    public void fillEventSegment()
    {
        // At one batch a poll, the client would need minutes to read the reports.
        client.batchesPerPoll(1_000);
        for (int i = 0; i < 1_900; i++)
        {
            sendIceberg(1001, 5_000_000, 100_000, "s" + i);
            sendLimit(1002, Side.BUY, 5_000_000, 100_000, "b" + i);
        }
        limit(1001, Side.SELL, 5_000_000, 10_000, "last");
        client.discardReplies();
    }

    private NewOrderEncoder encodeLimit(
        final long accountId, final Side side, final long price, final long quantity, final String clientOrderId)
    {
        return new NewOrderEncoder().wrapAndApplyHeader(buffer, 0, messageHeader)
            .correlationId(client.nextCorrelationId())
            .accountId(accountId)
            .price(price)
            .quantity(quantity)
            .quoteQuantity(NewOrderEncoder.quoteQuantityNullValue())
            .stopPrice(NewOrderEncoder.stopPriceNullValue())
            .displayQuantity(NewOrderEncoder.displayQuantityNullValue())
            .expireTimeNs(NewOrderEncoder.expireTimeNsNullValue())
            .requestTimeNs(nextRequestTimeNs())
            .instrumentId(INSTRUMENT)
            .side(side)
            .orderType(OrderType.LIMIT)
            .timeInForce(TimeInForce.GTC)
            .selfTradePrevention(SelfTradePrevention.NULL_VAL)
            .clientOrderId(clientOrderId);
    }

    /**
     * @param accountId     owner.
     * @param clientOrderId of the order.
     * @return the last reply to a cancel of it.
     */
    public DirectBuffer cancel(final long accountId, final String clientOrderId)
    {
        new CancelOrderEncoder().wrapAndApplyHeader(buffer, 0, messageHeader)
            .correlationId(client.nextCorrelationId())
            .accountId(accountId)
            .orderId(CancelOrderEncoder.orderIdNullValue())
            .requestTimeNs(nowNs())
            .instrumentId(INSTRUMENT)
            .origClientOrderId(clientOrderId);
        return one(CancelOrderEncoder.BLOCK_LENGTH);
    }

    /**
     * @param accountId     owner.
     * @param clientOrderId of the order.
     * @return the last reply to a question for it.
     */
    public DirectBuffer query(final long accountId, final String clientOrderId)
    {
        new OrderQueryEncoder().wrapAndApplyHeader(buffer, 0, messageHeader)
            .correlationId(client.nextCorrelationId())
            .accountId(accountId)
            .orderId(OrderQueryEncoder.orderIdNullValue())
            .instrumentId(INSTRUMENT)
            .clientOrderId(clientOrderId);
        return one(OrderQueryEncoder.BLOCK_LENGTH);
    }

    /**
     * @param accountId owner.
     * @return the last reply to a question for its balances.
     */
    public DirectBuffer balances(final long accountId)
    {
        new BalanceQueryEncoder().wrapAndApplyHeader(buffer, 0, messageHeader)
            .correlationId(client.nextCorrelationId()).accountId(accountId);
        return one(BalanceQueryEncoder.BLOCK_LENGTH);
    }

    /**
     * Have every node hash its state.
     *
     * @return the reply.
     */
    public DirectBuffer stateHash()
    {
        new StateHashRequestEncoder().wrapAndApplyHeader(buffer, 0, messageHeader)
            .correlationId(client.nextCorrelationId());
        return one(StateHashRequestEncoder.BLOCK_LENGTH);
    }
}
