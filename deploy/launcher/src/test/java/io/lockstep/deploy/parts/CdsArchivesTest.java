package io.lockstep.deploy.parts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lockstep.deploy.process.JavaHomes;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CdsArchivesTest
{
    /** What the JVMs of this test run. */
    static final class Tool
    {
        private Tool()
        {
        }

        public static void main(final String[] arguments)
        {
            System.out.println("ran");
        }
    }

    @TempDir
    private Path dir;
    private Path jar;
    private CdsArchives archives;

    @BeforeEach
    void setUp() throws IOException
    {
        jar = dir.resolve("tool.jar");
        final String name = Tool.class.getName().replace('.', '/') + ".class";
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar));
            InputStream in = Tool.class.getClassLoader().getResourceAsStream(name))
        {
            out.putNextEntry(new ZipEntry(name));
            in.transferTo(out);
        }
        archives = new CdsArchives(dir.resolve("cache"), Files.createDirectory(dir.resolve("fresh")));
    }

    @Test
    void shouldStartFromWhatAnEarlierProcessHadLoaded() throws IOException, InterruptedException
    {
        final List<String> first = options(true);
        assertFalse(String.join(" ", first).contains("AtExit"), "a dump would delay the stop: " + first);
        run(first);
        assertEquals(first, options(true), "there is no archive yet");
        archives.keep("tool"::equals).join();

        final List<String> second = options(true);
        assertTrue(String.join(" ", second).contains("-XX:SharedArchiveFile="), second.toString());
        final List<String> withSources = new ArrayList<>(second);
        withSources.add("-Xlog:class+load=info:stdout");
        final String loaded = run(withSources);
        assertTrue(loaded.lines().anyMatch((line) ->
            line.contains(Tool.class.getName() + " ") && line.contains("shared objects file")), loaded);
    }

    @Test
    void shouldNotUseTheClassesOfAnotherBuild() throws IOException, InterruptedException
    {
        run(options(true));
        archives.keep("tool"::equals).join();
        Files.setLastModifiedTime(jar, FileTime.fromMillis(1));
        assertEquals(List.of(), options(false));
        run(options(true));
        archives.keep("tool"::equals).join();
        try (Stream<Path> kept = Files.list(dir.resolve("cache")))
        {
            assertEquals(1, kept.count(), "archives of old builds must go");
        }
        assertFalse(options(false).isEmpty());
    }

    private List<String> options(final boolean writes)
    {
        return archives.options("tool", JavaHomes.ours(), List.of(jar), writes);
    }

    private String run(final List<String> options) throws IOException, InterruptedException
    {
        final List<String> command = new ArrayList<>(List.of(JavaHomes.ours().toString()));
        command.addAll(options);
        command.addAll(List.of("-cp", jar.toString(), Tool.class.getName()));
        final Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        final String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), printed);
        return printed;
    }
}
