package io.lockstep.benchmarks.compare;

import io.lockstep.benchmarks.replay.StreamFiles;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The benchmark's command streams. The user supplies one stream, {@link #GIVEN}. The others are generated
 * deterministically with exchange-core on first use. Single-threaded.
 */
final class WorkloadRepository implements AutoCloseable
{
    /** exchange-core's own benchmark stream, which the user supplies. */
    static final String GIVEN = "single-1m";

    private final Map<String, List<String>> arguments = new LinkedHashMap<>();
    private final EngineCommandFactory java;
    private final Path folder;
    private final Path given;
    private StreamFiles givenFiles;

    /**
     * @param folder cache of generated streams.
     * @param given file, folder or archive with the supplied stream; null for none.
     */
    WorkloadRepository(final EngineCommandFactory java, final Path folder, final Path given)
    {
        this.java = java;
        this.folder = folder;
        this.given = given;
        put("pairs-100", "symbols=100", "depth=100000");
        put("deep-1m", "depth=1000000", "spread=50000");
        put("trade-heavy", "depth=10000", "mix=trade_heavy");
        for (final String depth : List.of("1000", "10000", "100000", "1000000"))
        {
            put("depth-" + depth, "depth=" + depth, "spread=10000", "commands=300000");
        }
        for (final String spread : List.of("100", "1000", "10000", "100000", "1000000", "10000000"))
        {
            put("distance-" + spread, "depth=100000", "spread=" + spread, "commands=300000");
        }
        for (final String symbols : List.of("1", "10", "100", "1000"))
        {
            put("instruments-" + symbols, "depth=100000", "symbols=" + symbols, "commands=300000");
        }
        put("sweep-100000", "depth=100000", "mix=sweep");
    }

    private void put(final String name, final String... options)
    {
        arguments.put(name, List.of(options));
    }

    List<String> names(final String prefix)
    {
        return arguments.keySet().stream().filter((name) -> name.startsWith(prefix)).toList();
    }

    boolean has(final String name)
    {
        return GIVEN.equals(name) ? null != given : arguments.containsKey(name);
    }

    /** Returns a stream's file, generating it if needed. */
    Path file(final String name) throws IOException
    {
        if (GIVEN.equals(name))
        {
            givenFiles = null == givenFiles ? new StreamFiles(given) : givenFiles;
            return givenFiles.streams().get(0);
        }
        // The folder name hashes the generator's arguments, so a stale stream is never reused.
        final Path made = folder.resolve(name + "-" + Integer.toHexString(arguments.get(name).hashCode()));
        if (!Files.exists(made))
        {
            Files.createDirectories(folder);
            final Path making = folder.resolve(name + ".making");
            final List<String> command = new ArrayList<>(List.of("make", making.toString()));
            command.addAll(arguments.get(name));
            ProcessRunner.run(java.exchangeCore("3g", command));
            Files.move(making, made);
        }
        return made.resolve("commands.bin");
    }

    @Override
    public void close()
    {
        if (null != givenFiles)
        {
            givenFiles.close();
        }
    }
}
