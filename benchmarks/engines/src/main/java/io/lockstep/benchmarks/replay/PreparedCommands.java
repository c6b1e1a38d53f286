package io.lockstep.benchmarks.replay;

import io.lockstep.core.CommandOutcome;
import io.lockstep.core.CommandPrefetcher;
import io.lockstep.core.ExchangeStateMachine;
import io.lockstep.core.command.AmendOrder;
import io.lockstep.core.command.MoneyCommand;
import io.lockstep.core.command.MoveOrder;
import io.lockstep.core.command.OrderReference;
import io.lockstep.core.command.PlaceOrder;
import io.lockstep.core.command.ReplaceOrder;
import io.lockstep.core.types.OrderType;
import io.lockstep.core.types.SelfTradePrevention;
import io.lockstep.core.types.Side;
import io.lockstep.core.types.TimeInForce;

import java.util.Arrays;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/**
 * Translated commands in a flat array that can be applied to many state machines, so that timing excludes the
 * translation. Client order ids are derived from the command's index.
 */
final class PreparedCommands
{
    static final int PLACE = 1;
    static final int CANCEL = 2;
    static final int REPLACE = 3;
    static final int AMEND = 4;
    static final int DEPOSIT = 5;
    static final int WITHDRAW = 6;
    static final int CREATE_ACCOUNT = 7;
    static final int MOVE = 8;
    /**
     * The cluster time of the set-up. It is close to the first command's time, because the core would detect a large
     * gap as a clock jump.
     */
    static final long OPENING_TIME_NS = 1_699_999_999_000_000_000L;

    private static final int LONGS_PER_COMMAND = 6;
    /** Packed, from the lowest bit: three bytes of enum codes, the kind, the label, then the instrument id. */
    private static final int CODES = 0;
    private static final int ACCOUNT_ID = 1;
    private static final int TARGET_OR_ASSET = 2;
    private static final int PRICE = 3;
    private static final int QUANTITY = 4;
    private static final int QUOTE_QUANTITY = 5;
    private static final int KIND_SHIFT = 24;
    private static final int LABEL_SHIFT = 32;
    private static final int INSTRUMENT_SHIFT = 40;
    private static final long TIME_STEP_NS = 1_000;
    private static final long START_TIME_NS = OPENING_TIME_NS + 1_000_000_000L;

    private final PlaceOrder place = new PlaceOrder();
    private final OrderReference cancel = new OrderReference();
    private final ReplaceOrder replace = new ReplaceOrder();
    private final AmendOrder amend = new AmendOrder();
    private final MoveOrder move = new MoveOrder();
    private final MoneyCommand money = new MoneyCommand();
    private long[] commands = new long[LONGS_PER_COMMAND * 1024];
    private int count;
    private long ordersBefore;
    /**
     * The factor that turns a command's index into its client order id. It is always odd, so that the ids stay distinct
     * when the product overflows.
     */
    private int idFactor = 1;

    PreparedCommands()
    {
    }

    PreparedCommands(final long[] commands)
    {
        this.commands = commands;
        count = commands.length / LONGS_PER_COMMAND;
    }

    long[] toArray()
    {
        return Arrays.copyOf(commands, count * LONGS_PER_COMMAND);
    }

    /** Offsets all referenced order ids by the number of orders that were preloaded into the state machine. */
    void ordersBefore(final long count)
    {
        ordersBefore = count;
    }

    /** Scrambles the client order ids, which otherwise count up. */
    void hasRandomIds(final boolean hasRandomIds)
    {
        idFactor = hasRandomIds ? 0x9E37_79B1 : 1;
    }

    int count()
    {
        return count;
    }

    CommandLabel label(final int index)
    {
        return CommandLabel.of((int)(commands[index * LONGS_PER_COMMAND + CODES] >>> LABEL_SHIFT) & 0xFF);
    }

    /** Appends a command and returns its index. */
    int add(
        final int kind,
        final long accountId,
        final long targetOrAsset,
        final long price,
        final long quantity,
        final long quoteQuantity,
        final int codes,
        final int instrumentId)
    {
        final int at = count * LONGS_PER_COMMAND;
        if (at == commands.length)
        {
            commands = Arrays.copyOf(commands, commands.length * 2);
        }
        commands[at + ACCOUNT_ID] = accountId;
        commands[at + TARGET_OR_ASSET] = targetOrAsset;
        commands[at + PRICE] = price;
        commands[at + QUANTITY] = quantity;
        commands[at + QUOTE_QUANTITY] = quoteQuantity;
        commands[at + CODES] = codes | kind << KIND_SHIFT | (long)instrumentId << INSTRUMENT_SHIFT;
        return count++;
    }

    /** Sets the label of the last command. */
    void label(final CommandLabel label)
    {
        commands[(count - 1) * LONGS_PER_COMMAND + CODES] |= (long)label.ordinal() << LABEL_SHIFT;
    }

