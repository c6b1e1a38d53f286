package io.lockstep.deploy.hosts;

import io.lockstep.deploy.hosts.Bundle.Access;
import io.lockstep.deploy.hosts.Bundle.Content;
import io.lockstep.deploy.instance.DirectoryTree;
import io.lockstep.restore.CreationMarker;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Installs a bundle, and brings the host's services in line with it. It records the digest of everything with which a
 * service was started, and restarts a service only if that differs. So it also completes an interrupted run. Not
 * thread-safe.
 */
public final class HostJoiner
{
    static final String UNITS = "/usr/lib/systemd/system/";
    static final String FIREWALL_UNIT = "lockstep-firewall.service";

    private static final String HOME = "/usr/share/lockstep/";
    private static final String STATE = HostFiles.ETC + "joined.properties";
    /** The key in {@link #STATE} of the secrets that were installed. The other keys are units. */
    private static final String SECRETS = "secrets";
    private static final String SYSTEMCTL = "systemctl";

    private final HostSystem system;
    private final Bundle bundle;
    private final Consumer<String> out;
    private final FileInstaller installer;
    private final Map<String, String> state;
    private boolean hasChanged;

    /** @param out gets a line for each change. */
    public HostJoiner(final HostSystem system, final Bundle bundle, final Consumer<String> out)
    {
        this.system = system;
        this.bundle = bundle;
        this.out = out;
        this.installer = new FileInstaller(system);
        this.state = HostFiles.properties(at(STATE));
    }

    /** Installs the files, and starts the firewall, the tunnel and the timers. */
    public void install()
    {
        new JoinGuard(system, bundle).check();
        stopFormerRoles();
        bundle.files().forEach(this::installFile);
        removeFormerSecrets();
        final boolean isLoaded = system.run("nft", "list", "table", "inet", Firewall.TABLE).isSuccess();
        if (!isLoaded)
        {
            state.remove(FIREWALL_UNIT);
        }
        // A reload leaves no moment without rules, and keeps the tunnel's sessions.
        converge(FIREWALL_UNIT, "reload", List.of(at(HostFiles.FIREWALL)));
        final List<Integer> closed = OtherListeners.closedBy(bundle.cluster(), system);
        if (!closed.isEmpty())
        {
            out.accept("warning: other programs use the UDP ports " + closed + ", which now take only replies; if " +
                "one is a server's, add it to lockstep cluster init with --spare-udp");
        }
        if (bundle.files().containsKey(HostFiles.TUNNEL))
        {
            final String ownAddress = bundle.cluster().clusterAddress(bundle.host());
            converge(WireGuard.UNIT, system.hasAddress(ownAddress) ? "reload" : "restart",
                List.of(at(HostFiles.TUNNEL)));
        }
        new UpkeepInstaller(system, bundle).installDropIns(this::report);
    }

    /** Starts the host's processes, and does not wait until they are ready. Returns those that it has (re)started. */
    public List<Role> start()
    {
        if (bundle.properties(HostFiles.IDENTITY).containsKey(HostFiles.CREATES_CLUSTER) &&
            !state.containsKey(Role.NODE.unit()))
        {
            markNewDataFolder();
        }
        final List<Role> started = new ArrayList<>();
        for (final Role role : bundle.roles())
        {
            if (converge(role.unit(), "restart", inputsOf(role)))
            {
                started.add(role);
            }
        }
        scheduleJobs();
        return started;
    }

    /**
     * Starts the timers, but only once the processes run. A site that waits for a promotion must not touch the other
     * site's backups.
     */
    private void scheduleJobs()
    {
        new UpkeepInstaller(system, bundle).timers().forEach((timer) -> converge(timer, "restart", List.of()));
    }

    /**
     * Marks the data folder as allowed to create the cluster. This happens only before the first start on this host, so
     * that a later bundle does not mistake a lost disk for a new one.
     */
    private void markNewDataFolder()
    {
        final String dataDir = bundle.properties(Role.NODE.settingsFile()).get(Role.NODE.dataKey);
        system.require(HostDeployment.asService(
            List.of("install", "-D", "-m", "600", "/dev/null", dataDir + "/" + CreationMarker.FILE))
            .toArray(String[]::new));
    }

