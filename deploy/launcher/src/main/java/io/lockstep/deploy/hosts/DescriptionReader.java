package io.lockstep.deploy.hosts;

import io.lockstep.deploy.instance.SetUpDefaults;
import io.lockstep.deploy.process.UsageFailure;
import io.lockstep.settings.Defaults;
import io.lockstep.settings.PropertiesParser;
import io.lockstep.settings.SettingsException;
import io.lockstep.settings.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

import static io.lockstep.deploy.hosts.ClusterDescription.ADDRESS;
import static io.lockstep.deploy.hosts.ClusterDescription.ADMIT;
import static io.lockstep.deploy.hosts.ClusterDescription.HOSTS;
import static io.lockstep.deploy.hosts.ClusterDescription.SET;
import static io.lockstep.deploy.hosts.ClusterDescription.TUNNEL;

/** Reads a description that the operator may have edited. Each key passes the check of its option. Not thread-safe. */
final class DescriptionReader
{
    private static final List<String> REQUIRED = List.of(HOSTS + Role.NODE.word(), HOSTS + Role.GATEWAY.word(),
        HOSTS + Role.BRIDGE.word(), ClusterDescription.KAFKA, ClusterDescription.CQL, ClusterDescription.REPLICATION,
        ClusterDescription.CHAIN_ID);

    private final DescriptionBuilder builder = new DescriptionBuilder();
    private final Path file;
    private final Map<String, String> values;

    private DescriptionReader(final Path file, final Map<String, String> values)
    {
        this.file = file;
        this.values = values;
    }

    /** @throws UsageFailure if a key occurs twice, because the first line would vanish. */
    static SortedMap<String, String> values(final Path file)
    {
        try
        {
            final SortedMap<String, String> values = new TreeMap<>();
            for (final PropertiesParser.Entry entry : PropertiesParser.parse(TextFile.read(file)))
            {
                if (null != values.put(entry.key(), entry.value()))
                {
                    throw entry.error("occurs twice; separate the items of a list with commas");
                }
            }
            return values;
        }
        catch (final IOException ex)
        {
            throw new UsageFailure(SettingsException.unreadable(file, ex).getMessage(), ex);
        }
        catch (final SettingsException ex)
        {
            throw new UsageFailure(ex.getMessage(), ex);
        }
    }

    /** @param file is named in errors, and a relative path of the package starts in its folder. */
    static DescriptionBuilder check(final Path file, final Map<String, String> values)
    {
        final DescriptionReader reader = new DescriptionReader(file, values);
        values.forEach((key, value) ->
        {
            try
            {
                reader.add(key, value);
            }
            catch (final UsageFailure ex)
            {
                throw new UsageFailure(
                    key + ": " + ex.getMessage().replaceFirst("^--.*?: ", "") + " (" + file + ")", ex);
            }
        });
        REQUIRED.stream().filter((key) -> values.getOrDefault(key, "").isEmpty()).findFirst().ifPresent((key) ->
        {
            throw new UsageFailure(key + ": missing; it is required (" + file + ")");
        });
        return reader.builder;
    }

    static List<String> items(final String list)
    {
        return list.isEmpty() ? List.of() : Stream.of(list.split(",", -1)).map(String::strip).toList();
    }

    private void add(final String key, final String value)
    {
        switch (key)
        {
            case ClusterDescription.KAFKA -> builder.stores(value, null, null);
            case ClusterDescription.CQL -> builder.stores(null, value, null);
            case ClusterDescription.REPLICATION -> builder.stores(null, null, (int)number(value, Integer.MAX_VALUE));
            case ClusterDescription.CHAIN_ID -> number(value, Long.MAX_VALUE);
            case ClusterDescription.FIX -> builder.fix(isTrue(value));
            case ClusterDescription.ADOPTED -> builder.adopted(isTrue(value));
            case ClusterDescription.WIREGUARD -> builder.wireGuard(isTrue(value));
            case ClusterDescription.PACKAGE -> builder.debianPackage(file.resolveSibling(value));
            case ClusterDescription.SPARED_UDP -> builder.spareUdp(items(value));
            case ClusterDescription.EVENT_ARCHIVE -> builder.eventArchive(value);
            case ClusterDescription.BACKUP_TO -> builder.backupTo(value);
            case Defaults.KEY -> addDefaults(value);
            default -> addPrefixed(key, value);
        }
    }

    private void addPrefixed(final String key, final String value)
    {
        final String prefix = key.substring(0, key.indexOf('.') + 1);
        final String name = key.substring(prefix.length());
        switch (prefix)
        {
            case HOSTS -> addHosts(Arrays.stream(Role.values()).filter((role) -> role.word().equals(name)).findAny()
                .orElseThrow(DescriptionReader::unknownKey), items(value));
            case ADMIT -> builder.admit(Arrays.stream(Audience.values()).filter((kind) -> kind.word().equals(name))
                .findAny().orElseThrow(DescriptionReader::unknownKey), items(value));
            case SET -> builder.set(name + "=" + value);
            case ADDRESS -> Addresses.ofHost(name, value);
            case TUNNEL -> addTunnel(value);
            case Defaults.KEY + "." -> checkKeptDefault(key, value);
            default -> throw unknownKey();
        }
    }

    private void addHosts(final Role role, final List<String> names)
    {
        if (Role.STANDBY == role && names.size() > 1)
        {
            throw new UsageFailure("must be one host, not " + names.size());
        }
        builder.hosts(role, names.stream()
            .map((name) -> values.containsKey(ADDRESS + name) ? name + "=" + values.get(ADDRESS + name) : name)
            .toList());
    }

    private void addDefaults(final String release)
    {
        if (null == Defaults.RULE.parse(release))
        {
            throw new UsageFailure("must be " + Defaults.RULE.wording() + ", not " + release);
        }
        builder.defaults(SetUpDefaults.fromStored(values).orElseThrow());
    }

    private void checkKeptDefault(final String key, final String value)
    {
        final SetUpDefaults defaults = SetUpDefaults.fromStored(values)
            .filter((stored) -> stored.toStored().containsKey(key)).orElseThrow(DescriptionReader::unknownKey);
        defaults.kept().keySet().stream().filter((change) -> key.endsWith(change.key())).forEach((change) ->
        {
            if (!List.of(change.oldValue(), change.newValue()).contains(value))
            {
                throw new UsageFailure("must be " + change.oldValue() + " or " + change.newValue() + ", not " + value);
            }
        });
    }

    private void addTunnel(final String address)
    {
        if (!WireGuard.isTunnelAddress(address) ||
            Collections.frequency(new ClusterDescription(values).tunnels().values(), address) > 1)
        {
            throw new UsageFailure("must be an address of its own in " + WireGuard.NETWORK + "0/24, not " + address);
        }
        if (!values.containsKey(ClusterDescription.WIREGUARD))
        {
            builder.wireGuard(true);
        }
    }

    private static UsageFailure unknownKey()
    {
        return new UsageFailure("unknown key; see docs/operating/install.md for the valid keys");
    }

    private static long number(final String text, final long max)
    {
        try
        {
            final long number = Long.parseLong(text);
            if (number >= 0 && number <= max)
            {
                return number;
            }
        }
        catch (final NumberFormatException ex)
        {
            throw new UsageFailure("must be a whole number, not " + text, ex);
        }
        throw new UsageFailure("must be from 0 to " + max + ", not " + text);
    }

    private static boolean isTrue(final String text)
    {
        if (!List.of("true", "false").contains(text))
        {
            throw new UsageFailure("must be true or false, not " + text);
        }
        return Boolean.parseBoolean(text);
    }
}
