package io.lockstep.deploy.cluster;

import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.parts.GenesisSender;
import io.lockstep.deploy.parts.NodeStatusClient;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.sbe.FeatureLevel;
import io.lockstep.sbe.FillLimit;
import io.lockstep.sbe.MessageLimit;
import io.lockstep.settings.ChangedDefault;
import io.lockstep.settings.Defaults;
import io.lockstep.tools.BlockingClient;
import io.lockstep.tools.Reply;
import java.util.Map;

/**
 * Sends the Genesis command to a cluster that has no event yet. Repeating the command with the same chain id has no
 * effect. A cluster with events keeps its feature level: a higher one cannot be undone, and may stop the venue's own
 * programs. Only a new exchange gets the level and the limits of its defaults.
 */
public final class SbeGenesis implements GenesisSender
{
    private static final long GENESIS_EVENT_SEQ = 1;

    @Override
    public String ensure(final Instance instance)
    {
        final NodeStatusClient nodes = new NodeStatusClient(instance);
        final Defaults defaults = instance.defaults().release();
        int newestLevel = defaults.featureLevel(FeatureLevel.LATEST);
        for (int i = 0; i < instance.settings().ports().nodes().size(); i++)
        {
            final Map<String, Object> node = nodes.of(i);
            final long eventSeq = node.get("eventSeq") instanceof Number number ? number.longValue() : 0;
            if (eventSeq > 0 && node.get("featureLevel") instanceof Number level &&
                level.intValue() < FeatureLevel.LATEST)
            {
                return "feature level " + level + " kept; for level " + FeatureLevel.LATEST +
                    ", see admin feature-level --dry-run";
            }
            if (eventSeq > GENESIS_EVENT_SEQ)
            {
                return "";
            }
            // The nodes may be of an earlier release than this program.
            if (node.get("latestFeatureLevel") instanceof Number known)
            {
                newestLevel = Math.min(newestLevel, known.intValue());
            }
        }
        final long chainId = instance.settings().chainId();
        final int featureLevel = newestLevel;
        try (BlockingClient client = ClusterClients.connect(instance, "admin"))
        {
            final Reply reply = client.send((exchange) -> exchange.genesis(chainId, featureLevel));
            if (!reply.applied())
            {
                throw new CommandFailure("the cluster rejects chain id " + chainId + ": " + reply.code() +
                    "; the data in " + instance.dir() + " belongs to another chain");
            }
            // The reply is a duplicate if the first one was lost, or an earlier start was interrupted here.
            if (GENESIS_EVENT_SEQ == reply.eventSeq() && defaults.has(ChangedDefault.FILL_LIMIT))
            {
                client.send((exchange) -> exchange.setFillLimit(0, FillLimit.OF_NEW_EXCHANGE))
                    .requireApplied("the limit on fills");
            }
            if (GENESIS_EVENT_SEQ == reply.eventSeq() && defaults.has(ChangedDefault.MESSAGE_LIMIT) &&
                featureLevel >= MessageLimit.FEATURE_LEVEL)
            {
                client.send((exchange) -> exchange.setMessageLimit("", MessageLimit.OF_NEW_EXCHANGE))
                    .requireApplied("the message limit");
            }
            return "chain " + chainId + (reply.duplicate() ? " already exists" : " created");
        }
    }
}
