package io.lockstep.settings;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class SettingsTest
{
    private enum Idle
    {
        PARK, SPIN
    }

    private final Settings settings = new Settings();
    private final Setting<String> host = settings.add("http.host", Rule.host(), "127.0.0.1", "address");
    private final Setting<Long> wait = settings.add("wait.ms", Rule.number(0, 100, "ms"), "10", "patience");
    private final Setting<Idle> idle = settings.add("idle", Rule.choice(Idle.class), "park", "without work");
    private final Setting<String> nodes = settings.addRequired("nodes", Rule.members(), "all nodes");
    private final Setting<List<Endpoint>> stores =
        settings.add("stores", Rule.endpoints(), "127.0.0.1:1", "all stores");
    private final Setting<Path> data = settings.addOptional("data.dir", Rule.path(), "a new one", "where data is");
    private final Setting<Path> key = settings.addOptional("key.file", Rule.readableFile(), "none", "the key");
    private final Setting<String> centre = settings.add("centre", Rule.name(), "one", "data centre");

    @TempDir
    private Path directory;
    private Path file;

    @BeforeEach
    void inFolder()
    {
        file = directory.resolve("x.properties");
        settings.addFormerName("patience", wait);
    }

    private SettingValues read(final String text) throws IOException
    {
        Files.writeString(file, "nodes=0=a:1\n" + text);
        return settings.read(file);
    }

    private String refusal(final String text)
    {
        return assertThrows(SettingsException.class, () -> read(text)).getMessage()
            .replace(file.toString(), "x").replace(directory.toString(), "DIR");
    }

    @Test
    void shouldHaveDefaults() throws IOException
    {
        assertEquals(
            "http.host=127.0.0.1\nwait.ms=10\nidle=park\nnodes=0=a:1\nstores=127.0.0.1:1\ndata.dir=\nkey.file=\n" +
            "centre=one\n", read("").describe());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
        "http.host=\"10.0.0.1\"           | http.host=10.0.0.1",
        "http.host='10.0.0.1'             | http.host=10.0.0.1",
        "http.host=\u201C10.0.0.1\u201D   | http.host=10.0.0.1",
        "http.host=10.0.0.1  # checked    | http.host=10.0.0.1",
        "http.host=\"10.0.0.1\" # checked | http.host=10.0.0.1",
        "http.host=10.0.0.1\u00A0         | http.host=10.0.0.1",
        "http.host=10.0.\u200B0.1         | http.host=10.0.0.1",
        "Http.Host=10.0.0.1               | http.host=10.0.0.1",
        "HTTP.HOST : 10.0.0.1             | http.host=10.0.0.1",
        "\u00A0http.host\u200B=10.0.0.1   | http.host=10.0.0.1",
        "http.host=::1                    | http.host=::1",
        "wait.ms='5'                      | wait.ms=5",
        "idle=SPIN # \"fast\"             | idle=spin",
        "nodes = 0 = a:1, 1=[::1]:2       | nodes=0=a:1,1=[::1]:2",
        "stores=\"a:1, b:2\"              | stores=a:1,b:2",
        "data.dir=\"/no/such\"            | data.dir=/no/such",
        "data.dir=/no/such\\ \\#1         | data.dir=/no/such \\#1",
        "data.dir=/no/such#1              | data.dir=/no/such\\#1",
        "data.dir=C:\\\\x                 | data.dir=C:\\\\x",
        "data.dir=                        | data.dir=",
        "centre=\"two\"                   | centre=two"})
    void shouldTakeWhatCanOnlyMeanOneThing(final String line, final String meaning) throws IOException
    {
        final String described = read(line).describe();
        assertTrue(described.lines().toList().contains(meaning), described);
        assertEquals(described, read(described).describe());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
        "wait.ms=101        | wait.ms: must be a whole number of ms from 0 to 100, not 101 (x, line 2)",
        "wait.ms=5 s        | wait.ms: must be a whole number of ms from 0 to 100, not 5 s (x, line 2)",
        "wait.ms=           | wait.ms: has no value; remove the line for the default, 10 (x, line 2)",
        "wait.ms=# soon     | wait.ms: must be a whole number of ms from 0 to 100, not # soon (x, line 2)",
        "idle=sleep         | idle: must be one of park, spin, not sleep (x, line 2)",
        "http.host=a\u200B b| http.host: must be a host name or address, not a\\u{200b} b (x, line 2)",
        "nodes=a:1          | nodes: must be 0=host:port,1=host:port,..., not a:1 (x, line 2)",
        "nodes=0=a:1;1=b:1  | nodes: must be 0=host:port,1=host:port,..., not 0=a:1;1=b:1 (x, line 2)",
        "nodes=             | nodes: has no value; it is required (x, line 2)",
        "stores=a:0         | stores: must be host:port,host:port,..., not a:0 (x, line 2)",
        "stores=a:1,,b:2    | stores: must be host:port,host:port,..., not a:1,,b:2 (x, line 2)",
        "stores=a:65536     | stores: must be host:port,host:port,..., not a:65536 (x, line 2)",
        "key.file=/no/such  | key.file: must be a file that can be read, not /no/such (x, line 2)",
        "htp.host=a         | htp.host: unknown key; did you mean http.host? (x, line 2)",
        "colour=red         | colour: unknown key; see --help for the valid keys (x, line 2)",
        "data.dir=/no #1    | data.dir: ends with what looks like a comment: /no #1; write the comment on a line " +
            "of its own, or \\# for a # that belongs to the value (x, line 2)",
        "centre=one  # c    | centre: ends with what looks like a comment: one  # c; write the comment on a line " +
            "of its own, or \\# for a # that belongs to the value (x, line 2)"})
    void shouldNameKeyRuleValueFileAndLine(final String line, final String message)
    {
        assertEquals(message, refusal(line));
    }

    @Test
    void shouldNameAllMistakesAtOnce() throws IOException
    {
        assertEquals(
            "colour: unknown key; see --help for the valid keys (x, line 3)\n" +
            "wait.ms: must be a whole number of ms from 0 to 100, not x (x, line 2)",
            refusal("wait.ms=x\ncolour=red").replace(System.lineSeparator(), "\n"));
        Files.writeString(file, "");
        assertEquals(
            "nodes: missing; it is required (" + file + ")",
            assertThrows(SettingsException.class, () -> settings.read(file)).getMessage());
    }

    @Test
    void shouldOpenAFolderThatExistsUnderTheNameAsTyped() throws IOException
    {
        final Path folder = Files.createDirectory(directory.resolve("data  # checked"));
        assertEquals(folder, read("data.dir=" + folder).get(data));
    }

    @Test
    void shouldFindAFileBehindQuotesAndComment() throws IOException
    {
        assertEquals(file, read("key.file=\"" + file + "\" # mine").get(key));
    }

    @Test
    void shouldKeepAFormerNameWorkingAndNameItsSuccessor() throws IOException
    {
        final SettingValues values = read("Patience=7");
        assertEquals(7, values.getInt(wait));
        assertEquals(
            List.of("Patience: was renamed to wait.ms; the old name still works (" + file + ", line 2)"),
            values.warnings());
        assertEquals(8, read("wait.ms=8\npatience=7").getInt(wait));
    }

    @Test
    void shouldTakeTheLastOfTwoLinesAndSaySo() throws IOException
    {
        final SettingValues values = read("idle=spin\nidle=park\n");
        assertEquals(Idle.PARK, values.get(idle));
        assertEquals(List.of("idle: is set twice; this value wins (" + file + ", line 3)"), values.warnings());
    }

    @Test
    void shouldSayWhyAFileCannotBeRead()
    {
        assertEquals(
            directory + "/none: cannot be read: there is no such file",
            assertThrows(SettingsException.class, () -> settings.read(directory.resolve("none"))).getMessage());
        assertEquals(
            directory + ": cannot be read: it is a folder",
            assertThrows(SettingsException.class, () -> settings.read(directory)).getMessage());
    }

    @Test
    void shouldExplainEveryKey()
    {
        assertTrue(settings.help().contains(
            "wait.ms=10\n    patience (a whole number of ms from 0 to 100)\n"), settings.help());
        assertTrue(settings.help().contains("\nnodes (required)\n"), settings.help());
        assertTrue(settings.markdown().contains("\n| `idle` | `park` | without work | one of park, spin |\n"));
        assertEquals(2 + 8, settings.markdown().lines().count());
    }

    @Test
    void shouldKnowItsOwnKeysOnly() throws IOException
    {
        final Setting<String> other = new Settings().add("x", Rule.host(), "a", "other");
        final SettingValues values = read("");
        assertThrows(IllegalArgumentException.class, () -> values.get(other));
        assertEquals(List.of(new Endpoint("127.0.0.1", 1)), values.get(stores));
        assertEquals("0=a:1", values.get(nodes));
        assertEquals("one", values.get(centre));
        assertEquals("127.0.0.1", values.get(host));
    }
}
