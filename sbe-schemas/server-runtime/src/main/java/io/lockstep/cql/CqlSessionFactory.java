package io.lockstep.cql;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.CqlSessionBuilder;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import com.datastax.oss.driver.api.core.config.ProgrammaticDriverConfigLoaderBuilder;
import com.datastax.oss.driver.api.core.ssl.ProgrammaticSslEngineFactory;
import io.lockstep.settings.KeyLine;
import io.lockstep.settings.StoreCredentials;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;

/** Builds the driver's sessions. The timeouts differ by purpose, so each caller adds its own options. Stateless. */
public final class CqlSessionFactory
{
    private CqlSessionFactory()
    {
    }

    /** Reads use a quorum, because a single replica may lack a row. A session closes without a quiet period. */
    public static ProgrammaticDriverConfigLoaderBuilder options(final Duration requestTimeout)
    {
        return DriverConfigLoader.programmaticBuilder()
            .withDuration(DefaultDriverOption.REQUEST_TIMEOUT, requestTimeout)
            .withString(DefaultDriverOption.REQUEST_CONSISTENCY, "LOCAL_QUORUM")
            .withInt(DefaultDriverOption.NETTY_IO_SIZE, 1)
            .withInt(DefaultDriverOption.NETTY_ADMIN_SIZE, 1)
            .withInt(DefaultDriverOption.NETTY_IO_SHUTDOWN_QUIET_PERIOD, 0)
            .withInt(DefaultDriverOption.NETTY_ADMIN_SHUTDOWN_QUIET_PERIOD, 0);
    }

    /** A frozen node keeps its connections open. Speculative executions bypass it until heartbeats mark it down. */
    public static ProgrammaticDriverConfigLoaderBuilder speculativeOptions(
        final Duration requestTimeout, final Duration delay)
    {
        return options(requestTimeout)
            .withString(DefaultDriverOption.SPECULATIVE_EXECUTION_POLICY_CLASS, "ConstantSpeculativeExecutionPolicy")
            .withInt(DefaultDriverOption.SPECULATIVE_EXECUTION_MAX, 3)
            .withDuration(DefaultDriverOption.SPECULATIVE_EXECUTION_DELAY, delay);
    }

    /** A builder without a login and without TLS. */
    public static CqlSessionBuilder builder(
        final List<InetSocketAddress> contacts,
        final String datacenter,
        final ProgrammaticDriverConfigLoaderBuilder options)
    {
        return CqlSession.builder()
            .addContactPoints(contacts).withLocalDatacenter(datacenter).withConfigLoader(options.build());
    }

    public static CqlSessionBuilder secure(final CqlSessionBuilder builder, final StoreCredentials access)
    {
        final KeyLine login = access.login();
        if (null != login)
        {
            builder.withAuthCredentials(login.name(), login.secret());
        }
        if (access.isEncrypted())
        {
            // Verify certificates against the configured host name or address, not against reverse DNS.
            builder.withSslEngineFactory(new ProgrammaticSslEngineFactory(access.sslContext(), null, true, false));
        }
        return builder;
    }
}
