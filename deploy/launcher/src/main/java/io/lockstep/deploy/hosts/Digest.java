package io.lockstep.deploy.hosts;

import io.lockstep.util.Digests;
import io.lockstep.util.UncheckedIo;

import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;

/** The SHA-256 of files. Stateless. */
final class Digest
{
    private Digest()
    {
    }

    /** Hashes the files' concatenation, and skips those that do not exist. */
    static String of(final List<Path> files)
    {
        return UncheckedIo.get(() ->
        {
            final MessageDigest digest = Digests.sha256();
            for (final Path file : files.stream().filter(Files::isRegularFile).toList())
            {
                try (InputStream in = new DigestInputStream(Files.newInputStream(file), digest))
                {
                    in.transferTo(OutputStream.nullOutputStream());
                }
            }
            return HexFormat.of().formatHex(digest.digest());
        });
    }
}
