package io.lockstep.deploy.cluster;

import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.SetUpDefaults;
import io.lockstep.deploy.parts.GenesisSender;
import io.lockstep.deploy.parts.probe.NodeStatusClient;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.sbe.FeatureLevel;
import io.lockstep.sbe.FillLimit;
import io.lockstep.sbe.MessageLimit;
import io.lockstep.settings.ChangedDefault;
import io.lockstep.settings.Defaults;
import io.lockstep.tools.BlockingClient;
import io.lockstep.tools.Reply;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Sends the Genesis command to a cluster that has no event yet. Repeating the command with the same chain id has no
 * effect. A cluster with events keeps its feature level: a higher one cannot be undone, and may stop the venue's own
 * programs. Only a new exchange gets the level and the limits of its defaults.
 */
public final class SbeGenesis implements GenesisSender
{
    private static final long GENESIS_EVENT_SEQ = 1;
    private static final long FILL_LIMIT_EVENT_SEQ = 2;

    /** The commands of a set-up. A repeated one is a duplicate, and has no event. */
    interface Session extends AutoCloseable
    {
        Reply genesis(long chainId, int featureLevel);

        Reply setFillLimit();

        Reply setMessageLimit();

        @Override
        void close();
    }

    @Override
    public String ensure(final Instance instance)
    {
        final NodeStatusClient nodes = new NodeStatusClient(instance);
        return ensure(instance.defaults(), instance.settings().chainId(), instance.dir(),
            IntStream.range(0, instance.settings().ports().nodes().size()).mapToObj(nodes::of).toList(),
            () -> new SbeSession(ClusterClients.connect(instance, "admin")));
    }

    /** @param nodes the status of each node. */
    static String ensure(
        final SetUpDefaults setUp,
        final long chainId,
        final Path dir,
        final List<Map<String, Object>> nodes,
        final Supplier<Session> sessions)
    {
        final Defaults defaults = setUp.release();
        // Only a new exchange whose defaults include the message limit can be unfinished after two events. An exchange
        // that was given these defaults later has kept values, which excludes it here.
        final boolean mayLackMessageLimit =
            defaults.has(ChangedDefault.MESSAGE_LIMIT) && !setUp.hasRun() && setUp.kept().isEmpty();
        final long unfinishedEventSeq = mayLackMessageLimit ? FILL_LIMIT_EVENT_SEQ : GENESIS_EVENT_SEQ;
        int newestLevel = defaults.featureLevel(FeatureLevel.LATEST);
        for (final Map<String, Object> node : nodes)
        {
            final long eventSeq = node.get("eventSeq") instanceof Number number ? number.longValue() : 0;
            if (eventSeq > 0 && node.get("featureLevel") instanceof Number level &&
                level.intValue() < FeatureLevel.LATEST)
            {
                return "feature level " + level + " kept; for level " + FeatureLevel.LATEST +
                    ", see admin feature-level --dry-run";
            }
            if (eventSeq > unfinishedEventSeq)
            {
                return "";
            }
            // The nodes may be of an earlier release than this program.
            if (node.get("latestFeatureLevel") instanceof Number known)
            {
                newestLevel = Math.min(newestLevel, known.intValue());
            }
        }
        try (Session session = sessions.get())
        {
            final Reply reply = session.genesis(chainId, newestLevel);
            if (!reply.applied())
            {
                throw new CommandFailure("the cluster rejects chain id " + chainId + ": " + reply.code() +
                    "; the data in " + dir + " belongs to another chain");
            }
            // Also set the limits after a duplicate reply: the first reply may have been lost, or an earlier start
            // interrupted here.
            if (reply.eventSeq() <= unfinishedEventSeq && defaults.has(ChangedDefault.FILL_LIMIT))
            {
                session.setFillLimit().requireApplied("the limit on fills");
            }
            if (reply.eventSeq() <= unfinishedEventSeq && defaults.has(ChangedDefault.MESSAGE_LIMIT) &&
                newestLevel >= MessageLimit.FEATURE_LEVEL)
            {
                session.setMessageLimit().requireApplied("the message limit");
            }
            return "chain " + chainId + (reply.duplicate() ? " already exists" : " created");
        }
    }

    private record SbeSession(BlockingClient client) implements Session
    {
        @Override
        public Reply genesis(final long chainId, final int featureLevel)
        {
            return client.send((exchange) -> exchange.genesis(chainId, featureLevel));
        }

        @Override
        public Reply setFillLimit()
        {
            return client.send((exchange) -> exchange.setFillLimit(0, FillLimit.OF_NEW_EXCHANGE));
        }

        @Override
        public Reply setMessageLimit()
        {
            return client.send((exchange) -> exchange.setMessageLimit("", MessageLimit.OF_NEW_EXCHANGE));
        }

        @Override
        public void close()
        {
            client.close();
        }
    }
}
