package io.lockstep.deploy.pack;

import io.lockstep.deploy.pack.Library.Licence;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.cyclonedx.model.LicenseChoice;
import org.cyclonedx.model.LicenseItem;
import org.cyclonedx.util.LicenseResolver;

/** Writes the licence of every third-party jar with its text, and extracts the notices in the jars. Stateless. */
final class LicenceWriter
{
    private static final Pattern OWN_TEXT =
        Pattern.compile("(.*/)?[^/]*(licen[cs]e|notice|copying|copyright)[^/]*", Pattern.CASE_INSENSITIVE);
    private static final Pattern NO_TEXT = Pattern.compile(".*\\.(class|java|xml|json)", Pattern.CASE_INSENSITIVE);

    private static final String WITH_EXCEPTION = "GPL-2.0-with-classpath-exception";
    /** Maps licence names unknown to the CycloneDX library to SPDX ids. The first match wins. */
    private static final Map<Pattern, String> OTHER_NAMES = new LinkedHashMap<>();

    static
    {
        OTHER_NAMES.put(Pattern.compile("(?i).*classpath exception.*"), WITH_EXCEPTION);
        OTHER_NAMES.put(Pattern.compile("(?i).*lesser general public license.*"), "LGPL-2.1-only");
        OTHER_NAMES.put(Pattern.compile("(?i).*general public license.*"), "GPL-2.0-only");
        OTHER_NAMES.put(Pattern.compile("(?i)bsd.*|go license"), "BSD-3-Clause");
    }

    private LicenceWriter()
    {
    }

    static void write(final Collection<Library> libraries, final Path folder) throws IOException
    {
        Files.createDirectories(folder);
        final List<String> table = new ArrayList<>(List.of(
            "Third-party jars, with the licence that each pom declares. The licence texts are in texts/. Licence and",
            "copyright notices found inside a jar are in the directory named after it.", ""));
        final Set<String> ids = new TreeSet<>();
        for (final Library library : libraries)
        {
            if (!library.isOurs())
            {
                final Set<String> names = new LinkedHashSet<>();
                for (final Licence licence : library.licences())
                {
                    final String id = idOf(licence);
                    names.add(id.isEmpty() ? licence.name() + " " + licence.url() : id);
                    if (!id.isEmpty())
                    {
                        ids.addAll(WITH_EXCEPTION.equals(id) ?
                            List.of("GPL-2.0-only", "Classpath-exception-2.0") : List.of(id));
                    }
                }
                final int texts = extract(library, folder);
                table.add(library.name() + ": " + (names.isEmpty() ? "see its folder" : String.join(" or ", names)));
                if (names.isEmpty() && 0 == texts)
                {
                    throw new IOException(library.name() + " has no licence, neither in its pom nor in itself");
                }
            }
        }
        Files.write(folder.resolve("THIRD-PARTY.txt"), table);
        Files.createDirectories(folder.resolve("texts"));
        for (final String id : ids)
        {
            try (InputStream text = LicenseResolver.class.getResourceAsStream("/licenses/" + id + ".txt"))
            {
                if (null == text)
                {
                    throw new IOException("no text is available for the licence " + id);
                }
                Files.copy(text, folder.resolve("texts").resolve(id + ".txt"));
            }
        }
    }

    /** The SPDX id of a licence, such as Apache-2.0; empty if it has none. */
    static String idOf(final Licence licence)
    {
        for (final String text : List.of(licence.name(), licence.url()))
        {
            final LicenseChoice choice = text.isEmpty() ? null : LicenseResolver.resolve(text, false);
            if (null == choice || null == choice.getItems() || choice.getItems().isEmpty())
            {
                continue;
            }
            final LicenseItem item = choice.getItems().getFirst();
            if (null != item.getLicense() && null != item.getLicense().getId())
            {
                return item.getLicense().getId();
            }
            if (null != item.getExpression())
            {
                return item.getExpression().getValue();
            }
        }
        return OTHER_NAMES.entrySet().stream()
            .filter((known) -> known.getKey().matcher(licence.name()).matches())
            .map(Map.Entry::getValue).findFirst().orElse("");
    }

    private static int extract(final Library library, final Path folder) throws IOException
    {
        int count = 0;
        try (ZipFile jar = new ZipFile(library.jar().toFile()))
        {
            for (final ZipEntry entry : jar.stream().filter(LicenceWriter::isOwnText).toList())
            {
                final Path file = folder.resolve(library.jar().getFileName().toString().replaceAll("\\.jar$", ""))
                    .resolve(entry.getName().replace('/', '_'));
                Files.createDirectories(file.getParent());
                try (InputStream text = jar.getInputStream(entry))
                {
                    Files.copy(text, file);
                    count++;
                }
            }
        }
        return count;
    }

    private static boolean isOwnText(final ZipEntry entry)
    {
        return !entry.isDirectory() && OWN_TEXT.matcher(entry.getName()).matches() &&
            !NO_TEXT.matcher(entry.getName()).matches();
    }
}
