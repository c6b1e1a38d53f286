package io.lockstep.settlement.loss;

import io.lockstep.client.event.LegType;
import io.lockstep.json.JsonNodes;
import io.lockstep.sbe.EventChain;
import io.lockstep.settlement.kafka.KafkaTopics;
import io.lockstep.settlement.source.SettlementEvent;
import io.lockstep.settlement.verify.Fields;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.MissingNode;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Reads one lost history into a record. Each event comes from a store that has its bytes, and is checked against the
 * hash chain. The CQL store fills the gaps. Single-threaded.
 */
final class LostHistoryReader
{
    private static final long PROGRESS_EVENTS = 1_000_000;

    private final RestoredHistory restored;
    private final List<EventStore> stores;
    private final TableStore tables;
    private final RecordWriter record;
    private final ObjectMapper json = JsonNodes.mapper().build();
    private final long sharedTradeId;
    private long lastSeq;
    private long lastHash;
    private boolean hasLastHash = true;

    /** @param tables null if the CQL store does not hold this history. */
    LostHistoryReader(
        final RestoredHistory restored,
        final long sharedSeq,
        final List<EventStore> stores,
        final TableStore tables,
        final RecordWriter record)
    {
        this.restored = restored;
        this.stores = stores;
        this.tables = tables;
        this.record = record;
        sharedTradeId = restored.highestTradeId(sharedSeq);
        lastSeq = sharedSeq;
        lastHash = restored.chainHash(sharedSeq);
    }

    void read()
    {
        final List<EventStore> left = new ArrayList<>(stores);
        while (!left.isEmpty())
        {
            final Map<EventStore, Long> nextSeqs = new HashMap<>();
            left.forEach((store) -> nextSeqs.put(store, nextSeq(store)));
            final EventStore store = Collections.min(left, Comparator.comparingLong(nextSeqs::get));
            if (Long.MAX_VALUE == nextSeqs.get(store))
            {
                break;
            }
            fillUntil(nextSeqs.get(store) - 1);
            if (!readExact(store))
            {
                record.onMissing(store.name() + " is damaged: its event " + (lastSeq + 1) + " breaks the hash chain");
                left.remove(store);
            }
        }
        fillUntil(null == tables ? 0 : tables.last().eventSeq());
    }

    private long nextSeq(final EventStore store)
    {
        final SettlementEvent next = store.first(lastSeq + 1);
        return null == next ? Long.MAX_VALUE : next.eventSeq();
    }

    /** Reads up to the store's end or its next gap. Returns false if it stopped at an event that is not sound. */
    private boolean readExact(final EventStore store)
    {
        final long firstSeq = lastSeq + 1;
        final boolean[] isSound = {true};
        store.read(firstSeq, (event) ->
        {
            if (event.eventSeq() != lastSeq + 1)
            {
                isSound[0] = lastSeq >= firstSeq;
                return false;
            }
            isSound[0] = !hasLastHash || follows(lastHash, event);
            if (isSound[0])
            {
                take(event);
            }
            return isSound[0];
        });
        if (lastSeq >= firstSeq)
        {
            record.onRange(new EventRange(firstSeq, lastSeq), store.name());
        }
        return isSound[0];
    }

    static boolean follows(final long previousHash, final SettlementEvent event)
    {
        return event.chainHash() == EventChain.next(previousHash, event.buffer(), 0, event.bytes().length);
    }

    private void take(final SettlementEvent event)
    {
        record.onExact(event);
        lastSeq = event.eventSeq();
        lastHash = event.chainHash();
        hasLastHash = true;
        if (0 == lastSeq % PROGRESS_EVENTS)
        {
            System.err.println("lost event " + lastSeq);
        }
    }

