package io.lockstep.gateway.security;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.EnumSet;
import java.util.List;

import static io.lockstep.gateway.security.KeyOptions.DEFAULT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class ApiKeyFileTest
{
    @TempDir
    private Path directory;

    @Test
    void shouldKeepCreatedKeysForTheOwnerOnly() throws IOException
    {
        final Path file = directory.resolve("keys");
        final ApiKeyFile keys = ApiKeyFile.load(file);
        assertEquals(0, keys.size());
        final ApiKeyFile.NewKey first =
            TestKeys.create(keys, 1001, EnumSet.of(Permission.READ, Permission.TRADE), DEFAULT);
        final ApiKeyFile.NewKey second = TestKeys.create(keys, 0, EnumSet.of(Permission.ADMIN), DEFAULT);

        assertNotEquals(first.key(), second.key());
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
        assertFalse(Files.exists(directory.resolve("keys.new")));
        final ApiKeyFile again = ApiKeyFile.load(file);
        assertEquals(2, again.size());
        final ApiKey key = again.find(first.key());
        assertEquals(1001, key.accountId());
        assertEquals(first.secret(), key.credential().text());
        assertTrue(key.permits(Permission.TRADE));
        assertFalse(key.permits(Permission.CASHIER));
        assertTrue(again.find(second.key()).permits(Permission.ADMIN));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void shouldLoseNothingThatPeopleHaveWritten(final String charset) throws IOException
    {
        final Path file = write("");
        final ApiKeyFile keys = ApiKeyFile.load(file);
        final String text = "# of the B\u00FCro\r\nKEY.hand.Secret : s\r\nkey.hand.permissions=read, Trade\\";
        Files.write(file, text.getBytes(Charset.forName(charset)));
        final Path link = Files.createSymbolicLink(directory.resolve("link"), file);

        final ApiKeyFile.NewKey created = TestKeys.create(keys, 7, EnumSet.of(Permission.READ), DEFAULT);
        final ApiKeyFile.NewKey second =
            TestKeys.create(ApiKeyFile.load(link), 8, EnumSet.of(Permission.READ), DEFAULT);

        assertTrue(Files.readString(file, Charset.forName(charset)).startsWith(text));
        assertTrue(Files.isSymbolicLink(link));
        final ApiKeyFile again = ApiKeyFile.load(file);
        assertEquals(3, again.size());
        assertTrue(again.find("hand").permits(Permission.TRADE));
        assertEquals("s", again.find("hand").credential().text());
        assertEquals(created.secret(), again.find(created.key()).credential().text());
        assertEquals(8, again.find(second.key()).accountId());
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "ISO-8859-1"})
    void shouldChangeTheLinesOfOneKeyOnly(final String charset) throws IOException
    {
        final Path file = write("");
        final String before = "# of the B\u00FCro\r\nkey.b.secret=b\r\n";
        final String after = "  # end\r\nkey.b.account = 5\r\n";
        final String lines = "KEY.a.Secret : \\\r\n  old\r\n" + before + "key.a.account=7\r\n" + after;
        Files.write(file, lines.getBytes(Charset.forName(charset)));
        final ApiKeyFile keys = ApiKeyFile.load(file);

        assertTrue(keys.change("a", (old) -> old.with(Credential.ofSecret("new"))));
        assertTrue(TestKeys.configure(keys, "a", (old) -> old.with(AddressAllowList.of(List.of("10.0.0.0/8", "::1")))));
        final ApiKeyFile again = ApiKeyFile.load(file);
        assertEquals("new", again.find("a").credential().text());
        assertEquals(7, again.find("a").accountId());
        assertEquals("10.0.0.0/8,::1", again.find("a").addresses().toString());

        assertTrue(again.revoke("a"));
        assertNull(again.find("a"));
        assertFalse(again.revoke("a"));
        assertFalse(again.change("a", (old) -> old));
        assertEquals(before + after, Files.readString(file, Charset.forName(charset)));
        assertEquals(List.of("b"), ApiKeyFile.load(file).all().stream().map(ApiKey::key).toList());
    }

    @Test
    void shouldKeepAKeyThatCouldNotBeRevoked() throws IOException
    {
        final Path folder = Files.createDirectory(directory.resolve("folder"));
        final ApiKeyFile keys = ApiKeyFile.load(folder.resolve("keys"));
        final String name = TestKeys.create(keys, 1, EnumSet.of(Permission.READ), DEFAULT).key();
        Files.delete(folder.resolve("keys"));
        Files.delete(folder);
        assertThrows(IOException.class, () -> keys.revoke(name));
        assertEquals(name, keys.find(name).key());
    }

    @Test
    void shouldWriteAllKeysWhenTheFileIsGone() throws IOException
    {
        final Path file = write("key.a\\:b.secret=c \\\\ \\# d\nkey.a\\:b.account=5\n");
        final ApiKeyFile keys = ApiKeyFile.load(file);
        Files.delete(file);
        TestKeys.create(keys, 0, EnumSet.of(Permission.ADMIN), DEFAULT);
        final ApiKeyFile again = ApiKeyFile.load(file);
        assertEquals(2, again.size());
        assertEquals("c \\ # d", again.find("a:b").credential().text());
        assertEquals(5, again.find("a:b").accountId());
    }

    @Test
    void shouldHaveNoKeyThatCouldNotBeWritten() throws IOException
    {
        final ApiKeyFile keys = ApiKeyFile.load(directory.resolve("none").resolve("keys"));
        assertThrows(IOException.class, () -> TestKeys.create(keys, 1, EnumSet.of(Permission.READ), DEFAULT));
        assertEquals(0, keys.size());
        assertNull(keys.find("x"));
    }

    @Test
    void shouldRejectAFileThatOthersMayRead() throws IOException
    {
        final Path file = write("key.a.secret=s\nkey.a.account=1\nkey.a.permissions=READ\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
        assertTrue(assertThrows(IllegalArgumentException.class, () -> ApiKeyFile.load(file))
            .getMessage().contains("owner"));
    }

    @ParameterizedTest
    @CsvSource({
        "key.a.secret=, key.a.secret",
        "key.a.account=1, key.a.secret",
        "key.a.secret=s;key.a.account=x, key.a.account",
        "key.a.secret=s;key.a.account=-1, key.a.account",
        "key.a.secret=s;key.a.permissions=ROOT, ROOT",
        "key.a.secret=s;key.a.colour=red, key.a.colour",
        "key.a.secret=s;key.a.addresses=localhost, key.a.addresses",
        "key.a.secret=s;key.a.clientOrderIdRule=once, key.a.clientOrderIdRule",
        "other=1, other",
        "key.secret=s, key.secret"
    })
    void shouldNameTheLineThatIsWrong(final String lines, final String named) throws IOException
    {
        final Path file = write(lines.replace(';', '\n') + '\n');
        final String message =
            assertThrows(IllegalArgumentException.class, () -> ApiKeyFile.load(file)).getMessage();
        assertTrue(message.contains(named), message);
    }

    private Path write(final String text) throws IOException
    {
        final Path file = directory.resolve("keys");
        Files.writeString(file, text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        return file;
    }
}
