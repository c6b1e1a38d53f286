package io.lockstep.deploy.command;

import io.lockstep.deploy.hosts.Deployment;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.nio.file.Path;

/** Picocli mixin that selects an exchange, or the settings of one bridge. */
public final class BridgeOption
{
    @Mixin
    private InstanceOption instanceOption;

    @Option(names = "--config", paramLabel = "FILE",
        description = "A bridge's properties file, instead of --dir.")
    private Path config;

    /** The exchange, or null with {@code --config}. */
    public Deployment deployment()
    {
        return null == config ? Deployment.of(instanceOption.instance()) : null;
    }

    /** The command that shows the exchange's state. */
    public String statusCommand()
    {
        return instanceOption.instance().command("status");
    }

    /** The bridge's properties file. */
    public Path file()
    {
        return null == config ? deployment().bridgeSettings() : config;
    }
}
