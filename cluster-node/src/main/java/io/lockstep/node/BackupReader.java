package io.lockstep.node;

import io.lockstep.node.backup.BackupStore;
import io.lockstep.node.backup.S3Client;
import io.lockstep.node.backup.S3Store;
import io.lockstep.node.integrity.BackupChainVerifier;
import io.lockstep.node.integrity.EventChainScanner;
import io.lockstep.restore.DurableFiles;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The steps of {@code restore} and {@code drill} that come before a backup is prepared. */
@Command(name = "BackupReader", mixinStandardHelpOptions = true)
public final class BackupReader
{
    private BackupReader()
    {
    }

    public static void main(final String[] args)
    {
        ProcessBootstrap.logAsTool();
        System.exit(NodeTool.of(new BackupReader(), (ex) -> System.err.println(ex.getMessage())).execute(args));
    }

    @Command(name = "fetch", description = "Downloads a backup from S3. Without a NAME, it is the newest.")
    static void fetch(
        @Parameters(paramLabel = "s3://BUCKET/PREFIX[/NAME]") final String location,
        @Parameters(paramLabel = "TARGET") final Path target,
        @Mixin final TailOptions tail) throws IOException
    {
        fetch(location, target.toAbsolutePath(), tail, System.getenv());
    }

    static void fetch(
        final String location, final Path target, final TailOptions tail, final Map<String, String> environment)
        throws IOException
    {
        final Path path = Path.of(location);
        final String last = path.getFileName().toString();
        final boolean isNamed = BackupStore.NAME.matcher(last).matches();
        final Path workDir = DurableFiles.unfinished(target);
        for (final Path earlier : List.of(target, workDir.resolve("backup")))
        {
            if (null != tail.archive() && HistorySplit.lacksHistory(earlier, tail.archive()))
            {
                // Delete the mark of the earlier download, so that it is downloaded again with its older events.
                Files.deleteIfExists(earlier.resolve("source"));
            }
        }
        new S3Store(new S3Client(isNamed ? path.getParent().toString() : location, environment), workDir)
            .fetch(isNamed ? last : null, target, System.out::println, (backup) ->
            {
                // The older events are left out only if the event archive has them. Otherwise the nodes need them from
                // this folder.
                final HistorySplit split =
                    HistorySplit.of(backup, null, new TailOptions(false, tail.archive()), System.out::println);
                split.applyTo(backup, System.out::println);
                return split::isLeftOut;
            });
    }

    @Command(name = "check", description = "Verifies the hash chain of a backup's events up to its snapshot.")
    static void check(@Parameters(paramLabel = "BACKUP") final Path backup) throws IOException
    {
        new BackupChainVerifier(new EventChainScanner(EventChainScanner.UNKNOWN_HASH), System.out::println)
            .verify(backup);
    }
}
