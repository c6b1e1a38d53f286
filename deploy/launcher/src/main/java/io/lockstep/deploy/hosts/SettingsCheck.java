package io.lockstep.deploy.hosts;

import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.deploy.process.UsageFailure;
import io.lockstep.deploy.process.JavaHomes;
import io.lockstep.settings.Settings;
import io.lockstep.settings.SettingsException;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks settings by the rules of the process itself, so that a typo fails before any host has it. Stateless. */
final class SettingsCheck
{
    private static final String MANUAL = "docs/reference/configuration.md";

    private SettingsCheck()
    {
    }

    /** @param clusterCheck runs after the check of each key. Its advice fits a cluster better than the process's. */
    static void requireValid(
        final Role role, final Map<String, String> settings, final SettingErrorFormatter errors,
        final Runnable clusterCheck)
    {
        final Properties properties = new Properties();
        // The files are on the host, not here, so any readable file stands in for them.
        settings.forEach((key, value) -> properties.setProperty(
            key, key.endsWith(".file") && !value.isEmpty() ? JavaHomes.ours().toString() : value));
        // The launcher does not depend on the processes' modules.
        try (URLClassLoader loader = new URLClassLoader(classpath(role), SettingsCheck.class.getClassLoader()))
        {
            final Class<?> configuration = loader.loadClass(role.configurationClass);
            final Field keys = configuration.getDeclaredField("KEYS");
            keys.setAccessible(true);
            ((Settings)keys.get(null)).of(properties);
            clusterCheck.run();
            requireConsistent(configuration, properties);
        }
        catch (final SettingsException ex)
        {
            throw new UsageFailure(ex.getMessage().lines()
                .map((line) -> errors.format(withManual(line)))
                .collect(Collectors.joining("\n")), ex);
        }
        catch (final IOException | ReflectiveOperationException ex)
        {
            throw new IllegalStateException(ex);
        }
    }

    /**
     * Checks the rules over several keys, by building the configuration. Building it also tries to read the stand-in
     * files, which fails.
     */
    private static void requireConsistent(final Class<?> configuration, final Properties properties)
        throws ReflectiveOperationException
    {
        try
        {
            if (Stream.of(configuration.getMethods()).anyMatch((method) -> "of".equals(method.getName())))
            {
                configuration.getMethod("of", Properties.class).invoke(null, properties);
            }
            else
            {
                configuration.getConstructor(Properties.class).newInstance(properties);
            }
        }
        catch (final InvocationTargetException ex)
        {
            // The bridge wraps the exception.
            final Throwable cause =
                ex.getCause() instanceof SettingsException ? ex.getCause() : ex.getCause().getCause();
            if (cause instanceof SettingsException error && !isAboutStandIn(error.getMessage(), properties))
            {
                throw error;
            }
        }
    }

    private static boolean isAboutStandIn(final String error, final Properties properties)
    {
        final String standIn = JavaHomes.ours().toString();
        final boolean isAboutOtherKey = error.contains("must be given with") || error.contains("has no effect while");
        return !isAboutOtherKey &&
            (error.contains(standIn) || standIn.equals(properties.getProperty(error.split(":", 2)[0])));
    }

    /**
     * Points to the manual instead. The process's error refers to --help, which here would show the help of cluster
     * init.
     */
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
