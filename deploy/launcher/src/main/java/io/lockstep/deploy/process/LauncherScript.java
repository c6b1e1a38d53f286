package io.lockstep.deploy.process;

/** The path of the {@code lockstep} script as the user typed it, for use in printed command lines. Stateless. */
public final class LauncherScript
{
    private static final String COMMAND = "lockstep.command";

    private LauncherScript()
    {
    }

    /** The path quoted for a shell, such as {@code deploy/lockstep}. */
    public static String command()
    {
        return ShellQuoter.of(program());
    }

    /** The path unquoted, for a {@link ProcessBuilder}. */
    public static String program()
    {
        return System.getProperty(COMMAND, "deploy/lockstep");
    }
}
