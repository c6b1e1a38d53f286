package io.lockstep.node.integrity;

import io.lockstep.aeronpatch.DamagedFileException;
import io.lockstep.aeronpatch.FrameScanner;
import io.lockstep.aeronpatch.RecordedFrames;
import io.lockstep.aeronpatch.SegmentFiles;
import io.lockstep.aeronpatch.StoredRecording;
import io.lockstep.node.storage.RestoreGuard;
import io.lockstep.restore.DurableFiles;
import io.lockstep.sbe.EventChain;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.event.EventHeaderDecoder;
import org.agrona.DirectBuffer;
import org.agrona.IoUtil;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;

/** Puts the segment that precedes a recording of events next to its files, verified and fsynced. Single-threaded. */
final class SegmentDownloader
{
    /** A segment is assembled here, so no reader of the archive sees a part of one. */
    static final String WORK_FOLDER = "fetched-segment";

    private final EventHeaderDecoder header = new EventHeaderDecoder();
    private final Path dataDir;
    private final IntPredicate throttle;
    private long lastHash;
    private long lastTimeNs;
    private long lastEnd;

    /** @param throttle receives the length of each answer, and returns false to abort. */
    SegmentDownloader(final Path dataDir, final IntPredicate throttle)
    {
        this.dataDir = dataDir;
        this.throttle = throttle;
    }

    /**
     * @param from the segment's first frame.
     * @return false if no source has some part of it.
     * @throws DamagedFileException if the frames are damaged, or do not lead to the recording's first event.
     */
    boolean download(final StoredRecording events, final long from, final List<FrameSource> sources) throws IOException
    {
        final SegmentFiles files = events.files();
        final long base = events.startPosition() - files.fileLength();
        final Path folder = Files.createDirectories(dataDir.resolve(WORK_FOLDER));
        final StoredRecording part = new StoredRecording(
            new SegmentFiles(folder, events.id(), from, files.fileLength(), files.termLength()),
            events.startPosition(), events.streamId(), events.initialTermId(), events.mtuLength());
        final Path file = part.files().file(base);
        try
        {
            Files.deleteIfExists(file);
            if (!write(part, file, new ArrayList<>(sources)))
            {
                return false;
            }
            verify(part, events);
            // The retention takes a file's time for the age of its events.
            Files.setLastModifiedTime(file, FileTime.from(lastTimeNs, TimeUnit.NANOSECONDS));
            DurableFiles.sync(file);
            Files.deleteIfExists(files.file(base));
            DurableFiles.move(file, files.file(base));
            return true;
        }
        finally
        {
            IoUtil.delete(folder.toFile(), true);
        }
    }

    private boolean write(final StoredRecording part, final Path file, final List<FrameSource> sources)
        throws IOException
    {
        final String restoreId = RestoreGuard.id(dataDir);
        try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rw"))
        {
            out.setLength(part.files().fileLength());
            long position = part.startPosition();
            out.seek(position - part.files().beginOfFile(position));
            while (position < part.stopPosition())
            {
                final long to = Math.min(part.stopPosition(), position + FolderFrameSource.MAX_LENGTH);
                final byte[] frames =
                    ask(sources, new FrameSource.Request(restoreId, part.streamId(), position, to, -1, 0, true));
                if (0 == frames.length || !throttle.test(frames.length))
                {
                    return false;
                }
                out.write(frames);
                // A large backlog of dirty pages would delay the fsync of the Raft log.
                out.getChannel().force(false);
                position += frames.length;
            }
            return true;
        }
    }

    /** The source that answers moves to the front, so a silent one costs one timeout for each segment. */
    private static byte[] ask(final List<FrameSource> sources, final FrameSource.Request request)
    {
        for (int i = 0; i < sources.size(); i++)
        {
            final FrameSource.Answer answer = sources.get(0).read(request);
            if (FrameSource.Outcome.FOUND == answer.outcome())
            {
                return answer.frames();
            }
            Collections.rotate(sources, -1);
        }
        return new byte[0];
    }

    private void verify(final StoredRecording part, final StoredRecording events) throws DamagedFileException
    {
        lastEnd = 0;
        lastTimeNs = TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis());
        final long end = new FrameScanner(part).scan(part.startPosition(), part.stopPosition(), this::onFrame);
        if (end != part.stopPosition())
        {
            throw new DamagedFileException("the fetched events are damaged at position " + end);
        }

        // Padding at the seam stands for events whose loss was accepted. Then the chain cannot be followed.
        final boolean[] isLinked = { true };
        final boolean endsWithEvent = part.stopPosition() - lastEnd <= part.mtuLength();
        new FrameScanner(events).scan(end, end + 1, (position, buffer, frame) -> isLinked[0] =
            !endsWithEvent || RecordedFrames.isPadding(buffer, frame) || hash(buffer, frame) == EventChain.next(
            lastHash, buffer, frame + RecordedFrames.HEADER_LENGTH,
            RecordedFrames.length(buffer, frame) - RecordedFrames.HEADER_LENGTH));
        if (!isLinked[0])
        {
            throw new DamagedFileException("the fetched events before position " + end + " are of another history");
        }
    }

    private void onFrame(final long position, final DirectBuffer buffer, final int frame)
    {
        if (!RecordedFrames.isPadding(buffer, frame))
        {
            header.wrap(buffer, frame + RecordedFrames.HEADER_LENGTH + MessageHeaderDecoder.ENCODED_LENGTH);
            lastTimeNs = header.clusterTimeNs();
            lastHash = hash(buffer, frame);
            lastEnd = position + RecordedFrames.alignedLength(buffer, frame);
        }
    }

    private static long hash(final DirectBuffer buffer, final int frame)
    {
        return buffer.getLong(
            frame + RecordedFrames.length(buffer, frame) - EventChain.HASH_LENGTH, ByteOrder.LITTLE_ENDIAN);
    }
}
