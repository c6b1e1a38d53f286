package io.lockstep.deploy.command;

import io.lockstep.deploy.hosts.Deployment;
import io.lockstep.deploy.instance.Instance;
import picocli.CommandLine.Mixin;

import java.util.concurrent.Callable;

/** A command that acts on the instance which {@code --dir} selects. That option comes first in its help. */
public abstract class InstanceCommand extends BaseCommand implements Callable<Integer>
{
    @Mixin
    private InstanceOption instanceOption;

    protected final Instance instance()
    {
        return instanceOption.instance();
    }

    protected final Deployment deployment()
    {
        return Deployment.of(instance());
    }
}
