package io.lockstep.deploy.command;

import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.deploy.parts.ToolCommandFactory;
import io.lockstep.deploy.process.Foreground;
import java.util.List;

/** Runs the settlement bridge's tools in a child JVM. Stateless. */
public final class BridgeTools
{
    private BridgeTools()
    {
    }

    public static int run(final String mainClass, final String... arguments)
    {
        return Foreground.attached(mainClass.substring(mainClass.lastIndexOf('.') + 1),
            ToolCommandFactory.settlement(SourceTree.find(), mainClass, List.of(arguments)));
    }
}
