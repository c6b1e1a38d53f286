package io.lockstep.deploy.chaos.topology;

import io.lockstep.deploy.process.CommandFailure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Random;

/** Corrupts a file as a failing disk might: a flipped bit, a zeroed or misdirected block, or truncation. Stateless. */
final class FileCorrupter
{
    private static final int BLOCK = 4_096;
    private static final int TRIES = 10_000;

    private FileCorrupter()
    {
    }

    /**
     * Corrupts one file of a stopped node: a recording (log, events or snapshot), an archive catalog or the recording
     * log.
     *
     * @param data the node's data directory.
     * @return a description of the corruption.
     */
    static String of(final Path data, final Random random)
    {
        final List<Path> files;
        try (var all = Files.walk(data))
        {
            files = all.filter(FileCorrupter::isOfValue).sorted().toList();
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        final List<Path> recordings = files.stream().filter((file) -> file.toString().endsWith(".rec")).toList();
        final List<Path> lists = files.stream().filter((file) -> !file.toString().endsWith(".rec")).toList();
        if (recordings.isEmpty() || lists.isEmpty())
        {
            throw new CommandFailure("no recordings to corrupt in " + data);
        }
        final List<Path> chosen = random.nextInt(3) > 0 ? recordings : lists;
        return damage(chosen.get(random.nextInt(chosen.size())), random);
    }

    private static boolean isOfValue(final Path file)
    {
        final String name = file.getFileName().toString();
        return name.endsWith(".rec") || name.endsWith(".catalog") || name.endsWith(".log");
    }

    private static String damage(final Path file, final Random random)
    {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE))
        {
            final long place = written(channel, random);
            final ByteBuffer block = ByteBuffer.allocate((int)Math.min(BLOCK, channel.size() - place));
            channel.read(block, place);
            final String what;
            switch (random.nextInt(4))
            {
                case 0 ->
                {
                    block.put(0, (byte)(block.get(0) ^ 1 << random.nextInt(Byte.SIZE)));
                    what = "a flipped bit";
                }
                case 1 ->
                {
                    block.clear().put(new byte[block.capacity()]);
                    what = "zeros";
                }
                case 2 ->
                {
                    final byte first = block.get(0);
                    block.clear();
                    channel.read(block, written(channel, random));
                    // Guarantee a change, even if the other block has the same content.
                    block.put(0, (byte)(first + 1));
                    what = "a misdirected block";
                }
                default ->
                {
                    channel.truncate(place);
                    return file + " is truncated at " + place;
                }
            }
            channel.write(block.clear(), place);
            return file + " has " + what + " at " + place;
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /**
     * Picks the offset of a non-zero byte. Most of a segment file is unused, and corruption there would be harmless.
     */
    private static long written(final FileChannel channel, final Random random) throws IOException
    {
        final ByteBuffer one = ByteBuffer.allocate(1);
        long end = channel.size();
        for (int i = 0; i < TRIES && end > 0; i++)
        {
            final long place = (long)(random.nextDouble() * end);
            channel.read(one.clear(), place);
            if (0 != one.get(0))
            {
                return place;
            }
            // The data is at the start of the file, so narrow the search.
            end = i % 10 == 9 ? Math.max(BLOCK, end / 2) : end;
        }
        return 0;
    }
}
