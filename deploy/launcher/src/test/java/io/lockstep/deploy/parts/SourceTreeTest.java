package io.lockstep.deploy.parts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lockstep.deploy.process.CommandFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SourceTreeTest
{
    @TempDir
    private Path root;

    @Test
    void shouldTakeTheSiblingThatWasBuiltInPlaceOfTheInstalledOne() throws IOException
    {
        final Path built = module("client-gateway/client");
        final Path own = module("client-gateway/gateway");
        final Path installed = file("repository/io/lockstep/client/0.7.0/client-0.7.0.jar");
        final Path library = file("repository/org/library/1/library-1.jar");
        Files.writeString(root.resolve("client-gateway/gateway/target/classpath.txt"), installed + ":" + library);

        assertEquals(
            List.of(own, built, library), new SourceTree(root).processClasspath("client-gateway/gateway"));
    }

    @Test
    void shouldFindTheJarsOfAPackage() throws IOException
    {
        final Path own = file("lib/gateway-0.7.0.jar");
        final Path library = file("lib/library-1.jar");
        Files.writeString(file("classpath/launcher"), "");
        Files.writeString(file("classpath/gateway"), "lib/gateway-0.7.0.jar\nlib/library-1.jar\n");
        Files.writeString(file("classpath/kafka"), "lib/library-2.jar\n");
        final SourceTree unpacked = new SourceTree(root);

        assertEquals(List.of(own, library), unpacked.processClasspath("client-gateway/gateway"));
        assertTrue(assertThrows(CommandFailure.class, () -> unpacked.serverClasspath("deploy/kafka"))
            .getMessage().contains("library-2.jar is missing"));
        final String notPacked = "benchmarks/engines/exchange-core";
        assertTrue(assertThrows(CommandFailure.class, () -> unpacked.processClasspath(notPacked))
            .getMessage().contains(notPacked + " is not in"));
    }

    private Path module(final String path) throws IOException
    {
        file(path + "/pom.xml");
        return file(path + "/target/" + Path.of(path).getFileName() + "-0.7.0.jar");
    }

    private Path file(final String path) throws IOException
    {
        final Path file = root.resolve(path);
        Files.createDirectories(file.getParent());
        return Files.exists(file) ? file : Files.createFile(file);
    }
}
