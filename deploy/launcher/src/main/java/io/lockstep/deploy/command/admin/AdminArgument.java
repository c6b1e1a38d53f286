package io.lockstep.deploy.command.admin;

import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Locale;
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

    static AdminArgument positional(final String label, final String parameter, final String description)
    {
        return new AdminArgument(null, label, parameter, Kind.TEXT, true, description);
    }

    /** An optional option that is named after its parameter: {@code tickSize} becomes {@code --tick-size}. */
    static AdminArgument option(final String parameter, final String label, final String description)
    {
        final String option = "--" + parameter.replaceAll("([A-Z]|[0-9]+)", "-$1").toLowerCase(Locale.ROOT);

        return new AdminArgument(option, label, parameter, Kind.TEXT, false, description);
    }

    static AdminArgument flag(final String parameter, final String description)
    {
        return option(parameter, null, description).ofKind(Kind.FLAG);
    }

    AdminArgument named(final String newOption)
    {
        return new AdminArgument(newOption, label, parameter, kind, isRequired, description);
    }

    AdminArgument sentAs(final String newParameter)
    {
        return new AdminArgument(option, label, newParameter, kind, isRequired, description);
    }

    AdminArgument ofKind(final Kind newKind)
    {
        return new AdminArgument(option, label, parameter, newKind, isRequired, description);
    }

    AdminArgument required(final boolean isNeeded)
    {
        return new AdminArgument(option, label, parameter, kind, isNeeded, description);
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
                case FILE -> Files.readString(Path.of(text));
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
