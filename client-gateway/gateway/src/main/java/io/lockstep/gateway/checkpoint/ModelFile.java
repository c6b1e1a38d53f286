package io.lockstep.gateway.checkpoint;

import io.lockstep.client.Checkpoint;
import io.lockstep.gateway.model.ModelReader;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.gateway.model.file.ModelSerializer;
import io.lockstep.restore.DurableFiles;
import io.lockstep.util.Digests;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/**
 * The file format of a saved read model, which spares the gateway a full replay at start-up. The file can always be
 * rebuilt, and suits any gateway of the same exchange. Each part is framed by its length and its checksum.
 */
public final class ModelFile
{
    /** The ASCII bytes of "LOCKSTEP". */
    private static final long MAGIC = 0x4C4F434B53544550L;
    /**
     * The ASCII bytes of "LOCKPART", which mark a model whose backfill is unfinished. Release 0.7.0 would not resume
     * that backfill, so the different magic makes it ignore the file.
     */
    private static final long BACKFILLING_MAGIC = 0x4C4F434B50415254L;
    private static final int BUFFER_LENGTH = 256 * 1024;
    /**
     * The file is fsynced every this many bytes, because one fsync of a whole model would delay every other fsync on
     * the same disk by hundreds of milliseconds.
     */
    private static final int SYNC_INTERVAL_BYTES = 4 * 1024 * 1024;

    private ModelFile()
    {
    }

    /**
     * A loaded file. Its parts were written while events arrived, so they may be at different events.
     *
     * @param checkpoint the position just before the last event that all parts include; that event is read again.
     * @param last the latest event that any part includes.
     * @param lastHash the unsigned chain hash of event {@code last}. If the cluster's hash differs, the file was built
     *     from another event stream.
     */
    record Content(ReadModel model, Checkpoint checkpoint, long last, long lastHash)
    {
    }

    /** Reads a whole file. A corrupt file throws an {@link IOException} or an {@link IllegalArgumentException}. */
    public static Content read(final Path file) throws IOException
    {
        try (DataInputStream input = new DataInputStream(
            new BufferedInputStream(Files.newInputStream(file), BUFFER_LENGTH)))
        {
            final Checkpoint checkpoint = checkpoint(input);
            final ModelReader reader = new ModelReader();
            final long fileLength = Files.size(file);
            boolean isMore = true;
            while (isMore)
            {
                isMore = reader.read(ModelSerializer.of(part(input, fileLength)));
            }
            final ReadModel model = reader.model();
            return new Content(model, checkpoint, model.restoredEventSeq(), input.readLong());
        }
    }

    /** Reads only the header of a file. */
    static Checkpoint checkpoint(final Path file) throws IOException
    {
        try (DataInputStream input = new DataInputStream(Files.newInputStream(file)))
        {
            return checkpoint(input);
        }
    }

    private static Checkpoint checkpoint(final DataInputStream input) throws IOException
    {
        final long magic = input.readLong();
        if (MAGIC != magic && BACKFILLING_MAGIC != magic)
        {
            throw new IllegalArgumentException("not a read model file: wrong magic number");
        }
        return new Checkpoint(input.readLong(), input.readLong(), input.readLong());
    }

    private static byte[] part(final DataInputStream input, final long fileLength) throws IOException
    {
        final int length = input.readInt();
        if (length < 0 || length > fileLength)
        {
            throw new IllegalArgumentException("invalid part length: " + length);
        }
        final byte[] part = new byte[length];
        input.readFully(part);
        if (Digests.crc32c(part, length) != input.readInt())
        {
            throw new IllegalArgumentException("checksum mismatch");
        }
        return part;
    }

    /** A temporary file being written. It replaces the previous file atomically once it is complete and fsynced. */
    static final class Output implements AutoCloseable
    {
        private final Path file;
        private final Path unfinished;
        private final FileChannel channel;
        private final DataOutputStream output;
        private int unsyncedBytes;

        Output(final Path file, final Checkpoint checkpoint, final boolean isBackfilling) throws IOException
        {
            this.file = file;
            final Path folder = Files.createDirectories(file.toAbsolutePath().getParent());
            unfinished = folder.resolve(file.getFileName() + ".tmp");
            channel = FileChannel.open(
                unfinished,
                Set.of(StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            output = new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(channel), BUFFER_LENGTH));
            output.writeLong(isBackfilling ? BACKFILLING_MAGIC : MAGIC);
            output.writeLong(checkpoint.eventSeq());
            output.writeLong(checkpoint.position());
            output.writeLong(checkpoint.chainHash());
        }

        void write(final ModelSerializer part) throws IOException
        {
            output.writeInt(part.length());
            output.write(part.array(), 0, part.length());
            output.writeInt(Digests.crc32c(part.array(), part.length()));
            unsyncedBytes += part.length();
            if (unsyncedBytes >= SYNC_INTERVAL_BYTES)
            {
                channel.force(false);
                unsyncedBytes = 0;
            }
        }

        /** Completes the file. The hash is that of the latest event in any part. */
        void finish(final long lastHash) throws IOException
        {
            output.writeLong(lastHash);
            output.flush();
            channel.force(true);
            channel.close();
            DurableFiles.rename(unfinished, file);
        }

        /** Deletes the temporary file if it is unfinished. */
        @Override
        public void close() throws IOException
        {
            channel.close();
            Files.deleteIfExists(unfinished);
        }
    }
}
