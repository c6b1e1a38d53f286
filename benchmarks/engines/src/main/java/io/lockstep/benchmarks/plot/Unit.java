package io.lockstep.benchmarks.plot;

import java.util.Arrays;
import java.util.Locale;

/** The unit of a panel's values, which decides how they are formatted. */
public enum Unit
{
    /** A plain number. */
    NUMBER,
    /** A count per second. */
    RATE,
    /** Bytes. */
    BYTES,
    /** Seconds. */
    SECONDS,
    /** Nanoseconds. */
    NANOSECONDS,
    /** A fraction of 1, shown as a percentage. */
    SHARE;

    private static final double[] STEPS = {1, 2, 4, 6, 8, 10};

    /** Formats a value with its unit, and with at most two decimals. */
    public String text(final double value)
    {
        return switch (this)
        {
            case BYTES -> scaled(value, 1024, "B", "KB", "MB", "GB", "TB");
            case SECONDS -> value != 0 && Math.abs(value) < 1 ? number(value * 1e3) + " ms" : number(value) + " s";
            case NANOSECONDS -> SECONDS.text(value / 1e9);
            case SHARE -> number(value * 100) + " %";
            case RATE -> scaled(value, 1000, "/s", "k/s", "M/s");
            default -> scaled(value, 1000, "", "k", "M", "G");
        };
    }

    /** Rounds up to a round number for the end of an axis. */
    double roundUp(final double value)
    {
        if (0 == value)
        {
            return 1;
        }
        if (BYTES == this)
        {
            return Math.pow(2, Math.ceil(Math.log(value) / Math.log(2)));
        }
        final double power = Math.pow(10, Math.floor(Math.log10(value)));
        return Arrays.stream(STEPS).map((step) -> step * power).filter((end) -> value <= end).min().orElse(value);
    }

    private static String scaled(final double value, final double step, final String... units)
    {
        int power = 0;
        double rest = value;
        while (power < units.length - 1 && Math.abs(rest) >= step)
        {
            rest /= step;
            power++;
        }
        return (number(rest) + ' ' + units[power]).trim();
    }

    private static String number(final double value)
    {
        final String text = String.format(Locale.ROOT, Math.abs(value) < 10 ? "%.2f" : "%.0f", value);
        return text.contains(".") ? text.replaceAll("\\.?0+$", "") : text;
    }
}
