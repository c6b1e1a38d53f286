package io.lockstep.deploy.command;

import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.deploy.parts.ToolCommandFactory;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.Foreground;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Runs the settlement bridge's tools in a child JVM. Stateless. */
public final class BridgeTools
{
    private BridgeTools()
    {
    }

    /** Path of the bridge's properties file, which names the nodes and the cluster key. */
    public static String configuration(final Instance instance)
    {
        final Path file = instance.config("bridge.properties");
        if (!Files.exists(file))
        {
            throw new CommandFailure("the bridge never ran in " + instance.dir() +
                "; " + instance.adviceToStart("up"));
        }
        return file.toString();
    }

    public static int run(final String mainClass, final String... arguments)
    {
        return Foreground.attached(mainClass.substring(mainClass.lastIndexOf('.') + 1),
            ToolCommandFactory.settlement(SourceTree.find(), mainClass, List.of(arguments)));
    }
}
