package io.lockstep.settlement.verify;

import io.lockstep.client.event.EventType;
import io.lockstep.client.event.EventView;
import io.lockstep.client.event.LedgerLegs;
import io.lockstep.client.event.ReferenceData;
import io.lockstep.sbe.FeatureLevel;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.SiteChange;
import io.lockstep.sbe.event.CommandAttributedEncoder;
import io.lockstep.sbe.event.InstrumentUpdatedEncoder;
import io.lockstep.sbe.event.OrderLimitsChangedEncoder;
import io.lockstep.service.OracleStream;
import io.lockstep.service.RandomExchange;
import io.lockstep.service.RestoredStream;
import io.lockstep.settlement.EventStreamFixture;
import io.lockstep.settlement.checkpoint.Checkpoints;
import io.lockstep.settlement.kafka.BalanceEventEncoder;
import io.lockstep.settlement.kafka.KafkaTopics;
import io.lockstep.settlement.kafka.RecordHeaders;
import io.lockstep.settlement.released.FutureEvents;
import io.lockstep.settlement.source.SettlementEvent;
import org.agrona.concurrent.UnsafeBuffer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The events of the real core, for random commands, pass the verifier, and so do the rows written for them. */
@Tag("system")
class CoreEventsVerificationTest
{
    private static final int COMMANDS = 5_000;

    @ParameterizedTest
    @ValueSource(longs = {1, 3})
    void shouldSettleAndVerifyEveryEvent(final long seed)
    {
        final List<SettlementEvent> events = events(new RandomExchange(seed, COMMANDS, 0, FeatureLevel.LATEST));

        final VerifiedStream verified = VerifiedStream.of(events);

        assertEquals(List.of(), VerifiedStream.lines(VerifiedStream.failed(verified.model().checks())));
        assertEquals(List.of(), VerifiedStream.lines(verified.failed(new MemoryTables(events))));
    }

    @Test
    void shouldFollowEpochsAndInheritedHolds(@TempDir final Path dir) throws IOException
    {
        final RestoredStream stream = RestoredStream.create();
        final List<SettlementEvent> events = events(stream.events());
        final VerifiedStream verified = VerifiedStream.of(events);

        assertEquals(List.of(), VerifiedStream.lines(VerifiedStream.failed(verified.model().checks())));
        assertEquals(List.of(), VerifiedStream.lines(verified.failed(new MemoryTables(events))));
        assertTrue(balanceTopic(verified, events, BalanceEventEncoder::siteEpochOf).isOk());
        assertTrue(balanceTopic(verified, events, (event) -> 0).line().contains("site_epoch"));
        assertTrue(findingsWithout(SiteChange.EPOCH_BEGUN, stream).contains("has epoch"));
        assertTrue(findingsWithout(SiteChange.HOLDS_CONFIRMED, stream).contains("releases the unconfirmed hold lost"));
        verified.model().beginRange();
        assertEquals(
            stream.siteEpoch(), Checkpoints.copy(dir, verified.model(), new EventModel()).site().fieldAt(1_000));
    }

    private static String findingsWithout(final SiteChange change, final RestoredStream stream)
    {
        final EventModel model = new EventModel();
        final EventView view = new EventView();
        stream.events().stream().map(UnsafeBuffer::new)
            .filter((it) -> EventType.CLOSURE_CHANGED != view.wrap(it, 0).type() ||
            change != view.closure().siteChange())
            .forEach((event) -> model.onEvent(event, 0));
        return VerifiedStream.lines(VerifiedStream.failed(model.checks())).toString();
    }

    private static Check balanceTopic(
        final VerifiedStream verified, final List<SettlementEvent> events, final ToLongFunction<EventView> epochs)
    {
        final BalanceTopicCheck check = new BalanceTopicCheck(verified.stream(), verified.model());
        final ReferenceData assets = new ReferenceData();
        for (final SettlementEvent event : events)
        {
            final EventView view = new EventView().wrap(event.buffer(), 0);
            assets.learn(view);
            LedgerLegs.forEach(view, (leg) ->
            {
                final ConsumerRecord<byte[], byte[]> record = new ConsumerRecord<>(
                    KafkaTopics.BALANCE_EVENTS, ExpectedLegs.partition(leg.accountId()), 0, text(leg.accountId()),
                    new BalanceEventEncoder().encode(leg, assets.asset(leg.assetId()), epochs.applyAsLong(view)));
                record.headers().add(RecordHeaders.EVENT_SEQ, text(leg.eventSeq()))
                    .add(RecordHeaders.LEG, text(leg.leg()))
                    .add(RecordHeaders.CHAIN_ID, text(verified.stream().chainId()));
                check.onRecord(record);
            });
        }
        return check.finish();
    }

    private static byte[] text(final long number)
    {
        return Long.toUnsignedString(number).getBytes(StandardCharsets.US_ASCII);
    }

    @Test
    void shouldVerifyTheSameAfterACheckpoint(@TempDir final Path dir) throws IOException
    {
        final List<SettlementEvent> events = events(new RandomExchange(3, COMMANDS, 0, FeatureLevel.LATEST));
        StreamCheck stream = new StreamCheck("stream");
        EventModel model = new EventModel();
        int commands = 0;
        for (final SettlementEvent event : events)
        {
            stream.onEvent(event.buffer(), 0, event.bytes().length, event.position());
            model.onEvent(event.buffer(), 0);
            if (0 != new EventView().wrap(event.buffer(), 0).header().lastOfCommand() && 0 == ++commands % 1_100)
            {
                model.beginRange();
                model = Checkpoints.copy(dir, model, new EventModel());
                stream = new StreamCheck("stream", stream.chainId(), stream.checkpoint());
            }
        }

        assertTrue(stream.firstSeq() > 1);
        assertEquals(VerifiedStream.of(events).model().checks().stream().map(Check::count).toList(),
            model.checks().stream().map(Check::count).toList());
        assertEquals(List.of(), VerifiedStream.lines(VerifiedStream.failed(model.checks())));
        assertEquals(List.of(), VerifiedStream.lines(VerifiedStream.failed(stream.checks())));
        assertEquals(
            List.of(), VerifiedStream.lines(new VerifiedStream(stream, model).failed(new MemoryTables(events))));
    }

