package io.lockstep.deploy.command.admin;

import io.lockstep.settings.TextFile;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.concurrent.TimeUnit;

/**
 * An argument of an {@code admin} subcommand, and the HTTP parameter that carries it.
 *
 * @param option such as {@code --symbol}; null for a positional argument.
 * @param label names the value in the help.
 */
record AdminArgument(String option, String label, String parameter, Kind kind, boolean isRequired, String description)
{
    private static final long MS_PER_DAY = TimeUnit.DAYS.toMillis(1);

    enum Kind
    {
        /** Sent as it is typed. */
        TEXT,
        /** An option without a value, which sends {@code true}. */
        FLAG,
        /** A time; a date stands for its first millisecond. */
        START_TIME,
        /** A time; a date stands for its last millisecond. */
        END_TIME,
        /** A file, whose content is sent. */
        FILE
    }

    /**
     * @param usage as in a synopsis: {@code ACCOUNT}, {@code --id ID} or {@code --open}, in brackets if it is optional.
     *     The labels TIME and FILE select their kinds.
     */
    static AdminArgument of(final String parameter, final String usage, final String description)
    {
        final String[] words = usage.replaceAll("[\\[\\]]", "").split(" ");
        final String option = words[0].startsWith("--") ? words[0] : null;
        final String label = null == option ? words[0] : words.length > 1 ? words[1] : null;
        final Kind time = "endTime".equals(parameter) ? Kind.END_TIME : Kind.START_TIME;
        final Kind kind =
            null == label ? Kind.FLAG : "TIME".equals(label) ? time : "FILE".equals(label) ? Kind.FILE : Kind.TEXT;

        return new AdminArgument(option, label, parameter, kind, !usage.startsWith("["), description);
    }

    /** The name that the user knows it by. */
    String name()
    {
        return null == option ? label : option;
    }

    ArgSpec toSpec()
    {
        if (null == option)
        {
            return PositionalParamSpec.builder().paramLabel(label).type(String.class).required(isRequired)
                .arity(isRequired ? "1" : "0..1").description(description).build();
        }
        final OptionSpec.Builder spec = OptionSpec.builder(option).required(isRequired).description(description);

        return (Kind.FLAG == kind ? spec.type(Boolean.class).arity("0") : spec.type(String.class).paramLabel(label))
            .build();
    }

    /**
     * Converts the typed value to the parameter's.
     *
     * @throws IllegalArgumentException if it is not of this argument's kind.
     */
    String convert(final String text)
    {
        try
        {
            return switch (kind)
            {
                case TEXT, FLAG -> text;
                case START_TIME, END_TIME -> text.matches("[0-9]{13,}") ? text : Long.toString(epochMs(text));
                case FILE -> TextFile.read(Path.of(text)).text();
            };
        }
        catch (final DateTimeParseException ex)
        {
            throw new IllegalArgumentException(name() + ": must be a UTC date such as 2026-12-01, a time such as " +
                "2026-12-01T09:30:00Z, or milliseconds since 1970, not " + text, ex);
        }
        catch (final IOException ex)
        {
            throw new IllegalArgumentException(name() + ": cannot read " + text, ex);
        }
    }

    private long epochMs(final String text)
    {
        if (text.contains("T"))
        {
            return OffsetDateTime.parse(text).toInstant().toEpochMilli();
        }
        return LocalDate.parse(text).toEpochDay() * MS_PER_DAY + (Kind.END_TIME == kind ? MS_PER_DAY - 1 : 0);
    }
}
