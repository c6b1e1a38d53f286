package io.lockstep.deploy.chaos.topology;

import io.lockstep.deploy.instance.FixCertificates;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.PortLayout;
import io.lockstep.deploy.parts.LocalExchange;
import io.lockstep.deploy.parts.probe.StatusPageClient;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.LauncherScript;
import io.lockstep.deploy.process.Progress;
import io.lockstep.deploy.process.WaitReporter;
import io.lockstep.util.UncheckedIo;

import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The product as installed: the .deb on Debian test hosts, its own systemd units, and the firewall of its bundles. It
 * runs only the manual's commands, and leaves failed processes to systemd. The stores run beside the clients.
 */
public final class InstalledTopology extends Topology
{
    private static final int MTU = 1_500;
    private static final int FEED_PORT = 20_007;
    private static final PortLayout NODE_PORTS = new PortLayout(0, 0, 0, 0, 0, 0, List.of(20_000, 20_000, 20_000))
        .inSubnet(TestNetwork.SUBNET);

    private final Instance instance;
    private final LocalExchange stores;
    private final Progress progress;
    private final Path deb;
    private final Path release;
    private final Path share;
    private final Instance exchangeDir;
    private final CommandRunner commands;
    private final TestNetwork network;
    private final Map<String, SystemdHost> hosts = new LinkedHashMap<>();
    private final Set<String> stopped = new HashSet<>();
    private SshAccess ssh;
    private ChangeRunner changes;
    /** Whether the release is installed without bundles, as 0.6.0 must be. */
    private boolean isByHand;

    /**
     * @param instance runs the stores, and holds the hosts' files.
     * @param release the package to install in place of {@code deb}, until {@link #upgrade}; null for none.
     */
    public InstalledTopology(
        final Instance instance, final LocalExchange stores, final Progress progress, final Path deb,
        final Path release)
    {
        this.instance = instance;
        this.stores = stores;
        this.progress = progress;
        this.deb = deb;
        this.release = release;
        isByHand = null != release;
        share = instance.dir().resolve("disks").resolve("share");
        exchangeDir = new Instance(share.resolve("exchange"));
        commands = new CommandRunner(instance.log("machines"));
        network = new TestNetwork(commands, InstalledProcess.HOSTS);
        InstalledProcess.HOSTS.forEach((name) -> hosts.put(name, new SystemdHost(instance, name, share)));
    }

    /** Gives every service this JVM option. Call it before the start. */
    public void addJavaOption(final String option)
    {
        hosts.values().forEach((host) -> host.addJavaOption(option));
    }

    /**
     * Gives the hosts sshd, and installs them with {@code cluster apply}. Call it before the start.
     *
     * @param hasBundles whether the release, if there is one, can be installed from its own bundles.
     */
    public void useSsh(final boolean hasBundles)
    {
        isByHand &= !hasBundles;
        ssh = new SshAccess(share.resolveSibling("ssh"), commands);
        changes = new ChangeRunner(this, exchangeDir, ssh, commands, progress);
        hosts.values().forEach(SystemdHost::addSshLayer);
    }

    /** Needs {@link #useSsh}. */
    public ChangeRunner changes()
    {
        return changes;
    }

    /** Returns the processes that may have restarted. */
    public List<String> upgradeAndRollBack(final Runnable awaitRecovery)
    {
        return changes.upgradeAndRollBack(release, deb, awaitRecovery);
    }

    @Override
    public void start(final Facility first)
    {
        network.create(MTU);
        final TestDisk trial = new TestDisk(commands, share.resolveSibling("trial.ext4"), () -> Path.of("/run/trial"));
        trial.format();
        trial.mount();
        trial.tryPowerCut();
        trial.unmount();
        commands.run("install", "-d", "-m", "755", share.toString());
        // The nodes of an earlier release redirect clients to the leader by host name. Only this mount namespace sees
        // the new file.
        commands.run("sh", "-ec", "{ cat /etc/hosts; echo \"$0\"; } > /run/hosts; mount --bind /run/hosts /etc/hosts",
            hostsFile(""));
        onEachHost((host) ->
        {
            host.create(hostsFile(host.name()));
            host.boot();
            Optional.ofNullable(ssh).ifPresent((access) -> access.open(host));
        });
        progress.say("booted " + String.join(", ", hosts.keySet()));
        stores.up(Set.copyOf(Instance.STORES));
        if (isByHand)
        {
            installRelease();
        }
        else
        {
            installBundles();
        }
        awaitReady(statusPages().keySet());
        if (isByHand)
        {
            ReleaseInstaller.runSmokeTest(host(Instance.GATEWAY));
        }
        else
        {
            smoke();
        }
        progress.say("the smoke test has passed: a trade is settled");
    }

