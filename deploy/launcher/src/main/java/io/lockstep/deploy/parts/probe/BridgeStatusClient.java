package io.lockstep.deploy.parts.probe;

import io.lockstep.deploy.instance.Instance;
import io.lockstep.status.BridgeStatus;
import java.util.Arrays;

/** Reads the sinks' positions from the bridge's {@code /status} page. Not thread-safe. */
public final class BridgeStatusClient
{
    private final Instance instance;

    public BridgeStatusClient(final Instance instance)
    {
        this.instance = instance;
    }

    /** The eventSeq of the last event stored by each sink ({@code kafka}, {@code cql}); 0 if unknown. */
    public long[] storedSeqs(final String... sinks)
    {
        final BridgeStatus status =
            new BridgeStatus(StatusPageClient.get(instance.settings().ports().bridge(), "/status").fields());
        return Arrays.stream(sinks).mapToLong((sink) -> Math.max(0, status.stage(sink).eventSeq())).toArray();
    }
}
