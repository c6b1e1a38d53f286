package io.lockstep.settlement.loss;

import io.lockstep.settings.SettingsException;
import io.lockstep.settings.TextFile;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Finds which corrections the operator has left in {@code corrections.csv}. It reads the file as editors and
 * spreadsheets save it. Each row must still be a proposed one, because a row that is not recognised would count as
 * deleted. Single-threaded.
 */
final class CorrectionCopyReader
{
    private static final List<String> COLUMNS = List.of(Correction.HEADER.split(","));
    private static final Set<String> NUMBER_COLUMNS = Set.of("id", "event_seq", "account_id", "amount");
    private static final Pattern NUMBER = Pattern.compile("-?\\d+([.,]\\d+)?([eE][-+]?\\d{1,2})?");
    private static final Pattern SEPARATOR_HINT = Pattern.compile("\"?sep=.\"?");
    private static final String SEPARATORS = ",;\t|";

    private final Path file;
    private final Set<String> proposed;
    /** A spreadsheet writes the id 1.10 as 1.1, so several rows can have one number. Null until a row differs. */
    private Map<String, List<List<String>>> rowsByNumber;

    /** @param proposed the lines of {@code proposed.csv}. */
    CorrectionCopyReader(final Path file, final Set<String> proposed)
    {
        this.file = file;
        this.proposed = proposed;
    }

    /** @throws LossException if the file is not text, lacks its header, or has a changed row. */
    Set<String> keptIds() throws IOException
    {
        final List<String> lines = lines();
        final char separator = separatorOf(lines);
        final Set<String> ids = new HashSet<>();
        for (int i = 0; i < lines.size(); i++)
        {
            final String line = lines.get(i);
            final List<String> row = proposed.contains(line) ? List.of(line.split(",")) : rowOf(line, separator);
            if (!row.isEmpty() && !isHeader(row) && !SEPARATOR_HINT.matcher(line).matches())
            {
                ids.add(proposed.contains(line) ? row.get(0) : idOf(row, i + 1));
            }
        }

        return ids;
    }

    private List<String> lines() throws IOException
    {
        try
        {
            return TextFile.decode(file.toString(), Files.readAllBytes(file)).text().lines().toList();
        }
        catch (final NoSuchFileException ex)
        {
            throw new LossException(file + ": is missing; copy " + LossRecord.PROPOSED + " to it");
        }
        catch (final SettingsException ex)
        {
            throw new LossException(ex.getMessage() + ", in the format CSV");
        }
    }

    private char separatorOf(final List<String> lines)
    {
        for (final String line : lines)
        {
            for (final char separator : SEPARATORS.toCharArray())
            {
                if (isHeader(rowOf(line, separator)))
                {
                    return separator;
                }
            }
        }
        // A full disk or a failed save leaves an empty file, which must not prune every correction.
        throw new LossException(file + ": must keep its header line " + Correction.HEADER + ", but " +
            lines.stream().filter((line) -> !line.isBlank()).findFirst().map("begins with: "::concat)
            .orElse("is empty") + "; copy " + LossRecord.PROPOSED + " over it");
    }

    private static boolean isHeader(final List<String> row)
    {
        return Correction.HEADER.equalsIgnoreCase(String.join(",", row));
    }

    /** Returns the fields, without the empty ones at the end. */
    private static List<String> rowOf(final String line, final char separator)
    {
        final List<String> row = new ArrayList<>();
        final StringBuilder field = new StringBuilder();
        boolean isQuoted = false;
        for (int i = 0; i < line.length(); i++)
        {
            final char next = line.charAt(i);
            if (isQuoted && line.startsWith("\"\"", i))
            {
                field.append(line.charAt(++i));
            }
            else if ('"' == next && (isQuoted || field.toString().isBlank()))
            {
                isQuoted = !isQuoted;
            }
            else if (separator == next && !isQuoted)
            {
                row.add(field.toString().strip());
                field.setLength(0);
            }
            else
            {
                field.append(next);
            }
        }
        row.add(field.toString().strip());
        while (!row.isEmpty() && row.getLast().isEmpty())
        {
            row.removeLast();
        }

        // A spreadsheet that expects semicolons takes a whole line for one cell.
        return 1 == row.size() ? List.of(row.get(0).split(",")) : row;
    }

    private String idOf(final List<String> row, final int lineNumber)
    {
        if (null == rowsByNumber)
        {
            rowsByNumber = proposed.stream().map((line) -> List.of(line.split(",")))
                .collect(Collectors.groupingBy((fields) -> valueOf(fields, 0)));
        }
        final String place = file + ", line " + lineNumber + ": ";
        final List<List<String>> candidates = rowsByNumber.getOrDefault(valueOf(row, 0), List.of());
        final List<String> nearest = candidates.stream()
            .min(Comparator.comparingInt((other) -> changedColumns(row, other).length))
            .orElseThrow(() -> new LossException(
                place + "id must be that of a line of " + LossRecord.PROPOSED + ", not \"" + row.get(0) + '"'));
        final int[] changed = changedColumns(row, nearest);
        if (changed.length > 0)
        {
            final int column = changed[0];
            throw new LossException(place +
                (column < COLUMNS.size() ? COLUMNS.get(column) : "column " + (column + 1)) + " must be \"" +
                fieldOf(nearest, column) + "\", not \"" + fieldOf(row, column) + "\". Lines may be deleted but not " +
                "changed, and a spreadsheet rounds long numbers. Copy " + LossRecord.PROPOSED +
                " over the file, and use a text editor or loss waive");
        }
        // Guessing between two rows would prune one that was to be kept.
        if (candidates.stream().filter((other) -> 0 == changedColumns(row, other).length).count() > 1)
        {
            throw new LossException(place + "id \"" + row.get(0) + "\" may be that of several lines; use loss waive");
        }

        return nearest.get(0);
    }

    private static int[] changedColumns(final List<String> row, final List<String> other)
    {
        return IntStream.range(0, Math.max(row.size(), other.size()))
            .filter((column) -> !valueOf(row, column).equals(valueOf(other, column))).toArray();
    }

    private static String fieldOf(final List<String> row, final int column)
    {
        return column < row.size() ? row.get(column) : "";
    }

    /** A number counts by its value, because a spreadsheet drops trailing zeros and may write a decimal comma. */
    private static String valueOf(final List<String> row, final int column)
    {
        final String field = fieldOf(row, column);
        final boolean isNumber =
            column < COLUMNS.size() && NUMBER_COLUMNS.contains(COLUMNS.get(column)) && NUMBER.matcher(field).matches();

        return isNumber ? new BigDecimal(field.replace(',', '.')).stripTrailingZeros().toString() : field;
    }
}
