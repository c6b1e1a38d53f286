package io.lockstep.deploy.parts;

import io.lockstep.deploy.instance.Credentials;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.parts.jvm.HeapSizer;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.json.Json;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.w3c.dom.Document;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;

import static io.lockstep.tools.roles.ProcessRole.GATEWAY;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Checks the compose file without Docker. */
class ComposeFileTest
{
    private static final Path COMPOSE =
        SourceTree.find().defaultInstanceDir().resolve("../../compose").normalize();
    private static final Path PACKAGE = COMPOSE.resolve("../package").normalize();
    private static final Pattern HEAP = Pattern.compile("-Xmx(\\S+)");

    @TempDir
    private Path dir;

    @Test
    void shouldBoundPinWatchAndIsolateEveryService() throws IOException
    {
        final Map<String, Object> file = load();
        final Set<String> names = new HashSet<>();
        for (final Map.Entry<String, Object> entry : Json.asObject(file.get("services")).entrySet())
        {
            final String name = entry.getKey();
            names.add(name);
            final Map<String, Object> service = Json.asObject(entry.getValue());
            final String image = String.valueOf(service.get("image"));
            assertTrue(image.matches("[a-z/]+:[0-9][0-9.]+"), name + " has an image without a pinned tag: " + image);
            assertTrue(service.containsKey("mem_limit"), name + " has no memory limit");
            assertTrue(service.containsKey("healthcheck"), name + " has no health check");
            assertTrue(service.containsKey("networks"), name + " is on the default network");
            assertTrue(service.containsKey("volumes"), name + " has no volume");
            assertEquals(name.startsWith("gateway"), service.containsKey("ports"), name + " and published ports");
        }
        assertEquals(Set.of("node0", "node1", "node2", "gateway", "gateway2", "bridge", "kafka", "scylla"), names);
        for (final String network : Set.of("cluster", "stores"))
        {
            assertEquals(true, Json.asObject(Json.asObject(file.get("networks")).get(network)).get("internal"));
        }
    }

