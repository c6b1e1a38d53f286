package io.lockstep.benchmarks.compare;

import io.lockstep.benchmarks.replay.CoreWorker;
import io.lockstep.settings.NodeJitOptions;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Builds the JVM command lines of both engines, with the same Java, collector, heap and disk. Lockstep's core also gets
 * the JIT options of its node. Immutable.
 */
final class EngineCommandFactory
{
    private static final String EXCHANGE_CORE = "io.lockstep.benchmarks.exchangecore.ExchangeCoreProcess";
    /** JDK internals that exchange-core's Chronicle dependency needs. */
    private static final List<String> EXCHANGE_CORE_OPENS = List.of(
        "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED", "--add-opens=java.base/java.lang.reflect=ALL-UNNAMED",
        "--add-opens=java.base/java.lang=ALL-UNNAMED", "--add-opens=java.base/java.io=ALL-UNNAMED",
        "--add-exports=java.base/jdk.internal.ref=ALL-UNNAMED");

    private final String java;
    private final String exchangeCoreClasspath;
    private final Path temporary;
    private final Baseline baseline;

    /**
     * @param java path of the java executable.
     * @param exchangeCoreClasspath separate from Lockstep's class path.
     * @param temporary folder for recordings and journals, on the disk under test.
     * @param baseline for {@link Engine#BASELINE}; null for none.
     */
    EngineCommandFactory(
        final String java,
        final String exchangeCoreClasspath,
        final Path temporary,
        final Baseline baseline)
    {
        this.baseline = baseline;
        this.java = java;
        this.exchangeCoreClasspath = exchangeCoreClasspath;
        this.temporary = temporary;
    }

    List<String> ours(final String heap, final List<String> more, final String mainClass, final List<String> arguments)
    {
        return lockstep(
            System.getProperty("java.class.path"), NodeJitOptions.OPTIONS, heap, more, mainClass, arguments);
    }

    private List<String> lockstep(
        final String classpath,
        final List<String> jitOptions,
        final String heap,
        final List<String> more,
        final String mainClass,
        final List<String> arguments)
    {
        final List<String> command = base(heap);
        command.addAll(List.of("--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED",
            "--add-opens=java.base/java.util.zip=ALL-UNNAMED", "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED"));
        command.addAll(jitOptions);
        command.addAll(more);
        command.addAll(List.of("-cp", classpath, mainClass));
        command.addAll(arguments);
        return command;
    }

    List<String> exchangeCore(final String heap, final List<String> arguments)
    {
        final List<String> command = base(heap);
        command.addAll(EXCHANGE_CORE_OPENS);
        command.addAll(List.of("-cp", exchangeCoreClasspath, EXCHANGE_CORE));
        command.addAll(arguments);
        return command;
    }

    List<String> worker(final Engine engine, final String heap, final Path stream, final List<String> more)
        throws IOException
    {
        final List<String> arguments = List.of(engine.mode, stream.toString());
        if (Engine.BASELINE == engine)
        {
            return lockstep(
                baseline.classpath(), baseline.nodeJitOptions(), heap, more, CoreWorker.class.getName(), arguments);
        }
        if (engine.isOurs)
        {
            return ours(heap, more, CoreWorker.class.getName(), arguments);
        }
        final List<String> command = exchangeCore(heap, arguments);
        command.addAll(1, more);
        return command;
    }

    private List<String> base(final String heap)
    {
        return new ArrayList<>(List.of(java, "-XX:+UseSerialGC", "-Xms" + heap, "-Xmx" + heap,
            "-XX:-UsePerfData", "-Djava.io.tmpdir=" + temporary,
            "--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow"));
    }
}
