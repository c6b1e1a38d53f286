package io.lockstep.deploy.instance;

import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.restore.DurableFiles;
import io.lockstep.settings.PropertiesParser;
import io.lockstep.settings.SettingsException;
import io.lockstep.settings.TextFile;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The user's running servers, which an instance uses in place of the embedded ones. A store is named by {@link
 * Instance#CASSANDRA} or {@link Instance#KAFKA}. Immutable.
 *
 * @param settings the bridge's keys for those stores.
 */
public record OwnStores(Map<String, String> settings)
{
    public static final OwnStores NONE = new OwnStores(Map.of());

    static final String FILE = "stores.properties";
    static final String MADE_FILE = "stores.made";

    /** Reads the argument of {@code --stores}; null gives {@link #NONE}. */
    public static OwnStores read(final Path file)
    {
        if (null == file)
        {
            return NONE;
        }
        try
        {
            final List<PropertiesParser.Entry> entries = PropertiesParser.parse(TextFile.read(file));
            final Map<String, String> settings = new TreeMap<>();
            entries.forEach((entry) -> settings.put(entry.key().toLowerCase(Locale.ROOT), value(entry)));
            settings.values().removeIf(String::isEmpty);
            final OwnStores stores = new OwnStores(settings);
            for (final PropertiesParser.Entry entry : entries)
            {
                if (!entry.value().isBlank() && !stores.covers(entry.key().toLowerCase(Locale.ROOT)))
                {
                    throw entry.error("only cql.* keys beside cql.contact, and kafka.* keys beside kafka.bootstrap, " +
                        "belong in this file");
                }
            }
            if (settings.isEmpty())
            {
                throw new SettingsException(file + " must set cql.contact, kafka.bootstrap or both");
            }
            return stores;
        }
        catch (final IOException ex)
        {
            throw new CommandFailure("--stores: " + SettingsException.unreadable(file, ex).getMessage(), ex);
        }
        catch (final SettingsException ex)
        {
            throw new CommandFailure("--stores: " + ex.getMessage(), ex);
        }
    }

    /** Paths become absolute, because the processes run in another directory. */
    private static String value(final PropertiesParser.Entry entry)
    {
        if (entry.isDecorated())
        {
            throw entry.error("must have no quotes and no comment after it, not " + entry.value());
        }
        final String value = entry.value().strip();
        return entry.key().endsWith(".file") && !value.isEmpty() ? Path.of(value).toAbsolutePath().toString() : value;
    }

    /** The stores that an instance remembers. */
    public static OwnStores of(final Instance instance)
    {
        final Path file = instance.dir().resolve(FILE);
        return Files.exists(file) ? read(file) : NONE;
    }

    /** The list of what an instance has created on the servers. */
    public static Path madeFile(final Instance instance)
    {
        return instance.dir().resolve(MADE_FILE);
    }

    public void saveIn(final Instance instance)
    {
        if (settings.isEmpty())
        {
            DirectoryTree.delete(instance.dir().resolve(FILE));
            return;
        }
        DurableFiles.write(instance.dir().resolve(FILE), new TreeMap<>(settings).entrySet().stream()
            .map((entry) -> entry.getKey() + "=" + PropertiesParser.escape(entry.getValue()) + "\n")
            .collect(Collectors.joining()));
    }

    /** The same servers, with a new keyspace and topic prefix for one run of a command. */
    public OwnStores forOneRun(final String command)
    {
        final String id = UUID.randomUUID().toString().substring(0, 8);
        final Map<String, String> renamed = new TreeMap<>(settings);
        renamed.put("cql.keyspace", "lockstep_" + command + "_" + id);
        renamed.put("kafka.prefix", "lockstep-" + command + "-" + id + ".");
        renamed.keySet().removeIf(Predicate.not(this::covers));
        return new OwnStores(renamed);
    }

    /** The key that names a store's servers. */
    public static String addressKey(final String store)
    {
        return Instance.KAFKA.equals(store) ? "kafka.bootstrap" : "cql.contact";
    }

    public boolean has(final String store)
    {
        return Instance.STORES.contains(store) && settings.containsKey(addressKey(store));
    }

    public boolean isAny()
    {
        return !settings.isEmpty();
    }

    /** Whether a key of the bridge belongs to one of these stores. */
    public boolean covers(final String key)
    {
        return key.startsWith("cql.") && has(Instance.CASSANDRA) || key.startsWith("kafka.") && has(Instance.KAFKA);
    }

    public String keyspace()
    {
        return settings.getOrDefault("cql.keyspace", "trading");
    }

    public String topicPrefix()
    {
        return settings.getOrDefault("kafka.prefix", "");
    }

    /** One line for each store, with its address and the instance's names there. */
    public List<String> describe()
    {
        return Instance.STORES.stream().filter(this::has).map((store) -> Instance.KAFKA.equals(store) ?
            "your Kafka at " + settings.get(addressKey(store)) +
            (topicPrefix().isEmpty() ? "" : ", topics " + topicPrefix() + "*") :
            "your CQL store at " + settings.get(addressKey(store)) + ", keyspace " + keyspace()).toList();
    }
}
