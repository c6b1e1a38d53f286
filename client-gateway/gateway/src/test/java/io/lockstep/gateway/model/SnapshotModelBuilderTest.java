package io.lockstep.gateway.model;

import io.lockstep.sbe.FeatureLevel;
import io.lockstep.service.RandomExchange;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * A model built from a node snapshot must have the same accounts, balances, open orders, books and fees as one that
 * replayed all events. {@code -Dlockstep.seed} sets the first seed, {@code -Dmodel.seeds} their number.
 */
@Timeout(300)
@ExtendWith(SeedNaming.class)
class SnapshotModelBuilderTest
{
    private static final int COMMANDS = 4_000;

    static LongStream seeds()
    {
        return ModelWriterTest.seeds();
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void shouldEqualAModelThatReadAllEvents(final long seed)
    {
        final int snapshotAfter = new SplittableRandom(seed).nextInt(COMMANDS - 100);
        final RandomExchange exchange = new RandomExchange(seed, COMMANDS, snapshotAfter, FeatureLevel.LATEST);
        final SnapshotModelBuilder snapshot = new SnapshotModelBuilder();
        exchange.snapshot().forEach((record) -> snapshot.onRecord(new UnsafeBuffer(record), 0));
        assertTrue(snapshot.isWhole());

        final ReadModel model = snapshot.model();
        final ReadModel expected = new ReadModel();
        for (int eventSeq = 1; eventSeq <= exchange.eventCount(); eventSeq++)
        {
            expected.apply(exchange.event(eventSeq), 0);
            if (eventSeq == snapshot.eventSeq())
            {
                assertSame(expected, model);
            }
            else if (eventSeq > snapshot.eventSeq())
            {
                model.apply(exchange.event(eventSeq), 0);
            }
        }
        assertSame(expected, model);
        final long nowNs = expected.clusterTimeNs();
        for (final long accountId : ModelText.accountIds(expected))
        {
            assertEquals(
                expected.orderRates().inTenSeconds(accountId, nowNs),
                model.orderRates().inTenSeconds(accountId, nowNs), "account " + accountId);
            assertEquals(
                expected.orderRates().inDay(accountId, nowNs),
                model.orderRates().inDay(accountId, nowNs), "account " + accountId);
        }
        assertEquals(0, model.versionGapCount());
        assertTrue(model.isHistoryMissing());
    }

    private static void assertSame(final ReadModel expected, final ReadModel actual)
    {
        final String where = "event " + expected.eventSeq();
        final Map<String, String> expectedParts = ModelText.present(expected);
        final Map<String, String> actualParts = ModelText.present(actual);
        assertEquals(expectedParts.keySet(), actualParts.keySet(), where);
        expectedParts.forEach((name, part) -> assertEquals(part, actualParts.get(name), where + ' ' + name));
        for (final long accountId : ModelText.accountIds(expected))
        {
            expected.account(accountId).openOrders((order) -> true).forEach((order) ->
            {
                final long firstKnown = 1 + actual.amendments().lastMissing(order.orderId());
                assertEquals(
                    expected.amendments().of(order.orderId(), firstKnown, Integer.MAX_VALUE),
                    actual.amendments().of(order.orderId(), 0, Integer.MAX_VALUE), where + " order " + order.orderId());
            });
        }
    }
}
