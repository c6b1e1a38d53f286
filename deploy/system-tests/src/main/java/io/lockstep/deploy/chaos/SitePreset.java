package io.lockstep.deploy.chaos;

import io.lockstep.deploy.chaos.fault.ChaosFault;
import io.lockstep.deploy.chaos.fault.FaultInjector;
import io.lockstep.deploy.chaos.fault.FaultJournal;
import io.lockstep.deploy.chaos.fault.SiteFaultInjector;
import io.lockstep.deploy.chaos.fault.Workload;
import io.lockstep.deploy.chaos.payout.PayoutWorkload;
import io.lockstep.deploy.chaos.payout.SiteOperator;
import io.lockstep.deploy.chaos.topology.Facility;
import io.lockstep.deploy.chaos.topology.LocalTopology;
import io.lockstep.deploy.chaos.topology.Topology;
import io.lockstep.deploy.command.measure.ChaosOptions;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.parts.LocalExchange;
import io.lockstep.deploy.process.LauncherScript;
import io.lockstep.deploy.process.Progress;
import picocli.CommandLine.Model.CommandSpec;

import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** {@code chaos site}: in each round all nodes are destroyed under load, and the standby is promoted. */
final class SitePreset extends Preset
{
    private static final List<ChaosFault> DISASTERS =
        List.of(ChaosFault.SITES_PARTITIONED, ChaosFault.SITE_RESTORED, ChaosFault.SITE_LOST);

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
        if (site.hasPayouts())
        {
            return payouts(instance, exchange, reasonNotIsolated);
        }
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

    /** Each site is a separate instance. */
    private Scenario payouts(final Instance instance, final LocalExchange exchange, final String reasonNotIsolated)
    {
        final SiteOperator sites = new SiteOperator(
            instance, Objects.toString(site.launcher(), LauncherScript.program()), site.hasStores());
        final Workload payouts = new PayoutWorkload(sites, progress, !options.isShort());
        return new Scenario(new LocalTopology(instance, exchange, reasonNotIsolated, "", sites::start),
            Facility.PROCESSES, payouts, IntStream.range(0, site.rounds()).<Supplier<FaultInjector>>mapToObj((round) ->
            () -> new DisasterInjector(payouts, journal, DISASTERS.get(round % DISASTERS.size()))).toList(),
            List.of(), "");
    }

    private record DisasterInjector(Workload payouts, FaultJournal journal, ChaosFault fault) implements FaultInjector
    {
        @Override
        public boolean step(final long nowMs)
        {
            payouts.onFault(fault);
            journal.onRecovered(fault);
            return false;
        }

        @Override
        public void cancelPending()
        {
            // The fault starts at once.
        }
    }
}
