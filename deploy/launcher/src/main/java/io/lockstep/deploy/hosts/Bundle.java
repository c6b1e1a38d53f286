package io.lockstep.deploy.hosts;

import io.lockstep.deploy.instance.DirectoryTree;
import io.lockstep.deploy.instance.SecretFile;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.UsageFailure;
import io.lockstep.restore.DurableFiles;
import io.lockstep.settings.SettingsException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * All files of one host. On disk it is a shell script, then the Debian package if there is one, then a ZIP archive of
 * the files. A ZIP archive is read from its end, so the same file serves {@code sh} and {@code cluster join}.
 *
 * @param files by their absolute path on the host.
 */
public record Bundle(SortedMap<String, Content> files)
{
    private static final Pattern PATH = Pattern.compile(
        HostFiles.ETC + "\\w[\\w.-]*|" + Pattern.quote(HostFiles.API_KEYS) + "|" + Pattern.quote(HostFiles.TUNNEL));
    /** Equal files give an equal bundle. */
    private static final LocalDateTime ENTRY_TIME = LocalDateTime.of(2000, 1, 1, 0, 0);

    /** Who may read a file. */
    public enum Access
    {
        /** Not secret. */
        PUBLIC,
        /** The user of the services. */
        SERVICE,
        /** Only root, and so no service. */
        ROOT
    }

    /** One file. */
    public record Content(Access access, String text)
    {
    }

    /** @throws CommandFailure if the file is not a complete bundle. */
    public static Bundle read(final Path file)
    {
        final SortedMap<String, Content> files = new TreeMap<>();
        try (ZipFile zip = new ZipFile(file.toFile()))
        {
            for (final ZipEntry entry : Collections.list(zip.entries()))
            {
                final byte[] bytes = zip.getInputStream(entry).readAllBytes();
                final CRC32 crc = new CRC32();
                crc.update(bytes);
                if (crc.getValue() != entry.getCrc() || !PATH.matcher("/" + entry.getName()).matches())
                {
                    throw new ZipException("bad entry " + entry.getName());
                }
                files.put("/" + entry.getName(),
                    new Content(Access.valueOf(String.valueOf(entry.getComment())), new String(bytes, UTF_8)));
            }
            if (!files.keySet().containsAll(List.of(HostFiles.IDENTITY, HostFiles.DESCRIPTION, HostFiles.FIREWALL)))
            {
                throw new ZipException("it describes no host");
            }
        }
        catch (final ZipException | IllegalArgumentException ex)
        {
            throw new CommandFailure(file + " is not a complete bundle (" + ex.getMessage() +
                "); copy it again from the folder bundles of lockstep cluster init", ex);
        }
        catch (final IOException ex)
        {
            throw new UsageFailure(SettingsException.unreadable(file, ex).getMessage(), ex);
        }
        return new Bundle(files);
    }

    public String host()
    {
        return properties(HostFiles.IDENTITY).get("name");
    }

    public List<Role> roles()
    {
        return rolesOf(properties(HostFiles.IDENTITY));
    }

    /** @param identity the content of host.properties; empty on a host that has not joined. */
    static List<Role> rolesOf(final Map<String, String> identity)
    {
        return Arrays.stream(identity.getOrDefault("roles", "").split(",")).filter((word) -> !word.isEmpty())
            .map((word) -> Role.valueOf(word.toUpperCase(Locale.ROOT))).toList();
    }

    ClusterDescription cluster()
    {
        return new ClusterDescription(properties(HostFiles.DESCRIPTION));
    }

    SortedMap<String, String> properties(final String path)
    {
        return HostFiles.parse(files.get(path).text());
    }

    /** The files in /etc/lockstep that the settings name and that this bundle lacks, by {@code ROLE.KEY}. */
    SortedMap<String, String> filesExpectedOnHost()
    {
        final SortedMap<String, String> expected = new TreeMap<>();
        roles().forEach((role) -> properties(role.settingsFile()).forEach((key, path) ->
        {
            if (key.endsWith(".file") && path.startsWith(HostFiles.ETC) && !files.containsKey(path))
            {
                expected.put(role.word() + "." + key, path);
            }
        }));
        return expected;
    }

    /** @param deb the package to carry, or null. */
    void write(final Path file, final DebianPackage deb)
    {
        final Path unfinished = DurableFiles.unfinished(file);
        DirectoryTree.delete(unfinished);
        SecretFile.create(unfinished, "");
        try (OutputStream out = Files.newOutputStream(unfinished))
        {
            final byte[] zip = zip();
            final boolean hasTunnel = files.containsKey(HostFiles.TUNNEL);
            final String script = BundleScript.text(host(), cluster().address(host()), deb, hasTunnel, zip.length);
            out.write(script.getBytes(UTF_8));
            if (null != deb)
            {
                Files.copy(deb.file(), out);
            }
            out.write(zip);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        DurableFiles.move(unfinished, file);
    }

    private byte[] zip() throws IOException
    {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes))
        {
            for (final Map.Entry<String, Content> content : files.entrySet())
            {
                final ZipEntry entry = new ZipEntry(content.getKey().substring(1));
                entry.setTimeLocal(ENTRY_TIME);
                entry.setComment(content.getValue().access().name());
                zip.putNextEntry(entry);
                zip.write(content.getValue().text().getBytes(UTF_8));
            }
        }
        return bytes.toByteArray();
    }
}
