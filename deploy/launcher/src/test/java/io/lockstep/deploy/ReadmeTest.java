package io.lockstep.deploy;

import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.PortLayout;
import io.lockstep.deploy.parts.SourceTree;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Runs the README's orders as they are printed, on other ports and in another directory. */
class ReadmeTest
{
    private static final Path ROOT = SourceTree.find().defaultInstanceDir().resolve("../../..").normalize();
    private static final Pattern BLOCK = Pattern.compile("```\\w*\n(.*?)```", Pattern.DOTALL);
    private static final String FILL = "is FILLED\ntrade (\\d+): ([\\d.]+) at ([\\d.]+)";

    @TempDir
    private Path dir;

    @Test
    void shouldShowTheCodeThatItsCommandCompiles() throws IOException
    {
        final String source = Files.readString(ROOT.resolve(find("\\S+\\.java", block("java --add-opens")).group()));
        assertTrue(source.contains(block("TradingClient.connect").indent(8)), source);
    }

    @Test
    @Tag("system")
    @Timeout(600)
    void shouldFillTheOrdersAndShowTheRow() throws Exception
    {
        try
        {
            final String up = find("lockstep (up [^#]*?) *#", block("lockstep up")).group(1);
            lockstep((up + " --free-ports --no-warm-up").split(" "));
            final MatchResult fill = find(FILL, shell(block("java --add-opens")));
            final String query = find("lockstep cql \"(.*= )\\d+\"", block("lockstep cql")).group(1) + fill.group(1);
            final String rows = await().atMost(2, TimeUnit.MINUTES)
                .until(() -> lockstep("cql", query), (output) -> output.contains("(1 row)"));

            final List<String> printed = block("buyer_user_id  ").lines().toList();
            find(FILL, block("is FILLED"));
            assertEquals(printed.get(0), rows.lines().findFirst().orElseThrow());
            find("\n" + fill.group(1) + " +1001 +" + mantissa(fill.group(3)) + " +" + mantissa(fill.group(2)) + "\n",
                rows);
            find("\"executedQty\":\"0.00100\".*\"status\":\"FILLED\"", shell(block("curl ")));
            await().atMost(2, TimeUnit.MINUTES)
                .untilAsserted(() -> find("unsafe defaults in force: none found\n$", lockstep("status")));
        }
        finally
        {
            lockstep("down", "--purge");
        }
    }

    private static BigInteger mantissa(final String decimal)
    {
        return new BigDecimal(decimal).unscaledValue();
    }

    /** Returns the README's first code block that has this text. */
    private static String block(final String text) throws IOException
    {
        return BLOCK.matcher(Files.readString(ROOT.resolve("README.md"))).results().map((match) -> match.group(1))
            .filter((code) -> code.contains(text)).findFirst().orElseThrow();
    }

    private static MatchResult find(final String pattern, final String text)
    {
        return Pattern.compile(pattern).matcher(text).results().findFirst()
            .orElseThrow(() -> new AssertionError(pattern + " is not in: " + text));
    }

    private String shell(final String script) throws Exception
    {
        final PortLayout ports = new Instance(dir).settings().ports();
        final Process shell = new ProcessBuilder("bash", "-ec", script
            .replace(PortLayout.defaults().clusterIngress(), ports.clusterIngress())
            .replace("127.0.0.1:" + PortLayout.defaults().gateway() + "/", "127.0.0.1:" + ports.gateway() + "/")
            .replace("deploy/target/run", "\"$0\""), dir.toString())
            .directory(ROOT.toFile()).redirectErrorStream(true).start();
        final String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, shell.waitFor(), output);
        return output;
    }

    private String lockstep(final String... arguments)
    {
        final StringWriter text = new StringWriter();
        final PrintWriter out = new PrintWriter(text, true);
        assertEquals(0, Lockstep.commandLine().setOut(out).setErr(out).execute(Stream.concat(
            Stream.of(arguments), Stream.of("--dir", dir.toString())).toArray(String[]::new)), text::toString);
        return text.toString();
    }
}
