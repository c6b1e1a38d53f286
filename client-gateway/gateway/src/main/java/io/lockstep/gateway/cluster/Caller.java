package io.lockstep.gateway.cluster;

/**
 * The origin of a command or a read, for admission control.
 *
 * @param lane the lane whose capacity it uses.
 * @param clientId the account, or a hash of the IP address if there is no account.
 */
public record Caller(Lane lane, long clientId)
{
    /** A request without a key or a known address. */
    public static final Caller ANONYMOUS = new Caller(Lane.QUERY, 0);

    /**
     * A class of requests for admission control. Each lane has its own capacity, so a flood in one lane causes no
     * rejects in another.
     */
    public enum Lane
    {
        /** Requests that change nothing. */
        QUERY,
        /** Orders, amendments, deposits and transfers. */
        TRADE,
        /** Withdrawals, whose results may wait for the standby. */
        PAYOUT,
        /** Cancels of every kind, including the dead man's switch. */
        CANCEL,
        /** Administration other than halts. */
        ADMIN,
        /** Commands that halt the exchange, a market or an account. */
        HALT
    }
}
