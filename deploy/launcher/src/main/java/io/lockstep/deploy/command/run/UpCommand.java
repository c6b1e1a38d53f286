package io.lockstep.deploy.command.run;

import io.lockstep.deploy.cluster.SbeGenesis;
import io.lockstep.deploy.command.DefaultsOption;
import io.lockstep.deploy.command.InstanceCommand;
import io.lockstep.deploy.command.PortOptions;
import io.lockstep.deploy.instance.EventArchiveLink;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceLock;
import io.lockstep.deploy.instance.InstanceSettings;
import io.lockstep.deploy.instance.InstanceSettings.Profile;
import io.lockstep.deploy.instance.OwnStores;
import io.lockstep.deploy.instance.PortLayout;
import io.lockstep.deploy.instance.Ports;
import io.lockstep.deploy.instance.ScyllaLink;
import io.lockstep.deploy.parts.ExchangeParts;
import io.lockstep.deploy.parts.LocalExchange;
import io.lockstep.deploy.parts.SmallMachineOverlay;
import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.deploy.parts.StartGuard;
import io.lockstep.deploy.parts.probe.NodeStatusClient;
import io.lockstep.deploy.process.AbortShutdownHook;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.Progress;
import io.lockstep.market.LiveMarket;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The {@code up} command: starts missing processes and waits until they are ready. They outlive the command. */
@Command(
    name = "up",
    sortOptions = false,
    description = "Start three nodes, the gateway, the bridge, Kafka and Cassandra, and wait until all are ready. " +
        "Orders are accepted before the stores are up.",
    footer = {
        "",
        "The first start creates configuration and keys in DIR. Later starts keep the data and start only missing " +
            "processes. Ctrl-C stops the processes started so far.",
        "With " + ScyllaLink.VARIABLE + "=/usr/bin/scylla, a new instance runs that program in place of Cassandra."})
public final class UpCommand extends InstanceCommand
{
    public static final long DEFAULT_SEED = 1;

    @Mixin
    private DefaultsOption defaults;

    @Option(names = "--profile", paramLabel = "durable|fast",
        description = "durable (default): nodes fsync their log before they acknowledge. fast: no fsync, so a power " +
            "cut of all nodes loses acknowledged orders.")
    private Profile profile;

    @Option(names = "--market",
        description = "Create BTCUSDT and other markets and funded accounts with API keys, and simulate trading. The " +
            "setting persists across restarts.")
    private boolean market;

    @Option(names = "--market-seed", paramLabel = "N",
        description = "Random seed of the market simulator. Implies --market. Default: 1")
    private Long marketSeed;

    @Option(names = "--market-depth", paramLabel = "N",
        description = "Price levels that the simulator quotes on each side of a book, up to " +
            LiveMarket.MAX_BOOK_LEVELS + ". Implies --market. The setting persists across restarts. Default: " +
            LiveMarket.MIN_BOOK_LEVELS)
    private Integer marketDepth;

    @Option(names = "--low-latency", arity = "0..1", paramLabel = "true|false",
        description = "Tune the nodes for the lowest latency that this machine's cores allow, and print the cost in " +
            "processor time. It does not change the profile. The setting persists across restarts.")
    private Boolean isLowLatency;

    @Option(names = "--overlay", arity = "0..1", paramLabel = "true|false",
        description = "false: run the nodes and the bridge with the settings of an installation, without the tuning " +
            "for one small machine that up prints. The setting persists across restarts. Default: true")
    private Boolean hasOverlay;

    @Option(names = "--testing", arity = "0..1", paramLabel = "true|false",
        description = "Allow the command bad-day, which injects faults for one API key. Never use it with real " +
            "money. The setting persists across restarts.")
    private Boolean isTesting;

    @Option(names = "--event-archive", paramLabel = "FOLDER",
        description = "Copy the recorded events into this folder, so that the nodes can delete them with no " +
            "function lost. The setting persists across restarts.")
    private Path eventArchive;

    @Option(names = "--fix", arity = "0..1", paramLabel = "true|false",
        description = "Serve FIX over TLS with a generated certificate: order entry on port 9000, drop copy on 9001 " +
            "and market data on 9002. With another gateway port they begin 40 above it. The setting persists " +
            "across restarts.")
    private Boolean hasFix;

    @Option(names = "--gateways", paramLabel = "N",
        description = "Run 1 to " + PortLayout.MAX_GATEWAYS + " gateways, which share all API keys. The second " +
            "listens 7 ports above the first. The setting persists across restarts. Default: 1")
    private Integer gateways;

    @Option(names = "--standby", arity = "0..1", paramLabel = "true|false",
        description = "Also run a standby, which follows the nodes as another site would. The setting persists " +
            "across restarts.")
    private Boolean hasStandby;

    @Option(names = "--feed", arity = "0..1", paramLabel = "true|false",
        description = "Also run feed-a and feed-b, which send the order-by-order feed over Aeron UDP and WebSocket. " +
            "The setting persists across restarts.")
    private Boolean hasFeed;

