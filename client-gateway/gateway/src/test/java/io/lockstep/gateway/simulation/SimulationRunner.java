package io.lockstep.gateway.simulation;

import io.lockstep.gateway.report.OpenOrderTracker;
import io.lockstep.sbe.common.Side;
import org.agrona.IoUtil;

import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Runs the real client, service, gateway agent and payout fence on one thread and one clock. Leaders fail, clients and
 * the gateway pause, and the standby is promoted. Stateless.
 */
public final class SimulationRunner
{
    private static final int FAULTY_STEPS = 800;
    /** Longer than the longest pause and the retries of a snapshot together. */
    private static final long SETTLE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(300);
    private static final long[] PAUSES_MS = {300, 3_000, 13_000, 70_000};

    private SimulationRunner()
    {
    }

    /** Returns the trace of the seed, or throws an AssertionError that names the seed and the broken promise. */
    public static List<String> run(final long seed, final Path directory)
    {
        final SplittableRandom random = new SplittableRandom(seed);
        final SimulatedCluster cluster = new SimulatedCluster(random);
        final List<SimulatedFirm> firms = List.of(
            new SimulatedFirm(cluster, random, 1001, Side.SELL), new SimulatedFirm(cluster, random, 1002, Side.BUY));
        try (SimulatedGateway gateway = new SimulatedGateway(cluster, random, directory.resolve("" + seed)))
        {
            for (int step = 0; step < FAULTY_STEPS; step++)
            {
                // The first orders meet more faults, because no report has named a number yet.
                injectFault(random.nextInt(step < 10 ? 40 : 1_500), random, cluster, gateway, firms);
                step(cluster, gateway, firms, true);
            }
            settle(cluster, gateway, firms);
            check(cluster, gateway, firms);
            return Stream.concat(firms.stream().flatMap((firm) -> firm.trace.stream()),
                Stream.of((0 == gateway.paidAmount ? "unpaid " : "paid ") + gateway.paidAmount)).toList();
        }
        catch (final AssertionError | RuntimeException ex)
        {
            throw new AssertionError("seed " + seed + ": " + ex + "; the firms' last callbacks: " + firms.stream()
                .map((firm) -> firm.trace.subList(Math.max(0, firm.trace.size() - 12), firm.trace.size())).toList(),
                ex);
        }
        finally
        {
            IoUtil.delete(directory.resolve("" + seed).toFile(), false);
        }
    }

    private static void injectFault(
        final int fault, final SplittableRandom random, final SimulatedCluster cluster, final SimulatedGateway gateway,
        final List<SimulatedFirm> firms)
    {
        final long resumeNs =
            cluster.nowNs + TimeUnit.MILLISECONDS.toNanos(PAUSES_MS[random.nextInt(PAUSES_MS.length)]);
        if (fault < 6)
        {
            cluster.failOver();
        }
        else if (fault < 8)
        {
            firms.get(fault - 6).resumeNs = resumeNs;
        }
        else if (8 == fault)
        {
            gateway.resumeNs = resumeNs;
        }
        else if (100 == fault)
        {
            gateway.close();
            cluster.restore();
            gateway.start();
        }
    }

    private static void step(
        final SimulatedCluster cluster, final SimulatedGateway gateway, final List<SimulatedFirm> firms,
        final boolean isTrading)
    {
        firms.stream().filter((firm) -> cluster.nowNs >= firm.resumeNs).forEach((firm) -> firm.step(isTrading));
        if (cluster.nowNs >= gateway.resumeNs)
        {
            gateway.step(isTrading);
        }
        cluster.step();
    }

    /** Runs without faults until all have resumed, and the clients have been quiet for longer than any retry. */
    private static void settle(
        final SimulatedCluster cluster, final SimulatedGateway gateway, final List<SimulatedFirm> firms)
    {
        final long deadlineNs = cluster.nowNs + SETTLE_TIMEOUT_NS;
        long busyNs = Math.max(gateway.resumeNs, Math.max(firms.get(0).resumeNs, firms.get(1).resumeNs));
        for (busyNs = Math.max(busyNs, cluster.nowNs); cluster.nowNs - busyNs < TimeUnit.SECONDS.toNanos(10); )
        {
            assertTrue(cluster.nowNs < deadlineNs, "the clients do not settle");
            step(cluster, gateway, firms, false);
            if (firms.stream().anyMatch((firm) -> !isUpToDate(cluster, firm)))
            {
                busyNs = Math.max(busyNs, cluster.nowNs);
            }
        }
    }

    /** After a loss that the client has announced, only a snapshot brings the firm up to date. */
    private static boolean isUpToDate(final SimulatedCluster cluster, final SimulatedFirm firm)
    {
        return 0 == firm.client.inFlight() && firm.client.isConnected() && !firm.awaitsSnapshot &&
            (firm.hasLostReports || firm.lastSeq - firm.owed.size() == cluster.accountSeq(firm.accountId));
    }

    private static void check(
        final SimulatedCluster cluster, final SimulatedGateway gateway, final List<SimulatedFirm> firms)
    {
        assertEquals(List.of(), cluster.doubledOrders, "orders that were placed twice");
        for (final SimulatedFirm firm : firms)
        {
            assertFalse(firm.isHolding);
            assertEquals(OpenOrderTracker.ordersIn(cluster.truth, firm.accountId), firm.orders.orders());
            if (!firm.hasLostReports)
            {
                assertEquals(cluster.filledQuantities.getOrDefault(firm.accountId, 0L), firm.filledQuantity);
            }
        }
        final long debitedAmount =
            (1L << 60) - cluster.truth.account(SimulatedGateway.CUSTOMER).balance(SimulatedGateway.USDT).available();
        assertEquals(0, debitedAmount & ~gateway.requestedAmount, "debited twice");
        assertEquals(0, gateway.paidAmount & ~debitedAmount, "paid, but the customer still has the money");
    }
}
