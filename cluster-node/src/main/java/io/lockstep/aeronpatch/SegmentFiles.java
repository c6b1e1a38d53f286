package io.lockstep.aeronpatch;

import io.aeron.archive.client.AeronArchive;
import io.lockstep.core.types.Invariants;
import io.lockstep.restore.DurableFiles;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Locates and fsyncs the segment files of an archive recording.
 *
 * @param fileLength the segment length in bytes.
 * @param termLength the recorded stream's term length in bytes.
 */
public record SegmentFiles(Path archiveDir, long recordingId, long startPosition, int fileLength, int termLength)
{
    public static SegmentFiles of(final AeronArchive archive, final long recordingId, final Path archiveDir)
    {
        final SegmentFiles[] found = new SegmentFiles[1];
        archive.listRecording(recordingId, (controlSessionId, correlationId, id, startTimestamp, stopTimestamp,
            startPosition, stopPosition, initialTermId, segmentFileLength, termBufferLength, mtuLength, sessionId,
            streamId, strippedChannel, originalChannel, sourceIdentity) ->
            found[0] = new SegmentFiles(archiveDir, id, startPosition, segmentFileLength, termBufferLength));
        Invariants.require(null != found[0], "the recording exists");
        return found[0];
    }

    /** The end position of the segment that contains this position. */
    public long endOfFile(final long position)
    {
        return beginOfFile(position) + fileLength;
    }

    /** The base position of the segment that contains this position. */
    public long beginOfFile(final long position)
    {
        return AeronArchive.segmentFileBasePosition(startPosition, position, termLength, fileLength);
    }

    /** The base position of the last segment on disk, or of the first if none exists. */
    public long beginOfLastFile()
    {
        long begin = beginOfFile(startPosition);
        while (Files.exists(file(begin + fileLength)))
        {
            begin += fileLength;
        }
        return begin;
    }

    /**
     * Fsyncs the segment that contains this position, and all later ones.
     *
     * @throws UncheckedIOException if an fsync fails.
     */
    public void syncFrom(final long position)
    {
        long begin = beginOfFile(position);
        try
        {
            for (Path file = file(begin); Files.exists(file); file = file(begin))
            {
                force(file);
                begin += fileLength;
            }
            DurableFiles.sync(archiveDir);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** The path of the segment with this base position. The file may not exist. */
    public Path file(final long begin)
    {
        return archiveDir.resolve(name(recordingId, begin));
    }

    /** The archive's file name for the segment with this base position. */
    public static String name(final long recordingId, final long begin)
    {
        return recordingId + "-" + begin + ".rec";
    }

    private static void force(final Path file) throws IOException
    {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE))
        {
            channel.force(false);
        }
    }
}