    /**
     * If an earlier release is installed, its own launcher runs cluster init, so that the upgrade starts from the
     * description which that release stored.
     */
    private void installBundles()
    {
        Optional.ofNullable(changes).ifPresent(ChangeRunner::issueCertificates);
        String program = LauncherScript.program();
        if (null != release)
        {
            final Path unpacked = share.resolveSibling("release");
            commands.run("dpkg-deb", "-x", release.toString(), unpacked.toString());
            program = unpacked.resolve("usr/share/lockstep/bin/lockstep").toString();
        }
        describeCluster(program, null == release ? deb : release);
        Endpoints.addFollower(exchangeDir);
        Optional.ofNullable(changes).ifPresent(ChangeRunner::addClientsPrincipal);
        if (null != changes && null == release)
        {
            changes.apply("the install");
            return;
        }
        describeCluster(program, null == release ? deb : release);
        onEachHost(this::join);
        progress.say("installed with one command, and one bundle on each host");
    }

    /**
     * Debian's installer maps a host's own name to loopback. That line is left out for a release installed by hand,
     * which cannot run with it.
     */
    private String hostsFile(final String own)
    {
        return "127.0.0.1 localhost\n" + hosts.keySet().stream().map((name) ->
            (!isByHand && name.equals(own) ? "127.0.1.1" : network.address(name)) + " " + name + "\n")
            .collect(Collectors.joining());
    }

    private void describeCluster(final String program, final Path carried)
    {
        final List<String> arguments = new ArrayList<>(List.of(program, "cluster", "init",
            "--dir", exchangeDir.dir().toString(),
            "--kafka", storeAddress(instance.settings().ports().kafka()),
            "--cql", storeAddress(instance.settings().ports().cql()), "--replication", "1", "--fix",
            "--operator", TestNetwork.CLIENT + "/32", "--sbe-client", TestNetwork.CLIENT + "/32",
            "--package", carried.toString(), "--set", "bridge.operations.key.file=/etc/lockstep/cashier.key"));
        if (null == release)
        {
            // No archive and no backups, because the hosts share no storage that their services may write to.
            arguments.addAll(List.of("--defaults", "0.8", "--event-archive", "none", "--backup-to", "none"));
        }
        if (isByHand)
        {
            // The clients go on trusting the certificate that was installed by hand.
            Stream.of("certificate", "key").forEach((kind) -> arguments.addAll(
                List.of("--set", "gateway.fix.tls." + kind + ".file=" + ReleaseInstaller.FIX_IDENTITY)));
        }
        InstalledProcess.ALL.forEach((process) ->
            arguments.addAll(List.of("--" + process.role(), process.host() + "=" + network.address(process.host()))));
        commands.run(arguments);
    }

    private static String storeAddress(final int port)
    {
        return TestNetwork.CLIENT + ":" + port;
    }

    private void join(final SystemdHost host)
    {
        host.run("sh " + SystemdHost.SHARE + "/exchange/bundles/" + host.name() + ".bundle");
    }

    private void installRelease()
    {
        commands.run("install", "-m", "644", release.toString(), share.resolve("release.deb").toString());
        onEachHost(ReleaseInstaller::installPackage);
        ReleaseInstaller.createKeys(host(Instance.GATEWAY));
        final PortLayout ports = instance.settings().ports();
        final ReleaseInstaller installer =
            new ReleaseInstaller(network, storeAddress(ports.kafka()), storeAddress(ports.cql()));
        final String fixIdentity = SystemdHost.SHARE + "/" + share.relativize(FixCertificates.prepare(exchangeDir));
        onEachHost((host) -> installer.configureAndStart(host, fixIdentity));
        awaitReady(List.of(Instance.GATEWAY));
        ReleaseInstaller.sendGenesis(host(Instance.GATEWAY), chainId());
        progress.say("installed " + release.getFileName() + " by hand");
    }

