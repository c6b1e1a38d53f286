package io.lockstep.deploy.restore;

import io.lockstep.deploy.instance.Ports;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.settings.PropertiesParser;
import io.lockstep.settings.Rule;
import io.lockstep.settings.SettingsException;
import io.lockstep.settings.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Reads single keys from the properties file of a node, a gateway or a bridge, as that process does. Immutable. */
public final class ProcessProperties
{
    private final Path file;
    private final List<PropertiesParser.Entry> entries;

    /** @throws CommandFailure if the file cannot be read. */
    public ProcessProperties(final Path file)
    {
        this.file = file.toAbsolutePath();
        try
        {
            entries = PropertiesParser.parse(TextFile.read(file));
        }
        catch (final IOException ex)
        {
            throw new CommandFailure(SettingsException.unreadable(file, ex).getMessage(), ex);
        }
        catch (final SettingsException ex)
        {
            throw new CommandFailure(ex.getMessage(), ex);
        }
    }

    public Path file()
    {
        return file;
    }

    public <T> Optional<T> find(final String key, final Rule<T> rule)
    {
        try
        {
            return entries.stream().filter((entry) -> key.equalsIgnoreCase(entry.key()))
                .reduce((first, second) -> second).filter((entry) -> !entry.value().isEmpty()).map(rule::read);
        }
        catch (final SettingsException ex)
        {
            throw new CommandFailure(ex.getMessage(), ex);
        }
    }

    public <T> T get(final String key, final Rule<T> rule)
    {
        return find(key, rule).orElseThrow(() -> new CommandFailure(key + ": missing; it is required (" + file + ")"));
    }

    /**
     * Returns a path that a restore is about to change.
     *
     * @throws CommandFailure if the path is relative, or if the process could not use files that this user creates.
     */
    public Path requireOwn(final String key, final Path path)
    {
        if (!path.isAbsolute())
        {
            throw new CommandFailure(key + ": must be an absolute path for a restore, not " + path + " (" + file + ")");
        }
        Path existing = path;
        while (!Files.exists(existing))
        {
            existing = existing.getParent();
        }
        try
        {
            final String owner = Files.getOwner(existing).getName();
            final String user = System.getProperty("user.name");
            // A user without a name, as in some containers, is "?".
            if (!"root".equals(owner) && !"?".equals(user) && !owner.equals(user))
            {
                throw new CommandFailure(existing + " belongs to " + owner + ", not to " + user +
                    "; run this command with: sudo -u " + owner);
            }
            return path;
        }
        catch (final IOException ex)
        {
            throw new CommandFailure("cannot read the owner of " + existing + ": " + ex, ex);
        }
    }

    /** @throws CommandFailure if the process's HTTP port is bound. */
    public void requireStopped(final String process, final long defaultPort)
    {
        final int port = find("http.port", Rule.number(0, 65_535, "")).orElse(defaultPort).intValue();
        if (!Ports.isFree("0.0.0.0", port))
        {
            throw new CommandFailure("port " + port + " is in use, so the " + process + " is running; stop it first");
        }
    }
}
