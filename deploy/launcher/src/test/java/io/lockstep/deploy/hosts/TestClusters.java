package io.lockstep.deploy.hosts;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.GZIPOutputStream;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

/** Descriptions for tests. No test sends anything to their addresses. */
public final class TestClusters
{
    private TestClusters()
    {
    }

    /** Every role, each on a host of its own. */
    static DescriptionBuilder full()
    {
        return new DescriptionBuilder()
            .hosts(Role.NODE, List.of("n0=192.0.2.10", "n1=192.0.2.11", "n2=192.0.2.12"))
            .hosts(Role.GATEWAY, List.of("g1=192.0.2.20", "g2=192.0.2.21"))
            .hosts(Role.BRIDGE, List.of("b=192.0.2.30"))
            .hosts(Role.FEED, List.of("f=192.0.2.40"))
            .hosts(Role.STANDBY, List.of("s=192.0.2.50"))
            .admit(Audience.OPERATOR, List.of("198.51.100.1", "192.0.2.0/28"))
            .admit(Audience.SBE_CLIENT, List.of("198.51.100.2/32"))
            .admit(Audience.MONITOR, List.of("198.51.100.3"))
            .admit(Audience.CLIENT, List.of("203.0.113.0/24"))
            .stores("kafka:9092", "scylla:9042", 3);
    }

    /** Writes an archive with the members of a Debian package. */
    public static Path deb(final Path dir) throws IOException
    {
        final StringBuilder archive = new StringBuilder("!<arch>\n");
        for (final String member : List.of("debian-binary", "control.tar.gz", "data.tar.gz"))
        {
            // An odd size is padded.
            archive.append(String.format("%-48s%-10s`\n2.0\n", member, "3"));
        }
        return Files.writeString(dir.resolve("lockstep.deb"), archive);
    }

    /** Writes an archive that also states a version, as a package's control file does. */
    static Path deb(final Path dir, final String version) throws IOException
    {
        final ByteArrayOutputStream control = new ByteArrayOutputStream();
        try (OutputStream gzip = new GZIPOutputStream(control))
        {
            gzip.write(("Package: lockstep\nVersion: " + version + "\n").getBytes(ISO_8859_1));
        }
        final String header = "%-48s%-10s`\n";
        return Files.writeString(dir.resolve("lockstep_" + version + ".deb"), Files.readString(deb(dir)).replace(
            header.formatted("control.tar.gz", 3) + "2.0\n", header.formatted("control.tar.gz", control.size()) +
            control.toString(ISO_8859_1) + "\n".repeat(control.size() % 2)), ISO_8859_1);
    }

    /**
     * A poll of a cluster at feature level 8.
     *
     * @param down names the hosts whose processes are not ready, separated by spaces.
     */
    static ClusterHealth health(final ClusterDescription cluster, final String leader, final String down)
    {
        final List<ClusterHealth.Fault> faults = ClusterProcess.of(cluster).stream()
            .filter((process) -> List.of(down.split(" ")).contains(process.host()))
            .map((process) -> new ClusterHealth.Fault(process.host(), process.role(), "down", false)).toList();
        final boolean hasAnswer = faults.stream().filter(ClusterHealth.Fault::isNode).count() < 3;
        return new ClusterHealth(faults, leader, hasAnswer ? 8 : ClusterHealth.UNKNOWN, hasAnswer, true);
    }

    static ClusterDirectory directory(final Path dir)
    {
        return new ClusterDirectory(dir, (line) -> {});
    }

    static Bundle bundle(final Path dir, final DescriptionBuilder options, final String host)
    {
        directory(dir).init(options);
        return Bundle.read(directory(dir).bundle(host));
    }
}
