package io.lockstep.settlement;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.UUID;

/**
 * The bridge's name as a lease holder. It is stored in the journal directory, so a restarted bridge keeps its name and
 * need not wait for its own lease to expire. A file lock keeps a second bridge off the same journal.
 */
final class WriterIdentity implements AutoCloseable
{
    private static final Logger LOG = LoggerFactory.getLogger(WriterIdentity.class);
    private static final int MAX_LENGTH = 200;

    private final FileChannel channel;
    private final String name;

    private WriterIdentity(final FileChannel channel, final String name)
    {
        this.channel = channel;
        this.name = name;
    }

    /**
     * Creates the directory if necessary, and locks the identity until it is closed.
     *
     * @throws IOException when another process holds the lock, or the file cannot be opened.
     */
    static WriterIdentity open(final Path directory) throws IOException
    {
        Files.createDirectories(directory);
        final Path file = directory.resolve("writer.id");
        final FileChannel channel = FileChannel.open(
            file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
        try
        {
            lock(channel, directory);
            return new WriterIdentity(channel, readOrCreate(channel));
        }
        catch (final IOException ex)
        {
            channel.close();
            throw ex;
        }
    }

    private static void lock(final FileChannel channel, final Path directory) throws IOException
    {
        FileLock lock = null;
        try
        {
            lock = channel.tryLock();
        }
        catch (final OverlappingFileLockException ex)
        {
            // This process holds the lock already: report it like a lock of another process.
        }
        if (null == lock)
        {
            throw new IOException("another bridge runs on journal.dir=" + directory + ": give each its own");
        }
    }

    private static String readOrCreate(final FileChannel channel) throws IOException
    {
        final ByteBuffer buffer = ByteBuffer.allocate(MAX_LENGTH);
        channel.read(buffer, 0);
        final String stored = new String(buffer.array(), 0, buffer.position(), StandardCharsets.UTF_8).strip();
        if (stored.matches("\\S+"))
        {
            return stored;
        }
        final String created = host() + "/" + UUID.randomUUID();
        try
        {
            channel.truncate(0);
            channel.write(ByteBuffer.wrap((created + "\n").getBytes(StandardCharsets.UTF_8)), 0);
            channel.force(true);
        }
        catch (final IOException ex)
        {
            LOG.warn("cannot store the bridge's name, so a restart will wait for its leases: {}", ex.toString());
        }
        return created;
    }

    private static String host()
    {
        try
        {
            return InetAddress.getLocalHost().getHostName().replaceAll("[^A-Za-z0-9.-]", "_");
        }
        catch (final UnknownHostException ex)
        {
            return "bridge";
        }
    }

    String name()
    {
        return name;
    }

    @Override
    public void close() throws IOException
    {
        channel.close();
    }
}
