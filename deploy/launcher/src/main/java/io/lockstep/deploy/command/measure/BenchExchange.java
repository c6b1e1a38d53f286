package io.lockstep.deploy.command.measure;

import io.lockstep.deploy.command.TemporaryExchange;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceSettings;
import io.lockstep.deploy.instance.InstanceSettings.Profile;
import io.lockstep.deploy.instance.Ports;
import io.lockstep.deploy.parts.LocalExchange;
import io.lockstep.deploy.parts.OverrideReporter;
import io.lockstep.deploy.parts.SourceTree;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/**
 * Picocli mixin for a benchmark's temporary exchange. It has the settings of an installation, and prints those that the
 * benchmark or the user overrides.
 */
public final class BenchExchange
{
    public static final Set<String> NODES_AND_GATEWAY =
        Set.of(Instance.node(0), Instance.node(1), Instance.node(2), Instance.GATEWAY);

    @Option(names = "--overlay",
        description = "Give the temporary exchange the overlay of up. Without it, the settings are an installation's.")
    private boolean hasOverlay;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec benchmark;

    public Instance instance()
    {
        return new Instance(SourceTree.find().defaultInstanceDir().resolveSibling("bench-" + benchmark.name()));
    }

    static InstanceSettings installed()
    {
        return InstanceSettings.create(Ports.pickFree(), Profile.DURABLE);
    }

    /** Measures three nodes and a gateway, and returns the measurement's exit code. */
    public int run(final ToIntFunction<LocalExchange> measurement)
    {
        return run(installed(), (exchange) -> NODES_AND_GATEWAY, measurement);
    }

    /** @param preparation writes the overrides, and returns the processes to start. */
    int run(
        final InstanceSettings settings, final Function<LocalExchange, Set<String>> preparation,
        final ToIntFunction<LocalExchange> measurement)
    {
        final Instance instance = instance();
        final int[] code = {1};
        new TemporaryExchange(SourceTree.find(), instance).use(settings, (exchange) ->
        {
            System.err.println("starting a temporary exchange");
            instance.setOverlay(hasOverlay);
            final Set<String> processes = preparation.apply(exchange);
            // If no nodes are started, the benchmark itself acts as the bridge, so report the bridge's overrides.
            OverrideReporter.ofTemporaryExchange(
                instance, processes.contains(Instance.node(0)) ? processes : List.of(Instance.BRIDGE))
                .forEach(System.err::println);
            exchange.up(processes);
            code[0] = measurement.applyAsInt(exchange);
            return true;
        });
        return code[0];
    }
}
