package io.lockstep.deploy.parts;

import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceSettings;
import io.lockstep.deploy.instance.OwnStores;
import io.lockstep.tools.roles.ProcessRole;
import io.lockstep.tools.roles.RoleDescription;

import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The settings of a process of {@code up}: its role's description on loopback, the overlay, and the options. */
record LocalSettings(InstanceSettings settings, SmallMachineOverlay overlay)
{
    /** The lines of a properties file, before escaping. */
    String text(final ProcessRole role, final int index)
    {
        return values(role, index).entrySet().stream().map((entry) -> entry + "\n").collect(Collectors.joining());
    }

    Map<String, String> values(final ProcessRole role, final int index)
    {
        final Instance instance = overlay.instance();
        final Map<String, String> values =
            RoleDescription.settings(new LocalPlacement(instance, settings), role, index);
        if (ProcessRole.BRIDGE == role || ProcessRole.GATEWAY == role)
        {
            final OwnStores own = OwnStores.of(instance);
            values.keySet().removeIf((key) -> own.covers(key) && !RoleDescription.tuning(role).containsKey(key));
            new TreeMap<>(own.settings()).entrySet().stream()
                .filter((entry) -> ProcessRole.BRIDGE == role || StoreConnector.isGatewayKey(entry.getKey()))
                .forEach((entry) -> values.put(entry.getKey(), entry.getValue()));
        }
        if (overlay.isSetByOperator(role, "cql.contact") || overlay.isSetByOperator(role, "cql.datacenter"))
        {
            // Drop the keyspace's definition, because it names the embedded store's data centre.
            values.keySet().removeIf((key) -> key.startsWith("cql.keyspace."));
        }
        values.putAll(instance.defaults().settingsOf(role.word(), instance.hasFix()));
        values.putAll(overlay.settings(role, settings));
        if (ProcessRole.NODE == role)
        {
            values.put("profile", settings.profile().toString());
            values.putAll(NodeTuning.of(settings.isLowLatency(), overlay.hasStores(), overlay.cores()).settings());
        }
        if (ProcessRole.GATEWAY == role)
        {
            values.put("operations.processes.file", optionalProcessesFile(instance).toString());
            settings.marketSeed().ifPresent((seed) -> values.put("candles.synthetic.seed", Long.toString(seed)));
            if (instance.isForTesting())
            {
                values.put("testing", "true");
            }
        }
        return values;
    }

    /** Lists the bridge and the standby, which can be added to a running exchange. A gateway reads it again. */
    static Path optionalProcessesFile(final Instance instance)
    {
        return instance.config("optional-processes.txt");
    }
}
