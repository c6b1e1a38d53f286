package io.lockstep.deploy.pack;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Checks the layout of docs/concepts/architecture.md with jdeps. It lies here because this module is built last. */
class DependencyDirectionTest
{
    private static final Path ROOT = Path.of("..", "..");
    /** The other top-level folders that a folder's main code may use. */
    private static final Map<String, Set<String>> ALLOWED = Map.of(
        "sbe-schemas", Set.of(),
        "cluster-node", Set.of("sbe-schemas"),
        "client-gateway", Set.of("sbe-schemas"),
        "settlement-bridge", Set.of("sbe-schemas", "client-gateway"),
        "benchmarks", Set.of("sbe-schemas", "cluster-node", "client-gateway", "settlement-bridge"),
        "deploy", Set.of("sbe-schemas", "cluster-node", "client-gateway", "settlement-bridge", "benchmarks"));
    private static final Pattern JAR_LINE = Pattern.compile("(\\S+\\.jar) -> .*");
    private static final Pattern PACKAGE_LINE = Pattern.compile(" +(\\S+) +-> (io\\.lockstep\\S*) +(\\S+\\.jar)");

    private static final Map<String, Set<String>> FOLDER_EDGES = new TreeMap<>();
    private static final Map<String, Set<String>> PACKAGE_EDGES = new TreeMap<>();

    @BeforeAll
    static void readJars() throws IOException
    {
        final Map<String, String> folderOfJar = new HashMap<>();
        final List<String> arguments = new ArrayList<>(List.of("-verbose:package"));
        for (final String folder : ALLOWED.keySet())
        {
            for (final Path jar : jars(ROOT.resolve(folder)))
            {
                folderOfJar.put(jar.getFileName().toString(), folder);
                arguments.add(jar.toString());
            }
        }
        final StringWriter output = new StringWriter();
        final PrintWriter writer = new PrintWriter(output);
        final int exitCode =
            ToolProvider.findFirst("jdeps").orElseThrow().run(writer, writer, arguments.toArray(String[]::new));
        assertEquals(0, exitCode, output::toString);

        String jar = null;
        for (final String line : output.toString().lines().toList())
        {
            final Matcher header = JAR_LINE.matcher(line);
            final Matcher edge = PACKAGE_LINE.matcher(line);
            if (header.matches())
            {
                jar = header.group(1);
            }
            else if (edge.matches())
            {
                addEdge(FOLDER_EDGES, folderOfJar.get(jar), folderOfJar.get(edge.group(3)));
                addEdge(PACKAGE_EDGES, jar + "/" + edge.group(1), edge.group(3) + "/" + edge.group(2));
            }
        }
    }

    @Test
    void shouldUseOnlyLowerFolders()
    {
        assertEquals(ALLOWED.size() - 1, FOLDER_EDGES.size(), "folders with dependencies: " + FOLDER_EDGES);
        FOLDER_EDGES.forEach((folder, used) ->
            assertTrue(ALLOWED.get(folder).containsAll(used), folder + " uses " + used));
    }

    @Test
    void shouldHaveNoCycleBetweenPackages()
    {
        assertTrue(PACKAGE_EDGES.keySet().stream().anyMatch((name) -> name.endsWith("/io.lockstep.core")));
        assertEquals(Set.of(), inCycles(PACKAGE_EDGES));
    }

    @Test
    void shouldFindOnlyTheMembersOfACycle()
    {
        assertEquals(Set.of("b", "c", "d"), inCycles(
            Map.of("a", Set.of("b"), "b", Set.of("c"), "c", Set.of("d", "e"), "d", Set.of("b"))));
    }

    private static List<Path> jars(final Path folder) throws IOException
    {
        final List<Path> jars = new ArrayList<>();
        try (Stream<Path> paths = Files.walk(folder, 2))
        {
            for (final Path target : paths.filter((path) -> path.endsWith("target")).toList())
            {
                if (Files.exists(target.resolveSibling("pom.xml")))
                {
                    try (DirectoryStream<Path> files = Files.newDirectoryStream(target, "*{[0-9],SNAPSHOT}.jar"))
                    {
                        files.forEach(jars::add);
                    }
                }
            }
        }
        return jars;
    }

    private static void addEdge(final Map<String, Set<String>> edges, final String from, final String to)
    {
        if (!from.equals(to))
        {
            edges.computeIfAbsent(from, (key) -> new TreeSet<>()).add(to);
        }
    }

    private static Set<String> inCycles(final Map<String, Set<String>> edges)
    {
        return edges.keySet().stream().filter((node) -> addReachable(edges, node, new TreeSet<>()).contains(node))
            .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Set<String> addReachable(
        final Map<String, Set<String>> edges, final String from, final Set<String> reached)
    {
        for (final String next : edges.getOrDefault(from, Set.of()))
        {
            if (reached.add(next))
            {
                addReachable(edges, next, reached);
            }
        }
        return reached;
    }
}
