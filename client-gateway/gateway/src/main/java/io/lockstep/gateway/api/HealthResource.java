package io.lockstep.gateway.api;

import io.lockstep.gateway.cluster.AsyncClusterClient;
import io.lockstep.gateway.cluster.ClusterStatus;
import io.lockstep.gateway.json.JsonWriter;

import static io.lockstep.gateway.api.Router.sync;

/** The liveness, readiness and status routes. */
public final class HealthResource
{
    private final AsyncClusterClient cluster;

    public HealthResource(final AsyncClusterClient port)
    {
        this.cluster = port;
    }

    public void addTo(final Router router)
    {
        router.open("GET", "/livez", sync(this::live));
        router.open("GET", "/readyz", sync(this::ready));
        router.open("GET", "/status", sync(this::status));
    }

    private void live(final HttpCall call)
    {
        final boolean isAlive = cluster.status().isAlive();
        call.replyText(isAlive ? 200 : 503, isAlive ? "alive\n" : "the cluster thread is not running\n");
    }

    private void ready(final HttpCall call)
    {
        final String notReady = cluster.whyOutOfService();
        call.replyText(null == notReady ? 200 : 503, (null == notReady ? "ready" : notReady) + '\n');
    }

    private void status(final HttpCall call)
    {
        final ClusterStatus status = cluster.status();
        final String notReady = cluster.whyOutOfService();
        final JsonWriter json = new JsonWriter().beginObject().field("ready", null == notReady);
        if (null != notReady)
        {
            json.field("reason", notReady);
        }
        call.reply(json
            .field("cluster", status.isConnected() ? "CONNECTED" : "CONNECTING")
            .name("readModel").beginObject()
            .field("eventSeq", status.eventSeq())
            .field("ageMs", status.ageMs())
            .field("versionGaps", status.versionGaps())
            .field("neededEventSeq", status.neededSeq())
            .endObject()
            .field("inFlight", status.inFlight())
            .endObject());
    }
}
