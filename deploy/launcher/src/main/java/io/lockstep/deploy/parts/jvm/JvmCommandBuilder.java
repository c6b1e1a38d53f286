package io.lockstep.deploy.parts.jvm;

import io.lockstep.deploy.instance.Instance;
import io.lockstep.tools.roles.JvmDescription;
import io.lockstep.util.UncheckedIo;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Builds a JVM command line with the options common to an instance: exit on OutOfMemoryError, keep all files in the
 * instance directory, and use a fixed locale. Not thread-safe.
 */
public final class JvmCommandBuilder
{
    /** With this many cores or fewer, one JVM's C2 compiler starves the other processes for minutes. */
    public static final int FEW_CORES = 4;
    static final String C1_ONLY = "-XX:TieredStopAtLevel=1";

    private static final List<String> LIMITED_INLINING =
        List.of("-XX:FreqInlineSize=70", "-XX:MaxInlineLevel=5", "-XX:InlineSmallCode=800");

    private final List<String> options = new ArrayList<>();
    private final Path java;
    private final Instance instance;
    private CdsArchives archives;
    private String archiveKind;
    private boolean writesArchive;

    public JvmCommandBuilder(final Path java, final Instance instance, final String process)
    {
        this.java = java;
        this.instance = instance;
        options(JvmDescription.BASICS).options(JvmDescription.LOCALE).options("-Djava.net.preferIPv4Stack=true");
        options("-Djava.io.tmpdir=" + instance.tmp(), "-XX:ErrorFile=" + instance.log(process + "-crash"));
        if (hasHugePagesOnRequest())
        {
            options("-XX:+UseTransparentHugePages");
        }
    }

    /**
     * Huge pages help because page faults and TLB misses are expensive in a virtual machine. Request them only if the
     * kernel supports them, or the JVM would warn.
     */
    private static boolean hasHugePagesOnRequest()
    {
        final Path mode = Path.of("/sys/kernel/mm/transparent_hugepage/enabled");
        return Files.isReadable(mode) && !UncheckedIo.get(() -> Files.readAllLines(mode)).get(0).contains("[never]");
    }

    public static boolean hasFewCores()
    {
        return Runtime.getRuntime().availableProcessors() <= FEW_CORES;
    }

    public JvmCommandBuilder options(final String... more)
    {
        options.addAll(Arrays.asList(more));
        return this;
    }

    /**
     * On few cores, uses C1 only. This suits processes that do little work per order, where C2 costs more in the first
     * minutes than it saves. Other processes use {@link #lateCompiler}.
     */
    public JvmCommandBuilder quickCompiler()
    {
        return !hasFewCores() ? this : options(C1_ONLY);
    }

    /**
     * On few cores, raises the C2 thresholds tenfold. C2 then skips start-up code but still compiles the hot path. For
     * processes that do much work per order.
     */
    public JvmCommandBuilder lateCompiler()
    {
        return !hasFewCores() ? this : raiseC2Thresholds(10);
    }

    /**
     * On few cores, triples the C2 thresholds and limits inlining, which dominates C2's compile time. This suits
     * processes whose large hot paths run as slow profiling code until C2 has compiled them.
     */
    public JvmCommandBuilder frugalCompiler()
    {
        return !hasFewCores() ? this : raiseC2Thresholds(3).options(LIMITED_INLINING);
    }

    /**
     * On few cores, limits inlining and keeps C2's thresholds, so that a warm-up leaves no profiling code on the hot
     * path. This suits an exchange without stores, whose first seconds may bring its full load.
     */
    public JvmCommandBuilder earlyCompiler()
    {
        return !hasFewCores() ? this : options(LIMITED_INLINING);
    }

    /** Multiplies HotSpot's default thresholds. */
    private JvmCommandBuilder raiseC2Thresholds(final int factor)
    {
        return options(
            "-XX:Tier4InvocationThreshold=" + 5_000 * factor, "-XX:Tier4MinInvocationThreshold=" + 600 * factor,
            "-XX:Tier4CompileThreshold=" + 15_000 * factor, "-XX:Tier4BackEdgeThreshold=" + 40_000 * factor);
    }

    /**
     * Starts the JVM from the CDS archive of an earlier process of the same kind.
     *
     * @param writes whether this process creates the archive if it is missing.
     */
    public JvmCommandBuilder classesFrom(final CdsArchives from, final String kind, final boolean writes)
    {
        archives = from;
        archiveKind = kind;
        writesArchive = writes;
        return this;
    }

    public JvmCommandBuilder options(final Collection<String> more)
    {
        options.addAll(more);
        return this;
    }

    public List<String> main(final Collection<Path> classpath, final String mainClass, final String... arguments)
    {
        UncheckedIo.run(() -> Files.createDirectories(instance.tmp()));
        final List<String> command = new ArrayList<>();
        command.add(java.toString());
        command.addAll(options);
        if (null != archives)
        {
            command.addAll(archives.options(archiveKind, java, classpath, writesArchive));
        }
        command.add("-cp");
        command.add(classpath.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator)));
        command.add(mainClass);
        command.addAll(Arrays.asList(arguments));
        return command;
    }
}
