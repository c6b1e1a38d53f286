package io.lockstep.client;

import io.lockstep.sbe.common.Side;
import io.lockstep.testing.Await;
import io.lockstep.testing.Java17Locator;
import io.lockstep.testing.TestClient;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import io.lockstep.testing.TestTrading;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** Runs the example project with the packaged client against a real node. */
@Timeout(600)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("system")
class ExampleProjectIT
{
    private static final long PRICE = 5_000_000;
    private static final long QUANTITY = 10_000;

    private static TestCluster cluster;
    private static TestTrading trading;
    @TempDir
    private Path folder;

    @BeforeAll
    static void start() throws Exception
    {
        ExampleProject.build();
        cluster = TestCluster.launch(1);
        trading = new TestTrading(cluster.connect(TestPrincipals.GATEWAY));
        trading.setUp();
        trading.deposit(1001, TestTrading.USDT, 100_000 * TestTrading.ONE, "for-buyer");
        trading.deposit(1002, TestTrading.BTC, TestTrading.ONE, "for-seller");
    }

    @AfterAll
    static void stop()
    {
        if (null != cluster)
        {
            cluster.close();
        }
    }

    private static void placeOrder(final String sellOrderId) throws Exception
    {
        trading.limit(1002, Side.SELL, PRICE, QUANTITY, sellOrderId);
        try (Program program = ExampleProject.start(
            ExampleProject.OPTIONS, "com.example.PlaceOrder",
            cluster.ingressEndpoints(), keyFile(TestPrincipals.TRADER_1001)))
        {
            assertEquals(0, program.awaitExit(), program::output);
            assertTrue(program.output().contains("is FILLED: bought 10000 for 50000000000"), program::output);
        }
    }

    private static String keyFile(final String principalId)
    {
        return cluster.keyFile(principalId).toString();
    }

    private Program followTrades(final String userName) throws Exception
    {
        final List<String> options = new ArrayList<>(ExampleProject.OPTIONS);
        options.add("-Duser.name=" + userName);
        return ExampleProject.start(options, "com.example.FollowTrades",
            cluster.archiveEndpoints(), keyFile(TestPrincipals.BRIDGE), folder.resolve("checkpoint").toString());
    }

    private static long firstNumberIn(final Path file)
    {
        return Files.exists(file) ? Long.parseLong(assertDoesNotThrow(() -> Files.readString(file)).split(" ")[0]) : 0;
    }

    @Test
    @Order(1)
    void shouldPlaceAnOrderAndFollowTheTradesFromWhereItWas() throws Exception
    {
        // The media driver's folder is named after the user.
        final String userName = "example-" + ProcessHandle.current().pid();
        placeOrder("sell-1");
        try (Program program = followTrades(userName))
        {
            program.awaitOutput("trade 1 in instrument 1, 10000 at 5000000");
            // The program prints a trade before it saves the checkpoint.
            final long eventSeq = cluster.node(0).status().eventSeq();
            Await.until("the checkpoint is saved", () -> firstNumberIn(folder.resolve("checkpoint")) >= eventSeq);
            program.stop();
        }
        placeOrder("sell-2");
        try (Program program = followTrades(userName))
        {
            program.awaitOutput("trade 2 in instrument 1, 10000 at 5000000");
            assertFalse(program.output().contains("trade 1 "), program::output);
            program.stop();
        }
        final String[] left = new File("/dev/shm").list((dir, name) -> name.contains(userName));
        assertTrue(null == left || 0 == left.length, () -> "left behind: " + String.join(", ", left));
    }

    /** There is no gateway to replay a missed fill, so the order trades only after the program has logged on. */
    @Test
    @Order(2)
    void shouldFollowTheFillsAfterTheSavedNumber() throws Exception
    {
        final long accountSeq =
            TestClient.report(trading.limit(1002, Side.SELL, PRICE, QUANTITY, "sell-followed").get(0)).accountSeq();
        final Path file = Files.writeString(folder.resolve("fills"), accountSeq + " 0");
        try (Program program = ExampleProject.start(ExampleProject.OPTIONS, "com.example.FollowFills",
            cluster.ingressEndpoints(), keyFile(TestPrincipals.TRADER_1002), "1002", file.toString()))
        {
            Await.until("the program has logged on",
                () -> cluster.node(0).status().issuedPrincipals().sessionsFromFile(TestPrincipals.TRADER_1002) > 0);

            trading.limit(1001, Side.BUY, PRICE, QUANTITY, "buy-followed");

            program.awaitOutput(": 10000 at 5000000");
            Await.until("the fill's number is saved", () -> firstNumberIn(file) == accountSeq + 1);
            program.stop();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldRunTheProgramOfTheReadme(final boolean isOnJava17) throws Exception
    {
        final Path javaHome = isOnJava17 ? Java17Locator.home() : Path.of(System.getProperty("java.home"));
        assumeTrue(null != javaHome, "no Java 17, which is the oldest Java that the client runs on");
        trading.deposit(1001, TestTrading.BTC, TestTrading.ONE, "for-readme-seller-" + isOnJava17);
        trading.deposit(1002, TestTrading.USDT, 100 * TestTrading.ONE, "for-readme-buyer-" + isOnJava17);
        trading.limit(1001, Side.SELL, PRICE, 1_000, "sell-readme-" + isOnJava17);
        try (Program program = ExampleProject.startOn(
            javaHome.resolve("bin/java").toString(), ExampleProject.OPTIONS, "com.example.MarketBuy",
            cluster.ingressEndpoints(), keyFile(TestPrincipals.TRADER_1002)))
        {
            assertEquals(0, program.awaitExit(), program::output);
            assertTrue(program.output().contains(" is FILLED"), program::output);
            assertTrue(program.output().contains(": 0.001000 at 50000.00"), program::output);
        }
    }

    @Test
    void shouldNameTheMissingOption() throws Exception
    {
        try (Program program = ExampleProject.start(
            List.of(), "com.example.PlaceOrder", cluster.ingressEndpoints(), keyFile(TestPrincipals.TRADER_1001)))
        {
            assertEquals(1, program.awaitExit());
            final String options = String.join(" ", ExampleProject.OPTIONS);
            assertTrue(program.output().contains("must be started with " + options), program::output);
        }
    }
}
