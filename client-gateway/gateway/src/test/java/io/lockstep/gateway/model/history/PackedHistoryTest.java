package io.lockstep.gateway.model.history;

import io.lockstep.gateway.model.EventScript;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.gateway.model.file.ModelSerializer;
import io.lockstep.projection.OrderExtras;
import io.lockstep.projection.OrderInfo;
import io.lockstep.projection.OrderProgress;
import io.lockstep.projection.OrderTerms;
import io.lockstep.projection.OrderView;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.SelfTradePrevention;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import io.lockstep.sbe.order.OrderFieldValues;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.lang.ref.WeakReference;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

class PackedHistoryTest
{
    @Test
    void shouldKeepNoObjectOfAClosedOrder()
    {
        final ReadModel model = new ReadModel();
        final EventScript script = new EventScript(model::apply).reference().account(2).account(3);
        script.limit(1, 2, Side.SELL, TimeInForce.GTC, 100, 10, "maker");
        final WeakReference<OrderInfo> maker = new WeakReference<>(model.order(1));
        script.limit(2, 3, Side.BUY, TimeInForce.GTC, 100, 10, "taker").trade(1, 2, 3, 1, 2, 100, 10, Side.BUY);

        System.gc();

        assertNull(maker.get());
        assertEquals(OrderStatus.FILLED, model.account(2).order("maker").status());
    }

    @Test
    void shouldReturnRecordsOfEveryLengthAndReuseTheirSlots()
    {
        final long seed = Long.getLong("lockstep.seed", 1);
        final Random random = new Random(seed);
        final RecordSlab slab = new RecordSlab(8);
        final Map<Integer, byte[]> kept = new LinkedHashMap<>();
        for (int i = 0; i < 20_000; i++)
        {
            final byte[] bytes = new byte[random.nextInt(29)];
            random.nextBytes(bytes);
            final ModelSerializer record = ModelSerializer.empty();
            record.bytes(bytes);
            assertNull(kept.put(slab.add(record), bytes), "seed " + seed);
            if (kept.size() > 1_000)
            {
                final int slot = kept.keySet().iterator().next();
                final ModelSerializer reader = slab.reader(slot);
                assertArrayEquals(kept.remove(slot), reader.bytes(new byte[0]), "seed " + seed);
                assertFalse(reader.hasMore(), "seed " + seed);
                slab.free(slot);
            }
        }
        // A record has at most four slots of twelve bytes.
        assertTrue(slab.heapBytes() <= 1_001 * 4 * 12, slab.heapBytes() + " bytes; seed " + seed);
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "22, 0", "36, 0", "1, 32", "36, 32"})
    void shouldReadTheFieldsOfAnOrderInPlace(final int idLength, final int memoLength)
    {
        final String id = "x".repeat(idLength);
        final OrderExtras extras = 0 == memoLength ? OrderExtras.NONE :
            new OrderExtras(new OrderFieldValues().memo(new byte[memoLength]), 0, OrderInfo.NONE, false);
        final OrderView order = new OrderView(
            new OrderTerms(11, 12, 13, id, 14, 15, 16, 17, 18, 19, Side.BUY, OrderType.LIMIT, TimeInForce.GTC,
            SelfTradePrevention.EXPIRE_TAKER, 20, 21),
            new OrderProgress(22, 23, 24, 25, 26, 27, 28, OrderStatus.FILLED, CloseReason.NONE, false, 29, 30, 31),
            extras);
        final ClosedOrderStore store = new ClosedOrderStore();

        final ClosedOrderStore.Entry entry = store.add(order);

        final byte[] found = new byte[ClosedOrderStore.MAX_ID_LENGTH];
        assertEquals(id, new String(found, 0, entry.getClientOrderId(found), StandardCharsets.US_ASCII));
        assertEquals(List.of(11L, 12L, 20L, 27L, 28L, 0 != memoLength), List.of(
            entry.orderId(), entry.accountId(), entry.createTimeNs(), entry.timeNs(), entry.eventSeq(),
            entry.hasExtras()));
        final OrderView copy = store.order(11);
        assertEquals(List.of(order.terms(), order.progress(), extras),
            List.of(copy.terms(), copy.progress(), copy.extras()));
        store.remove(entry);
        assertNull(store.order(11));
    }

    @Test
    void shouldReadTheFieldsOfATradeInPlace()
    {
        final AccountTrade trade =
            new AccountTrade(new TradeView(11, 12, 13, 14, 15, true), 16, 17, 18, 19, 20, false, true, 21);

        final AccountTradeStore.Entry entry = new AccountTradeStore().add(trade);

        assertEquals(trade, entry.trade());
        assertEquals(
            List.of(11L, 17L, 15L, 21L), List.of(entry.entryId(), entry.orderId(), entry.timeNs(), entry.eventSeq()));
    }

    @Test
    void shouldKeepTheOrderOfARingThatGrowsWhileItIsWrapped()
    {
        final TradeRing<TradeView> ring = TradeRing.ofTrades(20);
        final List<TradeView> expected = new ArrayList<>();
        for (int i = 0; i < 100; i++)
        {
            final TradeView trade = new TradeView(i, i + 1, i + 2, i + 3, i + 4, 0 == i % 2);
            ring.add(trade);
            expected.add(trade);
            if (0 == i % 3)
            {
                assertEquals(expected.remove(0), ring.removeOldest());
            }
            assertEquals(expected, ring);
        }
    }
}
