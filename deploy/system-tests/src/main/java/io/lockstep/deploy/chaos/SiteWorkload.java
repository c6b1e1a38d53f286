package io.lockstep.deploy.chaos;

import io.lockstep.client.OrderRequest;
import io.lockstep.deploy.chaos.fault.ChaosFault;
import io.lockstep.deploy.chaos.fault.RecoveryMonitor;
import io.lockstep.deploy.chaos.fault.ResponseMeter;
import io.lockstep.deploy.chaos.fault.Workload;
import io.lockstep.deploy.chaos.topology.Topology;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.parts.ExchangeParts;
import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.Progress;
import io.lockstep.deploy.process.Readiness;
import io.lockstep.json.Json;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.common.Side;
import io.lockstep.tools.BlockingClient;
import io.lockstep.tools.Reply;
import io.lockstep.util.UncheckedIo;
import org.agrona.CloseHelper;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Steady orders until the site is lost. The promoted exchange is then asked for every acknowledged one. */
final class SiteWorkload implements Workload
{
    /** The time for the last acknowledgements and events to arrive. It counts towards the outage. */
    private static final long DRAIN_MS = 300;

    private final Topology topology;
    private final Instance instance;
    private final Progress progress;
    private final int rate;
    private TrafficGenerator traffic;
    private CommandHistory history;
    private Set<Path> earlierRecords;
    private long destroyedMs;
    private long journaledSeq;
    private int lackingCount;
    private int listedCount;
    private int faultCount;
    private int mostLacking;
    private long longestOutageMs;

    private record Acknowledged(long accountId, long orderId, String clientOrderId, long eventSeq)
    {
    }

    /** @param rate orders per second. */
    SiteWorkload(final Topology topology, final Progress progress, final int rate)
    {
        this.topology = topology;
        this.instance = topology.endpoints().instance();
        this.progress = progress;
        this.rate = rate;
    }

    @Override
    public void start(final int round, final long seed)
    {
        if (0 == round)
        {
            TrafficGenerator.createMarket(topology.endpoints());
        }
        awaitFollowers();
        earlierRecords = records();
        history = new CommandHistory("r" + round);
        traffic = new TrafficGenerator(topology.endpoints(), history, new Random(seed), rate, true);
    }

    @Override
    public Map<String, ResponseMeter> meters()
    {
        return Map.of("over SBE", traffic.meter());
    }

    /** The clients stop, because their resends would reach the promoted exchange. */
    @Override
    public void onFault(final ChaosFault fault)
    {
        destroyedMs = progress.elapsedMs() - traffic.meter().silenceMs();
        RecoveryMonitor.pause(DRAIN_MS);
        close();
        journaledSeq = topology.storedSeqs("journal")[0];
    }

    @Override
    public boolean check(final boolean isLast)
    {
        final List<Acknowledged> orders = new ArrayList<>();
        history.acknowledgedOrders().forEach((id, order) -> orders.add(new Acknowledged(
            TrackedCommand.Kind.SELL == order.kind() ? TrafficGenerator.SELLER : TrafficGenerator.BUYER,
            order.answeredOrderId(), id, order.answeredSeq())));
        if (orders.size() != history.answeredCount())
        {
            throw new CommandFailure(history.answeredCount() - orders.size() + " orders were rejected");
        }
        try (BlockingClient client = topology.endpoints().connect(Instance.GATEWAY))
        {
            trade(client, history.nextId());
            final long outageMs = progress.elapsedMs() - destroyedMs;
            longestOutageMs = Math.max(longestOutageMs, outageMs);
            final List<Acknowledged> lacking = orders.stream().filter((order) -> isUnknown(client, order)).toList();
            progress.say(String.format(Locale.ROOT,
                "%d orders acknowledged, %d lacking (%.3f s of orders); trading again after %.1f s",
                orders.size(), lacking.size(), lacking.size() / (double)rate, outageMs / 1e3));
            check(orders, lacking, listedOrders());
        }
        return 0 == faultCount;
    }

    @Override
    public List<String> summary()
    {
        return List.of(String.format(Locale.ROOT,
            "at %d orders/s, %d acknowledged orders lacking, %d of them listed; at most %.3f s of orders " +
            "(aim: under 1 s); trading again after at most %.1f s (aim: under 60 s); findings %d",
            rate, lackingCount, listedCount, mostLacking / (double)rate, longestOutageMs / 1e3, faultCount));
    }

    @Override
    public void close()
    {
        CloseHelper.close(traffic);
        traffic = null;
    }

    /** A promotion without stores leaves the bridge stopped. */
    private void awaitFollowers()
    {
        if (!topology.isRunning(Instance.BRIDGE))
        {
            topology.start(Instance.BRIDGE);
        }
        final long eventSeq = Json.number(topology.status(0).get("eventSeq"));
        Await.require(Await.TIMEOUT_MS, () -> topology.storedSeqs("journal")[0] >= eventSeq,
            () -> "the bridge does not follow the nodes; see " + instance.log(Instance.BRIDGE));
        final Readiness standby = new ExchangeParts(SourceTree.find(), instance).standby().readiness();
        Await.require(Await.TIMEOUT_MS, () -> standby.reasonNotReady().isEmpty(),
            () -> "the standby is not ready: " + standby.reasonNotReady());
    }

    /** One of the two orders meets the other, or an order that was resting. */
    private static void trade(final BlockingClient client, final String prefix)
    {
        final OrderRequest request = new OrderRequest();
        final long price = TrafficGenerator.PRICE;
        final Reply sell =
            client.send((orders) -> orders.newOrder(TrafficGenerator.order(request, Side.SELL, price, prefix + "s")));
        final Reply buy =
            client.send((orders) -> orders.newOrder(TrafficGenerator.order(request, Side.BUY, price, prefix + "b")));
        if (!"FILLED".equals(sell.orderStatus()) && !"FILLED".equals(buy.orderStatus()))
        {
            throw new CommandFailure("the promoted exchange does not trade: " + sell + ", " + buy);
        }
    }

    private static boolean isUnknown(final BlockingClient client, final Acknowledged order)
    {
        final Reply reply = client.send((commands) ->
            commands.queryOrder(order.accountId(), TrafficGenerator.INSTRUMENT, 0, order.clientOrderId()));
        if (null == reply.rejectCode())
        {
            throw new CommandFailure("no reply to the query for order " + order.clientOrderId());
        }
        return RejectCode.UNKNOWN_ORDER == reply.rejectCode();
    }

    private void check(final List<Acknowledged> orders, final List<Acknowledged> lacking, final Set<String> listed)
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
    private Set<String> listedOrders()
    {
        final Set<String> listed = new HashSet<>();
        UncheckedIo.run(() ->
        {
            for (final Path record : records().stream().filter((path) -> !earlierRecords.contains(path)).toList())
            {
                final List<String> lines = Files.readAllLines(record.resolve("orders.csv"));
                final List<String> columns = List.of(lines.get(0).split(","));
                lines.stream().map((line) -> line.split(",", -1))
                    .filter((row) -> "PLACED".equals(row[columns.indexOf("change")])).forEach((row) ->
                    listed.add(row[columns.indexOf("order_id")] + " " + row[columns.indexOf("client_order_id")]));
            }
        });
        return listed;
    }
}
