package io.lockstep.deploy.parts;

import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceSettings;
import io.lockstep.tools.roles.ProcessRole;
import io.lockstep.tools.roles.RoleDescription;
import io.lockstep.util.UncheckedIo;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Names the settings in which a measured exchange differs from an installation, so that no figure hides them. */
public final class OverrideReporter
{
    private OverrideReporter()
    {
    }

    /** For a user's exchange. Its own settings may hold passwords, so only their files are named. */
    public static List<String> ofUsersExchange(final Instance instance, final Collection<String> processes)
    {
        return lines(instance, processes, false);
    }

    public static List<String> ofTemporaryExchange(final Instance instance, final Collection<String> processes)
    {
        return lines(instance, processes, true);
    }

    private static List<String> lines(
        final Instance instance, final Collection<String> processes, final boolean showsValues)
    {
        final SmallMachineOverlay overlay = new SmallMachineOverlay(instance, processes.contains(Instance.BRIDGE));
        final List<String> lines = new ArrayList<>();
        for (final ProcessRole role : ProcessRole.values())
        {
            if (processes.stream().noneMatch((name) -> name.startsWith(role.word())))
            {
                continue;
            }
            overlay.describe().stream().filter((line) -> line.startsWith(role.word()))
                .forEach((line) -> lines.add("overlay  " + line));
            final String prefix = "override  " + role.word() + ": ";
            final Map<Object, Object> values = new TreeMap<>(ProcessRole.NODE == role ? ofOptions(overlay) : Map.of());
            final Path own = instance.ownSettings(role.word());
            if (Files.exists(own) && showsValues)
            {
                values.putAll(UncheckedIo.properties(own));
            }
            if (!values.isEmpty())
            {
                lines.add(prefix + values.entrySet().stream().map(String::valueOf).collect(Collectors.joining(" ")));
            }
            if (Files.exists(own) && !showsValues)
            {
                lines.add(prefix + "see " + own);
            }
        }
        return lines;
    }

    /** What {@code --profile} and {@code --low-latency} change in a node. */
    private static Map<String, String> ofOptions(final SmallMachineOverlay overlay)
    {
        final InstanceSettings settings = overlay.instance().settings();
        final Map<String, String> values =
            new TreeMap<>(NodeTuning.of(settings.isLowLatency(), overlay.hasStores(), overlay.cores()).settings());
        values.put("profile", settings.profile().toString());
        values.entrySet().removeAll(RoleDescription.tuning(ProcessRole.NODE).entrySet());
        return values;
    }
}
