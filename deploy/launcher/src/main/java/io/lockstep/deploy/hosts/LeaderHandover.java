package io.lockstep.deploy.hosts;

import io.lockstep.deploy.process.CommandFailure;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Moves the leadership away from a node that is about to restart. Stateless. */
final class LeaderHandover
{
    /** Run as root on a node's host. */
    static final List<String> COMMAND =
        List.of("lockstep", "node", "move-leader", "--config", Role.NODE.settingsFile());

    /** A busy follower may lag for a moment, or lose the election. */
    private static final int ATTEMPTS = 3;

    private LeaderHandover()
    {
    }

    /**
     * @param move runs {@link #COMMAND}, and returns its output.
     * @throws CommandFailure unless another node leads afterwards, and all nodes are ready.
     */
    static void run(
        final String host, final ClusterWatcher watcher, final Supplier<String> move, final Consumer<String> out)
    {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++)
        {
            out.accept(move.get());
            final ClusterHealth health = watcher.await(ClusterWatcher.GRACE_MS, (it) -> it.missingForQuorum(List.of()));
            if (health.missingForQuorum(List.of()).isEmpty() && !host.equals(health.leader()))
            {
                return;
            }
        }
        throw new CommandFailure("after " + ATTEMPTS + " attempts, no other node leads in place of " + host +
            " with all nodes ready, so this host was not changed; see lockstep status, and try again");
    }
}
