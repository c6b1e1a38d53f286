package io.lockstep.node.backup;

import io.lockstep.settings.SettingsException;
import io.lockstep.util.UncheckedIo;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads and writes the objects below one prefix, through the program rclone. That retries, times out, and compares
 * each transfer's checksum. The keys reach it only through its environment.
 */
public final class S3Client
{
    private static final Pattern LOCATION = Pattern.compile("s3://?([a-z0-9][a-z0-9.-]*(/[\\w=-][\\w.=-]*)*)/?");
    private static final String DEFAULT_FILE = "/etc/lockstep/s3.env";
    private static final String SECRET = "SECRET_ACCESS_KEY";

    private final Map<String, String> environment = new HashMap<>();
    private final String path;

    /**
     * @param location {@code s3://BUCKET/PREFIX}.
     * @param variables the process's environment.
     * @throws SettingsException if the location is invalid, or a variable is missing.
     */
    public S3Client(final String location, final Map<String, String> variables)
    {
        final Matcher parts = LOCATION.matcher(location);
        if (!parts.matches())
        {
            throw new SettingsException("FOLDER: must be s3://BUCKET/PREFIX, of letters, digits and ._=-, not " +
                location.replaceFirst("/+.*@", "//...@"));
        }
        path = parts.group(1);
        final Path file = Path.of(variables.getOrDefault("LOCKSTEP_S3_FILE", DEFAULT_FILE));
        final Properties stored = Files.isReadable(file) ? UncheckedIo.properties(file) : new Properties();
        environment.putAll(variables);
        environment.keySet().removeIf((name) -> name.startsWith("AWS_"));
        for (final String key : List.of("ENDPOINT", "REGION", "ACCESS_KEY_ID", SECRET))
        {
            final String name = "LOCKSTEP_S3_" + key;
            final String value = variables.getOrDefault(name, stored.getProperty(name, "")).strip();
            if (value.isEmpty() && !"REGION".equals(key))
            {
                throw new SettingsException(name + ": is missing; set it in the environment, or in " + file +
                    ", which this user must be able to read");
            }
            environment.put("RCLONE_S3_" + key, value);
        }
        // Otherwise rclone may ask the cloud's metadata service for keys.
        environment.put("RCLONE_S3_ENV_AUTH", "false");
        environment.put("RCLONE_S3_NO_CHECK_BUCKET", "true");
        environment.putIfAbsent("RCLONE_S3_PROVIDER", "Other");
    }

    /** Whether a command's folder means an S3 store. A {@link Path} has lost one of the slashes. */
    public static boolean isLocation(final String folder)
    {
        return folder.startsWith("s3:/");
    }

    String location()
    {
        return "s3://" + path;
    }

    /** The keys of all objects, sorted. */
    List<String> list() throws IOException
    {
        return run("", "lsf", "--recursive", "--files-only", "--fast-list", remote("")).lines().sorted().toList();
    }

    void put(final Path file, final String key) throws IOException
    {
        run("", "copyto", "--no-check-dest", file.toAbsolutePath().toString(), remote("/" + key));
    }

    /** Returns false if the object does not exist. */
    boolean get(final String key, final Path file) throws IOException
    {
        Files.deleteIfExists(file);
        run("", "copyto", remote("/" + key), file.toAbsolutePath().toString());
        return Files.isRegularFile(file);
    }

    void delete(final Collection<String> keys) throws IOException
    {
        if (!keys.isEmpty())
        {
            run(String.join("\n", keys) + "\n", "delete", "--files-from-raw=-", "--no-traverse", remote(""));
        }
    }

    private String remote(final String suffix)
    {
        return ":s3:" + path + suffix;
    }

    private String run(final String input, final String... arguments) throws IOException
    {
        final List<String> command =
            new ArrayList<>(List.of(environment.getOrDefault("LOCKSTEP_RCLONE", "rclone"), "--config=/dev/null"));
        command.addAll(List.of(arguments));
        final Path errors = Files.createTempFile("rclone", ".log");
        final ProcessBuilder builder = new ProcessBuilder(command).redirectError(errors.toFile());
        builder.environment().clear();
        builder.environment().putAll(environment);
        Process process = null;
        try
        {
            process = start(builder);
            process.getOutputStream().write(input.getBytes(StandardCharsets.UTF_8));
            process.getOutputStream().close();
            final String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (0 != process.waitFor())
            {
                throw new IOException("rclone " + arguments[0] + " failed on " + location() + ": " +
                    Files.readAllLines(errors).stream().reduce("", (earlier, last) -> last)
                    .replace(environment.get("RCLONE_S3_" + SECRET), "..."));
            }
            return output;
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
        finally
        {
            if (null != process)
            {
                process.destroy();
            }
            Files.delete(errors);
        }
    }

    private static Process start(final ProcessBuilder builder) throws IOException
    {
        try
        {
            return builder.start();
        }
        catch (final IOException ex)
        {
            throw new IOException("an S3 store needs the program rclone, on the PATH or in LOCKSTEP_RCLONE: " +
                ex.getMessage(), ex);
        }
    }
}
