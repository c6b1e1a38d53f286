package io.lockstep.settlement.export;

import io.lockstep.sbe.FeatureLevel;
import io.lockstep.service.RandomExchange;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Every export copes with the events of the real core, for random commands. */
class CoreEventsExportTest
{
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
