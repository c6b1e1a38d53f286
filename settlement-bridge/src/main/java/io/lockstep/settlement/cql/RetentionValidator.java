package io.lockstep.settlement.cql;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.servererrors.InvalidQueryException;
import io.lockstep.settlement.sink.ConfigurationException;
import io.lockstep.settlement.sink.RecordKind;
import io.lockstep.settlement.sink.SettlementConfiguration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * Rejects a retention whose TTL the store cannot represent. Cassandra 4, and Cassandra 5 in its default storage
 * compatibility mode, keep expiry times in 32 bits. ScyllaDB has no such limit, so the store is probed.
 */
public final class RetentionValidator
{
    private static final Logger LOG = LoggerFactory.getLogger(RetentionValidator.class);
    private static final Instant LAST_32_BIT_EXPIRY = Instant.ofEpochSecond(Integer.MAX_VALUE - 1);
    private static final long WARNING_SECONDS = TimeUnit.DAYS.toSeconds(365);

    private RetentionValidator()
    {
    }

    /**
     * Checks the retentions at start-up. It connects to the store only if a row written now would expire after January
     * 2038. If the store is down, the sink does the check when it opens.
     *
     * @param configuration of a bridge that is starting.
     * @throws ConfigurationException when the store rejects a retention.
     */
    public static void requireAtStart(final SettlementConfiguration configuration)
    {
        if (Arrays.stream(RecordKind.values())
            .noneMatch((kind) -> configuration.cqlRetentionSeconds(kind) > secondsLeft()))
        {
            return;
        }
        try (CqlSession session = CqlSessions.open(configuration); DdlRunner changes = new DdlRunner(session))
        {
            require(session, CqlSchema.createVersionTable(session, changes, configuration), configuration);
        }
        catch (final ConfigurationException ex)
        {
            throw ex;
        }
        catch (final RuntimeException ex)
        {
            LOG.warn("cql.retention.*.days will be checked when the sink opens: {}", ex.getMessage());
        }
    }

    /**
     * Probes the store with each configured TTL.
     *
     * @param versionTable qualified name of schema_version; the probe leaves a tombstone in it, but no row.
     * @throws ConfigurationException when the store rejects a TTL.
     */
    public static void require(
        final CqlSession session, final String versionTable, final SettlementConfiguration configuration)
    {
        for (final RecordKind kind : RecordKind.values())
        {
            final long seconds = configuration.cqlRetentionSeconds(kind);
            if (0 == seconds)
            {
                continue;
            }
            final String key = "cql.retention." + kind.name().toLowerCase(Locale.ROOT) + ".days";
            final long days = TimeUnit.SECONDS.toDays(seconds);
            final long maxDays = TimeUnit.SECONDS.toDays(secondsLeft());
            if (!accepts(session, versionTable, seconds))
            {
                throw new ConfigurationException(key + ": must be 0 or at most " + maxDays + " days, not " + days +
                    ", because this store rejects expiry times after " + LAST_32_BIT_EXPIRY +
                    ". Cassandra 5 accepts them with storage_compatibility_mode: NONE");
            }
            if (seconds + WARNING_SECONDS > secondsLeft() &&
                seconds <= secondsLeft() && !accepts(session, versionTable, seconds + WARNING_SECONDS))
            {
                LOG.warn("{}: the sink will halt in {} days, when expiry times pass {}",
                    key, maxDays - days, LAST_32_BIT_EXPIRY);
            }
        }
    }

    private static long secondsLeft()
    {
        return Math.max(0, Duration.between(Instant.now(), LAST_32_BIT_EXPIRY).toSeconds());
    }

    private static boolean accepts(final CqlSession session, final String versionTable, final long ttlSeconds)
    {
        try
        {
            session.execute(SimpleStatement.newInstance("UPDATE " + versionTable + " USING TTL " + ttlSeconds +
                " SET version = null WHERE id = 'ttl'").setIdempotent(true));
            return true;
        }
        catch (final InvalidQueryException ex)
        {
            if (ex.getMessage().contains("expiration date"))
            {
                return false;
            }
            throw ex;
        }
    }
}
