package io.lockstep.deploy.chaos.fault;

import io.lockstep.deploy.chaos.disk.Damage;
import io.lockstep.deploy.chaos.disk.DamageKind;
import io.lockstep.deploy.chaos.disk.FileCorrupter;
import io.lockstep.deploy.chaos.disk.FileKind;
import io.lockstep.deploy.chaos.disk.FolderCopier;
import io.lockstep.deploy.chaos.disk.Segment;
import io.lockstep.deploy.chaos.disk.Span;
import io.lockstep.deploy.chaos.fault.NodeController.Ending;
import io.lockstep.deploy.chaos.topology.Topology;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.CommandFailure;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Executes one fault whose damage is drawn from {@link Damage#ALL}. Some node always keeps an intact copy of every
 * committed byte, so the exchange must recover without help. Not thread-safe.
 */
final class RandomDamageExecutor
{
    /** Enough for a whole block that the peer lacks. */
    private static final int LAG_BYTES = 2 * FileCorrupter.BLOCK_LENGTH;
    private static final int FAULTS_TO_A_SNAPSHOT = 8;
    private static final long SNAPSHOT_MS = 8_000;
    private static final int FAULTS_TO_A_COPY = 6;
    private static final int ABSENCES_TO_A_LONG_ONE = 12;
    /** The log decides what was acknowledged, so one draw in this many is reserved for it. */
    private static final int DRAWS_TO_THE_LOG = 3;
    private static final int MAX_DRAWS = 1_000;
    private static final Damage EARLIER_FOLDER = new Damage(FileKind.FOLDER, DamageKind.EARLIER);

    private final DiskFaultExecutor.Context context;
    private final NodeController nodes;
    private final Random random;
    private final Map<Integer, Damage> damages = new TreeMap<>();

    RandomDamageExecutor(final DiskFaultExecutor.Context context, final Random random)
    {
        this.context = context;
        this.random = random;
        nodes = context.nodes();
    }

    void execute(final ChaosFault fault)
    {
        final boolean isSnapshotDue = 0 == random.nextInt(FAULTS_TO_A_SNAPSHOT);
        if (!nodes.haveSnapshots())
        {
            nodes.takeSnapshots();
        }
        else if (isSnapshotDue && !nodes.tryTakeSnapshots(SNAPSHOT_MS))
        {
            context.progress().say("the next fault begins during a snapshot");
        }
        final int victim = random.nextBoolean() ? context.leader() : context.follower();
        final int witness = context.leader() + context.follower() - victim;
        switch (fault)
        {
            case FILE_DAMAGED -> damageStopped(victim, List.of(victim), Map.of());
            case DAMAGE_PEER_LAGS -> withLaggingPeer(victim);
            case DAMAGE_PEER_ABSENT -> withAbsentPeer(victim, witness);
            case DAMAGE_ON_ALL_NODES -> onAllNodes();
            case DAMAGE_WHILE_RUNNING -> whileRunning();
            default -> throw new IllegalArgumentException("not a fault with a random damage: " + fault.words());
        }
        context.checker().awaitRecovery();
        if (DiskFaultExecutor.WITH_WITHDRAWAL.contains(fault))
        {
            context.probe().requirePaidOnce();
        }
        // Read the damaged nodes' events before the scrub, so that a replay hits the damage first. The end of each
        // round checks the events of all nodes.
        context.checker().requireAllEvents(
            damages.keySet().stream().filter((node) -> FileKind.EVENTS == damages.get(node).file()).toList());
        context.checker().scrub(damages.keySet());
    }

    /**
     * Commits a withdrawal and further commands while the peer is away. Half of the time, the returned spans aim the
     * damage at the entries that the peer lacks.
     */
    private Map<FileKind, Span> commitWithoutPeer(final Runnable removePeer, final boolean isAlwaysAimed)
    {
        final long[] from = new long[2];
        context.probe().pay(() ->
        {
            removePeer.run();
            from[0] = nodes.lowest(context.majority(), NodeController.LOG_POSITION);
            from[1] = nodes.lowest(context.majority(), NodeController.EVENT_POSITION);
        });
        nodes.awaitApplied(context.majority(), from[0] + LAG_BYTES);
        final boolean isAimed = random.nextBoolean();
        return applied(context.majority(), isAimed || isAlwaysAimed ? from[0] : 0, isAimed ? from[1] : 0);
    }

    private Map<FileKind, Span> applied(final List<Integer> holders, final long logFrom, final long eventsFrom)
    {
        return Map.of(
            FileKind.LOG, new Span(logFrom, nodes.lowest(holders, NodeController.LOG_POSITION)),
            FileKind.EVENTS, new Span(eventsFrom, nodes.lowest(holders, NodeController.EVENT_POSITION)));
    }

    private void killPeer()
    {
        nodes.stop(List.of(context.peer()), Ending.SIGKILL);
    }

    /** The damaged node meets the lagging one. Half of the time, the only intact copy is down then. */
    private void withLaggingPeer(final int victim)
    {
        final Map<FileKind, Span> spans = commitWithoutPeer(() -> nodes.cutOff(context.peer()), false);
        damageStopped(victim, random.nextBoolean() ? context.majority() : List.of(victim), spans);
        nodes.start(List.of(victim));
        nodes.heal();
    }

    /** The damaged node and the absent one start first. The witness, which has the only intact copy, is last. */
    private void withAbsentPeer(final int victim, final int witness)
    {
        final boolean isLong = 0 == random.nextInt(ABSENCES_TO_A_LONG_ONE);
        damageStopped(victim, context.majority(), commitWithoutPeer(this::killPeer, false));
        nodes.start(List.of(victim, context.peer()));
        // An outdated copy of the data folder is internally consistent, and only the witness can tell that it lacks
        // commands. So the witness does not stay down in that case.
        if (isLong && !EARLIER_FOLDER.equals(damages.get(victim)))
        {
            context.progress().say(Instance.node(witness) + " stays down until the others stop waiting for it");
            if (Await.until(NodeController.BEYOND_GATE_TIMEOUT_MS, nodes::hasLeader))
            {
                context.probe().requirePaidOnce();
            }
        }
    }

    /** One node gets any damage. The others get local damage to their log or events, at places of their own. */
    private void onAllNodes()
    {
        context.probe().pay(() -> {});
        final Map<FileKind, Span> common = applied(Topology.NODES, commonStart(FileKind.LOG), 0);
        final List<Integer> order = new ArrayList<>(Topology.NODES);
        Collections.shuffle(order, random);
        final Ending ending = nodes.anyEnding(random);
        nodes.stop(Topology.NODES, ending);
        for (int i = 0; i < order.size(); i++)
        {
            final boolean isLast = order.size() - 1 == i;
            final Map<FileKind, Span> spans = Map.of(FileKind.LOG, common.get(FileKind.LOG).part(i, order.size()),
                FileKind.EVENTS, common.get(FileKind.EVENTS).part(i, order.size()));
            damage(order.get(i), "after " + ending, spans,
                (damage) -> isLast || damage.kind().isLocal() && spans.containsKey(damage.file()));
        }
    }

    /** A node that was rebuilt has no log before its first snapshot. */
    private long commonStart(final FileKind kind)
    {
        return Topology.NODES.stream().map((node) -> Segment.list(context.topology().dataDir(node), kind))
            .mapToLong((segments) -> segments.stream().mapToLong(Segment::startPosition).min().orElse(0))
            .max().orElseThrow();
    }

    /** The peer catches up from the leader's damaged log, or a reader from its damaged events. */
    private void whileRunning()
    {
        final Map<FileKind, Span> spans = commitWithoutPeer(this::killPeer, true);
        keepCopy(context.peer());
        damage(context.leader(), "while it leads", spans,
            (damage) -> damage.kind().isLocal() && spans.containsKey(damage.file()));
    }

    private void damageStopped(final int victim, final List<Integer> stopped, final Map<FileKind, Span> spans)
    {
        final Ending ending = nodes.anyEnding(random);
        nodes.stop(stopped, ending);
        stopped.stream().filter((node) -> node != victim).forEach(this::keepCopy);
        damage(victim, "after " + ending + " of nodes " + stopped, spans, (damage) -> true);
    }

    /**
     * Sometimes refreshes the copy of a stopped, intact node's data. Later faults use that copy to put back outdated
     * files.
     */
    private void keepCopy(final int node)
    {
        if (0 == random.nextInt(FAULTS_TO_A_COPY) || !Files.exists(earlierDir(node)))
        {
            FolderCopier.copy(context.topology().dataDir(node), earlierDir(node));
        }
    }

    private Path earlierDir(final int node)
    {
        return context.topology().endpoints().instance().dir().resolve("earlier").resolve(Instance.node(node));
    }

    private void damage(
        final int node, final String when, final Map<FileKind, Span> spans, final Predicate<Damage> isAllowed)
    {
        final FileCorrupter corrupter = new FileCorrupter(context.topology().dataDir(node), earlierDir(node), random);
        for (int i = 0; i < MAX_DRAWS; i++)
        {
            final Damage damage = draw();
            final Optional<String> done = isAllowed.test(damage) ?
                corrupter.apply(damage, spans.getOrDefault(damage.file(), Span.ALL)) : Optional.empty();
            if (done.isPresent())
            {
                damages.put(node, damage);
                context.totals().damageCount++;
                context.progress().say(Instance.node(node) + ", " + when + ", " + done.get());
                return;
            }
        }
        throw new CommandFailure("nothing to damage in " + context.topology().dataDir(node) + " within " + spans);
    }

    private Damage draw()
    {
        final FileKind file = 0 == random.nextInt(DRAWS_TO_THE_LOG) ?
            FileKind.LOG : FileKind.values()[random.nextInt(FileKind.values().length)];
        final List<Damage> choices = Damage.ALL.stream().filter((damage) -> file == damage.file()).toList();
        return choices.get(random.nextInt(choices.size()));
    }
}
