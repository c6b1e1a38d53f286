package io.lockstep.core.reference;

/**
 * Who sends a command.
 *
 * @param name of the API key, or of the SBE principal.
 * @param isCorrection whether an operator's audit reason starts with "restore:".
 */
public record Sender(String name, Role role, boolean isCorrection)
{
    public enum Role
    {
        API_KEY, CASHIER, OPERATOR
    }

    static final Sender OPERATOR = new Sender("1", Role.OPERATOR, false);
    static final Sender CORRECTOR = new Sender("1", Role.OPERATOR, true);
    /** The node that prepares a restore. */
    static final Sender PREPARER = new Sender("3", Role.OPERATOR, false);
    static final Sender CASHIER = new Sender("2", Role.CASHIER, false);

    static Sender key(final String name)
    {
        return new Sender(name, Role.API_KEY, false);
    }

    /** An API key and a principal of the same name are two persons. */
    String person()
    {
        return (Role.API_KEY == role ? "key " : "principal ") + name;
    }

    String reason()
    {
        return (isCorrection ? "restore:" : "ticket-of-") + name;
    }

    /** Each role has one session. */
    long sessionId()
    {
        return role.ordinal();
    }
}
