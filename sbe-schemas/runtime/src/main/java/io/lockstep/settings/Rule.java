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
 * Which values a key takes. Immutable.
 * <p>
 * A value is taken as typed where the rule allows it. Otherwise quotes, invisible characters and a comment behind the
 * value are removed, if the rest keeps the rule. Text that could belong to a name is never removed without a word.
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
     * @param wording that follows "must be".
     * @param parser  that answers null for text that breaks the rule.
     * @param <T>     type of the values.
     * @return a rule under which neither quotes nor {@code #} can be part of a value.
     */
    public static <T> Rule<T> of(final String wording, final Function<String, T> parser)
    {
        return new Rule<>(wording, parser, null);
    }

    /**
     * @param min  smallest value.
     * @param max  largest value.
     * @param unit of the number, or empty.
     * @return whole numbers in this range.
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

    /**
     * @param type whose constants are the choices, in any letter case.
     * @param <E>  the type.
     * @return the choices.
     */
    public static <E extends Enum<E>> Rule<E> choice(final Class<E> type)
    {
        final List<E> choices = Arrays.asList(type.getEnumConstants());
        final String names = choices.stream().map(Rule::print).collect(Collectors.joining(", "));
        return of("one of " + names, (text) -> choices.stream()
            .filter((choice) -> print(choice).equals(text.toLowerCase(Locale.ROOT))).findFirst().orElse(null));
    }

    /**
     * @return names and addresses of hosts.
     */
    public static Rule<String> host()
    {
        return matching("a host name or address", HOST);
    }

    /**
     * @return lists of names and addresses of hosts.
     */
    public static Rule<String> hosts()
    {
        return matching("host names or addresses, separated by commas", HOSTS);
    }

    /**
     * @return lists of {@code host:port}.
     */
    public static Rule<List<Endpoint>> endpoints()
    {
        return of("host:port,host:port,...", Endpoint::parseList);
    }

    /**
     * @return lists of {@code id=host:port}, without blanks.
     */
    public static Rule<String> members()
    {
        return of("0=host:port,1=host:port,...", Endpoint::parseMembers);
    }

    /**
     * @param wording that follows "must be".
     * @param pattern of the whole value.
     * @return texts that match the pattern.
     */
    public static Rule<String> matching(final String wording, final Pattern pattern)
    {
        return of(wording, (text) -> pattern.matcher(text).matches() ? text : null);
    }

    /**
     * @return files that exist and can be read.
     */
    public static Rule<Path> readableFile()
    {
        return of("a file that can be read", (text) ->
        {
            final Path path = parsePath(text);
            return null != path && Files.isReadable(path) && !Files.isDirectory(path) ? path : null;
        });
    }

    /**
     * @return files and folders that may not exist yet.
     */
    public static Rule<Path> path()
    {
        return new Rule<>("a path", Rule::parsePath, Files::exists);
    }

    /**
     * @return names that others have chosen.
     */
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

    /** Text that the rule reads as the same value. */
    static String print(final Object value)
    {
        if (value instanceof Enum<?> choice)
        {
            return choice.name().toLowerCase(Locale.ROOT);
        }
        return value instanceof List<?> list ?
            list.stream().map(String::valueOf).collect(Collectors.joining(",")) : String.valueOf(value);
    }

    String wording()
    {
        return wording;
    }

    /**
     * @param typed text of a value, with what an editor may have added.
     * @return its value, or null when it breaks the rule.
     */
    public T parse(final String typed)
    {
        final T exact = parser.apply(typed);
        if (null != exact && (null == isKnown || isKnown.test(exact)))
        {
            return exact;
        }
        if (null != isKnown)
        {
            return parser.apply(Typed.unquoted(Typed.trimmed(typed)));
        }
        final String visible = Typed.visible(typed);
        final String bare = Typed.withoutComment(visible);
        for (final String text : List.of(visible, Typed.unquoted(visible), bare, Typed.unquoted(bare)))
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
     * @param entry that has the value.
     * @return the value.
     * @throws SettingsException when it breaks the rule.
     */
    public T read(final PropertiesText.Entry entry)
    {
        final String typed = entry.value();
        if (null != isKnown && entry.isRemarked() && !Typed.withoutComment(typed).equals(typed) && !isKnownName(typed))
        {
            throw entry.refusal("ends with what looks like a comment: " + Typed.shown(typed) +
                "; write the comment on a line of its own, or \\# for a # that belongs to the value");
        }
        final T value = parse(typed);
        if (null == value)
        {
            throw entry.refusal("must be " + wording + ", not " + Typed.shown(typed));
        }
        return value;
    }

    private boolean isKnownName(final String typed)
    {
        final T value = parser.apply(typed);
        return null != value && isKnown.test(value);
    }
}
