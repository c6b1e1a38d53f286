package io.lockstep.settings;

import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Parses and validates the value of a setting. Immutable.
 * <p>
 * A valid value is used as typed. Otherwise quotes, invisible characters and a trailing comment are stripped, if the
 * rest is valid. Text that could be part of a name or path is never dropped silently.
 *
 * @param <T> type of the values.
 */
public final class Rule<T>
{
    private static final Pattern HOST = Pattern.compile("[A-Za-z0-9.:_%\\[\\]-]{1,255}");
    private static final Pattern HOSTS = Pattern.compile(HOST + "(?:, *" + HOST + ")*+");

    private final String wording;
    private final Function<String, T> parser;
    private final Predicate<T> isKnown;

    private Rule(final String wording, final Function<String, T> parser, final Predicate<T> isKnown)
    {
        this.wording = wording;
        this.parser = parser;
        this.isKnown = isKnown;
    }

    /**
     * Creates a rule for values that cannot contain quotes or {@code #}.
     *
     * @param wording completes "must be" in error messages.
     * @param parser returns null for invalid text.
     */
    public static <T> Rule<T> of(final String wording, final Function<String, T> parser)
    {
        return new Rule<>(wording, parser, null);
    }

    /**
     * Accepts whole numbers from {@code min} to {@code max} inclusive. The unit, which may be empty, is for messages.
     */
    public static Rule<Long> number(final long min, final long max, final String unit)
    {
        final String range = Long.MAX_VALUE == max ? ", at least " + min : " from " + min + " to " + max;
        return of("a whole number" + (unit.isEmpty() ? "" : " of " + unit) + range, (text) ->
        {
            try
            {
                final long value = Long.parseLong(text);
                return value >= min && value <= max ? value : null;
            }
            catch (final NumberFormatException ex)
            {
                return null;
            }
        });
    }

    /** Accepts the constants of an enum, ignoring case. */
    public static <E extends Enum<E>> Rule<E> choice(final Class<E> type)
    {
        final List<E> choices = Arrays.asList(type.getEnumConstants());
        final String names = choices.stream().map(Rule::print).collect(Collectors.joining(", "));
        return of("one of " + names, (text) -> choices.stream()
            .filter((choice) -> print(choice).equals(text.toLowerCase(Locale.ROOT))).findFirst().orElse(null));
    }

    /** Accepts a host name or IP address. */
    public static Rule<String> host()
    {
        return matching("a host name or address", HOST);
    }

    public static Rule<Boolean> flag()
    {
        return of("true or false", (text) -> text.matches("true|false") ? Boolean.valueOf(text) : null);
    }

    /** Accepts a comma-separated list of host names and IP addresses. */
    public static Rule<String> hosts()
    {
        return matching("host names or addresses, separated by commas", HOSTS);
    }

    /** Accepts a comma-separated list of {@code host:port}. */
    public static Rule<List<Endpoint>> endpoints()
    {
        return of("host:port,host:port,...", Endpoint::parseList);
    }

    /** Accepts a comma-separated list of {@code id=host:port}, and removes its whitespace. */
    public static Rule<String> members()
    {
        return of("0=host:port,1=host:port,...", Endpoint::parseMembers);
    }

    /** Accepts text that fully matches the pattern. The wording completes "must be" in error messages. */
    public static Rule<String> matching(final String wording, final Pattern pattern)
    {
        return of(wording, (text) -> pattern.matcher(text).matches() ? text : null);
    }

    /** Accepts the path of an existing, readable file. */
    public static Rule<Path> readableFile()
    {
        return of("a file that can be read", (text) ->
        {
            final Path path = parsePath(text);
            return null != path && Files.isReadable(path) && !Files.isDirectory(path) ? path : null;
        });
    }

    /** Accepts the path of a file or folder, which need not exist yet. */
    public static Rule<Path> path()
    {
        return new Rule<>("a path", Rule::parsePath, Files::exists);
    }

    /** Accepts any non-empty text, for names that an external system defines. */
    public static Rule<String> name()
    {
        return new Rule<>("a name", (text) -> text.isEmpty() ? null : text, (name) -> false);
    }

    private static Path parsePath(final String text)
    {
        try
        {
            return text.isEmpty() ? null : Path.of(text);
        }
        catch (final InvalidPathException ex)
        {
            return null;
        }
    }

    /** Formats a value so that its rule parses it back. */
    static String print(final Object value)
    {
        if (value instanceof Enum<?> choice && !(value instanceof Defaults))
        {
            return choice.name().toLowerCase(Locale.ROOT);
        }
        return value instanceof List<?> list ?
            list.stream().map(String::valueOf).collect(Collectors.joining(",")) : String.valueOf(value);
    }

    /** Completes "must be" in error messages. */
    public String wording()
    {
        return wording;
    }

    /** Parses a value as typed, or returns null if it is invalid. */
    public T parse(final String typed)
    {
        final T exact = parser.apply(typed);
        if (null != exact && (null == isKnown || isKnown.test(exact)))
        {
            return exact;
        }
        if (null != isKnown)
        {
            return parser.apply(ValueSanitizer.unquoted(ValueSanitizer.trimmed(typed)));
        }
        final String visible = ValueSanitizer.visible(typed);
        final String bare = ValueSanitizer.withoutComment(visible);
        for (final String text :
            List.of(visible, ValueSanitizer.unquoted(visible), bare, ValueSanitizer.unquoted(bare)))
        {
            final T value = parser.apply(text);
            if (null != value)
            {
                return value;
            }
        }
        return null;
    }

    /**
     * Parses an entry's value.
     *
     * @throws SettingsException when the value is invalid.
     */
    public T read(final PropertiesParser.Entry entry)
    {
        final String typed = entry.value();
        if (null != isKnown && entry.isRemarked() && !ValueSanitizer.withoutComment(typed).equals(typed) &&
            !isKnownName(typed))
        {
            throw entry.error("ends with what looks like a comment: " + ValueSanitizer.shown(typed) +
                "; write the comment on a line of its own, or \\# for a # that belongs to the value");
        }
        final T value = parse(typed);
        if (null == value)
        {
            throw entry.error("must be " + wording + ", not " + ValueSanitizer.shown(typed));
        }
        return value;
    }

    private boolean isKnownName(final String typed)
    {
        final T value = parser.apply(typed);
        return null != value && isKnown.test(value);
    }
}
