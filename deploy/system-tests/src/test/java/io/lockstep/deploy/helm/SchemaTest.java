package io.lockstep.deploy.helm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.lockstep.settings.testing.ManualTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The chart's schema must accept every setting of a process, except those that the chart fills in. */
class SchemaTest
{
    private static final Path SETTINGS = Path.of("docs/reference/configuration.md");
    private static final Pattern TABLE = Pattern.compile(
        "<!-- keys of (?:settlement )?(node|gateway|feed|bridge), written by the tests -->(.*?)<!-- end",
        Pattern.DOTALL);
    private static final Pattern KEY = Pattern.compile("(?m)^\\| `([a-z0-9.]+)`");
    private static final Pattern FILLED_IN = Pattern.compile("(?m)(?:^    |own=\")([a-z.]+)=");

    @Test
    void shouldTakeTheSettingsOfTheProcesses() throws IOException
    {
        final String chart = Files.readString(Chart.FOLDER.resolve("templates/settings.yaml"));
        final String start = Files.readString(Chart.FOLDER.resolve("start.sh"));
        final Path file = Chart.FOLDER.resolve("values.schema.json");
        String schema = Files.readString(file);
        final Set<String> processes = new HashSet<>();
        final Matcher table = TABLE.matcher(Files.readString(ManualTable.find(SETTINGS)));
        while (table.find())
        {
            final String process = table.group(1);
            processes.add(process);
            final List<String> names = find(KEY, table.group(2));
            final int begin = chart.indexOf("\n  " + process + ".properties: |\n");
            final int end = chart.indexOf("include \"lockstep.settings\"", begin);
            final List<String> filledIn = find(FILLED_IN, chart.substring(begin, end));
            assertFalse(filledIn.isEmpty(), process);
            names.removeAll(filledIn);
            names.removeAll(find(FILLED_IN, start));
            final String list = names.stream().map((name) -> "          \"" + name + "\"")
                .collect(Collectors.joining(",\n"));
            schema = Pattern.compile("(\"" + process + "\": \\{\n.*?\"enum\": \\[\n).*?(\n *]}}])", Pattern.DOTALL)
                .matcher(schema).replaceFirst("$1" + Matcher.quoteReplacement(list) + "$2");
        }
        assertEquals(Set.of("node", "gateway", "feed", "bridge"), processes);
        ManualTable.assertHolds(file, schema);
    }

    private static List<String> find(final Pattern pattern, final String text)
    {
        return pattern.matcher(text).results().map((found) -> found.group(1))
            .collect(Collectors.toCollection(ArrayList::new));
    }
}
