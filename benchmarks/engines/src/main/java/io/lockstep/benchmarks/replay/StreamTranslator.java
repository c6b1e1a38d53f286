package io.lockstep.benchmarks.replay;

import io.lockstep.core.ExchangeStateMachine;
import io.lockstep.core.types.OrderType;
import io.lockstep.core.types.RejectCode;
import io.lockstep.core.types.Side;
import io.lockstep.core.types.TimeInForce;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/**
 * Translates an exchange-core stream into Lockstep commands by running it once through the core. It emulates the rules
 * that only exchange-core has. A bid cannot be moved above its reserve price. An order id can be reused. An order whose
 * id is in use matches but does not rest. Whether funds are insufficient is decided by exchange-core's fees and holds.
 */
final class StreamTranslator
{
    /** Account 1 is Lockstep's revenue account. */
    private static final long FIRST_ACCOUNT_ID = 2;

    private final CommandStream stream;
    private final StreamSymbolMapper market;
    private final ExchangeCoreLedger ledger;
    private final StreamRecorder recorder;
    private final ReplayListener listener;
    private final UnknownOrderChecker unknownOrders;
    private final ExchangeStateMachine machine;
    private final PreparedCommands prepared = new PreparedCommands();
    private final Map<Long, Long> accountByUid = new HashMap<>();
    private final List<Map<Long, StreamOrder>> ordersBySymbol = new ArrayList<>();
    private int benchStart;
    private String rejection;

    StreamTranslator(final CommandStream stream, final StreamRecorder recorder)
    {
        this.stream = stream;
        this.recorder = recorder;
        market = new StreamSymbolMapper(stream);
        ledger = new ExchangeCoreLedger(stream);
        listener = new ReplayListener(recorder, ledger);
        machine = new ExchangeStateMachine(listener);
        unknownOrders = new UnknownOrderChecker(machine);
        for (int symbol = 0; symbol < stream.symbolCount(); symbol++)
        {
            ordersBySymbol.add(new HashMap<>());
        }
    }

    /**
     * Runs the stream, which completes the prepared commands and leaves the final state in the state machine and the
     * ledger.
     *
     * @throws BadInputException if a record describes an impossible order.
     */
    StreamTranslator run()
    {
        market.open(machine, InstrumentRules.PLAIN);
        benchStart = Integer.MAX_VALUE;
        for (int command = 0; command < stream.commandCount() && null == rejection; command++)
        {
            if (command == stream.benchStart())
            {
                benchStart = prepared.count();
            }
            recorder.begin(command);
            recorder.end(translate(command));
            if (RejectCode.NONE != listener.rejection())
            {
                rejection = "record " + command + ": the core rejected the command: " + listener.rejection();
            }
        }
        benchStart = Math.min(benchStart, prepared.count());
        return this;
    }

    /** Applies one command and returns exchange-core's result code. */
    private int translate(final int command)
    {
        final long uid = stream.uid(command);
        final int type = stream.type(command);
        if (CommandStream.ADD_USER == type || CommandStream.RESUME_USER == type)
        {
            openAccount(uid);
        }
        return switch (type)
        {
            case CommandStream.ADD_USER -> ledger.addUser(uid);
            case CommandStream.BALANCE_ADJUSTMENT -> adjust(command, uid);
            case CommandStream.SUSPEND_USER -> ledger.suspend(uid);
            case CommandStream.RESUME_USER -> ledger.resume(uid);
            default -> translateOrder(command, market.symbol(stream.symbolOrCurrency(command)));
        };
    }

    private void openAccount(final long uid)
    {
        if (null == accountByUid.putIfAbsent(uid, FIRST_ACCOUNT_ID + accountByUid.size()))
        {
            apply(CommandLabel.OTHER,
                prepared.add(PreparedCommands.CREATE_ACCOUNT, accountByUid.get(uid), 0, 0, 0, 0, 0, 0));
        }
    }