    boolean isRunning(final Role role)
    {
        return system.run(SYSTEMCTL, "is-active", role.unit()).isSuccess();
    }

    boolean hasFailed(final Role role)
    {
        return system.run(SYSTEMCTL, "is-failed", role.unit()).isSuccess();
    }

    /** Whether {@link #install} and {@link #start} would restart a running process. */
    boolean wouldRestart(final Role role)
    {
        final Map<Path, String> pending = new HashMap<>();
        bundle.files().forEach((path, content) -> pending.put(at(path), content.text()));
        return isRunning(role) && !Digest.of(inputsOf(role), pending).equals(state.get(role.unit()));
    }

    public boolean hasChanged()
    {
        return hasChanged;
    }

    private void stopFormerRoles()
    {
        final List<String> units = new ArrayList<>();
        Bundle.rolesOf(HostFiles.properties(at(HostFiles.IDENTITY))).stream()
            .filter((role) -> !bundle.roles().contains(role)).forEach((role) -> units.add(role.unit()));
        if (state.containsKey(WireGuard.UNIT) && !bundle.files().containsKey(HostFiles.TUNNEL))
        {
            units.add(WireGuard.UNIT);
        }
        // A timer that the operator has enabled is not in the state, and stays.
        final List<String> timers = new UpkeepInstaller(system, bundle).timers();
        Stream.of(UpkeepInstaller.BACKUP_TIMER, UpkeepInstaller.VERIFY_TIMER)
            .filter((timer) -> state.containsKey(timer) && !timers.contains(timer)).forEach(units::add);
        for (final String unit : units)
        {
            system.require(SYSTEMCTL, "disable", "--now", unit);
            state.remove(unit);
            report("stopped " + unit + ", which this host no longer runs");
        }
    }

    private void installFile(final String path, final Content content)
    {
        if (HostFiles.API_KEYS.equals(path) && Files.exists(at(path)))
        {
            // Update only the sealing keys. The gateway merges the other lines from api.keys.source.file.
            updateSealingKeys(SealingKeys.in(content.text()));
            return;
        }
        keepHandWritten(path, content);
        if (installer.install(path, content))
        {
            report("wrote " + path);
        }
    }

    private void updateSealingKeys(final List<String> ofBundle)
    {
        // Do not follow symbolic links: this runs as root, and the service user can write to this folder.
        final String text = HostFiles.read(at(HostFiles.API_KEYS), LinkOption.NOFOLLOW_LINKS);
        final List<String> ofHost = SealingKeys.in(text);
        final List<String> merged = SealingKeys.merge(ofHost, ofBundle);
        if (!merged.equals(ofHost))
        {
            // Saved first, so that a repetition of an interrupted run still restarts the gateway.
            state.remove(Role.GATEWAY.unit());
            saveState();
            installer.install(HostFiles.API_KEYS, new Content(Access.SERVICE, SealingKeys.replace(text, merged)));
            report("changed " + SealingKeys.KEY + " in " + HostFiles.API_KEYS);
        }
        if (!merged.equals(ofBundle))
        {
            out.accept("warning: " + SealingKeys.KEY + " in " + HostFiles.API_KEYS + " has an entry that the bundle " +
                "lacks, so a new gateway or site may open no API key; add it to keys/api-keys.properties of " +
                "lockstep cluster init, or delete it here if it is retired");
        }
    }

    /** The first join replaces what an operator may have written, so it keeps a copy and names the differences. */
    private void keepHandWritten(final String path, final Content content)
    {
        final Role role = bundle.roles().stream().filter((it) -> it.settingsFile().equals(path)).findAny().orElse(null);
        if (!Files.exists(at(path)) || state.containsKey(SECRETS) || Files.exists(at(path + ".before-join")))
        {
            return;
        }
        final String text = HostFiles.read(at(path));
        final String data = null == role ? null : HostFiles.parse(text).get(role.dataKey);
        final boolean wasInUse = null == role ? Access.PUBLIC != content.access() :
            null != data && Files.exists(at(data));
        if (wasInUse && !text.equals(content.text()))
        {
            installer.install(path + ".before-join", new Content(Access.ROOT, text));
            final TreeSet<String> lost = new TreeSet<>(HostFiles.parse(text).keySet());
            lost.removeAll(HostFiles.parse(content.text()).keySet());
            report("kept the old file as " + path + ".before-join" +
                (lost.isEmpty() || !path.endsWith(".properties") ? "" : "; the bundle does not set " + lost) +
                (null == role ? "" : changedValues(HostFiles.parse(text), HostFiles.parse(content.text()))));
        }
    }

