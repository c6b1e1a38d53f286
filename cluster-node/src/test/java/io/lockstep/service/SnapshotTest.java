package io.lockstep.service;

import io.lockstep.core.command.OrderReference;
import io.lockstep.core.instrument.InstrumentUpdate;
import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.core.types.InvariantViolation;
import io.lockstep.sbe.EventStream;
import io.lockstep.sbe.client.CommandResultDecoder;
import io.lockstep.sbe.client.ExecutionReportDecoder;
import io.lockstep.sbe.client.HaltTradingEncoder;
import io.lockstep.sbe.client.ResumeTradingEncoder;
import io.lockstep.sbe.common.AccountStatus;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.InstrumentStatus;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.snapshot.AccountRecordEncoder;
import io.lockstep.sbe.snapshot.SnapshotBeginEncoder;
import io.lockstep.service.events.RecordedTail;
import io.lockstep.service.snapshot.SnapshotLoader;
import io.lockstep.service.snapshot.SnapshotTaker;
import io.lockstep.service.verdict.VerdictStore;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;

import static io.lockstep.core.types.Quantities.NULL_VALUE;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A snapshot restores the complete state, or fails to load. */
class SnapshotTest
{
    private static final int HEADER = MessageHeaderDecoder.ENCODED_LENGTH;
    private static final int FRAME_HEADER = EventStream.FRAME_HEADER_LENGTH;

    private final ServiceFixture before = new ServiceFixture().startEmpty().setUp().trade("a");
    private final List<UnsafeBuffer> records = new ArrayList<>();

    @BeforeEach
    void prepare()
    {
        before.send(before.limit(1001, Side.SELL, 5_000_000, 20, "rests"));
        before.variety("v");
        money(before, "earlier");
        before.events.acknowledge(3, 96);
        takeSnapshot();
    }

    private void takeSnapshot()
    {
        takeSnapshot(before);
    }

    private void takeSnapshot(final ServiceFixture service)
    {
        records.clear();
        new SnapshotTaker((length, claim) ->
        {
            final UnsafeBuffer frame = new UnsafeBuffer(new byte[FRAME_HEADER + length]);
            claim.wrap(frame, 0, frame.capacity());
            records.add(new UnsafeBuffer(frame, FRAME_HEADER, length));
        }).take(service.core, service.events, service.verdicts);
    }

    /** Of each kind of withdrawal one, rates of three kinds, and an account that is not as it was created. */
    private static void money(final ServiceFixture service, final String id)
    {
        final AccountMessages messages = new AccountMessages(service);
        service.send(messages.holdWithdrawal(1001, 1, 50, id + "-pending"));
        service.send(messages.holdWithdrawal(1001, 1, 60, id + "-settled"));
        service.send(messages.holdWithdrawal(1002, 2, 70, id + "-released"));
        service.send(messages.completeWithdrawal(1001, Bool.TRUE, id + "-settled"));
        service.send(messages.completeWithdrawal(1002, Bool.FALSE, id + "-released"));
        if ("later".equals(id))
        {
            service.send(messages.completeWithdrawal(1001, Bool.TRUE, "earlier-pending"));
        }
        service.send(messages.transfer(1001, 1002, 1, 80, id + "-transfer"));
        service.send(messages.adjustBalance(1001, 1, -90, id + "-adjusted", "note"));
        service.send(messages.setFees(0, 1, 500, 700));
        service.send(messages.setFees(4, 1, -300, 900));
        service.send(messages.setFees(4, null, 100, 200));
        service.send(messages.updateAccount(1001, 4, null, Bool.FALSE));
        service.send(service.createAccount(1003));
        service.send(messages.updateAccount(1003, 2, AccountStatus.SUSPENDED, Bool.FALSE));
    }

    /** Arrays that are indexed by id grow in steps, so the order in which ids come matters. */
    @ParameterizedTest(name = "assets {0} and {1}")
    @CsvSource({"1, 4096", "4096, 1", "7, 8", "2047, 2048", "2048, 2049", "3900, 3901", "4095, 4096"})
    void shouldLoadAssetsInstrumentsAndAccountsWithAnyId(final int base, final int quote)
    {
        final ServiceFixture service = new ServiceFixture().startEmpty();
        service.send(service.genesis());
        service.send(service.createAsset(base, "BASE"));
        service.send(service.createAsset(quote, "QUOTE"));
        for (final int instrumentId : new int[]{base, quote})
        {
            final int length = service.createInstrument();
            service.createInstrument.instrumentId(instrumentId).symbol("PAIR" + instrumentId)
                .baseAssetId(base).quoteAssetId(quote);
            service.send(length);
        }
        for (final long accountId : new long[]{ExchangeLimits.MAX_ID, 2})
        {
            service.send(service.createAccount(accountId));
            service.send(service.deposit(accountId, base, Long.MAX_VALUE / 2, "base"));
            service.send(service.deposit(accountId, quote, Long.MAX_VALUE / 2, "quote"));
            final int length = service.limit(accountId, Side.SELL, 100_000_000, 1_000_000_000, "rests");
            service.newOrder.instrumentId(quote);
            service.send(length);
        }
        assertEquals(2, service.core.openOrderCount());

        takeSnapshot(service);
        assertEquals(service.core.stateHash(), load().core.stateHash());
    }

