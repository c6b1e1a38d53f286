package io.lockstep.service;

import io.lockstep.sbe.MessageLimit;
import io.lockstep.sbe.batch.BatchFormat;
import io.lockstep.sbe.batch.BatchWriter;
import io.lockstep.sbe.client.BalanceQueryEncoder;
import io.lockstep.sbe.client.CommandBatchEncoder;
import io.lockstep.sbe.client.CommandResultDecoder;
import io.lockstep.sbe.client.MessageLimitReportDecoder;
import io.lockstep.sbe.client.Packing;
import io.lockstep.sbe.client.ReportQueryEncoder;
import io.lockstep.sbe.client.ReportQueryKind;
import io.lockstep.sbe.client.SetMessageLimitEncoder;
import io.lockstep.sbe.client.UpdateAccountEncoder;
import io.lockstep.sbe.common.AccountStatus;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.common.Side;
import io.lockstep.service.ingress.MessageLimitEnforcer;
import io.lockstep.service.session.ConnectedSession;
import io.lockstep.service.session.Principal;
import io.lockstep.service.status.KeyActivities;
import io.lockstep.service.verdict.MessageBudgets;
import io.lockstep.service.verdict.VerdictStore;
import io.lockstep.testing.TestClient;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntSupplier;
import java.util.stream.LongStream;

import static io.lockstep.sbe.common.RejectCode.BUSY;
import static io.lockstep.sbe.common.RejectCode.NONE;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A message takes 256 ns of the fixture's time, so a limit of 100 admits 101 at once. */
class MessageLimitTest
{
    private static final long PRICE = 5_000_000;
    private static final int VERDICTS = 1_024;
    private static final int ENDLESS = 2_000;
    private static final int TOLERATED = 8_192;

    private final ServiceFixture service = new ServiceFixture(new VerdictStore(VERDICTS)).startEmpty().setUp();
    private final KeyActivities activities = new KeyActivities();
    private final Set<Long> closedIds = new HashSet<>();
    private final MessageLimitEnforcer enforcer =
        new MessageLimitEnforcer(service.ingress, service.egress, activities, closedIds::add);
    private final ConnectedSession firm = open("firm", "1001");
    private long lastId;

    @Test
    void shouldOnlyCountWithoutALimit()
    {
        final ConnectedSession other = open("other", "1001-1002");
        assertEquals(ENDLESS, countAdmitted(firm, this::query));
        send(other, query());
        tick(1_000);

        assertEquals(List.of(), reports());
        assertEquals(List.of("firm 1001", "other 0"),
            activities.busiest(10).stream().map((it) -> it.keyName() + " " + it.accountId()).toList());
        assertEquals(1, activities.busiest(1).size());
    }

    @Test
    void shouldCountQueriesRejectsLevelsAndBatchesOfAllSessionsOfAKey()
    {
        setLimit("", 100);
        final ConnectedSession second = open("firm", "1001");
        final long[] prices = LongStream.range(PRICE, PRICE + 40).toArray();

        assertEquals(NONE, send(firm, service.asks(1001, service.core.nowNs(), 100, prices)));
        assertEquals(RejectCode.UNAUTHORISED, send(second, service.massCancel(1002)));
        assertEquals(RejectCode.MALFORMED_MESSAGE, send(second, 3));
        assertEquals(RejectCode.INVALID_PRICE, send(second, service.limit(1001, Side.SELL, 0, 100, "free")));
        final BatchWriter batch = new BatchWriter(CommandBatchEncoder.TEMPLATE_ID);
        batch.begin(Packing.NONE, BatchFormat.MAX_LENGTH);
        LongStream.range(0, 30).forEach((i) -> batch.add(service.buffer, 0, query()));
        service.buffer.putBytes(0, batch.buffer(), 0, batch.length());
        send(second, batch.length());

        assertEquals(101 - 40 - 3 - 30, countAdmitted(firm, this::query));
        assertEquals(101, countAdmitted(open("other", "1001"), this::query));
    }

    @ParameterizedTest
    @CsvSource({"malformed, 16384", "unknown, 16384", "padded, 16384", "batch, 16384", "unknown, 1023"})
    void shouldCountALongMessageByItsBytes(final String kind, final int length)
    {
        setLimit("", 100);
        service.buffer.setMemory(0, length, (byte)0);
        query();
        switch (kind)
        {
            case "unknown" -> service.header.templateId(9_999);
            case "padded" -> service.header.blockLength(length - MessageHeaderDecoder.ENCODED_LENGTH);
            case "batch" -> service.header.templateId(CommandBatchEncoder.TEMPLATE_ID);
            default -> service.header.blockLength(1);
        }
        send(firm, length);

        assertEquals(101 - length / 512, countAdmitted(firm, this::query));
    }

