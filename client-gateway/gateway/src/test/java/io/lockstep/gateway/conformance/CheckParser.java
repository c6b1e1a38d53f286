package io.lockstep.gateway.conformance;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;

/** Reads a file of checks. {@code README.md} beside the files has the syntax. */
final class CheckParser
{
    private CheckParser()
    {
    }

    static List<Check> parse(final String file)
    {
        final List<Check> checks = new ArrayList<>();
        String group = null;
        String webSocketGroup = null;
        for (final Block block : Block.read(file))
        {
            switch (block.keyword())
            {
                case "group" ->
                {
                    group = block.title();
                    webSocketGroup = null;
                }
                case "also-over-websocket" -> webSocketGroup = block.title();
                case "check" ->
                {
                    checks.addAll(expand(block, group, false));
                    checks.addAll(null == webSocketGroup ? List.of() : expand(block, webSocketGroup, true));
                }
                default -> throw block.error("unknown keyword " + block.keyword());
            }
        }
        return checks;
    }

    /** A block with a table is one check for each row. */
    private static List<Check> expand(final Block block, final String group, final boolean isOverWebSocket)
    {
        final List<List<String>> table = block.lines().stream().filter((line) -> line.startsWith("|"))
            .map((line) -> Arrays.stream(line.substring(1).split("\\|")).map(String::strip).toList()).toList();
        final List<List<String>> rows = table.isEmpty() ? List.of(List.of()) : table.subList(1, table.size());
        final List<Check> checks = new ArrayList<>();
        for (final List<String> row : rows)
        {
            final UnaryOperator<String> fill = (text) -> table.isEmpty() ? text : fill(text, table.get(0), row);
            final List<String> steps = block.lines().stream().filter((line) -> !line.startsWith("|")).map(fill)
                .filter((step) -> !step.isEmpty() && !"but".equals(step)).toList();
            if (steps.stream().noneMatch((step) -> step.startsWith("= ")))
            {
                throw block.error("the check expects nothing");
            }
            checks.add(new Check(group, fill.apply(block.title()), block.location(), steps, isOverWebSocket));
        }
        return checks;
    }

    private static String fill(final String template, final List<String> columns, final List<String> row)
    {
        String text = template;
        for (int i = 0; i < columns.size(); i++)
        {
            text = text.replace('<' + columns.get(i) + '>', i < row.size() ? row.get(i) : "");
        }
        return text.strip();
    }
}
