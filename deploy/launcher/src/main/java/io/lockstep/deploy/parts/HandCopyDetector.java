package io.lockstep.deploy.parts;

import io.aeron.archive.CatalogView;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.Foreground;
import io.lockstep.sbe.EventStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Finds a backup that was copied over the nodes' data by hand, before a node starts on it. Such nodes would open at
 * once, and money that has left since the backup could leave again.
 */
final class HandCopyDetector
{
    private static final String JOURNAL_CHECK = "io.lockstep.settlement.loss.JournalCheck";
    private static final int JOURNAL_IS_AHEAD = 3;

    private HandCopyDetector()
    {
    }

    /** @throws CommandFailure if no node has run on its data yet, and the bridge's journal has later events. */
    static void requireNothingLost(final SourceTree sources, final Instance instance)
    {
        final Path journal = instance.data("journal");
        final List<Path> dataDirs = IntStream.range(0, instance.settings().ports().nodes().size())
            .mapToObj((node) -> instance.data(Instance.node(node))).toList();
        if (!Files.exists(journal) ||
            dataDirs.stream().anyMatch((dir) -> Files.exists(dir.resolve(Instance.NODE_LOCK_FILE))))
        {
            return;
        }
        final long[] positions = dataDirs.stream().flatMapToLong(HandCopyDetector::eventPositions).sorted().toArray();
        // A negative position belongs to a recording that was active, whose end only a node can find.
        if (0 == positions.length || positions[0] < 0)
        {
            return;
        }
        final List<String> check = ToolCommandFactory.settlement(
            sources, JOURNAL_CHECK, List.of(journal.toString(), Long.toString(positions[positions.length - 1])));
        if (JOURNAL_IS_AHEAD == Foreground.run("journal check", new ProcessBuilder(check)
            .redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD), Await.TIMEOUT_MS))
        {
            throw new CommandFailure("the nodes' data is a backup, and the bridge's journal has later events. The " +
                "exchange would open without them, so nothing was started. Restore the backup with: " +
                instance.command("restore FOLDER"));
        }
    }

    private static LongStream eventPositions(final Path dataDir)
    {
        final Path archive = dataDir.resolve("archive");
        final LongStream.Builder positions = LongStream.builder();
        if (Files.exists(archive.resolve("archive.catalog")))
        {
            CatalogView.listRecordings(archive.toFile(), (controlSessionId, correlationId, recordingId, startTimestamp,
                stopTimestamp, startPosition, stopPosition, initialTermId, segmentLength, termLength, mtuLength,
                sessionId, streamId, strippedChannel, originalChannel, sourceIdentity) ->
            {
                if (EventStream.STREAM_ID == streamId)
                {
                    positions.add(stopPosition);
                }
            });
        }
        return positions.build();
    }
}