    private ServiceFixture load()
    {
        final ServiceFixture after = new ServiceFixture();
        final SnapshotLoader loader = new SnapshotLoader(after.core, after.events, after.verdicts);
        for (final UnsafeBuffer record : records)
        {
            loader.onFragment(record, 0, record.capacity(), null);
        }
        return after;
    }

    @Test
    void shouldKeepAHaltAndTheStepsOfClosedOrders()
    {
        before.send(before.limit(1001, Side.SELL, 6_000_007, 13, "off-tick"));
        final CommandWire wire = new CommandWire();
        send(before, wire, wire.updateInstrument(new InstrumentUpdate(
            1, 10, NULL_VALUE, NULL_VALUE, 5, NULL_VALUE, NULL_VALUE, NULL_VALUE, NULL_VALUE, 50, 0)));
        before.send(before.setStatus(InstrumentStatus.POST_ONLY));
        send(before, wire, wire.blank(new HaltTradingEncoder()));
        takeSnapshot();

        final ServiceFixture after = load();
        after.start(RecordedTail.emptyAt(after.events.eventPosition()));
        after.logPosition = before.logPosition;
        final OrderReference query = new OrderReference();
        query.accountId = 1001;
        query.instrumentId = 1;
        query.orderId = NULL_VALUE;
        query.clientOrderId.set("off-tick");
        final ExecutionReportDecoder report = new ExecutionReportDecoder()
            .wrapAndApplyHeader(send(after, wire, wire.queryOrder(query)), 0, new MessageHeaderDecoder());
        assertEquals("CANCELED 13@6000007", report.orderStatus() + " " + report.quantity() + "@" + report.price());
        send(after, wire, wire.blank(new ResumeTradingEncoder()));
        assertEquals("POST_ONLY", after.core.referenceData().instrument(1).status().name());
    }

    private static DirectBuffer send(final ServiceFixture service, final CommandWire wire, final int length)
    {
        service.buffer.putBytes(0, wire.buffer, 0, length);
        return service.send(length);
    }

    @Test
    void shouldGoOnAsIfNothingHadHappened()
    {
        final ServiceFixture after = load();
        assertEquals(before.core.stateHash(), after.core.stateHash());
        assertEquals(before.core.nowNs(), after.core.nowNs());
        assertEquals(3, after.events.ackedEventSeq());
        assertEquals(96, after.events.ackedPosition());

        after.start(RecordedTail.emptyAt(after.events.eventPosition()));
        after.logPosition = before.logPosition;
        after.skippedNs = before.skippedNs;
        final int from = before.channel.frames.size();
        for (final ServiceFixture service : new ServiceFixture[]{before, after})
        {
            service.trade("b");
            service.send(service.setStatus(InstrumentStatus.PRE_OPEN));
            service.variety("c");
            money(service, "later");
            service.send(service.setStatus(InstrumentStatus.TRADING));
            service.tick(1_500_000_000_000L);
            service.send(service.massCancel(1002));
            service.tick(1_500_000_000_000L);
            service.send(service.setStatus(InstrumentStatus.DELISTED));
        }
        assertEquals(before.channel.frames.size() - from, after.channel.frames.size());
        for (int i = 0; i < after.channel.frames.size(); i++)
        {
            assertArrayEquals(before.channel.event(from + i), after.channel.event(i));
        }
        assertEquals(before.core.stateHash(), after.core.stateHash());
    }

    /** So only hashes of one log position can be compared, as the demo does across its restart. */
    @Test
    void shouldChangeTheStateHashWithTimeAloneAndReplayToTheSame()
    {
        before.send(before.limit(1001, Side.SELL, 5_000_000, 0, "rejected"));
        takeSnapshot();
        final long atTheSnapshot = before.core.stateHash();
        final long replayed = hashAfterTheVerdictsExpire(load());

        assertNotEquals(atTheSnapshot, hashAfterTheVerdictsExpire(before));
        assertEquals(before.core.stateHash(), replayed);
    }

    @Test
    void shouldReplayToAnotherHashFromASnapshotOfAnotherState()
    {
        before.send(before.deposit(1001, 1, 1, "unsaved"));
        assertNotEquals(hashAfterTheVerdictsExpire(load()), hashAfterTheVerdictsExpire(before));
    }

