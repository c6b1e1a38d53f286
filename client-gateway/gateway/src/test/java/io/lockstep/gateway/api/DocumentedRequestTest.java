package io.lockstep.gateway.api;

import io.lockstep.gateway.api.order.OrderRoutesTest;
import io.lockstep.sbe.common.OrderStatus;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Runs the documentation's example request verbatim. */
class DocumentedRequestTest
{
    private static final Path PAGE = Path.of("../../docs/api/http.md");

    @Test
    @Timeout(60)
    void shouldPlaceTheOrder(@TempDir final Path directory) throws Exception
    {
        Assumptions.assumeTrue(
            0 == run("command -v curl openssl date", "", "").exitCode(), "curl and openssl are not installed");
        final Matcher block = Pattern.compile("```\n(q=.*?)```", Pattern.DOTALL).matcher(Files.readString(PAGE));
        assertTrue(block.find(), "no request in " + PAGE);
        try (HttpFixture http = new HttpFixture(directory))
        {
            http.cluster.answer = (command) -> OrderRoutesTest.applied(command, OrderStatus.NEW, 0, List.of());
            final Result result = run(
                block.group(1).replace("127.0.0.1:3001", "127.0.0.1:" + http.port()).replace("curl ", "curl -s "),
                http.alice.key(), http.alice.secret());
            assertTrue(result.output().startsWith("{\"symbol\":\"BTCUSDT\",\"orderId\":42,"), result.output());
            assertEquals(0, result.exitCode());
        }
    }

    private record Result(int exitCode, String output)
    {
    }

    private static Result run(final String script, final String key, final String secret)
        throws IOException, InterruptedException
    {
        final ProcessBuilder builder = new ProcessBuilder("bash", "-c", script).redirectErrorStream(true);
        builder.environment().put("KEY", key);
        builder.environment().put("SECRET", secret);
        final Process process = builder.start();
        final String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Result(process.waitFor(), output);
    }
}
