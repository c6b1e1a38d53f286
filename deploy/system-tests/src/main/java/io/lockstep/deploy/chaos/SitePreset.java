package io.lockstep.deploy.chaos;

import io.lockstep.deploy.chaos.fault.SiteFaultInjector;
import io.lockstep.deploy.chaos.fault.Workload;
import io.lockstep.deploy.chaos.topology.Facility;
import io.lockstep.deploy.chaos.topology.LocalTopology;
import io.lockstep.deploy.chaos.topology.Topology;
import io.lockstep.deploy.command.measure.ChaosOptions;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.parts.LocalExchange;
import io.lockstep.deploy.process.Progress;
import picocli.CommandLine.Model.CommandSpec;

import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;

/** {@code chaos site}: in each round all nodes are destroyed under load, and the standby is promoted. */
final class SitePreset extends Preset
{
    private final ChaosOptions.Site site;

    SitePreset(final CommandSpec spec, final ChaosOptions options, final Progress progress)
    {
        super(spec, options, progress);
        site = (ChaosOptions.Site)options.preset();
    }

    @Override
    boolean locksInstance()
    {
        return false;
    }

    @Override
    String reasonNotIsolated()
    {
        return "is not needed";
    }

    @Override
    Scenario scenario(final Instance instance, final LocalExchange exchange, final String reasonNotIsolated)
    {
        final Topology topology = new LocalTopology(instance, exchange, reasonNotIsolated, "", () ->
        {
            instance.setStandby(true);
            exchange.up(instance.processNames().stream()
                .filter((name) -> site.hasStores() || !Instance.STORES.contains(name) && !Instance.BRIDGE.equals(name))
                .collect(Collectors.toSet()));
        });
        final Workload orders = new SiteWorkload(topology, progress, site.rate());
        return new Scenario(topology, Facility.PROCESSES, orders, Collections.nCopies(
            site.rounds(), () -> new SiteFaultInjector(topology, orders, journal, site.blindMs())), List.of(), "");
    }
}