    @Option(names = "--stores", paramLabel = "FILE",
        description = "Use servers that already run: FILE has the bridge's cql.* keys, its kafka.* keys, or both. " +
            "The setting persists across restarts.")
    private Path storesFile;

    @Option(names = "--no-stores",
        description = "Do not start Cassandra, Kafka and the bridge. A later up starts them, and they catch up from " +
            "the first event.")
    private boolean withoutStores;

    @Option(names = "--no-warm-up",
        description = "Do not warm up Cassandra's JIT, which takes 15 s and happens on four cores or fewer. Rows " +
            "then lag longer if heavy load starts at once.")
    private boolean withoutWarmUp;

    @Mixin
    private PortOptions ports;

    @Option(names = "--only", paramLabel = "NAME", split = ",",
        description = "Start these processes only: cassandra, kafka, node0, node1, node2, bridge, gateway, market, " +
            "feed-a, feed-b, standby.")
    private List<String> only = List.of();

    @Override
    public Integer call()
    {
        require(null == gateways || gateways >= 1 && gateways <= PortLayout.MAX_GATEWAYS,
            "--gateways must be 1 to " + PortLayout.MAX_GATEWAYS + ", not " + gateways);
        require(
            null == marketDepth ||
            marketDepth >= LiveMarket.MIN_BOOK_LEVELS && marketDepth <= LiveMarket.MAX_BOOK_LEVELS,
            "--market-depth must be " + LiveMarket.MIN_BOOK_LEVELS + " to " + LiveMarket.MAX_BOOK_LEVELS + ", not " +
            marketDepth);
        final OwnStores stores = OwnStores.read(storesFile);
        final Instance instance = instance();
        final Progress progress = new Progress(System.out);
        final LocalExchange exchange = new LocalExchange(SourceTree.find(), instance, progress, new SbeGenesis());
        if (!withoutWarmUp)
        {
            exchange.enableWarmUp();
        }
        return InstanceLock.whileHeld(instance, () ->
        {
            if (instance.exists())
            {
                // Check before the options are applied, because --standby=false would hide the standby's copy.
                StartGuard.check(SourceTree.find(), instance, only.isEmpty() ? instance.processNames() : only);
            }
            final boolean changesTesting = changesTesting(instance, exchange);
            final boolean changesOverlay = changesOverlay(instance, exchange);
            final Path newArchive = newEventArchive(instance, exchange);
            exchange.setUp(wanted(instance, exchange), defaults.release());
            if (stores.isAny())
            {
                exchange.useStores(stores);
            }
            if (null != newArchive)
            {
                new EventArchiveLink(instance).set(newArchive);
            }
            if (changesTesting)
            {
                instance.setForTesting(isTesting);
            }
            if (changesOverlay)
            {
                instance.setOverlay(hasOverlay);
            }
            if (null != marketDepth && instance.setMarketDepth(marketDepth))
            {
                exchange.stop(Set.of(Instance.MARKET));
            }
            if (null != gateways)
            {
                exchange.setGatewayCount(gateways);
            }
            if (null != hasFeed)
            {
                exchange.setFeed(hasFeed);
            }
            if (null != hasFix)
            {
                exchange.setFix(hasFix);
            }
            if (null != hasStandby)
            {
                setStandby(instance, exchange);
            }
            final Set<String> names = names(instance);
            report(instance, exchange, AbortShutdownHook.during(exchange::abort, () -> exchange.up(names)));
            return 0;
        });
    }

    /**
     * Returns the folder to set up as the event archive, or null if none is named or it is the archive already. An
     * existing archive may be unmounted, and setting it up again would mark the empty mount point as an archive.
     */
    private Path newEventArchive(final Instance instance, final LocalExchange exchange)
    {
        final Path folder = null == eventArchive ? null : eventArchive.toAbsolutePath().normalize();
        if (null == folder || folder.equals(new EventArchiveLink(instance).folder()))
        {
            return null;
        }
        if (instance.exists() && !exchange.runningNames().isEmpty())
        {
            throw new CommandFailure("--event-archive: the exchange in " + instance.dir() +
                " is running; first stop it with: " + instance.command("down"));
        }
        return folder;
    }

    private void setStandby(final Instance instance, final LocalExchange exchange)
    {
        if (!hasStandby)
        {
            exchange.stopStandby();
            if (instance.hasStandby())
            {
                out().println("with the payout fence, withdrawals now wait for: " +
                    instance.command("admin lift-fence --reason TEXT"));
            }
        }
        instance.setStandby(hasStandby);
    }

    private boolean changesTesting(final Instance instance, final LocalExchange exchange)
    {
        final boolean isChange = null != isTesting && isTesting != instance.isForTesting();
        if (isChange && instance.exists() && exchange.runningNames().contains(Instance.GATEWAY))
        {
            throw new CommandFailure("the exchange in " + instance.dir() + " is running with --testing=" + !isTesting +
                "; first stop it with: " + instance.command("down"));
        }
        return isChange;
    }

    private boolean changesOverlay(final Instance instance, final LocalExchange exchange)
    {
        final boolean isChange = null != hasOverlay && hasOverlay != instance.hasOverlay();
        if (isChange && instance.exists() && !exchange.runningNames().isEmpty())
        {
            throw new CommandFailure("the exchange in " + instance.dir() + " is running with --overlay=" + !hasOverlay +
                "; first stop it with: " + instance.command("down"));
        }
        return isChange;
    }

