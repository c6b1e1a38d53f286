package io.lockstep.deploy.sandbox;

import static io.lockstep.deploy.sandbox.SandboxFixture.User.CALLER;
import static io.lockstep.deploy.sandbox.SandboxFixture.User.UNPRIVILEGED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.ServerIdentity;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.JavaHomes;
import io.lockstep.deploy.process.Programs;
import io.lockstep.deploy.sandbox.SandboxFixture.Result;
import io.lockstep.deploy.sandbox.SandboxFixture.User;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs real programs under {@code lockstep run}. */
@Tag("system")
@Tag("slow")
class SandboxTest
{
    /** Ends a test's script before it names a host, should the sandbox ever have a way out. */
    private static final String ONLY_LOOPBACK = "[ -z \"$(ip -o link show up | grep -v ' lo:')\" ] || exit 99\n";

    private static SandboxFixture fixture;

    @BeforeAll
    static void install() throws IOException, InterruptedException
    {
        assumeTrue(Stream.of("ip", "curl", "unshare").allMatch(Programs::has), "ip, curl or unshare is not installed");
        assumeTrue(0 == new ProcessBuilder("unshare", "-Urnm", "true").start().waitFor(), "no user namespaces");
        fixture = new SandboxFixture();
    }

    @AfterAll
    static void remove()
    {
        if (null != fixture)
        {
            fixture.close();
        }
    }

    @ParameterizedTest
    @EnumSource(User.class)
    void shouldLeadBinancesNamesToTheGatewayAndNothingElseAnywhere(final User user) throws Exception
    {
        final HttpServer other = SandboxFixture.echoServer(0);
        try
        {
            final String otherUrl = "http://127.0.0.1:" + other.getAddress().getPort();
            final String own = "127.0.0.1:" + fixture.gateway.getAddress().getPort();
            final String hostsBefore = Files.readString(Path.of("/etc/hosts"));
            final ProcessBuilder builder = shell(user, """
                curl -sS https://api.binance.com https://stream.binance.com:9443 https://api3.binance.com \\
                  https://data-api.binance.vision https://testnet.binance.vision https://demo-api.binance.com \\
                  https://fapi.binance.com http://%s
                env -i curl -sS --tls-max 1.2 https://ws-api.binance.com
                curl -s %s; echo "other $?"
                ip route show table all | grep -v 'dev lo '
                getent ahostsv4 api.binance.com | head -n 1 | cut -d' ' -f1
                id -u""".formatted(own, otherUrl));
            builder.environment().putAll(Map.of("https_proxy", otherUrl, "ALL_PROXY", otherUrl));

            assertEquals(new Result(0, """
                api.binance.com
                stream.binance.com:9443
                api3.binance.com
                data-api.binance.vision
                testnet.binance.vision
                demo-api.binance.com
                fapi.binance.com
                %s
                ws-api.binance.com
                other 7
                127.0.0.1
                %s
                """.formatted(own, fixture.uid(user)), ""), fixture.finish(builder));
            assertEquals(0, fixture.finish(new ProcessBuilder("curl", "-s", "--noproxy", "*", otherUrl)).exitCode());
            assertEquals(hostsBefore, Files.readString(Path.of("/etc/hosts")));
        }
        finally
        {
            other.stop(0);
        }
    }

