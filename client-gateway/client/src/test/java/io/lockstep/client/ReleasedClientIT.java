package io.lockstep.client;

import io.lockstep.client.sample.FirstTrade;
import io.lockstep.sbe.FeatureLevel;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import io.lockstep.testing.TestTrading;
import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.config.Options;
import japicmp.model.JApiClass;
import japicmp.output.OutputFilter;
import japicmp.output.stdout.StdoutOutputGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Programs written against a released client keep working: they compile and link with the packaged client, and the
 * released client works with the current node.
 */
@Timeout(300)
@Tag("system")
class ReleasedClientIT
{
    @TempDir
    private Path folder;

    static List<Path> releasedClients() throws IOException
    {
        try (Stream<Path> files = Files.walk(Path.of("src", "test", "resources", "released")))
        {
            return files.filter((file) -> file.endsWith("client.jar")).toList();
        }
    }

    /** From 0.7.0 on, a release also has its codecs and its runtime here. */
    private static List<Path> jarsBeside(final Path client) throws IOException
    {
        try (Stream<Path> files = Files.list(client.toAbsolutePath().getParent()))
        {
            return files.filter((file) -> file.toString().endsWith(".jar")).toList();
        }
    }

    static List<Path> releasedCodecs() throws IOException
    {
        return releasedClients().stream().map((client) -> client.resolveSibling("sbe-schemas.jar"))
            .filter(Files::exists).toList();
    }

    private static Path jarOf(final Class<?> type) throws URISyntaxException
    {
        return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    }

    private static List<String> libraries() throws URISyntaxException
    {
        final String client = jarOf(ExchangeClient.class).toString();
        return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
            .filter((entry) -> entry.endsWith(".jar") && !entry.equals(client)).toList();
    }

    @ParameterizedTest
    @MethodSource("releasedClients")
    void shouldKeepEveryPublicClassAndMethod(final Path released) throws URISyntaxException
    {
        assertCompatible(released, jarOf(ExchangeClient.class));
    }

    @ParameterizedTest
    @MethodSource("releasedCodecs")
    void shouldKeepEveryCodec(final Path released) throws URISyntaxException
    {
        assertCompatible(released, jarOf(FeatureLevel.class));
    }

    private static void assertCompatible(final Path released, final Path today) throws URISyntaxException
    {
        final JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
        options.getClassPathEntries().addAll(libraries());
        final List<JApiClass> classes = new JarArchiveComparator(options).compare(
            new JApiCmpArchive(released.toFile(), "released"),
            new JApiCmpArchive(today.toFile(), "today"));
        assertTrue(classes.size() > 15, "classes compared: " + classes.size());

        final String breaks = classes.stream()
            .filter((type) -> !type.isBinaryCompatible() || !type.isSourceCompatible())
            .map(ReleasedClientIT::describe)
            .collect(Collectors.joining("\n"));
        assertEquals("", breaks);
    }

    private static String describe(final JApiClass type)
    {
        final Options options = Options.newDefault();
        options.setOutputOnlyModifications(true);
        final List<JApiClass> one = new ArrayList<>(List.of(type));
        new OutputFilter(options).filter(one);
        return new StdoutOutputGenerator(options, one).generate();
    }

    @ParameterizedTest
    @MethodSource("releasedClients")
    void shouldTakeOrdersFromAReleasedClient(final Path released) throws Exception
    {
        try (TestCluster cluster = TestCluster.launch(1))
        {
            final TestTrading trading = new TestTrading(cluster.connect(TestPrincipals.GATEWAY));
            trading.setUp();
            trading.deposit(1001, TestTrading.USDT, 100_000 * TestTrading.ONE, "for-buyer");
            final List<String> command = List.of(
                Program.java(), "--add-opens", "java.base/jdk.internal.misc=ALL-UNNAMED",
                "-cp", Stream.concat(jarsBeside(released).stream().map(Path::toString), libraries().stream())
                .collect(Collectors.joining(File.pathSeparator)),
                FirstTrade.class.getName(), "--ingress", cluster.ingressEndpoints(),
                "--key-file", cluster.keyFile(TestPrincipals.TRADER_1001).toString(),
                "--price", "5000000", "--move-to", "5000100", "--quantity", "10000");
            try (Program program = new Program(folder, folder.resolve("out"), command))
            {
                assertEquals(0, program.awaitExit(), program::output);
                assertTrue(program.output().contains("orderStatus=CANCELED"), program::output);
            }
        }
    }
}
