package io.lockstep.deploy.instance;

import io.lockstep.deploy.process.CommandFailure;

import java.security.SecureRandom;
import java.util.Base64;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Properties;

/**
 * Settings that are chosen at set-up and persist across restarts. Immutable.
 *
 * @param profile the nodes' durability on power loss.
 * @param chainId 63-bit seed of the event hash chain.
 * @param kafkaClusterId with which the brokers' storage is formatted.
 * @param marketSeed random seed of the market simulator; empty if there is no simulator.
 * @param stores number of servers per store.
 * @param isLowLatency whether the nodes spend processor time on latency.
 */
public record InstanceSettings(
    PortLayout ports, Profile profile, long chainId, String kafkaClusterId, OptionalLong marketSeed,
    StoreLayout stores, boolean isLowLatency)
{
    private static final String MARKET_SEED = "market.seed";
    private static final String LOW_LATENCY = "low.latency";
    private static final int MAX_PORT = 65_535;

    /** The nodes' fsync policy. */
    public enum Profile
    {
        /** Fsync before acknowledging: survives a power cut of all nodes. */
        DURABLE("durable"),
        /** No fsync: survives process crashes, but not a power cut of all nodes. */
        FAST("fast");

        private final String word;

        Profile(final String word)
        {
            this.word = word;
        }

        @Override
        public String toString()
        {
            return word;
        }
    }

    /** Settings for a new instance, with a random chain id and Kafka cluster id. */
    public static InstanceSettings create(final PortLayout ports, final Profile profile)
    {
        final SecureRandom random = new SecureRandom();
        final byte[] clusterId = new byte[16];
        do
        {
            random.nextBytes(clusterId);
        }
        // Kafka's storage tool would parse a leading dash as an option.
        while (encode(clusterId).startsWith("-"));
        final long chainId = Math.max(1, random.nextLong() & Long.MAX_VALUE);
        return new InstanceSettings(ports, profile, chainId, encode(clusterId), OptionalLong.empty(),
            StoreLayout.SINGLE, false);
    }

    public InstanceSettings withMarket(final long seed)
    {
        return new InstanceSettings(ports, profile, chainId, kafkaClusterId, OptionalLong.of(seed), stores,
            isLowLatency);
    }

    public InstanceSettings withStores(final StoreLayout layout)
    {
        return new InstanceSettings(ports, profile, chainId, kafkaClusterId, marketSeed, layout, isLowLatency);
    }

    public InstanceSettings withLowLatency(final boolean isOn)
    {
        return new InstanceSettings(ports, profile, chainId, kafkaClusterId, marketSeed, stores, isOn);
    }

    /** The address of a store's server. If the nodes have a subnet, a single server listens there. */
    public String storeHost(final int replica)
    {
        return ports.subnet().isEmpty() ? StoreLayout.host(replica) : ports.clientHost();
    }

    /** @throws CommandFailure if a port is out of range or assigned to two processes. */
    public void requireUsablePorts()
    {
        final Map<Integer, String> owners = new HashMap<>();
        ports.byProcess().forEach((name, own) ->
        {
            if (!Instance.STANDBY.equals(name) && !Instance.FEEDS.contains(name) &&
                (!Instance.MARKET.equals(name) || marketSeed.isPresent()))
            {
                own.forEach((port) -> requireUsable(port, name, owners.put(port, name)));
            }
        });
    }

    private static void requireUsable(final int port, final String name, final String other)
    {
        if (port < 1 || port > MAX_PORT)
        {
            throw new CommandFailure("port " + port + " of " + name + " must be from 1 to " + MAX_PORT);
        }
        if (null != other)
        {
            throw new CommandFailure("port " + port + " is assigned to both " + other + " and " + name +
                "; choose other ports, or use --free-ports");
        }
    }

    private static String encode(final byte[] clusterId)
    {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(clusterId);
    }

    void writeTo(final Properties properties)
    {
        ports.writeTo(properties);
        stores.writeTo(properties);
        properties.setProperty("profile", profile.toString());
        properties.setProperty("chain.id", Long.toString(chainId));
        properties.setProperty("kafka.cluster.id", kafkaClusterId);
        if (isLowLatency)
        {
            properties.setProperty(LOW_LATENCY, "true");
        }
        marketSeed.ifPresent((seed) -> properties.setProperty(MARKET_SEED, Long.toString(seed)));
    }

    static InstanceSettings readFrom(final Properties properties)
    {
        final String marketSeed = properties.getProperty(MARKET_SEED);
        return new InstanceSettings(
            PortLayout.readFrom(properties),
            Profile.valueOf(properties.getProperty("profile", "missing").toUpperCase(Locale.ROOT)),
            Long.parseLong(properties.getProperty("chain.id", "missing")),
            properties.getProperty("kafka.cluster.id", ""),
            null == marketSeed ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(marketSeed)),
            StoreLayout.readFrom(properties), Boolean.parseBoolean(properties.getProperty(LOW_LATENCY)));
    }
}
