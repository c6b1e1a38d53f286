package io.lockstep.settlement.checkpoint;

import io.lockstep.client.Checkpoint;
import io.lockstep.restore.DurableFiles;
import io.lockstep.util.Digests;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;
import javax.crypto.Mac;

/**
 * The checkpoints of one tool. A checkpoint holds the tool's whole state after an event. It is used only if it was
 * written with this key, if this build has the same {@link StateLayout}, and if the recorded events continue its hash
 * chain. Any other is named and passed over. Single-threaded.
 * <pre>
 * | version | chainId | eventSeq | position | chainHash | timeNs | deflated state | layout | its length | HMAC |
 * </pre>
 * The HMAC is an HMAC-SHA256 of the kind and of all bytes before it.
 */
public final class CheckpointFolder
{
    private static final int MAC_LENGTH = 32;
    private static final int CHUNK_LENGTH = 64 * 1024;

    private final Path dir;
    private final String kind;
    private final byte[] key;

    /**
     * The event after which a checkpoint was taken.
     *
     * @param timeNs the event's cluster time.
     */
    public record Mark(long chainId, Checkpoint last, long timeNs)
    {
    }

    /** A checkpoint that has passed all checks. */
    public record Found(Path file, Mark mark)
    {
    }

    /**
     * @param kind begins the names of the tool's files.
     * @param keyFile its content is the key of the HMAC.
     */
    public CheckpointFolder(final Path dir, final String kind, final Path keyFile) throws IOException
    {
        this.dir = Files.createDirectories(dir);
        this.kind = kind;
        key = Files.readAllBytes(keyFile);
    }

    /**
     * Returns the newest usable checkpoint, or null.
     *
     * @param isEarlyEnough whether the run needs no event up to the mark.
     * @param mismatch returns null if the recorded events continue from the mark, and otherwise why they do not.
     */
    public Found newest(final Predicate<Mark> isEarlyEnough, final Function<Mark, String> mismatch) throws IOException
    {
        for (final Path file : newestFirst())
        {
            String problem;
            try (DataInputStream in = open(file))
            {
                final long version = in.readLong();
                final Mark mark = readMark(in);
                if (!isEarlyEnough.test(mark))
                {
                    continue;
                }
                problem = obstacle(file, version);
                problem = null == problem ? mismatch.apply(mark) : problem;
                if (null == problem)
                {
                    System.err.println("beginning after event " + mark.last().eventSeq() + ", from " + file);
                    return new Found(file, mark);
                }
            }
            catch (final IOException | IllegalArgumentException ex)
            {
                problem = "it is unreadable: " + ex;
            }
            System.err.println("passing over " + file + ": " + problem);
        }
        return null;
    }

    /** Returns why this build cannot load the file, or null if it can. */
    private String obstacle(final Path file, final long version) throws IOException
    {
        if (!isAuthentic(file))
        {
            return "it is truncated, changed, or made with another key";
        }
        if (StateFormat.VERSION != version)
        {
            return "another release has written it";
        }
        final String changed = StateLayout.changedClass(layoutOf(file));
        return null == changed ? null : "another release has written it, whose " + changed + " differs";
    }

    private static String layoutOf(final Path file) throws IOException
    {
        try (RandomAccessFile in = new RandomAccessFile(file.toFile(), "r"))
        {
            final long end = in.length() - MAC_LENGTH - Integer.BYTES;
            in.seek(end);
            final byte[] layout = new byte[in.readInt()];
            in.seek(end - layout.length);
            in.readFully(layout);
            return new String(layout, StandardCharsets.UTF_8);
        }
    }

    private List<Path> newestFirst() throws IOException
    {
        try (Stream<Path> files = Files.list(dir))
        {
            return files.filter((file) -> file.getFileName().toString().matches(kind + "-\\d{19}-\\w+\\.checkpoint"))
                .sorted(Comparator.reverseOrder()).toList();
        }
    }

    private static DataInputStream open(final Path file) throws IOException
    {
        return new DataInputStream(new BufferedInputStream(Files.newInputStream(file), CHUNK_LENGTH));
    }

