package io.lockstep.deploy.cluster;

import io.lockstep.deploy.parts.probe.StatusPageClient;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.settings.Endpoint;
import io.lockstep.settings.SettingsException;
import io.lockstep.status.NodeStatus;
import org.agrona.collections.MutableInteger;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Checks that the leader can be moved, asks for it with a file in one node's data directory, and waits for the next
 * leader. File permissions thus authorise the request. Not thread-safe.
 */
public final class LeaderMove
{
    private static final int NONE = -1;
    private static final int ATTEMPTS = 3;
    /** A node lags if it needs longer than this to apply what the leader has committed. Trading would wait for it. */
    private static final long CATCH_UP_MS = 1_000;

    private final List<Endpoint> statusPorts;
    private final Path dataDir;

    /** @param isDone whether the chosen node leads. */
    public record Result(boolean isDone, String message)
    {
    }

    /**
     * @param statusPorts of all nodes, in id order.
     * @param dataDir of any one of them.
     */
    public LeaderMove(final List<Endpoint> statusPorts, final Path dataDir)
    {
        this.statusPorts = statusPorts;
        this.dataDir = dataDir;
    }

    public int nodeCount()
    {
        return statusPorts.size();
    }

    /**
     * @param to the next leader, or null for any other node.
     * @throws CommandFailure if the move is rejected; nothing has changed then.
     */
    public Result run(final Integer to, final long timeoutMs)
    {
        final int leader = leaderAfter(Long.MIN_VALUE);
        if (null != to && to == leader)
        {
            return new Result(true, name(leader) + " is already the leader");
        }
        IntStream.range(0, nodeCount()).forEach(this::requireReady);
        if (NONE == leader || 1 == nodeCount())
        {
            throw rejection(NONE == leader ? "an election is running; try again" : "there is no other node");
        }
        final NodeStatus before = status(leader);
        final int target = choose(leader, before, to);
        final long termId = before.appliedTermId();
        final Path file = dataDir.resolve("move-leader-to-" + target);
        create(file);
        final int next = awaitLeaderAfter(termId, timeoutMs);
        if (file.toFile().delete())
        {
            throw rejection("no node took the file " + file + "; run the command on the host of a running node");
        }
        if (NONE == next)
        {
            return new Result(false, "there is no new leader after " + timeoutMs / 1000 + " s; " +
                "the log of the node with " + dataDir + " gives the reason");
        }
        final String outcome = next == leader ?
            name(leader) + " was elected again" : "the leader moved from " + name(leader) + " to " + name(next);
        return new Result(next == target, outcome +
            (next == target ? "" : ", because " + name(target) + " fell behind or failed during the election"));
    }

    /** The election waits for every node's vote, so a missing node would stop trading until the election times out. */
    private void requireReady(final int node)
    {
        final StatusPageClient.Answer ready = get(node, "/readyz");
        if (HttpURLConnection.HTTP_OK != ready.code())
        {
            throw rejection(name(node) + (0 == ready.code() ?
                " is down or does not answer on port " + statusPorts.get(node).port() :
                " is not ready: " + ready.body().strip()) + "; all nodes must be ready");
        }
        if (HttpURLConnection.HTTP_NOT_FOUND == get(node, "/leader-request").code())
        {
            throw rejection(name(node) + " runs an older release; upgrade it, or stop the leader instead");
        }
    }

    private int choose(final int leader, final NodeStatus leaders, final Integer to)
    {
        final List<String> reasons = new ArrayList<>();
        for (int i = 1; i < nodeCount(); i++)
        {
            final int node = (leader + i) % nodeCount();
            if (null == to || to == node)
            {
                if (Await.until(CATCH_UP_MS, () -> null == lag(status(node), leaders)))
                {
                    return node;
                }
                final String lag = lag(status(node), leaders);
                if (null == lag)
                {
                    return node;
                }
                reasons.add(name(node) + " lags by " + lag);
            }
        }
        throw rejection(String.join(", and ", reasons) + "; try again when it has caught up");
    }

    /** Returns null if the follower has all that the leader had. */
    private static String lag(final NodeStatus follower, final NodeStatus leader)
    {
        final long bytes = leader.commitPosition() - follower.commitPosition();
        final long events = leader.eventSeq() - follower.eventSeq();
        return bytes > 0 ? bytes + " bytes of the log" : events > 0 ? events + " events" : null;
    }

    private static void create(final Path file)
    {
        try
        {
            Files.deleteIfExists(file);
            Files.createFile(file);
        }
        catch (final AccessDeniedException ex)
        {
            throw rejection("no permission to create " + file + "; run the command as root or as the node's user");
        }
        catch (final IOException ex)
        {
            throw rejection("cannot create " + file + ": " + SettingsException.reason(file, ex));
        }
    }

    private int awaitLeaderAfter(final long termId, final long timeoutMs)
    {
        final MutableInteger leader = new MutableInteger(NONE);
        Await.until(timeoutMs, () ->
        {
            leader.set(leaderAfter(termId));
            return NONE != leader.get();
        });
        return leader.get();
    }

    /**
     * Returns the leader of a term after the given one, or NONE. A service reports a term only once a quorum has
     * committed its start, so that leader accepts commands.
     */
    private int leaderAfter(final long termId)
    {
        final List<NodeStatus> pages = IntStream.range(0, nodeCount()).mapToObj(this::status).toList();
        return NodeStatus.leadershipById(pages).confirmed()
            .filter((node) -> pages.get(node).appliedTermId() > termId).orElse(NONE);
    }

    private NodeStatus status(final int node)
    {
        return new NodeStatus(get(node, "/status").fields());
    }

    private StatusPageClient.Answer get(final int node, final String path)
    {
        // One timeout on a busy host does not show that the node is down.
        return Stream.generate(() -> statusPorts.get(node)).limit(ATTEMPTS)
            .map((port) -> StatusPageClient.get(port.host(), port.port(), path))
            .filter((answer) -> 0 != answer.code()).findFirst().orElse(new StatusPageClient.Answer(0, ""));
    }

    private String name(final int node)
    {
        return "node " + node + " (" + statusPorts.get(node).host() + ")";
    }

    private static CommandFailure rejection(final String reason)
    {
        return new CommandFailure("the leader was not moved: " + reason);
    }
}
