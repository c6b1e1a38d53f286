package io.lockstep.benchmarks.jmh;

import io.lockstep.benchmarks.ForkOptions;
import io.lockstep.core.ubs.BalanceLeg;
import io.lockstep.core.ubs.UBSCore;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

import java.util.concurrent.TimeUnit;

/**
 * Measures balance operations alone, on accounts in pseudo-random order. A thousand accounts fit the CPU cache; with a
 * million, memory latency dominates.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(value = 2, jvmArgsPrepend = {ForkOptions.OPEN_UNSAFE, ForkOptions.OPEN_CHECKSUMS})
@Warmup(iterations = 5, time = 1)
@Measurement(iterations = 5, time = 1)
public class UBSCoreBenchmark
{
    private static final int BASE = 1;
    private static final int QUOTE = 2;
    private static final long FUNDS = 1_000_000_000_000L;
    private static final long BASE_AMOUNT = 1_000;
    private static final long QUOTE_AMOUNT = 50_000;
    private static final long REVENUE_ACCOUNT_ID = 1;
    /** The Fibonacci hashing multiplier, 2^64 divided by the golden ratio. It scatters consecutive steps. */
    private static final long SCATTER = 0x9E37_79B9_7F4A_7C15L;

    /** The number of accounts. Each has a base and a quote balance. */
    @Param({"1000", "1000000"})
    public int accounts;

    private final UBSCore ubs = new UBSCore();
    private final BalanceLeg leg = new BalanceLeg();
    private int[] baseHandles;
    private int[] quoteHandles;
    private int revenueBase;
    private int revenueQuote;
    private long step;

    /** Opens and funds all balances. */
    @Setup
    public void setUp()
    {
        baseHandles = new int[accounts];
        quoteHandles = new int[accounts];
        for (int i = 0; i < accounts; i++)
        {
            final int account = ubs.createAccount(1001 + i, 0).accountIndex();
            baseHandles[i] = funded(account, BASE);
            quoteHandles[i] = funded(account, QUOTE);
        }
        final int revenue = ubs.createAccount(REVENUE_ACCOUNT_ID, 0).accountIndex();
        revenueBase = ubs.openBalance(revenue, BASE);
        revenueQuote = ubs.openBalance(revenue, QUOTE);
    }

    private int funded(final int account, final int assetId)
    {
        final int handle = ubs.openBalance(account, assetId);
        ubs.deposit(handle, FUNDS, leg);
        return handle;
    }

    /** The balance operations of an order that rests and is then cancelled. */
    @Benchmark
    public long holdAndRelease()
    {
        final int handle = quoteHandles[nextAccount()];
        ubs.hold(handle, QUOTE_AMOUNT, leg);
        ubs.release(handle, QUOTE_AMOUNT, leg);
        return leg.version();
    }

    /**
     * The balance operations of a trade (two holds and six legs), then of the reverse trade, so that funds never run
     * out. Halve the result for one trade.
     */
    @Benchmark
    public long holdAndSettleThereAndBack()
    {
        final int one = nextAccount();
        final int two = one + 1 == accounts ? 0 : one + 1;
        settle(one, two);
        settle(two, one);
        return leg.version();
    }

    private void settle(final int buyer, final int seller)
    {
        ubs.hold(baseHandles[seller], BASE_AMOUNT, leg);
        ubs.hold(quoteHandles[buyer], QUOTE_AMOUNT, leg);
        ubs.settleDebit(quoteHandles[buyer], QUOTE_AMOUNT, 0, leg);
        ubs.settleCredit(baseHandles[buyer], BASE_AMOUNT, leg);
        ubs.settleDebit(baseHandles[seller], BASE_AMOUNT, 0, leg);
        ubs.settleCredit(quoteHandles[seller], QUOTE_AMOUNT, leg);
        // A zero fee costs as much to book as any other.
        ubs.settleCredit(revenueBase, 0, leg);
        ubs.settleCredit(revenueQuote, 0, leg);
    }

    private int nextAccount()
    {
        return (int)(((++step * SCATTER) >>> Integer.SIZE) * accounts >>> Integer.SIZE);
    }
}
