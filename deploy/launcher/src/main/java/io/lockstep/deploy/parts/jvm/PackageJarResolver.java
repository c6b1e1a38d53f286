package io.lockstep.deploy.parts.jvm;

import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.util.UncheckedIo;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Resolves class paths in an unpacked package. {@code classpath/} has one file per module, named after the module's
 * directory, that lists one jar per line relative to the package root. Immutable.
 */
public final class PackageJarResolver implements ClassPathResolver
{
    private static final String CLASSPATHS = "classpath";

    private final Path root;

    public PackageJarResolver(final Path root)
    {
        this.root = root;
    }

    /** A package is recognised by the launcher's class path file. */
    public static boolean isAt(final Path folder)
    {
        return Files.exists(folder.resolve(CLASSPATHS).resolve("launcher"));
    }

    @Override
    public List<Path> ofServer(final String module)
    {
        return ofProcess(module);
    }

    @Override
    public List<Path> ofProcess(final String module)
    {
        final Path file = root.resolve(CLASSPATHS).resolve(Path.of(module).getFileName());
        if (!Files.exists(file))
        {
            throw new CommandFailure(module + " is not in " + root + ". The tar.gz has every module except " +
                "exchange-core, so bench core needs a source checkout. The package lockstep-server has no " +
                "benchmarks, fault tests or market simulator");
        }
        return UncheckedIo.get(() ->
        {
            final List<Path> jars = Files.readAllLines(file).stream().map(root::resolve).toList();
            for (final Path jar : jars)
            {
                if (!Files.exists(jar))
                {
                    throw new CommandFailure(jar + " is missing, but " + module + " needs it; unpack the package " +
                        "again");
                }
            }
            return jars;
        });
    }
}
