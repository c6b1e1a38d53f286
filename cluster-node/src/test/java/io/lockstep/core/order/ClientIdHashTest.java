package io.lockstep.core.order;

import io.lockstep.core.types.RequestId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;

class ClientIdHashTest
{
    /** The hash is all that remains of a traded id, so a collision rejects a new order as a duplicate. */
    @ParameterizedTest
    @CsvSource({
        "r1-, '', 100, 1311768467463790321", "r1-, '', 100, 0", "order-, '', 1, 0", "order-, '', 1, -1",
        "client-order-, '', 1, 7", "a-long-client-order-, -x, 2, 7", "a-very-long-client-order-id-, '', 2, 0"})
    void shouldNotCollideForSimilarIdsOfSimilarAccounts(
        final String prefix, final String suffix, final int accounts, final long secret)
    {
        final ClientIdHash hash = new ClientIdHash();
        hash.secret(secret);
        final RequestId id = new RequestId();
        final int count = 200_000;

        assertEquals(count, LongStream.range(0, count)
            .map((i) -> hash.wide(400_001 + i % accounts, id.set(prefix + i / accounts + suffix)))
            .map((idHash) -> TradedIdLog.key(idHash, false))
            .distinct().count());
    }
}
