package io.lockstep.deploy.hosts;

import io.lockstep.deploy.hosts.Bundle.Access;
import io.lockstep.deploy.hosts.Bundle.Content;
import io.lockstep.deploy.instance.SecretFile;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.restore.DurableFiles;
import io.lockstep.settings.SettingsException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.Set;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Puts single files in place. A crash leaves the old file or the new one, and a secret is never open to others. */
final class FileInstaller
{
    private final HostSystem system;

    FileInstaller(final HostSystem system)
    {
        this.system = system;
    }

    /** @return false if the file already had this content, owner and mode. */
    boolean install(final String path, final Content content)
    {
        final Path file = HostFiles.at(system.root(), path);
        final byte[] bytes = content.text().getBytes(UTF_8);
        final String owner = system.owner(content.access());
        final Set<PosixFilePermission> mode =
            PosixFilePermissions.fromString(Access.PUBLIC == content.access() ? "rw-r--r--" : "rw-------");
        try
        {
            if (Files.exists(file) && Arrays.equals(bytes, Files.readAllBytes(file)))
            {
                final PosixFileAttributes found = Files.readAttributes(file, PosixFileAttributes.class);
                if (owner.equals(found.owner().getName()) && mode.equals(found.permissions()))
                {
                    return false;
                }
            }
            final Path unfinished = DurableFiles.unfinished(file);
            Files.deleteIfExists(unfinished);
            SecretFile.create(unfinished, "");
            // Do not follow symbolic links: this runs as root, and the service user can write to /var/lib/lockstep.
            try (FileChannel channel =
                FileChannel.open(unfinished, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS))
            {
                final ByteBuffer buffer = ByteBuffer.wrap(bytes);
                while (buffer.hasRemaining())
                {
                    channel.write(buffer);
                }
                final PosixFileAttributeView view =
                    Files.getFileAttributeView(unfinished, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
                view.setPermissions(mode);
                view.setOwner(file.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(owner));
                channel.force(true);
            }
            DurableFiles.move(unfinished, file);
            return true;
        }
        catch (final IOException ex)
        {
            throw new CommandFailure("cannot install " + file + ": " + SettingsException.reason(file, ex), ex);
        }
    }
}
