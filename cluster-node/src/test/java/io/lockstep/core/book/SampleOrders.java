package io.lockstep.core.book;

import io.lockstep.core.instrument.Asset;
import io.lockstep.core.instrument.Instrument;
import io.lockstep.core.instrument.InstrumentDefinition;
import io.lockstep.core.instrument.ReferenceData;
import io.lockstep.core.types.Code16;
import io.lockstep.core.types.InstrumentStatus;
import io.lockstep.core.types.OrderType;
import io.lockstep.core.types.SelfTradePrevention;
import io.lockstep.core.types.Side;
import io.lockstep.core.types.TimeInForce;
import io.lockstep.core.ubs.UBSCore;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/** Creates unfunded orders of one instrument, in their own memory, for tests of the order containers. */
public final class SampleOrders
{
    /** Who they are of. */
    public final UBSCore ubs = new UBSCore();
    /** What they trade. */
    public final ReferenceData referenceData = new ReferenceData();
    /** Where they lie. */
    public final BookAllocator memory = new BookAllocator(ubs, referenceData);
    /** What the next one will be; a limit order to buy. */
    public final OrderDraft draft = new OrderDraft();
    private final Order view = memory.newView();

    /**
     * @param accountCount of owners, with ids from 10 on.
     */
    public SampleOrders(final int accountCount)
    {
        for (int i = 0; i < accountCount; i++)
        {
            ubs.createAccount(i + 10, 0);
        }
        draft.instrument = instrument();
        draft.side = Side.BUY;
        draft.orderType = OrderType.LIMIT;
        draft.timeInForce = TimeInForce.GTC;
        draft.selfTradePrevention = SelfTradePrevention.EXPIRE_TAKER;
        draft.priceTicks = 7;
        draft.quantityLots = 8;
        draft.stopTicks = NULL_VALUE;
        draft.quoteQuantity = NULL_VALUE;
        draft.displayLots = NULL_VALUE;
        draft.expireTimeNs = NULL_VALUE;
        draft.clientOrderId.set("id");
    }

    private Instrument instrument()
    {
        referenceData.add(new Asset(1, 0, Code16.of("BASE")));
        referenceData.add(new Asset(2, 0, Code16.of("QUOTE")));
        return referenceData.add(new InstrumentDefinition(
            1, Code16.of("BASE_QUOTE"), 1, 2, 0, 0, 1, 1, Long.MAX_VALUE, 1, 1, 1_000, 0, 1_000_000, NULL_VALUE, 4, 0,
            0, 0, InstrumentStatus.TRADING));
    }

    /**
     * @param orderId      of the new order.
     * @param accountIndex of its owner.
     * @return the new order, valid until the next call.
     */
    public Order create(final long orderId, final int accountIndex)
    {
        draft.orderId = orderId;
        draft.accountIndex = accountIndex;
        return memory.create(draft, view);
    }

    /**
     * @param place of an order.
     * @return the order, valid until the next call.
     */
    public Order at(final int place)
    {
        return view.at(place);
    }
}
