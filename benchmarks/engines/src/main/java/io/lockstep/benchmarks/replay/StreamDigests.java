package io.lockstep.benchmarks.replay;

import java.util.Map;
import java.util.TreeMap;

/**
 * The digests of a stream's outcome, as its format defines them. Either engine feeds them in this order: events as they
 * happen; the final books, by ascending symbol, asks before bids, best price first; the final balances, by ascending
 * user and currency. Prices are in price steps. Single-threaded.
 */
public final class StreamDigests
{
    /** Event kind: a trade. */
    public static final int TRADE = 0;
    /** Event kind: a cancel or a reduction. */
    public static final int REDUCE = 1;
    /** Event kind: the remainder of an order that was neither traded nor left resting in the book. */
    public static final int REJECT = 2;
    /** Event kind: a command that did not succeed. */
    public static final int NON_SUCCESS = 3;
    /** Event flag: the incoming or modified order has closed. */
    public static final int TAKER_COMPLETED = 1;
    /** Trade flag: the resting order has closed. */
    public static final int MAKER_COMPLETED = 2;

    private static final int SUCCESS = 100;

    private final Digest trades = new Digest();
    private final Digest results = new Digest();
    /**
     * The format leaves the fields of a NON_SUCCESS record undefined. There is therefore one event digest for each way
     * to fill them: with the command's ids, with zeros, or with all of the command's fields.
     */
    private final Digest[] events = {new Digest(), new Digest(), new Digest()};
    private final Digest l2 = new Digest();
    private final Digest l3 = new Digest();
    private final Digest balances = new Digest();
    private final Digest balancesWithLocked = new Digest();
    private final TreeMap<Integer, Long> resultCodes = new TreeMap<>();
    private long tradeCount;

    /**
     * Adds a matching event.
     *
     * @param seq sequence number of the command.
     * @param takerOrderId order that the command refers to.
     * @param makerOrderId resting order; 0 for none.
     * @param makerUid user of the resting order; 0 for none.
     * @param bidderHoldPrice price at which the buyer's funds are held.
     */
    public void onEvent(
        final int kind,
        final int flags,
        final long seq,
        final long takerOrderId,
        final long takerUid,
        final long makerOrderId,
        final long makerUid,
        final long price,
        final long lots,
        final long bidderHoldPrice)
    {
        if (TRADE == kind)
        {
            trades.mix(seq).mix(takerOrderId).mix(makerOrderId).mix(price).mix(lots);
            tradeCount++;
        }
        for (final Digest digest : events)
        {
            digest.mix(kind).mix(seq).mix(takerOrderId).mix(takerUid).mix(makerOrderId).mix(makerUid)
                .mix(price).mix(lots).mix(bidderHoldPrice).mix(flags);
        }
    }

    /** Adds a command's exchange-core result code, with the command's fields. */
    public void onResult(
        final int resultCode,
        final long seq,
        final long orderId,
        final long uid,
        final long price,
        final long lots,
        final long reservePrice)
    {
        results.mix(seq).mix(resultCode);
        resultCodes.merge(resultCode, 1L, Long::sum);
        if (SUCCESS != resultCode)
        {
            nonSuccess(events[0], seq, orderId, uid, 0, 0, 0);
            nonSuccess(events[1], seq, 0, 0, 0, 0, 0);
            nonSuccess(events[2], seq, orderId, uid, price, lots, reservePrice);
        }
    }

    private static void nonSuccess(
        final Digest digest,
        final long seq,
        final long orderId,
        final long uid,
        final long price,
        final long lots,
        final long reservePrice)
    {
        digest.mix(NON_SUCCESS).mix(seq).mix(orderId).mix(uid).mix(0).mix(0)
            .mix(price).mix(lots).mix(reservePrice).mix(0);
    }

    /** Adds a price level of the final book. The side is 0 for asks, 1 for bids. */
    public void onLevel(final int symbolId, final int side, final long price, final long lots, final long orders)
    {
        l2.mix(symbolId).mix(side).mix(price).mix(lots).mix(orders);
    }

    /**
     * Adds an order of the final book. The side is 0 for an ask, 1 for a bid. {@code size} includes the filled lots.
     */
    public void onOrder(
        final int symbolId,
        final int side,
        final long orderId,
        final long uid,
        final long price,
        final long size,
        final long filled,
        final long reservePrice)
    {
        l3.mix(symbolId).mix(side).mix(orderId).mix(uid).mix(price).mix(size).mix(filled).mix(reservePrice);
    }

    /** Adds a final balance. */
    public void onBalance(final long uid, final int currency, final long free, final long locked)
    {
        if (0 != free)
        {
            balances.mix(uid).mix(currency).mix(free);
        }
        if (0 != free || 0 != locked)
        {
            balancesWithLocked.mix(uid).mix(currency).mix(free).mix(locked);
        }
    }

    /**
     * Adds the result codes, the trade count and the digests to the values.
     *
     * @param expectedEvent expected event digest, or null; selects the interpretation of the format that matches it.
     */
    public void addTo(final Map<String, String> values, final String expectedEvent)
    {
        values.put("resultCodes", resultCodes.toString());
        values.put("trades.count", Long.toString(tradeCount));
        values.put("digest.trade", trades.toString());
        values.put("digest.event", eventDigest(expectedEvent));
        values.put("digest.result", results.toString());
        values.put("digest.l2", l2.toString());
        values.put("digest.l3", l3.toString());
        values.put("digest.balances", balances.toString());
        values.put("digest.balancesWithLocked", balancesWithLocked.toString());
        values.put("digest.selftest.mix(1,2,3)", new Digest().mix(1).mix(2).mix(3).toString());
    }

    private String eventDigest(final String expected)
    {
        for (final Digest digest : events)
        {
            if (digest.toString().equals(expected))
            {
                return expected;
            }
        }
        return events[0].toString();
    }
}
