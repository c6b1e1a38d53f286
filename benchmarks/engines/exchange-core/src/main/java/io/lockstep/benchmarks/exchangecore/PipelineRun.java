package io.lockstep.benchmarks.exchangecore;

import exchange.core2.core.ExchangeCore;
import exchange.core2.core.common.CoreSymbolSpecification;
import exchange.core2.core.common.CoreWaitStrategy;
import exchange.core2.core.common.api.ApiAddUser;
import exchange.core2.core.common.api.ApiAdjustUserBalance;
import exchange.core2.core.common.api.ApiCancelOrder;
import exchange.core2.core.common.api.ApiCommand;
import exchange.core2.core.common.api.ApiMoveOrder;
import exchange.core2.core.common.api.ApiPersistState;
import exchange.core2.core.common.api.ApiPlaceOrder;
import exchange.core2.core.common.api.ApiReduceOrder;
import exchange.core2.core.common.api.ApiResumeUser;
import exchange.core2.core.common.api.ApiSuspendUser;
import exchange.core2.core.common.cmd.CommandResultCode;
import exchange.core2.core.common.cmd.OrderCommand;
import exchange.core2.core.common.cmd.OrderCommandType;
import exchange.core2.core.common.config.ExchangeConfiguration;
import exchange.core2.core.common.config.PerformanceConfiguration;
import exchange.core2.core.common.config.SerializationConfiguration;
import exchange.core2.core.processors.TwoStepSlaveProcessor;
import exchange.core2.core.processors.journaling.DiskSerializationProcessor;
import exchange.core2.core.processors.journaling.DiskSerializationProcessorConfiguration;
import io.lockstep.benchmarks.replay.CommandLabel;
import io.lockstep.benchmarks.replay.StreamDigests;
import io.lockstep.benchmarks.replay.StreamFiles;
import io.lockstep.benchmarks.replay.TimedRun;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * exchange-core as released: its Disruptor pipeline with one risk and one matching engine, its throughput settings, a
 * yielding wait strategy and unpinned threads. The calling thread submits prepared API objects, as exchange-core's own
 * throughput test does. A range of commands is complete when the result of its last command arrives. With a journal,
 * that result arrives only after the write to disk.
 */
final class PipelineRun implements TimedRun
{
    /** The pipeline counts as hung after this long without a result. */
    private static final long DEADLINE_S = 20;
    private static final int RING_LENGTH = 64 * 1024;
    private static final int BATCH_LENGTH = 1024;
    private static final long IDLE_PARK_NS = 20_000;

    private final List<CoreSymbolSpecification> symbols;
    private final DecodedCommands commands;
    private final boolean hasJournal;
    private final ApiCommand[] apiCommands;
    private SymbolLoader symbolLoader;
    private ExchangeCore core;
    private Path folder;
    private int dumpId;

    /** Written by the submitting thread before it submits, read by the pipeline's last thread. */
    private volatile StreamDigests digests;
    private volatile long resultCount;

    /** {@code hasJournal} selects whether each command is written to disk before its result is published. */
    PipelineRun(
        final List<CoreSymbolSpecification> symbols, final DecodedCommands commands, final boolean hasJournal)
    {
        this.symbols = symbols;
        this.commands = commands;
        this.hasJournal = hasJournal;
        apiCommands = new ApiCommand[commands.count()];
        final OrderCommand command = new OrderCommand();
        for (int index = 0; index < apiCommands.length; index++)
        {
            commands.read(index, command);
            apiCommands[index] = toApiCommand(command);
        }
    }

    private static ApiCommand toApiCommand(final OrderCommand command)
    {
        return switch (command.command)
        {
            case PLACE_ORDER -> ApiPlaceOrder.builder().price(command.price).size(command.size)
                .orderId(command.orderId).action(command.action).orderType(command.orderType).uid(command.uid)
                .symbol(command.symbol).reservePrice(command.reserveBidPrice).build();
            case CANCEL_ORDER -> ApiCancelOrder.builder().orderId(command.orderId).uid(command.uid)
                .symbol(command.symbol).build();
            case MOVE_ORDER -> ApiMoveOrder.builder().orderId(command.orderId).newPrice(command.price)
                .uid(command.uid).symbol(command.symbol).build();
            case REDUCE_ORDER -> ApiReduceOrder.builder().orderId(command.orderId).reduceSize(command.size)
                .uid(command.uid).symbol(command.symbol).build();
            case ADD_USER -> ApiAddUser.builder().uid(command.uid).build();
            case BALANCE_ADJUSTMENT -> ApiAdjustUserBalance.builder().uid(command.uid).currency(command.symbol)
                .amount(command.price).transactionId(command.orderId).build();
            case SUSPEND_USER -> ApiSuspendUser.builder().uid(command.uid).build();
            case RESUME_USER -> ApiResumeUser.builder().uid(command.uid).build();
            default -> throw new IllegalArgumentException("no API object for " + command.command);
        };
    }

    private void start(final StreamDigests digests)
    {
        close();
        this.digests = digests;
        final ExchangeConfiguration.ExchangeConfigurationBuilder configuration = InlineExchange.configurationBuilder()
            .performanceCfg(throughputConfiguration());
        symbolLoader = new SymbolLoader(symbols, hasJournal ? newJournal(configuration.build()) : null);
        core = new ExchangeCore(this::onResult, configuration
            .serializationCfg(SerializationConfiguration.builder()
                .enableJournaling(hasJournal)
                .serializationProcessorFactory((ignore) -> symbolLoader)
                .build())
            .build());
        core.startup();
        persist();
        resultCount = 0;
    }

