package io.lockstep.service.ingress;

/**
 * Defines how a duplicate of a command is recognised when it has no idempotency key.
 *
 * @param scope the fields to compare.
 * @param requestTimeOffset the request time's offset in the command's block, or {@link #ABSENT}.
 * @param requestIdOffset the offset of the id that a CommandResult echoes, or {@link #ABSENT}.
 */
public record DeduplicationRule(Scope scope, int requestTimeOffset, int requestIdOffset)
{
    public static final int ABSENT = -1;

    /** The fields that a duplicate shares with the original command. */
    public enum Scope
    {
        /** All fields but the correlation id, because clients retry an order with its original request time. */
        ORDER,
        /** The same fields as {@link #ORDER}. */
        MOVE,
        /** The same fields as {@link #ORDER}, and all levels. */
        QUOTES,
        /** The same fields as {@link #ORDER}. */
        MONEY,
        /**
         * All fields, including the correlation id. Without that id, two distinct commands sent within one tick of the
         * client's clock could look identical.
         */
        CHANGE,
        /** The same fields as {@link #CHANGE}. */
        COMPLETION,
        /**
         * All fields and the session id. These commands have no request time, and different clients may use the same
         * correlation id.
         */
        ADMINISTRATION,
        /** Only the idempotency key. */
        KEY,
        /** Not deduplicated, because applying the command again is harmless. */
        NONE
    }

    public boolean isMoney()
    {
        return Scope.MONEY == scope || Scope.COMPLETION == scope;
    }
}
