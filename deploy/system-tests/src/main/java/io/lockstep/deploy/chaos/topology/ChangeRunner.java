package io.lockstep.deploy.chaos.topology;

import io.lockstep.deploy.instance.Credentials;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.SecretFile;
import io.lockstep.deploy.instance.ServerIdentity;
import io.lockstep.deploy.parts.TextFile;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.LauncherScript;
import io.lockstep.deploy.process.Progress;
import io.lockstep.restore.DurableFiles;
import io.lockstep.tools.ApiKey;
import io.lockstep.tools.ClientTls;
import io.lockstep.util.UncheckedIo;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocket;

/**
 * Changes the installed cluster as the manual says: an edit, and then {@code cluster apply} over ssh. A change returns
 * the processes that may have restarted. Not thread-safe.
 */
public final class ChangeRunner
{
    /** Names the clients' principal and API keys. They would otherwise share secrets that a rotation ends. */
    static final String CLIENTS = "clients";

    private static final List<String> NODES = Topology.NODES.stream().map(Instance::node).toList();
    private static final List<String> GATEWAYS = List.of(Instance.gateway(1), Instance.gateway(2));
    private static final List<String> STAFF = List.of("ADMIN", "CASHIER");
    private static final String ANY_STAFF_ROUTE = "/api/v1/admin/identity";
    private static final long RELOAD_TIMEOUT_MS = 60_000;
    private static final String DONE = "hosts are current";

    private final InstalledTopology topology;
    private final Instance exchange;
    private final SshAccess ssh;
    private final CommandRunner commands;
    private final Progress progress;
    private int serial;

    ChangeRunner(
        final InstalledTopology topology, final Instance exchange, final SshAccess ssh, final CommandRunner commands,
        final Progress progress)
    {
        this.topology = topology;
        this.exchange = exchange;
        this.ssh = ssh;
        this.commands = commands;
        this.progress = progress;
    }

    /** The clients trust the issuers of two certificates, and the gateways begin with the first. */
    void issueCertificates()
    {
        TextFile.write(exchange.fixCertificate(), installCertificate(1) + installCertificate(0));
    }

    /** Returns its issuer's certificate. */
    private String installCertificate(final int number)
    {
        try
        {
            final Path keys = exchange.principalsFile().getParent();
            final ServerIdentity identity = ServerIdentity.readOrIssue(keys.resolve("fix/" + number + ".p12"),
                GATEWAYS.stream().map((name) -> topology.network().address(topology.host(name).name())).toList());
            final byte[] pem = identity.serverPem().getBytes(StandardCharsets.US_ASCII);
            DurableFiles.writeSecret(keys.resolve("fix-certificate.pem"), pem);
            DurableFiles.writeSecret(keys.resolve("fix-key.pem"), pem);
            return identity.caPem();
        }
        catch (final IOException | GeneralSecurityException ex)
        {
            throw new CommandFailure("cannot issue a certificate: " + ex.getMessage(), ex);
        }
    }

    void addClientsPrincipal()
    {
        final byte[] bytes = new byte[32];
        new SecureRandom().nextBytes(bytes);
        final String secret = Base64.getEncoder().encodeToString(bytes);
        SecretFile.create(exchange.clusterKeyFile(CLIENTS), CLIENTS + ":" + secret + "\n");
        UncheckedIo.run(() -> Files.writeString(exchange.principalsFile(),
            "principal.%1$s.roles=GATEWAY,CASHIER,ADMIN\nprincipal.%1$s.secret=%2$s\n".formatted(CLIENTS, secret),
            StandardOpenOption.APPEND));
        for (final String permission : STAFF)
        {
            final ApiKey key = new Credentials().newApiKey();
            key.write(exchange.apiKeyFile(CLIENTS + "-" + permission));
            UncheckedIo.run(() -> Files.writeString(exchange.apiKeysFile(),
                "key.%1$s.secret=%2$s\nkey.%1$s.account=0\nkey.%1$s.permissions=%3$s\n"
                    .formatted(key.name(), key.secret(), permission), StandardOpenOption.APPEND));
        }
    }

    /**
     * Afterwards no host has a principal's old secret. The exception is the gateway's, because SBE keys were issued
     * with it.
     */
    public List<String> rotateSecrets()
    {
        final List<String> old = Stream.of("node", "bridge", "feed", "standby", "admin", "cashier")
            .map((id) -> UncheckedIo.properties(exchange.principalsFile()).getProperty("principal." + id + ".secret"))
            .toList();
        final List<ApiKey> oldKeys = STAFF.stream().map(exchange::apiKeyFile).map(ApiKey::read).toList();
        commands.lockstep("cluster", "rotate", "--dir", exchange.dir().toString());
        final List<String> lines = apply("all secrets");
        require("all three rounds have run", 3 == lines.stream().filter((it) -> it.contains(DONE)).count());
        topology.onEachHost((host) -> host.run("! grep -rlF -e " + String.join(" -e ", old) + " /etc/lockstep"));
        topology.endpoints().gateways().forEach((gateway) -> oldKeys.forEach((key) ->
            require("an old API key is unknown at " + gateway.http(),
                "401 -2015".equals(gateway.client().signed(key, "GET", ANY_STAFF_ROUTE).rejection()))));
        topology.smoke();
        return List.copyOf(topology.statusPages().keySet());
    }

