package io.lockstep.deploy.hosts;

import io.lockstep.deploy.instance.Credentials;
import io.lockstep.deploy.instance.DirectoryTree;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.SecretFile;
import io.lockstep.deploy.instance.SetUpDefaults;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.UsageFailure;
import io.lockstep.restore.CreationMarker;
import io.lockstep.restore.DurableFiles;
import io.lockstep.settings.Defaults;
import io.lockstep.settings.Rule;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The operator's directory of a cluster: its description, all its keys, and the bundles. Not thread-safe. */
public final class ClusterDirectory
{
    private final Instance instance;
    private final SiteRecord site;
    private final Consumer<String> out;
    private final Consumer<String> changes;

    /** A description with its bundles, by host and nodes first. The package may be null. */
    record Rendering(ClusterDescription cluster, Map<String, Bundle> bundles, DebianPackage deb)
    {
    }

    /** @param out gets the lines for the operator. */
    public ClusterDirectory(final Path dir, final Consumer<String> out)
    {
        this(dir, out, out);
    }

    /** @param changes gets, in place of {@code out}, what has changed since the bundles were last written. */
    ClusterDirectory(final Path dir, final Consumer<String> out, final Consumer<String> changes)
    {
        this.changes = changes;
        // The keys have the names and places of a local instance's, which "keys --create" also writes.
        this.instance = new Instance(dir);
        this.site = new SiteRecord(instance.dir());
        this.out = out;
    }

    public Path bundle(final String host)
    {
        return instance.dir().resolve("bundles").resolve(host + ".bundle");
    }

    /**
     * Merges options into the stored description, and writes the bundles.
     *
     * @param removals each {@code KEY}, or {@code KEY=ITEM} for one item of a list.
     */
    public ClusterDescription change(final DescriptionBuilder options, final List<String> removals)
    {
        if (!Files.isRegularFile(file()))
        {
            DescriptionMerger.requireWhole(options.given(), instance.dir() + " has no " + ClusterDescription.FILE);
            DescriptionMerger.requireDestinations(options.given());
            if (!removals.isEmpty())
            {
                throw new UsageFailure("--remove: " + instance.dir() + " has no " + ClusterDescription.FILE);
            }
            return init(options);
        }
        return init(DescriptionReader.check(
            file(), new DescriptionMerger(stored().values(), options.given()).merge(removals, out)));
    }

    /** Replaces the whole description. It keeps the keys and the chain id that the directory has. */
    public ClusterDescription init(final DescriptionBuilder options)
    {
        return describe(options, false, true).cluster();
    }

    /**
     * Checks the stored description, and completes it.
     *
     * @param deb null to keep the package.
     */
    ClusterDescription read(final Path deb)
    {
        return storedOptions(deb).build(stored().get(ClusterDescription.CHAIN_ID), stored());
    }

    /** Makes the bundles of the stored description. */
    Rendering render(final Path deb, final boolean isWritten)
    {
        return describe(storedOptions(deb), false, isWritten);
    }

    private DescriptionBuilder storedOptions(final Path deb)
    {
        return DescriptionReader.check(file(), stored().values()).debianPackage(deb);
    }

