package io.lockstep.benchmarks.replay;

import java.nio.file.Path;

/** A file that cannot be replayed. The message names the file, the position, the field and the violated rule. */
final class BadInput extends RuntimeException
{
    private static final long serialVersionUID = 1;

    private BadInput(final String message)
    {
        super(message);
    }

    /** Reports a rule that the file violates as a whole. */
    static BadInput of(final Path file, final String rule)
    {
        return new BadInput(file + ": " + rule);
    }

    /** Reports an invalid field. {@code place} is the number of its record or line. */
    static BadInput of(
        final Path file, final String place, final String field, final String rule, final Object found)
    {
        return new BadInput(file + ": " + place + ": " + field + ": " + rule + ", found " + found);
    }
}
