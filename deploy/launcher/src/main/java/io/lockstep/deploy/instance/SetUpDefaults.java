package io.lockstep.deploy.instance;

import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.restore.CreationMarker;
import io.lockstep.settings.ChangedDefault;
import io.lockstep.settings.Defaults;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

import static io.lockstep.settings.ChangedDefault.CLUSTER_CREATION;
import static io.lockstep.settings.ChangedDefault.CQL_LAYOUT;
import static io.lockstep.settings.ChangedDefault.EXECUTION_IDS;

/**
 * The defaults of one exchange, as its instance or its description stores them. Immutable.
 *
 * @param kept values from an earlier time, which take precedence over the release's.
 * @param hasRun whether the nodes are known to have had their genesis.
 */
public record SetUpDefaults(Defaults release, Map<ChangedDefault, String> kept, boolean hasRun)
{
    /** Those of a new set-up that names no release. */
    public static final SetUpDefaults IMPLIED = of(Defaults.IMPLIED);
    /** Those of an exchange whose configuration was written by hand: each key has the processes' own default. */
    public static final SetUpDefaults ADOPTED = new SetUpDefaults(Defaults.IMPLIED,
        ChangedDefault.keys().stream().collect(Collectors.toMap((change) -> change, ChangedDefault::oldValue)),
        false);

    /** The values that an exchange which has already run keeps when it gets the defaults of another release. */
    private static final Map<ChangedDefault, String> REASONS_TO_KEEP = Map.of(
        EXECUTION_IDS, "a switch renumbers all past reports",
        CQL_LAYOUT, "a switch stops tables, and takes the steps of docs/operating/stores.md#layouts");
    private static final String KEPT_PREFIX = Defaults.KEY + ".kept.";
    private static final String HAS_RUN = Defaults.KEY + ".has.run";

    public SetUpDefaults
    {
        kept = Map.copyOf(kept);
    }

    public static SetUpDefaults of(final Defaults release)
    {
        return new SetUpDefaults(release, Map.of(), false);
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
        return Optional.of(new SetUpDefaults(release, kept, "true".equals(stored.get(HAS_RUN))));
    }

    public SortedMap<String, String> toStored()
    {
        final SortedMap<String, String> stored = new TreeMap<>(Map.of(Defaults.KEY, release.toString()));
        kept.forEach((change, value) -> stored.put(KEPT_PREFIX + change.key(), value));
        if (hasRun)
        {
            stored.put(HAS_RUN, "true");
        }
        return stored;
    }

    /** Whether empty nodes create a cluster only in folders with a {@link CreationMarker}. */
    public boolean needsCreationMarker()
    {
        return CLUSTER_CREATION.newValue().equals(valueOf(CLUSTER_CREATION));
    }

    public SetUpDefaults afterGenesis()
    {
        return new SetUpDefaults(release, kept, true);
    }

    /** The defaults of an exchange that has already run, after it is switched to those of the named release. */
    public SetUpDefaults changedTo(final Defaults named)
    {
        if (named == release && REASONS_TO_KEEP.keySet().containsAll(kept.keySet()))
        {
            return this;
        }
        return new SetUpDefaults(named,
            REASONS_TO_KEEP.keySet().stream().collect(Collectors.toMap((change) -> change, this::valueOf)), hasRun);
    }

    /** A line for each key whose value differs from the earlier one. */
    public List<String> changesFrom(final SetUpDefaults earlier)
    {
        return ChangedDefault.keys().stream().filter((change) -> !earlier.valueOf(change).equals(valueOf(change)))
            .map((change) -> change.key() + " changes from " + earlier.valueOf(change) + " to " + valueOf(change))
            .toList();
    }

    /**
     * A line for each value that has stayed although the release has another.
     *
     * @param howToSet says how the operator sets a key of a kind of process. The key follows it.
     */
    public List<String> keptNotes(final UnaryOperator<String> howToSet)
    {
        return REASONS_TO_KEEP.keySet().stream().sorted()
            .filter((change) -> !valueOf(change).equals(change.valueIn(release)))
            .map((change) -> change.key() + " stays " + valueOf(change) + ", because " + REASONS_TO_KEEP.get(change) +
            ". To switch, " + howToSet.apply(change.process()) + change.key() + "=" + change.valueIn(release)).toList();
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

    /** As {@link #settingsOf(String)}, but an exchange without FIX keeps every order id for its own order. */
    public SortedMap<String, String> settingsOf(final String process, final boolean hasFix)
    {
        final SortedMap<String, String> settings = settingsOf(process);
        final ChangedDefault orderId = ChangedDefault.FIX_ORDER_ID;
        if (!hasFix)
        {
            settings.keySet().removeIf((key) -> key.startsWith("fix."));
            if (orderId.process().equals(process) && settings.containsKey(Defaults.KEY))
            {
                settings.put(orderId.key(), orderId.oldValue());
            }
        }
        return settings;
    }
}