    private Rendering describe(final DescriptionBuilder options, final boolean isReplacement, final boolean isWritten)
    {
        if (Files.isRegularFile(instance.dir()))
        {
            throw new UsageFailure("--dir: must be a directory, but " + instance.dir() + " is a file");
        }
        final ClusterDescription stored = Files.exists(file()) ? stored() : new ClusterDescription(Map.of());
        final ClusterDescription rendered = stored.values().isEmpty() ? stored : rendered().orElse(stored);
        final ClusterDescription previous = withHostsOf(rendered, stored);
        final boolean isNewExchange =
            previous.values().isEmpty() && !instance.exists() && !Files.exists(instance.principalsFile());
        options.adopted(previous.values().isEmpty() ? !isNewExchange : previous.isAdopted());
        if (!isNewExchange)
        {
            options.carryOverDefaults(rendered.values().isEmpty() ? adoptDefaults(options) : rendered, out);
        }
        final ClusterDescription cluster = options.build(chainId(previous), previous);
        site.requireAtMostOneNewNode(cluster);
        for (final Role role : Role.values())
        {
            checkOverrides(cluster, stored, role);
        }
        warnAboutLoopbackStores(cluster);
        UpkeepInstaller.warnings(cluster).forEach(out);
        if (!rendered.values().isEmpty())
        {
            KeyChanges.between(rendered.values(), cluster.values()).forEach(changes);
        }
        if (isReplacement)
        {
            // Stop offering the genesis: the exchange has already run, and a gateway on the new host may not know that.
            site.withdrawGenesis();
        }
        createKeys(cluster);
        if (isNewExchange)
        {
            site.offerGenesis(cluster);
        }
        final DebianPackage deb = cluster.debianPackage().map(DebianPackage::of).orElse(null);
        final Release release = null == deb ? Release.UNKNOWN : deb.release();
        warnAboutUnknownKeys(cluster, release);
        SecretRotator.requireReadable(instance.principalsFile(), release);
        final BundleAssembler assembler = new BundleAssembler(cluster, keys(), site.offersGenesis(cluster), release);
        final Map<String, Bundle> bundles = new LinkedHashMap<>();
        cluster.hosts().forEach((host) -> bundles.put(host, assembler.bundleOf(host)));
        bundles.values().stream().flatMap((bundle) -> bundle.filesExpectedOnHost().entrySet().stream()).distinct()
            .forEach((file) -> out.accept("warning: " + file.getKey() + ": no bundle carries " + file.getValue() +
                ", because it is not in " + keys() + "; put it there, unless the hosts have their own"));
        final Rendering rendering = new Rendering(cluster, bundles, deb);
        if (isWritten)
        {
            write(rendering, assembler, previous, stored);
        }
        return rendering;
    }

    private void write(
        final Rendering rendering, final BundleAssembler assembler, final ClusterDescription previous,
        final ClusterDescription stored)
    {
        final ClusterDescription cluster = rendering.cluster();
        final Map<String, Bundle> bundles = rendering.bundles();
        final DebianPackage deb = rendering.deb();
        assembler.writeFixTrust();
        // Fsync the keys, because this is still their only copy.
        DurableFiles.syncTree(keys());
        if (!cluster.values().equals(stored.values()))
        {
            // Rewrite the file only after a change, because rewriting drops the operator's comments.
            DurableFiles.write(file(), cluster.text());
        }
        site.saveNodes(cluster);

        bundles.forEach((host, bundle) ->
        {
            final String change = change(host, bundle, null == deb ? "" : deb.sum());
            bundle.write(bundle(host), deb);
            changes.accept(bundle(host) + ": " + cluster.address(host) + ", " +
                bundle.roles().stream().map(Role::word).collect(Collectors.joining("+")) + "; " + change);
        });
        writeGuestTunnels(cluster, assembler);
        for (final String host : previous.hosts())
        {
            // Report only hosts that have a bundle here. A host without one comes from another site's description, and
            // must keep running.
            if (!bundles.containsKey(host) && Files.exists(bundle(host)))
            {
                DirectoryTree.delete(bundle(host));
                out.accept(host + " has left the cluster. If it still runs, stop it there: apt remove lockstep");
            }
        }
        if (previous.values().isEmpty() && !site.offersGenesis(cluster))
        {
            out.accept("The keys were adopted, so no gateway starts a new exchange. If this one has never run, " +
                (cluster.defaults().needsCreationMarker() ?
                "create the file " + CreationMarker.FILE + " in each node's data.dir, and " : "") +
                "start it with: lockstep admin genesis " + cluster.get(ClusterDescription.CHAIN_ID));
        }
    }

    /**
     * Gives a node another host.
     *
     * @param replacement {@code NAME} or {@code NAME=IP}; null for a new machine with the same name and address.
     * @param deb null to keep the package.
     */
    public ClusterDescription replace(final String node, final String replacement, final Path deb)
    {
        final ClusterDescription cluster = read(deb);
        final String same = node + "=" + cluster.values().get(ClusterDescription.ADDRESS + node);
        return describe(DescriptionBuilder.replacing(cluster, node, Objects.toString(replacement, same)), true, true)
            .cluster();
    }

    private Path file()
    {
        return instance.dir().resolve(ClusterDescription.FILE);
    }