    @Test
    void shouldAdmitTenLogonsASecondOfALimitedKeyAndKeepItsSessions()
    {
        assertEquals(ENDLESS, countLogons("free"));
        setLimit("", 100);
        assertEquals(128, countLogons("firm"));
        assertEquals(128, countLogons("loop"));

        LongStream.range(0, 10).forEach((i) -> tick(100));
        assertEquals(10, countLogons("loop"));
        assertEquals(Set.of(), closedIds);
    }

    @ParameterizedTest
    @ValueSource(strings = {"GATEWAY", "TRADER,CASHIER", "TRADER,ADMIN", "TRADER,BRIDGE"})
    void shouldNotLimitTheVenueItself(final String roles)
    {
        setLimit("", 100);

        assertEquals(ENDLESS, countAdmitted(service.trader("venue", roles, "1001"), this::query));
    }

    @Test
    void shouldRejectOrdersThenCancelsAndThenLockTheKeyOutUntilItsUsageHasDrained()
    {
        setLimit("", 100);
        final ConnectedSession first = open("flood", "1001");
        final ConnectedSession second = open("flood", "1001");

        assertEquals(101, countAdmitted(first, this::order));
        assertEquals("o" + lastId, TestClient.result(service.egress.replies.get(0)).requestId());
        assertEquals(101, service.core.openOrderCount());
        assertEquals(99, countAdmitted(first, () -> service.massCancel(1001)));
        LongStream.range(0, 98 + TOLERATED).forEach((i) -> assertEquals(BUSY, send(first, query())));
        assertEquals(Set.of(), closedIds);

        send(first, order());
        assertEquals(Set.of(first.id(), second.id()), closedIds);
        List.of(first, second).forEach(enforcer::onClose);
        tick(2_900);
        assertTrue(activities.isLockedOut("flood"));
        final ConnectedSession racing = open("flood", "1001");
        assertTrue(closedIds.contains(racing.id()));
        tick(100);
        assertFalse(activities.isLockedOut("flood"));
        assertEquals(1, activities.lockoutCount());

        assertEquals(300 + 300, countUntilClosed(open("flood", "1001"), this::query), 1, "3 s of tolerance regained");
    }

    @ParameterizedTest
    @CsvSource({"1000, 3000", "0, 65536"})
    void shouldTolerateOnceWhatWasSentUnderAHigherLimit(final int earlierLimit, final int inFlightCount)
    {
        setLimit("", earlierLimit);
        final ConnectedSession busy = open("busy", "1001");
        setLimit("", 100);

        assertEquals(300 + TOLERATED + inFlightCount, countUntilClosed(busy, this::query), 3);
    }

    @Test
    void shouldRepeatTheReportOfALogonAfterTheFirstMessage()
    {
        setLimit("", 100);

        assertEquals(List.of("100 / 1"), reportsAfter(send(firm, query())));
        assertEquals(List.of(), reportsAfter(send(firm, query())));
    }

