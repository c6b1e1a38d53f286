package io.lockstep.deploy.chaos.disk;

import io.aeron.archive.CatalogView;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.lockstep.sbe.EventStream;
import io.lockstep.util.UncheckedIo;
import org.agrona.BitUtil;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiPredicate;

/**
 * A segment file of the archive. It shares no code with the node's checks, so that it can judge them.
 *
 * @param basePosition the position of the file's first byte.
 * @param startPosition the position of its first frame. A recording may start within a file.
 */
public record Segment(Path file, long recordingId, int streamId, long basePosition, long startPosition)
{
    public static final int HEADER_LENGTH = DataHeaderFlyweight.HEADER_LENGTH;

    private static final String SUFFIX = ".rec";
    private static final int BUFFER_LENGTH = 1 << 16;

    /**
     * A frame in a segment file.
     *
     * @param length with the header, and without the alignment.
     */
    public record Frame(Path file, long offset, long position, int length, boolean isPadding)
    {
    }

    /** The segments of a kind, the oldest first. Empty without a catalog. */
    public static List<Segment> list(final Path dataDir, final FileKind kind)
    {
        final List<Segment> segments = new ArrayList<>();
        for (final Path catalog : FileKind.CATALOG.files(dataDir))
        {
            final List<Path> files = UncheckedIo.list(catalog.getParent());
            CatalogView.listRecordings(catalog.getParent().toFile(), (controlSessionId, correlationId, recordingId,
                startTimestamp, stopTimestamp, startPosition, stopPosition, initialTermId, segmentFileLength,
                termBufferLength, mtuLength, sessionId, streamId, strippedChannel, originalChannel, sourceIdentity) ->
            {
                for (final Path file : files)
                {
                    final String name = file.getFileName().toString();
                    if (isOf(kind, streamId) && name.startsWith(recordingId + "-") && name.endsWith(SUFFIX))
                    {
                        final long base = Long.parseLong(name, name.indexOf('-') + 1, name.indexOf(SUFFIX), 10);
                        segments.add(new Segment(file, recordingId, streamId, base, Math.max(base, startPosition)));
                    }
                }
            });
        }
        segments.sort(Comparator.comparingLong(Segment::recordingId).thenComparingLong(Segment::basePosition));
        return segments;
    }

    private static boolean isOf(final FileKind kind, final int streamId)
    {
        return switch (kind)
        {
            case LOG -> ConsensusModule.Configuration.logStreamId() == streamId;
            case EVENTS -> EventStream.STREAM_ID == streamId;
            case SNAPSHOT -> ConsensusModule.Configuration.SNAPSHOT_STREAM_ID_DEFAULT == streamId ||
                ClusteredServiceContainer.Configuration.SNAPSHOT_STREAM_ID_DEFAULT == streamId;
            default -> throw new IllegalArgumentException("kind: must be that of a segment, not " + kind);
        };
    }

    /** The frames up to the first whose length is not plausible. */
    public List<Frame> frames()
    {
        return UncheckedIo.get(() -> read((bytes, length) -> true));
    }

    /** The frames that contain an ASCII text, such as a transfer id. */
    public List<Frame> framesWith(final String text)
    {
        return UncheckedIo.get(() ->
            read((bytes, length) -> new String(bytes, 0, length, StandardCharsets.ISO_8859_1).contains(text)));
    }

    /** Reads without memory mapping, because a mapping would keep the disk from being unmounted. */
    private List<Frame> read(final BiPredicate<byte[], Integer> isWanted) throws IOException
    {
        final List<Frame> frames = new ArrayList<>();
        final long size = Files.size(file);
        final byte[] bytes = new byte[BUFFER_LENGTH];
        try (DataInputStream in =
            new DataInputStream(new BufferedInputStream(Files.newInputStream(file), BUFFER_LENGTH)))
        {
            long offset = startPosition - basePosition;
            in.skipNBytes(Math.min(offset, size));
            while (offset + HEADER_LENGTH <= size)
            {
                final int length = Integer.reverseBytes(in.readInt());
                final long alignedLength = BitUtil.align((long)length, FrameDescriptor.FRAME_ALIGNMENT);
                if (length < HEADER_LENGTH || offset + alignedLength > size)
                {
                    break;
                }
                final int readLength = Math.min(length - Integer.BYTES, bytes.length);
                in.readFully(bytes, 0, readLength);
                in.skipNBytes(alignedLength - Integer.BYTES - readLength);
                if (isWanted.test(bytes, readLength))
                {
                    final int type = bytes[DataHeaderFlyweight.TYPE_FIELD_OFFSET - Integer.BYTES];
                    frames.add(new Frame(
                        file, offset, basePosition + offset, length, DataHeaderFlyweight.HDR_TYPE_PAD == type));
                }
                offset += alignedLength;
            }
        }
        return frames;
    }
}
