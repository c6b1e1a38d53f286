package io.lockstep.deploy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds broken relative links in Markdown pages. It knows GitHub's heading anchors and explicit ones. Stateless. */
final class MarkdownLinks
{
    private static final Pattern FENCE = Pattern.compile("^ *(```|~~~).*");
    private static final Pattern CODE = Pattern.compile("`[^`]*`");
    private static final Pattern LINK = Pattern.compile("\\]\\(\\s*<?([^()\\s>]+)|^\\s*\\[[^]]+]:\\s*(\\S+)");
    private static final Pattern OTHER_SITE = Pattern.compile("[a-zA-Z][a-zA-Z0-9+.-]*:.*|//.*");
    private static final Pattern HEADING = Pattern.compile("^#{1,6} +(.*?)(?: +#+)?$");
    private static final Pattern OWN_ANCHOR = Pattern.compile("<a [^>]*(?:id|name)=\"([^\"]+)\"");
    /** GitHub shows the text of a link in a heading, and makes the anchor of it. */
    private static final Pattern LINKED_TEXT = Pattern.compile("\\[([^]]*)]\\([^)]*\\)");
    private static final Set<String> GENERATED = Set.of("target", ".git", "node_modules");

    private MarkdownLinks()
    {
    }

    /** All pages below a folder. It enters no folder of a build, because other tests delete files there meanwhile. */
    static List<Path> pages(final Path root) throws IOException
    {
        final List<Path> pages = new ArrayList<>();
        try (Stream<Path> entries = Files.list(root))
        {
            for (final Path entry : entries.sorted().toList())
            {
                if (entry.toString().endsWith(".md"))
                {
                    pages.add(entry);
                }
                else if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS) &&
                    !GENERATED.contains(entry.getFileName().toString()))
                {
                    pages.addAll(pages(entry));
                }
            }
        }
        return pages;
    }

    /** Links to files or anchors that are not there, one line each: page, line number, link. */
    static List<String> broken(final List<Path> pages) throws IOException
    {
        final List<String> broken = new ArrayList<>();
        for (final Path page : pages)
        {
            final List<String> lines = prose(page);
            for (int i = 0; i < lines.size(); i++)
            {
                final Matcher link = LINK.matcher(CODE.matcher(lines.get(i)).replaceAll(""));
                while (link.find())
                {
                    final String target = null == link.group(1) ? link.group(2) : link.group(1);
                    if (!OTHER_SITE.matcher(target).matches() && !leadsSomewhere(page, target))
                    {
                        broken.add(page + ":" + (i + 1) + ": " + target);
                    }
                }
            }
        }
        return broken;
    }

    private static boolean leadsSomewhere(final Path page, final String target) throws IOException
    {
        final int hash = target.indexOf('#');
        final String path = hash < 0 ? target : target.substring(0, hash);
        final Path file = path.isEmpty() ? page : page.resolveSibling(path).normalize();
        return Files.exists(file) && (hash < 0 || anchors(file).contains(target.substring(hash + 1)));
    }

    private static Set<String> anchors(final Path page) throws IOException
    {
        final Set<String> anchors = new HashSet<>();
        final Map<String, Integer> counts = new HashMap<>();
        for (final String line : prose(page))
        {
            final Matcher heading = HEADING.matcher(line);
            if (heading.matches())
            {
                final String anchor = anchor(heading.group(1));
                final int count = counts.merge(anchor, 1, Integer::sum);
                anchors.add(1 == count ? anchor : anchor + "-" + (count - 1));
            }
            OWN_ANCHOR.matcher(line).results().forEach((own) -> anchors.add(own.group(1)));
        }
        return anchors;
    }

    private static String anchor(final String heading)
    {
        return LINKED_TEXT.matcher(heading).replaceAll("$1").toLowerCase(Locale.ROOT)
            .replaceAll("[^\\p{L}\\p{M}\\p{N}_ -]", "")
            .replace(' ', '-');
    }

    /** The lines of a page, those of code blocks left empty. */
    private static List<String> prose(final Path page) throws IOException
    {
        final List<String> lines = new ArrayList<>();
        boolean isCode = false;
        for (final String line : Files.readAllLines(page))
        {
            final boolean isFence = FENCE.matcher(line).matches();
            lines.add(isCode || isFence ? "" : line);
            isCode ^= isFence;
        }
        return lines;
    }
}
