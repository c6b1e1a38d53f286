package io.lockstep.deploy.parts;

import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.StoreLayout;
import java.util.ArrayList;
import java.util.List;

/** The extra settings of a secured or replicated Cassandra, relative to the single node of {@code up}. Stateless. */
final class CassandraRingSettings
{
    /** A coordinator thread blocks until a slow replica responds, so replicated nodes need spare threads. */
    static final int THREADS = 8;
    static final String SECURITY = "authenticator: PasswordAuthenticator\nauthorizer: CassandraAuthorizer\n";

    private CassandraRingSettings()
    {
    }

    /** JVM options that override those of the single node. */
    static List<String> options(final StoreLayout stores)
    {
        final List<String> options = new ArrayList<>();
        if (stores.isSecured())
        {
            // Secured nodes run for minutes under light load, so tune for start-up time.
            options.addAll(List.of("-XX:TieredStopAtLevel=1", "-Xms256m", "-Xmn128m",
                "-Dcassandra.auth_bcrypt_gensalt_log2_rounds=4"));
        }
        if (stores.isReplicated(Instance.CASSANDRA))
        {
            options.addAll(List.of(
                // With one replica of system_auth, all logins would fail while that node is down.
                "-Dcassandra.system_auth.default_rf=" + stores.cqlNodes(),
                // Cassandra also uses this delay as the interval at which it retries creating the superuser until a
                // quorum is up.
                "-Dcassandra.superuser_setup_delay_ms=1000",
                "-Dcassandra.ring_delay_ms=2000",
                "-Dcassandra.shutdown_announce_in_ms=200"));
        }
        return options;
    }

    static String renderYaml(final StoreLayout stores, final int node)
    {
        final StringBuilder yaml = new StringBuilder();
        if (stores.isSecured())
        {
            yaml.append(SECURITY);
        }
        if (stores.isReplicated(Instance.CASSANDRA))
        {
            // Fixed tokens let all nodes start at once.
            final long token = Long.MIN_VALUE + 1 + Long.divideUnsigned(-1, stores.cqlNodes()) * (node - 1);
            yaml.append("initial_token: \"").append(token).append("\"\n");
        }
        return yaml.toString();
    }
}
