package io.lockstep.deploy.soak;

import io.lockstep.deploy.instance.EventArchiveLink;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.net.StatusServer;
import io.lockstep.util.UncheckedIo;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Serves the disk space of the folders that no process of the exchange measures, as a Prometheus metric. */
final class FolderExporter implements AutoCloseable
{
    private static final long KIB = 1024;

    private final Map<String, Path> bounded = new TreeMap<>();
    /** These hold the history. Their retention is at least an hour, so they grow while a run is being judged. */
    private final Map<String, Path> growing = new TreeMap<>();
    private final StatusServer server;

    FolderExporter(final Instance instance)
    {
        Stream.of(UpkeepRunner.BACKUPS, UpkeepRunner.CHECKPOINTS)
            .forEach((name) -> bounded.put(name, instance.dir().resolve(name)));
        Instance.STORES.forEach((name) -> growing.put(name, instance.data(name)));
        growing.put("event archive", new EventArchiveLink(instance).folder());
        server = UncheckedIo.get(() -> new StatusServer("127.0.0.1", 0, StatusServer.TEXT, () -> null))
            .page("/metrics", StatusServer.TEXT, () -> samples(bounded, true) + samples(growing, false)).start();
    }

    /** The line that adds this exporter to the scrape configuration. */
    String job()
    {
        return "- {job_name: soak, scrape_interval: 20s, static_configs: [{targets: ['127.0.0.1:" + server.port() +
            "']}]}\n";
    }

    private static String samples(final Map<String, Path> folders, final boolean isBounded)
    {
        final StringBuilder text = new StringBuilder();
        folders.forEach((name, folder) -> text.append("soak_folder_bytes{folder=\"" + name + "\",bounded=\"" +
            isBounded + "\"} " + UncheckedIo.get(() -> usedBytes(folder)) + "\n"));
        return text.toString();
    }

    /**
     * Uses du, which counts a hard-linked file once and ignores the holes of sparse files. Its errors about files that
     * vanish are discarded.
     */
    private static long usedBytes(final Path folder) throws IOException
    {
        if (null == folder || !Files.isDirectory(folder))
        {
            return 0;
        }
        final Process du =
            new ProcessBuilder("du", "-sk", folder.toString()).redirectError(ProcessBuilder.Redirect.DISCARD).start();
        return KIB * Long.parseLong(new String(du.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
            .split("\\s")[0]);
    }

    @Override
    public void close()
    {
        server.close();
    }
}
