package io.lockstep.deploy.command.bots;

import io.lockstep.deploy.command.TextTable;
import io.lockstep.json.Json;

import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Prints the gateway's JSON description of a bad day as text, and derives the exit code from it. */
final class BadDayPrinter
{
    static final int NO_VERDICT = 2;

    /** A doubt is listed, but fails no test. */
    private static final Section DOUBTS = new Section("POSSIBLY_DOUBLED_ORDER", "orders possibly doubled");
    private static final List<Section> MISTAKES = List.of(
        new Section("DOUBLED_ORDER", "orders doubled"),
        new Section("FORGOTTEN_ORDER", "orders forgotten"),
        new Section("REQUEST_DURING_BAN", "requests during a ban"));

    private final Map<String, Object> day;
    private final PrintWriter out;

    private record Section(String kind, String title)
    {
    }

    BadDayPrinter(final Map<String, Object> day, final PrintWriter out)
    {
        this.day = day;
        this.out = out;
    }

    int exitCode()
    {
        if (0 != mistakeCount())
        {
            return 1;
        }
        return 0 == injectedCount() ? NO_VERDICT : 0;
    }

    void printPlan()
    {
        out.println("bad day   account " + day.get("accountId") + ", key " + day.get("apiKey") + ", seed " +
            day.get("seed") + (Boolean.TRUE.equals(day.get("running")) ? ", running" : ", ended"));
        out.println("faults    " + join("faults", ":", ",") + "; each for at most " + day.get("maxSeconds") + " s");
        out.println("keyless   " + day.get("keyless"));
    }

    void printReport()
    {
        printPlan();
        out.println("requests  " + day.get("requests"));
        out.println("injected  " + join("injectedCounts", ": ", ", "));
        final List<Map<String, Object>> injected = rows("injected");
        if (!injected.isEmpty())
        {
            out.println();
            final TextTable table = new TextTable(List.of("time", "fault", "at", "effect"));
            injected.forEach((row) -> table.add(
                List.of(time(row), row.get("fault").toString(), row.get("at").toString(), "" + row.get("effect"))));
            table.print(out);
            printOmitted(injectedCount() - injected.size());
        }
        out.println();
        MISTAKES.forEach(this::print);
        if (0 != count(DOUBTS))
        {
            print(DOUBTS);
        }
        out.println();
        out.println(switch (exitCode())
        {
            case 0 -> "PASSED: no mistake was found";
            case NO_VERDICT -> "NO VERDICT: no fault was injected. Run the bot longer, or make the faults less rare";
            default -> "FAILED: " + mistakeCount() + (1 == mistakeCount() ? " mistake" : " mistakes");
        });
    }

    private void print(final Section section)
    {
        out.println(section.title() + ": " + count(section));
        long printed = 0;
        for (final Map<String, Object> finding : rows("findings"))
        {
            if (section.kind().equals(finding.get("kind")))
            {
                out.println("  " + time(finding) + "  " + finding.get("evidence"));
                printed += Json.number(finding.get("count"));
            }
        }
        printOmitted(count(section) - printed);
    }

    private void printOmitted(final long count)
    {
        if (count > 0)
        {
            out.println("  and " + count + " more, which the gateway has only counted");
        }
    }

    private long count(final Section section)
    {
        return Json.number(Json.asObject(day.get("findingCounts")).get(section.kind()));
    }

    private long mistakeCount()
    {
        return MISTAKES.stream().mapToLong(this::count).sum();
    }

    private long injectedCount()
    {
        return Json.asObject(day.get("injectedCounts")).values().stream().mapToLong(Json::number).sum();
    }

    private String join(final String field, final String colon, final String comma)
    {
        return Json.asObject(day.get(field)).entrySet().stream()
            .map((entry) -> entry.getKey() + colon + entry.getValue()).collect(Collectors.joining(comma));
    }

    private List<Map<String, Object>> rows(final String field)
    {
        return day.get(field) instanceof List<?> rows ? rows.stream().map(Json::asObject).toList() : List.of();
    }

    /** Seconds since the day's start. */
    private String time(final Map<String, Object> row)
    {
        final long sinceMs = Json.number(row.get("time")) - Json.number(day.get("startTime"));
        return String.format(Locale.ROOT, "%.3f s", sinceMs / 1_000.0);
    }
}
