package io.lockstep.benchmarks.replay;

import io.lockstep.core.NoEvents;
import io.lockstep.core.Trade;
import io.lockstep.core.book.Order;
import io.lockstep.core.types.CloseReason;
import io.lockstep.core.types.OrderStatus;
import io.lockstep.core.types.RejectCode;
import io.lockstep.core.types.RequestId;
import io.lockstep.core.types.Side;
import io.lockstep.core.ubs.BalanceLeg;

import java.util.HashMap;
import java.util.Map;

/**
 * Converts the core's events into exchange-core's terms: it maps order ids, and updates the recorder and the ledger.
 */
final class ReplayListener extends NoEvents
{
    private final Map<Long, StreamOrder> byOurId = new HashMap<>();
    private final StreamRecorder recorder;
    private final ExchangeCoreLedger ledger;
    private StreamOrder arriving;
    private long remainderLots;
    private RejectCode rejection = RejectCode.NONE;

    ReplayListener(final StreamRecorder recorder, final ExchangeCoreLedger ledger)
    {
        this.recorder = recorder;
        this.ledger = ledger;
    }

    /** Sets the order that the next command places or moves. */
    void arriving(final StreamOrder order)
    {
        arriving = order;
        remainderLots = 0;
    }

    /** Returns the lots of the latest incoming order that were neither traded nor left resting in the book. */
    long remainderLots()
    {
        return remainderLots;
    }

    /** Returns the code of an unexpected reject by the core, or NONE. */
    RejectCode rejection()
    {
        return rejection;
    }

    /** Clears the last reject, which was expected. */
    void clearRejection()
    {
        rejection = RejectCode.NONE;
    }

    StreamOrder orderOf(final long ourOrderId)
    {
        return byOurId.get(ourOrderId);
    }

    @Override
    public void onOrderAccepted(
        final Order order, final long accountSeq, final int holdAsset, final BalanceLeg after)
    {
        arrive(order);
    }

    @Override
    public void onOrderReplaced(
        final Order order, final Order replaced, final long accountSeq, final int holdAsset, final BalanceLeg after)
    {
        byOurId.remove(replaced.orderId());
        arrive(order);
    }

    @Override
    public void onOrderMoved(
        final Order order, final long accountSeq, final int holdAsset, final long addedAmount, final BalanceLeg after)
    {
        arriving.price = order.priceTicks();
    }

    private void arrive(final Order order)
    {
        arriving.ourOrderId = order.orderId();
        arriving.ourLots = order.quantityLots();
        arriving.isLive = true;
        arriving.price = order.priceTicks();
        byOurId.put(order.orderId(), arriving);
    }

    @Override
    public void onTrade(final Trade trade)
    {
        final boolean isTakerBuyer = Side.BUY == trade.takerSide();
        final Order ourTaker = isTakerBuyer ? trade.buyer() : trade.seller();
        final Order ourMaker = isTakerBuyer ? trade.seller() : trade.buyer();
        final StreamOrder taker = byOurId.get(ourTaker.orderId());
        final StreamOrder maker = byOurId.get(ourMaker.orderId());
        recorder.trade(taker, maker, trade.priceTicks(), trade.lots(),
            0 == ourTaker.leavesLots(), 0 == ourMaker.leavesLots());
        ledger.settle(taker, maker, trade.priceTicks(), trade.lots());
        fill(taker, ourTaker, trade.lots());
        fill(maker, ourMaker, trade.lots());
    }

    private void fill(final StreamOrder order, final Order ours, final long lots)
    {
        order.filled += lots;
        if (0 == ours.leavesLots())
        {
            order.isLive = false;
            byOurId.remove(ours.orderId());
        }
    }

    @Override
    public void onOrderClosed(
        final Order order,
        final long accountSeq,
        final OrderStatus status,
        final CloseReason reason,
        final int holdAsset,
        final long releasedAmount,
        final BalanceLeg after)
    {
        // A filled budget order gets one more close event, which releases its unspent budget.
        final StreamOrder closed = byOurId.remove(order.orderId());
        if (null != closed)
        {
            closed.isLive = false;
            if (OrderStatus.CANCELED == status)
            {
                recorder.reduce(closed, order.priceTicks(), order.leavesLots(), true);
                ledger.release(closed, order.leavesLots());
            }
            else
            {
                remainderLots = order.leavesLots();
            }
        }
    }

    @Override
    public void onOrderReduced(
        final Order order,
        final long accountSeq,
        final CloseReason reason,
        final long reducedLots,
        final int holdAsset,
        final long releasedAmount,
        final BalanceLeg after)
    {
        final StreamOrder reduced = byOurId.get(order.orderId());
        recorder.reduce(reduced, order.priceTicks(), reducedLots, false);
        ledger.release(reduced, reducedLots);
        reduced.size -= reducedLots;
        reduced.ourLots = order.quantityLots();
    }

    @Override
    public void onCommandRejected(
        final RejectCode code,
        final long accountId,
        final long orderId,
        final int instrumentId,
        final int assetId,
        final RequestId requestId)
    {
        rejection = code;
    }
}
