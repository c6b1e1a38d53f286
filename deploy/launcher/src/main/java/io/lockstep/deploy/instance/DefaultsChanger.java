package io.lockstep.deploy.instance;

import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.settings.Defaults;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Carries out {@code --defaults} for a local instance. Not thread-safe. */
public final class DefaultsChanger
{
    private final Instance instance;
    private final Defaults named;

    /** @param named null if the option is not given. */
    public DefaultsChanger(final Instance instance, final Defaults named)
    {
        this.instance = instance;
        this.named = named;
    }

    /** The defaults that the instance gets. */
    public SetUpDefaults next()
    {
        if (null == named)
        {
            return instance.exists() ? instance.defaults() : SetUpDefaults.IMPLIED;
        }
        // Keys without data may belong to an exchange that runs elsewhere.
        return instance.exists() ? instance.defaults().changedTo(named) : SetUpDefaults.of(named);
    }

    /** @throws CommandFailure if a value would change, because a process reads it only at its start. */
    public void requireStopped(final Supplier<List<String>> runningNames)
    {
        if (instance.exists() && !next().changesFrom(instance.defaults()).isEmpty() && !runningNames.get().isEmpty())
        {
            throw new CommandFailure("--defaults " + named + ": the exchange in " + instance.dir() +
                " is running with other defaults; first stop it with: " + instance.command("down"));
        }
    }

    /** Saves the defaults of an instance that exists, and says what changes. */
    public void apply(final Consumer<String> out)
    {
        final SetUpDefaults earlier = instance.defaults();
        final SetUpDefaults next = next();
        if (!next.equals(earlier))
        {
            instance.save(instance.settings(), next);
            next.changesFrom(earlier).forEach(out);
            next.keptNotes((process) -> "add to " + instance.ownSettings(process) + ": ").forEach(out);
            out.accept("existing keys, the feature level and the limit on fills stay; status lists the unsafe ones");
        }
    }
}
