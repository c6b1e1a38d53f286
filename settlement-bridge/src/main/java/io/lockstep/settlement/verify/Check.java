package io.lockstep.settlement.verify;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/** The result of one named invariant: items checked, failures, and sample reasons. Single-threaded. */
public final class Check
{
    /** Labels of tallies. {@code chaos settlement} parses them. */
    static final String MISSING = "missing";
    static final String REPEATS = "repeats";

    private static final int SAMPLES = 3;
    /** Output limits: a corrupt record may have any number of fields, and values of any length. */
    private static final int MAX_FIELDS = 64;
    private static final int MAX_SHOWN_CHARS = 80;

    private final String name;
    private final List<String> samples = new ArrayList<>();
    private final Set<String> wrongFields = new TreeSet<>();
    private final Map<String, Long> tallies = new LinkedHashMap<>();
    private long itemCount;
    private long failures;
    private String note = "";

    /** @param name shown in the report, and stable enough to search for. */
    public Check(final String name)
    {
        this.name = name;
    }

    /** Counts one checked item. */
    public void countItem()
    {
        itemCount++;
    }

    void countItems(final long count)
    {
        itemCount += count;
    }

    /** Counts a failure, and keeps the first few reasons as samples. */
    public void fail(final String reason)
    {
        failures++;
        if (samples.size() < SAMPLES)
        {
            samples.add(reason);
        }
    }

    /** Counts one checked item, and a failure unless the condition holds. */
    public void require(final boolean holds, final Supplier<String> reason)
    {
        itemCount++;
        if (!holds)
        {
            fail(reason.get());
        }
    }

    /** Fails and names the field unless both normalised values are equal. Does not count a checked item. */
    void compare(final Supplier<String> subject, final String field, final Object actual, final Object expected)
    {
        if (!Objects.equals(actual, expected))
        {
            failField(field, () -> subject.get() + " has " + shown(field) + " " + shown(actual) + " instead of " +
                shown(expected));
        }
    }

    void failField(final String field, final Supplier<String> reason)
    {
        nameField(field);
        fail(samples.size() < SAMPLES ? reason.get() : "");
    }

    void nameField(final String field)
    {
        if (wrongFields.size() < MAX_FIELDS)
        {
            wrongFields.add(shown(field));
        }
    }

    /** Returns the value truncated and without control characters, so that it is safe to print on one line. */
    static String shown(final Object value)
    {
        final String text = String.valueOf(value);
        return (text.length() > MAX_SHOWN_CHARS ? text.substring(0, MAX_SHOWN_CHARS) + "…" : text)
            .replaceAll("\\p{Cntrl}", "?");
    }

    /** Adds to a labelled count that is shown with the result and summed over all ranges. */
    void tally(final String label, final long count)
    {
        tallies.merge(label, count, Long::sum);
    }

    void failMissing(final Supplier<String> subject)
    {
        tally(MISSING, 1);
        fail(samples.size() < SAMPLES ? subject.get() + " is missing" : "");
    }

    void failRepeated(final Supplier<String> subject)
    {
        tally(REPEATS, 1);
        fail(samples.size() < SAMPLES ? subject.get() + " is duplicated" : "");
    }

    /** Returns the table columns, or record fields, that were wrong at least once. */
    Set<String> wrongFields()
    {
        return wrongFields;
    }

    /** Merges another result of the same check into this one. The other result's note replaces the current note. */
    void add(final Check other)
    {
        itemCount += other.itemCount;
        failures += other.failures;
        other.samples.stream().limit(SAMPLES - samples.size()).forEach(samples::add);
        other.wrongFields.forEach(this::nameField);
        other.tallies.forEach(this::tally);
        note = other.note;
    }

    public void note(final String text)
    {
        note = text;
    }

    public boolean isOk()
    {
        return 0 == failures;
    }

    public String name()
    {
        return name;
    }

    /** Returns the number of checked items. */
    public long count()
    {
        return itemCount;
    }

    String reasons()
    {
        return String.join("; ", samples);
    }

    /** Returns the check's line in the report. */
    public String line()
    {
        final StringBuilder line = new StringBuilder(!isOk() ? "FAIL  " : 0 == itemCount ? "none  " : "ok    ")
            .append(name).append(": ").append(itemCount).append(" checked");
        tallies.forEach((label, count) -> line.append(", ").append(count).append(' ').append(label));
        if (!note.isEmpty())
        {
            line.append(", ").append(note);
        }
        if (!isOk())
        {
            line.append(", ").append(failures).append(" wrong")
                .append(wrongFields.isEmpty() ? "" : " (" + String.join(", ", wrongFields) + ")")
                .append(": ").append(reasons());
        }
        return line.toString();
    }
}
