package io.lockstep.deploy.pack;

import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.util.UncheckedIo;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Builds {@code lockstep-VERSION.tar.gz} from the built modules, with its unpacked directory and its SBOM. The output
 * is reproducible. The directory {@code lockstep-server-VERSION} has only what a production host runs.
 */
public final class PackageBuilder
{
    private static final List<String> SCRIPTS = List.of("lockstep", "java.sh");
    private static final String SIMULATOR = "client-gateway/market";
    private static final List<String> PRODUCTION_MODULES =
        List.of("cluster-node", "client-gateway/gateway", "settlement-bridge", "deploy/launcher");

    private PackageBuilder()
    {
    }

    /** @param arguments source root, local Maven repository, version, timestamp for all files, output directory. */
    public static void main(final String[] arguments) throws IOException
    {
        final Path root = Path.of(arguments[0]);
        final PomReader poms = new PomReader(Path.of(arguments[1]));
        final String version = arguments[2];
        final Instant time = Instant.parse(arguments[3]);
        final Path target = Path.of(arguments[4]);

        final String name = "lockstep-" + version;
        final PackageAssembler folder = new PackageAssembler(target.resolve(name));
        final SourceTree sources = new SourceTree(root);
        final Map<Boolean, List<String>> modules = ReactorModules.withClasspath(root).stream()
            .collect(Collectors.partitioningBy((module) -> isServer(root, module)));
        for (final String module : modules.get(false))
        {
            folder.addModule(module, sources.processClasspath(module), false);
        }
        for (final String module : modules.get(true))
        {
            folder.addModule(module, sources.serverClasspath(module), true);
        }
        final Collection<Library> libraries = addFiles(root, folder, poms);
        BillOfMaterials.write(libraries, version, time, target.resolve(name + "-sbom.json"));
        TarGzWriter.write(folder.root(), time, target.resolve(name + ".tar.gz"));

        final PackageAssembler production = new PackageAssembler(target.resolve("lockstep-server-" + version));
        final Path simulatorJar = sources.processClasspath(SIMULATOR).get(0);
        for (final String module : PRODUCTION_MODULES)
        {
            production.addModule(module,
                sources.processClasspath(module).stream().filter((jar) -> !simulatorJar.equals(jar)).toList(), false);
        }
        addFiles(root, production, poms);
    }

    /** Adds all that is not a jar, and returns the libraries that it has listed in the licences. */
    private static Collection<Library> addFiles(final Path root, final PackageAssembler folder, final PomReader poms)
        throws IOException
    {
        for (final String script : SCRIPTS)
        {
            folder.addFile(root.resolve("deploy").resolve(script), "bin/" + script);
        }
        folder.addTree(root.resolve("deploy").resolve("package").resolve("src").resolve("dist"), "");
        folder.addTree(root.resolve("deploy").resolve("monitoring"), "monitoring/");
        folder.addTree(root.resolve("client-gateway/example/src/main/java/com/example"), "example/com/example/");
        ManualWriter.write(root, folder.root());
        final Collection<Library> libraries = folder.jars().entrySet().stream()
            .map((jar) -> poms.describe(jar.getKey(), jar.getValue())).toList();
        LicenceWriter.write(libraries, folder.root().resolve("licences"));
        return libraries;
    }

    /** Kafka's and Cassandra's modules have no jar of their own, only a class path. */
    private static boolean isServer(final Path root, final String module)
    {
        final Path pom = root.resolve(module).resolve("pom.xml");
        return "pom".equals(XmlReader.text(UncheckedIo.get(() -> XmlReader.read(pom)), "packaging"));
    }
}
