package io.lockstep.gateway.security;

import io.lockstep.settings.SettingsException;
import io.lockstep.settings.testing.Fuzzer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A key file is rejected or loads, and after any change a restart finds the keys that the gateway had in memory. */
class ApiKeyFileFuzzTest
{
    private static final String SAMPLE = """
        # keys
        key.a.secret=one
        key.a.account=1001
        key.a.permissions=READ, trade
        key.a.addresses=10.0.0.0/8,fe80::1%eth0
        key.a.clientOrderIdRule=BINANCE
        KEY.b.ed25519 : MCowBQYDK2VwAyEAGb9ECWmEzf6FQbrBZ9w7lshQhqowtrbLDFw4rXAxZuE=
        key.b.permissions=ADMIN
        key.b.requireRouteSignature=true
        """;
    private static final String[] TOKENS = {
        "\\", "\\n", "\\u0041", "\n", "\r", " ", "#", " #", "\"", "=", ":", ".", ",", "%", "/", "/129", "\u00FC",
        "\uFEFF", "\nkey.c.secret=s\n", "-1"};

    private final AtomicInteger accepted = new AtomicInteger();
    @TempDir
    private Path directory;

    private Path file() throws IOException
    {
        return Files.createFile(directory.resolve("api.keys"),
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    }

    private static List<String> described(final ApiKeyFile keys)
    {
        return keys.all().stream().map((key) -> key + " " + key.credential().text() + ' ' + key.options()).toList();
    }

    @Test
    void shouldLoadOrRejectAnyFileAndRewriteItFaithfully() throws IOException
    {
        final Path file = file();
        new Fuzzer("key file").samples(SAMPLE).samples(List.of(SAMPLE.getBytes(StandardCharsets.UTF_16)))
            .tokens(TOKENS).maxAllocation(512 * 1024, 8_192).run(6_000, (bytes) ->
            {
                try
                {
                    return ApiKeyFile.load(Files.write(file, bytes));
                }
                catch (final SettingsException ex)
                {
                    assertTrue(ex.getMessage().contains("api.keys"), ex.getMessage());
                    return null;
                }
            }, (bytes, keys) ->
            {
                if (null != keys && keys.size() > 0)
                {
                    rewriteOneKey(file, bytes, keys);
                }
            });
        assertTrue(accepted.get() > 100, accepted + " files were rewritten");
    }

    private void rewriteOneKey(final Path file, final byte[] before, final ApiKeyFile keys) throws IOException
    {
        try
        {
            TestKeys.configure(
                keys, keys.all().get(before.length % keys.size()).key(), (old) -> old.with(Dialect.BINANCE));
            accepted.incrementAndGet();
        }
        catch (final IOException ex)
        {
            assertArrayEquals(before, Files.readAllBytes(file), ex.getMessage());
        }
        assertEquals(described(keys), described(ApiKeyFile.load(file)));
    }

    @Test
    void shouldStoreEveryAddressThatItAccepts() throws IOException
    {
        final Path file = file();
        new Fuzzer("addresses").samples("192.0.2.0/24", "fe80::1%eth0", "[::1%a]/64").tokens(TOKENS)
            .samples("::1%\nkey.x.secret=s\nkey.x.permissions=ADMIN")
            .run(
                1_000, (bytes) -> AddressAllowList.of(List.of(new String(bytes, StandardCharsets.UTF_8))),
                (bytes, list) ->
            {
                if (null != list)
                {
                    accepted.incrementAndGet();
                    final ApiKeyFile keys = ApiKeyFile.load(Files.write(file, new byte[0]));
                    TestKeys.create(keys, 1, Set.of(Permission.READ), KeyOptions.DEFAULT.with(list));
                    assertEquals(described(keys), described(ApiKeyFile.load(file)));
                }
            });
        assertTrue(accepted.get() > 20, accepted + " addresses were accepted");
    }
}
