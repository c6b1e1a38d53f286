package io.lockstep.benchmarks.replay;

import java.nio.file.Path;

/** A file that cannot be replayed. The message names the file, the position, the field and the violated rule. */
final class BadInputException extends RuntimeException
{
    private static final long serialVersionUID = 1;

    private BadInputException(final String message)
    {
        super(message);
    }

    /** Reports a rule that the file violates as a whole. */
    static BadInputException of(final Path file, final String rule)
    {
        return new BadInputException(file + ": " + rule);
    }

    /** Reports an invalid field. {@code place} is the number of its record or line. */
    static BadInputException of(
        final Path file, final String place, final String field, final String rule, final Object found)
    {
        return new BadInputException(file + ": " + place + ": " + field + ": " + rule + ", found " + found);
    }
}
