package io.lockstep.deploy.instance;

import io.lockstep.util.UncheckedIo;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/** Creates files that are owner-only from creation, so that secrets are never readable by other users. Stateless. */
public final class SecretFile
{
    private SecretFile()
    {
    }

    /** Creates a file with mode 0600, and its directory with mode 0700 if missing. The file must not exist yet. */
    public static void create(final Path file, final String text)
    {
        final var ownerOnly = PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));
        UncheckedIo.run(() ->
        {
            createFolder(file.getParent());
            final Set<StandardOpenOption> options = Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
            try (SeekableByteChannel channel = Files.newByteChannel(file, options, ownerOnly))
            {
                final ByteBuffer bytes = ByteBuffer.wrap(text.getBytes(StandardCharsets.US_ASCII));
                while (bytes.hasRemaining())
                {
                    channel.write(bytes);
                }
            }
        });
    }

    private static void createFolder(final Path folder) throws IOException
    {
        if (!Files.isDirectory(folder))
        {
            Files.createDirectories(folder.getParent());
            Files.createDirectory(
                folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        }
    }
}
