package io.lockstep.deploy.parts.jvm;

import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.util.UncheckedIo;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Resolves class paths in a built checkout: our jars from the target directories, libraries from the local Maven
 * repository. Immutable.
 */
public final class CheckoutJarResolver implements ClassPathResolver
{
    private static final String GROUP = "/io/lockstep/";

    private final Path root;

    public CheckoutJarResolver(final Path root)
    {
        this.root = root;
    }

    @Override
    public List<Path> ofServer(final String module)
    {
        return readClasspath(module);
    }

    @Override
    public List<Path> ofProcess(final String module)
    {
        final Set<Path> jars = new LinkedHashSet<>();
        jars.add(ownJar(module).orElseThrow(() -> notBuilt(module)));
        for (final Path jar : readClasspath(module))
        {
            // If a module was built alone, its class path names the other Lockstep modules' jars in the local Maven
            // repository. Those may be stale, so prefer the jars in the checkout.
            jars.add(jar.toString().contains(GROUP) ? sibling(jar) : jar);
        }
        return List.copyOf(jars);
    }

    private Path sibling(final Path jar)
    {
        final String artifactId = jar.getParent().getParent().getFileName().toString();
        return moduleNamed(artifactId).flatMap(this::ownJar).orElse(jar);
    }

    /** An artifact id equals the name of its module directory, which is at most two levels below the root. */
    private Optional<String> moduleNamed(final String artifactId)
    {
        return Stream.concat(Stream.of(root), UncheckedIo.list(root).stream())
            .map((folder) -> folder.resolve(artifactId))
            .filter((module) -> Files.exists(module.resolve("pom.xml")))
            .map((module) -> root.relativize(module).toString())
            .findFirst();
    }

    private Optional<Path> ownJar(final String module)
    {
        final Path target = root.resolve(module).resolve("target");
        final String mainJar = Pattern.quote(Path.of(module).getFileName() + "-") +
            "[0-9].*(?<!-tests|-sources|-javadoc)\\.jar";
        return !Files.isDirectory(target) ? Optional.empty() : UncheckedIo.list(target).stream()
            .filter((jar) -> jar.getFileName().toString().matches(mainJar))
            .max(Comparator.comparing(CheckoutJarResolver::lastModified));
    }

    private static FileTime lastModified(final Path jar)
    {
        return UncheckedIo.get(() -> Files.getLastModifiedTime(jar));
    }

    private List<Path> readClasspath(final String module)
    {
        final Path file = root.resolve(module).resolve("target").resolve("classpath.txt");
        if (!Files.exists(file))
        {
            throw notBuilt(module);
        }
        return UncheckedIo.get(() ->
        {
            final List<Path> jars = new ArrayList<>();
            for (final String entry : Files.readString(file).trim().split(File.pathSeparator))
            {
                if (!Files.exists(Path.of(entry)))
                {
                    throw new CommandFailure(entry + " is missing, but " + module + " needs it; rebuild with: mvn " +
                        "package");
                }
                jars.add(Path.of(entry));
            }
            return jars;
        });
    }

    private static CommandFailure notBuilt(final String module)
    {
        return new CommandFailure(module + " is not built; start this program with deploy/lockstep, which builds it");
    }
}
