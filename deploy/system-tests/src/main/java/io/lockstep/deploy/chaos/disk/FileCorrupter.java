package io.lockstep.deploy.chaos.disk;

import io.lockstep.util.UncheckedIo;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * Causes a {@link Damage} in a node's data directory, always where something was written. The node must be stopped,
 * unless the damage is {@link DamageKind#isLocal() local} and hits a segment. Not thread-safe.
 */
public final class FileCorrupter
{
    public static final int BLOCK_LENGTH = 4_096;

    private final Path dataDir;
    private final Path earlierDir;
    private final Random random;

    /** @param earlierDir a copy that {@link FolderCopier} made of the directory some time ago. It may be missing. */
    public FileCorrupter(final Path dataDir, final Path earlierDir, final Random random)
    {
        this.dataDir = dataDir;
        this.earlierDir = earlierDir;
        this.random = random;
    }

    /** Describes what it has changed. Empty if the directory has nothing that this damage would change. */
    public Optional<String> apply(final Damage damage)
    {
        return apply(damage, Span.ALL);
    }

    /** @param span of a segment's recording. Local damage stays within it, and other damage touches it. */
    public Optional<String> apply(final Damage damage, final Span span)
    {
        final Optional<String> place = UncheckedIo.get(() ->
        {
            if (FileKind.FOLDER == damage.file())
            {
                return damageFolder(damage.kind());
            }
            return damage.file().isSegment() ? damageSegment(damage, span) : damageMetadata(damage);
        });
        return place.map((text) -> damage + text);
    }

    /** @param bit from 0, the lowest, to 7. */
    public static void flipBit(final Path file, final long offset, final int bit)
    {
        UncheckedIo.run(() -> write(file, offset, new byte[]{(byte)(read(file, offset, 1)[0] ^ 1 << bit)}));
    }

    private Optional<String> damageFolder(final DamageKind kind)
    {
        if (DamageKind.EMPTY == kind)
        {
            FolderCopier.empty(dataDir);
            return Optional.of("");
        }
        if (!Files.exists(earlierDir))
        {
            return Optional.empty();
        }
        FolderCopier.copy(earlierDir, dataDir);
        return Optional.of("");
    }

    private Optional<String> damageMetadata(final Damage damage) throws IOException
    {
        for (final Path file : damage.file().files(dataDir))
        {
            final byte[] bytes = Files.readAllBytes(file);
            final List<Long> written =
                IntStream.range(0, bytes.length).filter((i) -> 0 != bytes[i]).mapToObj((i) -> (long)i).toList();
            if (!written.isEmpty())
            {
                return damageAt(damage.kind(), file, pick(written), written, damage.file().files(earlierDir));
            }
        }
        return Optional.empty();
    }

    private Optional<String> damageSegment(final Damage damage, final Span span) throws IOException
    {
        final List<Segment> segments = new ArrayList<>(Segment.list(dataDir, damage.file()));
        Collections.shuffle(segments, random);
        for (final Segment segment : segments)
        {
            final List<Segment.Frame> frames = segment.basePosition() < span.to() ? segment.frames() : List.of();
            final List<Segment.Frame> targets =
                frames.stream().filter((frame) -> isTarget(damage.kind(), frame, span)).toList();
            if (targets.isEmpty())
            {
                continue;
            }
            final Segment.Frame frame = pick(targets);
            final long offset = frame.offset() + switch (damage.kind())
            {
                case HEADER_BIT -> random.nextInt(Segment.HEADER_LENGTH);
                case PAYLOAD_BIT -> random.nextInt(Segment.HEADER_LENGTH, frame.length());
                // Half of the truncations leave only whole frames, so the recording seems to end there.
                case CUT -> random.nextBoolean() ? 0 : random.nextInt(frame.length());
                default -> 0;
            };
            final Optional<String> place = damageAt(damage.kind(), segment.file(), offset,
                frames.stream().map(Segment.Frame::offset).toList(), earlierVersions(damage, segment));
            if (place.isPresent())
            {
                return offset == frame.offset() ? place :
                    place.map((text) -> text + ", byte " + (offset - frame.offset()) + " of its frame");
            }
        }
        return Optional.empty();
    }

    private static boolean isTarget(final DamageKind kind, final Segment.Frame frame, final Span span)
    {
        final boolean isInSpan = span.contains(frame.position(), frame.length());
        return switch (kind)
        {
            case PAYLOAD_BIT -> isInSpan && !frame.isPadding() && frame.length() > Segment.HEADER_LENGTH;
            case ZEROED_BLOCK, MISDIRECTED_BLOCK ->
                span.contains(frame.position() - frame.offset() % BLOCK_LENGTH, BLOCK_LENGTH);
            default -> isInSpan;
        };
    }

    /** A snapshot never changes, so its earlier version is an earlier snapshot. */
    private List<Path> earlierVersions(final Damage damage, final Segment segment)
    {
        return Segment.list(earlierDir, damage.file()).stream()
            .filter((old) -> old.streamId() == segment.streamId() && old.basePosition() == segment.basePosition())
            .map(Segment::file).toList();
    }

    /** @param written offsets at which the file has data. */
    private Optional<String> damageAt(
        final DamageKind kind, final Path file, final long offset, final List<Long> written, final List<Path> earlier)
        throws IOException
    {
        final String name = file.getFileName().toString();
        final long block = offset - offset % BLOCK_LENGTH;
        switch (kind)
        {
            case HEADER_BIT, PAYLOAD_BIT, FLIPPED_BIT ->
            {
                final int bit = random.nextInt(Byte.SIZE);
                flipBit(file, offset, bit);
                return Optional.of(", bit " + bit + " at " + offset + " of " + name);
            }
            case ZEROED_BLOCK, MISDIRECTED_BLOCK ->
            {
                final byte[] old = read(file, block, BLOCK_LENGTH);
                final byte[] wrong = Arrays.copyOf(
                    DamageKind.ZEROED_BLOCK == kind ? new byte[0] : otherBlock(file, block, written), old.length);
                write(file, block, wrong);
                return Arrays.equals(old, wrong) ? Optional.empty() : Optional.of(" at " + block + " of " + name);
            }
            case CUT ->
            {
                try (RandomAccessFile cut = new RandomAccessFile(file.toFile(), "rw"))
                {
                    cut.setLength(offset);
                }
                return Optional.of(" at " + offset + " of " + name);
            }
            case MISSING ->
            {
                Files.delete(file);
                return Optional.of(", " + name);
            }
            case EARLIER ->
            {
                return putBack(earlier, file) ? Optional.of(", " + name) : Optional.empty();
            }
            default -> throw new IllegalArgumentException("kind: must be a damage of a file, not " + kind);
        }
    }

    /** Prefers a block of the same file, which is the hardest to tell from the right one. */
    private byte[] otherBlock(final Path file, final long block, final List<Long> written) throws IOException
    {
        final List<Long> others = written.stream().map((offset) -> offset - offset % BLOCK_LENGTH)
            .filter((other) -> other != block).distinct().toList();
        if (!others.isEmpty())
        {
            return read(file, pick(others), BLOCK_LENGTH);
        }
        final FileKind source =
            FileKind.CATALOG.files(dataDir).contains(file) ? FileKind.RECORDING_LOG : FileKind.CATALOG;
        final List<Path> sources = source.files(dataDir);
        return read(sources.isEmpty() ? file : sources.get(0), sources.isEmpty() ? block : 0, BLOCK_LENGTH);
    }

    private static boolean putBack(final List<Path> earlier, final Path file) throws IOException
    {
        for (final Path old : earlier)
        {
            if (Files.mismatch(old, file) >= 0)
            {
                FolderCopier.copyFile(old, file);
                return true;
            }
        }
        return false;
    }

    private <T> T pick(final List<T> choices)
    {
        return choices.get(random.nextInt(choices.size()));
    }

    private static byte[] read(final Path file, final long offset, final int maxLength) throws IOException
    {
        try (RandomAccessFile in = new RandomAccessFile(file.toFile(), "r"))
        {
            final byte[] bytes = new byte[(int)Math.min(maxLength, in.length() - offset)];
            in.seek(offset);
            in.readFully(bytes);
            return bytes;
        }
    }

    private static void write(final Path file, final long offset, final byte[] bytes) throws IOException
    {
        try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rw"))
        {
            out.seek(offset);
            out.write(bytes);
        }
    }
}
