package io.lockstep.deploy.command.measure;

import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.deploy.parts.ToolCommandFactory;
import io.lockstep.deploy.process.Foreground;
import picocli.CommandLine.Command;
import picocli.CommandLine.Unmatched;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/**
 * The {@code replay} command: runs another engine's command file through the core, in a child JVM that parses the
 * arguments and sets the exit code.
 */
@Command(
    name = "replay",
    description = "Replay another engine's command file through the core alone, compare the output with the expected " +
        "one, and time it. See replay --help.")
public final class ReplayCommand implements Callable<Integer>
{
    @Unmatched
    private final List<String> arguments = new ArrayList<>();

    @Override
    public Integer call()
    {
        return Foreground.attached("replay",
            ToolCommandFactory.engines(SourceTree.find(), "io.lockstep.benchmarks.replay.Replay", arguments));
    }
}
