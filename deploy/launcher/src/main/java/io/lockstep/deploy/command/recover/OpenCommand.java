package io.lockstep.deploy.command.recover;

import io.lockstep.client.ExchangeCommands;
import io.lockstep.deploy.command.BaseCommand;
import io.lockstep.deploy.command.RunsOnHost;
import io.lockstep.deploy.hosts.Role;
import io.lockstep.deploy.instance.DirectoryTree;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.restore.ProcessProperties;
import io.lockstep.sbe.IdFloor;
import io.lockstep.sbe.common.ClosureReason;
import io.lockstep.sbe.proof.RestoreToken;
import io.lockstep.status.NodeStatus;
import io.lockstep.status.NodeStatus.Closure;
import io.lockstep.tools.BlockingClient;
import io.lockstep.util.UncheckedIo;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.util.concurrent.Callable;

/** The {@code open} command: ends a closure, unless a restore has left something to correct. */
@Command(
    name = "open",
    sortOptions = false,
    description = "Open a closed exchange. After a restore, each correction must be applied or waived first.",
    footer = {"", "Exit codes: 0 the exchange is open, 1 it may not be, 2 usage error."})
@RunsOnHost(role = Role.BRIDGE, reason = LossCommand.RECORD)
public final class OpenCommand extends BaseCommand implements Callable<Integer>
{
    /**
     * A warning for the operator. The new site cannot know whether the old site has lifted its payout fence since the
     * standby's copy ended.
     */
    static final String OLD_SITE = "if an old site still runs, cut it off from the payment systems: it can pay " +
        "unless it has the payout fence and no standby";

    private static final long MAX_CLOCK_LEAD_MS = 60_000;
    private static final String OR_FORCE = ". The exchange stays closed; --force opens it anyway";
    private static final String OUTSTANDING = "corrections are outstanding; run the command loss apply, or loss waive";

    @Mixin
    private ClusterAccess cluster;

    @Option(names = "--force",
        description = "Open although corrections are outstanding, or although another site was promoted. Money " +
            "that has left may then leave again.")
    private boolean isForced;

    @Option(names = "--no-trading",
        description = "After a restore: let API keys deposit and administer again, but keep rejecting orders and " +
            "withdrawals, as after the command close.")
    private boolean isWithoutTrading;

    @Option(names = "--without-standby",
        description = "Lift the payout fence, so that withdrawals do not wait for a standby. No other site may run.")
    private boolean isWithoutStandby;

    @Option(names = "--no-wait",
        description = "Return once trading is open. After a restore, withdrawals follow within a minute.")
    private boolean isWithoutWait;

    @Override
    public Integer call()
    {
        final ProcessProperties bridge = cluster.bridge();
        final NodeStatus status = ClusterAccess.leaderStatus(bridge);
        final boolean isRestored = Closure.RESTORE == status.closure();
        final boolean isPaused = Closure.OPERATOR == status.closure();
        if (isWithoutTrading && !isRestored && !isPaused)
        {
            throw new CommandFailure("--no-trading: the closure must be RESTORE, not " + status.closure());
        }
        if (!isForced && Closure.SUPERSEDED == status.closure())
        {
            throw new CommandFailure("another site was promoted in place of this one" + OR_FORCE);
        }
        if (!isForced && isRestored)
        {
            requireCorrected(bridge, ClusterAccess.restoreId(status));
        }
        else if (!isForced && isPaused && !ClusterAccess.restoreId(status).isEmpty() &&
            LossCommand.OPEN == LossCommand.run(bridge.file(), "status"))
        {
            // Check the corrections here too: an earlier open --no-trading --force has turned the restore's closure
            // into an operator's closure.
            throw new CommandFailure(OUTSTANDING + OR_FORCE);
        }
        try (BlockingClient client = cluster.connect())
        {
            // Opening the exchange consumes the restore token. If there is no token, go on: the cluster rejects any
            // step that needs one.
            UncheckedIo.get(() -> RestoreToken.read(BridgeRestore.lossDir(bridge)))
                .ifPresent((token) -> client.send((commands) -> commands.claimRestore(token)));
            if (isWithoutStandby && status.hasPayoutFence())
            {
                cluster.send(client, (commands) -> commands.setPayoutFence(false));
            }
            if (isRestored)
            {
                // Set a new id floor. A prepared backup may be installed a second time after trading, and the ids above
                // its own floor have then been used.
                final long idFloor = IdFloor.at(System.currentTimeMillis());
                cluster.send(client, (commands) -> commands.closeExchange(ClosureReason.RESTORE, idFloor));
            }
            if (isWithoutTrading)
            {
                cluster.correct(client, (commands) -> commands.closeExchange(ClosureReason.OPERATOR, 0));
                out().println("API keys work again; orders and withdrawals wait for open");
                return 0;
            }
            final boolean wasOpen = cluster.send(client, ExchangeCommands::openExchange).duplicate();
            out().println("the exchange " + (wasOpen ? "was open already" : "is open"));
            DirectoryTree.delete(BridgeRestore.lossDir(bridge).resolve(RestoreToken.FILE));
            advise(status);
        }
        awaitPayouts(status);
        return 0;
    }

    /**
     * Waits until the payout floor, a time, has passed. Before that, a new withdrawal cannot be told from a copy of one
     * whose result was lost in the restore.
     */
    private void awaitPayouts(final NodeStatus status)
    {
        final long nowMs = System.currentTimeMillis();
        // The opening has unlocked the keys, if nothing did so before.
        final long waitMs = status.areKeysLocked() ? MAX_CLOCK_LEAD_MS :
            Math.min(MAX_CLOCK_LEAD_MS, Math.max(0, status.payoutFloorMs()) - nowMs);
        if (waitMs <= 0)
        {
            return;
        }
        out().println("withdrawals and transfers get STALE_REQUEST for another " + (waitMs + 999) / 1_000 + " s" +
            (isWithoutWait ? "" : "; waiting for that, which --no-wait skips"));
        out().flush();
        if (!isWithoutWait)
        {
            Await.until(2 * MAX_CLOCK_LEAD_MS, () -> System.currentTimeMillis() >= nowMs + waitMs);
            out().println("the payout floor has passed");
        }
    }

    private void advise(final NodeStatus status)
    {
        final boolean hasFence = status.hasPayoutFence();
        if (!ClusterAccess.restoreId(status).isEmpty())
        {
            out().println(OLD_SITE);
        }
        if (hasFence && !isWithoutStandby)
        {
            out().println("withdrawals are answered only while a standby follows; to go on without one: " +
                "lockstep admin lift-fence --reason TEXT");
        }
        if (status.unconfirmedHolds() > 0)
        {
            out().println(status.unconfirmedHolds() + " inherited holds wait. Settle those that were paid, " +
                "and then run: lockstep admin confirm-holds");
        }
    }

    private static void requireCorrected(final ProcessProperties bridge, final String restoreId)
    {
        if (!BridgeRestore.isDone(bridge, restoreId))
        {
            throw new CommandFailure("the changes that restore " + restoreId + " lost are not recorded yet; run " +
                "the command restore with --bridge" + OR_FORCE);
        }
        final int exitCode = LossCommand.run(bridge.file(), "check");
        if (LossCommand.LOST_AGAIN == exitCode)
        {
            throw new CommandFailure("the nodes were given restore " + restoreId + " a second time; prepare the " +
                "backup again, and repeat the restore with that" + OR_FORCE);
        }
        if (0 != exitCode)
        {
            throw new CommandFailure(
                (LossCommand.OPEN == exitCode ? OUTSTANDING : "the record of lost changes cannot be read") + OR_FORCE);
        }
    }
}
