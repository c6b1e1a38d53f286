package io.lockstep.restore;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

class DurableFilesTest
{
    @TempDir
    Path folder;

    @Test
    void shouldKeepASecretFromARemnantThatOthersCanRead() throws IOException
    {
        final Path file = folder.resolve("new/admin.key");
        DurableFiles.write(file, "old");
        final Path readable = Files.writeString(folder.resolve("readable"), "public");
        Files.createSymbolicLink(DurableFiles.unfinished(file), readable);

        DurableFiles.writeSecret(file, "secret".getBytes(UTF_8));

        assertEquals("secret", Files.readString(file));
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
        assertEquals("public", Files.readString(readable));
        assertFalse(Files.exists(DurableFiles.unfinished(file)));
    }
}
