package io.lockstep.benchmarks.count;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Counts the user-mode instructions that a thread runs between {@link #begin} and {@link #end}, by single steps of
 * about 8 µs each. Only one thread of a process may count at a time. It needs Linux on x86-64, and {@code cc}.
 */
public final class InstructionCounter
{
    /**
     * The JVM options that make instruction counts repeatable. JIT compilation blocks the calling thread, so the same
     * calls give the same machine code. That code targets a fixed instruction set (AVX2), whatever else the processor
     * supports. Periodic safepoints are disabled.
     */
    public static final List<String> JVM_OPTIONS = List.of(
        "-Xbatch", "-XX:+TieredCompilation", "-XX:TieredStopAtLevel=4", "-XX:UseAVX=2",
        "-XX:+UnlockDiagnosticVMOptions", "-XX:-IntelJccErratumMitigation", "-XX:GuaranteedSafepointInterval=0");

    private static final int CHECKED_TURNS = 500;

    private InstructionCounter()
    {
    }

    /** @throws IOException unless this is a platform for {@link #JVM_OPTIONS} and {@link #load}. */
    public static void requirePlatform() throws IOException
    {
        final String platform = System.getProperty("os.name") + " on " + System.getProperty("os.arch");
        if (!"Linux on amd64".equals(platform))
        {
            throw new IOException("cannot count instructions: that needs Linux on amd64, not " + platform);
        }
    }

    /**
     * Compiles and loads the native half, and checks it with a loop of known length.
     *
     * @throws IOException if this machine cannot count.
     */
    @SuppressWarnings("restricted") // Its JVM runs with --enable-native-access.
    public static void load() throws IOException
    {
        requirePlatform();
        final Path library = Files.createTempFile("steps-", ".so");
        try
        {
            compile(library);
            System.load(library.toAbsolutePath().toString());
        }
        finally
        {
            Files.deleteIfExists(library);
        }
        final long counted = countSpin(2 * CHECKED_TURNS) - countSpin(CHECKED_TURNS);
        if (2 * CHECKED_TURNS != counted)
        {
            throw new IOException("cannot count instructions: " + 2 * CHECKED_TURNS + " were counted as " + counted +
                "; run without a debugger, an emulator or a sandbox kernel");
        }
        reset();
    }

    private static void compile(final Path library) throws IOException
    {
        final Process compiler;
        try
        {
            // Compile without a red zone, because pushfq writes below the stack pointer and would overwrite it.
            compiler = new ProcessBuilder(
                "cc", "-O1", "-mno-red-zone", "-shared", "-fPIC", "-x", "c", "-o", library.toString(), "-")
                .redirectError(ProcessBuilder.Redirect.INHERIT).start();
        }
        catch (final IOException ex)
        {
            throw new IOException("cannot count instructions: cc is missing; install gcc and libc6-dev", ex);
        }
        try (InputStream source = InstructionCounter.class.getResourceAsStream("steps.c");
            var in = compiler.getOutputStream())
        {
            source.transferTo(in);
        }
        if (0 != compiler.onExit().join().exitValue())
        {
            throw new IOException("cannot count instructions: cc failed; install gcc and libc6-dev");
        }
    }

    private static long countSpin(final int turns)
    {
        reset();
        spin(turns);
        return count();
    }

    /** Sets the count to zero. */
    public static native void reset();

    /**
     * Begins to count on the calling thread.
     *
     * @param isCounting false during a warm-up. It is a parameter because a branch in the caller would cause a
     *     deoptimisation when it is first taken.
     */
    public static native void begin(boolean isCounting);

    public static native void end();

    /** The instructions since {@link #reset}, with about 40 for each pair of {@link #begin} and {@link #end}. */
    public static native long count();

    /** The address of a counted instruction. The last 16 million are kept. */
    static native long address(long step);

    private static native void spin(int turns);
}
