package io.lockstep.service;

import io.lockstep.core.reference.Command;
import io.lockstep.core.reference.OracleRun;
import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.feature.Feature;
import io.lockstep.sbe.FeatureLevel;
import io.lockstep.sbe.ReplyOptions;
import io.lockstep.sbe.client.AmendAndRenameOrderEncoder;
import io.lockstep.sbe.client.CommandResultDecoder;
import io.lockstep.sbe.client.CopyReportDecoder;
import io.lockstep.sbe.client.ExecutionReportDecoder;
import io.lockstep.sbe.client.IdempotentCommandEncoder;
import io.lockstep.sbe.client.OrderOptionsEncoder;
import io.lockstep.sbe.client.RejectRequestEncoder;
import io.lockstep.sbe.client.ReplaceOrderEncoder;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.ClientOrderIdReuse;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.InstrumentStatus;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.common.OrderFieldsEncoder;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.common.SelfTradePrevention;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import io.lockstep.sbe.order.OrderField;
import io.lockstep.service.ingress.CommandKind;
import io.lockstep.service.ingress.DeduplicationRule;
import io.lockstep.service.session.ConnectedSession;
import io.lockstep.service.verdict.VerdictStore;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A duplicate command gets the original's verdict and has no effect, even if the state has changed since. */
class DeduplicatorTest extends DeduplicatorFixture
{
    @Test
    void shouldNeverPayARejectedWithdrawal()
    {
        final byte[] withdrawal = withdraw("w");
        assertEquals("INSUFFICIENT_BALANCE", send(withdrawal));
        deposit();

        assertEquals("copy INSUFFICIENT_BALANCE duplicate", sendCopy(withdrawal));
        assertEquals(0, result().available(), "the balance that was too low");
        service.tick(TimeUnit.DAYS.toNanos(5));
        assertEquals("copy INSUFFICIENT_BALANCE duplicate", sendCopy(withCorrelationId(withdrawal, 7)));
        service.tick(TimeUnit.DAYS.toNanos(3));
        assertEquals("STALE_REQUEST", send(withdrawal));
        assertEquals("NONE", send(withdraw("w")), "a new request with the same id");
    }

    @Test
    void shouldMoveMoneyOnceAfterClocksThatWereAYearAheadAreCorrected()
    {
        final byte[] rejected = withdraw("rejected");
        assertEquals("INSUFFICIENT_BALANCE", send(rejected));
        deposit();
        final byte[] paid = withdraw("paid");
        assertEquals("NONE", send(paid));
        service.tick(TimeUnit.MINUTES.toNanos(5));
        final byte[] retry = withdraw("paid");
        final byte[] during = withdraw("during");
        final byte[] after = withdraw("after");
        final long trueTimeNs = nowNs();

        service.tick(TimeUnit.DAYS.toNanos(365));
        assertEquals("STALE_REQUEST", send(during));
        restart();
        service.tickTo(trueTimeNs);

        assertEquals("NONE", depositAt(trueTimeNs, "again"));
        assertEquals("copy INSUFFICIENT_BALANCE duplicate", sendCopy(rejected));
        assertEquals("copy STALE_REQUEST duplicate", sendCopy(during));
        assertEquals("NONE duplicate", sendCopy(paid));
        assertEquals("NONE duplicate", sendCopy(retry));
        assertEquals("NONE", send(after));
        assertEquals(0, result().available());
        assertEquals("STALE_REQUEST", depositAt(trueTimeNs - TimeUnit.DAYS.toNanos(7), "old"));
    }

    @Test
    void shouldNeverPayALaterCopyWhenItIsReadAgain()
    {
        assertEquals("INSUFFICIENT_BALANCE", send(keyed(1, withdraw("w"))));
        service.tick(TimeUnit.DAYS.toNanos(5));
        final byte[] later = keyed(1, withdraw("w"));
        assertEquals("copy INSUFFICIENT_BALANCE duplicate", sendCopy(later));
        deposit();
        service.tick(TimeUnit.DAYS.toNanos(3));

        assertEquals("copy INSUFFICIENT_BALANCE duplicate", sendCopy(later));
    }

