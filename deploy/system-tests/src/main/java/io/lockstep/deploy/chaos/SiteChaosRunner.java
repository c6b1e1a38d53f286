package io.lockstep.deploy.chaos;

import io.lockstep.deploy.command.ChaosCommand.SiteOptions;
import io.lockstep.deploy.command.TemporaryExchange;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceSettings;
import io.lockstep.deploy.instance.InstanceSettings.Profile;
import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.deploy.process.Progress;
import picocli.CommandLine.Model.CommandSpec;

import java.util.Objects;
import java.util.function.IntSupplier;

/** Executes {@code chaos site} and returns its exit code. The launcher loads it by name. */
public final class SiteChaosRunner implements IntSupplier
{
    private final CommandSpec spec;
    private final SiteOptions options;

    public SiteChaosRunner(final CommandSpec spec, final SiteOptions options)
    {
        this.spec = spec;
        this.options = options;
    }

    @Override
    public int getAsInt()
    {
        final SourceTree sources = SourceTree.find();
        final Instance instance = new Instance(
            Objects.requireNonNullElse(options.dir(), sources.defaultInstanceDir().resolveSibling("chaos-site")));
        final TemporaryExchange own = new TemporaryExchange(sources, instance);
        if (null != options.dir())
        {
            TemporaryExchange.requireEmpty(spec, options.dir());
        }
        final Progress progress = new Progress(System.out);
        progress.say("starting a temporary exchange; log: " + own.log());
        return own.useUnlocked(InstanceSettings.create(options.ports().givenOrFree(), Profile.DURABLE), (exchange) ->
            new SiteChaosScenario(instance, exchange, progress, options).run()) ? 0 : 1;
    }
}
