package io.lockstep.deploy.command;

import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.parts.SourceTree;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** Picocli mixin for {@code --dir}, which selects the instance that a command acts on. */
final class InstanceOption
{
    @Option(names = "--dir", paramLabel = "DIR",
        description = "Instance directory: configuration, keys, data, logs. A package uses ~/.lockstep/run. Default: " +
            "deploy/target/run")
    private Path dir;

    Instance instance()
    {
        return null == dir ? Instance.inDefaultDir(SourceTree.find().defaultInstanceDir()) : new Instance(dir);
    }
}