    @Test
    void shouldCallTheCopyOfAForgottenOrderStale()
    {
        service = new ServiceFixture(new VerdictStore(4 * ExchangeLimits.MAX_CLOSED_ORDERS)).startEmpty().setUp();
        final byte[] order = sell("x");
        send(order);
        send(cancel("x"));
        closeOrders(SELLER, ExchangeLimits.MAX_CLOSED_ORDERS);

        assertEquals("copy STALE_REQUEST duplicate", sendCopy(order));
    }

    @Test
    void shouldNotTradeARetryAgainWhenANeighbourHasEvictedItsOrder()
    {
        // The id sorts above all that the account retains, so a node that loads a snapshot takes it for the greatest.
        send(sell("the-filled-order"));
        send(sell("half"));
        send(sell("idle"));
        service.send(service.limit(BUYER, Side.BUY, PRICE, 150, "b"));
        send(cancel("half"));
        send(cancel("idle"));
        closeOrders(SELLER, ExchangeLimits.MIN_CLOSED_ORDERS_PER_ACCOUNT);
        closeOrders(BUYER, ExchangeLimits.MAX_CLOSED_ORDERS);

        assertEquals("DUPLICATE_CLIENT_ORDER_ID", send(sell("the-filled-order")));
        assertEquals("DUPLICATE_CLIENT_ORDER_ID", send(keyed(1, sell("half"))));
        assertTrue(send(sell("idle")).startsWith("NEW"), "an order that has not traded");
        restart();
        service.tick(ExchangeLimits.TRADED_ID_MEMORY_NS - TimeUnit.SECONDS.toNanos(1));
        assertEquals("DUPLICATE_CLIENT_ORDER_ID", send(sell("the-filled-order")));
        service.tick(TimeUnit.SECONDS.toNanos(2));
        assertTrue(send(sell("the-filled-order")).startsWith("NEW"), "after the stated time");
    }

    private void closeOrders(final long accountId, final int count)
    {
        final Side side = SELLER == accountId ? Side.SELL : Side.BUY;
        for (int i = 0; i < count; i++)
        {
            final int length = service.limit(accountId, side, PRICE - 1, 1, "c" + i);
            service.newOrder.timeInForce(TimeInForce.IOC).requestTimeNs(nowNs());
            service.send(length);
            service.channel.frames.clear();
        }
    }

    @Test
    void shouldNotChangeALaterOrderByACopyWhoseVerdictWasEvicted()
    {
        final List<byte[]> early = List.of(cancel("x"), amend("x", 50));
        early.forEach((command) -> assertEquals("UNKNOWN_ORDER", send(command)));
        send(sell("x"));
        final byte[] delayed = cancel("x");
        closeOrders(BUYER, 2 * CAPACITY);

        early.forEach((command) -> assertEquals("STALE_REQUEST", sendCopy(command)));
        assertEquals(IdempotentCommandEncoder.TEMPLATE_ID, result().refTemplateId(), "an unknown outcome");
        assertEquals("CANCELED #1", send(delayed), "as from a slow clock");
    }

    @Test
    void shouldNotCancelARenamedOrderByACopyWhoseVerdictWasEvicted()
    {
        send(sell("b"));
        send(sell("a"));
        final byte[] early = cancel("a");
        assertEquals("CANCELED #2", send(early));
        new AmendAndRenameOrderEncoder().wrapAndApplyHeader(service.buffer, 0, service.header)
            .correlationId(++correlationId).accountId(SELLER).orderId(1).quantity(50).requestTimeNs(nowNs() + 1)
            .instrumentId(1).origClientOrderId("").clientOrderId("a");
        assertEquals("NEW #1", send(bytes(HEADER + AmendAndRenameOrderEncoder.BLOCK_LENGTH)));
        closeOrders(BUYER, 2 * CAPACITY);
        restart();

        assertEquals("STALE_REQUEST", sendCopy(early));
    }

    @Test
    void shouldNotCancelALaterListByACopyWhoseVerdictWasEvicted()
    {
        final byte[] early = cancelList("l");
        assertEquals("UNKNOWN_ORDER", send(early));
        send(sellOco("l"));
        final byte[] delayed = cancelList("l");
        closeOrders(BUYER, 2 * CAPACITY);

        assertEquals("STALE_REQUEST", sendCopy(early));
        assertEquals(2, service.core.openOrderCount());
        send(delayed);
        assertEquals(0, service.core.openOrderCount(), "as from a slow clock");
    }