    /** Only for a role's settings, whose secrets are in other files. */
    private static String changedValues(final Map<String, String> before, final Map<String, String> after)
    {
        final String changes = before.keySet().stream()
            .filter((key) -> after.containsKey(key) && !after.get(key).equals(before.get(key)))
            .map((key) -> key + " from " + before.get(key) + " to " + after.get(key)).collect(Collectors.joining(", "));
        return changes.isEmpty() ? "" : "; it changes " + changes;
    }

    private void removeFormerSecrets()
    {
        if (!bundle.roles().contains(Role.GATEWAY) && Files.exists(at(HostFiles.API_KEYS)))
        {
            out.accept("warning: " + HostFiles.API_KEYS + " has secrets that this host no longer needs; delete it " +
                "once keys/api-keys.properties of lockstep cluster init has its " + SealingKeys.KEY);
        }
        Arrays.stream(state.getOrDefault(SECRETS, "").split(","))
            .filter((path) -> !path.isEmpty() && !bundle.files().containsKey(path))
            .filter((path) -> !bundle.filesExpectedOnHost().containsValue(path)).forEach((path) ->
            {
                DirectoryTree.delete(at(path));
                report("removed " + path + ", which this host no longer needs");
            });
        state.put(SECRETS, bundle.files().entrySet().stream()
            .filter((file) -> Access.PUBLIC != file.getValue().access() && !HostFiles.API_KEYS.equals(file.getKey()))
            .map(Map.Entry::getKey).collect(Collectors.joining(",")));
        saveState();
    }

    /** The files that a process reads only at its start. */
    private List<Path> inputsOf(final Role role)
    {
        final List<String> paths = new ArrayList<>(
            List.of(role.settingsFile(), UNITS + role.unit(), "/etc/default/lockstep", HOME + "bin/run"));
        bundle.properties(role.settingsFile()).forEach((key, path) ->
        {
            if (key.endsWith(".file") && path.startsWith("/etc/") && !ListenerCertificates.isReloaded(key))
            {
                paths.add(path);
            }
        });
        // Include the jars' content, because two builds of the package may have the same version and file times.
        HostFiles.read(at(HOME + "classpath/" + Path.of(role.module).getFileName())).lines()
            .forEach((jar) -> paths.add(HOME + jar));
        return paths.stream().map(this::at).toList();
    }

    /**
     * @param renewal the verb of systemctl that makes a running unit use changed inputs.
     * @return whether the unit was started or renewed.
     */
    private boolean converge(final String unit, final String renewal, final List<Path> inputs)
    {
        if (!system.run(SYSTEMCTL, "is-enabled", unit).isSuccess())
        {
            system.require(SYSTEMCTL, "enable", unit);
            hasChanged = true;
        }
        final String cure = FIREWALL_UNIT.equals(unit) ?
            "The firewall needs the package nftables, and in a container CAP_NET_ADMIN." : "";
        final String digest = Digest.of(inputs);
        final boolean isActive = system.run(SYSTEMCTL, "is-active", unit).isSuccess();
        final boolean isCurrent = digest.equals(state.get(unit));
        if (!isActive)
        {
            system.run(SYSTEMCTL, "reset-failed", unit);
            system.activate("restart", unit, cure);
            report("started " + unit);
        }
        else if (!isCurrent)
        {
            system.activate(renewal, unit, cure);
            report(renewal + "ed " + unit);
        }
        state.put(unit, digest);
        saveState();
        return !isActive || !isCurrent;
    }

    private void saveState()
    {
        installer.install(STATE,
            new Content(Access.ROOT, HostFiles.format("What lockstep cluster join has installed and started.", state)));
    }

    private void report(final String line)
    {
        hasChanged = true;
        out.accept(line);
    }

    private Path at(final String path)
    {
        return HostFiles.at(system.root(), path);
    }
}
