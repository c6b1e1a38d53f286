package io.lockstep.deploy.parts;

import io.lockstep.deploy.instance.Instance;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Puts the command line of a JVM together, with what holds for every JVM of an instance. It ends when memory runs out,
 * leaves no file outside the instance's folder, and formats numbers and letters the same in every country. Used from
 * one thread.
 */
final class JavaCommand
{
    /** Up to so many cores the optimising compiler of one JVM takes time from all others for minutes. */
    private static final int FEW_CORES = 4;

    private final List<String> options = new ArrayList<>();
    private final Path java;
    private final Instance instance;
    private ClassArchives archives;
    private String archiveKind;
    private boolean writesArchive;

    JavaCommand(final Path java, final Instance instance, final String process)
    {
        this.java = java;
        this.instance = instance;
        options("-XX:+UseSerialGC", "-XX:+ExitOnOutOfMemoryError", "-XX:-UsePerfData",
            "-Djava.net.preferIPv4Stack=true", "-Duser.language=en", "-Duser.country=US");
        options("-Djava.io.tmpdir=" + instance.tmp(), "-XX:ErrorFile=" + instance.log(process + "-crash"));
    }

    static boolean hasFewCores()
    {
        return Runtime.getRuntime().availableProcessors() <= FEW_CORES;
    }

    JavaCommand options(final String... more)
    {
        options.addAll(Arrays.asList(more));
        return this;
    }

    /**
     * On few cores, leave the optimising compiler out of what has little to do for an order: in the first minutes
     * compiling takes more than its code gives back. Not for what {@link #lateCompiler} is for.
     */
    JavaCommand quickCompiler()
    {
        return !hasFewCores() ? this : options("-XX:TieredStopAtLevel=1");
    }

    /**
     * On few cores, have the optimising compiler wait until code has run ten times as often as it asks for. It then
     * leaves out what runs only at a start: Cassandra starts with a third less processor time. It still compiles what
     * runs for each order. For processes that do much for an order.
     */
    JavaCommand lateCompiler()
    {
        return !hasFewCores() ? this : options(
            "-XX:Tier4InvocationThreshold=50000", "-XX:Tier4MinInvocationThreshold=6000",
            "-XX:Tier4CompileThreshold=150000", "-XX:Tier4BackEdgeThreshold=400000");
    }

    /**
     * As {@link #lateCompiler}, and with little inlining, on which C2 spends most of its time. For the bridge and
     * Cassandra, whose hot code is large: they run slow profiling code until C2 is through with it.
     */
    JavaCommand frugalCompiler()
    {
        return !hasFewCores() ? this : lateCompiler().options(
            "-XX:FreqInlineSize=70", "-XX:MaxInlineLevel=5", "-XX:InlineSmallCode=800");
    }

    /**
     * Start from the classes that an earlier process of the same kind had loaded.
     *
     * @param from   where the archives are.
     * @param kind   of process.
     * @param writes true if this process writes the archive when there is none.
     * @return this.
     */
    JavaCommand classesFrom(final ClassArchives from, final String kind, final boolean writes)
    {
        archives = from;
        archiveKind = kind;
        writesArchive = writes;
        return this;
    }

    JavaCommand options(final Collection<String> more)
    {
        options.addAll(more);
        return this;
    }

    List<String> main(final Collection<Path> classpath, final String mainClass, final String... arguments)
    {
        try
        {
            Files.createDirectories(instance.tmp());
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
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
