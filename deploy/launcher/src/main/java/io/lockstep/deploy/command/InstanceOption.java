package io.lockstep.deploy.command;

import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.parts.SourceTree;
import picocli.CommandLine.Option;

import java.nio.file.Path;

/** Picocli mixin for {@code --dir}, which selects the instance that a command acts on. */
public final class InstanceOption
{
    @Option(names = "--dir", paramLabel = "DIR",
        description = "Instance directory: configuration, keys, data, logs. A package uses ~/.lockstep/run. Default: " +
            "deploy/target/run")
    private Path dir;

    public Instance instance()
    {
        return instanceIn(dir);
    }

    /** Returns the default instance if {@code dir} is null. */
    public static Instance instanceIn(final Path dir)
    {
        return null == dir ? Instance.inDefaultDir(SourceTree.find().defaultInstanceDir()) : new Instance(dir);
    }
}
