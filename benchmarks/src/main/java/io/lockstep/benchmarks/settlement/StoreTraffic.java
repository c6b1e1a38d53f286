package io.lockstep.benchmarks.settlement;

import io.lockstep.settlement.kafka.KafkaSink;

/** Totals of the rows (or Kafka records), requests and bytes that a sink has sent to its store. */
record StoreTraffic(long rows, long requests, long bytes)
{
    static final StoreTraffic NONE = new StoreTraffic(0, 0, 0);

    StoreTraffic plus(final StoreTraffic other)
    {
        return new StoreTraffic(rows + other.rows, requests + other.requests, bytes + other.bytes);
    }

    StoreTraffic minus(final StoreTraffic other)
    {
        return new StoreTraffic(rows - other.rows, requests - other.requests, bytes - other.bytes);
    }

    static StoreTraffic of(final KafkaSink sink)
    {
        return new StoreTraffic(
            sink.producerTotal("record-send-total"), sink.producerTotal("request-total"),
            sink.producerTotal("outgoing-byte-total"));
    }
}