    private InstanceSettings wanted(final Instance instance, final LocalExchange exchange)
    {
        final boolean isNew = !instance.exists();
        final boolean hasNewPorts =
            isNew || ports.given() || ports.free() && (exchange.lacksPorts() || lacksAddedPorts(instance, exchange));
        if (!hasNewPorts && null == profile && null == isLowLatency && !hasMarket())
        {
            return null;
        }
        final InstanceSettings kept =
            isNew ? InstanceSettings.create(PortLayout.defaults(), Profile.DURABLE) : instance.settings();
        final InstanceSettings settings = InstanceSettings.create(
            hasNewPorts ? ports.layout(kept.ports()) : kept.ports(), null == profile ? kept.profile() : profile)
            .withLowLatency(null == isLowLatency ? kept.isLowLatency() : isLowLatency);
        return !hasMarket() ? settings :
            settings.withMarket(null == marketSeed ? kept.marketSeed().orElse(DEFAULT_SEED) : marketSeed);
    }

    /** Whether a port is taken that the instance needs only once this command's options are applied. */
    private boolean lacksAddedPorts(final Instance instance, final LocalExchange exchange)
    {
        final PortLayout layout = instance.settings().ports();
        final List<Integer> needed = new ArrayList<>();
        final int gatewayCount = null == gateways ? instance.gatewayNames().size() : gateways;
        for (int number = 1; number <= gatewayCount; number++)
        {
            needed.add(layout.gateway(number));
            if (null == hasFix ? instance.hasFix() : hasFix)
            {
                needed.addAll(layout.fix(number));
            }
        }
        if (Boolean.TRUE.equals(hasFeed))
        {
            Instance.FEEDS.forEach((feed) -> needed.addAll(layout.byProcess().get(feed)));
        }
        if (Boolean.TRUE.equals(hasStandby))
        {
            needed.addAll(layout.byProcess().get(Instance.STANDBY));
        }
        if (hasMarket())
        {
            needed.add(layout.market());
        }
        return exchange.runningNames().isEmpty() && !needed.stream().allMatch(Ports::isFree);
    }

    private boolean hasMarket()
    {
        return market || null != marketSeed || null != marketDepth;
    }

    private Set<String> names(final Instance instance)
    {
        final List<String> all = instance.processNames();
        for (final String name : only)
        {
            require(all.contains(name), "unknown process " + name + "; expected one of " + String.join(", ", all));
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
        final PrintWriter out = out();
        if (started.isEmpty())
        {
            out.println("already running: " + String.join(", ", exchange.runningNames()) + " (" + instance.dir() + ")");
        }
        final PortLayout at = instance.settings().ports();
        out.println();
        if (exchange.runningNames().contains(Instance.GATEWAY))
        {
            instance.gatewayNames().stream().filter(exchange.runningNames()::contains).forEach((name) ->
                out.printf("%-8s http://127.0.0.1:%s%n", name, at.gateway(Instance.gatewayNumber(name))));
            if (instance.hasFix())
            {
                out.printf("fix      127.0.0.1:%s orders, %s drop copy, %s market data; TLS, trust %s%n",
                    at.fixOrderEntry(1), at.fixDropCopy(1), at.fixMarketData(1), instance.fixCertificate());
            }
            out.println("keys     " + instance.apiKeysFile().getParent());
        }
        Instance.FEEDS.stream().filter(exchange.runningNames()::contains).forEach((name) -> out.printf(
            "%-8s 127.0.0.1:%s (Aeron UDP), ws://127.0.0.1:%<s/feed%n", name, at.feed(Instance.FEEDS.indexOf(name))));
        OwnStores.of(instance).describe().forEach((store) -> out.println("store    " + store));
        if (exchange.runningNames().contains(Instance.MARKET))
        {
            out.println("traders  " + instance.traderKeys() + "  (API keys of funded accounts)");
        }
        if (instance.settings().isLowLatency() && started.contains(Instance.node(0)))
        {
            out.println("latency  " + new ExchangeParts(SourceTree.find(), instance)
                .tuning(exchange.runningNames().contains(Instance.BRIDGE)).cost());
        }
        if (started.contains(Instance.node(0)))
        {
            new SmallMachineOverlay(instance, exchange.runningNames().contains(Instance.BRIDGE)).describe()
                .forEach((line) -> out.println("overlay  " + line));
        }
        if (instance.isForTesting())
        {
            out.println("testing  faults can be injected: " + instance.command("bad-day start --key KEY"));
        }
        if (new NodeStatusClient(instance).of(0).get("closure") instanceof String closure && !"NONE".equals(closure))
        {
            out.println("closed   orders and withdrawals are rejected (" + closure + "): " + instance.command("open"));
        }
        out.println("logs     " + instance.log(Instance.GATEWAY).getParent());
        out.println("next     " + instance.command("status") + "    stop: " + instance.command("down"));
        out.flush();
    }
}
