package io.lockstep.benchmarks.load;

import io.lockstep.json.Json;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/**
 * The settlement bridge's positions, from its status page. Immutable.
 *
 * @param tailEventSeq last event that the bridge has received.
 * @param kafkaEventSeq last event that Kafka holds.
 * @param cqlEventSeq event up to which the CQL store has acknowledged all rows.
 * @param tradesEventSeq likewise, but for settled_trades and balances only.
 */
record BridgeStatus(long tailEventSeq, long kafkaEventSeq, long cqlEventSeq, long tradesEventSeq)
{
    /** Parses the bridge's status page, and throws if a position is missing. */
    static BridgeStatus parse(final byte[] json) throws IOException
    {
        final Map<String, Object> page;
        try
        {
            page = Json.asObject(Json.parse(new String(json, StandardCharsets.UTF_8)));
        }
        catch (final IllegalArgumentException ex)
        {
            throw new IOException("status page is not JSON: " + ex.getMessage(), ex);
        }
        final long tail = position(page, "tail", "eventSeq");
        final long kafka = position(page, "kafka", "eventSeq");
        final long cql = position(page, "cql", "eventSeq");
        if (tail < 0 || kafka < 0 || cql < 0)
        {
            throw new IOException("status page has no eventSeq of tail, kafka and cql");
        }
        return new BridgeStatus(tail, kafka, cql, Math.max(position(page, "cql", "tradesEventSeq"), cql));
    }

    private static long position(final Map<String, Object> page, final String part, final String name)
    {
        return Json.number(Json.asObject(page.get(part)).get(name));
    }

    /** Returns true if both sinks hold this event. */
    boolean covers(final long eventSeq)
    {
        return kafkaEventSeq >= eventSeq && cqlEventSeq >= eventSeq;
    }
}
