package io.lockstep.preflight;

import com.sun.management.OperatingSystemMXBean;

import java.io.File;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;

import static io.lockstep.preflight.CheckResult.Level.FAILED;
import static io.lockstep.preflight.CheckResult.Level.OK;
import static io.lockstep.preflight.CheckResult.Level.WARNING;

/** Checks the heap, and the shared memory that holds the media driver's buffers. */
final class MemoryCheck
{
    private static final int MIB_SHIFT = 20;
    /** The least free shared memory: the three term buffers of one replay or log, plus the driver's own files. */
    private static final long MIN_FREE_MIB = 56;
    /**
     * The ratio of a role's recommended shared memory to the free amount it needs. A node needs a quarter of the
     * recommended size for the driver's files, its log, its events, its reserve and a replay.
     */
    private static final long WANTED_PER_FREE = 4;
    /** What a process needs besides its heap. */
    private static final long OFF_HEAP_MIB = 512;

    private MemoryCheck()
    {
    }

    static List<CheckResult> check(final ProcessPlan plan)
    {
        File folder = plan.aeronDir().toAbsolutePath().getParent().toFile();
        while (!folder.exists())
        {
            folder = folder.getParentFile();
        }
        final OperatingSystemMXBean machine = (OperatingSystemMXBean)ManagementFactory.getOperatingSystemMXBean();
        final List<CheckResult> findings = new ArrayList<>();
        findings.add(sharedMemory(folder.toString(), folder.getTotalSpace() >> MIB_SHIFT,
            folder.getUsableSpace() >> MIB_SHIFT, plan.role().sharedMemoryMib()));
        plan.heapWarnings().forEach((warning) -> findings.add(WARNING.of("heap", warning)));
        if (plan.heapWarnings().isEmpty())
        {
            findings.add(heap(
                plan.role(), Runtime.getRuntime().maxMemory() >> MIB_SHIFT, machine.getTotalMemorySize() >> MIB_SHIFT));
        }
        return findings;
    }

    /** The buffers are sparse files, so a process starts with too little, and crashes once it touches them. */
    static CheckResult sharedMemory(final String folder, final long totalMib, final long freeMib, final long wantedMib)
    {
        final String topic = "shared memory";
        final String state = folder + " has " + totalMib + " MiB, of which " + freeMib + " are free";
        final String cure = "enlarge it to " + wantedMib + " MiB (size= of its mount, or shm_size of a container)";
        if (freeMib < MIN_FREE_MIB)
        {
            return FAILED.of(topic, state + ", and one stream needs " + MIN_FREE_MIB + "; " +
                (totalMib < wantedMib ? cure : "delete what stopped processes left there, or enlarge it"));
        }
        if (totalMib < wantedMib)
        {
            return WARNING.of(topic, state + ", but the process may need " + wantedMib + "; " + cure);
        }
        final long wantedFreeMib = wantedMib / WANTED_PER_FREE;
        return freeMib >= wantedFreeMib ? OK.of(topic, state) : WARNING.of(topic, state +
            ", but a process that starts needs " + wantedFreeMib + "; delete what other programs left there, or " +
            "enlarge it");
    }

    /**
     * Checks that the maximum heap fits the machine. A node is exempt: it only reserves its maximum heap, and compares
     * the memory with the size of its state instead.
     */
    static CheckResult heap(final ProcessPlan.Role role, final long heapMib, final long machineMib)
    {
        final String state = "the heap may grow to " + heapMib + " MiB, and the machine has " + machineMib;
        final boolean fits = ProcessPlan.Role.NODE == role || heapMib + OFF_HEAP_MIB <= machineMib;
        return fits ? OK.of("heap", state) : WARNING.of("heap", state +
            ", but the process needs " + OFF_HEAP_MIB + " besides its heap; add memory, or lower the heap");
    }
}
