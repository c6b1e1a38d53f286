package io.lockstep.node.standby;

import io.aeron.CommonContext;
import io.lockstep.net.UdpSettings;
import io.lockstep.node.NodeConfiguration.Member;
import io.lockstep.node.NodeConfiguration;
import io.lockstep.node.security.ChallengeResponse;
import io.lockstep.node.security.Principals;
import io.lockstep.preflight.ProcessPlan;
import io.lockstep.service.session.Role;
import io.lockstep.settings.ChangedDefault;
import io.lockstep.settings.Endpoint;
import io.lockstep.settings.Rule;
import io.lockstep.settings.Setting;
import io.lockstep.settings.SettingValues;
import io.lockstep.settings.Settings;
import io.lockstep.settings.SettingsException;
import org.slf4j.LoggerFactory;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The validated configuration of a standby.
 *
 * @param nodes the cluster that it follows, by node id.
 * @param self its own host and base port.
 * @param fencePrincipal the principal that closes the old cluster.
 * @param fencesPayouts whether a new standby sets the payout fence.
 * @param defersHistory whether a first copy is complete without the events that precede its snapshot.
 */
public record StandbyConfiguration(
    List<Member> nodes,
    Member self,
    Path dataDir,
    String aeronDirectoryName,
    Path principalsFile,
    String fencePrincipal,
    boolean fencesPayouts,
    boolean defersHistory,
    String httpHost,
    int httpPort,
    UdpSettings udp)
{
    /** All configuration keys of a standby. */
    static final Settings KEYS = new Settings();

    private static final int MAX_PORT = 65_535;
    private static final int HTTP_OFFSET = 6;
    private static final int MAX_BASE_PORT = MAX_PORT - HTTP_OFFSET;

    static
    {
        KEYS.addDefaults();
    }

    private static final Setting<List<Endpoint>> MEMBERS = KEYS.addRequired("cluster.members", Rule.endpoints(),
        "host and base port of each node of the cluster to follow, as in the nodes' own configuration");
    private static final Setting<String> HOST =
        KEYS.addRequired("standby.host", Rule.host(), "address of this machine that the nodes can reach");
    private static final Setting<Long> PORT = KEYS.add("standby.port", Rule.number(1, MAX_BASE_PORT, ""), "20300",
        "base port; the standby uses UDP ports +1 and +3, and reply.ports");
    private static final UdpSettings.Keys UDP = new UdpSettings.Keys(KEYS);
    private static final Setting<Path> DATA_DIR =
        KEYS.addRequired("data.dir", Rule.path(), "directory for the copy of the log, the snapshots and the events");
    private static final Setting<Path> PRINCIPALS_FILE =
        KEYS.addRequired("principals.file", Rule.path(), "a copy of the nodes' principals file; owner-readable only");
    private static final Setting<String> FENCE_PRINCIPAL = KEYS.add("fence.principal", Rule.name(), "admin",
        "a principal with the role ADMIN, as which a promoted standby closes the old cluster");
    private static final Setting<Boolean> FENCE_PAYOUTS = KEYS.add(ChangedDefault.PAYOUT_FENCE, Rule.flag(),
        "whether a standby with an empty data.dir sets the payout fence once its copy is complete");
    private static final Setting<Boolean> BACKGROUND_SEED = KEYS.add(ChangedDefault.BACKGROUND_SEED, Rule.flag(),
        "whether a standby with an empty data.dir follows from a snapshot on, and fetches older events afterwards");
    private static final Setting<Path> AERON_DIR = KEYS.addOptional("aeron.dir", Rule.path(),
        "named after the base port", "directory of the standby's media driver, in shared memory");
    private static final Setting<String> HTTP_HOST = KEYS.addOptional(
        "http.host", Rule.host(), "127.0.0.1", "bind address of /livez, /readyz, /status and /metrics");
    private static final Setting<Long> HTTP_PORT = KEYS.addOptional("http.port", Rule.number(0, MAX_PORT, ""),
        "base port + " + HTTP_OFFSET, "port of /livez, /readyz, /status and /metrics; 0 for an ephemeral port");

    /**
     * Reads a Java properties file.
     *
     * @throws SettingsException if a key is unknown, missing or invalid.
     */
    public static StandbyConfiguration read(final Path file)
    {
        return of(KEYS.read(file));
    }

    /** @throws SettingsException if a key is unknown, missing or invalid. */
    public static StandbyConfiguration of(final Properties properties)
    {
        return of(KEYS.of(properties));
    }

    private static StandbyConfiguration of(final SettingValues values)
    {
        values.warnings().forEach(LoggerFactory.getLogger(StandbyConfiguration.class)::warn);
        final int port = values.getInt(PORT);
        final StandbyConfiguration configuration = new StandbyConfiguration(
            values.get(MEMBERS).stream().map((node) -> new Member(node.host(), node.port())).toList(),
            new Member(values.get(HOST), port),
            values.get(DATA_DIR).toAbsolutePath(),
            Objects.toString(values.get(AERON_DIR), CommonContext.getAeronDirectoryName() + "-lockstep-" + port),
            values.get(PRINCIPALS_FILE).toAbsolutePath(),
            values.get(FENCE_PRINCIPAL),
            values.get(FENCE_PAYOUTS),
            values.get(BACKGROUND_SEED),
            Objects.toString(values.get(HTTP_HOST), "127.0.0.1"),
            null == values.get(HTTP_PORT) ? port + HTTP_OFFSET : values.getInt(HTTP_PORT),
            UDP.of(values));
        // Validate the member settings and the fence principal now. Both would otherwise fail later, the principal not
        // before a promotion.
        configuration.asMember(configuration.dataDir);
        if (null == configuration.fenceCredentials())
        {
            throw values.error(FENCE_PRINCIPAL, "must name a principal with the role ADMIN in " +
                configuration.principalsFile + ", not " + configuration.fencePrincipal);
        }
        return configuration;
    }

    ProcessPlan plan()
    {
        return new ProcessPlan(
            ProcessPlan.Role.STANDBY, HOST.name(), self.host(),
            nodes.stream().map((node) -> ProcessPlan.Node.ofMember(node.host(), node.basePort(), true)).toList(),
            asMember(dataDir).udp(), Path.of(aeronDirectoryName),
            List.of(Principals.keyFile(principalsFile),
            new ProcessPlan.KeyFile(FENCE_PRINCIPAL.name(), principalsFile, (file) -> fenceCredentials())), List.of());
    }

    ChallengeResponse fenceCredentials()
    {
        return Principals.read(principalsFile).credentials(fencePrincipal, Role.ADMIN);
    }

    /** Configures the standby as an extra member that keeps its data in this folder. */
    NodeConfiguration asMember(final Path folder)
    {
        final Properties properties = new Properties();
        properties.setProperty("node.id", Integer.toString(nodes.size()));
        properties.setProperty("cluster.members", Stream.concat(nodes.stream(), Stream.of(self))
            .map((member) -> member.host() + ":" + member.basePort()).collect(Collectors.joining(",")));
        properties.setProperty("data.dir", folder.toString());
        properties.setProperty("aeron.dir", aeronDirectoryName);
        properties.setProperty("principals.file", principalsFile.toString());
        properties.setProperty("http.port", Integer.toString(httpPort));
        properties.setProperty(UdpSettings.REPLY_PORTS, udp.replyPorts().toString());
        properties.setProperty(UdpSettings.DATAGRAM_BYTES, Integer.toString(udp.datagramBytes()));
        properties.setProperty(UdpSettings.PAUSE_LIMIT, Long.toString(udp.pauseLimitMs()));
        return NodeConfiguration.of(properties);
    }
}
