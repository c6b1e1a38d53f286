package io.lockstep.gateway.model;

import io.lockstep.gateway.model.file.ModelSerializer;
import io.lockstep.gateway.model.file.OrderCodec;
import io.lockstep.gateway.model.history.HistoryGap;
import io.lockstep.gateway.model.history.HistoryPage;
import io.lockstep.gateway.model.history.HistoryQuery;
import io.lockstep.gateway.model.history.MoneyMovement;
import io.lockstep.gateway.model.order.OrderListView;
import io.lockstep.gateway.model.order.OrderLists;
import io.lockstep.projection.OrderLimits;
import io.lockstep.projection.OrderView;
import io.lockstep.sbe.common.BalanceReason;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.ContingencyType;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Saves and loads a model in edge cases that random events seldom reach. */
class RestoredModelTest
{
    private static final long ALICE = 1001;
    private static final long BOB = 1002;
    private static final long PRICE = 5_000_000;

    private final ReadModel model = new ReadModel();
    private final List<Runnable> events = new ArrayList<>();
    private final List<byte[]> parts = new ArrayList<>();
    private final EventScript script = new EventScript(this::onEvent);
    private ReadModel restored;
    private int format = ModelSerializer.FORMAT;

    private void onEvent(final UnsafeBuffer buffer, final int offset)
    {
        model.apply(buffer, offset);
        final UnsafeBuffer event = new UnsafeBuffer(buffer.byteArray().clone());
        events.add(() -> restored.apply(event, offset));
    }

    /** Write the next part; returns whether there is more. */
    private boolean write(final ModelWriter writer)
    {
        final ModelSerializer image = ModelSerializer.empty();
        image.format(format);
        final boolean isMore = writer.write(image);
        parts.add(Arrays.copyOf(image.array(), image.length()));
        return isMore;
    }

    /** Write what is left, and read the parts and the events that came after the first of them. */
    private void restore(final ModelWriter writer)
    {
        boolean isMore = true;
        while (isMore)
        {
            isMore = write(writer);
        }
        final ModelReader reader = new ModelReader();
        parts.forEach((part) -> reader.read(ModelSerializer.of(part)));
        restored = reader.model();
        events.subList((int)restored.eventSeq(), events.size()).forEach(Runnable::run);
    }

    @Test
    void shouldCountOrdersOfAllFromALimitOnThatOneAccountHasAlready()
    {
        script.reference().account(ALICE).account(BOB);
        final ModelWriter writer = new ModelWriter(model);
        write(writer);
        script.orderRates(ALICE, 5, 10);
        write(writer);
        script.limit(1, BOB, Side.SELL, TimeInForce.GTC, PRICE, 10, "first");
        restore(writer);
        assertEquals(1, model.orderRates().inDay(BOB, model.clusterTimeNs()));
        assertEquals(1, restored.orderRates().inDay(BOB, model.clusterTimeNs()));
    }

    /** A format without them must not pass for an account that had none. */
    @ParameterizedTest
    @CsvSource({"6, 0, false", "7, 1, true"})
    void shouldKeepTransfersOrKnowThatTheyAreMissing(final int savedFormat, final int kept, final boolean isWhole)
    {
        format = savedFormat;
        script.reference().account(ALICE).money(BalanceReason.TRANSFER_IN, ALICE, EventScript.BTC, 5, 0, "t");
        restore(new ModelWriter(model));
        for (int saves = 0; saves < 2; saves++)
        {
            final HistoryPage<MoneyMovement> page = restored.account(ALICE).money()
                .internalMovements(HistoryQuery.newest(HistoryQuery.EVERYWHERE, 10), (any) -> true);
            assertEquals(kept, page.entries().size());
            assertEquals(isWhole, page.isWhole());
            format = ModelSerializer.FORMAT;
            parts.clear();
            restore(new ModelWriter(restored));
        }
    }

    @Test
    void shouldKeepTheReferencePriceOfAMarketThatHasNotTraded()
    {
        script.reference().instrument(2, "NEW", 2, 6, 1_234);
        restore(new ModelWriter(model));
        assertEquals(1_234, restored.book(2).referencePrice());
    }

    @Test
    void shouldKeepTheLimitsOnCountsOfOrders()
    {
        script.reference().orderLimits(0, new OrderLimits(1, 2, 3, 4, 0))
            .orderLimits(1, new OrderLimits(0, 5, 6, 7, 8));
        restore(new ModelWriter(model));
        assertEquals(new OrderLimits(1, 2, 3, 4, 0), restored.referenceData().orderLimits(0));
        assertEquals(new OrderLimits(0, 5, 6, 7, 8), restored.referenceData().orderLimits(1));
    }