    static int codes(final Side side, final OrderType orderType, final TimeInForce timeInForce)
    {
        return side.code() | orderType.code() << 8 | timeInForce.code() << 16;
    }

    /** Returns the cluster time of a command. */
    static long timeNs(final int index)
    {
        return START_TIME_NS + index * TIME_STEP_NS;
    }

    /** Advances the state machine's time to the command's, and applies the command. */
    void apply(final int index, final ExchangeStateMachine machine)
    {
        machine.advanceTime(timeNs(index));
        give(index, machine);
    }

    /** Applies a command without advancing the time. */
    CommandOutcome give(final int index, final ExchangeStateMachine machine)
    {
        final int at = index * LONGS_PER_COMMAND;
        switch ((int)commands[at + CODES] >>> KIND_SHIFT)
        {
            case PLACE:
                fill(place, at, index);
                return machine.placeOrder(place);

            case CANCEL:
                fill(cancel, at);
                return machine.cancelOrder(cancel);

            case REPLACE:
                fill(replace.target, at);
                fill(replace.replacement, at, index);
                return machine.replaceOrder(replace);

            case AMEND:
                fill(amend.target, at);
                amend.quantity = commands[at + QUANTITY];
                return machine.amendOrder(amend);

            case MOVE:
                fill(move.target, at);
                move.price = commands[at + PRICE];
                move.requestTimeNs = timeNs(index);
                return machine.moveOrder(move);

            case DEPOSIT:
                return machine.deposit(money(at, index));

            case WITHDRAW:
                return machine.withdraw(money(at, index));

            default:
                return machine.createAccount(commands[at + ACCOUNT_ID], 0);
        }
    }

    /**
     * Passes a range of upcoming commands to the prefetcher, which loads the data that they will need into the CPU
     * cache.
     */
    void show(final int begin, final int end, final CommandPrefetcher prefetcher)
    {
        for (int index = begin; index < end; index++)
        {
            final int at = index * LONGS_PER_COMMAND;
            switch ((int)commands[at + CODES] >>> KIND_SHIFT)
            {
                case PLACE:
                    fill(place, at, index);
                    prefetcher.onNewOrder(place);
                    break;

                case CANCEL:
                case AMEND:
                    fill(cancel, at);
                    prefetcher.onChange(cancel);
                    break;

                case MOVE:
                    fill(cancel, at);
                    prefetcher.onMove(cancel, commands[at + PRICE]);
                    break;

                case REPLACE:
                    fill(replace.target, at);
                    fill(replace.replacement, at, index);
                    prefetcher.onReplace(replace);
                    break;

                default:
                    break;
            }
        }
        prefetcher.read();
    }

    private void fill(final PlaceOrder command, final int at, final int index)
    {
        final int codes = (int)commands[at + CODES];
        command.accountId = commands[at + ACCOUNT_ID];
        command.instrumentId = (int)(commands[at + CODES] >> INSTRUMENT_SHIFT);
        command.side = Side.of(codes & 0xFF);
        command.orderType = OrderType.of(codes >>> 8 & 0xFF);
        command.timeInForce = TimeInForce.of(codes >>> 16 & 0xFF);
        command.selfTradePrevention = SelfTradePrevention.NONE;
        command.price = commands[at + PRICE];
        command.quantity = commands[at + QUANTITY];
        command.quoteQuantity = commands[at + QUOTE_QUANTITY];
        command.stopPrice = NULL_VALUE;
        command.displayQuantity = NULL_VALUE;
        command.expireTimeNs = NULL_VALUE;
        command.requestTimeNs = timeNs(index);
        command.clientOrderId.set(0x2D2D2D2D2D2D2D2DL, digits(index * idFactor), 0, 0, 0);
    }

    private void fill(final OrderReference command, final int at)
    {
        command.accountId = commands[at + ACCOUNT_ID];
        command.instrumentId = (int)(commands[at + CODES] >> INSTRUMENT_SHIFT);
        command.orderId = ordersBefore + commands[at + TARGET_OR_ASSET];
        command.clientOrderId.clear();
    }

    private MoneyCommand money(final int at, final int index)
    {
        money.accountId = commands[at + ACCOUNT_ID];
        money.assetId = (int)commands[at + TARGET_OR_ASSET];
        money.amount = commands[at + QUANTITY];
        money.requestTimeNs = timeNs(index);
        money.transferId.set(digits(index), 0, 0, 0, 0);
        return money;
    }

    /** Encodes an int as eight letters from A to P, one per hex digit. */
    static long digits(final int index)
    {
        long spread = index & 0xFFFF_FFFFL;
        spread = (spread | spread << 16) & 0x0000_FFFF_0000_FFFFL;
        spread = (spread | spread << 8) & 0x00FF_00FF_00FF_00FFL;
        spread = (spread | spread << 4) & 0x0F0F_0F0F_0F0F_0F0FL;
        return Long.reverseBytes(spread + 0x4141_4141_4141_4141L);
    }
}
