package io.lockstep.deploy.parts;

import io.lockstep.deploy.process.CommandFailure;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class ToolCommandFactoryTest
{
    @TempDir
    Path root;

    private SourceTree sources;
    private Path library;

    @BeforeEach
    void build() throws IOException
    {
        sources = new SourceTree(root);
        library = Files.createFile(root.resolve("library.jar"));
        build("benchmarks/engines");
    }

    private Path build(final String module) throws IOException
    {
        final Path target = Files.createDirectories(root.resolve(module).resolve("target"));
        Files.writeString(target.resolve("classpath.txt"), library + "\n");
        return Files.createFile(target.resolve(Path.of(module).getFileName() + "-0.7.0.jar"));
    }

    @Test
    void shouldRunOnTheJarAndItsLibrariesWithTheArgumentsLast()
    {
        final List<String> command = ToolCommandFactory.engines(sources, "some.Main", List.of("a file", "--runs", "0"));

        final int main = command.indexOf("some.Main");
        assertEquals(List.of("a file", "--runs", "0"), command.subList(main + 1, command.size()));
        assertEquals("-cp", command.get(main - 2));
        final Path own = root.resolve("benchmarks/engines/target/engines-0.7.0.jar");
        assertEquals(own + File.pathSeparator + library, command.get(main - 1));
        assertTrue(command.contains("java.base/jdk.internal.misc=ALL-UNNAMED"), command.toString());
    }

    @Test
    void shouldKeepExchangeCoreApart() throws IOException
    {
        assertThrows(CommandFailure.class, () -> ToolCommandFactory.comparison(sources, List.of()));
        final Path exchangeCore = build("benchmarks/engines/exchange-core");

        final List<String> command = ToolCommandFactory.comparison(sources, List.of("--part", "sweep"));

        assertEquals(exchangeCore + File.pathSeparator + library,
            command.get(command.indexOf("--exchange-core-classpath") + 1));
        assertFalse(command.get(command.indexOf("-cp") + 1).contains(exchangeCore.toString()));
        assertEquals("sweep", command.getLast());
    }

    @Test
    void shouldNameTheWorkFolderOnce() throws IOException
    {
        build("benchmarks/engines/exchange-core");

        for (final List<String> typed : List.of(List.of("--work", "mine"), List.of("--work=mine")))
        {
            final List<String> command = ToolCommandFactory.comparison(sources, typed);
            assertEquals(1, command.stream().filter((word) -> word.startsWith("--work")).count(), command.toString());
        }
        final List<String> command = ToolCommandFactory.comparison(sources, List.of());
        assertEquals(sources.benchFolder().toString(), command.get(command.indexOf("--work") + 1));
    }

    @Test
    void shouldHelpWithoutExchangeCore()
    {
        assertFalse(ToolCommandFactory.comparison(sources, List.of("--help")).contains("--exchange-core-classpath"));
    }
}
