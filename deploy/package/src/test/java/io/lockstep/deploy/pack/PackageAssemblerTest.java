package io.lockstep.deploy.pack;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PackageAssemblerTest
{
    @TempDir
    private Path dir;

    @Test
    void shouldHoldEachJarOnceAndKeepTheServersApart() throws IOException
    {
        final Path own = jar("a/node.jar", "node");
        final Path shared = jar("b/shared.jar", "shared");
        final Path server = jar("c/server.jar", "server");
        final PackageAssembler folder = new PackageAssembler(dir.resolve("out"));

        folder.addModule("cluster-node", List.of(own, shared), false);
        folder.addModule("deploy/kafka", List.of(server, jar("d/shared.jar", "shared")), true);

        assertEquals(Set.of("lib/node.jar", "lib/shared.jar", "lib/servers/server.jar"), folder.jars().keySet());
        assertEquals(List.of("lib/node.jar", "lib/shared.jar"), classpath(folder, "cluster-node"));
        assertEquals(List.of("lib/servers/server.jar", "lib/shared.jar"), classpath(folder, "kafka"));
        assertEquals("server", Files.readString(folder.root().resolve("lib/servers/server.jar")));
    }

    @Test
    void shouldRefuseTwoJarsOfOneName() throws IOException
    {
        final PackageAssembler folder = new PackageAssembler(dir.resolve("out"));
        folder.addModule("one", List.of(jar("a/same.jar", "1")), false);
        assertThrows(IOException.class, () -> folder.addModule("two", List.of(jar("b/same.jar", "2")), false));
    }

    @Test
    void shouldLeaveNothingOfAnOlderPackage() throws IOException
    {
        new PackageAssembler(dir.resolve("out")).addModule("old", List.of(jar("a/old.jar", "old")), false);
        final PackageAssembler folder = new PackageAssembler(dir.resolve("out"));
        assertEquals(false, Files.exists(folder.root().resolve("lib/old.jar")));
    }

    private static List<String> classpath(final PackageAssembler folder, final String module) throws IOException
    {
        return Files.readAllLines(folder.root().resolve("classpath").resolve(module));
    }

    private Path jar(final String name, final String content) throws IOException
    {
        final Path jar = dir.resolve(name);
        Files.createDirectories(jar.getParent());
        return Files.writeString(jar, content);
    }
}
