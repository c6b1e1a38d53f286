package io.lockstep.deploy.process;

/** Quotes text as one shell word, so that printed commands can be pasted. Stateless. */
public final class ShellQuoter
{
    private static final String PLAIN = "[A-Za-z0-9_@%+=:,./-]+";

    private ShellQuoter()
    {
    }

    /** Adds quotes only where they are needed. */
    public static String of(final String text)
    {
        return text.matches(PLAIN) ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
