package io.lockstep.settings;

import io.lockstep.settings.testing.ConfigurationPage;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

class EnvironmentVariablesTest
{
    private static final Pattern VARIABLE = Pattern.compile("\\bLOCKSTEP_[A-Z_]*[A-Z]\\b");
    private static final Set<String> ELSEWHERE = Set.of("target", "test", "settings");

    @Test
    void shouldAllBeOnThePageOfAllKeys() throws IOException
    {
        final Path page = ConfigurationPage.find();
        final Path deploy = page.resolve("../../../deploy").normalize();
        final Set<String> read = new TreeSet<>();
        try (Stream<Path> paths = Files.walk(deploy))
        {
            for (final Path file : paths.filter((path) -> isSource(deploy, path)).toList())
            {
                addVariables(file, read);
            }
        }
        final Set<String> described = new TreeSet<>();
        addVariables(page, described);
        assertEquals(read, described, () -> "what deploy/ reads, and the tables that people write in " + page);
    }

    private static boolean isSource(final Path deploy, final Path file)
    {
        for (final Path part : deploy.relativize(file))
        {
            if (ELSEWHERE.contains(part.toString()))
            {
                return false;
            }
        }
        return Files.isRegularFile(file) && !file.toString().endsWith(".md");
    }

    private static void addVariables(final Path file, final Set<String> variables) throws IOException
    {
        final Matcher matcher = VARIABLE.matcher(Files.readString(file, StandardCharsets.ISO_8859_1));
        while (matcher.find())
        {
            variables.add(matcher.group());
        }
    }
}