    @Test
    void shouldNeverApplyARejectedMoveThatWasEvicted()
    {
        send(sell("x"));
        setStatus(InstrumentStatus.HALT);
        final byte[] rejected = move("x");
        assertEquals("INSTRUMENT_NOT_TRADING", send(rejected));
        setStatus(InstrumentStatus.TRADING);
        final byte[] delayed = move("x");
        closeOrders(BUYER, 2 * CAPACITY);
        restart();

        assertEquals("STALE_REQUEST", sendCopy(rejected));
        assertEquals("NEW #1", send(delayed), "as from a slow clock");
    }

    @Test
    void shouldJudgeEveryCopyAnewBelowItsFeatureLevel()
    {
        service = new ServiceFixture().startEmpty();
        service.send(service.genesisAtFirstLevel());
        service.send(service.setFeatureLevel(Feature.STORED_VERDICTS.level() - 1));
        service.send(service.createAsset(1, "BTC"));
        service.send(service.createAccount(BUYER));
        final byte[] withdrawal = withdraw("w");
        assertEquals("INSUFFICIENT_BALANCE", send(withdrawal));
        deposit();

        assertEquals("NONE", send(withdrawal), "released logs replay so");
    }

    @Test
    void shouldNeverPlaceARejectedOrder()
    {
        setStatus(InstrumentStatus.HALT);
        final byte[] order = sell("x");
        assertEquals("INSTRUMENT_NOT_TRADING", send(order));
        setStatus(InstrumentStatus.TRADING);

        assertEquals("copy INSTRUMENT_NOT_TRADING duplicate", sendCopy(order));
        assertEquals("x", result().requestId());
        service.tick(VerdictStore.RETENTION_NS + 1);
        assertEquals("STALE_REQUEST", send(order));
        assertEquals("NEW #1", send(sell("x")), "a new request with the same id");
    }

    @Test
    void shouldNeverApplyARejectThatWasEvicted()
    {
        setStatus(InstrumentStatus.HALT);
        final byte[] order = sell("x");
        final byte[] withdrawal = withdraw("w");
        send(order);
        send(withdrawal);
        for (int i = 0; i < CAPACITY; i++)
        {
            send(bytes(service.limit(BUYER, Side.BUY, PRICE, 1, "flood-" + i)));
            send(withdraw("flood-" + i));
        }
        setStatus(InstrumentStatus.TRADING);
        deposit();
        restart();

        assertEquals("STALE_REQUEST", send(order));
        assertEquals("STALE_REQUEST", send(withdrawal));
        assertEquals("NONE", send(withdraw("w")));
        assertEquals("NEW #1", send(sell("x")));
    }

    @Test
    void shouldNotRejectTheCopyOfAnAppliedChange()
    {
        send(sell("x"));
        final byte[] toFifty = amend("x", 50);
        assertEquals("NEW #1", send(toFifty));
        send(amend("x", 30));
        assertEquals("copy NEW #1 duplicate", sendCopy(toFifty));

        service.send(service.limit(BUYER, Side.BUY, PRICE, 30, "b"));
        assertEquals("copy FILLED #1 duplicate", sendCopy(toFifty));
    }

    @Test
    void shouldNotCancelALaterOrderByACopy()
    {
        final byte[] early = cancel("x");
        assertEquals("UNKNOWN_ORDER", send(early));
        send(sell("x"));
        assertEquals("copy UNKNOWN_ORDER duplicate", sendCopy(early));
        final byte[] all = bytes(service.massCancel(SELLER));
        send(all);
        send(sell("y"));

        assertEquals("copy NONE duplicate", sendCopy(all));
        assertEquals(1, result().affectedOrders());
        assertEquals(1, service.core.openOrderCount());
    }

    @Test
    void shouldKnowACopyOfAnAdministratorsCommandBySession()
    {
        final ConnectedSession first = service.trader("a", "ADMIN", "");
        final ConnectedSession second = service.trader("a", "ADMIN", "");
        final byte[] halt = bytes(service.setStatus(InstrumentStatus.HALT));
        final byte[] resume = bytes(service.setStatus(InstrumentStatus.TRADING));
        assertEquals("NONE", send(first, halt));
        assertEquals("NONE", send(second, resume));

        assertEquals("copy NONE duplicate", send(first, halt));
        assertEquals("NONE", send(second, halt), "another session");
        assertEquals("NONE", send(second, resume), "the session has used the correlation id for another command");
    }

