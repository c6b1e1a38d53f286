package io.lockstep.deploy.chaos;

import io.lockstep.deploy.command.ChaosCommand.SettlementOptions;
import io.lockstep.deploy.command.TemporaryExchange;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceSettings;
import io.lockstep.deploy.instance.InstanceSettings.Profile;
import io.lockstep.deploy.instance.StoreLayout;
import io.lockstep.deploy.parts.CdsArchives;
import io.lockstep.deploy.parts.LocalExchange;
import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.deploy.process.Progress;
import picocli.CommandLine.Model.CommandSpec;

import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;

/** Executes {@code chaos settlement} and returns its exit code. The launcher loads it by name. */
public final class SettlementChaosRunner implements IntSupplier
{
    /** Number of full comparisons of the stores with the events in a long run. */
    private static final int CHECKS = 3;

    private final CommandSpec spec;
    private final SettlementOptions options;

    public SettlementChaosRunner(final CommandSpec spec, final SettlementOptions options)
    {
        this.spec = spec;
        this.options = options;
    }

    @Override
    public int getAsInt()
    {
        final SourceTree sources = SourceTree.find();
        final Instance instance = new Instance(
            Objects.requireNonNullElse(options.dir(), sources.defaultInstanceDir().resolveSibling("chaos")));
        final TemporaryExchange own = new TemporaryExchange(sources, instance);
        if (null != options.dir())
        {
            TemporaryExchange.requireEmpty(spec, options.dir());
        }
        if (!options.isShort())
        {
            System.setProperty(CdsArchives.ALWAYS, "true");
        }
        final long seed = options.seed();
        final Progress progress = new Progress(System.out);
        progress.say("seed " + seed);
        progress.say("starting a temporary exchange; log: " + own.log());
        final InstanceSettings settings = InstanceSettings.create(options.ports().givenOrFree(), Profile.FAST)
            .withMarket(seed).withStores(options.stores());
        if (own.use(settings, (exchange) -> run(instance, exchange, progress, seed)))
        {
            return 0;
        }
        progress.say("to repeat these faults: --seed " + seed);
        return 1;
    }

    private boolean run(final Instance instance, final LocalExchange exchange, final Progress progress, final long seed)
    {
        if (options.stores().isSecured())
        {
            SecuredStoreSetup.start(instance, exchange, progress);
        }
        exchange.up(new TreeSet<>(instance.processNames()));
        if (!options.isShort())
        {
            exchange.keepClasses(Set.of(Instance.KAFKA, Instance.CASSANDRA, Instance.BRIDGE));
        }
        return new SettlementChaosScenario(instance, exchange, progress, seed).run(
            faults(), options.isShort() ? 1 : CHECKS, System.nanoTime() + TimeUnit.MINUTES.toNanos(options.minutes()));
    }

    private SettlementFaultPlan faults()
    {
        final SettlementFaultPlan defaults = defaultFaults();
        return new SettlementFaultPlan(
            Objects.requireNonNullElse(options.bridgeKills(), defaults.bridgeKills()),
            Objects.requireNonNullElse(options.kafkaFaults(), defaults.kafkaFaults()),
            Objects.requireNonNullElse(options.databaseFaults(), defaults.databaseFaults()),
            defaults.leaderKills(), defaults.wipes());
    }

    private SettlementFaultPlan defaultFaults()
    {
        final StoreLayout stores = options.stores();
        final boolean isSingle = StoreLayout.SINGLE.equals(stores);
        if (options.isShort())
        {
            return isSingle ? SettlementFaultPlan.SHORT : SettlementFaultPlan.oneOfEach(stores);
        }
        return isSingle ? SettlementFaultPlan.ofRounds(options.rounds()) :
            SettlementFaultPlan.ofRounds(options.rounds(), stores);
    }
}
