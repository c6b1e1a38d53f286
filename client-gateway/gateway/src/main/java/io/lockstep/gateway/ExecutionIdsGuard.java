package io.lockstep.gateway;

import io.lockstep.restore.DurableFiles;
import io.lockstep.settings.ChangedDefault;
import io.lockstep.settings.Defaults;
import io.lockstep.settings.SettingsException;
import io.lockstep.util.UncheckedIo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Properties;

/**
 * Stores a gateway's execution id scheme next to its model file. It rejects a start in which the configuration key
 * {@code defaults} would change the scheme as a side effect, because that renumbers the reports that customers have
 * stored. Any other change of scheme is only logged. Such a change is deliberate, because the launcher keeps the scheme
 * of an exchange that has run, and release 0.7.0 allowed it.
 */
final class ExecutionIdsGuard
{
    private static final Logger LOGGER = LoggerFactory.getLogger(ExecutionIdsGuard.class);
    private static final String KEY = ChangedDefault.EXECUTION_IDS.key();

    private ExecutionIdsGuard()
    {
    }

    /** @throws SettingsException if the scheme changes, or may change. Nothing is written then. */
    static void check(final GatewayConfiguration configuration)
    {
        final Path file = Path.of(configuration.modelFile() + ".ids");
        final Properties last = Files.exists(file) ? UncheckedIo.properties(file) : new Properties();
        final String before = last.getProperty(KEY);
        final String now = configuration.executionIds().name().toLowerCase(Locale.ROOT);
        final Defaults defaults = configuration.namedDefaults();
        if (null == before && null != defaults && !configuration.setsExecutionIds() &&
            Files.exists(configuration.modelFile()))
        {
            throw new SettingsException(KEY + ": required beside " + Defaults.KEY + ", because model.file does not " +
                "tell the scheme, and " + now + " may renumber all past reports. Set the value of the gateway that " +
                "saved it, which --print-config shows there; without both keys that is " +
                ChangedDefault.EXECUTION_IDS.oldValue());
        }
        if (null != before && !before.equals(now))
        {
            if (!configuration.setsExecutionIds() && (null != defaults || last.containsKey(Defaults.KEY)))
            {
                throw new SettingsException(KEY + ": must stay " + before + ", not " + now + ", because a switch " +
                    "renumbers all past reports. Set " + KEY + "=" + before + ". To switch anyway, set " + KEY + "=" +
                    now);
            }
            LOGGER.warn("{} changes from {} to {}, which renumbers all past reports", KEY, before, now);
        }
        remember(file, KEY + "=" + now + "\n" + (null == defaults ? "" : Defaults.KEY + "=" + defaults + "\n"));
    }

    /**
     * A failed write is only logged, because a gateway must also serve when it cannot write to its model's directory.
     */
    private static void remember(final Path file, final String text)
    {
        try
        {
            DurableFiles.write(file, text);
        }
        catch (final UncheckedIOException ex)
        {
            LOGGER.warn("cannot write {}, so a change of {} would go unnoticed: {}", file, KEY, ex.getMessage());
        }
    }
}
