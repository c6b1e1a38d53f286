package io.lockstep.settlement.verify;

import io.lockstep.settlement.sink.SettlementConfiguration;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Compares Kafka and the CQL store with each range of the event stream. An unreadable store yields no findings, and is
 * skipped for later ranges. Single-threaded.
 */
final class StoreVerifier
{
    private static final String KAFKA = "kafka";
    private static final String CQL = "cql";

    private final SettlementConfiguration configuration;
    private final VerifyResult result;
    private final ReadCounter records = new ReadCounter();
    private final ReadCounter rows = new ReadCounter();
    private long newestSeq;

    StoreVerifier(final SettlementConfiguration configuration, final VerifyResult result)
    {
        this.configuration = configuration;
        this.result = result;
    }

    void verifyKafka(final StreamCheck truth, final EventModel model, final RangeMode mode)
    {
        verify(KAFKA, () ->
        {
            try (KafkaReader reader = new KafkaReader(configuration))
            {
                reader.awaitEvent(truth.size());
                final KafkaCheck check = reader.withoutGaps(() ->
                {
                    final KafkaCheck pass = new KafkaCheck(truth, model, mode);
                    reader.read(pass);
                    return pass;
                });
                records.add(reader.counter().items(), reader.counter().bytes());
                newestSeq = Math.max(newestSeq, check.newestSeq());
                return check.finish();
            }
        });
    }

    void verifyTables(
        final StreamCheck truth, final EventModel model, final BooleanSupplier hasLaterEvents, final RangeMode mode)
    {
        verify(CQL, () ->
        {
            try (StoreReader reader = new StoreReader(configuration))
            {
                reader.awaitEvent(truth.size());
                final StoreCheck check = new StoreCheck(truth, model, scope(), hasLaterEvents, mode);
                reader.read(check);
                rows.add(reader.counter().items(), reader.counter().bytes());
                newestSeq = Math.max(newestSeq, check.newestSeq());
                return check.finish();
            }
        });
    }

    /** Continues the pass. Returns false if the store was unreadable, which leaves the pass in no defined state. */
    boolean findSurplus(final SurplusPass pass, final long maxRows)
    {
        verify(CQL, () ->
        {
            try (StoreReader reader = new StoreReader(configuration))
            {
                final List<Check> checks = pass.run(reader, scope(), maxRows);
                rows.add(reader.counter().items(), reader.counter().bytes());
                newestSeq = Math.max(newestSeq, pass.newestSeq());
                return checks;
            }
        });
        return result.isReadable(CQL);
    }

    private RowPresencePolicy scope()
    {
        return new RowPresencePolicy(configuration, System::currentTimeMillis);
    }

    long rowCount()
    {
        return rows.items();
    }

    /** Returns what was read, for the report. */
    String reads()
    {
        return records.items() + " records of " + records.bytes() + " bytes, " +
            rows.items() + " rows of " + rows.bytes() + " bytes";
    }

    private void verify(final String store, final Supplier<List<Check>> comparison)
    {
        if (result.isReadable(store))
        {
            try
            {
                result.add(comparison.get());
            }
            catch (final UnreadableStoreException ex)
            {
                result.addUnreadable(store, ex.getMessage());
            }
        }
    }

    /** Returns the highest eventSeq found in any store. */
    long newestSeq()
    {
        return newestSeq;
    }
}
