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
    private long newestSeq;

    StoreVerifier(final SettlementConfiguration configuration, final VerifyResult result)
    {
        this.configuration = configuration;
        this.result = result;
    }

    void verifyKafka(final StreamCheck truth, final EventModel model)
    {
        verify(KAFKA, () ->
        {
            try (KafkaReader reader = new KafkaReader(configuration))
            {
                reader.awaitEvent(truth.size());
                final KafkaCheck check = reader.withoutGaps(() ->
                {
                    final KafkaCheck pass = new KafkaCheck(truth, model);
                    reader.read(pass);
                    return pass;
                });
                newestSeq = Math.max(newestSeq, check.newestSeq());
                return check.finish();
            }
        });
    }

    void verifyTables(final StreamCheck truth, final EventModel model, final BooleanSupplier hasLaterEvents)
    {
        verify(CQL, () ->
        {
            try (StoreReader reader = new StoreReader(configuration))
            {
                reader.awaitEvent(truth.size());
                final StoreCheck check = new StoreCheck(
                    truth, model, new RowPresencePolicy(configuration, System::currentTimeMillis), hasLaterEvents);
                reader.read(check);
                newestSeq = Math.max(newestSeq, check.newestSeq());
                return check.finish();
            }
        });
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
