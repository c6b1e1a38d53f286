package io.lockstep.settlement.cql;

import io.lockstep.settlement.ForkedHistory;
import io.lockstep.settlement.ListedEvents;
import io.lockstep.settlement.TestConfiguration;
import io.lockstep.settlement.journal.EventJournal;
import io.lockstep.settlement.sink.EventFeed;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.sink.SinkStatus;
import io.lockstep.settlement.source.SettlementEvent;
import io.lockstep.settlement.verify.Check;
import io.lockstep.settlement.verify.EventModel;
import io.lockstep.settlement.verify.StoreCheck;
import io.lockstep.settlement.verify.StoreReader;
import io.lockstep.settlement.verify.StreamCheck;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

@Tag("system")
@Tag("slow")
@Timeout(240)
class CqlUndoTest
{
    @TempDir
    private Path directory;

    private SettlementConfiguration configuration(final CassandraProcess store)
    {
        return TestConfiguration.with("cql.contact", store.contact(), "cql.layout", "compact", "cql.sync.ms", "0",
            "cql.balances.interval.ms", "0", "cql.statistics.interval.ms", "0", "journal.dir", directory.toString());
    }

    private static void write(final CqlSink sink, final List<SettlementEvent> events, final int afterSeq)
        throws InterruptedException
    {
        assertEquals(afterSeq, sink.open().eventSeq());
        for (int from = afterSeq; from < events.size(); from += 500)
        {
            sink.write(events.subList(from, Math.min(events.size(), from + 500)));
        }
        sink.check();
        sink.close();
    }

    @Test
    void shouldPassVerificationAfterAnUndoAndMoreTrading() throws Exception
    {
        assumeTrue(null == CassandraProcess.unavailable(), CassandraProcess::unavailable);
        final ForkedHistory history = ForkedHistory.random(4, 900, 500);
        try (CassandraProcess store = CassandraProcess.orUsers(directory);
            EventJournal journal = EventJournal.open(directory.resolve("journal")))
        {
            store.start();
            final SettlementConfiguration configuration = configuration(store);
            write(new CqlSink(configuration, new SinkStatus(), "test"), history.lost(), 0);
            for (int run = 0; run < 2; run++)
            {
                final CqlSink sink = new CqlSink(configuration, new SinkStatus(), "test");
                sink.rereadFrom(new EventFeed(journal, new ListedEvents(history.kept()), (reason) -> fail(reason)));
                sink.undo(history.fork(), history.next());
            }
            write(new CqlSink(configuration, new SinkStatus(), "test"), history.kept(), history.sharedSeq());

            final StreamCheck stream = new StreamCheck("kept");
            final EventModel model = new EventModel();
            for (final SettlementEvent event : history.kept())
            {
                stream.onEvent(event.buffer(), 0, event.bytes().length, event.position());
                model.onEvent(event.buffer(), 0);
            }
            try (StoreReader reader = new StoreReader(configuration))
            {
                final StoreCheck check = new StoreCheck(stream, model, configuration);
                reader.read(check);
                assertEquals(List.of(), check.finish().stream().filter((it) -> !it.isOk()).map(Check::line).toList());
            }
        }
    }
}
