package io.lockstep.deploy.parts.jvm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.JavaHomes;
import io.lockstep.deploy.process.Progress;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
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
        keep(Await.TIMEOUT_MS);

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
        keep(Await.TIMEOUT_MS);
        Files.setLastModifiedTime(jar, FileTime.fromMillis(1));
        assertEquals(List.of(), options(false));
        run(options(true));
        keep(Await.TIMEOUT_MS);
        try (Stream<Path> kept = Files.list(dir.resolve("cache")))
        {
            assertEquals(1, kept.count(), "archives of old builds must go");
        }
        assertFalse(options(false).isEmpty());
    }

    @Test
    void shouldEndASlowDumpAndLeaveNoPartOfIt() throws IOException
    {
        final Path java = Files.writeString(dir.resolve("java"),
            "#!/bin/sh\nfor last; do :; done\necho half > \"${last#*=}\"\nexec sleep 600\n");
        assertTrue(java.toFile().setExecutable(true));
        final List<String> options = archives.options("tool", java, List.of(jar), true);
        Files.createFile(Path.of(options.getLast().replaceFirst(".*?=", "")));
        final List<ProcessHandle> before = ProcessHandle.current().children().toList();

        keep(500);

        assertEquals(List.of(), ProcessHandle.current().children().filter((it) -> !before.contains(it)).toList());
        assertEquals(List.of(), List.of(dir.resolve("cache").toFile().list()));
        assertEquals(2, dir.resolve("fresh").toFile().list().length, "only the list and its JVM are left");
    }

    private void keep(final long timeoutMs)
    {
        archives.keep("tool"::equals, timeoutMs, new Progress(new PrintStream(OutputStream.nullOutputStream())));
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
