package io.lockstep.deploy.chaos;

import io.lockstep.client.OrderRequest;
import io.lockstep.deploy.chaos.PacedOrders.Acknowledged;
import io.lockstep.deploy.cluster.ClusterClients;
import io.lockstep.deploy.command.ChaosCommand.SiteOptions;
import io.lockstep.deploy.instance.DirectoryTree;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.parts.BridgeStatus;
import io.lockstep.deploy.parts.ExchangeParts;
import io.lockstep.deploy.parts.Json;
import io.lockstep.deploy.parts.LocalExchange;
import io.lockstep.deploy.parts.NodeStatus;
import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.Foreground;
import io.lockstep.deploy.process.LauncherScript;
import io.lockstep.deploy.process.Progress;
import io.lockstep.deploy.process.Readiness;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.tools.BlockingClient;
import io.lockstep.tools.Reply;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Destroys all nodes under load and promotes the standby, with the commands that an operator would run. */
final class SiteChaosScenario
{
    private static final long LOAD_MS = 5_000;
    /** The time for the last acknowledgements and events to arrive. It counts towards the outage. */
    private static final long DRAIN_MS = 300;

    private final Instance instance;
    private final LocalExchange exchange;
    private final Progress progress;
    private final SiteOptions options;
    private final List<String> nodes;
    private int lackingCount;
    private int listedCount;
    private int faultCount;
    private int mostLacking;
    private long longestOutageMs;

    SiteChaosScenario(
        final Instance instance, final LocalExchange exchange, final Progress progress, final SiteOptions options)
    {
        this.instance = instance;
        this.exchange = exchange;
        this.progress = progress;
        this.options = options;
        nodes = instance.processNames().stream().filter((name) -> name.startsWith(Instance.NODE)).toList();
    }

    /** Returns true if no round found a fault. */
    boolean run()
    {
        instance.setStandby(true);
        final Set<String> names = new HashSet<>(instance.processNames());
        if (!options.hasStores())
        {
            Instance.STORES.forEach(names::remove);
            names.remove(Instance.BRIDGE);
        }
        exchange.up(names);
        ClusterMarket.create(instance);
        for (int round = 1; round <= options.rounds(); round++)
        {
            runRound(round);
        }
        progress.say(String.format(Locale.ROOT,
            "%d rounds at %d orders/s: %d acknowledged orders lacking, %d of them listed; at most %.3f s of orders " +
            "(aim: under 1 s); trading again after at most %.1f s (aim: under 60 s); %d faults",
            options.rounds(), options.rate(), lackingCount, listedCount, mostLacking / (double)options.rate(),
            longestOutageMs / 1e3, faultCount));
        return 0 == faultCount;
    }

    private void runRound(final int round)
    {
        awaitFollowers();
        final Set<Path> earlierRecords = records();
        final List<Acknowledged> orders;
        final long destroyedMs;
        try (PacedOrders load = new PacedOrders(instance, "r" + round + "-", options.rate()))
        {
            load.runFor(LOAD_MS, true);
            if (options.blindMs() > 0)
            {
                exchange.supervisor().kill(Instance.STANDBY);
                load.runFor(options.blindMs(), true);
            }
            destroyedMs = progress.elapsedMs();
            // No node may outlive another long enough to send what it has.
            nodes.stream().map((node) -> ProcessHandle.of(exchange.supervisor().livePid(node).orElseThrow()))
                .toList().forEach((process) -> process.ifPresent(ProcessHandle::destroyForcibly));
            load.runFor(DRAIN_MS, false);
            orders = load.acknowledged();
        }
        for (final String node : nodes)
        {
            exchange.supervisor().kill(node);
            DirectoryTree.delete(instance.data(node));
        }
        final long journaledSeq = new BridgeStatus(instance).storedSeqs("journal")[0];
        progress.say("round " + round + ": the nodes and their data are destroyed");
        launch("promote");
        launch("loss", "apply");
        launch("open");
        try (BlockingClient client = ClusterClients.connect(instance, Instance.GATEWAY))
        {
            trade(client, "r" + round);
            final long outageMs = progress.elapsedMs() - destroyedMs;
            longestOutageMs = Math.max(longestOutageMs, outageMs);
            final List<Acknowledged> lacking = orders.stream().filter((order) -> isUnknown(client, order)).toList();
            progress.say(String.format(Locale.ROOT,
                "round %d: %d orders acknowledged, %d lacking (%.3f s of orders); trading again after %.1f s",
                round, orders.size(), lacking.size(), lacking.size() / (double)options.rate(), outageMs / 1e3));
            check(orders, lacking, listedOrders(earlierRecords), journaledSeq);
        }
    }

