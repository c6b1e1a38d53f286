package io.lockstep.aeronpatch;

import io.aeron.AeronVersion;
import io.aeron.archive.ArchiveVersion;
import io.aeron.cluster.ConsensusModuleVersion;
import io.aeron.driver.MediaDriverVersion;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Ties the package to the Aeron version that it was checked against, and to the page that describes it. */
class AeronPatchesTest
{
    private static final String PAGE = "docs/internals/aeron-patches.md";
    private static final Path MODULE = Path.of(System.getProperty("basedir", "")).toAbsolutePath();

    private static String page() throws IOException
    {
        return Files.readString(MODULE.resolveSibling(PAGE));
    }

    /** Reads the version at run time, because javac inlines the constant and may not recompile this class. */
    @ParameterizedTest
    @ValueSource(classes = {
        AeronVersion.class, MediaDriverVersion.class, ArchiveVersion.class, ConsensusModuleVersion.class})
    void shouldRunTheAeronVersionThatThePageWasCheckedAgainst(final Class<?> component) throws Exception
    {
        final Object version = component.getField("VERSION").get(null);

        assertTrue(page().contains("checked against **Aeron " + version + "**"),
            "Aeron is now " + version + ": follow the upgrade steps in " + PAGE);
    }

    @Test
    void shouldHaveARowForEveryClassOfThePackage() throws IOException
    {
        final String firstColumns = page().lines().filter((line) -> line.startsWith("| `"))
            .map((row) -> row.substring(0, row.indexOf('|', 1))).collect(Collectors.joining());

        try (Stream<Path> files = Files.list(MODULE.resolve("src/main/java/io/lockstep/aeronpatch")))
        {
            final List<String> missing = files.map((file) -> file.getFileName().toString().replace(".java", ""))
                .filter((name) -> !"package-info".equals(name) && !firstColumns.contains('`' + name + '`'))
                .sorted().toList();
            assertEquals(List.of(), missing, "classes without a row in " + PAGE);
        }
    }
}
