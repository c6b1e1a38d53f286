package io.lockstep.deploy.chaos.topology;

import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.restore.DurableFiles;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import static java.nio.charset.StandardCharsets.US_ASCII;

/** Sets the wall clock of local nodes, through libfaketime. Stateless. */
public final class TestClocks
{
    private static final String LIBRARY = "libfaketimeMT.so.1";

    private TestClocks()
    {
    }

    /** The wrapper command that gives a node its own wall clock, which outlasts a restart. This slows the node down. */
    static List<String> starter(final int node)
    {
        if (Files.notExists(file(node)))
        {
            set(node, 0);
        }
        // The node's timeouts use the monotonic clock, which is left unchanged.
        return List.of("env", "LD_PRELOAD=" + library(), "FAKETIME_TIMESTAMP_FILE=" + file(node),
            "FAKETIME_CACHE_DURATION=1", "FAKETIME_DONT_FAKE_MONOTONIC=1", "FAKETIME_FORCE_MONOTONIC_FIX=0");
    }

    private static String library()
    {
        try (var files = Files.find(Path.of("/usr/lib"), 3, (file, ignored) -> file.endsWith(LIBRARY)))
        {
            return files.findFirst()
                .orElseThrow(() -> new CommandFailure("the package faketime lacks " + LIBRARY)).toString();
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    private static Path file(final int node)
    {
        return Path.of("/run").resolve(Instance.node(node) + ".clock");
    }

    /** Takes effect within a second. */
    public static void set(final int node, final int offsetSeconds)
    {
        // Replace the file atomically, so that libfaketime never reads a partial one.
        DurableFiles.writeWithoutFsync(file(node), String.format("%+d\n", offsetSeconds).getBytes(US_ASCII));
    }
}
