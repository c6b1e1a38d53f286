package io.lockstep.settlement;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.Row;
import io.lockstep.settlement.cql.CassandraProcess;
import io.lockstep.settlement.cql.CqlSessions;
import io.lockstep.settlement.cql.CqlSink;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.source.SettlementEvent;
import io.lockstep.settlement.verify.Check;
import io.lockstep.settlement.verify.EventModel;
import io.lockstep.settlement.verify.StoreCheck;
import io.lockstep.settlement.verify.StoreReader;
import io.lockstep.settlement.verify.StreamCheck;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * Two bridge processes write the shards of one real Cassandra. Tests failover and the handback of a shard. Skipped,
 * with the reason, where Cassandra cannot start.
 */
@Tag("system")
@Tag("slow")
@Timeout(900)
class ManyWritersTest
{
    private static final String FIRST_PART = "main 1/2";
    private static final String SECOND_PART = "main 2/2";

    @TempDir
    private Path directory;

    private CqlSession session;

    private String writer(final String part)
    {
        final Row row = session.execute(
            "SELECT owner FROM trading.settlement_writer WHERE id = '" + part + "'").one();
        return null == row ? "" : row.getString(0);
    }

    private long eventSeq(final String part)
    {
        final Row row = session.execute(
            "SELECT event_seq FROM trading.settlement_progress WHERE id = '" + part + "'").one();
        return null == row ? 0 : row.getLong(0);
    }

    private static void until(final Callable<Boolean> condition)
    {
        // The store may not have its tables yet, or be slow.
        await().atMost(600, TimeUnit.SECONDS).pollInterval(200, TimeUnit.MILLISECONDS).ignoreExceptions()
            .until(condition);
    }

    private Path lastEvent()
    {
        return directory.resolve("last-event");
    }

    private void showEventsUpTo(final int eventSeq) throws IOException
    {
        final Path file = Files.writeString(directory.resolve("next"), Integer.toString(eventSeq));
        Files.move(file, lastEvent(), StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    private BridgeProcess bridge(final String name, final String contact, final String ownPart) throws IOException
    {
        final Properties properties = TestConfiguration.properties();
        properties.setProperty("cql.contact", contact);
        properties.setProperty("cql.sync.ms", "1000");
        properties.setProperty("cql.ranges", "2");
        properties.setProperty("cql.ranges.own", ownPart);
        properties.setProperty("batch.max.events", "20");
        return new BridgeProcess(directory.resolve(name), lastEvent(), properties);
    }

    @Test
    void shouldHoldTheSameWhenTwoBridgesDivideTheWork() throws Exception
    {
        final String reason = CassandraProcess.unavailable();
        Assumptions.assumeTrue(null == reason, reason);
        try (CassandraProcess cassandra = new CassandraProcess(directory.resolve("cassandra")))
        {
            cassandra.start();
            final SettlementConfiguration configuration = TestConfiguration.with("cql.contact", cassandra.contact());
            session = CqlSessions.open(configuration);
            try (BridgeProcess first = bridge("first", cassandra.contact(), "1");
                BridgeProcess second = bridge("second", cassandra.contact(), "2");
                BridgeProcess third = bridge("third", cassandra.contact(), "1"))
            {
                run(first, second, third);
                assertEquals(List.of(), broken(configuration));
            }
            finally
            {
                session.close();
            }
        }
    }

    private void run(final BridgeProcess first, final BridgeProcess second, final BridgeProcess third)
        throws Exception
    {
        try
        {
            showEventsUpTo(1_000);
            first.start();
            until(() -> writer(FIRST_PART).equals(first.name()));
            second.start();
            until(() -> writer(SECOND_PART).equals(second.name()));
            until(() -> 1_000 == eventSeq(FIRST_PART) && 1_000 == eventSeq(SECOND_PART));

            // One dies in the middle of its work. The other does it, and gives the part back.
            showEventsUpTo(2_000);
            until(() -> eventSeq(FIRST_PART) > 1_000);
            first.kill();
            until(() -> 2_000 == eventSeq(FIRST_PART) && writer(FIRST_PART).equals(second.name()));
            first.start();
            until(() -> writer(FIRST_PART).equals(first.name()));

            // Two take the part for their own: one sleeps through its replacement, then goes on writing.
            third.start();
            showEventsUpTo(ShardWriter.EVENTS);
            until(() -> eventSeq(FIRST_PART) > 2_000);
            first.signal("STOP");
            until(() -> ShardWriter.EVENTS == eventSeq(FIRST_PART) && writer(FIRST_PART).equals(third.name()));
            final int asleep = first.log().length();
            first.signal("CONT");
            until(() -> first.log().indexOf("sink cql will be reopened", asleep) > 0);
            until(() -> ShardWriter.EVENTS == eventSeq(CqlSink.MAIN));
        }
        catch (final Exception | AssertionError ex)
        {
            for (final BridgeProcess bridge : List.of(first, second, third))
            {
                System.out.println(bridge.log());
            }
            throw ex;
        }
    }

    private static List<String> broken(final SettlementConfiguration configuration)
    {
        final StreamCheck stream = new StreamCheck("stream");
        final EventModel model = new EventModel();
        for (final SettlementEvent event : ShardWriter.events())
        {
            stream.onEvent(event.buffer(), 0, event.bytes().length, event.position());
            model.onEvent(event.buffer(), 0);
        }
        try (StoreReader reader = new StoreReader(configuration))
        {
            final StoreCheck check = new StoreCheck(stream, model);
            reader.read(check);
            return check.finish().stream().filter((one) -> !one.isOk()).map(Check::line).toList();
        }
    }
}
