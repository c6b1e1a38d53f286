package io.lockstep.settlement;

import io.lockstep.client.EventTail;
import io.lockstep.client.LeaderGuard;
import io.lockstep.client.HistoryMark;
import io.lockstep.settlement.sink.SettlementConfiguration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates the guards of the bridge's cluster sessions. They read events with the bridge's own key. */
final class LeaderGuardFactory
{
    /** Appended to a leader guard's refusal message. */
    static final String REMEDY = "; if the nodes have lost data, run lockstep restore";

    private static final Logger LOG = LoggerFactory.getLogger(LeaderGuardFactory.class);

    private LeaderGuardFactory()
    {
    }

    /** @param sender names the session in the log. */
    static LeaderGuard create(final SettlementConfiguration configuration, final HistoryMark mark, final String sender)
    {
        final EventTail.Context archives = new EventTail.Context()
            .archives(configuration.clusterArchives())
            .responseHost(configuration.clusterEgressHost())
            .errorHandler((error) -> LOG.debug("cluster connection: {}", error.toString()))
            .keyFile(configuration.clusterKeyFile());
        return new LeaderGuard(mark, archives, (refusal) ->
        {
            if (null == refusal)
            {
                LOG.info("{}: the leader has the events that this bridge has seen", sender);
            }
            else
            {
                LOG.error("ALARM {}: {}{}", sender, refusal, REMEDY);
            }
        });
    }
}