    @Test
    void shouldFindTheOrderThatHadAnIdLast()
    {
        script.reference().account(ALICE)
            .limit(1, ALICE, Side.SELL, TimeInForce.GTC, PRICE, 10, "first")
            .limit(2, ALICE, Side.SELL, TimeInForce.GTC, PRICE, 10, "second")
            .closed(2, ALICE, Side.SELL, OrderStatus.CANCELED, CloseReason.USER_REQUEST, 0, 0, 10)
            .more().renamed(1, ALICE, "first", "second")
            .reduced(1, ALICE, Side.SELL, 5, CloseReason.USER_REQUEST)
            .closed(1, ALICE, Side.SELL, OrderStatus.CANCELED, CloseReason.USER_REQUEST, 0, 0, 5);
        restore(new ModelWriter(model));
        assertEquals(1, model.account(ALICE).order("second").orderId());
        assertEquals(1, restored.account(ALICE).order("second").orderId());
    }

    private void amend()
    {
        script.reduced(1, ALICE, Side.SELL, 1, CloseReason.USER_REQUEST);
    }

    private void amendWhileWriting()
    {
        script.reference().account(ALICE).limit(1, ALICE, Side.SELL, TimeInForce.GTC, PRICE, 10, "first");
        amend();
        final ModelWriter writer = new ModelWriter(model);
        write(writer);
        amend();
        write(writer);
        amend();
        restore(writer);
        assertEquals(3, model.amendments().of(1, 0, 10).size());
    }

    @Test
    void shouldKnowAmendmentsOnce()
    {
        amendWhileWriting();
        assertEquals(model.amendments().of(1, 0, 10), restored.amendments().of(1, 0, 10));
        assertEquals(0, restored.amendments().lastMissing(1));
    }

    @Test
    void shouldSayThatOlderFormatsHaveNoAmendments()
    {
        format = 3;
        amendWhileWriting();
        final long lastMissing = restored.amendments().lastMissing(1);
        assertEquals(model.amendments().of(1, 0, 10).get(1).eventSeq(), lastMissing);
        assertEquals(model.amendments().of(1, lastMissing + 1, 10), restored.amendments().of(1, 0, 10));
        script.limit(2, ALICE, Side.SELL, TimeInForce.GTC, PRICE, 10, "second");
        events.getLast().run();
        assertEquals(0, restored.amendments().lastMissing(2));
    }

    @Test
    void shouldForgetTheListThatEndedFirst()
    {
        final OrderLists known = new OrderLists(2);
        known.restore(list(1, ALICE, 0, 300));
        known.restore(list(2, BOB, 0, 200));
        final OrderLists read = new OrderLists(2);
        for (final long accountId : new long[]{ALICE, BOB})
        {
            final ModelSerializer image = ModelSerializer.empty();
            known.image(image, accountId, null, (orderId) -> null);
            read.image(ModelSerializer.of(image.array()), accountId, null, (orderId) -> null);
        }

        final OrderListView last = list(3, ALICE, 1, 400);
        final OrderView order = OrderCodec.BLANK;
        last.add(order);
        read.restore(last);
        read.ended(order.orderId(), 400);
        assertNotNull(read.find(ALICE, 1));
        assertNull(read.find(BOB, 2));
    }

    /** Images of the third format say only that lists are missing. */
    @ParameterizedTest
    @CsvSource({"3, 9, 900, 8", "4, 1, 300, 0"})
    void shouldKnowUpToWhereListsAreMissing(
        final int format, final long lastId, final long lastNs, final long lastEventSeq)
    {
        final OrderLists known = new OrderLists(0);
        final OrderListView list = list(1, ALICE, 1, 300);
        final OrderView order = OrderCodec.BLANK;
        list.add(order);
        known.restore(list);
        known.ended(order.orderId(), 400);
        final ModelSerializer image = ModelSerializer.empty();
        image.format(format);
        known.image(image, ALICE, null, (orderId) -> null);
        final ModelSerializer written = ModelSerializer.of(image.array());
        written.format(format);
        final OrderLists read = new OrderLists(0);
        read.image(written, ALICE, new HistoryGap(9, 0, 900, 8), (orderId) -> null);
        final HistoryQuery newest = HistoryQuery.newest(HistoryQuery.EVERYWHERE, 1);
        assertEquals(new HistoryPage<>(List.of(), false, lastId, lastNs, lastEventSeq), read.page(ALICE, newest));
        assertTrue(read.page(BOB, newest).isWhole());
    }

    /** Without orders it has ended. */
    private static OrderListView list(
        final long listId, final long accountId, final int orderCount, final long createTimeNs)
    {
        return new OrderListView(
            listId, accountId, EventScript.BTC_USDT, ContingencyType.OCO, "list", orderCount, createTimeNs);
    }
}
