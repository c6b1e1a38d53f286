package io.lockstep.deploy.hosts;

import io.lockstep.settings.ChangedDefault;
import io.lockstep.settings.Defaults;
import io.lockstep.util.UncheckedIo;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * What the servers of a release can run.
 *
 * @param version as the Debian package states it; empty if it is unknown, which counts as this release.
 */
public record Release(String version)
{
    static final Release UNKNOWN = new Release("");
    /** The first release with {@code cluster join}. */
    static final Release FIRST_WITH_BUNDLES = new Release("0.7.0");
    /** The first release whose {@code cluster join} checks the quorum and the feature level. */
    static final Release FIRST_GUARDED = new Release("0.8.0");
    private static final Release FIRST_ON_JAVA_25 = new Release("0.8.0");

    /** The first release whose servers know a feature level, by level. */
    private static final List<String> BY_LEVEL =
        List.of("0.1.0", "0.3.0", "0.3.0", "0.3.0", "0.4.0", "0.6.0", "0.6.0", "0.6.0", "0.7.0", "0.8.0");
    private static final Pattern NUMBER = Pattern.compile("\\d{1,9}");
    private static final int VERSION_PARTS = 3;

    public static Release firstWith(final int featureLevel)
    {
        return new Release(BY_LEVEL.get(featureLevel));
    }

    /** False if either is unknown. */
    boolean isBefore(final Release other)
    {
        return !version.isEmpty() && !other.version.isEmpty() && Arrays.compare(numbers(), other.numbers()) < 0;
    }

    /** Such a package does not depend on Java, so apt does not install it. */
    boolean needsJava25()
    {
        return !isBefore(FIRST_ON_JAVA_25);
    }

    private int[] numbers()
    {
        return NUMBER.matcher(version).results().limit(VERSION_PARTS).map(MatchResult::group)
            .mapToInt(Integer::parseInt).toArray();
    }

    /** Whether this release lacks a feature level that the running code knows. */
    boolean lacksALevel()
    {
        return isBefore(firstWith(BY_LEVEL.size() - 1));
    }

    /** Why this release cannot run an exchange at a feature level; empty if it can. */
    String objectionTo(final long featureLevel)
    {
        final long latest = IntStream.range(0, BY_LEVEL.size()).filter((it) -> !isBefore(firstWith(it))).count() - 1;
        return featureLevel <= latest || !lacksALevel() ? "" : "the package is release " + version + ", which knows " +
            "feature levels up to " + latest + ", but the exchange is at level " + featureLevel + ". A level cannot " +
            "be lowered, so only the restore of an earlier backup leads back";
    }

    /** A role's settings without the keys that this release would reject. */
    Map<String, String> adapt(final Role role, final Map<String, String> settings)
    {
        if (!isBefore(FIRST_GUARDED))
        {
            return settings;
        }
        final Map<String, String> known = new LinkedHashMap<>(settings);
        if (settings.containsKey(Defaults.KEY))
        {
            final Defaults defaults = Defaults.RULE.parse(settings.get(Defaults.KEY));
            ChangedDefault.keys().stream().filter((change) -> role.word().equals(change.process()))
                .forEach((change) -> known.putIfAbsent(change.key(), change.valueIn(defaults)));
        }
        known.keySet().retainAll(keysOfFirstBundles(role));
        return known;
    }

    private static List<String> keysOfFirstBundles(final Role role)
    {
        final String text = UncheckedIo.get(() ->
        {
            try (InputStream in = Release.class.getResourceAsStream("keys-0.7.properties"))
            {
                return new String(in.readAllBytes(), StandardCharsets.UTF_8);
            }
        });
        return List.of(HostFiles.parse(text).get(role.word()).split(" "));
    }
}
