package io.lockstep.deploy;

import io.lockstep.deploy.parts.SourceTree;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Every test that the guarantees page cites must exist. */
class GuaranteesPageTest
{
    private static final Pattern TEST = Pattern.compile("`(\\w+Test)\\.(should\\w+)`");

    @Test
    void shouldNameTestsThatExist() throws IOException
    {
        final Path root = SourceTree.find().defaultInstanceDir().resolve("../../..").normalize();
        final List<Path> sources = new ArrayList<>();
        for (final String module : List.of("cluster-node", "client-gateway/client", "client-gateway/gateway",
            "settlement-bridge", "deploy/system-tests"))
        {
            try (Stream<Path> files = Files.walk(root.resolve(module).resolve("src/test/java")))
            {
                files.forEach(sources::add);
            }
        }
        final List<String> missing = new ArrayList<>();
        int count = 0;
        final Matcher named = TEST.matcher(Files.readString(root.resolve("docs/concepts/guarantees.md")));
        for (; named.find(); count++)
        {
            final Path source =
                sources.stream().filter((file) -> file.endsWith(named.group(1) + ".java")).findAny().orElse(null);
            if (null == source || !Files.readString(source).contains("void " + named.group(2) + '('))
            {
                missing.add(named.group());
            }
        }

        assertTrue(count > 20, "tests named: " + count);
        assertEquals(List.of(), missing);
    }
}