    private void fillUntil(final long endSeq)
    {
        final long rowsEndSeq = null == tables ? 0 : Math.min(endSeq, tables.last().eventSeq());
        if (rowsEndSeq > lastSeq)
        {
            final EventRange range = new EventRange(lastSeq + 1, rowsEndSeq);
            System.err.println("reading the CQL store for events " + range);
            tables.events(range, sharedTradeId, restored::hasAccount, this::onUnaudited).forEach(record::onRebuilt);
            record.onRange(range, "the rows of the CQL store");
            tables.skippedSeqs(range).forEach(
                (eventSeq) -> record.onMissing("event " + eventSeq + ": an operator had the CQL store skip it"));
            final EventRange withoutOrders = tables.withoutOrders(range);
            if (null != withoutOrders)
            {
                record.onMissing("events " + withoutOrders + ": their orders, because the CQL store omitted those");
            }
            if (tables.completeSeq() < rowsEndSeq)
            {
                record.onMissing("events " + new EventRange(Math.max(lastSeq, tables.completeSeq()) + 1, rowsEndSeq) +
                    ": the CQL store has their trades, but may lack their other rows");
            }
            skipTo(rowsEndSeq);
        }
        if (endSeq > lastSeq)
        {
            record.unrecorded(new EventRange(lastSeq + 1, endSeq))
                .forEach((gap) -> record.onMissing("events " + gap + ": no source has them"));
            skipTo(endSeq);
        }
    }

    private void onUnaudited(final EventRange range)
    {
        record.onMissing("events " + range + ": changes of API keys, of limits and of approval rules" +
            (tables.hasLedgerFrom(range.firstSeq()) ? "" : ", and money") +
            ", because the CQL store has no audit trail of them");
    }

    private void skipTo(final long eventSeq)
    {
        lastSeq = eventSeq;
        hasLastHash = false;
    }

    /** Adds the deposits and withdrawals that the bridge has confirmed in Kafka, and whose events no source has. */
    void readAnswers(final LossSources sources, final long sharedSeq)
    {
        final Map<Long, Fields> movements = new TreeMap<>();
        sources.answersSince(TimeUnit.NANOSECONDS.toMillis(restored.timeNs(sharedSeq)), (stored) ->
        {
            final JsonNode answer = parse(stored.value());
            final long eventSeq = JsonNodes.number(answer.path("event_seq"));
            final long accountId = JsonNodes.number(answer.path("user_id"));
            final String requestId = JsonNodes.text(answer.path("request_id"));
            final boolean isSuccess = JsonNodes.isTrue(answer.path("success"));
            if (isSuccess && !JsonNodes.isTrue(answer.path("duplicate")) && eventSeq > sharedSeq &&
                !record.hasRead(eventSeq) && !restored.isMovement(eventSeq, accountId, requestId))
            {
                movements.put(eventSeq, ledgerRow(answer, stored.timestamp()));
            }
            if (!isSuccess && eventSeq > sharedSeq && "TransferOut".equals(JsonNodes.text(answer.path("type"))))
            {
                record.onRejectedWithdrawal(eventSeq, accountId, requestId,
                    JsonNodes.number(answer.path("asset_id")), JsonNodes.number(answer.path("amount_raw")));
            }
        });
        movements.values().forEach(new RowEventEncoder(record::onRebuilt)::balanceChanged);
        if (!movements.isEmpty())
        {
            record.onMissing("the events around " + movements.size() + " movements of money that only " +
                KafkaTopics.BALANCE_RESULTS + " knows of");
        }
    }

    private JsonNode parse(final byte[] value)
    {
        try
        {
            return null == value ? MissingNode.getInstance() : json.readTree(value);
        }
        catch (final JacksonException ex)
        {
            // Not a record of the bridge.
            return MissingNode.getInstance();
        }
    }

    private static Fields ledgerRow(final JsonNode answer, final long timeMs)
    {
        final boolean isDeposit = "TransferIn".equals(JsonNodes.text(answer.path("type")));
        final long units = JsonNodes.number(answer.path("amount_raw"));
        return Map.<String, Object>of("event_seq", JsonNodes.number(answer.path("event_seq")), "created_at", timeMs,
            "event_type", (isDeposit ? LegType.DEPOSIT : LegType.WITHDRAWAL).word(),
            "user_id", JsonNodes.number(answer.path("user_id")), "asset_id", JsonNodes.number(answer.path("asset_id")),
            "delta_avail", isDeposit ? units : -units, "delta_frozen", 0,
            "ref_id", JsonNodes.text(answer.path("request_id")))::get;
    }
}
