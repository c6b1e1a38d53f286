package io.lockstep.deploy.hosts;

import io.lockstep.deploy.hosts.RestoreSupervisor.Milestone;

import java.util.List;
import java.util.stream.Stream;

/**
 * The steps of a restore, for {@code up} and for each installed host. A repeated run skips the work of the roles that
 * are restored, and only starts them. Two invariants give the order:
 * <ul>
 * <li>No gateway, feed or bridge meets the restored nodes with what it knows of the lost history.
 * <li>The journal has every event that a gateway could have acknowledged, before the record is made from it. Only a
 * journal that {@link #isFarBehind} is passed over, and only if the record can read an old node's data instead.
 * </ul>
 */
public final class RestoreProcedure
{
    /** The exit code while corrections are open, as that of the command loss. */
    public static final int OPEN = 3;
    public static final String REVIEW_ADVICE =
        "Next: read the record, waive what must not be applied, and repeat this without --review";

    private static final long FAR_BEHIND_EVENTS = 1_000_000;

    /** How far a run goes. A later run with a further goal continues. */
    public enum Goal
    {
        /** The machine has the prepared backup, and no step is taken. */
        PREPARED,
        /** The lost changes are recorded, and wait for a review. */
        RECORDED,
        /** Everything runs except the additional bridges, which wait until the exchange is opened. */
        SERVING,
        DONE
    }

    /** @param goal the earliest goal that needs this step. */
    private record Step(Goal goal, Runnable action)
    {
    }

    private final RestoreSupervisor machine;
    private final List<Step> steps = List.of(
        new Step(Goal.RECORDED, this::stopClients),
        new Step(Goal.RECORDED, this::stopBridge),
        new Step(Goal.RECORDED, this::stopNodes),
        new Step(Goal.RECORDED, this::restoreNodes),
        new Step(Goal.RECORDED, this::restoreStandby),
        new Step(Goal.RECORDED, this::recordLoss),
        new Step(Goal.SERVING, this::correct),
        new Step(Goal.SERVING, this::restoreClients),
        new Step(Goal.DONE, this::restoreOtherBridge));
    private final Goal goal;
    private int exitCode;

    public RestoreProcedure(final RestoreSupervisor machine, final Goal goal)
    {
        this.machine = machine;
        // Once the corrections are applied, nothing is left to review.
        this.goal = Goal.RECORDED == goal && machine.isRecorder() && !machine.isDue(Role.BRIDGE) ? Goal.DONE : goal;
    }

    /**
     * Whether a journal lacks many events that even the backup has. The bridge may be refilling it from the first
     * event, which takes time in proportion to the exchange's age.
     */
    public static boolean isFarBehind(final long journaledSeq, final long sharedSeq)
    {
        return journaledSeq + FAR_BEHIND_EVENTS < sharedSeq;
    }

    /** Returns the exit code. */
    public int run()
    {
        steps.stream().filter((step) -> step.goal.compareTo(goal) <= 0).forEach((step) -> step.action.run());
        return isHeldForReview() ? OPEN : exitCode;
    }

    public boolean isHeldForReview()
    {
        return Goal.RECORDED == goal;
    }

    private void stopClients()
    {
        Stream.of(Role.GATEWAY, Role.FEED).filter(machine::isDue).forEach(machine::stop);
    }

    private void stopBridge()
    {
        if (machine.isDue(Role.BRIDGE))
        {
            machine.await(Milestone.GATEWAYS_STOPPED);
            machine.completeJournal();
            machine.stop(Role.BRIDGE);
        }
    }

    private void stopNodes()
    {
        if (machine.isDue(Role.NODE))
        {
            machine.await(Milestone.CLIENTS_STOPPED);
            machine.stop(Role.NODE);
        }
    }

    private void restoreNodes()
    {
        restore(Role.NODE, () ->
        {
            machine.installNodes();
            machine.await(Milestone.OLD_NODES_STOPPED);
        });
        machine.await(Milestone.NODES_RUN);
    }

    /**
     * Sets the standby's copy aside. It belongs to the history that this restore abandons, and is a source for the
     * record of lost changes.
     */
    private void restoreStandby()
    {
        restore(Role.STANDBY, () ->
        {
            machine.stop(Role.STANDBY);
            machine.setAside(Role.STANDBY);
        });
    }

    private void recordLoss()
    {
        if (machine.isRecorder() && machine.isDue(Role.BRIDGE))
        {
            machine.recordLoss();
        }
    }

    private void correct()
    {
        if (machine.isRecorder())
        {
            exitCode = machine.correct();
            restore(Role.BRIDGE, () -> {});
        }
    }

    /**
     * Until the corrections are applied, a gateway could serve keys that were revoked after the backup. A feed finds
     * out by itself which of its checkpoints are of the lost history.
     */
    private void restoreClients()
    {
        restore(Role.GATEWAY, () ->
        {
            machine.setAside(Role.GATEWAY);
            machine.await(Milestone.CORRECTED);
        });
        restore(Role.FEED, () -> machine.await(Milestone.CORRECTED));
        machine.await(Milestone.GATEWAY_READY);
    }

    /**
     * The other bridges wait until the exchange is open. They lack the record of lost changes, which makes the
     * recording bridge pause balance.operations while corrections are open.
     */
    private void restoreOtherBridge()
    {
        if (!machine.isRecorder())
        {
            restore(Role.BRIDGE, () ->
            {
                machine.setAside(Role.BRIDGE);
                machine.await(Milestone.OPEN);
            });
        }
    }

    private void restore(final Role role, final Runnable work)
    {
        if (machine.isDue(role))
        {
            work.run();
            machine.onRestored(role);
        }
        machine.start(role);
    }
}
