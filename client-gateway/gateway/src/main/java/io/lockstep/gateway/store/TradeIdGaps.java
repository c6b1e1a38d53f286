package io.lockstep.gateway.store;

import java.util.ArrayList;
import java.util.List;

/**
 * The ranges of trade ids that restores have skipped. It maps trade ids to ordinals, which have no gaps. Immutable.
 *
 * @param gaps in ascending order.
 */
record TradeIdGaps(List<Gap> gaps)
{
    static final TradeIdGaps NONE = new TradeIdGaps(List.of());

    /** No trade has an id between these two. */
    record Gap(long lastId, long nextId)
    {
    }

    static TradeIdGaps read(final StoreSession store)
    {
        final List<Gap> gaps = new ArrayList<>();
        // A bridge of an earlier release does not create the table. Such a bridge cannot have processed a restore
        // either, so there are no gaps.
        if (store.hasTable("trade_id_gaps"))
        {
            store.select("last_trade_id, next_trade_id FROM KS.trade_id_gaps WHERE id = ?", 0)
                .forEachRemaining((row) -> gaps.add(new Gap(row.getLong(0), row.getLong(1))));
        }
        return new TradeIdGaps(gaps);
    }

    /** The number of trades up to an id. */
    long ordinalOf(final long tradeId)
    {
        long ordinal = tradeId;
        for (final Gap gap : gaps)
        {
            ordinal -= tradeId <= gap.lastId ? 0 : Math.min(tradeId, gap.nextId - 1) - gap.lastId;
        }
        return ordinal;
    }

    long idOf(final long ordinal)
    {
        long tradeId = ordinal;
        for (final Gap gap : gaps)
        {
            tradeId += tradeId <= gap.lastId ? 0 : gap.nextId - 1 - gap.lastId;
        }
        return tradeId;
    }

    /** The highest id up to this one that is not skipped. */
    long floor(final long tradeId)
    {
        return idOf(ordinalOf(tradeId));
    }

    /** The lowest id from this one on that is not skipped. */
    long ceiling(final long tradeId)
    {
        return idOf(ordinalOf(tradeId - 1) + 1);
    }
}
