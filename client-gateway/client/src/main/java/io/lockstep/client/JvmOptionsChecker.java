package io.lockstep.client;

/**
 * Checks for the JVM option that Agrona needs. Without it, Agrona fails with an error that does not name the option.
 */
final class JvmOptionsChecker
{
    private static final String PACKAGE = "jdk.internal.misc";

    private JvmOptionsChecker()
    {
    }

    /** Throws unless the JDK's internal package is exported to Agrona's module. */
    static void check(final Module agrona)
    {
        if (!Object.class.getModule().isExported(PACKAGE, agrona))
        {
            throw new IllegalStateException("Java must be started with --add-opens java.base/" + PACKAGE + "=" +
                (agrona.isNamed() ? agrona.getName() : "ALL-UNNAMED"));
        }
    }
}
