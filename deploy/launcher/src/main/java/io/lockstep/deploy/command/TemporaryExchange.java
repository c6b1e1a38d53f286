package io.lockstep.deploy.command;

import io.lockstep.deploy.cluster.SbeGenesis;
import io.lockstep.deploy.instance.DirectoryTree;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceLock;
import io.lockstep.deploy.instance.InstanceSettings;
import io.lockstep.deploy.parts.LocalExchange;
import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.deploy.parts.StoreClaimer;
import io.lockstep.deploy.process.CleanUpShutdownHook;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.Progress;
import io.lockstep.settings.Defaults;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Predicate;

/**
 * An exchange that lives for one command. It is deleted on success, and kept for diagnosis on failure. Not thread-safe.
 */
public final class TemporaryExchange
{
    private final SourceTree sources;
    private final Instance instance;
    private Defaults defaults;

    /** @param instance must not exist yet. Any other files in its directory are deleted. */
    public TemporaryExchange(final SourceTree sources, final Instance instance)
    {
        if (instance.exists())
        {
            throw new CommandFailure(instance.dir() + " holds an exchange; delete it with: " +
                instance.command("down --purge"));
        }
        this.sources = sources;
        this.instance = instance;
    }

    /** Rejects a {@code --dir} that is not empty, because the directory is deleted recursively at the end. */
    public static void requireEmpty(final CommandSpec spec, final Path dir)
    {
        final String[] files = dir.toFile().list();
        if (null != files && files.length > 0)
        {
            throw new ParameterException(spec.commandLine(), "--dir: " + dir + " is not empty and would be deleted " +
                "afterwards; choose a new directory");
        }
    }

    /** @param named the release whose defaults apply, or null. */
    public TemporaryExchange defaults(final Defaults named)
    {
        defaults = named;
        return this;
    }

    /** The file that receives progress messages on the start and stop of processes. */
    public Path log()
    {
        return instance.log("exchange");
    }

    /**
     * Sets up the exchange, runs the action and stops the exchange. The directory is kept if the action fails, and
     * deleted on success or interrupt.
     *
     * @param action starts the processes that it needs, and returns true on success.
     * @return the action's result.
     */
    public boolean use(final InstanceSettings settings, final Predicate<LocalExchange> action)
    {
        return InstanceLock.whileHeld(instance, () ->
        {
            deleteRemains();
            return run(settings, action);
        });
    }

    /** Like {@link #use}, for an action that runs launcher commands, which lock the instance themselves. */
    public boolean useUnlocked(final InstanceSettings settings, final Predicate<LocalExchange> action)
    {
        InstanceLock.whileHeld(instance, () ->
        {
            deleteRemains();
            return null;
        });
        return run(settings, action);
    }

    private boolean run(final InstanceSettings settings, final Predicate<LocalExchange> action)
    {
        final LocalExchange exchange = new LocalExchange(sources, instance, new Progress(openLog()), new SbeGenesis());
        return CleanUpShutdownHook.during(() -> discard(exchange), () -> use(exchange, settings, action));
    }

    private boolean use(
        final LocalExchange exchange, final InstanceSettings settings, final Predicate<LocalExchange> action)
    {
        boolean isWell = false;
        try
        {
            exchange.setUp(settings, defaults);
            try
            {
                isWell = action.test(exchange);
            }
            finally
            {
                exchange.down();
            }
        }
        finally
        {
            if (!isWell && !Thread.currentThread().isInterrupted())
            {
                System.err.println("data and logs are kept in " + instance.dir() + "; delete them with: " +
                    instance.command("down --purge"));
            }
        }
        if (isWell)
        {
            delete();
        }
        return isWell;
    }

    /** Uses SIGKILL: the data is about to be deleted, so a clean shutdown gains nothing. */
    private void discard(final LocalExchange exchange)
    {
        exchange.supervisor().abort();
        if (instance.exists())
        {
            exchange.runningNames().forEach(exchange.supervisor()::kill);
        }
        instance.removeSharedMemory();
        delete();
    }

    /**
     * Deletes the settings first. If the deletion is interrupted, the directory then no longer counts as an instance,
     * and the next command's {@link #deleteRemains} removes the rest.
     */
    private void delete()
    {
        new StoreClaimer(sources, instance).release().forEach(System.out::println);
        instance.forget();
        DirectoryTree.delete(instance.dir());
    }

    /**
     * An earlier command may have been killed while deleting the directory. A new exchange must not read stale data.
     */
    private void deleteRemains()
    {
        if (instance.exists())
        {
            new StoreClaimer(sources, instance).release().forEach(System.out::println);
        }
        try (var files = Files.list(instance.dir()))
        {
            files.filter((file) -> !file.equals(instance.lockFile())).forEach(DirectoryTree::delete);
        }
        catch (final IOException ex)
        {
            throw new CommandFailure("cannot read " + instance.dir() + ": " + ex.getMessage(), ex);
        }
    }

    private PrintStream openLog()
    {
        try
        {
            Files.createDirectories(log().getParent());
            final OutputStream out = Files.newOutputStream(log());
            return new PrintStream(out, true, StandardCharsets.UTF_8);
        }
        catch (final IOException ex)
        {
            throw new CommandFailure("cannot write the log: " + ex.getMessage(), ex);
        }
    }
}
