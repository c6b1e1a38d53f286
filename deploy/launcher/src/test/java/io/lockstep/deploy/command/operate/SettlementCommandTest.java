package io.lockstep.deploy.command.operate;

import io.lockstep.deploy.Lockstep;
import io.lockstep.json.Json;
import io.lockstep.net.StatusServer;
import io.lockstep.status.BridgeStatus.State;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

class SettlementCommandTest
{
    @ParameterizedTest
    @CsvSource({
        "true, RUNNING, 0", "true, PAUSED, 0", "true, HALTED, 1",
        "false, UNKNOWN, 1"})
    void shouldTellByItsExitCodeWhetherTheStoreObeyed(final boolean done, final State state, final int exitCode)
    {
        assertEquals(exitCode, SettlementCommand.exitCode(done, state));
    }

    /** Another bridge writes the third shard. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        pause cql                                | 0 | cql-2.pause cql-3.pause cql.pause
        pause cql --shard 2                      | 0 | cql-2.pause
        pause cql --shard 2 --tables orders      | 0 | cql-2.orders.pause
        pause cql --tables trades                | 2 | ''
        pause kafka --tables orders              | 2 | ''
        pause kafka                              | 0 | kafka.pause
        reset cql --to-seq 1 --yes               | 0 | cql-2.reset cql.reset
        reset cql --to-seq 0 --tables orders --yes | 0 | cql-2.orders.reset cql.orders.reset
        reset cql --to-seq 1 --tables orders --yes | 2 | ''
        reset cql --to-seq 0 --tables trades --yes | 2 | ''
        pause cql --shard 4                      | 2 | ''
        pause kafka --shard 1                    | 2 | ''
        skip cql --seq 9 --reason bad --yes      | 2 | ''
        """)
    void shouldAddressEveryShardOrTheNamedOne(
        final String command, final int exitCode, final String files, @TempDir final Path dir) throws IOException
    {
        final Path journal = Files.createDirectory(dir.resolve("journal"));
        final Function<String, Object> stage = (sink) -> Files.exists(journal.resolve(sink + ".pause")) ?
            Map.of("state", "PAUSED") : Map.of("state", "cql-3".equals(sink) ? "STANDBY" : "RUNNING", "tables", Map.of(
            "orders", Map.of("state", Files.exists(journal.resolve(sink + ".orders.pause")) ? "PAUSED" : "RUNNING")));
        try (StatusServer bridge = new StatusServer("127.0.0.1", 0, StatusServer.TEXT, () -> null)
            .page("/status", StatusServer.JSON, () -> Json.write(
            Stream.of("kafka", "cql", "cql-2", "cql-3").collect(Collectors.toMap((sink) -> sink, stage)))).start())
        {
            final Path config = Files.writeString(dir.resolve("bridge.properties"),
                "cql.ranges=3\njournal.dir=" + journal + "\nhttp.port=" + bridge.port() + "\n");

            assertEquals(exitCode, Lockstep.commandLine("settlement").setErr(new PrintWriter(new StringWriter()))
                .execute(("settlement " + command + " --config " + config).split(" ")));
        }

        assertEquals(files, Stream.of(journal.toFile().list()).sorted().collect(Collectors.joining(" ")));
    }
}
