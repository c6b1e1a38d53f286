package io.lockstep.settlement.loss;

import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Every form that release 0.6.0 accepted is still accepted, and a mistyped option is still rejected. */
class LossCommandLineTest
{
    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        status CONFIG surplus -x --shared-seq 5            | 4 | has no record
        status CONFIG --shared-seq +5                      | 4 | has no record
        status CONFIG --shared-sek 5                       | 2 | --shared-sek
        realign CONFIG surplus --by me                     | 4 | has no record
        record CONFIG surplus --sources none               | 2 | --sources: must be
        record CONFIG --source kafka                       | 2 | --source
        apply CONFIG -admin.key --by status                | 4 | has no record
        waive CONFIG all --by me --reason --by             | 0 | 0 waived
        waive CONFIG --reason x --by me --reason -- all    | 0 | 0 waived
        """)
    void shouldParseAsReleased(final String line, final int exitCode, final String text) throws IOException
    {
        final Path key = Files.writeString(
            directory.resolve("bridge.key"), "bridge:" + Base64.getEncoder().encodeToString(new byte[32]));
        final Path config = Files.write(directory.resolve("bridge.properties"), List.of(
            "cluster.ingress=0=127.0.0.1:1", "cluster.archives=127.0.0.1:1", "cluster.key.file=" + key,
            "aeron.dir=" + directory.resolve("aeron"), "journal.dir=" + directory.resolve("journal")));
        final ByteArrayOutputStream output = new ByteArrayOutputStream();
        final PrintStream out = new PrintStream(output, true, StandardCharsets.UTF_8);

        final int actual = LossTool.run(out, out,
            Stream.of(line.split(" ")).map((word) -> word.replace("CONFIG", config.toString())).toArray(String[]::new));

        final String printed = output.toString(StandardCharsets.UTF_8);
        assertEquals(exitCode, actual, printed);
        assertTrue(printed.contains(text), printed);
    }
}
