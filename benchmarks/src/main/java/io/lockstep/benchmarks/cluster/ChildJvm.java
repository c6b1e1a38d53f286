package io.lockstep.benchmarks.cluster;

import io.lockstep.tools.roles.JvmDescription;

import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Builds the command line of a JVM with the Java and the options of this one. */
final class ChildJvm
{
    static final String OWN_CLASSPATH = System.getProperty("java.class.path");

    private static final String COLLECTOR = "-XX:\\+Use\\w+GC";

    private ChildJvm()
    {
    }

    static List<String> command(
        final List<String> options, final String classpath, final Class<?> mainClass, final String... arguments)
    {
        final List<String> command = new ArrayList<>();
        command.add(ProcessHandle.current().info().command().orElse("java"));
        final List<String> inherited = ManagementFactory.getRuntimeMXBean().getInputArguments();
        // The launcher has given this JVM both lists, but java -jar and JMH have not.
        command.addAll(JvmDescription.access());
        if (Stream.concat(inherited.stream(), options.stream()).noneMatch((option) -> option.matches(COLLECTOR)))
        {
            command.addAll(JvmDescription.BASICS);
        }
        command.addAll(inherited);
        command.addAll(options);
        command.addAll(List.of("-cp", classpath, mainClass.getName()));
        command.addAll(List.of(arguments));
        return command;
    }
}
