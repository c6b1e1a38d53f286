package io.lockstep.deploy.hosts;

import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.deploy.process.UsageFailure;
import io.lockstep.deploy.process.JavaHomes;
import io.lockstep.settings.Settings;
import io.lockstep.settings.SettingsException;
import java.io.IOException;
import java.lang.reflect.Field;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;

/** Checks settings by the rules of the process itself, so that a typo fails before any host has it. Stateless. */
final class SettingsCheck
{
    private static final String MANUAL = "docs/reference/configuration.md";

    private SettingsCheck()
    {
    }

    static void requireValid(final Role role, final Map<String, String> settings)
    {
        final Properties properties = new Properties();
        // The files are on the host, not here, so any readable file stands in for them.
        settings.forEach((key, value) -> properties.setProperty(
            key, key.endsWith(".file") && !value.isEmpty() ? JavaHomes.ours().toString() : value));
        // The launcher does not depend on the processes' modules.
        try (URLClassLoader loader = new URLClassLoader(classpath(role), SettingsCheck.class.getClassLoader()))
        {
            final Field keys = loader.loadClass(role.configurationClass).getDeclaredField("KEYS");
            keys.setAccessible(true);
            ((Settings)keys.get(null)).of(properties);
        }
        catch (final SettingsException ex)
        {
            throw new UsageFailure(ex.getMessage().lines()
                .map((line) -> "--set " + role.word() + "." + withManual(line))
                .collect(Collectors.joining("\n")), ex);
        }
        catch (final IOException | ReflectiveOperationException ex)
        {
            throw new IllegalStateException(ex);
        }
    }

    /** The process's own advice is its --help, which here would be that of cluster init. */
    private static String withManual(final String error)
    {
        return error.replace("see --help for the valid keys", "see " + MANUAL + " for the valid keys")
            .replaceFirst("did you mean \\S+\\?", "$0 All keys are in " + MANUAL);
    }

    private static URL[] classpath(final Role role) throws IOException
    {
        final List<URL> urls = new ArrayList<>();
        for (final Path jar : SourceTree.find().processClasspath(role.module))
        {
            urls.add(jar.toUri().toURL());
        }
        return urls.toArray(URL[]::new);
    }
}
