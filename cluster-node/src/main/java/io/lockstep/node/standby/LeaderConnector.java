package io.lockstep.node.standby;

import io.lockstep.node.CommandSession;
import io.lockstep.node.security.ChallengeResponse;

import java.util.concurrent.TimeUnit;

/** Opens a standby's session with the node that it has seen lead. Stateless. */
final class LeaderConnector
{
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);

    private LeaderConnector()
    {
    }

    static CommandSession connect(
        final StandbyConfiguration configuration,
        final String aeronDirectoryName,
        final ChallengeResponse credentials,
        final int leaderId)
    {
        final String ingress = leaderId + "=" + configuration.nodes().get(leaderId).ingressEndpoint();
        return CommandSession.connect(
            aeronDirectoryName, ingress, configuration.self().host(), credentials, TIMEOUT_NS);
    }
}