    /**
     * A rolling upgrade, as the manual describes it: the followers, the leader, and then the other hosts. A host of
     * each role first gets the package alone, and so runs with the release's settings behind the release's firewall.
     *
     * @param awaitRecovery runs after each host.
     */
    public void upgrade(final Runnable awaitRecovery)
    {
        if (null == release)
        {
            throw new CommandFailure("the fault 'upgraded' needs --release");
        }
        describeCluster(LauncherScript.program(), deb);
        commands.run("install", "-m", "644", deb.toString(), share.resolve("new.deb").toString());
        final List<String> left = new ArrayList<>(hosts.keySet());
        while (!left.isEmpty())
        {
            final String leader = Instance.node(leader());
            final String next = left.size() > 1 && left.get(0).equals(leader) && left.get(1).startsWith(Instance.NODE) ?
                left.remove(1) : left.remove(0);
            if (left.size() == hosts.size() - 1 || Set.of("bridge", "edge", "standby").contains(next))
            {
                ReleaseInstaller.upgradePackage(hosts.get(next));
                awaitRecovery.run();
                progress.say(next + " runs the new package with the release's settings and firewall");
            }
            final List<Optional<ProcessHandle>> before = mainProcesses(next);
            join(hosts.get(next));
            ReleaseInstaller.removeFirewall(hosts.get(next));
            Await.require(Await.TIMEOUT_MS, () -> Collections.disjoint(before, mainProcesses(next)),
                () -> "the bundle of " + next + " left a process of the release running");
            awaitRecovery.run();
            progress.say(next + " is upgraded");
        }
        commands.lockstep("admin", "feature-level", "--dir", exchangeDir.dir().toString());
        progress.say("the feature level is raised");
    }

    private List<Optional<ProcessHandle>> mainProcesses(final String host)
    {
        return InstalledProcess.ALL.stream().filter((process) -> process.host().equals(host))
            .map((process) -> mainProcess(process.name())).toList();
    }

    /** Trades through the first gateway, and waits until the trade is settled. */
    void smoke()
    {
        commands.lockstep("smoke", "--dir", exchangeDir.dir().toString());
    }

    /** Runs a command of the installed {@code lockstep} on a process's host. It must succeed. */
    public void lockstep(final String process, final String arguments)
    {
        host(process).run("lockstep " + arguments);
    }

    void awaitReady(final Collection<String> processes)
    {
        final WaitReporter waiting = new WaitReporter(progress::say);
        for (final String process : processes)
        {
            Await.require(Await.TIMEOUT_MS, () ->
            {
                final StatusPageClient.Answer answer = StatusPageClient.get(statusPages().get(process), "/readyz");
                waiting.on(() -> process + ": " + answer.body().strip());
                return HttpURLConnection.HTTP_OK == answer.code();
            }, () -> process + " is not ready; see " + instance.log(host(process).name()));
        }
    }

    void onEachHost(final Consumer<SystemdHost> action)
    {
        try
        {
            CompletableFuture.allOf(hosts.values().stream().map((host) ->
                CompletableFuture.runAsync(() -> action.accept(host), (task) -> new Thread(task, host.name()).start()))
                .toArray(CompletableFuture<?>[]::new)).join();
        }
        catch (final CompletionException ex)
        {
            throw new CommandFailure(ex.getCause().getMessage(), ex);
        }
    }

    Path exchangeDir()
    {
        return exchangeDir.dir();
    }

    SystemdHost host(final String process)
    {
        return hosts.get(InstalledProcess.named(process).host());
    }

    private Optional<ProcessHandle> mainProcess(final String process)
    {
        return host(process).mainProcess(InstalledProcess.named(process).unit());
    }

    @Override
    public List<String> logTail(final String process, final int maxLines)
    {
        return host(process).output(process + "-exit",
            "journalctl -o cat --no-pager -n " + maxLines + " -u " + InstalledProcess.named(process).unit());
    }

    @Override
    public Endpoints endpoints()
    {
        return new Endpoints(instance, NODE_PORTS, exchangeDir, chainId(),
            InstalledProcess.withRole(Instance.GATEWAY).stream()
                .map((gateway) -> new Endpoints.Gateway(network.address(gateway.host()), PortLayout.defaults(), 1))
                .toList(),
            exchangeDir.fixCertificate(),
            InstalledProcess.withRole(Instance.FEED).stream()
                .map((feed) -> network.address(feed.host()) + ":" + FEED_PORT).collect(Collectors.joining(",")),
            storeAddress(instance.settings().ports().kafka()));
    }

    private long chainId()
    {
        final String file = isByHand ? "instance.properties" : "cluster.properties";
        return Long.parseLong(UncheckedIo.properties(exchangeDir.dir().resolve(file)).getProperty("chain.id"));
    }

