package io.lockstep.deploy.hosts;

import io.lockstep.deploy.process.UsageFailure;
import io.lockstep.settings.Defaults;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

import static io.lockstep.deploy.hosts.ClusterDescription.ADDRESS;
import static io.lockstep.deploy.hosts.ClusterDescription.ADMIT;
import static io.lockstep.deploy.hosts.ClusterDescription.HOSTS;
import static io.lockstep.deploy.hosts.ClusterDescription.PACKAGE;
import static io.lockstep.deploy.hosts.ClusterDescription.REPLICATION;
import static io.lockstep.deploy.hosts.ClusterDescription.WIREGUARD;
import static io.lockstep.deploy.hosts.DescriptionBuilder.DEFAULT_REPLICATION;
import static io.lockstep.deploy.hosts.DescriptionReader.items;

/**
 * Merges the options of {@code cluster init} into a stored description. An omitted key keeps its value. The exception
 * is a run with the form and the defaults of 0.7.0, where scripts remove a key by omitting it. Not thread-safe.
 */
final class DescriptionMerger
{
    private static final String NODES = HOSTS + Role.NODE.word();
    private static final List<String> FIRST_RUN_KEYS = List.of(NODES, HOSTS + Role.GATEWAY.word(),
        HOSTS + Role.BRIDGE.word(), ClusterDescription.KAFKA, ClusterDescription.CQL);
    /**
     * The keys that such a 0.7.0 run removes by omitting them. Settings and the tunnel are excluded, because losing
     * them would expose traffic or delete events.
     */
    private static final List<String> WITHDRAWN_BY_OMISSION =
        List.of(HOSTS, ADMIT, ClusterDescription.SPARED_UDP, ClusterDescription.FIX, PACKAGE);
    private static final String FIX_SETTINGS = ClusterDescription.SET + Role.GATEWAY.word() + ".fix.";

    private final SortedMap<String, String> values;
    private final Map<String, String> given;
    /** Whether the options describe a whole cluster, which is the only form that 0.7.0 takes. */
    private final boolean isWhole;

    /** @param given see {@link DescriptionBuilder#given}. */
    DescriptionMerger(final Map<String, String> stored, final Map<String, String> given)
    {
        this.values = new TreeMap<>(stored);
        this.given = given;
        this.isWhole = given.keySet().containsAll(FIRST_RUN_KEYS);
    }

    /** @param why says why these options are needed. */
    static void requireWhole(final Map<String, String> given, final String why)
    {
        final List<String> missing = FIRST_RUN_KEYS.stream().filter((key) -> !given.containsKey(key))
            .map((key) -> "--" + key.replace(HOSTS, "")).toList();
        if (!missing.isEmpty())
        {
            throw new UsageFailure(String.join(", ", missing) + ": required, because " + why);
        }
    }

    /**
     * With the defaults of 0.8 or later, a new exchange must name an event archive and a backup destination, or opt out
     * explicitly.
     */
    static void requireDestinations(final Map<String, String> given)
    {
        final List<String> missing = Stream.of(ClusterDescription.EVENT_ARCHIVE, ClusterDescription.BACKUP_TO)
            .filter((key) -> !given.containsKey(key)).map((key) -> "--" + key).toList();
        if (!missing.isEmpty() && new DescriptionMerger(Map.of(), given).hasDefaultsOf08())
        {
            throw new UsageFailure(String.join(", ", missing) + ": required with --defaults " +
                given.get(Defaults.KEY) + ". --event-archive names a folder that all hosts mount, and --backup-to a " +
                "mounted folder or s3://BUCKET/PREFIX. The value none does without, which is unsafe");
        }
    }

    /** @param removals each {@code KEY}, or {@code KEY=ITEM} for one item of a list. */
    SortedMap<String, String> merge(final List<String> removals, final Consumer<String> out)
    {
        final boolean isOtherSite = isWhole && Collections.disjoint(nodesIn(values), nodesIn(given));
        removals.forEach(this::remove);
        if (isWhole && !hasDefaultsOf08())
        {
            withdrawOmitted();
        }
        if (isOtherSite)
        {
            // Drop the hosts: the description was copied from the first site, which those hosts keep serving.
            values.keySet().removeIf((key) -> key.startsWith(HOSTS));
        }
        if (isWhole && !given.containsKey(PACKAGE) && values.containsKey(PACKAGE) &&
            Files.notExists(Path.of(values.get(PACKAGE))))
        {
            values.remove(PACKAGE);
        }
        given.forEach(this::put);
        if (isWhole)
        {
            values.forEach((key, value) -> reportKept(key, value, out));
            reportKeptTunnelAndReplication(out);
        }
        return values;
    }

