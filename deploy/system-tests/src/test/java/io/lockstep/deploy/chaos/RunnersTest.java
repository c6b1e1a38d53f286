package io.lockstep.deploy.chaos;

import io.lockstep.deploy.Lockstep;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The launcher finds each runner by its class name, and no runner deletes unrelated files. */
class RunnersTest
{
    @TempDir
    private Path dir;

    @ParameterizedTest
    @ValueSource(strings = {
        "chaos settlement --dir", "chaos cluster --dir", "chaos clients --dir", "chaos site --dir",
        "chaos installed --dir", "soak --report"})
    void shouldRejectADirectoryThatWouldBeDeleted(final String command) throws IOException
    {
        final Path letter =
            Files.writeString(Files.createDirectories(dir.resolve("metrics")).resolve("letter.txt"), "Dear Ada");
        final StringWriter output = new StringWriter();

        final int code = Lockstep.commandLine().setErr(new PrintWriter(output))
            .execute((command + " " + dir).split(" "));

        assertEquals(CommandLine.ExitCode.USAGE, code, output.toString());
        assertTrue(output.toString().contains("would be deleted"), output.toString());
        assertTrue(Files.exists(letter));
    }
}
