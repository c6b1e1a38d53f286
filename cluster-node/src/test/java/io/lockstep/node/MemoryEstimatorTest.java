package io.lockstep.node;

import com.sun.management.ThreadMXBean;
import io.lockstep.core.CommandOutcome;
import io.lockstep.core.ExchangeEvents;
import io.lockstep.core.ExchangeStateMachine;
import io.lockstep.core.command.MoneyCommand;
import io.lockstep.core.command.PlaceOrder;
import io.lockstep.core.instrument.Asset;
import io.lockstep.core.instrument.InstrumentDefinition;
import io.lockstep.core.types.ApiKeyAction;
import io.lockstep.core.types.ApiKeyState;
import io.lockstep.core.types.Code16;
import io.lockstep.core.types.InstrumentStatus;
import io.lockstep.core.types.OrderType;
import io.lockstep.core.types.Quantities;
import io.lockstep.core.types.RejectCode;
import io.lockstep.core.types.SelfTradePrevention;
import io.lockstep.core.types.Side;
import io.lockstep.core.types.TimeInForce;
import io.lockstep.sbe.order.OrderField;
import io.lockstep.sbe.order.OrderFieldValues;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.management.JMException;
import javax.management.ObjectName;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("system")
class MemoryEstimatorTest
{
    /** A part of the limits by a power of two: tables that double are as full as at the limits. */
    private static final int ORDERS = 12_000_000 / 32;
    private static final int ACCOUNTS = 4_000_000 / 32;
    private static final int API_KEYS = 8_000_000 / 64;
    private static final int INSTRUMENTS = ORDERS / ACCOUNTS;
    /** So far apart no two orders share a page of price levels. */
    private static final long PRICE_STEP = 32;
    private static final long GIGABYTE = 1L << 30;
    private static final long SETTLED_BYTES = 100_000;
    /** What a JVM with -Xmx1g and the serial collector says that it has. */
    private static final long REPORTED_OF_1024_MEGABYTES = 989;
    private static final ThreadMXBean THREADS = (ThreadMXBean)ManagementFactory.getThreadMXBean();

    private final ExchangeStateMachine machine = new ExchangeStateMachine((ExchangeEvents)Proxy.newProxyInstance(
        ExchangeEvents.class.getClassLoader(), new Class<?>[]{ExchangeEvents.class}, (proxy, method, args) -> null));
    private long allocatedBytes;
    private long mostBytesOfOneCommand;

    /** Of the objects alone. What the collector says is in use has gaps between them, of millions of bytes. */
    private static long usedBytes() throws JMException
    {
        final String histogram = (String)ManagementFactory.getPlatformMBeanServer().invoke(
            new ObjectName("com.sun.management:type=DiagnosticCommand"), "gcClassHistogram",
            new Object[]{new String[0]}, new String[]{String[].class.getName()});
        final String[] total = histogram.substring(histogram.lastIndexOf("Total")).trim().split("\\s+");
        return Long.parseLong(total[2]);
    }

    /** The serial collector leaves dead objects in place, as arrays, in three of four full collections. */
    private static long liveBytes() throws JMException
    {
        return Math.min(Math.min(usedBytes(), usedBytes()), Math.min(usedBytes(), usedBytes()));
    }

    /** Waits until nothing goes any more of what earlier tests left. */
    private static long settledBytes() throws JMException
    {
        long before;
        long bytes = liveBytes();
        do
        {
            before = bytes;
            bytes = liveBytes();
        }
        while (before - bytes > SETTLED_BYTES);
        return bytes;
    }

    @Test
    @Tag("system")
    void shouldSayNoLessThanTheStateTakes() throws JMException
    {
        final long heapBefore = settledBytes();
        final long recordsBefore = machine.recordBytes();
        fill();
        final MemoryEstimator taken =
            new MemoryEstimator(liveBytes() - heapBefore, machine.recordBytes() - recordsBefore);
        assertEquals(ORDERS, machine.openOrderCount());
        // The account that fees are paid into is one more.
        final MemoryEstimator told =
            MemoryEstimator.of(ORDERS, ORDERS / 4, ACCOUNTS + 1, 2 * (ACCOUNTS + 1), ACCOUNTS, 0, 0);
        System.out.println("takes " + taken + ", told " + told);
        assertWithin(taken.heapBytes(), told.heapBytes());
        assertWithin(taken.recordBytes(), told.recordBytes());
    }

    @Test
    void shouldSayNoLessThanApiKeysTake() throws JMException
    {
        accept(machine.genesis(1));
        final long heapBefore = settledBytes();
        final long recordsBefore = machine.recordBytes();
        final ApiKeyState key = new ApiKeyState();
        key.accountId = ApiKeyState.NO_ACCOUNT;
        key.sealedLength = ApiKeyState.MAX_SEALED_LENGTH;
        for (int i = 1; i <= API_KEYS; i++)
        {
            key.digestLow = i;
            key.name.word(0, ByteBuffer.wrap(Integer.toString(10_000_000 + i).getBytes(US_ASCII)).getLong());
            accept(machine.putApiKey(ApiKeyAction.IMPORT, key));
        }
        final MemoryEstimator told = MemoryEstimator.of(0, 0, 0, 0, 0, API_KEYS, 0);
        assertWithin(liveBytes() - heapBefore, told.heapBytes());
        assertWithin(machine.recordBytes() - recordsBefore, told.recordBytes());
    }

    private static void assertWithin(final long taken, final long told)
    {
        assertTrue(taken <= told && told <= 2 * taken, "takes " + taken + " bytes, told " + told);
    }

