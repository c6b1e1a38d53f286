package io.lockstep.deploy.command;

import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceSettings;
import io.lockstep.deploy.instance.Ports;
import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.CommandFailure;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The clean-up of a temporary exchange after success, failure and SIGTERM. */
@Tag("system")
class TemporaryExchangeTest
{
    private static final int SIGTERM_EXIT_CODE = 143;

    @TempDir
    private Path dir;

    @ParameterizedTest
    @ValueSource(strings = {"start", "measure", "wait"})
    void shouldLeaveNothingWhenInterrupted(final String during) throws Exception
    {
        final Path own = dir.resolve("own");
        final Path begun = dir.resolve("begun");
        final Path output = dir.resolve("output");
        final Process command = new ProcessBuilder(
            ProcessHandle.current().info().command().orElse("java"), "-cp", System.getProperty("java.class.path"),
            InterruptedExchange.class.getName(), own.toString(), during, begun.toString())
            .redirectErrorStream(true).redirectOutput(output.toFile()).start();
        try
        {
            assertTrue(Await.until(60_000, () -> Files.exists(begun) || !command.isAlive()));
            assertTrue(Files.exists(begun), Files.readString(output));
            final int count = "measure".equals(during) ? 2 : 1;
            assertTrue(Await.until(60_000, () -> count == command.descendants().count()));
            final List<ProcessHandle> started = command.descendants().toList();

            command.destroy();

            assertTrue(command.waitFor(60, SECONDS), "it does not end");
            assertEquals(List.of(), started.stream().filter(ProcessHandle::isAlive).toList());
            assertFalse(Files.exists(own), "its folder stays");
            assertEquals(List.of("lockstep: interrupted"), Files.readAllLines(output));
            assertEquals(SIGTERM_EXIT_CODE, command.exitValue());
        }
        finally
        {
            command.descendants().forEach(ProcessHandle::destroyForcibly);
            command.destroyForcibly();
        }
    }

    @Test
    void shouldKeepTheFolderOfARunThatFailed()
    {
        final Instance instance = new Instance(dir.resolve("own"));
        final TemporaryExchange own = new TemporaryExchange(SourceTree.find(), instance);
        assertThrows(CommandFailure.class, () -> own.use(settings(), (exchange) ->
        {
            throw new CommandFailure("the disk is full");
        }));
        assertTrue(instance.exists());
        final String message = assertThrows(
            CommandFailure.class, () -> new TemporaryExchange(SourceTree.find(), instance)).getMessage();
        assertTrue(message.contains("down --purge"), message);
    }

    @Test
    void shouldNotReadWhatAKilledCommandLeft() throws Exception
    {
        final Instance instance = new Instance(dir.resolve("own"));
        final Path journal = instance.data("journal");
        Files.createDirectories(journal);
        assertTrue(new TemporaryExchange(SourceTree.find(), instance)
            .use(settings(), (exchange) -> !Files.exists(journal)));
        assertFalse(Files.exists(instance.dir()));
    }

    private static InstanceSettings settings()
    {
        return InstanceSettings.create(Ports.pickFree(), InstanceSettings.Profile.FAST);
    }
}