    @Test
    void shouldBeTrustedByPythonNodeAndJava() throws Exception
    {
        assumeTrue(Programs.has("python3") && Programs.has("node"), "python3 or node is not installed");
        final Path home = fixture.home(CALLER);
        Files.createDirectories(home.resolve(".venv/bin"));
        final Path bundle = Files.writeString(Files.createDirectories(
            home.resolve(".venv/lib/python3.12/site-packages/certifi")).resolve("cacert.pem"), "public CAs");
        Files.writeString(home.resolve("Get.java"), """
            class Get { public static void main(String[] url) throws Exception {
                java.net.URI.create(url[0]).toURL().openStream().transferTo(System.out); } }""");
        final ProcessBuilder builder = shell(CALLER, """
            python3 -c 'import certifi, ssl, urllib.request as r
            for file in None, certifi.where(), ".venv/lib/python3.12/site-packages/certifi/cacert.pem":
                context = ssl.create_default_context(cafile=file)
                context.verify_flags |= ssl.VERIFY_X509_STRICT
                print(r.urlopen("https://api1.binance.com", context=context).read().decode(), end="")'
            node -e 'require("https").get("https://api2.binance.com", (response) => response.pipe(process.stdout))'
            "$1" -XX:TieredStopAtLevel=1 Get.java https://api4.binance.com""", JavaHomes.ours().toString());
        builder.environment().keySet().removeIf((name) -> name.contains("CERT"));
        builder.environment().put("HOME", System.getProperty("user.home"));
        builder.environment().put("JAVA_TOOL_OPTIONS", "-Dhttps.proxyHost=127.0.0.1 -Dhttps.proxyPort=1");

        final Result result = fixture.finish(builder);

        assertEquals("api1.binance.com\n".repeat(3) + "api2.binance.com\napi4.binance.com\n", result.out(),
            result.err());
        assertEquals("public CAs", Files.readString(bundle));
    }

    @Test
    void shouldTellWhenTheCommandTrustsAnotherCa() throws Exception
    {
        final Path folder = Files.createDirectory(fixture.root.resolve("another"));
        final Path ca = Files.writeString(folder.resolve("ca.pem"),
            ServerIdentity.readOrIssue(folder.resolve("server.p12"), List.of("localhost")).caPem());
        final Process bot = shell(CALLER, """
            curl -s --cacert "$1" --capath /nonexistent https://api.binance.com
            timeout 30 head -n 1""", ca.toString()).start();
        try (BufferedReader err = bot.errorReader())
        {
            assertTrue(err.lines().anyMatch((line) -> line.contains("add the file that $SSL_CERT_FILE names")));
        }
        finally
        {
            bot.destroyForcibly();
        }
    }

    @Test
    void shouldPassArgumentsEnvironmentInputAndExitCode() throws Exception
    {
        final String input = "0123456789".repeat(300_000);
        final ProcessBuilder builder = shell(UNPRIVILEGED, """
            printf '%s|' "$@" "$PWD" "${LC_ALL-none}" "$home" "${PYTHONPATH##*:}"
            curl -sS --data-binary @- https://api.binance.com
            exit 42""", "--help", "--", "", "a 'b' $c", "@input");
        builder.redirectInput(Files.writeString(fixture.home(UNPRIVILEGED).resolve("input"), input).toFile());
        builder.environment().remove("LC_ALL");
        builder.environment().putAll(Map.of("home", "mine", "PYTHONPATH", "modules"));

        final Result result = fixture.finish(builder);

        assertEquals(42, result.exitCode(), result.err());
        assertEquals("--help|--||a 'b' $c|@input|" + fixture.home(UNPRIVILEGED) + "|none|mine|modules|api.binance.com",
            result.out().lines().findFirst().orElseThrow());
        assertTrue(result.out().endsWith("\n" + input), "the echo differs");
    }

    @Test
    void shouldKeepTheGatewayReachableAfterCtrlC() throws Exception
    {
        final ProcessBuilder builder = shell(UNPRIVILEGED, """
            trap 'curl -sS https://api.binance.com; exit 5' INT
            echo started
            read -r line""");
        builder.command().addAll(0, List.of("setsid", "env", "--default-signal=INT"));
        final Process bot = builder.redirectErrorStream(true).start();
        try (BufferedReader out = bot.inputReader())
        {
            assertEquals("started", out.readLine());
            // A terminal signals the whole process group.
            assertEquals(0, new ProcessBuilder("bash", "-c", "kill -INT -- -" + bot.pid()).start().waitFor());

            assertEquals("api.binance.com", out.readLine());
            assertEquals(5, bot.waitFor());
        }
        finally
        {
            bot.destroyForcibly();
        }
    }

