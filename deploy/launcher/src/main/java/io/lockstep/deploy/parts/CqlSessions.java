package io.lockstep.deploy.parts;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.CqlSessionBuilder;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.ProgrammaticDriverConfigLoaderBuilder;
import io.lockstep.cql.CqlSessionFactory;
import io.lockstep.settings.Endpoint;
import io.lockstep.settings.StoreCredentials;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;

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

    static CqlSession open(final List<Endpoint> contacts, final String datacenter, final StoreCredentials access)
    {
        final List<InetSocketAddress> addresses =
            contacts.stream().flatMap((contact) -> contact.resolve().stream()).toList();
        return CqlSessionFactory.secure(CqlSessionFactory.builder(addresses, datacenter, options()), access).build();
    }

    private static CqlSessionBuilder builder(final int port)
    {
        return CqlSessionFactory.builder(List.of(new InetSocketAddress("127.0.0.1", port)), "datacenter1",
            options().withString(DefaultDriverOption.REQUEST_CONSISTENCY, "LOCAL_ONE"));
    }

    private static ProgrammaticDriverConfigLoaderBuilder options()
    {
        return CqlSessionFactory.options(TIMEOUT)
            .withDuration(DefaultDriverOption.CONNECTION_INIT_QUERY_TIMEOUT, TIMEOUT)
            .withDuration(DefaultDriverOption.RECONNECTION_MAX_DELAY, Duration.ofSeconds(1))
            .withBoolean(DefaultDriverOption.METADATA_SCHEMA_ENABLED, false)
            .withString(DefaultDriverOption.PROTOCOL_VERSION, "V4");
    }
}