    private void fill()
    {
        machine.advanceTime(1_700_000_000_000_000_000L);
        accept(machine.genesis(1));
        accept(machine.createAsset(new Asset(1, 0, Code16.of("BASE"))));
        accept(machine.createAsset(new Asset(2, 0, Code16.of("QUOTE"))));
        for (int instrumentId = 1; instrumentId <= INSTRUMENTS; instrumentId++)
        {
            accept(machine.createInstrument(new InstrumentDefinition(
                instrumentId, Code16.of("PAIR" + instrumentId), 1, 2, 0, 0, 1, 1, 100_000_000L, 1, 1, 2_000_000, 0,
                1_000_000_000_000_000L, Quantities.NULL_VALUE, 1000, 0, 0, 0, InstrumentStatus.TRADING)));
        }
        final MoneyCommand deposit = new MoneyCommand();
        deposit.assetId = 1;
        deposit.amount = 1_000;
        deposit.requestTimeNs = machine.nowNs();
        for (int i = 0; i < ACCOUNTS; i++)
        {
            deposit.accountId = 100 + i;
            deposit.transferId.set("transfer-" + i);
            accept(machine.createAccount(deposit.accountId, 0));
            accept(machine.deposit(deposit));
        }
        for (int i = 0; i < ORDERS; i++)
        {
            accept(machine.placeOrder(sell(100 + i % ACCOUNTS, i)));
        }
    }

    private PlaceOrder sell(final long accountId, final int number)
    {
        final PlaceOrder order = new PlaceOrder();
        order.accountId = accountId;
        order.instrumentId = 1 + number / ACCOUNTS;
        order.clientOrderId.set("more-than-16-characters-" + number);
        order.side = Side.SELL;
        order.orderType = OrderType.LIMIT;
        order.timeInForce = TimeInForce.GTC;
        order.selfTradePrevention = SelfTradePrevention.NONE;
        order.price = PRICE_STEP * (1 + number);
        order.quantity = 1;
        order.quoteQuantity = Quantities.NULL_VALUE;
        order.stopPrice = Quantities.NULL_VALUE;
        order.displayQuantity = Quantities.NULL_VALUE;
        order.expireTimeNs = Quantities.NULL_VALUE;
        order.requestTimeNs = machine.nowNs();
        // What release 0.6.0 could store must not take more than it did. Only every fourth order has more.
        order.options = switch (number % 4)
        {
            case 0 -> new OrderFieldValues().setShortForm(number, 1_000_000, 0, 0);
            case 1 -> new OrderFieldValues().setShortForm(number, -1000, 0, 0);
            case 2 -> new OrderFieldValues().set(OrderField.CHAIN_FILLED_QUANTITY, number);
            default -> new OrderFieldValues().set(OrderField.CHAIN_FILLED_QUANTITY, 1).set(OrderField.STRATEGY_ID, 2);
        };
        return order;
    }

    private void accept(final CommandOutcome outcome)
    {
        assertEquals(RejectCode.NONE, outcome.code());
        final long bytes = THREADS.getCurrentThreadAllocatedBytes();
        mostBytesOfOneCommand = Math.max(mostBytesOfOneCommand, 0 == allocatedBytes ? 0 : bytes - allocatedBytes);
        allocatedBytes = bytes;
    }

    /** A whole table of this state has several MiB. Sharding a table, which happens once, allocates 256 KiB. */
    @Test
    void shouldGrowNoWholeTableInOneCommand()
    {
        fill();
        assertTrue(mostBytesOfOneCommand < 1 << 20, mostBytesOfOneCommand + " bytes");
    }

    @Test
    void shouldWarnWithTheHeapToSetWhenThereIsLess()
    {
        final String warning = MemoryEstimator.warnings(GIGABYTE, Long.MAX_VALUE).get(0);
        assertTrue(warning.matches("heap of 1024 MB is less .* set LOCKSTEP_NODE_HEAP=\\d{4,5}m .*"), warning);
        final long megabytes = Long.parseLong(warning.replaceAll(".*HEAP=(\\d+)m.*", "$1"));
        assertEquals(List.of(), MemoryEstimator.warnings(reported(megabytes << 20), Long.MAX_VALUE));
    }

    private static long reported(final long heapBytes)
    {
        return heapBytes * REPORTED_OF_1024_MEGABYTES / 1024;
    }

    /** The smallest default memory is that of a container of the compose file. */
    @ParameterizedTest
    @CsvSource({
        "package/src/dist/bin/run, NODE_HEAP:-",
        "package/installers/src/deb/etc/default, NODE_HEAP=",
        "compose/docker-compose.yml, NODE_HEAP:-",
        "helm/lockstep/values.yaml, node:\\s+(?:#.*\\s+)*heap:\\s"})
    void shouldNotWarnWithTheDefaults(final String file, final String prefix) throws IOException
    {
        final Matcher heap = Pattern.compile(prefix + "(\\d+)g").matcher(Files.readString(Path.of("../deploy", file)));
        assertTrue(heap.find());
        assertEquals(
            List.of(), MemoryEstimator.warnings(reported(Long.parseLong(heap.group(1)) * GIGABYTE), 2 * GIGABYTE));
    }

    @Test
    void shouldWarnWhenTheMachineIsTooSmallForAMillionOrders()
    {
        final List<String> warnings = MemoryEstimator.warnings(Long.MAX_VALUE, GIGABYTE);
        assertTrue(warnings.get(0).startsWith("memory of 1024 MB "), warnings.toString());
    }
}
