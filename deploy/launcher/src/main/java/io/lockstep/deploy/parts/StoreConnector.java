package io.lockstep.deploy.parts;

import com.datastax.oss.driver.api.core.AllNodesFailedException;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.auth.AuthenticationException;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceSettings;
import io.lockstep.deploy.instance.OwnStores;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.settings.Endpoint;
import io.lockstep.settings.Rule;
import io.lockstep.settings.Setting;
import io.lockstep.settings.SettingValues;
import io.lockstep.settings.Settings;
import io.lockstep.settings.SettingsException;
import io.lockstep.settings.StoreCredentials;

import java.util.HashMap;
import javax.net.ssl.SSLException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Connects the launcher's own clients to an exchange's stores, whether embedded or the user's. Immutable. */
public final class StoreConnector
{
    /** The keys with which a client reaches a store. */
    private static final String CLIENT_KEYS =
        "(cql|kafka)\\.(contact|bootstrap|datacenter|key\\.file|sasl\\.mechanism|tls(\\.(ca|certificate|key)\\.file)?)";
    private static final Pattern AUTH_OUTAGE = Pattern.compile("Unable to perform|Cannot achieve consistency");
    private static final Settings KEYS = new Settings();
    private static final Setting<List<Endpoint>> CONTACT =
        KEYS.add("cql.contact", Rule.endpoints(), "127.0.0.1:9042", "");
    private static final Setting<String> DATACENTER = KEYS.add("cql.datacenter", Rule.name(), "datacenter1", "");
    private static final StoreCredentials.Keys CQL_ACCESS = new StoreCredentials.Keys(KEYS, "cql");
    private static final Setting<List<Endpoint>> BOOTSTRAP =
        KEYS.add("kafka.bootstrap", Rule.endpoints(), "127.0.0.1:9093", "");
    private static final Setting<String> MECHANISM = KEYS.add("kafka.sasl.mechanism", Rule.name(), "scram_sha_512", "");
    private static final StoreCredentials.Keys KAFKA_ACCESS = new StoreCredentials.Keys(KEYS, "kafka");

    private final OwnStores own;
    private final String statusCommand;
    private final SettingValues values;
    private final StoreCredentials cqlAccess;
    private final StoreCredentials kafkaAccess;

    /** @throws CommandFailure if a setting is invalid, or names a file that cannot be read. */
    public StoreConnector(final Instance instance)
    {
        this(settingsOf(instance), instance.command("status"), "--stores: ");
    }

    /**
     * @param bridge a bridge's settings.
     * @throws CommandFailure if a setting is invalid, or names a file that cannot be read.
     */
    public StoreConnector(final Map<String, String> bridge, final String statusCommand)
    {
        this(bridge, statusCommand, "");
    }

    private StoreConnector(final Map<String, String> bridge, final String statusCommand, final String origin)
    {
        own = new OwnStores(bridge);
        this.statusCommand = statusCommand;
        final Properties properties = new Properties();
        properties.putAll(bridge);
        properties.keySet().removeIf((key) -> !key.toString().matches(CLIENT_KEYS));
        try
        {
            values = KEYS.of(properties);
            cqlAccess = CQL_ACCESS.of(values);
            kafkaAccess = KAFKA_ACCESS.of(values);
        }
        catch (final SettingsException ex)
        {
            throw new CommandFailure(origin + ex.getMessage(), ex);
        }
    }

    private static Map<String, String> settingsOf(final Instance instance)
    {
        final InstanceSettings settings = instance.settings();
        final Map<String, String> bridge = new HashMap<>(OwnStores.of(instance).settings());
        bridge.putIfAbsent(CONTACT.name(), settings.storeHost(1) + ":" + settings.ports().cql());
        bridge.putIfAbsent(BOOTSTRAP.name(), settings.storeHost(1) + ":" + settings.ports().kafka());
        return bridge;
    }

    /** Whether the gateway has this key of the bridge too. */
    static boolean isGatewayKey(final String key)
    {
        return key.startsWith("cql.") && key.matches(CLIENT_KEYS) || "cql.keyspace".equals(key);
    }

    List<Endpoint> servers(final String store)
    {
        return values.get(Instance.KAFKA.equals(store) ? BOOTSTRAP : CONTACT);
    }

    /** A store's servers as {@code host:port,host:port}. */
    public String address(final String store)
    {
        return servers(store).stream().map(Endpoint::toString).collect(Collectors.joining(","));
    }

    /**
     * The caller closes the session.
     *
     * @throws CommandFailure if no server responds, or if one rejects the credentials or the TLS handshake.
     */
    public CqlSession openCql()
    {
        try
        {
            return CqlSessions.open(values.get(CONTACT), values.get(DATACENTER), cqlAccess);
        }
        catch (final AllNodesFailedException ex)
        {
            throw cqlFailure(ex);
        }
    }

    /** Tells a store that rejects this client from one that is down. */
    public CommandFailure cqlFailure(final AllNodesFailedException failure)
    {
        final String at = " at " + address(Instance.CASSANDRA);
        for (final Throwable error : failure.getAllErrors().values().stream().flatMap(List::stream).toList())
        {
            for (Throwable cause = error; null != cause; cause = cause.getCause())
            {
                if (cause instanceof AuthenticationException)
                {
                    return new CommandFailure("the CQL store" + at + " rejects the login: " + cause.getMessage() +
                        (AUTH_OUTAGE.matcher(cause.getMessage()).find() ? "; the replicas of its roles are down" :
                        "; correct the user and password in cql.key.file"), failure);
                }
                if (cause instanceof SSLException)
                {
                    return new CommandFailure("the TLS handshake with the CQL store" + at + " failed: " +
                        cause.getMessage() + "; if it is up, check the cql.tls keys", failure);
                }
            }
        }
        return new CommandFailure("no CQL store responds" + at + "; is it running? " + statusCommand, failure);
    }

    public String keyspace()
    {
        return own.keyspace();
    }

    /** The address and the security settings for any Kafka client, in a map that the caller may add to. */
    public Map<String, Object> kafkaSettings()
    {
        final Map<String, Object> settings =
            kafkaAccess.kafkaSettings(values.get(MECHANISM).toUpperCase(Locale.ROOT).replace('_', '-'));
        settings.put("bootstrap.servers", address(Instance.KAFKA));
        return settings;
    }

    /** The name of one of the instance's topics on the brokers. */
    public String topic(final String name)
    {
        return own.topicPrefix() + name;
    }
}
