package io.lockstep.deploy.instance;

import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.settings.ChangedDefault;
import io.lockstep.settings.Defaults;

import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The defaults of one exchange, as its instance or its description stores them. Immutable.
 *
 * @param kept values from an earlier time, which take precedence over the release's.
 */
public record SetUpDefaults(Defaults release, Map<ChangedDefault, String> kept)
{
    /** Those of a new set-up that names no release. */
    public static final SetUpDefaults IMPLIED = of(Defaults.IMPLIED);
    /** Those of an exchange whose configuration was written by hand: each key has the processes' own default. */
    public static final SetUpDefaults ADOPTED = new SetUpDefaults(Defaults.IMPLIED,
        ChangedDefault.keys().stream().collect(Collectors.toMap((change) -> change, ChangedDefault::oldValue)));

    private static final String KEPT_PREFIX = Defaults.KEY + ".kept.";

    public SetUpDefaults
    {
        kept = Map.copyOf(kept);
    }

    public static SetUpDefaults of(final Defaults release)
    {
        return new SetUpDefaults(release, Map.of());
    }

    /** The inverse of {@link #toStored}; empty for a file without these keys, as release 0.7.0 wrote it. */
    public static Optional<SetUpDefaults> fromStored(final Map<?, ?> stored)
    {
        final Object text = stored.get(Defaults.KEY);
        if (null == text)
        {
            return Optional.empty();
        }
        final Defaults release = Defaults.RULE.parse(text.toString());
        if (null == release)
        {
            throw new CommandFailure(Defaults.KEY + ": must be " + Defaults.RULE.wording() + ", not " + text);
        }
        final Map<ChangedDefault, String> kept = new EnumMap<>(ChangedDefault.class);
        for (final ChangedDefault change : ChangedDefault.keys())
        {
            if (stored.get(KEPT_PREFIX + change.key()) instanceof String value)
            {
                kept.put(change, value);
            }
        }
        return Optional.of(new SetUpDefaults(release, kept));
    }

    public SortedMap<String, String> toStored()
    {
        final SortedMap<String, String> stored = new TreeMap<>(Map.of(Defaults.KEY, release.toString()));
        kept.forEach((change, value) -> stored.put(KEPT_PREFIX + change.key(), value));
        return stored;
    }

    public String valueOf(final ChangedDefault change)
    {
        return kept.getOrDefault(change, change.valueIn(release));
    }

    /**
     * The configuration keys for a kind of process, such as {@code gateway}. An exchange that may be older than this
     * release gets the single keys, because it must be able to go back to 0.7.0, which rejects {@link Defaults#KEY}.
     */
    public SortedMap<String, String> settingsOf(final String process)
    {
        final boolean isNamed = Defaults.IMPLIED != release && kept.isEmpty();
        final SortedMap<String, String> settings = new TreeMap<>();
        ChangedDefault.keys().stream().filter((change) -> change.process().equals(process)).forEach((change) ->
        {
            if (isNamed)
            {
                settings.put(Defaults.KEY, release.toString());
            }
            else if (!change.oldValue().equals(valueOf(change)))
            {
                settings.put(change.key(), valueOf(change));
            }
        });
        return settings;
    }
}
