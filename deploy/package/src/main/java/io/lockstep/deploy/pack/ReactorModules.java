package io.lockstep.deploy.pack;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.w3c.dom.Element;

/** Lists the Maven modules by following the poms, so that a new module is packaged automatically. */
final class ReactorModules
{
    private ReactorModules()
    {
    }

    /** The root-relative paths of the runnable modules, which are those that write {@code target/classpath.txt}. */
    static List<String> withClasspath(final Path root) throws IOException
    {
        final List<String> found = new ArrayList<>();
        collect(root, root, found);
        return found.stream().distinct().sorted().toList();
    }

    private static void collect(final Path root, final Path module, final List<String> found) throws IOException
    {
        if (Files.exists(module.resolve("target").resolve("classpath.txt")))
        {
            found.add(root.relativize(module).toString());
        }
        final Element project = XmlReader.read(module.resolve("pom.xml"));
        for (final Element modules : XmlReader.children(project, "modules"))
        {
            for (final Element child : XmlReader.children(modules, "module"))
            {
                collect(root, module.resolve(child.getTextContent().trim()).normalize(), found);
            }
        }
    }
}
