package io.lockstep.benchmarks.replay;

import io.lockstep.core.CommandOutcome;
import io.lockstep.core.CommandPrefetcher;
import io.lockstep.core.ExchangeEvents;
import io.lockstep.core.ExchangeStateMachine;
import io.lockstep.core.NoEvents;
import io.lockstep.core.Trade;
import io.lockstep.core.types.RejectCode;
import io.lockstep.service.EventEncoderFixture;
import io.lockstep.util.UncheckedIo;

import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Runs prepared commands through the whole core on the calling thread: validation, deduplication, holds, matching,
 * fees, settlement, and events according to the {@link CoreMode}.
 */
final class CoreRun implements TimedRun
{
    private final PreparedCommands commands;
    private final ReplayMarket market;
    private final int benchStart;
    private final InstrumentRules rules;
    private final CoreMode mode;
    private Path folder;
    private EventEncoderFixture encoded;
    private ExchangeStateMachine machine;
    private TradeCounter counter;
    private long notAppliedCount;

    /** Counts trades, as the fingerprint of a run with events disabled. */
    private static final class TradeCounter extends NoEvents
    {
        long count;

        @Override
        public void onTrade(final Trade trade)
        {
            count++;
        }
    }

    /** {@code benchStart} is the index of the first timed command. */
    CoreRun(
        final PreparedCommands commands,
        final ReplayMarket market,
        final int benchStart,
        final InstrumentRules rules,
        final CoreMode mode)
    {
        this.commands = commands;
        commands.ordersBefore(ClosedOrderPreloader.COUNT);
        commands.hasRandomIds(CoreMode.RANDOM_IDS == mode);
        this.market = market;
        this.benchStart = benchStart;
        this.rules = rules;
        this.mode = mode;
    }

    @Override
    public void prepare()
    {
        close();
        notAppliedCount = 0;
        machine = null;
        // The Cleaner then unmaps the last run's off-heap memory during the set-up, and not during the timed part.
        System.gc();
        counter = new TradeCounter();
        folder = CoreMode.RECORDED == mode ? UncheckedIo.get(() -> Files.createTempDirectory("recording-")) : null;
        encoded = CoreMode.UNHEARD == mode ? null : new EventEncoderFixture(folder);
        final ExchangeEvents events = null == encoded ? counter : encoded.listener();
        machine = new ExchangeStateMachine(events);
        // A node does this at its start.
        machine.prefetcher().preTouch();
        if (null != encoded)
        {
            encoded.beginCommand(PreparedCommands.OPENING_TIME_NS);
        }
        market.open(machine, rules);
        ClosedOrderPreloader.placeIn(machine);
        if (null != encoded)
        {
            encoded.endCommand();
        }
        execute(0, benchStart);
    }

    @Override
    public void execute(final int index)
    {
        machine.advanceTime(PreparedCommands.timeNs(index));
        if (null != encoded)
        {
            encoded.beginCommand(machine.nowNs());
        }
        final CommandOutcome outcome = commands.give(index, machine);
        if (null != encoded)
        {
            encoded.endCommand();
        }
        if (RejectCode.NONE != outcome.code() || outcome.isDuplicate())
        {
            notAppliedCount++;
        }
    }

    @Override
    public void execute(final int begin, final int end)
    {
        TimedRun.super.execute(begin, end);
        if (null != encoded)
        {
            encoded.awaitRecorded();
        }
    }

    @Override
    public void executeBatch(final int begin, final int end)
    {
        for (int shown = begin; shown < end; shown += CommandPrefetcher.MAX_COMMANDS)
        {
            final int shownEnd = Math.min(end, shown + CommandPrefetcher.MAX_COMMANDS);
            if (CoreMode.ONE_BY_ONE != mode && machine.prefetcher().isWorthwhile())
            {
                commands.show(shown, shownEnd, machine.prefetcher());
            }
            for (int index = shown; index < shownEnd; index++)
            {
                execute(index);
            }
        }
        if (null != encoded)
        {
            encoded.doBackgroundWork();
        }
    }

    @Override
    public int begin()
    {
        return benchStart;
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

    @Override
    public long notAppliedCount()
    {
        return notAppliedCount;
    }

    @Override
    public long fingerprint()
    {
        return null == encoded ? counter.count : encoded.chainHash();
    }

    @Override
    public void close()
    {
        if (null != encoded)
        {
            encoded.close();
            encoded = null;
        }
        if (null != folder)
        {
            StreamFiles.delete(folder);
            folder = null;
        }
    }
}
