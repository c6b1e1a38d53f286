package io.lockstep.gateway.store;

import com.datastax.oss.driver.api.core.cql.Row;
import io.lockstep.gateway.ApiErrors;

import java.time.Instant;

/**
 * Which events the tables of public trades, deposits, withdrawals and client order ids hold. A store that an earlier
 * release has filled lacks those from before its upgrade. Immutable.
 *
 * @param sinceSeq first event.
 * @param since    when it happened.
 */
record Coverage(long sinceSeq, Instant since)
{
    /**
     * Read it.
     *
     * @param store    to ask.
     * @param eventSeq that they must hold.
     * @return from when on they are whole.
     */
    static Coverage require(final StoreSession store, final long eventSeq)
    {
        final Row row =
            store.select("since_seq, since_at, event_seq FROM KS.history_progress WHERE id = ?", "main").one();
        if (null == row || row.getLong(2) < eventSeq)
        {
            throw ApiErrors.busy("the store has this history up to event " + (null == row ? 0 : row.getLong(2)) +
                ", this needs it up to " + eventSeq);
        }
        // Nothing has been written since the upgrade when there is no time.
        return new Coverage(row.getLong(0), row.isNull(1) ? Instant.now() : row.getInstant(1));
    }

    /** The tables of orders and fills are whole unless the bridge omits them, or once did. */
    static void requireOrders(final StoreSession store, final long progressEventSeq)
    {
        final Row row = store.select("since_seq, event_seq FROM KS.history_progress WHERE id = ?", "orders").one();
        if (null != row && (row.getLong(0) > 1 || row.getLong(1) < progressEventSeq))
        {
            throw ApiErrors.tooFarBack(
                "the store was told to omit old orders and trades; an administrator can have it filled with them");
        }
    }

    boolean isWhole()
    {
        return sinceSeq <= 1;
    }

    /** The page would lack what is older. */
    RuntimeException tooFarBack(final String what)
    {
        return ApiErrors.tooFarBack("the store has " + what + " from " + since +
            " on; an administrator can have it filled with the older ones");
    }
}