    /** Compose checks names, types and variables without an engine. */
    @ParameterizedTest
    @ValueSource(strings = {"docker-compose.yml", "docker-compose.yml feed.yml"})
    void shouldBeReadByComposeWithoutAWarning(final String files) throws IOException, InterruptedException
    {
        final String program = "docker-compose";
        Assumptions.assumeTrue(
            Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .anyMatch((directory) -> Files.isExecutable(Path.of(directory, program))),
            program + " is not installed");
        final ProcessBuilder command = new ProcessBuilder(program);
        Stream.of(files.split(" "))
            .forEach((file) -> command.command().addAll(List.of("--file", COMPOSE.resolve(file).toString())));
        command.command().addAll(List.of("config", "--quiet"));
        command.environment().put("LOCKSTEP_KAFKA_CLUSTER_ID", "any");
        final Process compose = command.redirectErrorStream(true).start();
        assertEquals("", new String(compose.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
        assertEquals(0, compose.waitFor());
    }

    @Test
    void shouldStartEveryProcessAgain() throws IOException
    {
        for (final Map.Entry<String, Object> entry : Json.asObject(load().get("services")).entrySet())
        {
            assertEquals("unless-stopped", Json.asObject(entry.getValue()).get("restart"), entry.getKey());
        }
    }

    @Test
    void shouldGiveTheGatewayTheHeapAndCollectorOfTheLauncher() throws IOException, InterruptedException
    {
        final String variable = "LOCKSTEP_GATEWAY_HEAP";
        assertEquals(Map.of(variable, "${LOCKSTEP_GATEWAY_HEAP:-1g}"), service("gateway").get("environment"));
        for (final String heap : List.of("", "256m", "2047m", "2g", "20G"))
        {
            final String command = javaOf(Map.of(variable, heap), List.of("gateway", "gateway.properties"));
            final List<String> options = HeapSizer.options(GATEWAY, Map.of(variable, heap));
            assertTrue(options.contains("-Xmx" + (heap.isEmpty() ? "1g" : heap)), heap);
            assertEquals(List.of("2g", "20G").contains(heap), command.contains("+UseG1GC"), command);
            assertTrue(command.contains(' ' + String.join(" ", options) + ' '), options + " in " + command);
        }
        for (final String heap : List.of("4", "255m", "4gb", "-1g"))
        {
            assertThrows(CommandFailure.class, () -> HeapSizer.options(GATEWAY, Map.of(variable, heap)), heap);
        }
    }

    @Test
    void shouldGiveANodeTheHeapThatIsAskedFor() throws IOException, InterruptedException
    {
        assertEquals(Map.of("LOCKSTEP_NODE_HEAP", "${LOCKSTEP_NODE_HEAP:-4g}"), service("node0").get("environment"));
        final String command = javaOf(Map.of("LOCKSTEP_NODE_HEAP", "5g"), List.of("node", "node.properties"));
        assertTrue(command.contains(" -Xmx5g ") && command.contains("ExchangeNode node.properties"), command);
        assertTrue(command.contains(" -cp " + dir + "/lib/cluster-node.jar: "), command);
    }

    /** Maven makes the image from the installers' pom, Docker from the Dockerfile: both must hold what is run here. */
    @Test
    void shouldRunWhatTheImageHolds() throws Exception
    {
        final Document installers = DocumentBuilderFactory.newInstance().newDocumentBuilder()
            .parse(PACKAGE.resolve("installers/pom.xml").toFile());
        final String entryPoint = pom(installers, "//container/entrypoint");
        final String home = pom(installers, "//path[contains(from, 'unpacked')]/into");
        final String dockerfile = Files.readString(COMPOSE.resolve("Dockerfile"));
        assertTrue(dockerfile.contains("\nENTRYPOINT [\"" + entryPoint + "\"]\n"), entryPoint);
        assertTrue(dockerfile.contains("\nCOPY --from=build /opt/lockstep " + home + "\n"), home);
        assertTrue(isProgram(entryPoint, home), entryPoint);
        for (final String name : List.of("node0", "node1", "node2", "gateway", "gateway2", "bridge"))
        {
            final Map<String, Object> service = service(name);
            assertEquals(pom(installers, "//image.name"), service.get("image"), name);
            assertFalse(service.containsKey("entrypoint"), name);
            final String user = String.valueOf(service.get("user")).replaceAll("\\$\\{[A-Z_]+:-([0-9]+)}", "$1");
            assertEquals(pom(installers, "//container/user"), user, name);

            final List<String> check = texts(Json.asObject(service.get("healthcheck")).get("test"));
            assertTrue(isProgram(check.get(1), home), name + " " + check);
            assertEquals(config(name + ".properties").getProperty("http.port"), check.get(2), name);

            final List<String> command = texts(service.get("command"));
            assertTrue(javaOf(Map.of(), command).endsWith(" " + command.get(1)), name);
            final String config = "./config/" + name + ".properties:" + command.get(1) + ":ro";
            assertTrue(texts(service.get("volumes")).contains(config), config);
        }
    }

    /** The image itself is read-only. */
    @Test
    void shouldUseOnlyFilesThatTheContainerHas() throws IOException
    {
        for (final String name : List.of("node0", "node1", "node2", "gateway", "gateway2", "bridge"))
        {
            final Map<String, Object> service = service(name);
            assertEquals(true, service.get("read_only"), name);
            final List<String> places = new ArrayList<>(List.of("/dev/shm/"));
            texts(service.get("secrets")).forEach((secret) -> places.add("/run/secrets/" + secret));
            texts(service.get("volumes")).stream().filter((volume) -> volume.startsWith(name + ":"))
                .forEach((volume) -> places.add(volume.substring(name.length() + 1)));
            for (final Object value : config(name + ".properties").values())
            {
                final String text = String.valueOf(value);
                assertTrue(!text.startsWith("/") || places.stream().anyMatch(text::startsWith), name + " " + text);
            }
        }
    }

    /** The limit counts the heap, /dev/shm and what Java needs beside its heap. */
    @Test
    void shouldLeaveRoomBesideTheHeap() throws IOException, InterruptedException
    {
        for (final String name : List.of("node0", "gateway", "gateway2", "bridge"))
        {
            final Map<String, Object> service = service(name);
            // A node's default is only reserved. MemoryEstimatorTest shows that its usual state fits the limit.
            final Matcher heap =
                HEAP.matcher(javaOf(Map.of("LOCKSTEP_NODE_HEAP", "1g"), texts(service.get("command"))));
            assertTrue(heap.find(), name);
            final String limit = String.valueOf(service.get("mem_limit")).replaceAll("\\$\\{[A-Z_]+:-(.+)}", "$1");
            assertTrue(gibibytes(limit) >= gibibytes(heap.group(1)) + 0.5, name + " " + limit + " " + heap.group());
        }
    }

    @Test
    void shouldRunTheFeedsAsTheOtherProcesses() throws IOException, InterruptedException
    {
        final Map<String, Object> services = Json.asObject(load("feed.yml").get("services"));
        for (final String name : Instance.FEEDS)
        {
            final Map<String, Object> feed = Json.asObject(services.get(name));
            final Properties config = config(name + ".properties");
            Json.asObject(load().get("x-process")).forEach((key, value) -> assertEquals(value, feed.get(key), key));
            assertTrue(javaOf(Map.of(), texts(feed.get("command"))).contains(".FeedServer /etc/lockstep/"), name);
            assertEquals(config.get("http.port"), texts(Json.asObject(feed.get("healthcheck")).get("test")).get(2));
            assertEquals(List.of(config.get("cluster.egress.host")),
                Json.asObject(Json.asObject(feed.get("networks")).get("cluster")).get("aliases"));
        }
    }

    /** Services that build the same image at once fail with "already exists". */
    @Test
    void shouldBuildEachImageOnce() throws IOException
    {
        final Map<String, Integer> builds = new HashMap<>();
        for (final Object value : Json.asObject(load().get("services")).values())
        {
            final Map<String, Object> service = Json.asObject(value);
            if (service.containsKey("build"))
            {
                builds.merge(String.valueOf(service.get("image")), 1, Integer::sum);
            }
        }
        assertEquals(Map.of("lockstep:0.8.0", 1), builds);
    }

    /** ScyllaDB keeps 1.5 GiB of the limit for the system; a little more is for what lives outside its --memory. */
    @Test
    void shouldLeaveScyllaTheMemoryThatItAsksFor() throws IOException
    {
        final Map<String, Object> scylla = service("scylla");
        final List<?> command = (List<?>)scylla.get("command");
        final double memory = gibibytes(command.get(command.indexOf("--memory") + 1));
        final double limit = gibibytes(scylla.get("mem_limit"));
        assertTrue(limit >= memory + 1.6, "mem_limit " + limit + " GiB, --memory " + memory + " GiB");
    }

    private static double gibibytes(final Object size)
    {
        final String text = String.valueOf(size);
        assertTrue(text.matches("[0-9]+[mgMG]"), text);
        final double number = Integer.parseInt(text.substring(0, text.length() - 1));
        return text.toLowerCase(Locale.ROOT).endsWith("g") ? number : number / 1024;
    }

    @Test
    void shouldNameSecretsThatTheKeysCommandMakes() throws IOException
    {
        final Instance instance = new Instance(dir);
        new Credentials().createMissing(instance);
        for (final Object secret : Json.asObject(load().get("secrets")).values())
        {
            final String file = String.valueOf(Json.asObject(secret).get("file"))
                .replace("${LOCKSTEP_OPERATIONS_KEY:-admin.key}", "cashier.key");
            assertTrue(Files.exists(dir.resolve(file)), file + " is made by nothing");
        }
    }

    /** A name on several networks may lead to an address that the nodes cannot reach. */
    @Test
    void shouldLetTheNodesAnswer() throws IOException
    {
        for (final String service : Set.of("gateway", "gateway2", "bridge"))
        {
            final Object cluster = Json.asObject(service(service).get("networks")).get("cluster");
            assertEquals(List.of(config(service + ".properties").getProperty("cluster.egress.host")),
                Json.asObject(cluster).get("aliases"), service);
        }
    }

    /** The command line that the image's entry point makes of its arguments, with a Java that only prints it. */
    private String javaOf(final Map<String, String> environment, final List<String> arguments)
        throws IOException, InterruptedException
    {
        final Path bin = Files.createDirectories(dir.resolve("bin"));
        Files.copy(PACKAGE.resolve("src/dist/bin/run"), bin.resolve("run"), REPLACE_EXISTING);
        Files.copy(COMPOSE.resolve("../java.sh").normalize(), bin.resolve("java.sh"), REPLACE_EXISTING);
        final Path classpath = Files.createDirectories(dir.resolve("classpath"));
        for (final String module : List.of("cluster-node", "gateway", "settlement-bridge"))
        {
            Files.writeString(classpath.resolve(module), "lib/" + module + ".jar\n");
        }
        final Path java = Files.writeString(bin.resolve("java"), "#!/bin/sh\necho \"$@\"\n");
        assertTrue(java.toFile().setExecutable(true));
        Files.writeString(dir.resolve("release"), "JAVA_VERSION=\"25.0.1\"\n");
        final List<String> command = new ArrayList<>(List.of("bash", bin.resolve("run").toString()));
        command.addAll(arguments);
        final ProcessBuilder run = new ProcessBuilder(command).redirectErrorStream(true);
        run.environment().remove("LOCKSTEP_NODE_HEAP");
        run.environment().remove("LOCKSTEP_GATEWAY_HEAP");
        run.environment().putAll(environment);
        run.environment().put("JAVA_HOME", dir.toString());
        final Process process = run.start();
        final String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).trim();
        assertEquals(0, process.waitFor(), output);
        return output;
    }

    private static boolean isProgram(final String path, final String home)
    {
        return path.startsWith(home + "/bin/") &&
            Files.exists(PACKAGE.resolve("src/dist").resolve(path.substring(home.length() + 1)));
    }

    private static String pom(final Document pom, final String path) throws XPathExpressionException
    {
        return XPathFactory.newInstance().newXPath().evaluate(path, pom).trim();
    }

    private static List<String> texts(final Object list)
    {
        return ((List<?>)list).stream().map(String::valueOf).toList();
    }

    private static Map<String, Object> service(final String name) throws IOException
    {
        return Json.asObject(Json.asObject(load().get("services")).get(name));
    }

    private static Map<String, Object> load() throws IOException
    {
        return load("docker-compose.yml");
    }

    private static Map<String, Object> load(final String file) throws IOException
    {
        final Yaml yaml = new Yaml(new SafeConstructor(new LoaderOptions()));
        return Json.asObject(yaml.load(Files.readString(COMPOSE.resolve(file))));
    }

    private static Properties config(final String name) throws IOException
    {
        final Properties properties = new Properties();
        try (var reader = Files.newBufferedReader(COMPOSE.resolve("config").resolve(name)))
        {
            properties.load(reader);
        }
        return properties;
    }
}
