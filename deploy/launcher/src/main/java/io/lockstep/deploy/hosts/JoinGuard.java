package io.lockstep.deploy.hosts;

import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.settings.Endpoint;
import io.lockstep.settings.Rule;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Rejects a bundle that does not fit the host or its data, before anything is changed. */
final class JoinGuard
{
    private final HostSystem system;
    private final Bundle bundle;

    JoinGuard(final HostSystem system, final Bundle bundle)
    {
        this.system = system;
        this.bundle = bundle;
    }

    void check()
    {
        if (!Files.exists(at(HostJoiner.UNITS + HostJoiner.FIREWALL_UNIT)))
        {
            throw new CommandFailure("this release's package is not installed on this host; install it with: " +
                "apt install ./lockstep_VERSION_all.deb");
        }
        requireProgram("nft", "nftables");
        if (bundle.files().containsKey(HostFiles.TUNNEL))
        {
            requireProgram("wg", "wireguard-tools");
        }
        final String address = bundle.cluster().address(bundle.host());
        if (!system.hasAddress(address))
        {
            throw new CommandFailure("this is the bundle of " + bundle.host() + " at " + address + ", but this " +
                "host does not have that address; use its own bundle, or correct it with lockstep cluster init");
        }
        requireSameChain();
        if (bundle.roles().contains(Role.NODE))
        {
            requireSameNode();
        }
        bundle.roles().forEach(this::requireSameDataPath);
        bundle.filesExpectedOnHost().forEach((key, path) ->
        {
            if (!Files.exists(at(path)))
            {
                throw new CommandFailure(key + ": neither the bundle nor this host has " + path + "; put it on " +
                    "this host, or into the folder keys and run lockstep cluster init again");
            }
        });
    }

    private void requireProgram(final String program, final String debianPackage)
    {
        if (!system.run(program, "--version").isSuccess())
        {
            throw new CommandFailure("cannot run " + program + "; install it with: apt install " + debianPackage);
        }
    }

    private void requireSameChain()
    {
        final List<String> data = new ArrayList<>();
        for (final Role role : Role.values())
        {
            final List<String> paths = new ArrayList<>();
            paths.add(HostFiles.properties(at(role.settingsFile())).get(role.dataKey));
            paths.add(bundle.roles().contains(role) ? bundle.properties(role.settingsFile()).get(role.dataKey) : null);
            paths.stream().filter(Objects::nonNull).distinct().filter(this::hasData).forEach(data::add);
        }
        final String chain = bundle.cluster().get(ClusterDescription.CHAIN_ID);
        final String installed = HostFiles.properties(at(HostFiles.DESCRIPTION)).get(ClusterDescription.CHAIN_ID);
        // A host that was installed by hand has no description, but its keys tell to which exchange it belongs.
        if (!data.isEmpty() && !(null == installed ? sharesKey() : installed.equals(chain)))
        {
            throw new CommandFailure("this host has data of another exchange (" +
                (null == installed ? "its keys differ" : "chain " + installed + ", not " + chain) + "); make the " +
                "bundle with that exchange's --dir, or stop its services and move away: " + String.join(" ", data));
        }
    }

    private boolean sharesKey()
    {
        final String secret = "principal.node.secret";
        return bundle.files().entrySet().stream()
            .filter((file) -> Bundle.Access.SERVICE == file.getValue().access() && Files.exists(at(file.getKey())))
            .anyMatch((file) -> HostFiles.PRINCIPALS.equals(file.getKey()) ?
                Objects.equals(bundle.properties(file.getKey()).get(secret),
                    HostFiles.properties(at(file.getKey())).get(secret)) :
                file.getValue().text().strip().equals(HostFiles.read(at(file.getKey())).strip()));
    }

    /** With a different node id or member list, a node could vote twice, or count a false quorum. */
    private void requireSameNode()
    {
        final Map<String, String> installed = HostFiles.properties(at(Role.NODE.settingsFile()));
        final Map<String, String> wanted = bundle.properties(Role.NODE.settingsFile());
        final String dataDir = installed.get("data.dir");
        if (null == dataDir || !hasData(dataDir))
        {
            return;
        }
        if (!wanted.get("node.id").equals(installed.get("node.id")))
        {
            throw new CommandFailure("node.id: " + dataDir + " has the data of node " + installed.get("node.id") +
                ", but the bundle is for node " + wanted.get("node.id") + "; give --node in the order of the ids");
        }
        final List<Integer> ports = basePorts(installed);
        if (!ports.isEmpty() && !ports.equals(basePorts(wanted)))
        {
            throw new CommandFailure("cluster.members: this node's cluster has " + ports.size() + " members with " +
                "the base ports " + ports + ", but the bundle has " + basePorts(wanted) + "; keep managing this " +
                "cluster by hand, or restore a backup onto empty hosts");
        }
    }

    private static List<Integer> basePorts(final Map<String, String> settings)
    {
        final List<Endpoint> members = Rule.endpoints().parse(settings.getOrDefault("cluster.members", ""));
        return null == members ? List.of() : members.stream().map(Endpoint::port).toList();
    }

    /** With another path, a process would start empty, and forget what it has acknowledged. */
    private void requireSameDataPath(final Role role)
    {
        final String installed = HostFiles.properties(at(role.settingsFile())).get(role.dataKey);
        final String wanted = bundle.properties(role.settingsFile()).get(role.dataKey);
        if (null != installed && hasData(installed) && !at(wanted).equals(at(installed)))
        {
            throw new CommandFailure(role.dataKey + ": this " + role.word() + "'s data is in " + installed +
                ", but the bundle names " + wanted + "; move the data, or add: --set " + role.word() + "." +
                role.dataKey + "=" + installed);
        }
    }

    private boolean hasData(final String path)
    {
        final String[] names = at(path).toFile().list((folder, name) -> !"lost+found".equals(name));
        return null == names ? Files.exists(at(path)) : names.length > 0;
    }

    private Path at(final String path)
    {
        return HostFiles.at(system.root(), path);
    }
}
