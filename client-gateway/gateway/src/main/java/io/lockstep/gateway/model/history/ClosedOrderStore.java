package io.lockstep.gateway.model.history;

import io.lockstep.gateway.model.file.ModelSerializer;
import io.lockstep.gateway.model.file.OrderCodec;
import io.lockstep.projection.OrderView;
import org.agrona.collections.Long2LongHashMap;

/** The retained closed orders of all accounts, in the layout of {@link OrderCodec}. Not thread-safe. */
public final class ClosedOrderStore
{
    public static final int NO_SLOT = -1;
    public static final int MAX_ID_LENGTH = 36;

    private static final int ORDER_ID_OFFSET = 0;
    private static final int ACCOUNT_ID_OFFSET = 8;
    private static final int ID_LENGTH_OFFSET = 20;
    private static final int ID_OFFSET = 24;
    /** The following offsets are relative to the end of the client order id. */
    private static final int CREATE_TIME_OFFSET = 56;
    private static final int UPDATE_TIME_OFFSET = 112;
    private static final int EVENT_SEQ_OFFSET = 120;
    private static final int HAS_EXTRAS_OFFSET = 154;

    private final RecordSlab slab = new RecordSlab(ID_OFFSET + MAX_ID_LENGTH + HAS_EXTRAS_OFFSET + Short.BYTES);
    private final ModelSerializer scratch = ModelSerializer.empty();
    private final Long2LongHashMap slotByOrderId = new Long2LongHashMap(NO_SLOT);

    /** A flyweight, which is valid until its order is removed. */
    public record Entry(RecordSlab slab, int slot) implements OrderHistoryEntry
    {
        /** Returns a copy. */
        @Override
        public OrderView order()
        {
            return OrderCodec.image(slab.reader(slot), OrderCodec.BLANK);
        }

        @Override
        public long orderId()
        {
            return slab.getLong(slot, ORDER_ID_OFFSET);
        }

        public long accountId()
        {
            return slab.getLong(slot, ACCOUNT_ID_OFFSET);
        }

        /** Copies the id, and returns its length. */
        public int getClientOrderId(final byte[] target)
        {
            final int length = slab.getInt(slot, ID_LENGTH_OFFSET);
            slab.getBytes(slot, ID_OFFSET, target, length);
            return length;
        }

        @Override
        public long createTimeNs()
        {
            return slab.getLong(slot, endOfId() + CREATE_TIME_OFFSET);
        }

        @Override
        public long timeNs()
        {
            return slab.getLong(slot, endOfId() + UPDATE_TIME_OFFSET);
        }

        @Override
        public long eventSeq()
        {
            return slab.getLong(slot, endOfId() + EVENT_SEQ_OFFSET);
        }

        /** Whether the order has extra fields. Only an order with them can be a replacement in a chain. */
        public boolean hasExtras()
        {
            return 0 != slab.getShort(slot, endOfId() + HAS_EXTRAS_OFFSET);
        }

        private int endOfId()
        {
            return ID_OFFSET + slab.getInt(slot, ID_LENGTH_OFFSET);
        }
    }

    public RingLayout<Entry> layout()
    {
        return new RingLayout.Slots<>(this::at, Entry::slot);
    }

    public Entry add(final OrderView order)
    {
        scratch.clear();
        OrderCodec.image(scratch, order);
        final int slot = slab.add(scratch);
        slotByOrderId.put(order.orderId(), slot);
        return at(slot);
    }

    /** Takes the progress of an order that has changed since it closed. An evicted order is ignored. */
    public void update(final OrderView order)
    {
        final int slot = (int)slotByOrderId.get(order.orderId());
        if (NO_SLOT != slot)
        {
            scratch.clear();
            OrderCodec.image(scratch, order);
            slab.replaceFirstSlot(slot, scratch);
        }
    }

    public void remove(final Entry entry)
    {
        slotByOrderId.remove(entry.orderId());
        slab.free(entry.slot());
    }

    public Entry at(final int slot)
    {
        return new Entry(slab, slot);
    }

    /** Returns a copy, or null. */
    public OrderView order(final long orderId)
    {
        final int slot = (int)slotByOrderId.get(orderId);
        return NO_SLOT == slot ? null : at(slot).order();
    }

    public void save(final ModelSerializer image, final Entry entry)
    {
        if (image.isSince(ModelSerializer.FORMAT))
        {
            slab.copy(entry.slot(), image);
        }
        else
        {
            OrderCodec.image(image, entry.order());
        }
    }

    /** Without the index. */
    public long heapBytes()
    {
        return slab.heapBytes();
    }
}
