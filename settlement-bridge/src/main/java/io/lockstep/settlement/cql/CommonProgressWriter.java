package io.lockstep.settlement.cql;

import com.datastax.oss.driver.api.core.DriverException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Instant;
import java.util.List;

/** Writes the progress and coverage common to all shards. Readers use only these rows. */
final class CommonProgressWriter
{
    private static final Logger LOG = LoggerFactory.getLogger(CommonProgressWriter.class);

    private CommonProgressWriter()
    {
    }

    /** The first shard's sink calls it. */
    static void write(final ShardStore store, final ProjectionScheduler projections, final StatementRunner runner)
        throws InterruptedException
    {
        final StoreProgress progress;
        try
        {
            progress = store.progress();
        }
        catch (final DriverException ex)
        {
            if (CqlSessions.isPermanent(ex))
            {
                throw ex;
            }
            LOG.debug("common progress waits for the next check: {}", ex.toString());
            return;
        }
        final List<Row> coverage = projections.commonCoverage(progress);
        if (null != coverage)
        {
            runner.run(coverage.stream().map(store.statements()::bind).toList());
            for (final String id : List.of(CqlSink.TRADES, CqlSink.MAIN, CqlSink.SYNCED))
            {
                final Row common = progress.common(id, store.nodes().current().name(), Instant.now());
                if (null != common)
                {
                    runner.send(store.statements().bind(common));
                }
            }
            runner.await();
        }
    }
}
