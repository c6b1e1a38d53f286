package io.lockstep.benchmarks.compare;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;

/** Describes the CPU, operating system and Java that results were measured on. Stateless. */
public final class MachineInfo
{
    private MachineInfo()
    {
    }

    /**
     * Returns the description as values by name.
     *
     * @throws IOException if the Java home has no readable release file.
     */
    static Map<String, String> describe(final Path javaHome) throws IOException
    {
        final Map<String, String> machine = new LinkedHashMap<>();
        machine.put("cpu", cpu());
        machine.put("cores", Integer.toString(Runtime.getRuntime().availableProcessors()));
        machine.put("os", System.getProperty("os.name") + " " + System.getProperty("os.version"));
        final String release = Files.readString(javaHome.resolve("release"));
        machine.put("java", field(release, "IMPLEMENTOR") + " " +
            field(release, release.contains("JAVA_RUNTIME_VERSION=") ? "JAVA_RUNTIME_VERSION" : "JAVA_VERSION"));
        return machine;
    }

    private static String field(final String release, final String name)
    {
        return release.contains(name + "=") ? release.replaceAll("(?s).*" + name + "=\"([^\"]*)\".*", "$1") : "";
    }

    /** Returns the processor's model. */
    public static String cpu() throws IOException
    {
        final Path cpuInfo = Path.of("/proc/cpuinfo");
        return Files.exists(cpuInfo) ?
            Files.readString(cpuInfo).replaceAll("(?s).*?model name\\s*: ([^\n]*).*", "$1") :
            System.getProperty("os.arch");
    }
}