    private int adjust(final int command, final long uid)
    {
        final long amount = stream.price(command);
        final int code = ledger.adjust(uid, stream.symbolOrCurrency(command), amount, stream.orderId(command));
        if (ExchangeCoreResult.SUCCESS == code && 0 != amount)
        {
            apply(CommandLabel.OTHER, prepared.add(amount > 0 ? PreparedCommands.DEPOSIT : PreparedCommands.WITHDRAW,
                accountByUid.get(uid), market.assetId(stream.symbolOrCurrency(command)), 0,
                Math.abs(amount), 0, 0, 0));
            if (RejectCode.AMOUNT_OVERFLOW == listener.rejection())
            {
                throw stream.bad(
                    command, "amount", "all deposits of a currency must add up to less than 2^63", amount);
            }
        }
        return code;
    }

    private int translateOrder(final int command, final int symbol)
    {
        if (symbol < 0)
        {
            return ExchangeCoreResult.UNKNOWN_SYMBOL;
        }
        if (CommandStream.PLACE == stream.type(command))
        {
            return place(command, symbol);
        }
        if (CommandStream.REDUCE == stream.type(command) && stream.size(command) <= 0)
        {
            return ExchangeCoreResult.REDUCE_NOT_POSITIVE;
        }
        final StreamOrder order = ordersBySymbol.get(symbol).get(stream.orderId(command));
        if (null == order || !order.isLive || order.uid != stream.uid(command))
        {
            checkUnknown(command, order, symbol);
            return ExchangeCoreResult.UNKNOWN_ORDER;
        }
        switch (stream.type(command))
        {
            case CommandStream.CANCEL:
                cancel(order, CommandLabel.CANCEL);
                break;

            case CommandStream.MOVE:
                return move(command, order);

            default:
                reduce(command, order);
                break;
        }
        return ExchangeCoreResult.SUCCESS;
    }

    private void checkUnknown(final int command, final StreamOrder order, final int symbol)
    {
        if (unknownOrders.isUnknown(
            accountId(stream.uid(command)), null == order ? null : order.ourOrderId, market.instrumentId(symbol)))
        {
            listener.clearRejection();
        }
        else
        {
            rejection = "record " + command + ": the core cancelled an order that is closed or another user's";
        }
    }

    private int place(final int command, final int symbol)
    {
        final int code = hold(command, symbol);
        if (ExchangeCoreResult.SUCCESS != code)
        {
            return code;
        }
        final StreamOrder order = new StreamOrder(
            symbol, stream.orderId(command), stream.uid(command), stream.isBid(command),
            CommandStream.FOK_BUDGET == stream.orderType(command), stream.reserveBidPrice(command),
            stream.size(command));
        final StreamOrder sameId = ordersBySymbol.get(symbol).get(order.theirOrderId);
        final boolean isIdInUse = null != sameId && sameId.isLive;
        final boolean isGtc = CommandStream.GTC == stream.orderType(command);
        if (order.isBudget)
        {
            place(command, order, OrderType.MARKET, TimeInForce.FOK, order.size);
        }
        else
        {
            place(command, order, OrderType.LIMIT, isGtc && !isIdInUse ? TimeInForce.GTC : TimeInForce.IOC, order.size);
        }
        if (isGtc && isIdInUse && listener.remainderLots() > 0 && !sameId.isLive)
        {
            // The new order filled the resting order that had the same id. The id is now free, so the new order's
            // remainder may rest.
            place(command, order, OrderType.LIMIT, TimeInForce.GTC, listener.remainderLots());
        }
        else if (listener.remainderLots() > 0)
        {
            recorder.reject(listener.remainderLots());
            ledger.release(order, listener.remainderLots());
        }
        if (order.isLive)
        {
            ordersBySymbol.get(symbol).put(order.theirOrderId, order);
        }
        return ExchangeCoreResult.SUCCESS;
    }

    private int hold(final int command, final int symbol)
    {
        try
        {
            final int code = ledger.hold(command, symbol);
            if (ExchangeCoreResult.SUCCESS == code)
            {
                requirePositive(command, "size", stream.size(command));
                if (stream.isBid(command) || CommandStream.FOK_BUDGET != stream.orderType(command))
                {
                    requirePositive(command, "price", stream.price(command));
                }
            }
            return code;
        }
        catch (final ArithmeticException ex)
        {
            throw stream.bad(command, "size", "the order's hold must be less than 2^63", stream.size(command));
        }
    }