    private static Mark readMark(final DataInputStream in) throws IOException
    {
        return new Mark(in.readLong(), new Checkpoint(in.readLong(), in.readLong(), in.readLong()), in.readLong());
    }

    private boolean isAuthentic(final Path file) throws IOException
    {
        try (InputStream in = Files.newInputStream(file))
        {
            return MessageDigest.isEqual(mac(in, Files.size(file) - MAC_LENGTH), in.readNBytes(MAC_LENGTH));
        }
    }

    private byte[] mac(final InputStream in, final long length) throws IOException
    {
        final Mac mac = Digests.hmacSha256(key);
        mac.update(kind.getBytes(StandardCharsets.US_ASCII));
        for (long left = length; left > 0; left -= CHUNK_LENGTH)
        {
            mac.update(in.readNBytes((int)Math.min(left, CHUNK_LENGTH)));
        }
        return mac.doFinal();
    }

    /** Loads a checkpoint into a newly constructed model, and returns the model. */
    public <T> T restore(final Found found, final T model) throws IOException
    {
        try (DataInputStream in = open(found.file()))
        {
            in.readLong();
            readMark(in);
            try (DataInputStream state = new DataInputStream(new BufferedInputStream(new InflaterInputStream(in))))
            {
                new StateReader(state).readInto(model);
            }
            return model;
        }
        catch (final ReflectiveOperationException ex)
        {
            throw new IOException(found.file() + " cannot be loaded", ex);
        }
    }

    /**
     * Deletes all but the most recently written checkpoints. They are ordered by file time, because after a restore the
     * newest do not have the highest eventSeq.
     */
    public void keepLast(final int count) throws IOException
    {
        final List<Path> files = new ArrayList<>(newestFirst());
        files.sort(Comparator.comparingLong((Path file) -> file.toFile().lastModified()).reversed());
        for (final Path file : files.subList(Math.min(count, files.size()), files.size()))
        {
            Files.deleteIfExists(file);
        }
    }

    /**
     * Adds a checkpoint, readable by its owner only, and returns its file. It needs no fsync, because a torn file is
     * ignored.
     */
    public Path save(final Mark mark, final Object model) throws IOException
    {
        final Checkpoint last = mark.last();
        final String eventSeq = Long.toString(last.eventSeq());
        final Path file = dir.resolve(kind + '-' + "0".repeat(19 - eventSeq.length()) + eventSeq + '-' +
            Long.toHexString(last.chainHash()) + ".checkpoint");
        final Path temporary = Files.createTempFile(dir, kind, ".tmp");
        try
        {
            final byte[] layout = writeState(temporary, mark, model).getBytes(StandardCharsets.UTF_8);
            Files.write(temporary, ByteBuffer.allocate(layout.length + Integer.BYTES)
                .put(layout).putInt(layout.length).array(), StandardOpenOption.APPEND);
            try (InputStream in = Files.newInputStream(temporary))
            {
                Files.write(temporary, mac(in, Files.size(temporary)), StandardOpenOption.APPEND);
            }
            DurableFiles.rename(temporary, file);
            System.err.println("wrote " + file);
            return file;
        }
        catch (final ReflectiveOperationException ex)
        {
            throw new IOException(file + " cannot be written", ex);
        }
        finally
        {
            Files.deleteIfExists(temporary);
        }
    }

    /** Returns the layout of the state. */
    private static String writeState(final Path file, final Mark mark, final Object model)
        throws IOException, ReflectiveOperationException
    {
        try (OutputStream out = Files.newOutputStream(file))
        {
            final Checkpoint last = mark.last();
            final DataOutputStream header = new DataOutputStream(out);
            for (final long word : new long[]{
                StateFormat.VERSION, mark.chainId(), last.eventSeq(), last.position(), last.chainHash(), mark.timeNs()})
            {
                header.writeLong(word);
            }
            try (DataOutputStream state = new DataOutputStream(
                new BufferedOutputStream(new DeflaterOutputStream(new BufferedOutputStream(out)))))
            {
                final StateWriter writer = new StateWriter(state);
                writer.write(model);
                return writer.layout();
            }
        }
    }
}