    @Test
    void shouldGiveEachCopyTheVerdictOfTheFirst()
    {
        setLimit("", 100);
        final byte[] applied = bytes(order());
        send(firm, put(applied));
        countAdmitted(firm, this::query);
        final byte[] rejected = bytes(order());
        assertEquals(BUSY, send(firm, put(rejected)));

        assertEquals(NONE, send(firm, put(applied)));
        assertEquals(NONE, send(firm, service.limit(1001, Side.SELL, PRICE, 100, "o1")), "a retry under the same id");
        tick(3_000);
        assertEquals(BUSY, send(firm, put(rejected)));
        assertEquals(1, service.core.openOrderCount());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldNotRejectACopyWhoseVerdictIsGone(final boolean isExpired)
    {
        setLimit("", 100);
        final byte[] applied = bytes(service.asks(1001, service.core.nowNs(), 100, PRICE));
        send(firm, put(applied));
        if (isExpired)
        {
            tick(200_000);
        }
        else
        {
            LongStream.range(0, VERDICTS).forEach((i) -> service.send(service.massCancel(1002)));
        }
        countAdmitted(firm, this::query);

        assertNotEquals(BUSY, send(firm, put(applied)));
    }

    @Test
    void shouldAnswerAReportQueryBeyondTheLimit()
    {
        setLimit("", 100);

        assertEquals(ENDLESS, countAdmitted(firm, () -> new ReportQueryEncoder()
            .wrapAndApplyHeader(service.buffer, 0, service.header).accountId(1001).afterAccountSeq(0).lastAccountSeq(0)
            .server(0).kind(ReportQueryKind.SEQUENCE).limit()));
        assertEquals(BUSY, send(firm, query()));
    }

    @Test
    void shouldReportEachChangeOfTheLimitToTheKeysSessions()
    {
        assertEquals(List.of("1000 / 1"), reportsAfter(setLimit("", 1_000)));
        open("firm", "1001");
        assertEquals(List.of("1000 / 2", "1000 / 2"), reports());
        assertEquals(List.of("200 / 2", "200 / 2"), reportsAfter(setLimit("firm", 200)));
        assertEquals(List.of("0 / 2", "0 / 2"), reportsAfter(setLimit("firm", MessageLimit.UNLIMITED)));
        assertEquals(ENDLESS, countAdmitted(firm, this::query));
        assertEquals(List.of("1000 / 2", "1000 / 2"), reportsAfter(setLimit("firm", MessageLimit.OF_ALL_KEYS)));
        assertEquals(List.of("100 / 2", "100 / 2"), reportsAfter(setStatus(AccountStatus.SUSPENDED)));
        tick(1_000);
        assertEquals(2, reports().size());
    }

    @ParameterizedTest
    @CsvSource({"1000, -1, 101", "1000, 0, 101", "0, 1000, 101", "0, -1, 2000"})
    void shouldGiveTheKeyOfASuspendedAccountTheLowestLimitUnlessThereAreNoLimits(
        final int limitOfAll, final int ownLimit, final int admittedCount)
    {
        setLimit("", limitOfAll);
        setLimit("firm", ownLimit);
        send(firm, query());
        tick(100);
        setStatus(AccountStatus.SUSPENDED);

        assertEquals(admittedCount, countAdmitted(firm, this::order));
    }

    @Test
    void shouldKeepTheLimitOfAKeyThatHasAnActiveAccount()
    {
        setLimit("", 1_000);
        setStatus(AccountStatus.SUSPENDED);
        assertEquals(1_001, countAdmitted(open("broker", "1001-1002"), this::query));
        assertEquals(101, countAdmitted(firm, this::query));

        setStatus(AccountStatus.ACTIVE);
        tick(2_000);
        assertEquals(1_001, countAdmitted(firm, this::query));
    }

    @Test
    void shouldDrainAfterTheClockWasCorrected()
    {
        setLimit("", 100);
        tick(3_600_000);
        countAdmitted(firm, this::query);
        tick(-3_600_000);
        tick(2_000);

        assertEquals(101, countAdmitted(firm, this::query));
    }

    @ParameterizedTest
    @CsvSource({"'', -1", "'', 99", "firm, -2", "firm, 1000001", "a\tb, 100"})
    void shouldRejectAnInvalidSetting(final String keyName, final int limit)
    {
        assertEquals(RejectCode.INVALID_REFERENCE_DATA, setLimit(keyName, limit));
        assertEquals(ENDLESS, countAdmitted(firm, this::query));
    }

    @Test
    void shouldBoundTheKeysWithALimitOfTheirOwn()
    {
        LongStream.range(0, MessageBudgets.MAX_OWN_LIMITS).forEach((i) -> assertEquals(NONE, setLimit("k" + i, 100)));

        assertEquals(BUSY, setLimit("firm", 100));
        assertEquals(NONE, setLimit("k0", 200));
        assertEquals(NONE, setLimit("k0", MessageLimit.OF_ALL_KEYS));
        assertEquals(NONE, setLimit("firm", 100));
    }

    @Test
    void shouldRejectTheSameCommandsAfterASnapshot()
    {
        final Replica replica =
            new Replica(service.session, new ConnectedSession(null, Principal.of("firm", "TRADER", "1001")));
        apply(replica, 0, service.genesis());
        apply(replica, 0, encodeLimit("", 1_000));
        apply(replica, 0, encodeLimit("firm", 100));
        LongStream.range(0, 100).forEach((i) -> apply(replica, 1, query()));
        replica.apply(new Replica.Entry(Replica.Entry.Kind.SNAPSHOT, null, 0, 0, 0));
        replica.crash(0, 0);

        assertEquals(RejectCode.UNKNOWN_ACCOUNT, apply(replica, 1, query()));
        assertEquals(BUSY, apply(replica, 1, query()));
        assertEquals(1_000, replica.service().verdicts.budgets.limitOfAll());
        assertEquals(100, replica.service().verdicts.budgets.limit("firm"));
    }

    private RejectCode apply(final Replica replica, final int session, final int length)
    {
        replica.apply(
            new Replica.Entry(Replica.Entry.Kind.MESSAGE, bytes(length), session, 0, ServiceFixture.NOW_NS + lastId));
        return TestClient.result(replica.service().egress.replies.get(0)).code();
    }

    private ConnectedSession open(final String id, final String accounts)
    {
        final ConnectedSession session = service.trader(id, accounts);
        service.egress.forget();
        enforcer.onOpen(session);
        return session;
    }

    private void tick(final long durationMs)
    {
        service.tick(MILLISECONDS.toNanos(durationMs));
        enforcer.onTick(ServiceFixture.NOW_NS + service.skippedNs + service.logPosition);
    }

    private List<String> reportsAfter(final RejectCode change)
    {
        assertEquals(NONE, change);
        return reports();
    }

    private List<String> reports()
    {
        final List<String> reports = new ArrayList<>();
        for (final DirectBuffer reply : service.egress.replies)
        {
            final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(reply, 0);
            if (MessageLimitReportDecoder.TEMPLATE_ID == header.templateId())
            {
                final MessageLimitReportDecoder report =
                    new MessageLimitReportDecoder().wrapAndApplyHeader(reply, 0, header);
                reports.add(report.messagesPerSecond() + " / " + report.sessionCount());
            }
        }
        return reports;
    }

    private RejectCode setLimit(final String keyName, final int messagesPerSecond)
    {
        return send(service.session, encodeLimit(keyName, messagesPerSecond));
    }

    private RejectCode setStatus(final AccountStatus status)
    {
        return send(service.session, new UpdateAccountEncoder().wrapAndApplyHeader(service.buffer, 0, service.header)
            .correlationId(++lastId).accountId(1001).feeGroupId(0).accountStatus(status).cancelOrders(Bool.FALSE)
            .limit());
    }

    private int encodeLimit(final String keyName, final int messagesPerSecond)
    {
        return new SetMessageLimitEncoder().wrapAndApplyHeader(service.buffer, 0, service.header)
            .correlationId(service.logPosition).keyName(keyName).messagesPerSecond(messagesPerSecond).limit();
    }

    private int query()
    {
        return new BalanceQueryEncoder().wrapAndApplyHeader(service.buffer, 0, service.header)
            .correlationId(++lastId).accountId(1001).limit();
    }

    private int order()
    {
        final int length = service.limit(1001, Side.SELL, PRICE, 100, "o" + ++lastId);
        service.newOrder.requestTimeNs(service.core.nowNs() + 1);
        return length;
    }

    private byte[] bytes(final int length)
    {
        return Arrays.copyOf(service.buffer.byteArray(), length);
    }

    private int put(final byte[] message)
    {
        service.buffer.putBytes(0, message);
        return message.length;
    }

    /** Sends commands up to the first that is beyond the limit. */
    private int countAdmitted(final ConnectedSession session, final IntSupplier command)
    {
        int count = 0;
        while (count < ENDLESS && BUSY != send(session, command.getAsInt()))
        {
            count++;
        }
        return count;
    }

    private int countLogons(final String id)
    {
        int count = 0;
        for (; count < ENDLESS && !activities.isLockedOut(id); count++)
        {
            final ConnectedSession session = open(id, "1001");
            enforcer.onClose(session);
            service.sessions.close(session.id());
        }
        return count;
    }

    private int countUntilClosed(final ConnectedSession session, final IntSupplier command)
    {
        int count = 0;
        for (; count < 100_000 && !closedIds.contains(session.id()); count++)
        {
            send(session, command.getAsInt());
        }
        return count;
    }

    private RejectCode send(final ConnectedSession session, final int length)
    {
        final DirectBuffer reply = service.send(session, length);
        enforcer.onMessage(session);
        return CommandResultDecoder.TEMPLATE_ID == new MessageHeaderDecoder().wrap(reply, 0).templateId() ?
            TestClient.result(reply).code() : NONE;
    }
}
