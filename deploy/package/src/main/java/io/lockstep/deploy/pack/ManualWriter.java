package io.lockstep.deploy.pack;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Copies the manual, {@code docs/}, into the package. The package has no sources, so a link that leaves the manual
 * becomes plain text with the path of its target. Stateless.
 */
final class ManualWriter
{
    private static final String DOCS = "docs";
    /** Groups: text and path. The colon excludes URLs, and a link within the page has no path. */
    private static final Pattern RELATIVE_LINK = Pattern.compile("\\[([^\\[\\]]*)]\\(([^()\\s:#]+)(?:#[^()\\s]*)?\\)");

    private ManualWriter()
    {
    }

    static void write(final Path sourceRoot, final Path packageRoot) throws IOException
    {
        final Path root = sourceRoot.toAbsolutePath().normalize();
        try (Stream<Path> files = Files.walk(root.resolve(DOCS)))
        {
            for (final Path file : files.filter(Files::isRegularFile).toList())
            {
                final Path copy = packageRoot.resolve(root.relativize(file));
                Files.createDirectories(copy.getParent());
                if (file.toString().endsWith(".md"))
                {
                    Files.writeString(copy, RELATIVE_LINK.matcher(Files.readString(file))
                        .replaceAll((link) -> Matcher.quoteReplacement(packaged(link, file, root))));
                }
                else
                {
                    Files.copy(file, copy);
                }
            }
        }
    }

    private static String packaged(final MatchResult link, final Path page, final Path root)
    {
        final Path target = root.relativize(page.resolveSibling(link.group(2)).normalize());
        return target.startsWith(DOCS) ? link.group() : link.group(1) + " (`" + target + "` in the sources)";
    }
}
