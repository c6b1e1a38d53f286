package io.lockstep.core.money;

import io.lockstep.core.types.RequestId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Compares the table with an insertion-ordered map. */
class PendingWithdrawalsTest
{
    private static final int MAX_SIZE = 3_000;
    private static final int STEPS = 20_000;

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3})
    void shouldFindAndKeepInOrderWhatAMapDoes(final long seed)
    {
        final SplittableRandom random = new SplittableRandom(Long.getLong("lockstep.seed", seed));
        final PendingWithdrawals table = new PendingWithdrawals(MAX_SIZE);
        final Map<String, Long> model = new LinkedHashMap<>();
        final RequestId id = new RequestId();
        for (int step = 0; step < STEPS; step++)
        {
            // Grows to its bound, then shrinks and grows.
            final boolean adds = random.nextInt(100) < (step < STEPS / 2 ? 70 : 45);
            final long accountId = random.nextInt(1, 50);
            id.set("w-" + random.nextInt(100) + "-and-something-longer-than-words");
            final String key = accountId + ":" + id;
            final int record = table.find(accountId, id);
            assertEquals(model.containsKey(key), PendingWithdrawals.NONE != record, "seed " + seed);
            assertEquals(model.size() < MAX_SIZE, table.hasRoom(), "seed " + seed);
            if (PendingWithdrawals.NONE != record)
            {
                assertEquals(model.get(key), table.amount(record), "seed " + seed);
                assertEquals((int)(table.amount(record) % 7), table.assetId(record));
                if (!adds)
                {
                    table.remove(record);
                    model.remove(key);
                }
            }
            else if (adds && table.hasRoom())
            {
                final long amount = 1 + random.nextLong(Long.MAX_VALUE);
                table.add(accountId, id, (int)(amount % 7), amount);
                model.put(key, amount);
            }
            if (step % 1_000 == 0)
            {
                assertEquals(List.copyOf(model.keySet()), keys(table), "seed " + seed);
            }
        }
        assertEquals(List.copyOf(model.keySet()), keys(table), "seed " + seed);
    }

    private static List<String> keys(final PendingWithdrawals table)
    {
        final List<String> keys = new ArrayList<>();
        final RequestId id = new RequestId();
        for (int record = table.oldest(); PendingWithdrawals.NONE != record; record = table.newer(record))
        {
            table.copyId(record, id);
            keys.add(table.accountId(record) + ":" + id);
        }
        return keys;
    }
}
