package io.lockstep.benchmarks.replay;

import io.lockstep.core.ExchangeStateMachine;
import io.lockstep.core.NoEvents;
import io.lockstep.core.Trade;
import io.lockstep.core.book.Order;
import io.lockstep.core.types.CloseReason;
import io.lockstep.core.types.OrderStatus;
import io.lockstep.core.types.OrderType;
import io.lockstep.core.types.RejectCode;
import io.lockstep.core.types.RequestId;
import io.lockstep.core.types.Side;
import io.lockstep.core.types.TimeInForce;
import io.lockstep.core.ubs.BalanceLeg;

import java.util.HashMap;
import java.util.Map;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/**
 * Translates {@link BookMessages} into Lockstep commands by running them once through the core, and records the outcome
 * as {@link BookOutputFormatter}. The format has no users, so orders are spread over accounts by order id.
 */
final class BookTranslator extends NoEvents
{
    private static final int NEW_ACK = 0;
    private static final int TRADE = 1;
    private static final int CANCEL_ACK = 2;
    private static final int MODIFY_ACK = 3;
    private static final int CANCEL_REJECT = 4;
    private static final int MODIFY_REJECT = 5;

    private final BookMessages messages;
    private final BookReplayMarket market;
    private final BookOutputFormatter lines = new BookOutputFormatter();
    private final PreparedCommands prepared = new PreparedCommands();
    private final ExchangeStateMachine machine = new ExchangeStateMachine(this);
    private final UnknownOrderChecker unknownOrders = new UnknownOrderChecker(machine);
    /** Lockstep's id of each resting order, by its id in the file. */
    private final Map<Long, Long> ourIdByTheirs = new HashMap<>();
    private final Map<Long, Long> theirIdByOurs = new HashMap<>();
    /** Lockstep's id of each closed order, by its id in the file. */
    private final Map<Long, Long> closedIdByTheirs = new HashMap<>();
    private int message;
    private int benchStart;
    private String rejection;
    private RejectCode rejectCode = RejectCode.NONE;

    BookTranslator(final BookMessages messages)
    {
        this.messages = messages;
        market = new BookReplayMarket(messages);
    }

    /**
     * Runs all messages, which completes the prepared commands and the output lines.
     *
     * @throws BadInputException if a message describes an impossible order.
     */
    BookTranslator run()
    {
        market.open(machine, InstrumentRules.PLAIN);
        market.fund(prepared, (index) -> prepared.apply(index, machine));
        benchStart = prepared.count();
        for (message = 0; message < messages.count() && null == rejection; message++)
        {
            translate();
            if (RejectCode.NONE != rejectCode)
            {
                rejection = "record " + message + ": the core rejected the command: " + rejectCode;
            }
        }
        return this;
    }

    private void translate()
    {
        final long theirId = messages.orderId(message);
        final Long ourId = ourIdByTheirs.get(theirId);
        final int type = messages.type(message);
        if (BookMessages.NEW == type)
        {
            if (null != ourId)
            {
                throw messages.bad(message, "orderId", "must not be the id of a resting order", theirId);
            }
            lines.add(NEW_ACK, messages.seq(message), messages.side(message), theirId, messages.price(message),
                messages.quantity(message));
            apply(PreparedCommands.PLACE, NULL_VALUE, messages.isIoc(message) ? TimeInForce.IOC : TimeInForce.GTC);
        }
        else if (null == ourId)
        {
            checkUnknown(theirId);
            lines.add(BookMessages.CANCEL == type ? CANCEL_REJECT : MODIFY_REJECT, messages.seq(message), theirId);
        }
        else if (BookMessages.CANCEL == type)
        {
            apply(PreparedCommands.CANCEL, ourId, TimeInForce.GTC);
        }
        else
        {
            modify(ourId);
        }
    }

    private void checkUnknown(final long theirId)
    {
        if (unknownOrders.isUnknown(
            market.accountId(theirId), closedIdByTheirs.get(theirId), BookReplayMarket.INSTRUMENT_ID))
        {
            rejectCode = RejectCode.NONE;
        }
        else
        {
            rejection = "record " + message + ": the core cancelled an order that is not open";
        }
    }

    private void modify(final long ourId)
    {
        apply(PreparedCommands.REPLACE, ourId, TimeInForce.GTC);
        lines.add(MODIFY_ACK, messages.seq(message), messages.side(message), messages.orderId(message),
            messages.price(message), messages.quantity(message));
    }

    private void apply(final int kind, final long ourId, final TimeInForce timeInForce)
    {
        final Side side = 0 == messages.side(message) ? Side.BUY : Side.SELL;
        prepared.apply(
            prepared.add(kind, market.accountId(messages.orderId(message)), ourId, messages.price(message),
                messages.quantity(message), NULL_VALUE, PreparedCommands.codes(side, OrderType.LIMIT, timeInForce),
                BookReplayMarket.INSTRUMENT_ID),
            machine);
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
        if (order.side().code() != Side.BUY.code() + messages.side(message))
        {
            throw messages.bad(message, "side", "must be the order's", messages.side(message));
        }
        theirIdByOurs.remove(replaced.orderId());
        arrive(order);
    }

    private void arrive(final Order order)
    {
        ourIdByTheirs.put(messages.orderId(message), order.orderId());
        theirIdByOurs.put(order.orderId(), messages.orderId(message));
    }

    @Override
    public void onTrade(final Trade trade)
    {
        final boolean isTakerBuyer = Side.BUY == trade.takerSide();
        final Order taker = isTakerBuyer ? trade.buyer() : trade.seller();
        final Order maker = isTakerBuyer ? trade.seller() : trade.buyer();
        lines.add(TRADE, messages.seq(message), trade.priceTicks(), trade.lots(),
            theirIdByOurs.get(maker.orderId()), theirIdByOurs.get(taker.orderId()));
        forgetFilled(maker);
        forgetFilled(taker);
    }

    private void forgetFilled(final Order order)
    {
        if (0 == order.leavesLots())
        {
            forget(order);
        }
    }

    private long forget(final Order order)
    {
        final long theirId = theirIdByOurs.remove(order.orderId());
        ourIdByTheirs.remove(theirId);
        closedIdByTheirs.put(theirId, order.orderId());
        return theirId;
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
        final long theirId = forget(order);
        lines.add(CANCEL_ACK, messages.seq(message), Side.BUY == order.side() ? 0 : 1, theirId, order.priceTicks());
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
        rejectCode = code;
    }

    BookOutputFormatter lines()
    {
        return lines;
    }

    /** Returns the unexpected core result that stopped the run, with its record number, or null. */
    String rejection()
    {
        return rejection;
    }

    PreparedCommands prepared()
    {
        return prepared;
    }

    /** Returns the index of the first prepared command after the funding commands. */
    int benchStart()
    {
        return benchStart;
    }
}
