package io.lockstep.deploy.hosts;

import io.lockstep.deploy.process.CommandFailure;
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

    /** With another id or directory, a node would vote twice or forget what it has acknowledged. */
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
        if (!at(wanted.get("data.dir")).equals(at(dataDir)))
        {
            throw new CommandFailure("data.dir: this node's data is in " + dataDir + ", but the bundle names " +
                wanted.get("data.dir") + "; move the data, or add: --set node.data.dir=" + dataDir);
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
