package io.lockstep.deploy.instance;

import io.lockstep.util.UncheckedIo;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

/** The accounts on stores that require authentication. Each uses one password for both stores. */
public enum StoreUser
{
    /** Creates the other users and grants their permissions. */
    SUPERUSER,
    /** Authenticates the brokers to each other and to the controllers. */
    BROKER,
    /** Injects faults into Kafka: moves partition leadership and blocks a follower's replication. */
    OPERATOR,
    /** The settlement bridge and the verifier. */
    BRIDGE,
    /** The gateway, which reads history from the CQL store. */
    GATEWAY;

    public String login()
    {
        return "lockstep_" + name().toLowerCase(Locale.ROOT);
    }

    /** The file with one line {@code user:password}. */
    public Path keyFile(final Instance instance)
    {
        return instance.clusterKeyFile("store-" + name().toLowerCase(Locale.ROOT));
    }

    public String password(final Instance instance)
    {
        return UncheckedIo.get(() -> Files.readString(keyFile(instance)).strip().substring(login().length() + 1));
    }
}
