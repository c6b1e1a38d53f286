package io.lockstep.settlement.export;

import io.lockstep.sbe.FeatureLevel;
import io.lockstep.service.RandomExchange;
import io.lockstep.settlement.checkpoint.Checkpoints;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Every export copes with the events of the real core, for random commands. */
class CoreEventsExportTest
{
    @Test
    void shouldMapTheSameAfterACheckpoint(@TempDir final Path dir) throws IOException
    {
        final RandomExchange exchange = new RandomExchange(3, 5_000, 0, FeatureLevel.LATEST);
        final ExportOptions options = ExportOptions.of("LOCK", "", "", ExportOptions.FORMAT);
        for (final Supplier<RecordMapper> mappers : List.<Supplier<RecordMapper>>of(
            TradeRecordMapper::new, AuditRecordMapper::new,
            () -> new OrderRecordMapper((markets) -> new Auth118Encoder(options, markets))))
        {
            final RecordMapper uninterrupted = mappers.get();
            RecordMapper resumed = mappers.get();
            final List<String> expected = new ArrayList<>();
            final List<String> actual = new ArrayList<>();
            int commands = 0;
            for (long eventSeq = 1; eventSeq <= exchange.eventCount(); eventSeq++)
            {
                final UnsafeBuffer bytes = exchange.event(eventSeq);
                final RecordedEvent event = new RecordedEvent().wrap(bytes, 0, bytes.capacity(), 0);
                uninterrupted.onEvent(event, expected::add);
                resumed.onEvent(event, actual::add);
                if (0 != event.view().header().lastOfCommand() && 0 == ++commands % 500)
                {
                    resumed = Checkpoints.copy(dir, resumed, mappers.get());
                }
            }
            assertIterableEquals(expected, actual);
        }
    }

    @Test
    void shouldListMakerProtectionsButNoRenewalsOfSwitches()
    {
        final RandomExchange exchange = new RandomExchange(3, 5_000, 0, FeatureLevel.LATEST);
        final RecordMapper mapper = new AuditRecordMapper();
        final List<String> records = new ArrayList<>();
        for (long eventSeq = 1; eventSeq <= exchange.eventCount(); eventSeq++)
        {
            final UnsafeBuffer event = exchange.event(eventSeq);
            mapper.onEvent(new RecordedEvent().wrap(event, 0, event.capacity(), 0), records::add);
        }

        assertTrue(records.stream().anyMatch((record) -> record.contains("{\"event\":\"MakerProtectionChanged\"") &&
            record.contains("\"requestedBy\":null,\"reason\":null,\"principal\":\"all\"")));
        assertFalse(records.stream().anyMatch((record) -> record.contains("CancelAllAfter")));
    }

    @Test
    void shouldMapEveryEvent()
    {
        final RandomExchange exchange = new RandomExchange(3, 5_000, 0, FeatureLevel.LATEST);
        final ExportOptions options = ExportOptions.of("LOCK", "", "", ExportOptions.FORMAT);
        final List<String> records = new ArrayList<>();
        for (final RecordMapper mapper : List.of(new TradeRecordMapper(), new AuditRecordMapper(),
            new OrderRecordMapper((markets) -> new Auth113Encoder(options, markets)),
            new OrderRecordMapper((markets) -> new Auth118Encoder(options, markets))))
        {
            records.clear();
            for (long eventSeq = 1; eventSeq <= exchange.eventCount(); eventSeq++)
            {
                final UnsafeBuffer event = exchange.event(eventSeq);
                mapper.onEvent(new RecordedEvent().wrap(event, 0, event.capacity(), 0), records::add);
            }
            assertFalse(records.isEmpty());
        }
        assertTrue(records.stream().anyMatch((record) -> record.contains("\"PggdPric\":{\"DgtlTknPric\"")));
    }
}
