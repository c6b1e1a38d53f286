package io.lockstep.deploy.hosts;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Formats an error in a role's settings so that it names their source: an option, or a line of the description.
 *
 * @param overrides the role's settings, from both sources.
 * @param stored those of the file.
 */
record SettingErrorFormatter(Role role, Map<String, String> overrides, Map<String, String> stored, Path file)
{
    /** @param error begins with the key, and then a colon or an equals sign. */
    String format(final String error)
    {
        final String key = error.split("[:=]", 2)[0];
        // A rule over several keys may name one that is not set.
        final boolean isStored = overrides.containsKey(key) ? isStored(key) : isAllStored();
        return isStored ? ofLine(error) : "--set " + role.word() + "." + error;
    }

    /** The warnings for a role that has no host. */
    List<String> withoutHosts()
    {
        if (!isAllStored())
        {
            return List.of("--set " + role.word() + " has no effect without --" + role.word());
        }
        return overrides.keySet().stream()
            .map((key) -> ofLine(key + ": has no effect without " + ClusterDescription.HOSTS + role.word())).toList();
    }

    private String ofLine(final String error)
    {
        return ClusterDescription.SET + role.word() + "." + error + " (" + file + ")";
    }

    private boolean isAllStored()
    {
        return overrides.keySet().stream().allMatch(this::isStored);
    }

    private boolean isStored(final String key)
    {
        return overrides.get(key).equals(stored.get(key));
    }
}
