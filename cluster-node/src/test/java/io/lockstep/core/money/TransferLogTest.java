package io.lockstep.core.money;

import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.core.types.RequestId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.junit.jupiter.api.Assertions.assertEquals;

class TransferLogTest
{
    private final RequestId id = new RequestId();

    /** A full log wraps around its pages several times. The sizes lie at and beside the ends of pages. */
    @ParameterizedTest
    @ValueSource(ints = {1, 1023, 1024, 1025, 3071, 3072, 4096})
    void shouldKeepExactlyTheTransfersOfTheLastWeek(final int maxSize)
    {
        final TransferLog log = new TransferLog(maxSize);
        final long intervalNs = ExchangeLimits.TRANSFER_MEMORY_NS / maxSize + 1;
        for (int i = 0; i < 10 * maxSize + 3000; i++)
        {
            log.expire(i * intervalNs);
            log.add(7, id(i), TransferLog.COMMAND, i * intervalNs, i, 0, 0);
            final int oldest = Math.max(0, i + 1 - maxSize);
            assertEquals(i + 1 - oldest, log.size());
            assertEquals(oldest, log.fingerprint(log.find(7, id(oldest))));
            assertEquals(TransferLog.NONE, log.find(7, id(oldest - 1)));
        }
    }

    private RequestId id(final int number)
    {
        id.set("t" + number);
        return id;
    }
}
