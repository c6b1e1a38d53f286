package io.lockstep.gateway.store;

import com.datastax.oss.driver.api.core.AllNodesFailedException;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.ProgrammaticDriverConfigLoaderBuilder;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.lockstep.cql.CqlSessionFactory;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.settings.SettingsException;
import io.lockstep.settings.StoreCredentials;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;

/**
 * The gateway's CQL session. It connects on first use, because a gateway works without a store, and reconnects when no
 * known node is reachable. Thread-safe.
 */
final class StoreSession implements AutoCloseable
{
    private static final Logger LOGGER = LoggerFactory.getLogger(StoreSession.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration RECONNECT_INTERVAL = Duration.ofSeconds(1);
    private static final int PAGE_ROWS = 1_000;
    /** By default, ScyllaDB rejects a query that names more partitions than this. */
    private static final int KEYS_PER_QUERY = 100;

    private final Supplier<List<InetSocketAddress>> contacts;
    private final String datacenter;
    private final String keyspace;
    private final StoreCredentials access;
    private volatile CqlSession session;
    private long nextReconnectNs = System.nanoTime();
    private boolean isClosed;

    StoreSession(
        final Supplier<List<InetSocketAddress>> contacts,
        final String datacenter,
        final String keyspace,
        final StoreCredentials access)
    {
        this.access = access;
        this.contacts = contacts;
        this.datacenter = datacenter;
        this.keyspace = keyspace;
    }

    /** Wraps a session that is already connected. */
    StoreSession(final CqlSession session, final String keyspace)
    {
        this(List::of, null, keyspace, null);
        this.session = session;
    }

    /** Whether a session exists; tries to connect if there is none. */
    synchronized boolean isThere()
    {
        return !isClosed && (null != session || connect());
    }

    /**
     * Reconnects with freshly resolved contact points: the driver retries only the addresses that it knows, and all may
     * have changed. The old session stays until a new one is open, so that an outage is still reported as an outage.
     */
    private synchronized boolean replace(final CqlSession failed)
    {
        if (session != failed)
        {
            return true;
        }
        if (isClosed || System.nanoTime() - nextReconnectNs < 0 ||
            failed.getMetadata().getNodes().values().stream().anyMatch((node) -> node.getOpenConnections() > 0))
        {
            return false;
        }
        final boolean isConnected = connect();
        nextReconnectNs = System.nanoTime() + RECONNECT_INTERVAL.toNanos();
        if (isConnected)
        {
            failed.forceCloseAsync();
        }
        return isConnected;
    }

    private boolean connect()
    {
        final List<InetSocketAddress> addresses = contacts.get();
        try
        {
            // Keep the speculative retry delay short. A request runs several queries in sequence, and each query that
            // hits a slow node waits for that delay.
            final ProgrammaticDriverConfigLoaderBuilder options = CqlSessionFactory
                .speculativeOptions(TIMEOUT, Duration.ofMillis(100))
                .withInt(DefaultDriverOption.REQUEST_PAGE_SIZE, PAGE_ROWS)
                .withBoolean(DefaultDriverOption.REQUEST_DEFAULT_IDEMPOTENCE, true)
                .withDuration(DefaultDriverOption.CONNECTION_CONNECT_TIMEOUT, TIMEOUT)
                .withDuration(DefaultDriverOption.CONTROL_CONNECTION_TIMEOUT, TIMEOUT)
                // Heartbeats detect a paused or vanished node, whose connections stay open.
                .withDuration(DefaultDriverOption.HEARTBEAT_INTERVAL, TIMEOUT)
                .withDuration(DefaultDriverOption.RECONNECTION_MAX_DELAY, TIMEOUT)
                .withBoolean(DefaultDriverOption.METADATA_SCHEMA_ENABLED, false);
            session =
                CqlSessionFactory.secure(CqlSessionFactory.builder(addresses, datacenter, options), access).build();
            return true;
        }
        catch (final DriverException | SettingsException ex)
        {
            LOGGER.info("cannot connect to the CQL store at {}: {}", addresses, ex.getMessage());
            return false;
        }
    }

    /** Runs a query given without the leading "SELECT". "KS." in it is replaced by the keyspace. */
    PagedRowIterator select(final String query, final Object... values)
    {
        return selectPaged(PAGE_ROWS, query, values);
    }

    /** As {@link #select}, for large rows. */
    PagedRowIterator selectPaged(final int rowsPerRequest, final String query, final Object... values)
    {
        final SimpleStatement statement = SimpleStatement.newInstance(
            "SELECT " + query.replace("KS.", keyspace + '.'), values).setPageSize(rowsPerRequest);
        final CqlSession open = session;
        try
        {
            try
            {
                return new PagedRowIterator(open.executeAsync(statement));
            }
            catch (final AllNodesFailedException ex)
            {
                if (!replace(open))
                {
                    throw ex;
                }
                return new PagedRowIterator(session.executeAsync(statement));
            }
        }
        catch (final DriverException ex)
        {
            throw failure(ex);
        }
    }

    boolean hasTable(final String table)
    {
        return null != select(
            "table_name FROM system_schema.tables WHERE keyspace_name = ? AND table_name = ?",
            keyspace.toLowerCase(Locale.ROOT), table).one();
    }

    /** Runs a query that ends in {@code IN ?} for any number of partition keys, in batches. */
    List<Row> selectAll(final String query, final Collection<Long> keys)
    {
        final List<Long> all = List.copyOf(keys);
        final List<Row> rows = new ArrayList<>();
        for (int from = 0; from < all.size(); from += KEYS_PER_QUERY)
        {
            select(query, List.copyOf(all.subList(from, Math.min(from + KEYS_PER_QUERY, all.size()))))
                .forEachRemaining(rows::add);
        }
        return rows;
    }

    /** Logs a store failure and returns the API error for the client, which omits the details. */
    static RuntimeException failure(final DriverException ex)
    {
        LOGGER.warn("CQL store query failed: {}", ex.getMessage());
        return ApiErrors.busy("the store of older orders and trades does not answer");
    }

    @Override
    public synchronized void close()
    {
        isClosed = true;
        if (null != session)
        {
            session.close();
        }
    }
}
