package io.lockstep.deploy.chaos;

import io.lockstep.deploy.chaos.fault.ResponseMeter;
import io.lockstep.deploy.chaos.fault.Workload;
import io.lockstep.deploy.chaos.topology.Topology;
import io.lockstep.deploy.process.Progress;
import org.agrona.CloseHelper;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Steady commands, whose responses are compared with the events of every node. */
final class OrderWorkload implements Workload
{
    private static final int COMMANDS_PER_SECOND = 400;
    /**
     * A lower rate, because the gateway, the stores and eight hosts share the cores. It still measures a wait to within
     * 25 ms.
     */
    private static final int COMMANDS_PER_SECOND_WITH_GATEWAY = 40;

    private final Topology topology;
    private final Progress progress;
    private final boolean usesGateway;
    private final ReplicaChecker replicas;
    private final List<CommandHistory> histories = new ArrayList<>();
    private TrafficGenerator traffic;
    private GatewayOrderSender http;
    private Discrepancies found = Discrepancies.NONE;
    private long commandCount;
    private long answerCount;
    private int floodCount;

    /** @param usesGateway true to send orders over HTTP too. */
    OrderWorkload(final Topology topology, final Progress progress, final boolean usesGateway)
    {
        this.topology = topology;
        this.progress = progress;
        this.usesGateway = usesGateway;
        replicas = new ReplicaChecker(topology, progress);
    }

    @Override
    public void start(final int round, final long seed)
    {
        if (0 == round)
        {
            TrafficGenerator.createMarket(topology.endpoints());
        }
        histories.clear();
        traffic = new TrafficGenerator(topology.endpoints(), history("c" + round), new Random(seed),
            usesGateway ? COMMANDS_PER_SECOND_WITH_GATEWAY : COMMANDS_PER_SECOND, false);
        http = usesGateway ? new GatewayOrderSender(topology.endpoints(), history("h" + round)) : null;
    }

    private CommandHistory history(final String prefix)
    {
        histories.add(new CommandHistory(prefix));
        return histories.getLast();
    }

    @Override
    public Map<String, ResponseMeter> meters()
    {
        return null == http ? Map.of("over SBE", traffic.meter()) :
            Map.of("over SBE", traffic.meter(), "over HTTP", http.meter());
    }

    @Override
    public void setPaused(final boolean isPaused)
    {
        traffic.setPaused(isPaused);
    }

    @Override
    public List<String> overload()
    {
        try (OrderFlooder flooder = new OrderFlooder(topology.endpoints(), history("f" + floodCount++)))
        {
            final long startNs = System.nanoTime();
            final FloodTally tally = flooder.flood();
            tally.onUnknown(traffic.unknownCount(startNs));
            progress.say(tally.toString());
            return tally.findings();
        }
    }

    @Override
    public boolean check(final boolean isLast)
    {
        traffic.finish();
        progress.say(traffic.batchCount() + " messages were batches");
        // Require batches, except with a gateway: only the installed topology has one, and it may run a release without
        // batches.
        if (!usesGateway && 0 == traffic.batchCount())
        {
            throw new IllegalStateException("no message was a batch, so the faults have not tested batches");
        }
        return compare().isNone();
    }

    /** Stops the clients at once, and compares their responses with all nodes. */
    Discrepancies compare()
    {
        close();
        found = replicas.compare(histories);
        final long count = histories.stream().mapToLong(CommandHistory::size).sum();
        commandCount += count;
        answerCount += histories.stream().mapToLong(CommandHistory::answeredCount).sum();
        progress.say(count + " commands compared with all nodes: " + found);
        return found;
    }

    @Override
    public List<String> summary()
    {
        return List.of(0 == commandCount ? "no command was compared" : commandCount + " commands, " + answerCount +
            " answered: " + found + (found.isNone() ? ", state of all nodes equal" : ""));
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(traffic, http);
        traffic = null;
        http = null;
    }
}
