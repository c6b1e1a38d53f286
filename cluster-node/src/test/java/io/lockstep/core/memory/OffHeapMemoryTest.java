package io.lockstep.core.memory;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

class OffHeapMemoryTest
{
    private static final long LENGTH = 64 << 20;

    @BeforeEach
    void requireHugePages()
    {
        assumeTrue(Files.exists(Path.of("/sys/kernel/mm/transparent_hugepage")), "the kernel has no huge pages");
        assumeFalse(System.getenv().getOrDefault("GLIBC_TUNABLES", "").contains("hugetlb"), "glibc gives the advice");
    }

    @Test
    void shouldAskForHugePagesAndZeroAFixedBlock() throws IOException
    {
        final OffHeapMemory memory = new OffHeapMemory(LENGTH);
        memory.putLong(LENGTH - Long.BYTES, 1);
        final long advisedLength = LENGTH - HugePageAdviser.PAGE_LENGTH;
        final Set<String> before = advisedMappings(advisedLength);

        memory.preTouch();

        assertEquals(1, advisedMappings(advisedLength).stream().filter((range) -> !before.contains(range)).count());
        assertEquals(0, memory.getLong(LENGTH - Long.BYTES));
    }

    @Test
    void shouldAskForHugePagesForTheWholeOfATable() throws IOException
    {
        final OffHeapMemory memory = OffHeapMemory.forTable(LENGTH);
        final Set<String> before = advisedMappings(LENGTH);

        memory.preTouch();

        assertEquals(1, advisedMappings(LENGTH).stream().filter((range) -> !before.contains(range)).count());
        assertEquals(0, memory.getLong(LENGTH - Long.BYTES));
    }

    /** The mappings with the kernel's flag for this advice that cover a block, or at least this much of it. */
    private static Set<String> advisedMappings(final long minLength) throws IOException
    {
        final Set<String> ranges = new HashSet<>();
        String range = "";
        long length = 0;
        for (final String line : Files.readAllLines(Path.of("/proc/self/smaps")))
        {
            final String[] words = line.split(" +");
            if (!words[0].endsWith(":"))
            {
                range = words[0];
            }
            else if ("Size:".equals(words[0]))
            {
                length = 1024 * Long.parseLong(words[1]);
            }
            else if ("VmFlags:".equals(words[0]) && line.contains(" hg") && length >= minLength && length <= LENGTH)
            {
                ranges.add(range);
            }
        }
        return ranges;
    }
}
