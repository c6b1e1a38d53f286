package io.lockstep.deploy.hosts;

import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.settings.PropertiesParser;
import io.lockstep.settings.SettingsException;
import io.lockstep.util.UncheckedIo;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;

/** The paths of an installed host, and the format of its properties files. Stateless. */
final class HostFiles
{
    static final String ETC = "/etc/lockstep/";
    static final String DATA = "/var/lib/lockstep/";
    static final String IDENTITY = ETC + "host.properties";
    /** The key in {@link #IDENTITY} that lets the first start of a host's node create the cluster. */
    static final String CREATES_CLUSTER = "creates.cluster";
    static final String DESCRIPTION = ETC + ClusterDescription.FILE;
    static final String FIREWALL = ETC + "firewall.nft";
    static final String PRINCIPALS = ETC + "principals.properties";
    static final String ADMIN_KEY = ETC + "admin.key";
    static final String API_KEYS = DATA + "api-keys.properties";
    static final String TUNNEL = "/etc/wireguard/" + WireGuard.INTERFACE + ".conf";

    private HostFiles()
    {
    }

    /** An absolute path of the host, below {@code root}. */
    static Path at(final Path root, final String path)
    {
        return root.resolve(path.replaceFirst("^/+", ""));
    }

    static String read(final Path file, final OpenOption... options)
    {
        try (InputStream in = Files.newInputStream(file, options))
        {
            return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(in.readAllBytes())).toString();
        }
        catch (final AccessDeniedException ex)
        {
            throw new CommandFailure("you may not read " + file + "; run this command with sudo", ex);
        }
        catch (final IOException ex)
        {
            throw new CommandFailure("cannot read " + file + ": " + SettingsException.reason(file, ex), ex);
        }
    }

    /** Empty if the file does not exist. */
    static SortedMap<String, String> properties(final Path file)
    {
        return parse(Files.notExists(file) ? "" : read(file));
    }

    static SortedMap<String, String> parse(final String text)
    {
        final Properties properties = UncheckedIo.properties(text);
        final SortedMap<String, String> values = new TreeMap<>();
        properties.stringPropertyNames().forEach((key) -> values.put(key, properties.getProperty(key).strip()));
        return values;
    }

    /** Equal values give equal text, unlike {@link Properties#store}, which adds the time. */
    static String format(final String comment, final Map<String, String> values)
    {
        final StringBuilder text = new StringBuilder("# " + comment + "\n");
        values.forEach((key, value) -> text.append(key + "=" + PropertiesParser.escape(value) + "\n"));
        return text.toString();
    }
}
