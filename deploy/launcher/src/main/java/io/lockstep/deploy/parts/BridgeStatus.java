package io.lockstep.deploy.parts;

import io.lockstep.deploy.instance.Instance;
import io.lockstep.json.Json;
import java.util.Arrays;
import java.util.Map;

/** Reads the sinks' positions from the bridge's {@code /status} page. Not thread-safe. */
public final class BridgeStatus
{
    private final Instance instance;

    public BridgeStatus(final Instance instance)
    {
        this.instance = instance;
    }

    /** The eventSeq of the last event stored by each sink ({@code kafka}, {@code cql}); 0 if unknown. */
    public long[] storedSeqs(final String... sinks)
    {
        final Map<String, Object> page =
            StatusPageClient.get(instance.settings().ports().bridge(), "/status").fields();
        return Arrays.stream(sinks).mapToLong((sink) ->
            Json.asObject(page.get(sink)).get("eventSeq") instanceof Number number ? number.longValue() : 0).toArray();
    }
}
