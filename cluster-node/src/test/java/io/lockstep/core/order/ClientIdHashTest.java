package io.lockstep.core.order;

import io.lockstep.core.types.RequestId;
import org.junit.jupiter.api.Test;

import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;

class ClientIdHashTest
{
    /** The hash is all that remains of a traded id, so a collision rejects a new order as a duplicate. */
    @Test
    void shouldNotCollideForSimilarIdsOfSimilarAccounts()
    {
        final ClientIdHash hash = new ClientIdHash();
        hash.secret(0x1234_5678_9ABC_DEF1L);
        final RequestId id = new RequestId();
        final int accounts = 100;
        final int count = accounts * 2_000;

        assertEquals(count, LongStream.range(0, count)
            .map((i) -> TradedIdLog.key(hash.wide(400_001 + i % accounts, id.set("r1-" + i / accounts)), false))
            .distinct().count());
    }
}
