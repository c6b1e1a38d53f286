package io.lockstep.gateway.http;

import io.lockstep.gateway.TestCertificate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("system")
class ServerCertificateTest
{
    private Path chainFile;
    private Path keyFile;
    private ServerCertificate served;

    @Test
    void shouldKeepTheCertificateAndNameTheCauseUntilBothFilesAreRight(@TempDir final Path directory) throws Exception
    {
        final TestCertificate old = TestCertificate.create(directory.resolve("old"), "+0d", 10);
        final TestCertificate renewed = TestCertificate.create(directory.resolve("renewed"));
        final TestCertificate expired = TestCertificate.create(directory.resolve("expired"), "-9d", 5);
        chainFile = Path.of(old.certificateFile());
        keyFile = Path.of(old.keyFile());
        final String oldKey = Files.readString(keyFile);
        final String chain = Files.readString(Path.of(renewed.certificateFile()));
        final String key = Files.readString(Path.of(renewed.keyFile()));
        served = ServerCertificate.load(chainFile, keyFile);
        final Instant oldExpiry = served.expiry();

        assertKept(chain, oldKey, keyFile + ": is not the key of the first certificate");
        assertKept("", key, chainFile + ": must hold a whole certificate");
        assertKept(chain.substring(0, 200), key, chainFile + ": must hold a whole certificate");
        assertKept(chain + chain.substring(0, 200), key, chainFile + ": ends in the middle");
        assertKept(chain, key.substring(0, 60), keyFile + ": must hold a whole, unencrypted private key");
        assertKept(Files.readString(Path.of(expired.certificateFile())), Files.readString(Path.of(expired.keyFile())),
            chainFile + ": is valid only from");
        Files.delete(keyFile);
        assertTrue(served.reload().contains(keyFile.toString()));

        Files.writeString(chainFile, chain, StandardCharsets.UTF_16);
        Files.writeString(keyFile, "\uFEFF" + key);
        assertNull(served.reload());
        assertEquals(oldExpiry, served.expiry(), "a file may still be growing");
        assertNull(served.reload());
        assertTrue(served.expiry().isAfter(oldExpiry));
    }

    private void assertKept(final String chain, final String key, final String cause) throws IOException
    {
        final Instant expiry = served.expiry();
        Files.writeString(chainFile, chain);
        Files.writeString(keyFile, key);
        served.reload();
        final String fault = served.reload();

        assertTrue(String.valueOf(fault).startsWith(cause), fault);
        assertEquals(expiry, served.expiry());
    }
}
