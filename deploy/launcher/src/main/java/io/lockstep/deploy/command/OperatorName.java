package io.lockstep.deploy.command;

/** The name under which the audit trail records the user of a command. */
public final class OperatorName
{
    private static final int MAX_LENGTH = 64;

    private OperatorName()
    {
    }

    public static String get()
    {
        // Under sudo the process runs as the service's user, which names no person.
        final String user =
            System.getenv().getOrDefault("SUDO_USER", System.getProperty("user.name")).replaceAll("[^ -~]", "?");
        return user.substring(0, Math.min(user.length(), MAX_LENGTH));
    }
}