    private long hashAfterTheVerdictsExpire(final ServiceFixture service)
    {
        if (service != before)
        {
            service.start(RecordedTail.emptyAt(service.events.eventPosition()));
            service.logPosition = before.logPosition;
        }
        service.tick(VerdictStore.RETENTION_NS + 1);
        return service.core.stateHash();
    }

    @Test
    void shouldKnowAnInstrumentByTheStateItWasCreatedIn()
    {
        before.send(before.setStatus(InstrumentStatus.POST_ONLY));
        takeSnapshot();
        final ServiceFixture after = load();
        after.start(RecordedTail.emptyAt(after.events.eventPosition()));
        final DirectBuffer reply = after.send(after.createInstrument());
        assertEquals(Bool.TRUE, new CommandResultDecoder()
            .wrapAndApplyHeader(reply, 0, new MessageHeaderDecoder()).duplicate());
        assertEquals(io.lockstep.core.types.InstrumentStatus.POST_ONLY,
            after.core.referenceData().instrument(1).status());
    }

    @Test
    void shouldWriteTheSameAgain()
    {
        final ServiceFixture after = load();
        final List<UnsafeBuffer> again = new ArrayList<>();
        new SnapshotTaker((length, claim) ->
        {
            final UnsafeBuffer frame = new UnsafeBuffer(new byte[FRAME_HEADER + length]);
            claim.wrap(frame, 0, frame.capacity());
            again.add(new UnsafeBuffer(frame, FRAME_HEADER, length));
        }).take(after.core, after.events, after.verdicts);
        assertEquals(records.size(), again.size());
        for (int i = 0; i < records.size(); i++)
        {
            final byte[] expected = new byte[records.get(i).capacity()];
            final byte[] actual = new byte[again.get(i).capacity()];
            records.get(i).getBytes(0, expected);
            again.get(i).getBytes(0, actual);
            assertArrayEquals(expected, actual, "record " + i);
        }
    }

    @Test
    void shouldRefuseASnapshotThatLacksAnyRecord()
    {
        for (int i = 0; i < records.size() - 1; i++)
        {
            final UnsafeBuffer removed = records.remove(i);
            assertThrows(RuntimeException.class, this::load, "without record " + i);
            records.add(i, removed);
        }
        load();
    }

    /** All but the sequence of an account's reports, which is no part of the state that is hashed. */
    @Test
    @Tag("system")
    @Tag("slow")
    @Timeout(600)
    void shouldRefuseARecordOfWhichAnyByteIsNotWhatWasSaved()
    {
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        final int accountSeq = HEADER + AccountRecordEncoder.accountSeqEncodingOffset();
        for (int i = 1; i < records.size() - 1; i++)
        {
            final UnsafeBuffer record = records.get(i);
            final boolean isAccount = AccountRecordEncoder.TEMPLATE_ID == header.wrap(record, 0).templateId();
            for (int index = HEADER; index < record.capacity(); index++)
            {
                if (!isAccount || index < accountSeq || index >= accountSeq + Long.BYTES)
                {
                    final String where = "template " + header.templateId() + " byte " + (index - HEADER);
                    record.putByte(index, (byte)(record.getByte(index) ^ 1));
                    assertThrows(RuntimeException.class, this::load, where);
                    record.putByte(index, (byte)(record.getByte(index) ^ 1));
                }
            }
        }
        load();
    }

    /** And those that only it still remembers: the state hash is over all. */
    @Test
    void shouldKeepThatAnAccountHasForgottenOrders()
    {
        for (int i = 0; i < ExchangeLimits.MIN_CLOSED_ORDERS_PER_ACCOUNT + 1; i++)
        {
            before.send(before.limit(1002, Side.BUY, 4_000_000, 10, "f-" + i));
            before.send(before.massCancel(1002));
        }
        for (int i = 0; i < ExchangeLimits.MAX_CLOSED_ORDERS; i++)
        {
            before.send(before.limit(1001, Side.SELL, 6_000_000, 10, "o-" + i));
            before.send(before.massCancel(1001));
        }
        takeSnapshot();
        final ServiceFixture after = load();
        final long expected = before.core.balances().account(1002).forgottenRequestTimeNs();
        assertTrue(expected > ServiceFixture.NOW_NS);
        assertEquals(expected, after.core.balances().account(1002).forgottenRequestTimeNs());
    }

    @Test
    void shouldRefuseTheSnapshotOfAStreamOfOtherGeometry()
    {
        final int index = HEADER + SnapshotBeginEncoder.streamTermLengthEncodingOffset();
        records.get(0).putInt(index, 2 * EventStream.TERM_LENGTH, ByteOrder.LITTLE_ENDIAN);
        assertThrows(InvariantViolation.class, this::load);
    }

    @Test
    void shouldRefuseWhatComesAfterTheEnd()
    {
        records.add(records.get(1));
        assertThrows(InvariantViolation.class, this::load);
    }
}
