package io.lockstep.gateway.badday;

import io.lockstep.gateway.api.Params;
import io.lockstep.gateway.error.ApiErrors;

import java.util.Arrays;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * The tester's choices for a bad day. Immutable.
 *
 * @param oneIn for each chosen fault, the mean number of occasions per injection.
 * @param maxSeconds the longest delay, ban, clock skew or halt.
 */
record BadDayPlan(long seed, Map<Fault, Long> oneIn, long maxSeconds)
{
    private static final String FAULTS = "faults";
    private static final long MAX_ONE_IN = 1_000_000;

    static BadDayPlan of(final Params params)
    {
        return new BadDayPlan(
            params.optionalId("seed", 1),
            Collections.unmodifiableMap(faults(params.has(FAULTS) ? params.mandatoryList(FAULTS) : List.of("all"))),
            params.optionalLong("maxSeconds", 1, 3_600, 10));
    }

    /** Each entry is a name, and optionally a colon and a frequency. A later entry overrides an earlier one. */
    private static Map<Fault, Long> faults(final List<String> entries)
    {
        final Map<Fault, Long> oneIn = new EnumMap<>(Fault.class);
        for (final String entry : entries)
        {
            final String[] parts = entry.strip().split(":", 2);
            for (final Fault fault : named(parts[0]))
            {
                oneIn.put(fault, 1 == parts.length ? fault.defaultOneIn() : frequency(parts[0], parts[1]));
            }
        }
        return oneIn;
    }

    private static List<Fault> named(final String name)
    {
        final List<Fault> faults = switch (name)
        {
            case "all" -> List.of(Fault.values());
            case "503" -> List.of(Fault.UNKNOWN_PLACED, Fault.UNKNOWN_LOST);
            case "closed-stream" -> List.of(Fault.CLOSED_USER_STREAM, Fault.CLOSED_MARKET_STREAM);
            default -> Arrays.stream(Fault.values()).filter((fault) -> fault.label().equals(name)).toList();
        };
        if (faults.isEmpty())
        {
            throw ApiErrors.invalid(FAULTS, '"' + name + "\" is none of " + String.join(
                ", ", Arrays.stream(Fault.values()).map(Fault::label).toList()) + ", 503, closed-stream, all");
        }
        return faults;
    }

    private static long frequency(final String name, final String text)
    {
        final long oneIn = text.matches("[0-9]{1,7}") ? Long.parseLong(text) : 0;
        if (oneIn < 1 || oneIn > MAX_ONE_IN)
        {
            throw ApiErrors.invalid(
                FAULTS, "in " + name + ":N, N must be 1 to " + MAX_ONE_IN + ", not \"" + text + '"');
        }
        return oneIn;
    }
}
