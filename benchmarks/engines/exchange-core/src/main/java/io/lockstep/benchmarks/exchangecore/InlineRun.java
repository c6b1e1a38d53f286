package io.lockstep.benchmarks.exchangecore;

import exchange.core2.core.common.CoreSymbolSpecification;
import exchange.core2.core.common.cmd.OrderCommand;
import io.lockstep.benchmarks.replay.CommandLabel;
import io.lockstep.benchmarks.replay.TimedRun;

import java.util.List;

/** A timed run of {@link InlineExchange} on the calling thread. */
final class InlineRun implements TimedRun
{
    private final OrderCommand command = new OrderCommand();
    private final List<CoreSymbolSpecification> symbols;
    private final DecodedCommands commands;
    private InlineExchange exchange;

    InlineRun(final List<CoreSymbolSpecification> symbols, final DecodedCommands commands)
    {
        this.symbols = symbols;
        this.commands = commands;
    }

    @Override
    public void prepare()
    {
        clear();
        execute(0, begin());
    }

    void clear()
    {
        exchange = new InlineExchange(symbols);
    }

    @Override
    public void execute(final int index)
    {
        commands.read(index, command);
        exchange.execute(index, command);
    }

    @Override
    public int begin()
    {
        return commands.benchStart();
    }

    @Override
    public int end()
    {
        return commands.count();
    }

    @Override
    public CommandLabel label(final int index)
    {
        return commands.label(index);
    }

    /** Returns the last executed command, with its result and events. */
    OrderCommand command()
    {
        return command;
    }

    InlineExchange exchange()
    {
        return exchange;
    }
}