    @Test
    void shouldKnowACopyByItsKeyWhateverItsFields()
    {
        assertEquals("NEW #1", send(keyed(1, sell("x"))));
        final long eventSeq = service.events.eventSeq();
        final long timeNs = service.core.nowNs();
        send(cancel("x"));
        restart();

        assertEquals("copy CANCELED #1 duplicate", sendCopy(keyed(1, sell("made-up"))));
        final CopyReportDecoder copy =
            new CopyReportDecoder().wrapAndApplyHeader(service.egress.replies.get(0), 0, new MessageHeaderDecoder());
        assertEquals(eventSeq, copy.firstEventSeq());
        assertEquals(timeNs, copy.firstClusterTimeNs());
        assertEquals("NEW #2", send(keyed(2, sell("made-up"))));
    }

    @Test
    void shouldNotJudgeARequestWhoseVerdictMayHaveBeenEvicted()
    {
        final byte[] first = keyed(1, sell("x"));
        send(first);
        for (int i = 0; i < CAPACITY; i++)
        {
            send(keyed(10 + i, cancel("x")));
        }

        assertEquals("STALE_REQUEST", sendCopy(first));
        assertEquals(IdempotentCommandEncoder.TEMPLATE_ID, result().refTemplateId());
        assertEquals("NEW #2", send(keyed(2, sell("y"))));
    }

    @Test
    void shouldForgetAKeyAfterItsRetention()
    {
        send(keyed(1, sell("x")));
        service.tick(VerdictStore.RETENTION_NS + 1);

        assertEquals("NEW #2", send(keyed(1, sell("y"))));
    }

    @Test
    void shouldNeverPlaceARejectedOrderThatWasEvictedAtItsRequestTime()
    {
        setStatus(InstrumentStatus.HALT);
        final byte[] order = sell("x");
        service.skippedNs -= TimeUnit.SECONDS.toNanos(1);
        apply(order, nowNs());
        for (int i = 0; i < CAPACITY; i++)
        {
            send(bytes(service.limit(BUYER, Side.BUY, PRICE, 1, "flood-" + i)));
        }
        setStatus(InstrumentStatus.TRADING);

        assertEquals("STALE_REQUEST", send(order));
    }

    /** Snapshots hold the keys. With another hash, a copy would be applied again after an upgrade. */
    @ParameterizedTest
    @CsvSource({"7, 7826394555513362581", "8, 7826394555513362581", "9, -7132846191417927978"})
    void shouldStoreAVerdictUnderTheKeyThatItsLevelWasReleasedWith(final int featureLevel, final long key)
    {
        service = new ServiceFixture(new VerdictStore(CAPACITY)).atLevel(featureLevel).startEmpty().setUp();
        service.buffer.setMemory(0, service.buffer.capacity(), (byte)0);
        service.send(service.deposit(BUYER, 1, 0, "x"));

        assertEquals(key, service.command.verdict.key);
    }

    @ParameterizedTest
    @CsvSource({"AS_COMMAND, DUPLICATE_CLIENT_ORDER_ID", "AFTER_CLOSE, NEW #2", "NULL_VAL, INVALID_ENUM_VALUE"})
    void shouldReuseTheIdOfAClosedOrderOnlyIfTheEnvelopeSaysSo(final ClientOrderIdReuse reuse, final String answer)
    {
        send(sell("x"));
        send(cancel("x"));
        final byte[] again = keyed(1, bytes(service.limit(SELLER, Side.SELL, PRICE, 50, "x")));
        new IdempotentCommandEncoder().wrap(new UnsafeBuffer(again), HEADER).clientOrderIdReuse(reuse);

        assertEquals(answer, send(again));
    }

    @ParameterizedTest
    @CsvSource({"5, INVALID_ENUM_VALUE", "6, TOO_MANY_ALGO_ORDERS"})
    void shouldRecordTheGatewaysRejectFromTheLevelOfItsCode(final int featureLevel, final String answer)
    {
        service = new ServiceFixture().startEmpty();
        service.send(service.genesisAtFirstLevel());
        service.send(service.setFeatureLevel(featureLevel));
        final byte[] reject = reject(1);
        new RejectRequestEncoder().wrap(new UnsafeBuffer(reject), HEADER).code(RejectCode.TOO_MANY_ALGO_ORDERS);

        assertEquals(answer, send(reject));
    }