    /** An edit of the description restarts every node. A second run finds nothing to do. */
    public List<String> changeSetting()
    {
        final String line = "snapshot.interval.minutes=" + (61 + serial++);
        UncheckedIo.run(() -> Files.writeString(description(), Files.readString(description())
            .replaceAll("set.node.snapshot.interval.*\n", "") + "set.node." + line + "\n"));
        final List<Optional<Long>> before = NODES.stream().map(topology::pid).toList();
        requireLine(apply("a changed setting"), "set.node.snapshot.interval.minutes: ");
        for (final String node : NODES)
        {
            topology.host(node).run("grep -x " + line + " /etc/lockstep/node.properties");
            require(node + " has restarted", !before.contains(topology.pid(node)));
        }
        requireLine(apply("a repetition"), "0 ran their bundles");
        return NODES;
    }

    /** A network is admitted with one option. No process restarts. */
    public List<String> admitCustomer()
    {
        final String address = TestNetwork.SUBNET + (200 + serial++);
        commands.lockstep("cluster", "init", "--dir", exchange.dir().toString(), "--sbe-client", address);
        apply("a new customer");
        NODES.forEach((node) -> topology.host(node).run("nft list table inet lockstep | grep -F " + address));
        return List.of();
    }

    /** No process restarts. */
    public List<String> renewCertificate()
    {
        final Path issuer = exchange.fixCertificate().resolveSibling("renewed.pem");
        TextFile.write(issuer, installCertificate(1));
        apply("a renewed certificate");
        topology.endpoints().gateways().forEach((gateway) -> require("the gateway serves the new certificate",
            Await.until(RELOAD_TIMEOUT_MS, () -> serves(gateway.fixOrderEntry(), issuer))));
        return List.of();
    }

    private static boolean serves(final InetSocketAddress port, final Path issuer)
    {
        try (SSLSocket socket = (SSLSocket)ClientTls.trusting(issuer).getSocketFactory()
            .createSocket(port.getAddress(), port.getPort()))
        {
            socket.startHandshake();
            return true;
        }
        catch (final IOException ex)
        {
            return false;
        }
    }

    /** With a follower down, neither {@code cluster apply} nor a bundle by hand restarts another node. */
    public List<String> changeWithNodeDown()
    {
        final String leader = Instance.node(topology.leader());
        final String follower = Instance.node((topology.leader() + 1) % NODES.size());
        final String before = UncheckedIo.get(() -> Files.readString(description()));
        topology.halt(follower);
        UncheckedIo.run(() ->
            Files.writeString(description(), "set.node.warm.up.ms=1234\n", StandardOpenOption.APPEND));
        requireLine(output(), "no host was changed, because a restart could end the quorum");
        requireLine(topology.host(leader).output("by-hand", "sh " + SystemdHost.SHARE + "/exchange/bundles/" + leader +
            ".bundle"), "which would end the quorum");
        NODES.forEach((node) -> topology.host(node).run("! grep warm.up.ms=1234 /etc/lockstep/*.properties"));
        progress.say("with " + follower + " down, cluster apply and the bundle of " + leader + " were rejected");
        TextFile.write(description(), before);
        topology.start(follower);
        return List.of(follower);
    }

    /** Upgrades, rolls back, upgrades again, and raises the feature level, after which no rollback is possible. */
    List<String> upgradeAndRollBack(final Path release, final Path deb, final Runnable awaitRecovery)
    {
        for (final Path next : List.of(deb, release, deb))
        {
            apply(next.getFileName().toString(), "--package", next.toString());
            final String version =
                commands.output("version", List.of("dpkg-deb", "-f", next.toString(), "Version")).get(0);
            topology.onEachHost((host) -> host.run("lockstep --version | grep -F " + version));
            awaitRecovery.run();
            topology.smoke();
        }
        commands.lockstep("admin", "feature-level", "--dir", exchange.dir().toString());
        awaitRecovery.run();
        requireLine(output("--package", release.toString()), "A level cannot be lowered");
        progress.say("the feature level is raised, and the way back is rejected");
        return List.copyOf(topology.statusPages().keySet());
    }

    List<String> apply(final String what, final String... options)
    {
        final long beginMs = progress.elapsedMs();
        final List<String> lines = output(options);
        requireLine(lines, DONE);
        progress.say(String.format(Locale.ROOT, "cluster apply for %s took %.0f s: %s",
            what, (progress.elapsedMs() - beginMs) / 1e3, lines.getLast()));
        return lines;
    }

    private List<String> output(final String... options)
    {
        final List<String> command = new ArrayList<>(List.of(
            LauncherScript.program(), "cluster", "apply", "--dir", exchange.dir().toString(), "--ssh", ssh.command()));
        command.addAll(List.of(options));
        return commands.output("apply-" + serial++, command, TimeUnit.HOURS.toMillis(1));
    }

    private Path description()
    {
        return exchange.dir().resolve(Instance.CLUSTER_FILE);
    }

    private static void requireLine(final List<String> lines, final String text)
    {
        require("the output has \"" + text + "\":\n" + String.join("\n", lines),
            lines.stream().anyMatch((line) -> line.contains(text)));
    }

    private static void require(final String what, final boolean holds)
    {
        if (!holds)
        {
            throw new CommandFailure("FAIL it is not true that " + what);
        }
    }
}
