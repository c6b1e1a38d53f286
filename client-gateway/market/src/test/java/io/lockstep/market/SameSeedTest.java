package io.lockstep.market;

import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.event.CommandRejectedDecoder;
import io.lockstep.sbe.event.EventHeaderDecoder;
import io.lockstep.sbe.event.TradeDecoder;
import io.lockstep.testing.TestCluster;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * On a real exchange, one seed yields the same events except for their times, and another seed yields other trades.
 * <p>
 * Rejects are ignored: on a busy machine the client resends a command, and its reject is then recorded twice.
 */
@Tag("system")
class SameSeedTest
{
    private static final int STEPS = 600;
    /** Before it stand the number of the event, its position, its time and the term of its leader. */
    private static final int TIMELESS_OFFSET =
        MessageHeaderDecoder.ENCODED_LENGTH + EventHeaderDecoder.indexInCommandEncodingOffset();
    private static final int CHAIN_HASH_LENGTH = Long.BYTES;

    @Test
    void sameSeedSameEvents()
    {
        final List<byte[]> first = events(7);
        final List<byte[]> again = events(7);
        final List<byte[]> other = events(8);

        final List<String> trades = trades(first);
        assertTrue(trades.size() > STEPS / 2, () -> "few trades: " + trades);
        assertEquals(trades, trades(again));
        final List<String> changes = changes(first);
        final List<String> changesAgain = changes(again);
        for (int i = 0; i < Math.min(changes.size(), changesAgain.size()); i++)
        {
            assertEquals(changes.get(i), changesAgain.get(i), "event " + i + " of those that changed something");
        }
        assertEquals(changes.size(), changesAgain.size());
        assertNotEquals(trades, trades(other));
    }

    /** What a new exchange records while the market goes some steps as fast as it can. */
    private static List<byte[]> events(final long seed)
    {
        try (TestCluster cluster = TestCluster.launch(1); NewMarket market = new NewMarket(cluster, seed))
        {
            market.trading().run(STEPS);
            assertEquals(STEPS, market.trading().stepCount());
            final long othersEvents = market.session().othersEventCount();
            // Refusals that are recorded twice look like others' doing.
            assertTrue(othersEvents < STEPS / 100, () -> "nobody else is there, and did " + othersEvents);
            return cluster.recordedEvents(0);
        }
    }

    /** Every event but refusals, whole but for when and where it was recorded. */
    private static List<String> changes(final List<byte[]> events)
    {
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        return events.stream()
            .filter((event) ->
                CommandRejectedDecoder.TEMPLATE_ID != header.wrap(new UnsafeBuffer(event), 0).templateId())
            .map((event) ->
            {
                final byte[] body = Arrays.copyOfRange(event, TIMELESS_OFFSET, event.length - CHAIN_HASH_LENGTH);
                return header.wrap(new UnsafeBuffer(event), 0).templateId() + " " + HexFormat.of().formatHex(body);
            }).toList();
    }

    private static List<String> trades(final List<byte[]> events)
    {
        final List<String> trades = new ArrayList<>();
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        final TradeDecoder trade = new TradeDecoder();
        for (final byte[] event : events)
        {
            final UnsafeBuffer buffer = new UnsafeBuffer(event);
            if (TradeDecoder.TEMPLATE_ID == header.wrap(buffer, 0).templateId())
            {
                trade.wrapAndApplyHeader(buffer, 0, header);
                trades.add(trade.tradeId() + " " + trade.instrumentId() + " " + trade.takerSide() + " " +
                    trade.quantity() + " at " + trade.price());
            }
        }
        return trades;
    }
}