    private DiskSerializationProcessor newJournal(final ExchangeConfiguration configuration)
    {
        try
        {
            folder = Files.createTempDirectory("journal-");
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        final DiskSerializationProcessorConfiguration defaults =
            DiskSerializationProcessorConfiguration.createDefaultConfig();
        return new DiskSerializationProcessor(configuration, DiskSerializationProcessorConfiguration.builder()
            .storageFolder(folder.toString())
            .snapshotLz4CompressorFactory(defaults.getSnapshotLz4CompressorFactory())
            .journalFileMaxSize(defaults.getJournalFileMaxSize())
            .journalBufferSize(defaults.getJournalBufferSize())
            .journalBatchCompressThreshold(defaults.getJournalBatchCompressThreshold())
            .journalLz4CompressorFactory(defaults.getJournalLz4CompressorFactory())
            .build());
    }

    /**
     * Waits until both engines have processed everything submitted. That includes the release of held funds, which the
     * risk engine may finish after a command's result has been published.
     */
    private void persist()
    {
        final CommandResultCode code =
            await(core.getApi().submitCommandAsync(ApiPersistState.builder().dumpId(++dumpId).build()));
        if (CommandResultCode.SUCCESS != code)
        {
            throw new IllegalStateException("the pipeline answered " + code);
        }
    }

    private static PerformanceConfiguration throughputConfiguration()
    {
        return PerformanceConfiguration.throughputPerformanceBuilder()
            .matchingEnginesNum(1)
            .riskEnginesNum(1)
            .ringBufferSize(RING_LENGTH)
            .threadFactory(PipelineRun::newThread)
            .waitStrategy(CoreWaitStrategy.YIELDING)
            // Only binary commands are compressed, and none is sent.
            .binaryCommandsLz4CompressorFactory(() -> null)
            .build();
    }

    /**
     * Works around a start-up race in exchange-core. The risk release processor's {@code run} only records its start
     * sequence; the risk hold thread drives the processor afterwards. If {@code run} overlaps with the first command,
     * the processor starts one command too late, and the risk hold thread hangs. So {@code run} is called here, before
     * anything can be submitted.
     */
    private static Thread newThread(final Runnable processor)
    {
        final boolean isCalledByAnother = processor instanceof TwoStepSlaveProcessor;
        if (isCalledByAnother)
        {
            processor.run();
        }
        final Thread thread = isCalledByAnother ? new Thread() : new Thread(processor);
        // A hung pipeline must not keep the process alive.
        thread.setDaemon(true);
        return thread;
    }

    private void onResult(final OrderCommand command, final long sequence)
    {
        if (!isOfStream(command.command))
        {
            return;
        }
        final StreamDigests digests = this.digests;
        final long index = resultCount;
        if (null != digests)
        {
            EventDigester.feed(digests, index, command);
        }
        resultCount = index + 1;
    }

    /** Whether a stream can contain this command type. Other types control the pipeline. */
    private static boolean isOfStream(final OrderCommandType type)
    {
        return switch (type)
        {
            case PLACE_ORDER, CANCEL_ORDER, MOVE_ORDER, REDUCE_ORDER, ADD_USER, BALANCE_ADJUSTMENT, SUSPEND_USER,
                RESUME_USER -> true;
            default -> false;
        };
    }

    @Override
    public void prepare()
    {
        start(null);
        execute(0, begin());
    }

    @Override
    public void execute(final int begin, final int end)
    {
        for (int index = begin; index < end; index += BATCH_LENGTH)
        {
            // Submitting to a full ring buffer would block without a timeout.
            awaitResults(index - RING_LENGTH / 2);
            final int batchEnd = Math.min(end, index + BATCH_LENGTH);
            for (int i = index; i < batchEnd; i++)
            {
                core.getApi().submitCommand(apiCommands[i]);
            }
        }
        awaitResults(end);
    }

    private void awaitResults(final int count)
    {
        long lastCount = resultCount;
        long lastProgressNs = System.nanoTime();
        while (lastCount < count)
        {
            // Park instead of spinning, to leave the processor cores to the pipeline.
            LockSupport.parkNanos(IDLE_PARK_NS);
            if (resultCount != lastCount)
            {
                lastCount = resultCount;
                lastProgressNs = System.nanoTime();
            }
            else if (System.nanoTime() - lastProgressNs > TimeUnit.SECONDS.toNanos(DEADLINE_S))
            {
                throw new IllegalStateException("exchange-core's pipeline stopped after " + lastCount + " of " +
                    apiCommands.length + " commands: no result for " + DEADLINE_S + " s");
            }
        }
    }

    @Override
    public void execute(final int index)
    {
        throw new UnsupportedOperationException("a command in the pipeline has no service time of its own");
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

    /** Executes the whole stream over fresh state, untimed, and feeds the digests. */
    void digest(final StreamDigests digests)
    {
        start(digests);
        execute(0, end());
        persist();
        symbolLoader.state().feed(digests);
    }

    /** Returns the size of the journal in bytes. */
    long journalLength() throws IOException
    {
        if (null == folder)
        {
            return 0;
        }
        try (Stream<Path> files = Files.list(folder))
        {
            return files.mapToLong((file) -> file.toFile().length()).sum();
        }
    }

    private static <T> T await(final CompletableFuture<T> future)
    {
        try
        {
            return future.get(DEADLINE_S, TimeUnit.SECONDS);
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", ex);
        }
        catch (final ExecutionException | TimeoutException ex)
        {
            throw new IllegalStateException("exchange-core's pipeline gave no answer within " + DEADLINE_S + " s", ex);
        }
    }

    @Override
    public void close()
    {
        if (null != core)
        {
            final ExchangeCore stopping = core;
            core = null;
            stopping.shutdown(DEADLINE_S, TimeUnit.SECONDS);
        }
        if (null != folder)
        {
            StreamFiles.delete(folder);
            folder = null;
        }
    }
}
