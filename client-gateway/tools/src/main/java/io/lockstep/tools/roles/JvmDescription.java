package io.lockstep.tools.roles;

import io.lockstep.settings.NodeJitOptions;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The JVM of a role, wherever it runs. The launcher reads it, and a test renders it into the package's {@code bin/run}
 * and the files of the package, Compose and Helm.
 *
 * @param heapVariable the environment variable that overrides the maximum heap, or null.
 * @param options those of this role alone. The gateway's depend on its heap.
 */
public record JvmDescription(String heapVariable, String maxHeap, List<String> options)
{
    /** What Agrona, Aeron and Chronicle need of the JDK's internals. */
    public static final List<String> OPENS = List.of(
        "--add-opens", "java.base/jdk.internal.misc=ALL-UNNAMED",
        "--add-opens", "java.base/java.util.zip=ALL-UNNAMED",
        "--add-opens", "java.base/sun.nio.ch=ALL-UNNAMED",
        "--add-opens", "java.base/java.lang.reflect=ALL-UNNAMED",
        "--add-exports", "java.base/jdk.internal.ref=ALL-UNNAMED");
    /** For every JVM, also that of a store or a tool. */
    public static final List<String> BASICS =
        List.of("-XX:+UseSerialGC", "-XX:+ExitOnOutOfMemoryError", "-XX:-UsePerfData");
    public static final List<String> LOCALE = List.of("-Duser.language=en", "-Duser.country=US");
    public static final List<String> PROPERTIES = List.of(
        // A restarted container has a new address, and Java would cache the old one for 30 s.
        "-Dsun.net.inetaddr.ttl=3",
        // Without TCP_NODELAY, each status request waits 40 ms for the client's delayed ACK.
        "-Dsun.net.httpserver.nodelay=true",
        "-Dchronicle.analytics.disable=true");

    /** Without these, Java warns about the libraries' use of Unsafe and native access. */
    public static final List<String> QUIET =
        List.of("--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow");

    public static final long GATEWAY_MIN_HEAP_MIB = 256;
    /** From this heap size on, a full serial collection can outlast the cluster session timeout. */
    public static final long GATEWAY_LARGE_HEAP_MIB = 2_048;
    public static final List<String> GATEWAY_SMALL_HEAP = List.of("-Xmn96m");
    public static final List<String> GATEWAY_LARGE_HEAP =
        List.of("-XX:-UseSerialGC", "-XX:+UseG1GC", "-XX:MaxGCPauseMillis=50");

    public static JvmDescription of(final ProcessRole role)
    {
        return switch (role)
        {
            // The 4 GB maximum is enough for a node at all its limits. That memory is only reserved until it is used.
            case NODE -> new JvmDescription("LOCKSTEP_NODE_HEAP", "4g",
                Stream.concat(Stream.of("-Xms256m"), NodeJitOptions.OPTIONS.stream()).toList());
            case GATEWAY -> new JvmDescription("LOCKSTEP_GATEWAY_HEAP", "1g", List.of());
            // With a small young generation, in-flight batches are promoted and cause full collections.
            case BRIDGE -> new JvmDescription(null, "512m", List.of("-Xms384m", "-Xmn192m"));
            case FEED -> new JvmDescription("LOCKSTEP_FEED_HEAP", "512m", List.of("-Xms64m"));
            case STANDBY -> new JvmDescription(null, "512m", List.of("-Xms256m"));
        };
    }

    /** All options that the libraries need. */
    public static List<String> access()
    {
        return Stream.concat(OPENS.stream(), QUIET.stream()).toList();
    }

    /** An empty variable counts as unset, as in the shell. */
    public String maxHeapIn(final Map<String, String> environment)
    {
        final String given = null == heapVariable ? "" : environment.getOrDefault(heapVariable, "");
        return given.isEmpty() ? maxHeap : given;
    }
}
