package io.lockstep.settlement.cql;

import java.util.concurrent.CompletableFuture;

/** Storage of the writer leases, with compare-and-set updates. */
interface LeaseTable
{
    /** The value of a row that does not exist. */
    Writer NONE = new Writer(0, "");

    /**
     * The value of a lease row.
     *
     * @param epoch incremented by each renewal.
     * @param owner the holder's name, or empty if the lease is free.
     */
    record Writer(long epoch, String owner)
    {
        boolean isFree()
        {
            return owner.isEmpty();
        }
    }

    /** Returns the row's value, or {@link #NONE}. */
    Writer read(String id);

    /** Returns the value in whichever replica responds first, which may be outdated. */
    Writer peek(String id);

    /** Replaces {@code before} with {@code after}, which has a higher epoch. Returns false if the epoch has changed. */
    boolean renew(String id, Writer before, Writer after);

    /** As {@link #renew}, without waiting. Uses a short timeout. */
    CompletableFuture<Boolean> renewAsync(String id, Writer before, Writer after);

    /** Clears the holder, if the row still has this epoch. Uses a short timeout. */
    void free(String id, long epoch);
}
