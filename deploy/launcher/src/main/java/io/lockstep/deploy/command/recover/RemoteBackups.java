package io.lockstep.deploy.command.recover;

import io.lockstep.deploy.hosts.HostDeployment;
import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.deploy.parts.ToolCommandFactory;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.Foreground;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Turns a backup in an S3 store into a local folder, for the commands that read one. */
final class RemoteBackups
{
    static final String READER = "io.lockstep.node.BackupReader";

    private RemoteBackups()
    {
    }

    /** Whether an argument was {@code s3://BUCKET/PREFIX}. As a path it has lost one slash, which the tools allow. */
    static boolean isRemote(final Path folder)
    {
        return null != folder && folder.toString().startsWith("s3:/");
    }

    /** Downloads into a subfolder that is named after the location, so a repeated command finds its earlier work. */
    static Path fetch(final Path location, final Path parent, final List<String> tail)
    {
        final Path target = parent.toAbsolutePath()
            .resolve((tail.isEmpty() ? "fetched-" : "fetched-tail-") +
                location.subpath(1, location.getNameCount()).toString().replace('/', '_'));
        final List<String> command = ToolCommandFactory.node(SourceTree.find(), READER,
            Stream.concat(Stream.of("fetch", location.toString(), target.toString()), tail.stream()).toList());
        if (0 != Foreground.attached(
            "fetch", HostDeployment.needsServiceUser(target) ? HostDeployment.asService(command) : command))
        {
            throw new CommandFailure("the backup was not fetched, and no data has changed");
        }
        return target;
    }
}
