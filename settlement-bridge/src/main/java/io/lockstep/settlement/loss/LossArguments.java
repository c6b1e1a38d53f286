package io.lockstep.settlement.loss;

import io.lockstep.settlement.sink.ConfigurationException;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/** The command line of {@link LossTool}: words, and options that each have a value. Immutable. */
final class LossArguments
{
    private final List<String> words = new ArrayList<>();
    private final Map<String, String> options = new HashMap<>();

    /** @throws ConfigurationException for an option that is not allowed, or has no value. */
    LossArguments(final List<String> arguments, final String... allowed)
    {
        final Iterator<String> rest = arguments.iterator();
        while (rest.hasNext())
        {
            final String argument = rest.next();
            if (!argument.startsWith("--"))
            {
                words.add(argument);
            }
            else if (List.of(allowed).contains(argument) && rest.hasNext())
            {
                options.put(argument, rest.next());
            }
            else
            {
                throw new ConfigurationException(argument + ": must be one of " + List.of(allowed) + ", with a value");
            }
        }
    }

    List<String> words()
    {
        return words;
    }

    /** @param fallback null if the option is required. */
    String option(final String name, final String fallback, final String pattern, final String rule)
    {
        final String value = options.get(name);
        if (null == value ? null == fallback : !value.matches(pattern))
        {
            throw new ConfigurationException(
                name + ": must be " + rule + (null == value ? ", and is missing" : ", not " + value));
        }
        return null == value ? fallback : value;
    }

    long sharedSeq()
    {
        return Long.parseLong(
            option("--shared-seq", Long.toString(LossRecorder.UNKNOWN), "[1-9][0-9]{0,17}", "an eventSeq"));
    }

    String requestedBy()
    {
        return option("--by", null, "[!-~&&[^,\"=+@-]][ -~&&[^,\"]]{0,63}",
            "a name of 1 to 64 ASCII characters, without commas and quotes");
    }
}
