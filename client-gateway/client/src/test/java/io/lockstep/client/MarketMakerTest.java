package io.lockstep.client;

import io.lockstep.client.feed.FeedScript;
import io.lockstep.sbe.common.Side;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPorts;
import io.lockstep.testing.TestPrincipals;
import io.lockstep.testing.TestTrading;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertFalse;

/** Runs the example's market maker from its source, as the manual does, against a real node and a scripted feed. */
@Tag("system")
class MarketMakerTest
{
    private static final long MIDDLE = 5_000_000;
    private static final long QUANTITY = 10_000;

    private final FeedScript script = new FeedScript(1);
    @TempDir
    private Path folder;
    private Program maker;
    private int readLength;

    @Test
    void shouldQuoteAroundTheFeedsMiddleAndWithdrawWhenStaleAndWhenStopped() throws Exception
    {
        try (TestCluster cluster = TestCluster.launch(1);
            AeronConnection publisher = new AeronConnection(null, null, "feed", Throwable::printStackTrace);
            ScriptedFeed feed = new ScriptedFeed(publisher.aeron(), TestPorts.findBase());
            Program program = start(cluster, feed))
        {
            maker = program;
            final TestTrading trading = new TestTrading(cluster.connect(TestPrincipals.GATEWAY));
            trading.setUp();
            trading.deposit(1001, TestTrading.USDT, 100_000 * TestTrading.ONE, "for-maker");
            final Runnable serve = () -> feed.serve(script);

            script.add(Side.BUY, MIDDLE - 10, 1).add(Side.SELL, MIDDLE + 10, 2).command();
            awaitLine("SELL 2 at 5000010, orders: 1, first: 2", serve);
            awaitLine("position: 10000.00000000", serve);
            awaitLine("quoting 6 levels", serve);
            trading.limit(1002, Side.BUY, MIDDLE + 1, QUANTITY, "take-1");
            awaitLine("fill: SELL 10000 at 5000001", serve);
            awaitLine("position: 9999.99000000", serve);
            awaitLine("quoting 6 levels", serve);

            feed.send(script.add(Side.SELL, MIDDLE - 2, 1).command());
            awaitLine("quoting 6 levels", serve);
            trading.limit(1002, Side.BUY, MIDDLE, QUANTITY, "take-2");
            awaitLine("fill: SELL 10000 at 4999995", serve);

            awaitLine("the book is stale", Thread::onSpinWait);
            awaitLine("no quotes", Thread::onSpinWait);
            awaitLine("quoting 6 levels", serve);
            maker.stop();
            awaitLine("no quotes", Thread::onSpinWait);
            assertFalse(maker.output().contains("rejected"), maker::output);
        }
    }

    private Program start(final TestCluster cluster, final ScriptedFeed feed) throws Exception
    {
        final List<String> command = new ArrayList<>(List.of(Program.java()));
        command.addAll(ExampleProject.OPTIONS);
        command.addAll(List.of("-cp", System.getProperty("java.class.path"),
            "../example/src/main/java/com/example/MarketMaker.java", feed.address(), cluster.ingressEndpoints(),
            cluster.keyFile(TestPrincipals.TRADER_1001).toString(), "1001", "M1", "" + QUANTITY));
        return new Program(Path.of("").toAbsolutePath(), folder.resolve("maker.log"), command);
    }

    /** Waits for a line after those that were awaited before. */
    private void awaitLine(final String line, final Runnable meanwhile)
    {
        Await.until(() -> line + " after character " + readLength + " of: " + maker.output(), () ->
        {
            meanwhile.run();
            return maker.output().indexOf(line, readLength) >= 0;
        });
        readLength = maker.output().indexOf(line, readLength) + line.length();
    }
}
