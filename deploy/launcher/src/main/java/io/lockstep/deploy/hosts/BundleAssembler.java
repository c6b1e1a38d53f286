package io.lockstep.deploy.hosts;

import io.lockstep.deploy.hosts.Bundle.Access;
import io.lockstep.deploy.hosts.Bundle.Content;
import io.lockstep.deploy.instance.Credentials;
import io.lockstep.deploy.instance.ServerIdentity;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.restore.DurableFiles;
import io.lockstep.settings.ChangedDefault;
import io.lockstep.settings.Defaults;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Decides which settings and which secrets each host gets. Not thread-safe. */
final class BundleAssembler
{
    private static final String FEED_OVERLAP_KEY = HostFiles.ETC + "feed-overlap.key";
    private static final String GENERATED =
        "Written by lockstep cluster join, which replaces edits. Use: lockstep cluster init --set ";

    private final ClusterDescription cluster;
    private final Path keys;
    private final boolean offersGenesis;
    private final Release release;
    private final Map<String, ServerIdentity> fixIdentities = new TreeMap<>();

    /** @param release that of the package. Its processes must accept the settings. */
    BundleAssembler(
        final ClusterDescription cluster, final Path keys, final boolean offersGenesis, final Release release)
    {
        this.release = release;
        this.cluster = cluster;
        this.keys = keys;
        this.offersGenesis = offersGenesis;
    }

    Bundle bundleOf(final String host)
    {
        final SortedMap<String, Content> files = new TreeMap<>();
        final List<Role> roles = cluster.roles(host);
        final boolean createsCluster =
            offersGenesis && roles.contains(Role.NODE) && cluster.defaults().needsCreationMarker();
        files.put(HostFiles.IDENTITY, new Content(Access.PUBLIC,
            "name=" + host + "\nroles=" + roles.stream().map(Role::word).collect(Collectors.joining(",")) + "\n" +
            (createsCluster ? HostFiles.CREATES_CLUSTER + "=true\n" : "")));
        files.put(HostFiles.DESCRIPTION, new Content(Access.PUBLIC, cluster.text()));
        files.put(HostFiles.FIREWALL, new Content(Access.PUBLIC, Firewall.rules(cluster, host)));
        if (!cluster.tunnels().isEmpty())
        {
            files.put(HostFiles.TUNNEL, new Content(Access.ROOT, tunnelOf(host)));
        }
        // The node role is added first, so a standby on the same host shares the node's principals file.
        roles.forEach((role) -> addRole(files, host, role));
        if (roles.contains(Role.BRIDGE))
        {
            // The commands loss apply and open need the admin key after a restore, when nobody should have to search
            // for it.
            files.put(HostFiles.ADMIN_KEY, new Content(Access.ROOT, HostFiles.read(keys.resolve("admin.key"))));
        }
        return new Bundle(files);
    }

    String tunnelOf(final String peer)
    {
        return new WireGuard(cluster, keys).configuration(peer);
    }

    /** Writes the certificates that FIX clients must trust, if the bundles so far needed generated ones. */
    void writeFixTrust()
    {
        final StringBuilder trusted = new StringBuilder();
        try
        {
            for (final ServerIdentity identity : fixIdentities.values())
            {
                trusted.append(identity.caPem());
            }
        }
        catch (final GeneralSecurityException ex)
        {
            throw new IllegalStateException(ex);
        }
        if (!trusted.isEmpty())
        {
            DurableFiles.write(keys.resolve("fix").resolve("ca.pem"), trusted.toString());
        }
    }

