package io.lockstep.benchmarks.exchangecore;

import exchange.core2.core.common.CoreSymbolSpecification;
import exchange.core2.core.common.OrderAction;
import exchange.core2.core.common.OrderType;
import exchange.core2.core.common.cmd.CommandResultCode;
import exchange.core2.core.common.cmd.OrderCommand;
import exchange.core2.core.common.cmd.OrderCommandType;
import io.lockstep.benchmarks.replay.CommandStream;
import io.lockstep.benchmarks.replay.StreamDigests;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Writes a generated stream. Each command is also executed at once, so the generator knows which orders still rest, and
 * the expected digests come from exchange-core itself. Every command must succeed. Single-threaded.
 */
final class WorkloadWriter implements AutoCloseable
{
    static final int SETUP = 0;
    static final int FILL = 1;
    static final int BENCH = 2;

    private static final int VERSION = 1;
    private static final int ORDER_ID_BITS = 40;
    private static final int BUFFER_LENGTH = 1 << 20;

    private final ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER_LENGTH).order(ByteOrder.LITTLE_ENDIAN);
    private final OrderCommand command = new OrderCommand();
    private final StreamDigests digests = new StreamDigests();
    private final long[] counts = new long[BENCH + 1];
    private final List<CoreSymbolSpecification> symbols;
    private final InlineExchange exchange;
    private final FileChannel channel;
    private long sequence;
    private int userCount;

    WorkloadWriter(final Path file, final List<CoreSymbolSpecification> symbols) throws IOException
    {
        this.symbols = symbols;
        exchange = new InlineExchange(symbols);
        channel = FileChannel.open(
            file, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE);
        channel.position(CommandStream.HEADER_LENGTH);
        for (final CoreSymbolSpecification symbol : symbols)
        {
            reserve();
            buffer.putInt(symbol.symbolId).putInt(symbol.type.getCode())
                .putInt(symbol.baseCurrency).putInt(symbol.quoteCurrency)
                .putLong(symbol.baseScaleK).putLong(symbol.quoteScaleK)
                .putLong(symbol.takerFee).putLong(symbol.makerFee).putLong(0).putLong(0);
        }
    }

    /**
     * Generates a stream. The same arguments give the same bytes.
     *
     * @param folder receives {@code commands.bin} and {@code expected.txt}; created if missing.
     * @param arguments {@code NAME=VALUE}, see {@link WorkloadShape}.
     */
    static void make(final Path folder, final List<String> arguments) throws IOException
    {
        final WorkloadShape shape = WorkloadShape.parse(arguments);
        Files.createDirectories(folder);
        final Map<String, String> values = new LinkedHashMap<>();
        values.put("args", shape.toString());
        try (WorkloadWriter stream = new WorkloadWriter(folder.resolve("commands.bin"), shape.symbolSpecifications()))
        {
            new Workload(shape, stream).generate();
            stream.exchange.state().feed(stream.digests);
            stream.digests.addTo(values, null);
        }
        Files.write(folder.resolve("expected.txt"),
            values.entrySet().stream().map((entry) -> entry.getKey() + "=" + entry.getValue()).toList(),
            StandardCharsets.UTF_8);
    }

    /** Starts a command, and returns it with its optional fields cleared. */
    OrderCommand begin(final OrderCommandType type, final int symbolOrCurrency, final long uid, final long id)
    {
        command.command = type;
        command.orderType = OrderType.GTC;
        command.action = OrderAction.ASK;
        command.symbol = symbolOrCurrency;
        command.uid = uid;
        command.orderId = id;
        command.price = 0;
        command.size = 0;
        command.reserveBidPrice = 0;
        command.resultCode = CommandResultCode.NEW;
        command.matcherEvent = null;
        command.marketData = null;
        return command;
    }

    void addUser(final long uid, final long amount) throws IOException
    {
        begin(OrderCommandType.ADD_USER, 0, uid, 0);
        execute(SETUP, 0);
        userCount++;
        long transferId = 1;
        for (final int currency : symbols.stream()
            .flatMap((symbol) -> List.of(symbol.baseCurrency, symbol.quoteCurrency).stream()).distinct().toList())
        {
            begin(OrderCommandType.BALANCE_ADJUSTMENT, currency, uid, transferId++).price = amount;
            execute(SETUP, 0);
        }
    }

    /** Writes and executes the current command, which then holds its events. */
    void execute(final int phase, final int symbolIndex) throws IOException
    {
        reserve();
        buffer.put(command.command.getCode()).put(command.orderType.getCode()).put(command.action.getCode())
            .put((byte)phase).putInt(command.symbol).putLong(command.uid).putLong(command.orderId)
            .putLong(command.price).putLong(command.size).putLong(command.reserveBidPrice)
            .putLong(sequence).putLong((long)symbolIndex << ORDER_ID_BITS | command.orderId);
        exchange.execute(sequence, command);
        if (CommandResultCode.SUCCESS != command.resultCode)
        {
            throw new IllegalStateException("a generated command was rejected: " + command);
        }
        EventDigester.feed(digests, sequence++, command);
        counts[phase]++;
    }

    private void reserve() throws IOException
    {
        if (buffer.remaining() < CommandStream.RECORD_LENGTH)
        {
            flush();
        }
    }

    private void flush() throws IOException
    {
        buffer.flip();
        while (buffer.hasRemaining())
        {
            channel.write(buffer);
        }
        buffer.clear();
    }

    @Override
    public void close() throws IOException
    {
        try (channel)
        {
            flush();
            channel.position(0);
            buffer.putLong(CommandStream.MAGIC).putInt(VERSION).putInt(CommandStream.HEADER_LENGTH)
                .putInt(CommandStream.RECORD_LENGTH).putInt(symbols.size())
                .putLong(counts[SETUP]).putLong(counts[FILL]).putLong(counts[BENCH])
                .putInt(0).putInt((int)counts[FILL]).putInt(userCount).putInt(0);
            while (buffer.position() < CommandStream.HEADER_LENGTH)
            {
                buffer.put((byte)0);
            }
            flush();
        }
    }
}
