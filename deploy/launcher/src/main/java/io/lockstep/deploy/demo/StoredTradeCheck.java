package io.lockstep.deploy.demo;

import io.lockstep.deploy.parts.StoreConnector;
import io.lockstep.deploy.parts.TopicReader;
import io.lockstep.sbe.event.TradeDecoder;
import org.agrona.collections.MutableLong;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Reads a trade's row and its Kafka record from the stores themselves. The bridge must have written both. */
record StoredTradeCheck(CheckReporter checks, StoreConnector stores, SmokeTarget.Trade trade)
{
    private static final long FIRST_WINDOW_RECORDS = 1_024;

    void checkRow()
    {
        try (DemoStoreReader reader = new DemoStoreReader(stores))
        {
            final List<Map<String, Object>> rows = reader.rows("SELECT buyer_user_id, seller_user_id FROM " +
                stores.keyspace() + ".settled_trades WHERE trade_id = " + trade.id());
            checks.equal("trade " + trade.id() + " in the database", List.of(parties(trade.buyer(), trade.seller())),
                rows);
        }
    }

    /** The topic keeps all events for ever, so it is searched from its end, in growing windows. */
    void checkRecord()
    {
        final List<Map<String, Object>> found = new ArrayList<>();
        final MutableLong firstSeq = new MutableLong(Long.MAX_VALUE);
        try (TopicReader reader = new TopicReader(stores.kafkaSettings()))
        {
            long previousSeq = -1;
            for (long window = FIRST_WINDOW_RECORDS;
                found.isEmpty() && firstSeq.get() > trade.afterEventSeq() && firstSeq.get() != previousSeq; window *= 8)
            {
                previousSeq = firstSeq.get();
                reader.read(stores.topic("engine.outputs"), -window, Integer.MAX_VALUE, (record) ->
                {
                    final DemoStoreReader.Event event = DemoStoreReader.event(record);
                    firstSeq.set(Math.min(firstSeq.get(), event.number("eventSeq")));
                    DemoStoreReader.trades(List.of(event)).stream().filter(this::isTheTrade)
                        .forEach((it) -> found.add(parties(it.buyerAccountId(), it.sellerAccountId())));
                });
            }
        }
        // A bridge that takes over may repeat a record.
        checks.equal("trade " + trade.id() + " in Kafka", List.of(parties(trade.buyer(), trade.seller())),
            found.stream().distinct().toList());
    }

    private boolean isTheTrade(final TradeDecoder event)
    {
        return Long.toString(event.tradeId()).equals(trade.id().toString());
    }

    private static Map<String, Object> parties(final long buyer, final long seller)
    {
        return Map.of("buyer_user_id", buyer, "seller_user_id", seller);
    }
}
