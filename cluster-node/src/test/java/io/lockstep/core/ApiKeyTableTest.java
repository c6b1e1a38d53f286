package io.lockstep.core;

import com.sun.management.ThreadMXBean;
import io.lockstep.core.types.ApiKeyAction;
import io.lockstep.core.types.ApiKeyState;
import io.lockstep.core.types.ListenKeyAction;
import io.lockstep.core.types.RejectCode;
import org.junit.jupiter.api.Test;

import java.lang.management.ManagementFactory;
import java.util.Arrays;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class ApiKeyTableTest
{
    private static final int KEYS = 1_000;

    private final ApiKeyTable table = new ApiKeyTable();
    private final ApiKeyState key = new ApiKeyState();

    private ApiKeyState key(final int number, final int sealedLength)
    {
        key.reset(number, -number);
        key.name.word(0, number);
        key.issuedBy.word(0, number - 1);
        key.issuedTimeNs = 10L * number;
        key.sealedLength = sealedLength;
        Arrays.fill(key.sealed, (long)number << 32 | sealedLength);
        return key;
    }

    @Test
    void shouldKeepEachKeysBytesWhileBlocksAreReused()
    {
        for (int number = 1; number <= KEYS; number++)
        {
            table.add(key(number, 1 + number * 37 % ApiKeyState.MAX_SEALED_LENGTH));
        }
        for (int number = 1; number <= KEYS; number++)
        {
            table.update(number, key(number, number * 91 % ApiKeyState.MAX_SEALED_LENGTH));
        }

        final ApiKeyState read = new ApiKeyState();
        for (int number = 1; number <= KEYS; number++)
        {
            table.read(table.find(number, -number), read);
            key(number, number * 91 % ApiKeyState.MAX_SEALED_LENGTH);
            assertArrayEquals(
                Arrays.copyOf(key.sealed, key.sealedWords()), Arrays.copyOf(read.sealed, read.sealedWords()));
        }
    }

    @Test
    void shouldFindARevokedKeyByItsName()
    {
        table.add(key(4, 0));
        table.add(key(5, 10));

        assertTrue(table.isRevoked(key(4, 0).name));
        assertFalse(table.isRevoked(key(5, 0).name));
        assertFalse(table.isRevoked(key(6, 0).name));
    }

    @Test
    void shouldNeitherAllocateNorGrowWhenKeysChange()
    {
        final ThreadMXBean threads = (ThreadMXBean)ManagementFactory.getThreadMXBean();
        final ExchangeStateMachine core = new ExchangeStateMachine(new AllocationTest.Counting());
        core.genesis(1, 7);
        key.name.word(0, 'k');
        key.sealedLength = 200;
        core.putApiKey(ApiKeyAction.IMPORT, key);
        key.version = 1;
        change(core);
        final long recordBytes = core.recordBytes();

        final long before = threads.getCurrentThreadAllocatedBytes();
        for (int i = 0; i < 10 * KEYS; i++)
        {
            change(core);
        }
        final long allocatedBytes = threads.getCurrentThreadAllocatedBytes() - before;

        assertTrue(allocatedBytes < 10 * KEYS, "allocated " + allocatedBytes);
        assertEquals(recordBytes, core.recordBytes());
    }

    private void change(final ExchangeStateMachine core)
    {
        assertEquals(RejectCode.NONE, core.changeListenKey(ListenKeyAction.OPEN, key).code());
        assertEquals(RejectCode.NONE, core.putApiKey(ApiKeyAction.ROTATE, key).code());
        key.version++;
    }
}