    private boolean hasDefaultsOf08()
    {
        final Defaults defaults = Defaults.RULE.parse(
            given.getOrDefault(Defaults.KEY, values.getOrDefault(Defaults.KEY, Defaults.IMPLIED.toString())));
        return null != defaults && defaults.compareTo(Defaults.V0_8) >= 0;
    }

    private void withdrawOmitted()
    {
        if (values.containsKey(ClusterDescription.FIX) && !given.containsKey(ClusterDescription.FIX))
        {
            // A port of FIX is rejected without --fix.
            values.keySet().removeIf((key) -> key.startsWith(FIX_SETTINGS) && key.endsWith(".port"));
        }
        values.keySet().removeIf((key) -> WITHDRAWN_BY_OMISSION.stream().anyMatch(key::startsWith));
        values.put(REPLICATION, DEFAULT_REPLICATION);
    }

    private static List<String> nodesIn(final Map<String, String> description)
    {
        return items(description.getOrDefault(NODES, "")).stream().map((name) ->
            description.getOrDefault(ADDRESS + name, "").isEmpty() ? resolved(name) : description.get(ADDRESS + name))
            .toList();
    }

    private static String resolved(final String name)
    {
        return Addresses.ofHost(name, null);
    }

    private void remove(final String removal)
    {
        final String[] parts = removal.split("=", 2);
        final String key = parts[0];
        if (WIREGUARD.equals(removal))
        {
            values.put(key, "false");
            return;
        }
        if (!values.containsKey(key))
        {
            throw new UsageFailure("--remove: must be one of " + String.join(", ",
                values.keySet().stream().filter(DescriptionMerger::isOptional).toList()) + ", not " + key);
        }
        final List<String> rest = new ArrayList<>(2 == parts.length ? items(values.get(key)) : List.of());
        if (2 == parts.length && !rest.removeIf(parts[1].replaceFirst("/32$", "")::equals))
        {
            throw new UsageFailure("--remove: " + key + " has " + values.get(key) + ", but not " + parts[1]);
        }
        values.compute(key, (same, old) -> rest.isEmpty() ? null : String.join(",", rest));
    }

    private void put(final String key, final String value)
    {
        if (key.startsWith(ADDRESS) && value.isEmpty())
        {
            // A name without an address is resolved again only if the whole cluster is described.
            values.compute(key, (same, old) -> isWhole ? null : old);
        }
        else if (isExtended(key))
        {
            final Stream<String> stored = items(values.getOrDefault(key, "")).stream();
            values.put(key, String.join(",", Stream.concat(stored, items(value).stream()).distinct().toList()));
        }
        else
        {
            values.put(key, value);
        }
    }

    private static boolean isExtended(final String key)
    {
        return key.startsWith(ADMIT) || ClusterDescription.SPARED_UDP.equals(key) ||
            key.startsWith(HOSTS) && !NODES.equals(key) && !(HOSTS + Role.STANDBY.word()).equals(key);
    }

    private void reportKept(final String key, final String value, final Consumer<String> out)
    {
        if (!isOptional(key) || value.equals(given.get(key)))
        {
            return;
        }
        if (!given.containsKey(key))
        {
            out.accept("kept: " + key + "; to remove it, add: --remove " + key);
            return;
        }
        items(value).stream().filter((item) -> !items(given.get(key)).contains(item))
            .forEach((item) -> out.accept("kept: " + item + "; to remove it, add: --remove " + key + "=" + item));
    }

    private void reportKeptTunnelAndReplication(final Consumer<String> out)
    {
        final boolean hasTunnel = values.containsKey(WIREGUARD) ? Boolean.parseBoolean(values.get(WIREGUARD)) :
            !new ClusterDescription(values).tunnels().isEmpty();
        if (hasTunnel && !given.containsKey(WIREGUARD))
        {
            out.accept("kept: wireguard; to remove it, add: --remove wireguard");
        }
        final String replication = values.getOrDefault(REPLICATION, DEFAULT_REPLICATION);
        if (!given.containsKey(REPLICATION) && !DEFAULT_REPLICATION.equals(replication))
        {
            out.accept(
                "kept: replication=" + replication + "; for the default, add: --replication " + DEFAULT_REPLICATION);
        }
    }

    private static boolean isOptional(final String key)
    {
        return Stream.of(HOSTS, ADMIT, ClusterDescription.SET, ClusterDescription.SPARED_UDP, ClusterDescription.FIX,
            PACKAGE).anyMatch(key::startsWith) && !NODES.equals(key);
    }
}