    @Test
    void shouldKeepRequestsWhileTradersFlood()
    {
        send(keyed(1, sell("x")));
        for (int i = 0; i < 2 * CAPACITY; i++)
        {
            send(sell("flood-" + i));
        }

        assertEquals("copy NEW #1 duplicate", sendCopy(keyed(1, sell("x"))));
    }

    @Test
    void shouldRecordTheGatewaysRejectUnlessTheRequestHasAVerdict()
    {
        send(sell("x"));
        assertEquals("UNKNOWN_ORDER", sendCopy(reject(1)));
        assertEquals("copy UNKNOWN_ORDER duplicate", sendCopy(keyed(1, cancel("x"))));

        assertEquals("CANCELED #1", send(keyed(2, cancel("x"))));
        assertEquals("copy NONE duplicate", sendCopy(reject(2)));
    }

    @ParameterizedTest
    @CsvSource({"true, true, 1", "true, false, 4", "false, true, 4"})
    void shouldOmitFillsOfAForwardedOrderRatherThanLoseTheSession(
        final boolean isKeyed, final boolean isNearlyFull, final int reportCount)
    {
        List.of("a", "b", "c").forEach((id) -> send(sell(id)));
        service.egress.isNearlyFull = isNearlyFull;
        final byte[] sweep = bytes(service.limit(BUYER, Side.BUY, PRICE, 300, "sweep"));

        assertEquals("FILLED #4", send(isKeyed ? keyed(1, sweep) : sweep));
        assertEquals(reportCount, service.egress.replies.size());
    }

    @ParameterizedTest
    @CsvSource({"0, 0, 0", "1, 17, 39", "-1, 17, 39", "64, 0, 0"})
    void shouldOmitTheLaterFillsOfALargeOrderOnlyOnRequest(
        final byte replyOptions, final long firstOmitted, final long lastOmitted)
    {
        IntStream.range(0, 40).forEach((i) -> send(sell("s" + i)));
        final byte[] sweep = keyed(1, bytes(service.limit(BUYER, Side.BUY, PRICE, 4_000, "sweep")));

        assertEquals("FILLED #41", send(withOptions(replyOptions, sweep)));
        assertEquals(
            LongStream.rangeClosed(1, 40).filter((id) -> id < firstOmitted || id > lastOmitted).boxed().toList(),
            service.egress.replies.stream().skip(1).map((reply) -> reportOf(reply).tradeId()).toList());
    }

    @ParameterizedTest
    @CsvSource({"0, IOC_REMAINDER", "2, FILL_LIMIT"})
    void shouldNameTheLimitOnFillsOnlyOnRequest(final byte replyOptions, final CloseReason reason)
    {
        service.events.beginCommand(service.core.nowNs());
        service.core.setFillLimit(0, 1);
        service.events.endCommand();
        List.of("a", "b").forEach((id) -> send(sell(id)));
        final byte[] sweep =
            withOptions(replyOptions, keyed(1, bytes(service.limit(BUYER, Side.BUY, PRICE, 200, "sweep"))));

        for (int copy = 0; copy < 2; copy++)
        {
            send(sweep);
            assertEquals(reason, reportOf(service.egress.replies.getLast()).closeReason());
        }
    }

    private static byte[] withOptions(final byte replyOptions, final byte[] keyed)
    {
        final int end = HEADER + ReplyOptions.OFFSET;
        final byte[] message = Arrays.copyOf(keyed, keyed.length + 1);
        System.arraycopy(keyed, end, message, end + 1, keyed.length - end);
        message[0]++;
        message[end] = replyOptions;
        return message;
    }

    private static ExecutionReportDecoder reportOf(final DirectBuffer reply)
    {
        return new ExecutionReportDecoder().wrap(reply, HEADER, ExecutionReportDecoder.BLOCK_LENGTH, 0);
    }

