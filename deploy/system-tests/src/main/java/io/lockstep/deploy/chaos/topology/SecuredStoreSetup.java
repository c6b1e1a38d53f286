package io.lockstep.deploy.chaos.topology;

import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceSettings;
import io.lockstep.deploy.instance.StoreUser;
import io.lockstep.deploy.parts.LocalExchange;
import io.lockstep.deploy.process.Progress;
import java.util.TreeSet;

/** Bootstraps stores that require authentication. This is the only use of the superuser. Stateless. */
public final class SecuredStoreSetup
{
    private SecuredStoreSetup()
    {
    }

    /** Starts the empty stores, creates their users, and configures the credentials of bridge, verifier and gateway. */
    public static void start(final Instance instance, final LocalExchange exchange, final Progress progress)
    {
        final InstanceSettings settings = instance.settings();
        exchange.up(new TreeSet<>(settings.stores().processes()));
        KafkaPermissions.grant(instance);
        CqlPermissions.grant(instance);
        final String contact = settings.stores().addresses(Instance.CASSANDRA, settings.ports().cql());
        exchange.writeSettings(Instance.BRIDGE, """
            kafka.bootstrap=%1$s
            kafka.replication=%2$d
            kafka.key.file=%3$s
            cql.contact=%4$s
            cql.keyspace.replication=%5$s
            cql.key.file=%3$s
            cql.sync.ms=1000
            """.formatted(KafkaPermissions.bootstrap(settings), settings.stores().brokers(),
            StoreUser.BRIDGE.keyFile(instance), contact, CqlPermissions.replication(instance)));
        exchange.writeSettings(Instance.GATEWAY, """
            cql.contact=%s
            cql.key.file=%s
            """.formatted(contact, StoreUser.GATEWAY.keyFile(instance)));
        progress.say("brokers: " + settings.stores().brokers() + ", CQL nodes: " + settings.stores().cqlNodes() +
            "; users are set up, and the bridge starts on empty stores");
    }
}
