package io.lockstep.benchmarks;

/**
 * The options that a JMH fork needs for Agrona and Aeron. A fork does not start with {@code -jar}, so the manifest
 * cannot give them. They are prepended, which leaves {@code -jvmArgs} and {@code -jvmArgsAppend} to the user.
 */
public final class ForkOptions
{
    public static final String OPEN_UNSAFE = "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED";
    public static final String OPEN_CHECKSUMS = "--add-opens=java.base/java.util.zip=ALL-UNNAMED";

    private ForkOptions()
    {
    }
}
