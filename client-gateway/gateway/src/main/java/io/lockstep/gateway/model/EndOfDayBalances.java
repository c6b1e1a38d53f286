package io.lockstep.gateway.model;

import io.lockstep.gateway.model.file.ModelSerializer;
import io.lockstep.gateway.model.history.EvictableRecord;
import io.lockstep.gateway.model.history.HistoryQuery;

import java.util.ArrayList;
import java.util.List;

/**
 * An account's balances at the end of a day on which they changed.
 *
 * @param day UTC days since the epoch.
 * @param balances every balance that has ever changed.
 */
public record EndOfDayBalances(long day, List<BalanceView> balances) implements EvictableRecord
{
    static final EndOfDayBalances NONE = new EndOfDayBalances(0, List.of());

    EndOfDayBalances image(final ModelSerializer image)
    {
        final List<BalanceView> known = new ArrayList<>(balances);
        final long knownDay = image.value(day);
        image.each(known, BalanceView.NONE, (balance) -> balance.image(image));
        return new EndOfDayBalances(knownDay, List.copyOf(known));
    }

    @Override
    public long entryId()
    {
        return day;
    }

    @Override
    public long orderId()
    {
        return HistoryQuery.ANY_ORDER;
    }

    @Override
    public long timeNs()
    {
        return FundingHistory.DAY_NS * (day + 1) - 1;
    }

    /** Always 0: a day spans many events, and no query needs their sequence. */
    @Override
    public long eventSeq()
    {
        return 0;
    }
}