    private void requirePositive(final int command, final String field, final long value)
    {
        if (value < 1)
        {
            throw stream.bad(command, field, "must be at least 1", value);
        }
    }

    private void place(
        final int command,
        final StreamOrder order,
        final OrderType orderType,
        final TimeInForce timeInForce,
        final long lots)
    {
        final long tickSize = market.tickSize(order.symbol);
        // A sell budget of 0 is equivalent to 1, because every price is at least one step.
        final long quoteQuantity =
            order.isBudget ? Math.max(1, stream.price(command) * stream.quoteScaleK(order.symbol)) : NULL_VALUE;
        listener.arriving(order);
        apply(CommandLabel.ofOrder(stream.orderType(command)), prepared.add(
            PreparedCommands.PLACE, accountByUid.get(order.uid), NULL_VALUE,
            order.isBudget ? NULL_VALUE : stream.price(command) * tickSize,
            lots * market.lotSize(order.symbol), quoteQuantity,
            PreparedCommands.codes(order.isBid ? Side.BUY : Side.SELL, orderType, timeInForce),
            market.instrumentId(order.symbol)));
    }

    private void cancel(final StreamOrder order, final CommandLabel label)
    {
        apply(label, prepared.add(PreparedCommands.CANCEL, accountByUid.get(order.uid), order.ourOrderId, 0, 0, 0, 0,
            market.instrumentId(order.symbol)));
    }

    private int move(final int command, final StreamOrder order)
    {
        if (order.isBid && stream.price(command) > order.reserveBidPrice)
        {
            return ExchangeCoreResult.MOVE_OVER_RESERVE;
        }
        requirePositive(command, "price", stream.price(command));
        listener.arriving(order);
        // A move to the same price is a no-op in Lockstep, but loses time priority in exchange-core, so use a replace.
        final int kind = stream.price(command) == order.price ? PreparedCommands.REPLACE : PreparedCommands.MOVE;
        apply(CommandLabel.MOVE, prepared.add(
            kind, accountByUid.get(order.uid), order.ourOrderId,
            stream.price(command) * market.tickSize(order.symbol), order.leaves() * market.lotSize(order.symbol),
            NULL_VALUE, PreparedCommands.codes(Side.BUY, OrderType.LIMIT, TimeInForce.GTC),
            market.instrumentId(order.symbol)));
        return ExchangeCoreResult.SUCCESS;
    }

    private void reduce(final int command, final StreamOrder order)
    {
        if (stream.size(command) >= order.leaves())
        {
            cancel(order, CommandLabel.REDUCE);
        }
        else
        {
            apply(CommandLabel.REDUCE, prepared.add(
                PreparedCommands.AMEND, accountByUid.get(order.uid), order.ourOrderId, 0,
                (order.ourLots - stream.size(command)) * market.lotSize(order.symbol), 0, 0,
                market.instrumentId(order.symbol)));
        }
    }

    private void apply(final CommandLabel label, final int index)
    {
        prepared.label(label);
        prepared.apply(index, machine);
    }

    /** Returns the Lockstep account of an exchange-core user; 0 for none. */
    long accountId(final long uid)
    {
        return accountByUid.getOrDefault(uid, 0L);
    }

    /** Returns the Lockstep account ids by exchange-core user id. */
    Map<Long, Long> accountIds()
    {
        return accountByUid;
    }

    Stream<StreamOrder> restingOrders()
    {
        return ordersBySymbol.stream().flatMap((orders) -> orders.values().stream()).filter((order) -> order.isLive);
    }

    /** Returns the unexpected core result that stopped the run, with its record number, or null. */
    String rejection()
    {
        return rejection;
    }

    StreamSymbolMapper market()
    {
        return market;
    }

    ExchangeCoreLedger ledger()
    {
        return ledger;
    }

    PreparedCommands prepared()
    {
        return prepared;
    }

    /** Returns the index of the first timed prepared command. */
    int benchStart()
    {
        return benchStart;
    }

    ReplayListener listener()
    {
        return listener;
    }

    ExchangeStateMachine machine()
    {
        return machine;
    }
}
