package io.lockstep.service;

import io.lockstep.core.book.BookPrefetcher;
import io.lockstep.feature.Feature;
import io.lockstep.sbe.batch.BatchFormat;
import io.lockstep.sbe.batch.BatchReader;
import io.lockstep.sbe.batch.BatchWriter;
import io.lockstep.sbe.client.CommandBatchEncoder;
import io.lockstep.sbe.client.CommandResultDecoder;
import io.lockstep.sbe.client.ExecutionReportDecoder;
import io.lockstep.sbe.client.Packing;
import io.lockstep.sbe.client.ReplyBatchDecoder;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.common.Side;
import io.lockstep.service.ingress.CommandScript;
import io.lockstep.service.session.ConnectedSession;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class BatchIngressTest
{
    private final ServiceFixture fixture = new ServiceFixture().startEmpty();
    private final BatchWriter batch = new BatchWriter(CommandBatchEncoder.TEMPLATE_ID);
    private final BatchReader reader = new BatchReader();

    /** Commands of every kind, with resends and cut ones, in batches on one node and one by one on another. */
    @ParameterizedTest
    @EnumSource(names = {"NONE", "XOR"})
    void shouldGiveTheEventsAndRepliesOfTheSameCommandsSentSingly(final Packing packing)
    {
        final long seed = Long.getLong("lockstep.seed", 1);
        final Random random = new Random(seed);
        final ServiceFixture single = new ServiceFixture().startEmpty();
        final CommandScript script = new CommandScript();
        final List<CommandScript.Step> steps = new ArrayList<>(script.setUp());
        IntStream.range(0, 20).forEach((i) -> steps.addAll(script.round()));
        final List<DirectBuffer> sent = new ArrayList<>();
        int replyCount = 0;
        for (int next = 0, entry = 1; next < steps.size(); entry++)
        {
            final long nowNs = ServiceFixture.NOW_NS + entry * 1_000_000L;
            batch.begin(packing, BatchFormat.MAX_LENGTH);
            final boolean isAllowed = Feature.BATCHES.isOn(fixture.core.featureLevel());
            for (int left = isAllowed ? 1 + random.nextInt(30) : 1; left > 0 && next < steps.size(); left--)
            {
                final int choice = sent.isEmpty() ? 2 : random.nextInt(10);
                if (choice > 1)
                {
                    script.encode(steps.get(next++), nowNs);
                    sent.add(copy(script.buffer(), 0, script.length()));
                }
                final DirectBuffer command = sent.get(choice > 1 ? sent.size() - 1 : random.nextInt(sent.size()));
                final int length = 0 == choice ? 1 + random.nextInt(command.capacity()) : command.capacity();
                assertTrue(batch.add(command, 0, length));
                single.ingress.onMessage(single.session, entry, nowNs, command, 0, length);
            }
            fixture.ingress.onMessage(fixture.session, entry, nowNs, batch.buffer(), 0, batch.length());

            assertEquals(hex(single.egress.replies), hex(repliesTo(fixture.session)), "seed " + seed);
            assertEquals(single.events.chainHash(), fixture.events.chainHash(), "seed " + seed);
            assertTrue(fixture.egress.replies.size() <= 1 + single.egress.replies.size() / 10, "seed " + seed);
            replyCount += single.egress.replies.size();
            single.egress.forget();
            fixture.egress.forget();
        }
        assertEquals(single.verdicts.commands.checksum(), fixture.verdicts.commands.checksum(), "seed " + seed);
        assertTrue(replyCount > steps.size() && fixture.events.eventSeq() > steps.size() / 2, "seed " + seed);
    }

    /** The prefetcher reads commands before anything has checked them. Here the many accounts turn it on. */
    @ParameterizedTest
    @ValueSource(ints = {0, BookPrefetcher.LEAST_ORDERS})
    void shouldPrefetchForDamagedOrdersWithoutAnEffect(final int restingCount)
    {
        final long seed = Long.getLong("lockstep.seed", 1);
        final Random random = new Random(seed);
        final ServiceFixture single = new ServiceFixture().startEmpty();
        for (final ServiceFixture each : List.of(single.setUp(), fixture.setUp()))
        {
            IntStream.range(0, 1_100).forEach((i) -> each.send(each.createAccount(2_000 + i)));
            IntStream.range(0, restingCount).forEach((i) -> each.send(each.limit(1001, Side.SELL, 50 + i, 9, "r" + i)));
        }
        assertTrue(fixture.core.prefetcher().hasManyAccounts());
        assertEquals(restingCount > 0, fixture.core.prefetcher().isWorthwhile());
        for (int entry = 0; entry < 200; entry++)
        {
            final long logPosition = fixture.logPosition + entry;
            final long nowNs = ServiceFixture.NOW_NS + logPosition;
            batch.begin(Packing.XOR, BatchFormat.MAX_LENGTH);
            for (int i = 0; i < BookPrefetcher.MAX_COMMANDS + 8; i++)
            {
                final int length = fixture.limit(1002, Side.BUY, 1 + random.nextInt(60), 1, entry + "-" + i);
                fixture.buffer.putByte(random.nextInt(length), (byte)random.nextInt());
                add(length);
                single.ingress.onMessage(single.session, logPosition, nowNs, fixture.buffer, 0, length);
            }
            fixture.ingress.onMessage(fixture.session, logPosition, nowNs, batch.buffer(), 0, batch.length());
        }
        assertEquals(single.events.chainHash(), fixture.events.chainHash(), "seed " + seed);
    }

    /** An id of more than 16 characters is always searched for. */
    @ParameterizedTest
    @CsvSource({"rising-, 32, false", "an-id-that-is-searched-for-, 7, false", "an-id-that-is-searched-for-, 8, true"})
    void shouldWantAPrefetchAfterManySearchesForIds(final String prefix, final int count, final boolean isWanted)
    {
        fixture.setUp();
        IntStream.range(0, count).forEach((i) -> fixture.send(fixture.limit(1001, Side.SELL, 50, 9, prefix + i)));

        assertEquals(isWanted, fixture.core.prefetcher().takeManyIdSearches());
        assertFalse(fixture.core.prefetcher().takeManyIdSearches());
    }

    @Test
    void shouldAskForTheSearchesBeforeABatch()
    {
        fixture.setUp();
        IntStream.range(0, 8).forEach((i) -> fixture.send(fixture.limit(1001, Side.SELL, 50, 9, "x".repeat(20) + i)));
        batch.begin(Packing.NONE, BatchFormat.MAX_LENGTH);
        add(fixture.createAccount(1));
        add(fixture.createAccount(2));
        fixture.ingress.onMessage(fixture.session, fixture.logPosition,
            ServiceFixture.NOW_NS + fixture.logPosition, batch.buffer(), 0, batch.length());

        assertFalse(fixture.core.prefetcher().takeManyIdSearches(), "the batch has taken them");
    }

    @Test
    void shouldRejectABatchBelowItsFeatureLevelAsAnOlderNodeDoes()
    {
        fixture.send(fixture.genesisAtFirstLevel());
        fixture.send(fixture.setFeatureLevel(Feature.BATCHES.level() - 1));
        add(fixture.createAccount(1));
        add(fixture.createAccount(2));

        assertRejectedWhole(RejectCode.UNKNOWN_MESSAGE, batch.length());
    }

    @Test
    void shouldApplyNoCommandOfAMalformedBatch()
    {
        fixture.setUp();
        add(fixture.createAccount(1));
        add(fixture.createAccount(2));

        assertRejectedWhole(RejectCode.MALFORMED_MESSAGE, batch.length() - 1);
    }

    @Test
    void shouldCheckTheRightsOfEachCommandAndRejectANestedBatch()
    {
        fixture.setUp();
        final ConnectedSession trader = fixture.trader("trader", "1001");
        final DirectBuffer nested = copy(batch.buffer(), 0, batch.length());
        add(fixture.limit(1002, Side.BUY, 5_000_000, 10, "foreign"));
        add(fixture.deposit(1001, 1, 1, "own"));
        batch.add(nested, 0, nested.capacity());
        add(fixture.limit(1001, Side.SELL, 5_000_000, 10, "own"));
        send(trader, batch.length());

        final List<DirectBuffer> replies = repliesTo(trader);
        assertEquals(List.of(RejectCode.UNAUTHORISED, RejectCode.UNAUTHORISED, RejectCode.UNKNOWN_MESSAGE),
            replies.subList(0, 3).stream().map((reply) -> result(reply).code()).toList());
        assertEquals(1, fixture.core.openOrderCount());
    }

    @Test
    void shouldBatchUnsolicitedReportsOnlyForASessionThatHasAsked()
    {
        fixture.setUp();
        final ConnectedSession asking = fixture.trader("new", "1001");
        final ConnectedSession released = fixture.trader("old", "1001");
        batch.begin(Packing.XOR, BatchFormat.MAX_LENGTH);
        assertTrue(isBatch(send(asking, batch.length())));
        assertEquals(List.of(), repliesTo(asking));
        assertEquals(Packing.XOR, reader.packing());

        final int orderCount = 3 * BatchFormat.MAX_MESSAGES;
        IntStream.range(0, orderCount).forEach((i) -> fixture.send(fixture.limit(1001, Side.SELL, 50, 10, "s" + i)));
        assertFalse(fixture.egress.replies.stream().anyMatch(BatchIngressTest::isBatch), "a single report is bare");
        fixture.send(fixture.limit(1002, Side.BUY, 50, 10 * orderCount, "sweep"));

        assertEquals(orderCount, fixture.egress.reportsTo(released).size());
        assertEquals(hex(repliesTo(released)), hex(repliesTo(asking)));
        assertEquals(3, fixture.egress.receivers.stream().filter((session) -> session == asking).count());
    }

    @Test
    void shouldSendTheReportsOfATimerAtOnce()
    {
        fixture.setUp();
        final ConnectedSession trader = fixture.trader("trader", "1001");
        send(trader, batch.length());
        final int length = fixture.limit(1001, Side.SELL, 50, 10, "expiring");
        fixture.newOrder.timeInForce(io.lockstep.sbe.common.TimeInForce.GTD)
            .expireTimeNs(ServiceFixture.NOW_NS + 1_000_000_000_000L);
        fixture.send(length);
        fixture.tick(2_000_000_000_000L);

        assertEquals(List.of(0L),
            fixture.egress.reportsTo(trader).stream().map(ExecutionReportDecoder::leavesQuantity).toList());
    }

    private void assertRejectedWhole(final RejectCode code, final int length)
    {
        final long eventSeq = fixture.events.eventSeq();
        final CommandResultDecoder result = result(send(fixture.session, length));

        assertEquals(code, result.code());
        assertEquals(CommandBatchEncoder.TEMPLATE_ID, result.refTemplateId());
        assertEquals(1, fixture.egress.replies.size());
        assertEquals(eventSeq, fixture.events.eventSeq());
    }

    private void add(final int length)
    {
        assertTrue(batch.add(fixture.buffer, 0, length));
    }

    private DirectBuffer send(final ConnectedSession session, final int length)
    {
        fixture.buffer.putBytes(0, batch.buffer(), 0, length);
        return fixture.send(session, length);
    }

    private static CommandResultDecoder result(final DirectBuffer reply)
    {
        return new CommandResultDecoder().wrapAndApplyHeader(reply, 0, new MessageHeaderDecoder());
    }

    private static boolean isBatch(final DirectBuffer message)
    {
        return BatchFormat.hasTemplate(ReplyBatchDecoder.TEMPLATE_ID, message, 0, message.capacity());
    }

    /** Takes batches apart. */
    private List<DirectBuffer> repliesTo(final ConnectedSession session)
    {
        final List<DirectBuffer> replies = new ArrayList<>();
        for (int i = 0; i < fixture.egress.replies.size(); i++)
        {
            final DirectBuffer message = fixture.egress.replies.get(i);
            if (session == fixture.egress.receivers.get(i) && isBatch(message))
            {
                assertTrue(reader.wrap(message, 0, message.capacity()));
                IntStream.range(0, reader.count())
                    .forEach((j) -> replies.add(copy(reader.buffer(), reader.offset(j), reader.length(j))));
            }
            else if (session == fixture.egress.receivers.get(i))
            {
                replies.add(message);
            }
        }
        return replies;
    }

    private static DirectBuffer copy(final DirectBuffer buffer, final int offset, final int length)
    {
        final byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        return new UnsafeBuffer(bytes);
    }

    private static List<String> hex(final List<DirectBuffer> messages)
    {
        return messages.stream().map((message) -> HexFormat.of().formatHex(message.byteArray())).toList();
    }
}
