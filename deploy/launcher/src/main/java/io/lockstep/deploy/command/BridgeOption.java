package io.lockstep.deploy.command;

import io.lockstep.deploy.instance.Instance;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.nio.file.Path;

/** Picocli mixin that selects a local exchange, or an installed bridge. */
public final class BridgeOption
{
    @Mixin
    private InstanceOption instanceOption;

    @Option(names = "--config", paramLabel = "FILE",
        description = "An installed bridge's properties file, instead of --dir.")
    private Path config;

    /** The local exchange, or null with {@code --config}. */
    public Instance instance()
    {
        return null == config ? instanceOption.instance() : null;
    }

    /** The bridge's properties file. */
    public Path file()
    {
        return null == config ? Path.of(BridgeTools.configuration(instance())) : config;
    }
}
