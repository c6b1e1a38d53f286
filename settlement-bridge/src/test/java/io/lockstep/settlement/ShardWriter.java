package io.lockstep.settlement;

import io.lockstep.settlement.cql.CqlSink;
import io.lockstep.settlement.cql.KeyRange;
import io.lockstep.settlement.journal.EventJournal;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.sink.SinkCommands;
import io.lockstep.settlement.sink.SinkRunner;
import io.lockstep.settlement.sink.SinkStatus;
import io.lockstep.settlement.source.SettlementEvent;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * A child process that writes a fixture's events to the CQL store as a bridge does, up to the eventSeq in a file. It
 * runs until it is killed.
 */
final class ShardWriter
{
    static final int EVENTS = 4_000;

    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private ShardWriter()
    {
    }

    static List<SettlementEvent> events()
    {
        return EventStreamFixture.random(7, EVENTS).events().subList(0, EVENTS);
    }

    /**
     * @param args configuration file, file with the number of the last event.
     */
    public static void main(final String[] args) throws Exception
    {
        final SettlementConfiguration configuration = SettlementConfiguration.load(Path.of(args[0]));
        final Path directory = configuration.journalDir();
        final WriterIdentity identity = WriterIdentity.open(directory);
        final EventJournal journal = EventJournal.open(directory);
        final List<SettlementEvent> shown = new CopyOnWriteArrayList<>();
        final ListedEvents source = new ListedEvents(shown);
        final List<SinkStatus> statuses = new ArrayList<>();
        final JournalingAgent tail = new JournalingAgent(source, journal, statuses);
        for (int number = 1; number <= configuration.cqlRanges(); number++)
        {
            final SinkStatus status = new SinkStatus();
            final CqlSink sink = new CqlSink(
                configuration, status, identity.name(), new KeyRange(number, configuration.cqlRanges()), (point) ->
                {
                });
            statuses.add(status);
            new SinkRunner(sink, status, journal, source, new SinkCommands(directory, sink.name()),
                tail::journalDamaged, configuration.batchMaxEvents()).start();
        }
        final List<SettlementEvent> events = events();
        while (true)
        {
            final int last = Integer.parseInt(Files.readString(Path.of(args[1])));
            if (last > shown.size())
            {
                shown.addAll(events.subList(shown.size(), last));
                if (!tail.isAlive())
                {
                    tail.start();
                }
            }
            LockSupport.parkNanos(POLL_NS);
        }
    }
}
