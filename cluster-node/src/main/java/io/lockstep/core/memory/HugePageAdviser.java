package io.lockstep.core.memory;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;

/**
 * Asks Linux for transparent huge pages. With small pages, each random access to a large table also misses the TLB.
 * It is only a hint, so it changes no state, and the kernel may ignore it.
 */
final class HugePageAdviser
{
    static final long PAGE_LENGTH = 2 << 20;

    private static final int MADV_HUGEPAGE = 14;
    /** Null on another system, or if the JVM has no {@code --enable-native-access}. */
    private static final MethodHandle MADVISE = findMadvise();

    private HugePageAdviser()
    {
    }

    @SuppressWarnings("restricted") // It checks for native access first.
    private static MethodHandle findMadvise()
    {
        if (!"Linux".equals(System.getProperty("os.name")) ||
            !HugePageAdviser.class.getModule().isNativeAccessEnabled())
        {
            return null;
        }
        final Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(linker.defaultLookup().findOrThrow("madvise"),
            FunctionDescriptor.ofVoid(ValueLayout.JAVA_LONG, ValueLayout.JAVA_LONG, ValueLayout.JAVA_INT));
    }

    /** Covers the huge pages that lie wholly in a range. Call it before their first access. */
    static void advise(final long address, final long length)
    {
        final long start = address + PAGE_LENGTH - 1 & -PAGE_LENGTH;
        final long end = address + length & -PAGE_LENGTH;
        if (null == MADVISE || end <= start)
        {
            return;
        }
        try
        {
            MADVISE.invokeExact(start, end - start, MADV_HUGEPAGE);
        }
        catch (final Throwable ex)
        {
            throw new IllegalStateException(ex);
        }
    }
}
