package io.lockstep.settings;

import java.util.Arrays;
import java.util.stream.Collectors;

/** The release whose defaults apply, oldest first. {@link ChangedDefault} lists what differs. */
public enum Defaults
{
    V0_6("0.6"),
    V0_7("0.7"),
    V0_8("0.8");

    /** The configuration key. Release 0.7.0 rejects it as unknown. */
    public static final String KEY = "defaults";
    /**
     * The defaults of a new set-up that names no release. This must never change, because released scripts rely on it.
     */
    public static final Defaults IMPLIED = V0_7;
    public static final Defaults LATEST = V0_8;
    public static final Rule<Defaults> RULE = Rule.of(
        "one of " + Arrays.stream(values()).map(Defaults::toString).collect(Collectors.joining(", ")), Defaults::of);

    private final String release;

    Defaults(final String release)
    {
        this.release = release;
    }

    /** Returns null for an unknown release. It also takes a version as {@code lockstep --version} prints it. */
    private static Defaults of(final String text)
    {
        return Arrays.stream(values()).filter((it) -> text.equals(it.release) || text.equals(it.release + ".0"))
            .findFirst().orElse(null);
    }

    /** Whether this release has the new behaviour. */
    public boolean has(final ChangedDefault change)
    {
        return compareTo(change.since()) >= 0;
    }

    /**
     * The feature level of a new exchange. The older defaults cap it, because programs written for 0.6.0 could notice
     * level 8. Programs written for 0.7.0 cannot notice a later level.
     */
    public int featureLevel(final int latestLevel)
    {
        return has(ChangedDefault.FEATURE_LEVEL) ?
            latestLevel : Math.min(latestLevel, Integer.parseInt(ChangedDefault.FEATURE_LEVEL.oldValue()));
    }

    @Override
    public String toString()
    {
        return release;
    }
}
