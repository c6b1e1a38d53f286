package io.lockstep.deploy.instance;

import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.restore.DurableFiles;
import io.lockstep.util.UncheckedIo;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** Names the installed scylla program that an instance starts in place of Cassandra. */
public final class ScyllaLink
{
    public static final String VARIABLE = "LOCKSTEP_SCYLLA";

    static final String FILE = "scylla-program";

    private final Instance instance;
    private final Path file;

    public ScyllaLink(final Instance instance)
    {
        this.instance = instance;
        file = instance.dir().resolve(FILE);
    }

    /** Empty if the instance runs Cassandra. */
    public Optional<Path> program()
    {
        return Optional.of(file).filter(Files::exists)
            .map((link) -> Path.of(UncheckedIo.get(() -> Files.readString(link))));
    }

    /** Takes the program from the environment. Without one, an instance keeps the store that has written its data. */
    public void update(final Map<String, String> environment)
    {
        final String given = environment.getOrDefault(VARIABLE, "");
        final boolean hasData = Files.exists(instance.data(Instance.CASSANDRA));
        if (given.isEmpty())
        {
            if (!instance.exists())
            {
                DirectoryTree.delete(file);
            }
            return;
        }
        final Path program = Path.of(given).toAbsolutePath();
        if (!Files.isRegularFile(program) || !Files.isExecutable(program))
        {
            throw new CommandFailure(VARIABLE + ": must be the path of the scylla program, not " + given);
        }
        if (hasData && program().isEmpty())
        {
            throw new CommandFailure(VARIABLE + ": " + instance.dir() + " has Cassandra's data; unset the variable, " +
                "or use another --dir");
        }
        UncheckedIo.run(() -> Files.createDirectories(instance.dir()));
        DurableFiles.write(file, program.toString());
    }
}
