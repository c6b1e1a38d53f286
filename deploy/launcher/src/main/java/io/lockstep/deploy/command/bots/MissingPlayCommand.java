package io.lockstep.deploy.command.bots;

import io.lockstep.deploy.process.CommandFailure;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Unmatched;

/** Takes the place of {@link PlayCommand} in the package lockstep-server. */
@Command(name = "play")
public final class MissingPlayCommand implements Runnable
{
    @Unmatched
    private List<String> arguments;

    @Override
    public void run()
    {
        throw new CommandFailure("lockstep-server has no market simulator; install lockstep_VERSION_all.deb");
    }
}
