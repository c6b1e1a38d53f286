package io.lockstep.deploy.hosts;

import io.lockstep.util.Digests;
import io.lockstep.util.UncheckedIo;

import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/** The SHA-256 of files. Stateless. */
final class Digest
{
    private Digest()
    {
    }

    /** Hashes the files' concatenation, and skips those that do not exist. */
    static String of(final List<Path> files)
    {
        return of(files, Map.of());
    }

    /** @param pending texts that count in place of what is on disk. */
    static String of(final List<Path> files, final Map<Path, String> pending)
    {
        return UncheckedIo.get(() ->
        {
            final MessageDigest digest = Digests.sha256();
            for (final Path file : files)
            {
                if (pending.containsKey(file))
                {
                    digest.update(pending.get(file).getBytes(StandardCharsets.UTF_8));
                }
                else if (Files.isRegularFile(file))
                {
                    try (InputStream in = new DigestInputStream(Files.newInputStream(file), digest))
                    {
                        in.transferTo(OutputStream.nullOutputStream());
                    }
                }
            }
            return HexFormat.of().formatHex(digest.digest());
        });
    }
}
