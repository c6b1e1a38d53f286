package io.lockstep.settlement.checkpoint;

import io.lockstep.client.event.EventView;
import io.lockstep.projection.OrderProjection;
import io.lockstep.sbe.EventStream;
import org.agrona.UnsafeApi;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/** Identifies the build by the code of every class that a checkpoint can hold. */
final class BuildDigest
{
    private static final List<Class<?>> ONE_OF_EACH_JAR =
        List.of(BuildDigest.class, OrderProjection.class, EventView.class, EventStream.class, UnsafeApi.class);

    private BuildDigest()
    {
    }

    static long compute() throws IOException
    {
        final CRC32C checksum = new CRC32C();
        long length = 0;
        for (final Class<?> type : ONE_OF_EACH_JAR)
        {
            // The location is a jar, or a directory of classes.
            try (Stream<Path> files =
                Files.walk(Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI())))
            {
                for (final Path file : files.filter(Files::isRegularFile).sorted().toList())
                {
                    final byte[] bytes = Files.readAllBytes(file);
                    checksum.update(bytes);
                    length += bytes.length;
                }
            }
            catch (final URISyntaxException ex)
            {
                throw new IOException(ex);
            }
        }
        return length << Integer.SIZE | checksum.getValue();
    }
}