    @Test
    void shouldTakeNoKeyFromATrader()
    {
        final ConnectedSession trader = service.trader("t", "" + SELLER);

        assertEquals("UNAUTHORISED", send(trader, keyed(1, sell("x"))));
        assertEquals("UNAUTHORISED", send(trader, reject(1)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldAnswerARepeatedHoldWithThePresentState(final boolean isSettled)
    {
        final AccountMessages messages = new AccountMessages(service);
        final byte[] hold = bytes(messages.holdWithdrawal(SELLER, 1, 10, "h"));
        send(keyed(1, hold));
        assertEquals(OrderStatus.NEW, result().orderStatus());
        assertEquals(10, result().held());
        service.send(messages.completeWithdrawal(SELLER, isSettled ? Bool.TRUE : Bool.FALSE, "h"));

        for (final byte[] repeat : List.of(hold, keyed(1, hold), keyed(2, hold)))
        {
            assertTrue(sendCopy(repeat).endsWith("NONE duplicate"));
            assertEquals(isSettled ? OrderStatus.FILLED : OrderStatus.CANCELED, result().orderStatus());
            assertEquals(0, result().held());
        }
    }

    @Test
    void shouldTellCommandsApartByTheirOptions()
    {
        final byte[] order = sell("x");
        assertEquals("NEW #1", send(withStrategyType(1_000_000, order)));

        assertEquals("copy NEW #1 duplicate", sendCopy(withStrategyType(1_000_000, order)));
        assertEquals("DUPLICATE_CLIENT_ORDER_ID", send(withStrategyType(1_000_001, order)));
    }

    @Test
    void shouldTellCommandsApartByTheirPresentFieldsAlone()
    {
        final byte[] order = sell("x");
        final long chain = OrderField.CHAIN_FILLED_QUANTITY.bit();
        final int length = OrderFieldsEncoder.ENCODED_LENGTH;
        assertEquals("NEW #1", send(withFields(chain, length, 1, order)));

        assertEquals("copy NEW #1 duplicate", sendCopy(withFields(chain, length + 8, 1, order)));
        assertEquals("DUPLICATE_CLIENT_ORDER_ID", send(withFields(chain, length, 2, order)));
    }

    @Test
    void shouldRejectAFieldThatIsUnknownOrBeyondItsEntry()
    {
        final OrderField chain = OrderField.CHAIN_FILLED_QUANTITY;
        final long unknown = 1L << OrderField.ALL.size();

        assertEquals("UNKNOWN_MESSAGE", send(withFields(unknown, OrderFieldsEncoder.ENCODED_LENGTH + 8, 1, sell("x"))));
        assertEquals("UNKNOWN_MESSAGE", send(withFields(unknown | chain.bit(), Long.BYTES, 1, sell("x"))));
        assertEquals("MALFORMED_MESSAGE", send(withFields(chain.bit(), chain.offset + 7, 1, sell("x"))));
        assertEquals("NEW #1", send(withFields(OrderField.STRATEGY_ID.bit(), chain.offset, 1, sell("x"))));
        assertEquals("MALFORMED_MESSAGE", send(withFields(0, Long.BYTES - 1, 0, sell("y"))));
        assertEquals("NEW #2", send(withFields(0, Long.BYTES, 0, sell("y"))));
    }

    @Test
    void shouldRejectANewOrderWithAFieldThatTheExchangeSets()
    {
        Stream.of(OrderField.CHAIN_ORDER_ID, OrderField.CHAIN_FILLED_AMOUNT, OrderField.SESSION_ID).forEach((field) ->
            assertEquals(
                "MALFORMED_MESSAGE", send(withFields(field.bit(), OrderFieldsEncoder.ENCODED_LENGTH, 0, sell("x")))));
    }

    /** A gateway of release 0.6.0 states a chain's filled quantity in the tags, whatever the feature level. */
    @Test
    void shouldGuardAChainThatTheTagsState()
    {
        assertEquals("NEW #1", send(sell("x")));
        final byte[] replace = bytes(HEADER + new ReplaceOrderEncoder()
            .wrapAndApplyHeader(service.buffer, 0, service.header).correlationId(++correlationId).accountId(SELLER)
            .orderId(1).price(PRICE).quantity(50).requestTimeNs(nowNs()).instrumentId(1).orderType(OrderType.LIMIT)
            .timeInForce(TimeInForce.GTC).selfTradePrevention(SelfTradePrevention.NULL_VAL).origClientOrderId("")
            .clientOrderId("y").encodedLength());
        final byte[] wrong = withStrategyType(-1000, replace);
        wrong[HEADER + OrderOptionsEncoder.firstEncodingOffset()] = 1;

        assertEquals("FILLED_QUANTITY_CHANGED", send(wrong));
        assertEquals("NEW #2", send(withStrategyType(-1000, replace)));
    }

    @Test
    void shouldRejectOptionsAroundACommandThatHasNone()
    {
        deposit();

        assertEquals("MALFORMED_MESSAGE", send(withStrategyType(1_000_000, withdraw("w"))));
        assertEquals("MALFORMED_MESSAGE", send(withStrategyType(1_000_000, keyed(1, sell("x")))));
        assertEquals("MALFORMED_MESSAGE", send(withStrategyType(1_000_000, withStrategyType(0, sell("x")))));
        assertEquals("MALFORMED_MESSAGE", send(withStrategyType(1_000_000, new byte[0])));
    }

    /** Every kind of command, with copies of recent ones in between. The copies must leave no trace. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void shouldGiveEveryCopyTheFirstCodeAndNoEffect(final long seed)
    {
        service = new ServiceFixture().startEmpty();
        final Random random = new Random(seed);
        final CommandWire wire = new CommandWire();
        wire.hasChangeTimes = true;
        final List<Sent> recent = new ArrayList<>();
        int rejectedCopies = 0;
        for (final Command command : OracleRun.commands(seed, 4_000, FeatureLevel.LATEST))
        {
            final byte[] message = new byte[command.sendTo(wire)];
            wire.buffer.getBytes(0, message);
            final byte[] sent = 0 == message.length || !Feature.STORED_VERDICTS.isOn(service.core.featureLevel()) ||
                random.nextBoolean() ? message : keyed(++correlationId, message);
            final RejectCode code = apply(sent, command.timestampNs());
            recent.removeIf(
                (old) -> old.timeNs < service.core.nowNs() - VerdictStore.RETENTION_NS || recent.size() > 300);
            // The workload has copies of its own, whose verdicts may be about to expire.
            if (hasIdentity(message) && RejectCode.NOT_INITIALISED != code &&
                !isAnsweredAsCopy())
            {
                recent.add(new Sent(sent, code, service.core.nowNs(), command));
            }
            if (!recent.isEmpty())
            {
                final Sent first = recent.get(random.nextInt(recent.size()));
                final long eventSeq = service.events.eventSeq();
                assertEquals(first.code, apply(first.message, command.timestampNs()), "seed " + seed + ": " + first);
                assertEquals(eventSeq, service.events.eventSeq(), "seed " + seed + ": " + first);
                rejectedCopies += RejectCode.NONE == first.code ? 0 : 1;
            }
        }
        assertTrue(rejectedCopies > 500, "copies of rejected commands: " + rejectedCopies);
    }

    private boolean isAnsweredAsCopy()
    {
        return CopyReportDecoder.TEMPLATE_ID == templateId(service.egress.replies.get(0)) ||
            CommandResultDecoder.TEMPLATE_ID == templateId(last()) && Bool.TRUE == result().duplicate();
    }

    private record Sent(byte[] message, RejectCode code, long timeNs, Command command)
    {
    }

    /** Queries have none, nor has a command without a request time. */
    private static boolean hasIdentity(final byte[] message)
    {
        if (0 == message.length)
        {
            return false;
        }
        final UnsafeBuffer buffer = new UnsafeBuffer(message);
        final CommandKind kind = CommandKind.of(new MessageHeaderDecoder().wrap(buffer, 0).templateId());
        if (kind.hasOrderFields())
        {
            return hasIdentity(Arrays.copyOfRange(message, CommandWire.innerOffset(buffer, 0), message.length));
        }
        final DeduplicationRule identity = kind.deduplication;
        return DeduplicationRule.Scope.ADMINISTRATION == identity.scope() ||
            (DeduplicationRule.Scope.NONE != identity.scope() &&
            buffer.getLong(HEADER + identity.requestTimeOffset()) > 0);
    }

    private RejectCode apply(final byte[] message, final long timeNs)
    {
        service.egress.forget();
        service.logPosition += 64;
        if (0 == message.length)
        {
            service.ingress.onTimer(service.logPosition, timeNs);
            return RejectCode.NONE;
        }
        service.ingress.onMessage(
            service.session, service.logPosition, timeNs, new UnsafeBuffer(message), 0, message.length);
        return CommandResultDecoder.TEMPLATE_ID == templateId(last()) ? result().code() : RejectCode.NONE;
    }
}
