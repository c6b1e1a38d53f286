package io.lockstep.deploy.command.admin;

import io.lockstep.deploy.command.TextTable;
import io.lockstep.json.Json;

import java.io.PrintWriter;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Prints the gateway's JSON, as it is or as tables. Reasons are other people's text, so characters that a terminal
 * would interpret or hide are escaped.
 */
final class AdminPrinter
{
    private static final DateTimeFormatter TIME =
        DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS'Z'").withZone(ZoneOffset.UTC);
    private static final Pattern UNSAFE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");
    /**
     * Fields that are not printed, because the exit code and the notes on standard error carry the same information.
     */
    private static final Set<String> OMITTED = Set.of("success", "message", "next", "incomplete", "warning");

    /** A longer requester is an API key. It is shown in the gateway's short form, which filters accept too. */
    private static final int MAX_REQUESTER_LENGTH = 32;
    private static final int SHORT_KEY_LENGTH = 8;

    private final PrintWriter out;

    AdminPrinter(final PrintWriter out)
    {
        this.out = out;
    }

    static String escape(final String text)
    {
        return UNSAFE.matcher(text).replaceAll((match) -> Matcher.quoteReplacement(match.group().chars()
            .mapToObj((unit) -> String.format("\\u%04x", unit)).collect(Collectors.joining())));
    }

    /**
     * Escapes each line of the JSON. That changes no value, because JSON has already escaped any line break within a
     * string.
     */
    void printJson(final Object value)
    {
        Json.write(value).lines().map(AdminPrinter::escape).forEach(out::println);
        out.flush();
    }

    /** Prints an object's scalars as lines, and then its lists as tables, which have the given columns or all. */
    void print(final Object value, final List<String> columns)
    {
        final List<List<?>> lists = new ArrayList<>();
        final List<List<String>> lines = new ArrayList<>();
        collect("items", value, lines, lists);
        if (!lines.isEmpty())
        {
            final TextTable fields = new TextTable(lines.get(0));
            lines.stream().skip(1).forEach(fields::add);
            fields.print(out);
        }
        for (final List<?> list : lists)
        {
            out.print(lines.isEmpty() ? "" : System.lineSeparator());
            printTable(list, columns);
        }
        if (lines.isEmpty() && lists.isEmpty())
        {
            out.println("none");
        }
        out.flush();
    }

    private static void collect(
        final String name, final Object value, final List<List<String>> lines, final List<List<?>> lists)
    {
        if (value instanceof Map)
        {
            Json.asObject(value).forEach((field, inner) -> collect(field, inner, lines, lists));
        }
        else if (value instanceof List<?> list && (list.isEmpty() || list.get(0) instanceof Map))
        {
            if (!list.isEmpty())
            {
                lists.add(list);
            }
        }
        else if (null != value && !OMITTED.contains(name))
        {
            lines.add(List.of(escape(name), cell(name, value)));
        }
    }

    private void printTable(final List<?> items, final List<String> columns)
    {
        final List<String> names = !columns.isEmpty() ? columns :
            items.stream().flatMap((item) -> Json.asObject(item).keySet().stream()).distinct().toList();
        final TextTable table = new TextTable(names.stream().map(AdminPrinter::escape).toList());
        items.forEach((item) ->
            table.add(names.stream().map((name) -> cell(name, Json.asObject(item).get(name))).toList()));
        table.print(out);
    }

    private static String cell(final String name, final Object value)
    {
        if (null == value || List.of().equals(value))
        {
            return "-";
        }
        if (value instanceof List<?> list)
        {
            return list.stream().map((item) -> cell(name, item))
                .collect(Collectors.joining(list.get(0) instanceof Map ? "; " : ","));
        }
        if (value instanceof Map)
        {
            return Json.asObject(value).entrySet().stream()
                .filter((field) -> null != field.getValue() && !"".equals(field.getValue()))
                .map((field) -> ("event".equals(field.getKey()) ? "" : escape(field.getKey()) + '=') +
                cell(field.getKey(), field.getValue())).collect(Collectors.joining(" "));
        }
        if (("requestedBy".equals(name) || "closedBy".equals(name)) &&
            value instanceof String key && key.length() > MAX_REQUESTER_LENGTH)
        {
            return escape(key.substring(0, SHORT_KEY_LENGTH)) + "...";
        }
        return value instanceof Long timeMs && ("time".equals(name) || name.endsWith("Time")) ?
            TIME.format(Instant.ofEpochMilli(timeMs)) : escape(value.toString());
    }
}