    /** A process gets a key only if its settings name that file. */
    private void addRole(final Map<String, Content> files, final String host, final Role role)
    {
        final Map<String, String> settings = release.adapt(role, RoleSettings.of(cluster, host, role));
        if (Role.GATEWAY == role && offersGenesis)
        {
            settings.putIfAbsent("genesis.chain.id", cluster.get(ClusterDescription.CHAIN_ID));
        }
        if (Role.GATEWAY == role && settings.containsKey(Defaults.KEY))
        {
            // Set the execution id scheme explicitly. The gateway cannot infer it from a read model that was copied, or
            // saved by 0.7.0.
            settings.putIfAbsent(
                ChangedDefault.EXECUTION_IDS.key(), cluster.defaults().valueOf(ChangedDefault.EXECUTION_IDS));
        }
        final Map<String, String> secrets = new HashMap<>();
        if (Role.FEED == role)
        {
            addOverlapKey(settings, secrets);
        }
        settings.forEach((key, path) ->
        {
            final String name = path.substring(path.lastIndexOf('/') + 1);
            if (key.endsWith(".file") && path.equals(HostFiles.ETC + name) && Files.isRegularFile(keys.resolve(name)))
            {
                secrets.put(path, HostFiles.read(keys.resolve(name)));
            }
        });
        if (Role.STANDBY == role && secrets.containsKey(HostFiles.PRINCIPALS))
        {
            secrets.put(HostFiles.PRINCIPALS, standbyPrincipals(secrets.get(HostFiles.PRINCIPALS), settings));
        }
        if (settings.containsValue(HostFiles.API_KEYS))
        {
            final String all = HostFiles.read(keys.resolve("api-keys.properties"));
            final Map<String, String> sealing = HostFiles.parse(all);
            sealing.keySet().removeIf((key) -> !SealingKeys.KEY.equalsIgnoreCase(key));
            secrets.put(HostFiles.API_KEYS, Boolean.parseBoolean(settings.get("api.keys.import")) ? all :
                HostFiles.format("The first gateway imports the API keys.", sealing));
        }
        if (settings.containsValue(RoleSettings.FIX_CERTIFICATE) && !secrets.containsKey(RoleSettings.FIX_CERTIFICATE))
        {
            final String pem = fixPem(host);
            final int keyStart = pem.indexOf("-----BEGIN PRIVATE KEY");
            secrets.put(RoleSettings.FIX_CERTIFICATE, pem.substring(0, keyStart));
            secrets.put(RoleSettings.FIX_KEY, pem.substring(keyStart));
        }
        secrets.forEach((path, text) -> files.putIfAbsent(path, new Content(Access.SERVICE, text)));
        files.put(role.settingsFile(),
            new Content(Access.PUBLIC, HostFiles.format(GENERATED + role.word() + ".KEY=VALUE", settings)));
    }

    /**
     * Gives a feed the overlapping secret of a key rotation. The gateways sign their lookups with the feed's secret,
     * and during a rotation they may restart before or after the feed.
     */
    private void addOverlapKey(final Map<String, String> settings, final Map<String, String> secrets)
    {
        final String id = Role.FEED.word();
        final String overlap =
            HostFiles.properties(keys.resolve("principals.properties")).get("principal." + id + ".overlap");
        if (null != overlap && null == settings.putIfAbsent("lookup.overlap.key.file", FEED_OVERLAP_KEY))
        {
            secrets.put(FEED_OVERLAP_KEY, id + ":" + overlap + "\n");
        }
    }

    /** A standby accepts no client. It logs on as a node, and as the administrator that closes the old site. */
    private static String standbyPrincipals(final String all, final Map<String, String> settings)
    {
        final Map<String, String> principals = HostFiles.parse(all);
        settings.putIfAbsent("fence.principal",
            principals.containsKey("principal." + Credentials.FENCE + ".roles") ? Credentials.FENCE : "admin");
        final List<String> needed = List.of("principal.node", "principal." + settings.get("fence.principal"));
        principals.keySet().removeIf((key) -> !needed.contains(key.replaceFirst("\\.[^.]*$", "")));
        return HostFiles.format("The principals as which the standby logs on.", principals);
    }

    /** Each gateway has a certificate of its own, so that a new gateway changes no other. */
    private String fixPem(final String host)
    {
        final Path file = keys.resolve("fix").resolve(host + ".p12");
        try
        {
            final boolean isDnsName = host.matches("[A-Za-z][A-Za-z0-9.-]*");
            fixIdentities.put(host, ServerIdentity.readOrIssue(
                file, isDnsName ? List.of(host, cluster.address(host)) : List.of(cluster.address(host))));
            return fixIdentities.get(host).serverPem();
        }
        catch (final IOException | GeneralSecurityException ex)
        {
            throw new CommandFailure("cannot create the FIX certificate " + file + ": " + ex.getMessage(), ex);
        }
    }
}
