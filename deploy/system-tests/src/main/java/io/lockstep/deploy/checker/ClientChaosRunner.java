package io.lockstep.deploy.checker;

import io.lockstep.deploy.command.ChaosCommand.ClientOptions;
import io.lockstep.deploy.command.TemporaryExchange;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceSettings;
import io.lockstep.deploy.instance.InstanceSettings.Profile;
import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.deploy.process.Progress;
import picocli.CommandLine.Model.CommandSpec;

import java.util.Objects;
import java.util.function.IntSupplier;

/** Executes {@code chaos clients} and returns its exit code. The launcher loads it by name. */
public final class ClientChaosRunner implements IntSupplier
{
    private final CommandSpec spec;
    private final ClientOptions options;

    public ClientChaosRunner(final CommandSpec spec, final ClientOptions options)
    {
        this.spec = spec;
        this.options = options;
    }

    @Override
    public int getAsInt()
    {
        final SourceTree sources = SourceTree.find();
        final Instance instance = new Instance(
            Objects.requireNonNullElse(options.dir(), sources.defaultInstanceDir().resolveSibling("chaos-clients")));
        final TemporaryExchange own = new TemporaryExchange(sources, instance);
        if (null != options.dir())
        {
            TemporaryExchange.requireEmpty(spec, options.dir());
        }
        final Progress progress = new Progress(System.out);
        progress.say("starting a temporary exchange; log: " + own.log());
        final long seed = options.seed();
        return own.use(InstanceSettings.create(options.ports().givenOrFree(), Profile.FAST), (exchange) ->
            new ClientChaosScenario(instance, exchange, progress, options.isShort()).run(seed, options.seeds())) ?
                0 : 1;
    }
}
