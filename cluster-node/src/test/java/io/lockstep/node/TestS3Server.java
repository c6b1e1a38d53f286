package io.lockstep.node;

import io.lockstep.testing.Await;
import io.lockstep.util.UncheckedIo;
import org.junit.jupiter.api.Assumptions;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A SeaweedFS with the bucket {@code backups}. It and rclone run in a network namespace that has only loopback. */
final class TestS3Server implements AutoCloseable
{
    static final String SECRET = "secret-of-the-test";

    private static final String ENDPOINT = "http://127.0.0.1:8333";

    private final Process server;
    private final Path rclone;
    private final Path calls;

    TestS3Server(final Path dir) throws IOException
    {
        Assumptions.assumeTrue(isInstalled("weed") && isInstalled("rclone"), "needs seaweedfs and rclone");
        Files.createDirectories(dir);
        Files.writeString(dir.resolve("s3.json"), ("{'identities':[{'name':'test','actions':['Admin','Read','Write'," +
            "'List'],'credentials':[{'accessKey':'test','secretKey':'" + SECRET + "'}]}]}").replace('\'', '"'));
        server = new ProcessBuilder("unshare", "-rn", "sh", "-ec", "ip link set lo up; touch isolated; exec weed " +
            "server -dir=. -ip=127.0.0.1 -master.telemetry=false -master.volumeSizeLimitMB=256 -volume.max=30 -s3 " +
            "-s3.config=s3.json -s3.port.iceberg=0 -s3.localSocket=s3.sock -filer.localSocket=filer.sock")
            .directory(dir.toFile()).redirectErrorStream(true).redirectOutput(dir.resolve("log").toFile()).start();
        calls = dir.resolve("calls");
        rclone = Files.writeString(dir.resolve("rclone"), "#!/bin/sh\necho \"$*\" >> " + calls +
            "\nexec nsenter -t " + server.pid() + " -U -n --preserve-credentials rclone \"$@\"\n");
        rclone.toFile().setExecutable(true);
        try
        {
            Await.until("the namespace", () -> Files.exists(dir.resolve("isolated")));
            Await.until("the bucket", () -> 0 == start("mkdir", ":s3:backups").onExit().join().exitValue());
        }
        catch (final RuntimeException | AssertionError ex)
        {
            close();
            throw ex;
        }
    }

    private static boolean isInstalled(final String program)
    {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator))
            .anyMatch((dir) -> Files.isExecutable(Path.of(dir, program)));
    }

    Map<String, String> environment(final String secret)
    {
        return Map.of("PATH", System.getenv("PATH"), "LOCKSTEP_RCLONE", rclone.toString(), "LOCKSTEP_S3_ENDPOINT",
            ENDPOINT, "LOCKSTEP_S3_ACCESS_KEY_ID", "test", "LOCKSTEP_S3_SECRET_ACCESS_KEY", secret);
    }

    /** The command lines of rclone since the last call. */
    List<String> takeCalls() throws IOException
    {
        final List<String> lines = Files.readAllLines(calls);
        Files.writeString(calls, "");
        return lines;
    }

    /** Runs rclone, and returns its output. */
    List<String> run(final String... arguments) throws IOException
    {
        final Process process = start(arguments);
        final String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.onExit().join().exitValue(), output);
        return output.lines().toList();
    }

    private Process start(final String... arguments)
    {
        final List<String> command = new ArrayList<>(List.of(rclone.toString(), "--config=/dev/null", "-q"));
        command.addAll(List.of(arguments));
        final ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().keySet().retainAll(List.of("PATH"));
        builder.environment().putAll(Map.of("RCLONE_S3_PROVIDER", "Other", "RCLONE_S3_ENDPOINT", ENDPOINT,
            "RCLONE_S3_ACCESS_KEY_ID", "test", "RCLONE_S3_SECRET_ACCESS_KEY", SECRET));
        return UncheckedIo.get(builder::start);
    }

    @Override
    public void close()
    {
        server.destroyForcibly().onExit().join();
    }
}
