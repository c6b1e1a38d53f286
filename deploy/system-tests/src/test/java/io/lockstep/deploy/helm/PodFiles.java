package io.lockstep.deploy.helm;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lockstep.settings.testing.ManualTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * A container's file system, in a directory that stands for its root. The container's command runs there unchanged,
 * with a stub of java that prints its arguments.
 */
final class PodFiles
{
    private static final Pattern PLACE = Pattern.compile("(?<![\\w/.])/(?=(dev|etc|opt|run|tmp|var)/)");
    private static final Path DEPLOY = ManualTable.find(Path.of("deploy/package")).getParent();

    private final Path root;
    private final Map<?, ?> container;

    /**
     * @param root    folder to fill.
     * @param chart   that was rendered.
     * @param process whose pod it is.
     * @param keys    folder with the files of the Secret.
     */
    PodFiles(final Path root, final Chart chart, final String process, final Path keys) throws IOException
    {
        this.root = root;
        this.container = chart.container(process);
        installImage();
        for (final Map<?, ?> mount : Chart.maps(container.get("volumeMounts")))
        {
            final Path folder = Files.createDirectories(path((String)mount.get("mountPath")));
            for (final Map<?, ?> volume : Chart.maps(chart.pod(process).get("volumes")))
            {
                if (mount.get("name").equals(volume.get("name")))
                {
                    fill(folder, volume, chart, keys);
                }
            }
        }
    }

    private void installImage() throws IOException
    {
        final Path home = Files.createDirectories(path("/opt/lockstep/bin")).getParent();
        write(home.resolve("bin/run"), Files.readString(DEPLOY.resolve("package/src/dist/bin/run")), "rwxr-xr-x");
        write(home.resolve("bin/java.sh"), Files.readString(DEPLOY.resolve("java.sh")), "rw-r--r--");
        write(home.resolve("bin/java"), "#!/bin/sh\necho \"$@\"\n", "rwxr-xr-x");
        write(home.resolve("release"), "JAVA_VERSION=\"25.0.1\"\n", "rw-r--r--");
        Files.createDirectories(home.resolve("classpath"));
        for (final String module : List.of("cluster-node", "gateway", "settlement-bridge"))
        {
            write(home.resolve("classpath").resolve(module), "lib/" + module + ".jar\n", "rw-r--r--");
        }
    }

    private void fill(final Path folder, final Map<?, ?> volume, final Chart chart, final Path keys) throws IOException
    {
        final Object settings = Chart.at(volume, "configMap", "name");
        if (null != settings)
        {
            for (final Map.Entry<?, ?> file : ((Map<?, ?>)chart.object("ConfigMap " + settings).get("data")).entrySet())
            {
                write(folder.resolve((String)file.getKey()), (String)file.getValue(), "rw-r--r--");
            }
        }
        if (null != volume.get("projected"))
        {
            assertEquals(0440, Chart.at(volume, "projected", "defaultMode"));
            for (final Map<?, ?> item : Chart.maps(Chart.at(volume, "projected", "sources", "0", "secret", "items")))
            {
                final Path key = keys.resolve((String)item.get("key"));
                if (Files.exists(key) || null == Chart.at(volume, "projected", "sources", "0", "secret", "optional"))
                {
                    write(folder.resolve((String)item.get("path")), Files.readString(key), "r--r-----");
                }
            }
        }
    }

    /** Start the container's command. */
    Process start(final String podName) throws IOException
    {
        final List<String> command =
            ((List<?>)container.get("command")).stream().map((word) -> here((String)word)).toList();
        final ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("HOSTNAME", podName);
        builder.environment().put("JAVA_HOME", path("/opt/lockstep").toString());
        for (final Map<?, ?> variable : Chart.maps(container.get("env")))
        {
            final Object value = variable.get("value");
            builder.environment().put((String)variable.get("name"), null == value ? "10.1.2.3" : (String)value);
        }
        return builder.start();
    }

    /** Where a file of the container is. */
    Path path(final String place)
    {
        return root.resolve(place.substring(1));
    }

    private String here(final String text)
    {
        return PLACE.matcher(text).replaceAll(root + "/");
    }

    private void write(final Path file, final String text, final String permissions) throws IOException
    {
        Files.writeString(file, here(text));
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(permissions));
    }
}