    private ClusterDescription stored()
    {
        if (!Files.isRegularFile(file()))
        {
            throw new UsageFailure("--dir: must be the directory of lockstep cluster init, but " + instance.dir() +
                " has no " + ClusterDescription.FILE);
        }
        return new ClusterDescription(DescriptionReader.values(file()));
    }

    /** The description from which the bundles were last written. The stored one may have been edited since. */
    private Optional<ClusterDescription> rendered()
    {
        final File[] bundles = bundle("any").getParent().toFile().listFiles((dir, name) -> name.endsWith(".bundle"));
        final Comparator<File> newestFirst = Comparator.comparingLong(File::lastModified).reversed();
        return Stream.ofNullable(bundles).flatMap(Stream::of).sorted(newestFirst).map(File::toPath)
            .flatMap(ClusterDirectory::descriptionIn).findFirst();
    }

    private static Stream<ClusterDescription> descriptionIn(final Path bundle)
    {
        try
        {
            return Stream.of(Bundle.read(bundle).cluster());
        }
        catch (final CommandFailure ex)
        {
            // A damaged bundle is written again.
            return Stream.empty();
        }
    }

    /**
     * Takes the hosts from the last rendered description, and requires its chain id. A manual edit of the file must not
     * hide which host had which role, or which exchange this is.
     */
    private ClusterDescription withHostsOf(final ClusterDescription rendered, final ClusterDescription stored)
    {
        final Map<String, String> values = stored.values();
        final String chain = rendered.values().get(ClusterDescription.CHAIN_ID);
        if (!Objects.equals(chain, values.get(ClusterDescription.CHAIN_ID)))
        {
            throw new UsageFailure(ClusterDescription.CHAIN_ID + ": must stay " + chain + ", not " +
                values.get(ClusterDescription.CHAIN_ID) + "; use another --dir for a new exchange (" + file() + ")");
        }
        values.keySet().removeIf((key) -> key.startsWith(ClusterDescription.HOSTS));
        rendered.values().forEach((key, value) ->
        {
            if (key.startsWith(ClusterDescription.HOSTS))
            {
                values.put(key, value);
            }
        });
        return new ClusterDescription(values);
    }

    /** Describes the defaults of adopted keys, and gives the options a release that {@code keys --create} has named. */
    private ClusterDescription adoptDefaults(final DescriptionBuilder options)
    {
        final Defaults release = instance.defaults().release();
        if (Defaults.IMPLIED == release)
        {
            return new ClusterDescription(Map.of(ClusterDescription.ADOPTED, "true"));
        }
        // Keys that got their release later have served processes with their own defaults, not with the instance's.
        final SetUpDefaults named = instance.hasData() || instance.defaults().kept().isEmpty() ?
            new SetUpDefaults(release, instance.defaults().kept(), false) : SetUpDefaults.ADOPTED.changedTo(release);
        if (release.toString().equals(options.given().getOrDefault(Defaults.KEY, release.toString())))
        {
            options.defaults(named);
        }
        return new ClusterDescription(named.toStored());
    }

    private Path keys()
    {
        return instance.principalsFile().getParent();
    }

    private String chainId(final ClusterDescription previous)
    {
        if (!previous.values().isEmpty())
        {
            return previous.get(ClusterDescription.CHAIN_ID);
        }
        return Long.toString(
            instance.exists() ? instance.settings().chainId() : new SecureRandom().nextLong(1, Long.MAX_VALUE));
    }

    private void checkOverrides(final ClusterDescription cluster, final ClusterDescription stored, final Role role)
    {
        final Map<String, String> overrides = cluster.overrides(role);
        if (overrides.isEmpty())
        {
            return;
        }
        final SettingErrorFormatter errors = new SettingErrorFormatter(role, overrides, stored.overrides(role), file());
        if (cluster.hosts(role).isEmpty())
        {
            errors.withoutHosts().forEach((warning) -> out.accept("warning: " + warning));
            return;
        }
        SettingsCheck.requireValid(role, RoleSettings.of(cluster, cluster.hosts(role).get(0), role), errors,
            () -> RoleSettings.requireReachable(cluster, role, errors));
    }

