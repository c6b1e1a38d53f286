package io.lockstep.benchmarks.exchangecore;

import exchange.core2.core.common.OrderAction;
import exchange.core2.core.common.OrderType;
import exchange.core2.core.common.cmd.CommandResultCode;
import exchange.core2.core.common.cmd.OrderCommand;
import exchange.core2.core.common.cmd.OrderCommandType;
import io.lockstep.benchmarks.replay.CommandLabel;
import io.lockstep.benchmarks.replay.CommandStream;

/**
 * A stream's commands in a flat array, each decoded into a reused command object as exchange-core's ring buffer
 * translator does. Immutable.
 */
final class DecodedCommands
{
    private static final int WORDS = 6;
    private static final OrderCommandType[] COMMANDS = new OrderCommandType[14];
    private static final OrderType[] ORDER_TYPES = OrderType.values();
    private static final OrderAction[] ACTIONS = OrderAction.values();

    private final long[] words;
    private final int count;
    private final int benchStart;

    static
    {
        for (final byte code : new byte[]{1, 2, 3, 4, 10, 11, 12, 13})
        {
            COMMANDS[code] = OrderCommandType.fromCode(code);
        }
    }

    DecodedCommands(final CommandStream stream)
    {
        count = stream.commandCount();
        benchStart = stream.benchStart();
        words = new long[Math.multiplyExact(count, WORDS)];
        for (int index = 0; index < count; index++)
        {
            final CommandStream.Command command = stream.command(index);
            final int word = index * WORDS;
            words[word] = (long)command.symbolOrCurrency() << 32 |
                command.type() | command.orderType() << 8 | command.side() << 16;
            words[word + 1] = command.uid();
            words[word + 2] = command.orderId();
            words[word + 3] = command.price();
            words[word + 4] = command.size();
            words[word + 5] = command.reserveBidPrice();
        }
    }

    int count()
    {
        return count;
    }

    int benchStart()
    {
        return benchStart;
    }

    CommandLabel label(final int index)
    {
        final long word = words[index * WORDS];
        return CommandLabel.of((int)(word & 0xFF), (int)(word >>> 8 & 0xFF));
    }

    /** Fills in a command, and clears its previous events and market data as exchange-core's grouping stage does. */
    void read(final int index, final OrderCommand command)
    {
        final long[] source = words;
        final int offset = index * WORDS;
        final long word = source[offset];
        command.command = COMMANDS[(int)(word & 0xFF)];
        command.orderType = ORDER_TYPES[(int)(word >>> 8 & 0xFF)];
        command.action = ACTIONS[(int)(word >>> 16 & 0xFF)];
        command.symbol = (int)(word >>> 32);
        command.uid = source[offset + 1];
        command.orderId = source[offset + 2];
        command.price = source[offset + 3];
        command.size = source[offset + 4];
        command.reserveBidPrice = source[offset + 5];
        command.resultCode = CommandResultCode.NEW;
        command.matcherEvent = null;
        command.marketData = null;
    }
}