    @Override
    public String reasonLacking(final Facility facility)
    {
        return Facility.CLOCKS == facility || Facility.LONG_LEADER_TIMEOUT == facility ?
            "needs nodes that do not run as installed" : "";
    }

    @Override
    public boolean prepare(final Facility facility)
    {
        return false;
    }

    @Override
    public Map<String, URI> statusPages()
    {
        final Map<String, URI> pages = new LinkedHashMap<>();
        InstalledProcess.ALL.forEach(
            (process) -> pages.put(process.name(), page(network.address(process.host()), process.statusPort())));
        return pages;
    }

    @Override
    URI bridgePage()
    {
        return statusPages().get(Instance.BRIDGE);
    }

    @Override
    public Optional<Long> pid(final String process)
    {
        return mainProcess(process).map(ProcessHandle::pid);
    }

    @Override
    public void kill(final String process)
    {
        mainProcess(process).ifPresent((main) ->
        {
            main.destroyForcibly();
            Await.until(Await.TIMEOUT_MS, () -> !main.isAlive());
        });
    }

    @Override
    public void halt(final String process)
    {
        kill(process);
        stopped.add(process);
        host(process).run("systemctl stop " + InstalledProcess.named(process).unit());
    }

    @Override
    public void stop(final String process)
    {
        stopped.add(process);
        host(process).run("systemctl stop --no-block " + InstalledProcess.named(process).unit());
    }

    @Override
    public void start(final String process)
    {
        if (stopped.remove(process))
        {
            host(process).run("systemctl start --no-block " + InstalledProcess.named(process).unit());
        }
    }

    @Override
    public void signal(final String signal, final String process)
    {
        commands.run("kill", signal, Long.toString(
            mainProcess(process).orElseThrow(() -> new CommandFailure(process + " has exited")).pid()));
    }

    @Override
    public TestNetwork network()
    {
        return network;
    }

    @Override
    public TestDisk disk(final int node)
    {
        return host(Instance.node(node)).disk();
    }

    @Override
    public Path dataDir(final int node)
    {
        return host(Instance.node(node)).file(SystemdHost.STATE_DIR + "/node");
    }

    @Override
    void endMachine(final int node)
    {
        host(Instance.node(node)).kill();
        // The network namespace outlives the host, and the firewall must come back by itself.
        network.nft(Instance.node(node), "flush ruleset");
        disk(node).awaitDetached();
    }

    @Override
    void startMachine(final int node)
    {
        host(Instance.node(node)).boot();
    }

    /** The sockets that listen on a port which the host's firewall does not restrict, so that no table lists it. */
    public List<String> unlistedSockets()
    {
        final List<String> unlisted = new ArrayList<>();
        for (final SystemdHost host : hosts.values())
        {
            final List<String> rules = host.output("firewall", "nft list ruleset");
            host.output("sockets", "ss -H -lntu 'sport != :22'").stream()
                .filter((socket) -> !isRestricted(socket, rules))
                .forEach((socket) -> unlisted.add(host.name() + ": " + socket));
        }
        return unlisted;
    }

    /** @param socket a line of ss(8). */
    static boolean isRestricted(final String socket, final List<String> rules)
    {
        final String[] columns = socket.split("\\s+");
        final int port = Integer.parseInt(columns[4].substring(columns[4].lastIndexOf(':') + 1));
        final Pattern drop = Pattern.compile("\\s*" + columns[0] + " dport (\\d+)(?:-(\\d+))? counter .*drop");
        return columns[4].startsWith("127.") || rules.stream().map(drop::matcher).filter(Matcher::matches)
            .anyMatch((rule) -> Integer.parseInt(rule.group(1)) <= port &&
            port <= Integer.parseInt(rule.group(null == rule.group(2) ? 1 : 2)));
    }

    @Override
    public List<String> verify()
    {
        return host(Instance.BRIDGE).output("verify",
            "runuser -u lockstep /usr/share/lockstep/bin/run verify /etc/lockstep/bridge.properties");
    }

    /** Keeps each host's journal as its log. */
    @Override
    public void close()
    {
        try
        {
            hosts.values().stream().filter(SystemdHost::isUp)
                .forEach((host) -> host.output(host.name(), "journalctl -o short-precise --no-pager -u 'lockstep-*'"));
        }
        finally
        {
            hosts.values().forEach(SystemdHost::kill);
        }
    }
}
