package io.lockstep.deploy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Every file that states the release has the version of the root pom. */
class VersionTest
{
    private static final Path ROOT = Path.of("../..");

    @Test
    void shouldPrintTheVersionOfThePom() throws IOException
    {
        assertEquals(List.of("lockstep " + version()), List.of(Lockstep.commandLine().getCommandSpec().version()));
    }

    @ParameterizedTest
    @CsvSource({
        "client-gateway/gateway/src/main/resources/io/lockstep/gateway/api/asyncapi.json, '\"version\": \"'",
        "client-gateway/gateway/src/main/resources/io/lockstep/gateway/api/openapi.json, '\"version\": \"'",
        "deploy/compose/README.md, lockstep:",
        "deploy/compose/docker-compose.yml, lockstep:",
        "deploy/compose/feed.yml, lockstep:",
        "deploy/helm/lockstep/Chart.yaml, '(?:version|appVersion): '",
        "deploy/helm/lockstep/README.md, lockstep:",
        "deploy/helm/lockstep/values.yaml, lockstep:",
        "docs/api/java-client.md, <version>"})
    void shouldStateTheVersionOfThePom(final String file, final String prefix) throws IOException
    {
        assertEquals(List.of(version()), versions(file, prefix));
    }

    @Test
    void shouldBeginTheChangelogWithTheVersionOfThePom() throws IOException
    {
        assertEquals(version(), versions("docs/CHANGELOG.md", "\n## ").get(0));
    }

    private static String version() throws IOException
    {
        return versions("pom.xml", "<version>").get(0);
    }

    private static List<String> versions(final String file, final String prefix) throws IOException
    {
        return Pattern.compile(prefix + "(\\d+\\.\\d+\\.\\d+)").matcher(Files.readString(ROOT.resolve(file)))
            .results().map((match) -> match.group(1)).distinct().toList();
    }
}
