package io.lockstep.deploy.restore;

import io.lockstep.deploy.instance.EventArchiveLink;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.settings.ChangedDefault;
import io.lockstep.settings.Rule;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether a restore may leave out the events before its snapshot. It may if the nodes fetch history in the
 * background, and readers find those events in the event archive meanwhile.
 */
public final class TailPolicy
{
    private TailPolicy()
    {
    }

    /** The options of the tool that prepares a backup. That tool checks the archive, which may be null. */
    public static List<String> options(final Path eventArchive)
    {
        return null == eventArchive ? List.of() : List.of("--event-archive=" + eventArchive.toAbsolutePath());
    }

    public static List<String> of(final Instance instance)
    {
        final ChangedDefault key = ChangedDefault.BACKGROUND_HISTORY;
        final boolean isInBackground = Optional.of(instance.ownSettings(Instance.NODE)).filter(Files::exists)
            .flatMap((file) -> new ProcessProperties(file).find(key.key(), Rule.flag()))
            .orElseGet(() -> Boolean.parseBoolean(instance.defaults().valueOf(key)));
        return options(isInBackground ? new EventArchiveLink(instance).folder() : null);
    }
}
