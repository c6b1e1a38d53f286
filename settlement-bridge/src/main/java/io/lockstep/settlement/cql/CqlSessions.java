package io.lockstep.settlement.cql;

import com.datastax.oss.driver.api.core.AllNodesFailedException;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.CqlSessionBuilder;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.ProgrammaticDriverConfigLoaderBuilder;
import com.datastax.oss.driver.api.core.connection.ClosedConnectionException;
import com.datastax.oss.driver.api.core.servererrors.QueryValidationException;
import com.datastax.oss.driver.api.core.servererrors.UnauthorizedException;
import io.lockstep.cql.CqlSessionFactory;
import io.lockstep.settings.StoreCredentials;
import io.lockstep.settlement.sink.ListenerProbe;
import io.lockstep.settlement.sink.SettlementConfiguration;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/** Opens CQL driver sessions with the bridge's timeouts, consistency levels, credentials and TLS settings. */
public final class CqlSessions
{
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);
    static final Duration DDL_TIMEOUT = Duration.ofSeconds(30);

    private CqlSessions()
    {
    }

    public static CqlSession open(final SettlementConfiguration configuration)
    {
        final ProgrammaticDriverConfigLoaderBuilder options = CqlSessionFactory
            .speculativeOptions(REQUEST_TIMEOUT, Duration.ofMillis(200))
            .withString(DefaultDriverOption.REQUEST_SERIAL_CONSISTENCY, "LOCAL_SERIAL")
            .withDuration(DefaultDriverOption.CONNECTION_CONNECT_TIMEOUT, REQUEST_TIMEOUT)
            // A starting store answers its first queries slowly, and a timeout restarts the whole handshake.
            .withDuration(DefaultDriverOption.CONNECTION_INIT_QUERY_TIMEOUT, REQUEST_TIMEOUT)
            .withDuration(DefaultDriverOption.CONTROL_CONNECTION_TIMEOUT, REQUEST_TIMEOUT)
            .withDuration(DefaultDriverOption.CONTROL_CONNECTION_AGREEMENT_TIMEOUT, DDL_TIMEOUT)
            .withDuration(DefaultDriverOption.METADATA_SCHEMA_REQUEST_TIMEOUT, DDL_TIMEOUT)
            .withDuration(DefaultDriverOption.CONTROL_CONNECTION_AGREEMENT_INTERVAL, Duration.ofMillis(50))
            // Preparing on all nodes waits for the slowest. A node that lacks a statement asks for it.
            .withBoolean(DefaultDriverOption.PREPARE_ON_ALL_NODES, false)
            .withDuration(DefaultDriverOption.HEARTBEAT_INTERVAL, Duration.ofSeconds(3))
            .withDuration(DefaultDriverOption.HEARTBEAT_TIMEOUT, REQUEST_TIMEOUT)
            // The driver waits this long after each DDL statement. Its default of 1 s would make schema creation slow.
            .withDuration(DefaultDriverOption.METADATA_SCHEMA_WINDOW, Duration.ofMillis(10))
            .withDuration(DefaultDriverOption.RECONNECTION_BASE_DELAY, Duration.ofMillis(500))
            .withDuration(DefaultDriverOption.RECONNECTION_MAX_DELAY, Duration.ofSeconds(2))
            // Rows carry explicit write timestamps, so the driver's native microsecond clock is not needed.
            .withBoolean(DefaultDriverOption.TIMESTAMP_GENERATOR_FORCE_JAVA_CLOCK, true)
            .withBoolean(DefaultDriverOption.REQUEST_WARN_IF_SET_KEYSPACE, false)
            // Cassandra logs a warning for each batch above 5 KiB. The driver would repeat it, with the rows.
            .withBoolean(DefaultDriverOption.REQUEST_LOG_WARNINGS, false);
        final StoreCredentials access = configuration.cqlAccess();
        final CqlSessionBuilder builder = CqlSessionFactory.secure(CqlSessionFactory.builder(
            List.of(configuration.cqlContacts()), configuration.cqlDatacenter(), options), access);
        try
        {
            return builder.build();
        }
        catch (final AllNodesFailedException ex)
        {
            final Throwable reason = rootCause(ex);
            // Probe for TLS only after a closed connection or an I/O error. After a timeout, a slow server with
            // optional TLS would also answer the probe.
            if (!access.isEncrypted() && (reason instanceof ClosedConnectionException || reason instanceof IOException))
            {
                List.of(configuration.cqlContacts()).forEach((node) -> ListenerProbe.requirePlain(node, "cql.tls"));
            }
            throw new IllegalStateException("cannot connect to the CQL store: " +
                Objects.toString(reason.getMessage(), reason.getClass().getSimpleName()), ex);
        }
    }

    /**
     * Returns whether the store rejected the statement itself, so that a retry cannot succeed. Cassandra also reports
     * "unauthorized" when its permission lookup times out or lacks a quorum; that case is transient.
     */
    public static boolean isPermanent(final Throwable failure)
    {
        return failure instanceof QueryValidationException &&
            !(failure instanceof UnauthorizedException && failure.getMessage().startsWith("Unable to perform"));
    }

    /** Returns a node's root cause, which the driver's own message buries at its end. */
    private static Throwable rootCause(final AllNodesFailedException failure)
    {
        Throwable reason = failure;
        for (final List<Throwable> errors : failure.getAllErrors().values())
        {
            reason = errors.get(0);
        }
        while (null != reason.getCause())
        {
            reason = reason.getCause();
        }
        return reason;
    }
}
