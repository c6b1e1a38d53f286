package io.lockstep.settlement.operations;

import io.lockstep.settlement.TestConfiguration;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import io.lockstep.testing.TestRestores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Withdrawals through the payout fence and a restore, with a real node. */
@Tag("system")
@Timeout(120)
class CashierClientTest
{
    private static String answer(final CashierClient cashier, final String id, final long timeMs) throws Exception
    {
        final PendingOperation pending = new PendingOperation(new OperationParser().read(
            ("{\"type\":\"TransferOut\",\"data\":{\"request_id\":\"" + id +
            "\",\"user_id\":7,\"asset_id\":1,\"amount\":5}}").getBytes(StandardCharsets.UTF_8), timeMs));
        cashier.settle(List.of(pending));
        return new String(AnswerEncoder.encode(0, 0, id, pending.operation, pending.answer), StandardCharsets.UTF_8);
    }

    private static void assertMatches(final String pattern, final String text)
    {
        assertTrue(text.matches(".*" + pattern + ".*"), text);
    }

    @Test
    void shouldWaitForAWithheldResultAndNameTheEpoch() throws Exception
    {
        final Queue<Runnable> cures = new ArrayDeque<>();
        final List<String> reasons = new ArrayList<>();
        final Consumer<String> operator = (reason) ->
        {
            reasons.add(reason);
            cures.remove().run();
        };
        try (Exchange exchange = new Exchange(); CashierClient cashier = connect(exchange.cluster(), operator))
        {
            final long timeMs = System.currentTimeMillis();
            exchange.createAccount(7);
            exchange.apply((it) -> it.deposit(7, 1, 100, "funds"));
            exchange.apply((it) -> it.setPayoutFence(true));
            cures.add(() -> exchange.apply((it) -> it.setPayoutFence(false)));
            assertMatches("\"success\":true.*\"event_seq\":\\d+,\"partition\"", answer(cashier, "old", timeMs));

            TestRestores.beginEpoch(exchange.cluster());
            cures.add(() -> TestRestores.open(exchange.cluster()));
            assertMatches("the restore at.*STALE_REQUEST.*\"site_epoch\":\\d{13}", answer(cashier, "lost", timeMs));
            assertMatches("\"site_epoch\":\\d{13},\"inherited\":true", answer(cashier, "old", timeMs));
            // A clock that is ahead spares the test most of the wait for the payout floor.
            final long floorMs = System.currentTimeMillis() + 60_001;
            await().until(() -> System.currentTimeMillis() + 59_000 > floorMs);
            assertMatches("\"inherited\":false", answer(cashier, "new", floorMs));

            assertMatches("lift-fence.*loss apply", reasons.toString());
            assertEquals(90, exchange.available(7, 1));
        }
    }

    private static CashierClient connect(final TestCluster cluster, final Consumer<String> onWithheld)
    {
        return new CashierClient(TestConfiguration.with(
            "cluster.ingress", cluster.ingressEndpoints(), "aeron.dir", cluster.clientAeronDirectoryName(),
            "operations.key.file", cluster.keyFile(TestPrincipals.CASHIER).toString()), () -> false, onWithheld);
    }
}
