package io.lockstep.gateway.conformance;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The list of known differences, and its rendering as the tables of the manual. */
final class DifferencesPage
{
    private final List<Block> blocks;

    DifferencesPage(final String file)
    {
        blocks = Block.read(file);
    }

    /** The ids of the differences that a check must show. */
    Set<String> ids()
    {
        return blocks.stream().filter((block) -> "difference".equals(block.keyword()))
            .map((block) -> block.title().split(": ", 2)[0]).collect(Collectors.toCollection(TreeSet::new));
    }

    String render(final List<Verdict> verdicts)
    {
        final StringBuilder page = new StringBuilder(score(verdicts));
        for (final Block block : blocks)
        {
            switch (block.keyword())
            {
                case "section" -> page.append("\n## ").append(block.title()).append("\n\n")
                    .append(block.lines().isEmpty() ? "" : String.join("\n", block.lines()) + "\n\n")
                    .append("| subject | Binance | Lockstep | why |\n|---|---|---|---|\n");
                case "difference" -> page.append(row(block.title().split(": ", 2)[1], block));
                case "unchecked" -> page.append(row(block.title(), block));
                default -> throw block.error("unknown keyword " + block.keyword());
            }
        }
        return page.toString();
    }

    /** Checks passed of checks made, by group. */
    static String score(final List<Verdict> verdicts)
    {
        final Map<String, List<Verdict>> groups = verdicts.stream().collect(
            Collectors.groupingBy((verdict) -> verdict.check().group(), LinkedHashMap::new, Collectors.toList()));
        groups.put("**all**", verdicts);
        final StringBuilder table = new StringBuilder("| checks | passed | made |\n|---|---:|---:|\n");
        groups.forEach((group, members) -> table.append("| %s | %s | %s |\n".formatted(
            group, members.stream().filter(Verdict::isPassed).count(), members.size())));
        return table.toString();
    }

    private static String row(final String subject, final Block block)
    {
        final StringBuilder row = new StringBuilder("| " + subject);
        final List<String> labels = List.of("Binance: ", "Lockstep: ", "Why: ");
        for (int i = 0; i < labels.size(); i++)
        {
            if (block.lines().size() != labels.size() || !block.lines().get(i).startsWith(labels.get(i)))
            {
                throw block.error("a difference has the lines " + labels);
            }
            row.append(" | ").append(block.lines().get(i).substring(labels.get(i).length()));
        }
        return row + " |\n";
    }
}
