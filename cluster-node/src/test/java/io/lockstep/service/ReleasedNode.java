package io.lockstep.service;

import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.lockstep.restore.testing.TarExtractor;
import org.agrona.BitUtil;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.IOException;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/**
 * What a node of a release left on its disk: the recordings of its archive.
 *
 * @param events   that it recorded.
 * @param log      of the cluster.
 * @param snapshot of the service.
 */
record ReleasedNode(List<Frame> events, List<Frame> log, List<Frame> snapshot)
{
    private static final Path RESOURCES = Path.of("src", "test", "resources", "released");

    /**
     * One message of a recording.
     *
     * @param position of the recording after it.
     * @param message  without the frame's header.
     */
    record Frame(long position, UnsafeBuffer message)
    {
    }

    /** Unpacks an archive of the released data into a folder. */
    static Path unpack(final String name, final Path dir) throws IOException
    {
        return TarExtractor.extract(Path.of(System.getProperty("basedir", "")).resolve(RESOURCES).resolve(name), dir);
    }

    static ReleasedNode of(final Path dataDir, final int snapshotRecordingId) throws IOException
    {
        return of(dataDir, 0, 1, 0, snapshotRecordingId);
    }

    /** A copy of a node's data has other recording ids, and its log may begin at the snapshot. */
    static ReleasedNode of(
        final Path dataDir, final int eventsId, final int logId, final int logStartPosition, final int snapshotId)
        throws IOException
    {
        final Path archive = dataDir.resolve("archive");
        return new ReleasedNode(read(archive.resolve(eventsId + "-0.rec"), 0),
            read(archive.resolve(logId + "-0.rec"), logStartPosition), read(archive.resolve(snapshotId + "-0.rec"), 0));
    }

    private static List<Frame> read(final Path recording, final int startPosition) throws IOException
    {
        try (FileChannel channel = FileChannel.open(recording, StandardOpenOption.READ))
        {
            final UnsafeBuffer segment =
                new UnsafeBuffer(channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size()));
            final List<Frame> frames = new ArrayList<>();
            int offset = startPosition;
            while (offset < segment.capacity())
            {
                final int frameLength = segment.getInt(offset, ByteOrder.LITTLE_ENDIAN);
                if (frameLength <= 0)
                {
                    break;
                }
                final int end = offset + BitUtil.align(frameLength, FrameDescriptor.FRAME_ALIGNMENT);
                if (!FrameDescriptor.isPaddingFrame(segment, offset))
                {
                    if (FrameDescriptor.UNFRAGMENTED != FrameDescriptor.frameFlags(segment, offset))
                    {
                        throw new IOException("a message in fragments at " + offset + " of " + recording);
                    }
                    final byte[] message = new byte[frameLength - DataHeaderFlyweight.HEADER_LENGTH];
                    segment.getBytes(offset + DataHeaderFlyweight.HEADER_LENGTH, message);
                    frames.add(new Frame(end, new UnsafeBuffer(message)));
                }
                offset = end;
            }
            return frames;
        }
    }
}
