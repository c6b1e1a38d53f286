package io.lockstep.deploy.parts;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.CqlSessionBuilder;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.ssl.ProgrammaticSslEngineFactory;
import io.lockstep.settings.Endpoint;
import io.lockstep.settings.KeyLine;
import io.lockstep.settings.StoreCredentials;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/**
 * Opens short-lived CQL driver sessions, without schema metadata or the driver's quiet period on close. Thread-safe.
 */
public final class CqlSessions
{
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private CqlSessions()
    {
    }

    /** Connects to the store on 127.0.0.1. The caller closes the session. */
    public static CqlSession open(final int port)
    {
        return builder(port).build();
    }

    /** Connects to a store on 127.0.0.1 that requires authentication. */
    public static CqlSession open(final int port, final String user, final String password)
    {
        return builder(port).withAuthCredentials(user, password).build();
    }

    /** Reads from a quorum, because a single replica may lack a row that the bridge has written. */
    static CqlSession open(final List<Endpoint> contacts, final String datacenter, final StoreCredentials access)
    {
        final CqlSessionBuilder builder =
            builder(contacts.stream().flatMap((contact) -> contact.resolve().stream()).toList(), datacenter,
            "LOCAL_QUORUM");
        final KeyLine login = access.login();
        if (null != login)
        {
            builder.withAuthCredentials(login.name(), login.secret());
        }
        return builder.withSslEngineFactory(
            access.isEncrypted() ? new ProgrammaticSslEngineFactory(access.sslContext(), null, true, false) : null)
            .build();
    }

    private static CqlSessionBuilder builder(final int port)
    {
        return builder(List.of(new InetSocketAddress("127.0.0.1", port)), "datacenter1", "LOCAL_ONE");
    }

    private static CqlSessionBuilder builder(
        final List<InetSocketAddress> contacts, final String datacenter, final String consistency)
    {
        final DriverConfigLoader config = DriverConfigLoader.programmaticBuilder()
            .withDuration(DefaultDriverOption.REQUEST_TIMEOUT, TIMEOUT)
            .withDuration(DefaultDriverOption.CONNECTION_INIT_QUERY_TIMEOUT, TIMEOUT)
            .withDuration(DefaultDriverOption.RECONNECTION_MAX_DELAY, Duration.ofSeconds(1))
            .withBoolean(DefaultDriverOption.METADATA_SCHEMA_ENABLED, false)
            .withString(DefaultDriverOption.REQUEST_CONSISTENCY, consistency)
            .withString(DefaultDriverOption.PROTOCOL_VERSION, "V4")
            .withInt(DefaultDriverOption.NETTY_IO_SIZE, 1)
            .withInt(DefaultDriverOption.NETTY_ADMIN_SIZE, 1)
            .withInt(DefaultDriverOption.NETTY_IO_SHUTDOWN_QUIET_PERIOD, 0)
            .withInt(DefaultDriverOption.NETTY_ADMIN_SHUTDOWN_QUIET_PERIOD, 0)
            .build();
        return CqlSession.builder()
            .addContactPoints(contacts)
            .withLocalDatacenter(datacenter)
            .withConfigLoader(config);
    }

    /**
     * Fetches up to {@code maxRows} rows. Continues past empty pages, at which the driver's synchronous result set
     * would stop.
     */
    public static List<Row> rows(final AsyncResultSet first, final long maxRows)
    {
        final List<Row> rows = new ArrayList<>();
        AsyncResultSet page = first;
        while (rows.size() < maxRows && (page.remaining() > 0 || page.hasMorePages()))
        {
            if (page.remaining() > 0)
            {
                rows.add(page.one());
            }
            else
            {
                page = await(page.fetchNextPage());
            }
        }
        return rows;
    }

    /** Waits for a page, and rethrows a failure as the driver's own exception. */
    public static AsyncResultSet await(final CompletionStage<AsyncResultSet> page)
    {
        try
        {
            return page.toCompletableFuture().join();
        }
        catch (final CompletionException ex)
        {
            throw ex.getCause() instanceof RuntimeException cause ? cause : ex;
        }
    }
}
