package io.lockstep.gateway.model.history;

import io.lockstep.gateway.model.file.ModelSerializer;

/** The retained trades of all accounts, in the layout of {@link AccountTrade#image}. Not thread-safe. */
public final class AccountTradeStore
{
    private static final int TRADE_ID_OFFSET = 0;
    private static final int TIME_OFFSET = 32;
    private static final int ORDER_ID_OFFSET = 46;
    private static final int EVENT_SEQ_OFFSET = 78;
    private static final int LENGTH = 86;

    private final RecordSlab slab = new RecordSlab(LENGTH);
    private final ModelSerializer scratch = ModelSerializer.empty();

    /** A flyweight, which is valid until its trade is removed. */
    public record Entry(RecordSlab slab, int slot) implements EvictableRecord
    {
        /** Returns a copy. */
        public AccountTrade trade()
        {
            return AccountTrade.NONE.image(slab.reader(slot));
        }

        @Override
        public long entryId()
        {
            return slab.getLong(slot, TRADE_ID_OFFSET);
        }

        @Override
        public long orderId()
        {
            return slab.getLong(slot, ORDER_ID_OFFSET);
        }

        @Override
        public long timeNs()
        {
            return slab.getLong(slot, TIME_OFFSET);
        }

        @Override
        public long eventSeq()
        {
            return slab.getLong(slot, EVENT_SEQ_OFFSET);
        }
    }

    public RingLayout<Entry> layout()
    {
        return new RingLayout.Slots<>((slot) -> new Entry(slab, slot), Entry::slot);
    }

    public Entry add(final AccountTrade trade)
    {
        scratch.clear();
        trade.image(scratch);
        return new Entry(slab, slab.add(scratch));
    }

    public void remove(final Entry entry)
    {
        slab.free(entry.slot());
    }

    /** Saves a trade, or loads and adds one. */
    public Entry image(final ModelSerializer image, final Entry known)
    {
        if (image.isReading())
        {
            return add(AccountTrade.NONE.image(image));
        }
        if (image.isSince(ModelSerializer.FORMAT))
        {
            slab.copy(known.slot(), image);
        }
        else
        {
            known.trade().image(image);
        }
        return known;
    }

    public long heapBytes()
    {
        return slab.heapBytes();
    }
}