    /** A promotion without stores leaves the bridge stopped. */
    private void awaitFollowers()
    {
        if (!exchange.runningNames().contains(Instance.BRIDGE))
        {
            exchange.start(Instance.BRIDGE);
        }
        final long eventSeq = Json.number(new NodeStatus(instance).of(0).get("eventSeq"));
        if (!Await.until(Await.TIMEOUT_MS, () -> new BridgeStatus(instance).storedSeqs("journal")[0] >= eventSeq))
        {
            throw new CommandFailure("the bridge does not follow the nodes; see " + instance.log(Instance.BRIDGE));
        }
        final Readiness standby = new ExchangeParts(SourceTree.find(), instance).standby().readiness();
        if (!Await.until(Await.TIMEOUT_MS, () -> standby.reasonNotReady().isEmpty()))
        {
            throw new CommandFailure("the standby is not ready: " + standby.reasonNotReady());
        }
    }

    private void launch(final String... arguments)
    {
        final Path log = instance.log("commands");
        final ProcessBuilder command = new ProcessBuilder(LauncherScript.program())
            .redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        command.command().addAll(List.of(arguments));
        command.command().addAll(List.of("--dir", instance.dir().toString()));
        command.environment().put("LOCKSTEP_SKIP_BUILD", "1");
        if (0 != Foreground.run(arguments[0], command, Await.TIMEOUT_MS))
        {
            throw new CommandFailure(String.join(" ", arguments) + " has failed; see " + log);
        }
    }

    /** One of the two orders meets the other, or an order that was resting. */
    private static void trade(final BlockingClient client, final String prefix)
    {
        final OrderRequest request = new OrderRequest();
        final Reply sell = client.send((commands) -> commands.newOrder(PacedOrders.order(request, true, prefix + "s")));
        final Reply buy = client.send((commands) -> commands.newOrder(PacedOrders.order(request, false, prefix + "b")));
        if (!"FILLED".equals(sell.orderStatus()) && !"FILLED".equals(buy.orderStatus()))
        {
            throw new CommandFailure("the promoted exchange does not trade: " + sell + ", " + buy);
        }
    }

    private static boolean isUnknown(final BlockingClient client, final Acknowledged order)
    {
        final Reply reply = client.send((commands) ->
            commands.queryOrder(order.accountId(), ClusterMarket.INSTRUMENT, 0, order.clientOrderId()));
        if (null == reply.rejectCode())
        {
            throw new CommandFailure("no reply to the query for order " + order.clientOrderId());
        }
        return RejectCode.UNKNOWN_ORDER == reply.rejectCode();
    }

    private void check(
        final List<Acknowledged> orders, final List<Acknowledged> lacking, final Set<String> listed,
        final long journaledSeq)
    {
        lackingCount += lacking.size();
        mostLacking = Math.max(mostLacking, lacking.size());
        if (orders.isEmpty() || !lacking.equals(orders.subList(orders.size() - lacking.size(), orders.size())))
        {
            faultCount++;
            progress.say("  FAULT: no order was acknowledged, or the lacking ones are not the last");
        }
        for (final Acknowledged order : lacking)
        {
            final boolean isListed = listed.remove(order.orderId() + " " + order.clientOrderId());
            final boolean isFault = !isListed && order.eventSeq() <= journaledSeq;
            listedCount += isListed ? 1 : 0;
            faultCount += isFault ? 1 : 0;
            progress.say("  order " + order.orderId() + " (" + order.clientOrderId() + "): " + (isListed ? "listed" :
                isFault ? "FAULT: not listed, although the bridge had it" : "not listed; it never reached the bridge"));
        }
        for (final Acknowledged order : orders)
        {
            if (listed.contains(order.orderId() + " " + order.clientOrderId()))
            {
                faultCount++;
                progress.say("  FAULT: order " + order.orderId() + " is listed as lost, but the exchange has it");
            }
        }
    }

    private Set<Path> records()
    {
        return Stream.ofNullable(instance.data("losses").toFile().listFiles(File::isDirectory))
            .flatMap(Arrays::stream).map(File::toPath).collect(Collectors.toSet());
    }

    /** The order id and the client order id of each placed order in the new records of lost changes. */
    private Set<String> listedOrders(final Set<Path> earlierRecords)
    {
        final Set<String> listed = new HashSet<>();
        try
        {
            for (final Path record : records().stream().filter((path) -> !earlierRecords.contains(path)).toList())
            {
                final List<String> lines = Files.readAllLines(record.resolve("orders.csv"));
                final List<String> columns = List.of(lines.get(0).split(","));
                lines.stream().map((line) -> line.split(",", -1))
                    .filter((row) -> "PLACED".equals(row[columns.indexOf("change")])).forEach((row) ->
                    listed.add(row[columns.indexOf("order_id")] + " " + row[columns.indexOf("client_order_id")]));
            }
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        return listed;
    }
}
