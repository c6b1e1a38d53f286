package io.lockstep.deploy.pack;

import java.nio.file.Path;
import java.util.List;

/**
 * One jar of the package, with its Maven coordinates.
 *
 * @param name path in the package, such as {@code lib/agrona-2.4.1.jar}.
 * @param jar the source file.
 * @param licences declared by its pom or a parent pom. They are alternatives.
 */
record Library(String name, Path jar, String group, String artifact, String version, List<Licence> licences)
{
    /** A licence as declared in a pom. Either field may be empty. */
    record Licence(String name, String url)
    {
    }

    boolean isOurs()
    {
        return "io.lockstep".equals(group);
    }
}
