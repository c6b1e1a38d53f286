package io.lockstep.deploy.hosts;

import io.lockstep.settings.PropertiesParser;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The list {@code sealing.keys} in the text of a gateway's key file. Stateless. */
final class SealingKeys
{
    static final String KEY = "sealing.keys";

    /** With the lines that continue it. */
    private static final Pattern LINE =
        Pattern.compile("(?im)^[ \\t]*" + Pattern.quote(KEY) + "[=: \\t](?:.*\\\\\\R)*.*\\R?");

    private SealingKeys()
    {
    }

    static List<String> in(final String text)
    {
        return HostFiles.parse(text).entrySet().stream().filter((line) -> KEY.equalsIgnoreCase(line.getKey()))
            .flatMap((line) -> Arrays.stream(line.getValue().split(","))).map(String::strip)
            .filter((entry) -> !entry.isEmpty()).toList();
    }

    /**
     * Keeps every entry of the host, because it may be the only copy of that key. If the host has an entry that the
     * bundle lacks, the host's order is kept too, so that it does not go back to sealing with a key that it has
     * retired.
     */
    static List<String> merge(final List<String> ofHost, final List<String> ofBundle)
    {
        return ofBundle.containsAll(ofHost) ? ofBundle :
            Stream.concat(ofHost.stream(), ofBundle.stream()).distinct().toList();
    }

    static String replace(final String text, final List<String> entries)
    {
        return KEY + "=" + PropertiesParser.escape(String.join(",", entries)) + "\n" +
            LINE.matcher(text).replaceAll("");
    }
}
