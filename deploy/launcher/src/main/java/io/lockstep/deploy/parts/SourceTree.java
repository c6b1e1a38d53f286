package io.lockstep.deploy.parts;

import io.lockstep.deploy.parts.jvm.CheckoutJarResolver;
import io.lockstep.deploy.parts.jvm.ClassPathResolver;
import io.lockstep.deploy.parts.jvm.PackageJarResolver;
import io.lockstep.deploy.process.CommandFailure;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The built checkout or unpacked package from which processes are started. Resolves module class paths and the location
 * of the user's files. Immutable.
 */
public final class SourceTree
{
    /** System property with the root of the checkout or package. The {@code lockstep} script sets it. */
    private static final String HOME = "lockstep.home";
    /**
     * System property with the parent directory of instances. The script sets it for a package or a read-only checkout.
     */
    private static final String FILES = "lockstep.files";

    private static final String NODE_MODULE = "cluster-node";

    private final Path root;
    private final ClassPathResolver jars;
    private final ClassPathResolver nodeJars;
    private final Path instances;
    private final Path benchmarks;
    private final Path monitoring;

    public SourceTree(final Path root)
    {
        this(root, root);
    }

    private SourceTree(final Path root, final Path nodeRoot)
    {
        this.root = root;
        jars = resolver(root);
        nodeJars = resolver(nodeRoot);
        monitoring = (PackageJarResolver.isAt(root) ? root : root.resolve("deploy")).resolve("monitoring");
        final String named = System.getProperty(FILES);
        final boolean isOwnFolder = null == named;
        instances = isOwnFolder ? root.resolve("deploy").resolve("target") : Path.of(named);
        benchmarks = isOwnFolder ? root.resolve("benchmarks").resolve("target") : instances;
    }

    private static ClassPathResolver resolver(final Path root)
    {
        return PackageJarResolver.isAt(root) ? new PackageJarResolver(root) : new CheckoutJarResolver(root);
    }

    /** Whether the directory is the root of a checkout or of an unpacked package. */
    public static boolean isAt(final Path dir)
    {
        return PackageJarResolver.isAt(dir) || Files.exists(dir.resolve("deploy").resolve("lockstep"));
    }

    /** This tree, but with the nodes of another one, which is only read. */
    public SourceTree withNodesFrom(final Path otherRoot)
    {
        return new SourceTree(root, otherRoot.toAbsolutePath());
    }

    /**
     * The tree named by the system property {@code lockstep.home}, or else the one containing the working directory.
     */
    public static SourceTree find()
    {
        final String home = System.getProperty(HOME);
        Path candidate = Path.of(null == home ? "" : home).toAbsolutePath().normalize();
        while (null != candidate)
        {
            if (isAt(candidate))
            {
                return new SourceTree(candidate);
            }
            candidate = candidate.getParent();
        }
        throw new CommandFailure("cannot find the source tree; start this program with deploy/lockstep");
    }

    /** The instance directory used without {@code --dir}. */
    public Path defaultInstanceDir()
    {
        return instances.resolve("run");
    }

    /** The directory of alert rules and dashboards. */
    Path monitoring()
    {
        return monitoring;
    }

    /** The directory of benchmark inputs and results. */
    public Path benchFolder()
    {
        return benchmarks.resolve("bench");
    }

    /**
     * The class path of a third-party server that consists of Maven artifacts only.
     *
     * @param module path such as {@code deploy/kafka}.
     * @throws CommandFailure if the module is not built or not packaged, or a jar is missing.
     */
    public List<Path> serverClasspath(final String module)
    {
        return jars.ofServer(module);
    }

    /**
     * The class path of a Lockstep module, its own jar first.
     *
     * @param module path such as {@code cluster-node}.
     * @throws CommandFailure if the module is not built or not packaged, or a jar is missing.
     */
    public List<Path> processClasspath(final String module)
    {
        return (NODE_MODULE.equals(module) ? nodeJars : jars).ofProcess(module);
    }
}
