package io.lockstep.benchmarks.cluster;

import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;

/** Builds the command line of a JVM with the Java and the options of this one. */
final class ChildJvm
{
    static final String OWN_CLASSPATH = System.getProperty("java.class.path");

    private ChildJvm()
    {
    }

    static List<String> command(
        final List<String> options, final String classpath, final Class<?> mainClass, final String... arguments)
    {
        final List<String> command = new ArrayList<>();
        command.add(ProcessHandle.current().info().command().orElse("java"));
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.addAll(options);
        command.addAll(List.of("-cp", classpath, mainClass.getName()));
        command.addAll(List.of(arguments));
        return command;
    }
}
