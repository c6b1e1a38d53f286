package io.lockstep.benchmarks.settlement;

import com.datastax.oss.driver.api.core.config.DriverExecutionProfile;
import com.datastax.oss.driver.api.core.context.DriverContext;
import com.datastax.oss.driver.api.core.cql.BatchStatement;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.Statement;
import com.datastax.oss.driver.api.core.metadata.Node;
import com.datastax.oss.driver.api.core.session.Request;
import com.datastax.oss.driver.api.core.tracker.RequestTracker;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Counts the requests of the bridge's CQL sessions. The driver instantiates it from a system property, so the bridge
 * needs no hook. Thread-safe.
 */
public final class StatementCounter implements RequestTracker
{
    /** The system property that registers a request tracker with the driver. */
    static final String PROPERTY = "datastax-java-driver.advanced.request-tracker.classes.0";

    private static final Map<String, StoreTraffic> BY_TABLE = new TreeMap<>();
    private static StoreTraffic total = StoreTraffic.NONE;
    private static volatile boolean isCounting;

    private final DriverContext context;

    /** The driver calls this constructor by reflection. */
    public StatementCounter(final DriverContext context)
    {
        this.context = context;
    }

    /** Turns counting on or off. Counting is off in timed rounds, because it would slow them down. */
    static void count(final boolean isWanted)
    {
        isCounting = isWanted;
    }

    /** Totals over all requests; the bytes are the requests' size on the wire. */
    static synchronized StoreTraffic total()
    {
        return total;
    }

    /** Rows per table; the bytes are the size of the bound values. */
    static synchronized Map<String, StoreTraffic> byTable()
    {
        return new TreeMap<>(BY_TABLE);
    }

    @Override
    public void onSuccess(
        final Request request, final long latencyNanos, final DriverExecutionProfile profile, final Node node,
        final String prefix)
    {
        if (isCounting && request instanceof Statement<?> statement)
        {
            add(request instanceof BatchStatement batch ? batch : List.of(statement),
                statement.computeSizeInBytes(context));
        }
    }

    private static synchronized void add(final Iterable<? extends Statement<?>> statements, final int requestBytes)
    {
        long rows = 0;
        for (final Statement<?> statement : statements)
        {
            if (statement instanceof BoundStatement bound &&
                bound.getPreparedStatement().getQuery().startsWith("INSERT"))
            {
                rows++;
                BY_TABLE.merge(
                    bound.getPreparedStatement().getVariableDefinitions().get(0).getTable().asInternal(),
                    new StoreTraffic(1, 0, bound.getValues().stream().mapToInt(ByteBuffer::remaining).sum()),
                    StoreTraffic::plus);
            }
        }
        total = total.plus(new StoreTraffic(rows, 1, requestBytes));
    }

    @Override
    public void close()
    {
        // There is no per-session state.
    }
}
