package io.lockstep.deploy.monitoring;

import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.settings.testing.ManualTable;

import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** Compiles a copy of a product class with an injected bug. The sources are not modified. */
final class PlantedFault
{
    private PlantedFault()
    {
    }

    /**
     * @param module  of the process.
     * @param source  file of the class, below the module's sources.
     * @param text    that is there exactly once.
     * @param faulty  what takes its place.
     * @param classes folder to write to.
     * @return the fault, to start a process with.
     */
    static FaultyExchange.Wrong plant(
        final String module, final String source, final String text, final String faulty, final Path classes)
    {
        try
        {
            final String sound = Files.readString(ManualTable.find(Path.of(module, "src", "main", "java", source)));
            if (sound.split(Pattern.quote(text), -1).length != 2)
            {
                throw new AssertionError(source + " must have this exactly once: " + text);
            }
            final Path file = Files.createDirectories(classes).resolve(Path.of(source).getFileName());
            Files.writeString(file, sound.replace(text, faulty));
            compile(file, classes, SourceTree.find().processClasspath(module).stream().map(Path::toString)
                .collect(Collectors.joining(File.pathSeparator)));
            return FaultyExchange.Wrong.classes(classes);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    private static void compile(final Path file, final Path classes, final String classpath) throws IOException
    {
        final JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        final StringWriter messages = new StringWriter();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null))
        {
            if (!compiler.getTask(messages, files, null,
                List.of("-d", classes.toString(), "-proc:none", "-nowarn", "-classpath", classpath), null,
                files.getJavaFileObjects(file)).call())
            {
                throw new AssertionError(file + " does not compile: " + messages);
            }
        }
    }
}
