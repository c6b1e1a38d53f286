package io.lockstep.deploy.chaos.fault;

import io.aeron.protocol.HeaderFlyweight;
import io.lockstep.deploy.chaos.disk.Damage;
import io.lockstep.deploy.chaos.disk.DamageKind;
import io.lockstep.deploy.chaos.disk.FileCorrupter;
import io.lockstep.deploy.chaos.disk.FileKind;
import io.lockstep.deploy.chaos.disk.FolderCopier;
import io.lockstep.deploy.chaos.disk.Segment;
import io.lockstep.deploy.chaos.disk.Span;
import io.lockstep.deploy.chaos.fault.NodeController.Ending;
import io.lockstep.deploy.chaos.topology.Topology;
import io.lockstep.deploy.instance.DirectoryTree;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.parts.TextFile;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.CommandFailure;

import java.nio.file.Path;
import java.util.List;
import java.util.Random;

/** Executes one disk fault with fixed steps. Each is the smallest case of one way to lose history. Not thread-safe. */
final class ScriptedDamageExecutor
{
    private static final String RESTORE = "lockstep restore";
    private static final long MOVE_MS = 10_000;

    private final DiskFaultExecutor.Context context;
    private final Topology topology;
    private final NodeController nodes;
    private final DamageChecker checker;
    private final WithdrawalProbe probe;

    ScriptedDamageExecutor(final DiskFaultExecutor.Context context)
    {
        this.context = context;
        topology = context.topology();
        nodes = context.nodes();
        checker = context.checker();
        probe = context.probe();
    }

    /** A withdrawal in the running leader's log looks like padding. The peer catches up from there, and then leads. */
    void flipLogType()
    {
        // With traffic, the periodic comparison of chain hashes would stop the peer before it could lead.
        context.workload().setPaused(true);
        probe.pay(() -> nodes.stop(List.of(context.peer()), Ending.SIGKILL));
        flipWithdrawal(context.leader(), HeaderFlyweight.TYPE_FIELD_OFFSET, 0);
        nodes.start(List.of(context.peer()));
        final boolean leads = Await.until(NodeController.TIMEOUT_MS, () -> moveLeaderTo(context.peer()));
        if (leads)
        {
            probe.requirePaidOnce();
        }
        context.workload().setPaused(false);
        checkRecovery(List.of(context.leader()));
        if (!leads)
        {
            throw new CommandFailure("never happened: " + Instance.node(context.peer()) + " leads");
        }
    }

    private boolean moveLeaderTo(final int node)
    {
        if (!topology.isNodeReady(node))
        {
            return false;
        }
        TextFile.write(topology.dataDir(node).resolve("move-leader-to-" + node), "");
        return Await.until(MOVE_MS, () -> node == topology.leader() && topology.isNodeReady(node));
    }

    /** A follower's log seems to end before a withdrawal. It starts with the peer, long before the intact leader. */
    void flipLogLength()
    {
        probe.pay(() -> nodes.stop(List.of(context.peer()), Ending.SIGKILL));
        nodes.stop(context.majority(), Ending.SIGKILL);
        flipWithdrawal(context.follower(), HeaderFlyweight.FRAME_LENGTH_FIELD_OFFSET + Integer.BYTES - 1, 7);
        nodes.start(List.of(context.follower(), context.peer()));
        if (Await.until(NodeController.BEYOND_GATE_TIMEOUT_MS, nodes::hasLeader))
        {
            probe.requirePaidOnce();
        }
        checkRecovery(List.of(context.follower()));
    }

    private void flipWithdrawal(final int node, final int headerOffset, final int bit)
    {
        // A client may have sent the withdrawal more than once.
        final List<Segment.Frame> frames = Segment.list(topology.dataDir(node), FileKind.LOG).stream()
            .flatMap((segment) -> segment.framesWith(probe.transferId()).stream()).toList();
        if (frames.isEmpty())
        {
            throw new ViolationException(
                "the log of " + Instance.node(node) + " lacks the acknowledged withdrawal " + probe.transferId());
        }
        for (final Segment.Frame frame : frames)
        {
            FileCorrupter.flipBit(frame.file(), frame.offset() + headerOffset, bit);
            onDamage(node, "a log segment: bit " + bit + " of byte " + headerOffset +
                " in the withdrawal's frame header, at position " + frame.position());
        }
    }

    /** Log replay cannot regenerate an event before the snapshot. First one node loses one, and then each its own. */
    void flipOldEvents(final Random random)
    {
        probe.pay(() -> {});
        final Span old = new Span(0, nodes.lowest(Topology.NODES, NodeController.EVENT_POSITION));
        nodes.takeSnapshots();
        for (final List<Integer> victims : List.of(List.of(context.follower()), Topology.NODES))
        {
            nodes.stop(victims, Ending.SIGTERM);
            for (final int node : victims)
            {
                onDamage(node, new FileCorrupter(topology.dataDir(node), keptDir(node), random)
                    .apply(new Damage(FileKind.EVENTS, DamageKind.PAYLOAD_BIT), old.part(node, Topology.NODES.size()))
                    .orElseThrow(() -> new CommandFailure(Instance.node(node) + " has no event in " + old)));
            }
            checkRecovery(victims);
        }
    }

    /** Only the lagging peer keeps its data. The exchange must stay stopped until an operator brings the rest back. */
    void emptyTwoDisks()
    {
        probe.pay(() -> nodes.cutOff(context.peer()));
        nodes.stop(context.majority(), Ending.SIGKILL);
        for (final int node : context.majority())
        {
            FolderCopier.copy(topology.dataDir(node), keptDir(node));
            topology.erase(node);
            onDamage(node, new Damage(FileKind.FOLDER, DamageKind.EMPTY).toString());
        }
        nodes.heal();
        nodes.start(context.majority());
        requireStopped();

        context.progress().say("the exchange stays stopped and names " + RESTORE + "; an operator puts the data back");
        context.totals().operatorActionCount++;
        nodes.stop(context.majority(), Ending.SIGKILL);
        for (final int node : context.majority())
        {
            FolderCopier.copy(keptDir(node), topology.dataDir(node));
            DirectoryTree.delete(keptDir(node));
        }
        checkRecovery(context.majority());
    }

    private void requireStopped()
    {
        final long responseCount = responseCount();
        if (Await.until(NodeController.BEYOND_GATE_TIMEOUT_MS, nodes::hasLeader))
        {
            probe.requirePaidOnce();
            throw new ViolationException("two empty nodes have elected " + Instance.node(topology.leader()));
        }
        if (responseCount() != responseCount)
        {
            throw new ViolationException("clients got responses although two nodes are empty");
        }
        for (final int node : context.majority())
        {
            final String reason = nodes.page(node, "/readyz").body().strip();
            if (!reason.contains(RESTORE))
            {
                throw new ViolationException(
                    "/readyz of the empty " + Instance.node(node) + " does not name " + RESTORE + ": " + reason);
            }
        }
    }

    private long responseCount()
    {
        return context.workload().meters().values().stream().mapToLong(ResponseMeter::count).sum();
    }

    private Path keptDir(final int node)
    {
        return topology.endpoints().instance().dir().resolve("removed").resolve(Instance.node(node));
    }

    private void onDamage(final int node, final String damage)
    {
        context.totals().damageCount++;
        context.progress().say(Instance.node(node) + ", " + damage);
    }

    private void checkRecovery(final List<Integer> damaged)
    {
        checker.awaitRecovery();
        probe.requirePaidOnce();
        checker.requireAllEvents(Topology.NODES);
        checker.scrub(damaged);
    }
}
