package io.lockstep.settlement.cql;

import io.lockstep.settlement.source.SettlementEvent;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Wraps another projection and adds the rows of balances, writing each at most once per interval. The position does not
 * advance past held-back rows, so that any writer can resume from it. Single-threaded.
 */
final class HeldBalances implements Projection
{
    /** Bounds the memory, at about 200 bytes each. */
    private static final int MAX_HELD = 100_000;

    private final Projection others;
    private final TradeRowBuilder balances;
    private final long intervalNs;
    private long releasedNs;

    HeldBalances(final Projection others, final KeyRange range, final long intervalMs)
    {
        this.others = others;
        balances = new TradeRowBuilder(System::currentTimeMillis, range);
        intervalNs = TimeUnit.MILLISECONDS.toNanos(intervalMs);
        releasedNs = System.nanoTime() - intervalNs;
    }

    @Override
    public List<Row> map(final List<SettlementEvent> batch, final Instant wholeAfter)
    {
        balances.hold(batch);
        return others.map(batch, wholeAfter);
    }

    @Override
    public List<Row> release(final boolean isUrgent)
    {
        final List<Row> rows = new ArrayList<>(others.release(isUrgent));
        final long nowNs = System.nanoTime();
        if (0 != balances.heldCount() &&
            (isUrgent || nowNs - releasedNs >= intervalNs || balances.heldCount() >= MAX_HELD))
        {
            releasedNs = nowNs;
            balances.release(rows);
        }
        return rows;
    }

    @Override
    public SettlementEvent complete(final SettlementEvent last)
    {
        return 0 == balances.heldCount() ? others.complete(last) : null;
    }
}
