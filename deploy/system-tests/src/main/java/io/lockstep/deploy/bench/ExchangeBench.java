package io.lockstep.deploy.bench;

import io.lockstep.deploy.command.TemporaryExchange;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceSettings;
import io.lockstep.deploy.instance.Ports;
import io.lockstep.deploy.parts.LocalExchange;
import io.lockstep.deploy.parts.SourceTree;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

import java.util.Locale;
import java.util.function.IntSupplier;
import java.util.function.Predicate;

/** A benchmark that starts a temporary exchange of its own. */
abstract class ExchangeBench implements IntSupplier
{
    final CommandSpec spec;
    final Instance instance;
    private final SourceTree sources = SourceTree.find();

    ExchangeBench(final CommandSpec spec, final String name)
    {
        this.spec = spec;
        instance = new Instance(sources.defaultInstanceDir().resolveSibling("bench-" + name));
    }

    final void withExchange(final InstanceSettings.Profile profile, final Predicate<LocalExchange> measurement)
    {
        new TemporaryExchange(sources, instance).use(InstanceSettings.create(Ports.pickFree(), profile), measurement);
    }

    final void requireRange(final String option, final int value, final int max)
    {
        if (value < 1 || value > max)
        {
            throw new ParameterException(spec.commandLine(), option + " must be 1 to " + max + ", not " + value);
        }
    }

    final void print(final String format, final Object... values)
    {
        spec.commandLine().getOut().println(String.format(Locale.ROOT, format, values));
    }
}
