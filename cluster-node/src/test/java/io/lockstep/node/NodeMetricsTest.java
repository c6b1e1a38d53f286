package io.lockstep.node;

import io.lockstep.metrics.testing.Scraped;
import io.lockstep.sbe.common.Side;
import io.lockstep.testing.Await;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import io.lockstep.testing.TestTrading;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.util.HashSet;
import java.util.Set;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("system")
class NodeMetricsTest
{
    private static final long PRICE = 5_000_000;
    private static final long QUANTITY = 10_000;

    @Test
    void shouldBeOnThePageOfAllMetrics() throws IOException
    {
        Scraped.assertOnPage("node", NodeMetrics.LIST);
    }

    @Test
    @Timeout(60)
    void shouldCountWhatHappenedAndNotAgainWhenTheLogIsReplayed() throws Exception
    {
        try (TestCluster cluster = TestCluster.prepare(1))
        {
            cluster.archiveEventsIn(cluster.dataDir(0).resolveSibling("not-mounted"));
            cluster.start(0);
            cluster.awaitReady();
            final TestTrading trading = new TestTrading(cluster.connect(TestPrincipals.GATEWAY));
            trading.setUp();
            trading.limit(1001, Side.SELL, PRICE, 2 * QUANTITY, "a");
            trading.limit(1002, Side.BUY, PRICE, QUANTITY, "b");
            trading.cancel(1002, "b");
            trading.cancel(1002, "nobody");
            trading.limit(1002, Side.BUY, PRICE / 2, QUANTITY, "low");
            trading.cancel(1002, "low");
            awaitOpenOrders(cluster, 1);

            final Scraped first = scrape(cluster);
            assertEquals(3, first.value("lockstep_orders_total"));
            assertEquals(1, first.value("lockstep_orders_cancelled_total"));
            assertEquals(1, first.value("lockstep_trades_total"));
            assertEquals(2, first.value("lockstep_balance_changes_total"));
            assertEquals(1, first.value("lockstep_refusals_total{code=\"ORDER_ALREADY_CLOSED\"}"));
            assertEquals(1, first.value("lockstep_refusals_total{code=\"UNKNOWN_ORDER\"}"));
            assertEquals(3, first.value("lockstep_size{of=\"accounts\"}"));
            assertEquals(1, first.value("lockstep_size{of=\"sessions\"}"));
            assertEquals(1e8 * TestTrading.ONE, first.value("lockstep_size{of=\"units_of_one_asset\"}"));
            assertEquals(Long.MAX_VALUE, first.value("lockstep_size_limit{of=\"units_of_one_asset\"}"));
            assertEquals(2, first.value("cluster_node_role"));
            assertEquals(1, first.value("lockstep_ready"));
            assertTrue(first.value("jvm_memory_used_bytes{area=\"heap\"}") > 0);
            assertTrue(first.value("lockstep_disk_free_bytes{folder=\"data.dir\"}") > 0);
            assertTrue(first.value("archive_recorder_total_write_bytes") > 0);
            assertTrue(Math.abs(first.value("lockstep_clock_offset_seconds")) < 60);
            assertTrue(first.value("lockstep_event_archive_lag_bytes") > 0);
            // The compared hash appears when the clock's minute changes, which may happen at any point of this test.
            final Set<String> missing = new HashSet<>(first.missing(NodeMetrics.LIST));
            assertEquals(missing.remove("lockstep_compared_event_seq"), missing.remove("lockstep_compared_hash"));
            // The first snapshot and the first repair have not come yet. No trader has sent.
            assertEquals(
                Set.of("lockstep_snapshot_age_seconds", "lockstep_storage_repair_age_seconds",
                    "lockstep_key_messages_per_second", "lockstep_key_message_limit", "lockstep_disk_days_left"),
                missing);

            cluster.stop(0);
            cluster.start(0);
            cluster.awaitReady();
            awaitOpenOrders(cluster, 1);
            final Scraped replayed = scrape(cluster);
            assertEquals(0, replayed.value("lockstep_orders_total"));
            assertEquals(0, replayed.value("lockstep_trades_total"));
            assertEquals(0, replayed.value("lockstep_refusals_total{code=\"UNKNOWN_ORDER\"}"));
            assertTrue(replayed.value("lockstep_event_seq") >= first.value("lockstep_event_seq"));

            new TestTrading(cluster.connect(TestPrincipals.GATEWAY)).limit(1002, Side.BUY, PRICE, QUANTITY, "c");
            assertEquals(1, scrape(cluster).value("lockstep_trades_total"));
        }
    }

    /** Sizes are counted at the next tick. */
    private static void awaitOpenOrders(final TestCluster cluster, final int count)
    {
        Await.until("open orders are counted", () -> isOpen(cluster, count));
    }

    private static boolean isOpen(final TestCluster cluster, final int count)
    {
        try
        {
            return count == scrape(cluster).value("lockstep_size{of=\"open_orders\"}");
        }
        catch (final IOException | InterruptedException ex)
        {
            throw new AssertionError(ex);
        }
    }

    private static Scraped scrape(final TestCluster cluster) throws IOException, InterruptedException
    {
        return Scraped.from("http://127.0.0.1:" + cluster.node(0).httpPort() + "/metrics");
    }
}