    @Test
    void shouldSettleAndVerifyPastTheEventsOfALaterReleaseOnlyIfTheyAreSkippable()
    {
        final List<byte[]> known = events(new RandomExchange(1, COMMANDS / 4, 0, FeatureLevel.LATEST)).stream()
            .map(SettlementEvent::bytes).toList();
        final List<SettlementEvent> events = events(FutureEvents.withUnknown(known, true));

        final VerifiedStream verified = VerifiedStream.of(events);

        assertEquals(List.of(), VerifiedStream.lines(VerifiedStream.failed(verified.stream().checks())));
        assertEquals(List.of(), VerifiedStream.lines(VerifiedStream.failed(verified.model().checks())));
        assertEquals(List.of(), VerifiedStream.lines(verified.failed(new MemoryTables(events))));
        final VerifiedStream unmarked = VerifiedStream.of(events(FutureEvents.withUnknown(known.subList(0, 1), false)));
        assertEquals(Set.of("events known"), VerifiedStream.failed(unmarked.model().checks()).keySet());
    }

    @ParameterizedTest
    @CsvSource({"-1, has more fills than the limit", "1, expired for the limit on fills"})
    void shouldFindOrdersThatStopAtAnotherLimitOnFills(final int error, final String finding)
    {
        final EventModel model = new EventModel();
        for (final byte[] event : OracleStream.of(1, COMMANDS, FeatureLevel.LATEST, false).events())
        {
            final UnsafeBuffer buffer = new UnsafeBuffer(event);
            final EventView view = new EventView().wrap(buffer, 0);
            if (EventType.ORDER_LIMITS_CHANGED == view.type() && view.orderLimits().maxFills() > 1)
            {
                new OrderLimitsChangedEncoder().wrap(buffer, MessageHeaderEncoder.ENCODED_LENGTH)
                    .maxFills(view.orderLimits().maxFills() + error);
            }
            model.onEvent(buffer, 0);
        }

        final String failed = VerifiedStream.lines(VerifiedStream.failed(model.checks())).toString();
        assertTrue(failed.contains(finding), failed);
    }

    @ParameterizedTest
    @CsvSource({"1, had tripped its maker protection", "1000000000000000000, protection that had not tripped"})
    void shouldFindQuotesThatIgnoreTheirMakerProtection(final long maxQuantity, final String finding)
    {
        final EventModel model = new EventModel();
        for (final SettlementEvent event : events(new RandomExchange(1, COMMANDS, 0, FeatureLevel.LATEST)))
        {
            final EventView view = new EventView().wrap(event.buffer(), 0);
            if (EventType.COMMAND_ATTRIBUTED == view.type() && view.attribution().maxQuantity() >= 0)
            {
                new CommandAttributedEncoder()
                    .wrap(new UnsafeBuffer(event.bytes()), MessageHeaderEncoder.ENCODED_LENGTH)
                    .maxQuantity(maxQuantity);
            }
            model.onEvent(event.buffer(), 0);
        }

        final String failed = VerifiedStream.lines(VerifiedStream.failed(model.checks())).toString();
        assertTrue(failed.contains(finding), failed);
    }

    @Test
    void shouldFindAnUpdateThatLeavesAnOrderOffItsTick()
    {
        final EventStreamFixture stream = new EventStreamFixture().begin().account(1001);
        stream.transfer(1001, EventStreamFixture.BTC, 1_000_000, "funds");
        stream.order(1001, Side.SELL, 105, 10);
        final byte[] update = new byte[MessageHeaderEncoder.ENCODED_LENGTH + InstrumentUpdatedEncoder.BLOCK_LENGTH];
        new InstrumentUpdatedEncoder().wrapAndApplyHeader(new UnsafeBuffer(update), 0, new MessageHeaderEncoder())
            .instrumentId(1).tickSize(10).minPrice(10).maxPrice(1_000).lotSize(1)
            .lastPrice(InstrumentUpdatedEncoder.lastPriceNullValue())
            .exactLastPrice(InstrumentUpdatedEncoder.exactLastPriceNullValue())
            .newReferencePrice(InstrumentUpdatedEncoder.newReferencePriceNullValue())
            .eventHeader().eventSeq(stream.events().size() + 1).lastOfCommand((short)1);
        final EventModel model = new EventModel();
        stream.events().forEach((event) -> model.onEvent(event.buffer(), 0));
        assertEquals(List.of(), VerifiedStream.lines(VerifiedStream.failed(model.checks())));

        model.onEvent(new UnsafeBuffer(update), 0);

        final String failed = VerifiedStream.lines(VerifiedStream.failed(model.checks())).toString();
        assertTrue(failed.contains("order 1 stays open, but is off the new tick"), failed);
    }

    private static List<SettlementEvent> events(final RandomExchange exchange)
    {
        return events(LongStream.rangeClosed(1, exchange.eventCount())
            .mapToObj((eventSeq) -> exchange.event(eventSeq).byteArray()).toList());
    }

    private static List<SettlementEvent> events(final List<byte[]> recorded)
    {
        final EventStreamFixture stream =
            new EventStreamFixture(new EventView().wrap(new UnsafeBuffer(recorded.get(0)), 0).genesis().chainId());
        recorded.forEach(stream::append);
        return stream.events();
    }
}
