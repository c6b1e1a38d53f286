package io.lockstep.deploy.chaos;

import io.lockstep.deploy.chaos.fault.FaultInjector;
import io.lockstep.deploy.chaos.fault.FaultScheduler;
import io.lockstep.deploy.chaos.fault.SettlementFaultPlan;
import io.lockstep.deploy.chaos.topology.Facility;
import io.lockstep.deploy.chaos.topology.LocalTopology;
import io.lockstep.deploy.chaos.topology.SecuredStoreSetup;
import io.lockstep.deploy.command.measure.ChaosOptions;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceSettings;
import io.lockstep.deploy.instance.InstanceSettings.Profile;
import io.lockstep.deploy.instance.StoreLayout;
import io.lockstep.deploy.parts.LocalExchange;
import io.lockstep.deploy.parts.jvm.CdsArchives;
import io.lockstep.deploy.process.Progress;
import io.lockstep.settings.Defaults;
import picocli.CommandLine.Model.CommandSpec;

import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** {@code chaos settlement}: a simulated market, and overlapping faults of the bridge, the stores and the leader. */
final class SettlementPreset extends Preset
{
    /** Number of full comparisons of the stores with the events in a long run. */
    private static final int CHECKS = 3;

    private final ChaosOptions.Settlement settlement;

    SettlementPreset(final CommandSpec spec, final ChaosOptions options, final Progress progress)
    {
        super(spec, options, progress);
        settlement = (ChaosOptions.Settlement)options.preset();
    }

    @Override
    String dirName()
    {
        return "chaos";
    }

    @Override
    String reasonNotIsolated()
    {
        return "is not needed";
    }

    @Override
    Defaults defaults()
    {
        return settlement.defaults();
    }

    @Override
    InstanceSettings settings()
    {
        return InstanceSettings.create(options.ports().givenOrFree(), Profile.FAST)
            .withMarket(options.seed()).withStores(settlement.stores());
    }

    @Override
    Scenario scenario(final Instance instance, final LocalExchange exchange, final String reasonNotIsolated)
    {
        final LocalTopology topology =
            new LocalTopology(instance, exchange, reasonNotIsolated, "", () -> start(instance, exchange));
        final MarketWorkload market = new MarketWorkload(topology, exchange, progress, journal);
        final int rounds = options.isShort() ? 1 : CHECKS;
        return new Scenario(topology, Facility.PROCESSES, market,
            IntStream.range(0, rounds).<Supplier<FaultInjector>>mapToObj((round) -> () -> new FaultScheduler(topology,
                market.replicas(), faults().part(round, rounds), new Random(options.seed() + round),
                journal::onRecovered)).toList(), List.of(), "");
    }

    private void start(final Instance instance, final LocalExchange exchange)
    {
        if (!options.isShort())
        {
            System.setProperty(CdsArchives.ALWAYS, "true");
        }
        if (settlement.stores().isSecured())
        {
            SecuredStoreSetup.start(instance, exchange, progress);
        }
        exchange.up(new TreeSet<>(instance.processNames()));
        if (!options.isShort())
        {
            exchange.keepClasses(Set.of(Instance.KAFKA, Instance.CASSANDRA, Instance.BRIDGE));
        }
    }

    private SettlementFaultPlan faults()
    {
        final SettlementFaultPlan defaults = defaultFaults();
        return new SettlementFaultPlan(
            Objects.requireNonNullElse(settlement.bridgeKills(), defaults.bridgeKills()),
            options.stores().has(Instance.KAFKA) ? 0 :
            Objects.requireNonNullElse(settlement.kafkaFaults(), defaults.kafkaFaults()),
            options.stores().has(Instance.CASSANDRA) ? 0 :
            Objects.requireNonNullElse(settlement.databaseFaults(), defaults.databaseFaults()),
            defaults.leaderKills(), defaults.wipes());
    }

    private SettlementFaultPlan defaultFaults()
    {
        final StoreLayout stores = settlement.stores();
        final boolean isSingle = StoreLayout.SINGLE.equals(stores);
        if (options.isShort())
        {
            return isSingle ? SettlementFaultPlan.SHORT : SettlementFaultPlan.oneOfEach(stores);
        }
        return isSingle ? SettlementFaultPlan.ofRounds(settlement.rounds()) :
            SettlementFaultPlan.ofRounds(settlement.rounds(), stores);
    }
}
