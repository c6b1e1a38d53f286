package io.lockstep.client.event;

/**
 * Thrown for an event, or an enum value in it, that this version does not know. The event may move money, so it must
 * not be skipped: the consumer must be upgraded.
 */
public final class UnknownEventException extends RuntimeException
{
    private static final long serialVersionUID = 1;

    UnknownEventException(final String message)
    {
        super(message);
    }
}
