package io.lockstep.deploy.command;

import io.lockstep.deploy.cluster.SbeGenesis;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceLock;
import io.lockstep.deploy.instance.InstanceSettings;
import io.lockstep.deploy.instance.InstanceSettings.Profile;
import io.lockstep.deploy.instance.PortLayout;
import io.lockstep.deploy.parts.LocalExchange;
import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.deploy.process.AbortOnInterrupt;
import io.lockstep.deploy.process.Progress;
import java.io.PrintWriter;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The {@code up} command: starts missing processes and waits until they are ready. They outlive the command. */
@Command(
    name = "up",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = "Start three nodes and the gateway, say when orders can be sent, then start Cassandra, Kafka and " +
        "the bridge, and return when all of them are ready.",
    footer = {
        "",
        "The first start makes configuration and keys in DIR. A later one goes on with the data that is there and " +
            "starts only what is not running. Ctrl-C stops what was started so far."})
public final class UpCommand implements Callable<Integer>
{
    private static final long DEFAULT_SEED = 1;

    @Spec
    private CommandSpec spec;

    @Mixin
    private InstanceOption instanceOption;

    @Option(names = "--profile", paramLabel = "durable|fast",
        description = "durable (default): nodes force their log to the disk before they acknowledge. " +
            "fast: they don't; a power cut of all nodes loses acknowledged orders.")
    private Profile profile;

    @Option(names = "--market",
        description = "Make BTCUSDT and other markets, accounts with money and API keys, and keep the markets " +
            "trading. Later starts of this exchange do so too.")
    private boolean market;

    @Option(names = "--market-seed", paramLabel = "N",
        description = "What the market does follows from this number. Implies --market. Default: 1")
    private Long marketSeed;

    @Option(names = "--no-stores",
        description = "Leave Cassandra, Kafka and the bridge out. A later up adds them, and they get every event.")
    private boolean withoutStores;

    @Mixin
    private PortOptions ports;

    @Option(names = "--only", paramLabel = "NAME", split = ",",
        description = "Start these processes only: cassandra, kafka, node0, node1, node2, bridge, gateway, market.")
    private List<String> only = List.of();

    UpCommand()
    {
    }

    @Override
    public Integer call()
    {
        final Instance instance = instanceOption.instance();
        final Progress progress = new Progress(System.out);
        final LocalExchange exchange = new LocalExchange(SourceTree.find(), instance, progress, new SbeGenesis());
        return InstanceLock.whileHeld(instance, () ->
        {
            exchange.setUp(wanted(instance, exchange));
            final Set<String> names = names(instance);
            report(instance, exchange, AbortOnInterrupt.during(exchange::abort, () -> exchange.up(names)));
            return 0;
        });
    }

    private InstanceSettings wanted(final Instance instance, final LocalExchange exchange)
    {
        final boolean isNew = !instance.exists();
        final boolean hasNewPorts = isNew || ports.given() || ports.free() && exchange.lacksPorts();
        if (!hasNewPorts && null == profile && !hasMarket())
        {
            return null;
        }
        final InstanceSettings kept =
            isNew ? InstanceSettings.create(PortLayout.defaults(), Profile.DURABLE) : instance.settings();
        final InstanceSettings settings = InstanceSettings.create(
            hasNewPorts ? ports.layout(kept.ports()) : kept.ports(), null == profile ? kept.profile() : profile);
        return !hasMarket() ? settings :
            settings.withMarket(null == marketSeed ? kept.marketSeed().orElse(DEFAULT_SEED) : marketSeed);
    }

    private boolean hasMarket()
    {
        return market || null != marketSeed;
    }

    private Set<String> names(final Instance instance)
    {
        final List<String> all = instance.processNames();
        for (final String name : only)
        {
            if (!all.contains(name))
            {
                throw new ParameterException(spec.commandLine(), "no process is called " + name + "; there are " +
                    String.join(", ", all));
            }
        }
        final Set<String> names = new LinkedHashSet<>(only.isEmpty() ? all : only);
        if (withoutStores)
        {
            names.removeAll(Instance.STORES);
            names.remove(Instance.BRIDGE);
        }
        return names;
    }

    private void report(final Instance instance, final LocalExchange exchange, final List<String> started)
    {
        final PrintWriter out = spec.commandLine().getOut();
        if (started.isEmpty())
        {
            out.println("already running: " + String.join(", ", exchange.runningNames()) + " (" + instance.dir() + ")");
        }
        final PortLayout at = instance.settings().ports();
        out.println();
        if (exchange.runningNames().contains(Instance.GATEWAY))
        {
            out.println("gateway  http://127.0.0.1:" + at.gateway());
            out.println("keys     " + instance.apiKeysFile().getParent());
        }
        if (exchange.runningNames().contains(Instance.MARKET))
        {
            out.println("traders  " + instance.traderKeys() + "  (API keys of accounts with money)");
        }
        out.println("logs     " + instance.log(Instance.GATEWAY).getParent());
        out.println("next     " + instance.command("status") + "    stop: " + instance.command("down"));
        out.flush();
    }
}
