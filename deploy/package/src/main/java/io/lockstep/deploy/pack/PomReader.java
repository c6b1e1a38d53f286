package io.lockstep.deploy.pack;

import io.lockstep.deploy.pack.Library.Licence;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import io.lockstep.util.UncheckedIo;
import org.w3c.dom.Element;

/** Reads each jar's coordinates and licences from the poms in the local Maven repository. Stateless. */
final class PomReader
{
    private final Path repository;

    PomReader(final Path repository)
    {
        this.repository = repository;
    }

    Library describe(final String name, final Path jar)
    {
        if (!jar.startsWith(repository))
        {
            // Ours: MODULE/target/ARTIFACT-VERSION.jar
            final String artifact = jar.getParent().getParent().getFileName().toString();
            final String file = jar.getFileName().toString();
            final String version = file.substring(artifact.length() + 1, file.length() - ".jar".length());
            return new Library(name, jar, "io.lockstep", artifact, version, List.of());
        }
        final Path version = jar.getParent();
        final Path artifact = version.getParent();
        final String group = repository.relativize(artifact.getParent()).toString().replace('/', '.');
        final String artifactId = artifact.getFileName().toString();
        final String number = version.getFileName().toString();
        return new Library(
            name, jar, group, artifactId, number, UncheckedIo.get(() -> licences(pom(group, artifactId, number))));
    }

    private Path pom(final String group, final String artifact, final String version)
    {
        return repository.resolve(group.replace('.', '/')).resolve(artifact).resolve(version)
            .resolve(artifact + "-" + version + ".pom");
    }

    /** A pom without licences inherits those of its parent. */
    private List<Licence> licences(final Path pom) throws IOException
    {
        if (!Files.exists(pom))
        {
            return List.of();
        }
        final Element project = XmlReader.read(pom);
        final List<Licence> found = new ArrayList<>();
        for (final Element licences : XmlReader.children(project, "licenses"))
        {
            for (final Element licence : XmlReader.children(licences, "license"))
            {
                found.add(new Licence(XmlReader.text(licence, "name"), XmlReader.text(licence, "url")));
            }
        }
        if (found.isEmpty())
        {
            for (final Element parent : XmlReader.children(project, "parent"))
            {
                return licences(pom(
                    XmlReader.text(parent, "groupId"), XmlReader.text(parent, "artifactId"),
                    XmlReader.text(parent, "version")));
            }
        }
        return found;
    }
}