    @ParameterizedTest
    @EnumSource(User.class)
    void shouldLeaveNoProcessAndNoSocketEvenAfterSigkill(final User user) throws Exception
    {
        final Process bot = shell(user, """
            setsid --fork sh -c 'echo $$; exec tail -f /dev/null "$0" > /dev/null' "$1" 2> /dev/null
            read -r line""", fixture.root + "/daemon").start();
        final ProcessHandle daemon;
        try (BufferedReader out = bot.inputReader())
        {
            daemon = ProcessHandle.of(Long.parseLong(out.readLine())).orElseThrow();
            assertTrue(processes().size() >= 4, "the bot, its daemon and two relays: " + processes());
            assertFalse(sockets(user).isEmpty());
        }
        finally
        {
            bot.destroyForcibly();
        }

        assertEquals(128 + 9, bot.waitFor());
        Await.until(30_000, () -> processes().isEmpty());
        final List<String> left = processes();
        daemon.destroyForcibly();
        assertEquals(List.of(), left);
        assertEquals(List.of(), sockets(user));
    }

    @Test
    void shouldOutliveARestartOfTheGateway() throws Exception
    {
        HttpServer gateway = SandboxFixture.echoServer(0);
        final int port = gateway.getAddress().getPort();
        final Instance instance = new Instance(fixture.root.resolve("restarted"));
        instance.save(SandboxFixture.settings(port));
        final String[] arguments = {"run", "--dir", instance.dir().toString(), "--", "sh", "-c",
            ONLY_LOOPBACK + "while curl -s https://api.binance.com || echo closed; read -r line; do :; done"};
        final Process bot = fixture.lockstep(CALLER, arguments).redirectErrorStream(true).start();
        try (BufferedReader out = bot.inputReader())
        {
            assertEquals("api.binance.com", out.readLine());
            gateway.stop(0);
            bot.outputWriter().append('\n').flush();
            assertEquals("closed", out.readLine());
            assertRefused(1, "the exchange is down: no gateway answers on port " + port + "; start it with: ",
                fixture.lockstep(CALLER, arguments));

            gateway = SandboxFixture.echoServer(port);
            bot.outputWriter().append('\n').flush();
            assertEquals("api.binance.com", out.readLine());
        }
        finally
        {
            bot.destroyForcibly();
            gateway.stop(0);
        }
    }

    @Test
    void shouldNotStartTheCommandWhereNamespacesAreForbidden() throws Exception
    {
        final ProcessBuilder builder = fixture.run(CALLER, "echo", "started");
        // The limit applies only within this new user namespace.
        builder.command().addAll(0, List.of("unshare", "--map-root-user", "sh", "-c",
            "echo 0 > /proc/sys/user/max_net_namespaces && exec \"$@\"", "sh"));

        assertRefused(1, "cannot create namespaces, so the command was not started (unshare: ", builder);
    }

    @Test
    void shouldExplainAWrongCommandLine() throws Exception
    {
        assertRefused(2, "put -- before the command", fixture.lockstep(CALLER, "run", "echo", "started"));
        assertRefused(2, "put -- before the command", fixture.lockstep(CALLER, "run", "echo", "--", "echo", "x"));
        assertRefused(2, "COMMAND", fixture.lockstep(CALLER, "run", "--"));
        assertRefused(127, "no-such-bot", fixture.run(CALLER, "no-such-bot"));
    }

    private static ProcessBuilder shell(final User user, final String script, final String... arguments)
        throws IOException
    {
        final ProcessBuilder builder = fixture.run(user, "sh", "-c", ONLY_LOOPBACK + script, "sh");
        builder.command().addAll(List.of(arguments));
        return builder;
    }

    private static void assertRefused(final int exitCode, final String message, final ProcessBuilder builder)
        throws IOException, InterruptedException
    {
        final Result result = fixture.finish(builder);
        assertEquals(exitCode, result.exitCode(), result.toString());
        assertTrue(result.err().contains(message), result.toString());
        assertEquals("", result.out());
    }

    /** The command lines that name a file of the fixture. */
    private static List<String> processes()
    {
        return ProcessHandle.allProcesses().map((process) -> process.info().commandLine().orElse(""))
            .filter((line) -> line.contains(fixture.root.toString())).toList();
    }

    private static List<Path> sockets(final User user) throws IOException
    {
        try (Stream<Path> files = Files.list(fixture.instance(user).sandbox()))
        {
            return files.filter((file) -> file.toString().endsWith(".sock")).toList();
        }
    }
}