    /**
     * Warns of settings that the release does not know. They stay in the description, and take effect again after an
     * upgrade.
     */
    private void warnAboutUnknownKeys(final ClusterDescription cluster, final Release release)
    {
        for (final Role role : Role.values())
        {
            final Map<String, String> known = release.adapt(role, cluster.overrides(role));
            cluster.overrides(role).keySet().stream().filter((key) -> !known.containsKey(key)).forEach((key) ->
                out.accept("warning: release " + release.version() + " has no setting " + role.word() + "." + key +
                ", so the bundles leave it out"));
        }
    }

    /** Only a warning, because a store may run on the one host that uses it. No host's own address is loopback. */
    private void warnAboutLoopbackStores(final ClusterDescription cluster)
    {
        for (final String store : List.of(ClusterDescription.KAFKA, ClusterDescription.CQL))
        {
            Rule.endpoints().parse(cluster.get(store)).stream().filter((server) -> Addresses.isLoopback(server.host()))
                .forEach((server) -> out.accept("warning: --" + store + ": " + server + " is a loopback address, so " +
                    "each host looks for the store on itself; name an address that the hosts reach"));
        }
    }

    private void createKeys(final ClusterDescription cluster)
    {
        if (!Files.exists(instance.principalsFile()) && Files.exists(file()))
        {
            throw new CommandFailure(instance.principalsFile() + " is missing, and new keys would lock the hosts " +
                "out of each other; restore " + keys() + ", or use another --dir for a new exchange");
        }
        final Credentials credentials = new Credentials();
        credentials.createForProduction(instance, cluster.defaults().release());
        if (!cluster.hosts(Role.FEED).isEmpty() && Credentials.lacksFeed(instance))
        {
            credentials.addFeed(instance);
        }
        if (!cluster.hosts(Role.STANDBY).isEmpty())
        {
            credentials.addFenceIfMissing(instance);
        }
        if (HostFiles.properties(instance.principalsFile()).getOrDefault("principal.gateway.roles", "")
            .contains("BRIDGE"))
        {
            out.accept("warning: " + instance.principalsFile() + " gives the gateway the role BRIDGE, which it does " +
                "not need; delete it from principal.gateway.roles, and run this command again");
        }
        for (final Role role : List.of(Role.GATEWAY, Role.BRIDGE, Role.FEED))
        {
            if (!cluster.hosts(role).isEmpty() && !Files.exists(instance.clusterKeyFile(role.word())))
            {
                throw new CommandFailure(instance.clusterKeyFile(role.word()) + " is missing; copy it from a " +
                    role.word() + "'s " + HostFiles.ETC);
            }
        }
        final List<String> examples = Credentials.examplesIn(instance);
        if (!examples.isEmpty())
        {
            out.accept("warning: " + instance.principalsFile() + " has the example traders " +
                String.join(" and ", examples) + "; delete their lines and run this command again");
        }
    }

    /** What joining will do on a host that has the previous bundle. */
    private String change(final String host, final Bundle bundle, final String packageSum)
    {
        final Bundle before;
        final List<String> changed = new ArrayList<>();
        try
        {
            before = Bundle.read(bundle(host));
            if (!packageSum.isEmpty() && !packageSum.equals(BundleScript.packageSumIn(bundle(host))))
            {
                changed.add("package");
            }
        }
        catch (final CommandFailure | IOException ex)
        {
            return "new";
        }
        final TreeSet<String> paths = new TreeSet<>(bundle.files().keySet());
        paths.addAll(before.files().keySet());
        paths.stream().filter((path) -> !Objects.equals(before.files().get(path), bundle.files().get(path)))
            .forEach((path) -> changed.add(Path.of(path).getFileName().toString()));
        return changed.isEmpty() ? "unchanged" : "changed: " + String.join(", ", changed);
    }

    private void writeGuestTunnels(final ClusterDescription cluster, final BundleAssembler assembler)
    {
        final Path folder = instance.dir().resolve("tunnels");
        DirectoryTree.delete(folder);
        cluster.tunnels().forEach((peer, address) ->
        {
            if (!cluster.hosts().contains(peer))
            {
                final Path file = folder.resolve(peer + ".conf");
                SecretFile.create(file, assembler.tunnelOf(peer));
                out.accept(file + ": for wg-quick on " + peer + ", whose tunnel address is " + address);
            }
        });
    }
}
