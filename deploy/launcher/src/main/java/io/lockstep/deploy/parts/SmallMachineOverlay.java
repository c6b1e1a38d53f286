package io.lockstep.deploy.parts;

import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceSettings;
import io.lockstep.deploy.instance.OwnStores;
import io.lockstep.deploy.instance.ScyllaLink;
import io.lockstep.deploy.parts.jvm.JvmCommandBuilder;
import io.lockstep.settings.Defaults;
import io.lockstep.settings.PropertiesParser;
import io.lockstep.tools.roles.ProcessRole;
import io.lockstep.util.UncheckedIo;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

import static io.lockstep.tools.roles.ProcessRole.BRIDGE;
import static io.lockstep.tools.roles.ProcessRole.NODE;

/**
 * All the tuning in which {@code up} differs from an installation. It saves processor time where every process shares
 * one machine, and it relies on loopback and on the embedded stores' configuration.
 *
 * @param hasStores whether the stores also run on this machine.
 */
public record SmallMachineOverlay(Instance instance, boolean hasStores, int cores)
{
    public SmallMachineOverlay(final Instance instance, final boolean hasStores)
    {
        this(instance, hasStores, Runtime.getRuntime().availableProcessors());
    }

    /** One line for each role that differs; none if the instance has turned the overlay off. */
    public List<String> describe()
    {
        final List<String> lines = new ArrayList<>();
        for (final ProcessRole role : hasStores ? List.of(NODE, BRIDGE) : List.of(NODE))
        {
            final Map<String, String> values = settings(role, instance.settings());
            values.keySet().removeIf((key) -> isSetByOperator(role, key));
            if (!values.isEmpty())
            {
                lines.add(role.word() + ": " +
                    values.entrySet().stream().map(String::valueOf).collect(Collectors.joining(" ")));
            }
        }
        return lines;
    }

    Map<String, String> settings(final ProcessRole role, final InstanceSettings options)
    {
        final Map<String, String> values = new TreeMap<>();
        if (instance.hasOverlay() && NODE == role)
        {
            values.put("datagram.bytes", "8192");
            if (!hasStores && !options.isLowLatency() && instance.defaults().release().compareTo(Defaults.V0_8) >= 0)
            {
                // Allow a longer warm-up, because the nodes start together and each gets a fraction of a core. Earlier
                // defaults keep their quick start.
                values.put("warm.up.ms", "8000");
            }
            if (hasStores && cores <= JvmCommandBuilder.FEW_CORES && !options.isLowLatency())
            {
                // Group commit leaves processor time to the stores.
                values.put("group.commit.ms", "auto");
            }
        }
        if (instance.hasOverlay() && BRIDGE == role)
        {
            final OwnStores own = OwnStores.of(instance);
            if (!own.has(Instance.KAFKA))
            {
                values.put("kafka.batch.interval.ms", "40");
            }
            if (!own.has(Instance.CASSANDRA))
            {
                addCql(values);
            }
        }
        return values;
    }

    private void addCql(final Map<String, String> values)
    {
        values.putAll(Map.of("cql.batch.interval.ms", "150", "cql.trades.interval.ms", "60", "cql.max.in.flight", "8"));
        if (isSetByOperator(BRIDGE, "cql.contact"))
        {
            return;
        }
        // The embedded stores fsync their commit log each second. On another server this could lose rows.
        values.put("cql.sync.ms", "1000");
        if (new ScyllaLink(instance).program().isEmpty())
        {
            // Only the embedded Cassandra is known to accept such batches, and to store them within the timeout.
            values.putAll(Map.of("cql.batch.bytes", "200000", "cql.max.in.flight", "4", "batch.max.events", "6000"));
        }
    }

    boolean isSetByOperator(final ProcessRole role, final String key)
    {
        final Path own = instance.ownSettings(role.word());
        final String text =
            Files.exists(own) ? UncheckedIo.get(() -> io.lockstep.settings.TextFile.read(own).text()) : "";
        return PropertiesParser.without(text, key::equals).length() < text.length();
    }
}
