package io.lockstep.gateway.cluster;

/**
 * The origin of a command or a read, for admission control.
 *
 * @param lane     whose capacity it uses.
 * @param clientId the account, or a hash of the address when there is none.
 */
public record Requester(Lane lane, long clientId)
{
    /** A request without a key or a known address. */
    public static final Requester ANONYMOUS = new Requester(Lane.QUERY, 0);

    /** Each lane has its own capacity, so a flood in one rejects nothing in another. */
    public enum Lane
    {
        /** Changes nothing. */
        QUERY,
        /** Orders, their changes, and movements of money. */
        TRADE,
        /** Cancels of every kind, countdowns included. */
        CANCEL,
        /** Administration other than halts. */
        ADMIN,
        /** Stops the exchange, a market or an account. */
        HALT
    }
}
