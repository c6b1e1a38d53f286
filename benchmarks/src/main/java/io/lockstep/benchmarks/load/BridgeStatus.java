package io.lockstep.benchmarks.load;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;

import java.io.IOException;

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
    private static final JsonFactory JSON = new JsonFactory();

    /** Parses the bridge's status page, and throws if a position is missing. */
    static BridgeStatus parse(final byte[] json) throws IOException
    {
        long tail = -1;
        long kafka = -1;
        long cql = -1;
        long trades = -1;
        try (JsonParser parser = JSON.createParser(json))
        {
            String part = "";
            int depth = 0;
            for (JsonToken token = parser.nextToken(); null != token; token = parser.nextToken())
            {
                if (token.isStructStart())
                {
                    part = 1 == depth ? parser.currentName() : part;
                    depth++;
                }
                else if (token.isStructEnd())
                {
                    depth--;
                }
                else if (2 == depth && JsonToken.VALUE_NUMBER_INT == token && "eventSeq".equals(parser.currentName()))
                {
                    tail = "tail".equals(part) ? parser.getLongValue() : tail;
                    kafka = "kafka".equals(part) ? parser.getLongValue() : kafka;
                    cql = "cql".equals(part) ? parser.getLongValue() : cql;
                }
                else if ("cql".equals(part) && JsonToken.VALUE_NUMBER_INT == token &&
                    "tradesEventSeq".equals(parser.currentName()))
                {
                    trades = parser.getLongValue();
                }
            }
        }
        if (tail < 0 || kafka < 0 || cql < 0)
        {
            throw new IOException("status page has no eventSeq of tail, kafka and cql");
        }
        return new BridgeStatus(tail, kafka, cql, Math.max(trades, cql));
    }

    /** Returns true if both sinks hold this event. */
    boolean covers(final long eventSeq)
    {
        return kafkaEventSeq >= eventSeq && cqlEventSeq >= eventSeq;
    }
}
