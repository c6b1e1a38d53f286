package io.lockstep.gateway.cluster;

import io.lockstep.client.Checkpoint;
import io.lockstep.gateway.model.ModelImage;
import io.lockstep.gateway.model.ModelReader;
import io.lockstep.gateway.model.ReadModel;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.zip.CRC32C;

/**
 * The read model in a file, so that a gateway need not read all events when it starts. It can always be made again, and
 * is good for every gateway of the exchange. Each part stands between its length and its checksum.
 */
final class ModelFile
{
    /** Spells LOCKSTEP. */
    private static final long MAGIC = 0x4C4F434B53544550L;
    private static final int BUFFER_LENGTH = 256 * 1024;

    private ModelFile()
    {
    }

    /**
     * What a file has.
     *
     * @param model      to read on.
     * @param checkpoint before the last event that all of the model has, which is to be read again.
     * @param last       event that a part of the model has already.
     * @param lastHash   of that event, unsigned; another says that the file is of another history.
     */
    record Content(ReadModel model, Checkpoint checkpoint, long last, long lastHash)
    {
    }

    /** Read a whole file. What is wrong with it is an {@link IOException} or an {@link IllegalArgumentException}. */
    static Content read(final Path file) throws IOException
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
                isMore = reader.read(ModelImage.of(part(input, fileLength)));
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
        if (MAGIC != input.readLong())
        {
            throw new IllegalArgumentException("it is no read model");
        }
        return new Checkpoint(input.readLong(), input.readLong(), input.readLong());
    }

    private static byte[] part(final DataInputStream input, final long fileLength) throws IOException
    {
        final int length = input.readInt();
        if (length < 0 || length > fileLength)
        {
            throw new IllegalArgumentException("a part has an impossible length: " + length);
        }
        final byte[] part = new byte[length];
        input.readFully(part);
        if (checksum(part, length) != input.readInt())
        {
            throw new IllegalArgumentException("a checksum is wrong");
        }
        return part;
    }

    private static int checksum(final byte[] bytes, final int length)
    {
        final CRC32C checksum = new CRC32C();
        checksum.update(bytes, 0, length);
        return (int)checksum.getValue();
    }

    /** A file that is being written. It takes the place of the last one when it is whole and on disk. */
    static final class Output implements AutoCloseable
    {
        private final Path file;
        private final Path unfinished;
        private final FileChannel channel;
        private final DataOutputStream output;

        Output(final Path file, final Checkpoint checkpoint) throws IOException
        {
            this.file = file;
            final Path folder = Files.createDirectories(file.toAbsolutePath().getParent());
            unfinished = folder.resolve(file.getFileName() + ".tmp");
            channel = FileChannel.open(
                unfinished,
                Set.of(StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            output = new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(channel), BUFFER_LENGTH));
            output.writeLong(MAGIC);
            output.writeLong(checkpoint.eventSeq());
            output.writeLong(checkpoint.position());
            output.writeLong(checkpoint.chainHash());
        }

        void write(final ModelImage part) throws IOException
        {
            output.writeInt(part.length());
            output.write(part.array(), 0, part.length());
            output.writeInt(checksum(part.array(), part.length()));
        }

        /** All parts are written; the hash is of the last event that any of them has. */
        void finish(final long lastHash) throws IOException
        {
            output.writeLong(lastHash);
            output.flush();
            channel.force(true);
            channel.close();
            Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        }

        /** Gives up what is not finished. */
        @Override
        public void close() throws IOException
        {
            channel.close();
            Files.deleteIfExists(unfinished);
        }
    }
}
