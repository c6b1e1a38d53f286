package io.lockstep.settlement;

import java.io.IOException;
import java.io.Writer;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;

/** A {@link ShardWriter} in a process of its own. */
final class BridgeProcess implements AutoCloseable
{
    private final Path directory;
    private final Path lastEvent;
    private final Properties properties;
    private Process process;

    /**
     * @param directory  for its files.
     * @param lastEvent  file with the number of the last event.
     * @param properties of its configuration, but for its own folders.
     */
    BridgeProcess(final Path directory, final Path lastEvent, final Properties properties) throws IOException
    {
        this.directory = Files.createDirectories(directory);
        this.lastEvent = lastEvent;
        this.properties = new Properties();
        this.properties.putAll(properties);
        this.properties.setProperty("aeron.dir", directory.resolve("aeron").toString());
        this.properties.setProperty("journal.dir", directory.resolve("journal").toString());
    }

    void start() throws IOException
    {
        final Path configuration = directory.resolve("bridge.properties");
        try (Writer writer = Files.newBufferedWriter(configuration))
        {
            properties.store(writer, null);
        }
        final List<String> command = new ArrayList<>(List.of(
            ProcessHandle.current().info().command().orElseThrow(), "-XX:TieredStopAtLevel=1", "-Xmx256m"));
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
            .filter((argument) -> argument.startsWith("--add-") || argument.startsWith("-D"))
            .forEach(command::add);
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), ShardWriter.class.getName(),
            configuration.toString(), lastEvent.toString()));
        process = new ProcessBuilder(command).redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(directory.resolve("log.txt").toFile())).start();
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
    }

    /** By which the store knows it, once it has started. */
    String name() throws IOException
    {
        final Path file = directory.resolve("journal").resolve("writer.id");
        return Files.exists(file) ? Files.readString(file).strip() : "not started";
    }

    /** End it at once, as a crash would. */
    void kill() throws InterruptedException
    {
        process.destroyForcibly().waitFor();
    }

    /**
     * @param signal such as STOP and CONT.
     */
    void signal(final String signal) throws IOException, InterruptedException
    {
        new ProcessBuilder("kill", "-" + signal, Long.toString(process.pid())).inheritIO().start().waitFor();
    }

    String log() throws IOException
    {
        final Path log = directory.resolve("log.txt");
        return Files.exists(log) ? Files.readString(log) : "";
    }

    @Override
    public void close()
    {
        if (null != process)
        {
            process.destroyForcibly();
        }
    }
}
