package io.lockstep.gateway.model.order;

import io.lockstep.gateway.model.EventScript;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import io.lockstep.sbe.order.ChainRole;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.LongStream;

import static io.lockstep.sbe.order.ChainRole.AFTER_FILLS;
import static io.lockstep.sbe.order.ChainRole.FIRST;
import static io.lockstep.sbe.order.ChainRole.LATER;
import static io.lockstep.sbe.order.ChainRole.NONE;
import static io.lockstep.sbe.order.ChainRole.UNKNOWN;
import static org.junit.jupiter.api.Assertions.assertEquals;

class ChainRoleProjectionTest
{
    private static final long ALICE = 1;
    private static final long PRICE = 100;
    private static final long QUANTITY = 10;

    private final ChainRoleProjection roles = new ChainRoleProjection();
    private final ReadModel model = new ReadModel();
    private final EventScript script = new EventScript((buffer, offset) ->
    {
        model.apply(buffer, offset);
        roles.apply(buffer, offset);
    }).reference().account(ALICE);

    @Test
    void shouldTellTheOrdersOfAChainFromThoseOfAPlainReplacement()
    {
        place(script, 1);
        replace(script.chained(2, ALICE, 1, 0), 2);
        replace(script.chained(3, ALICE, 1, 4), 3);
        close(script, 3, CloseReason.USER_REQUEST);
        place(script, 4);
        replace(script, 5);
        close(script, 5, CloseReason.USER_REQUEST);

        assertEquals(List.of(FIRST, LATER, AFTER_FILLS, NONE, NONE), rolesUpTo(5));
    }

    /** An iceberg is replaced by a close and an acceptance. */
    @Test
    void shouldDecideOnlyAtTheEndOfTheCommandThatReplacesAnOrder()
    {
        place(script, 1);
        close(script.more(), 1, CloseReason.REPLACED);
        assertEquals(List.of(UNKNOWN), rolesUpTo(1));

        place(script.chained(2, ALICE, 1, 0), 2);
        assertEquals(List.of(FIRST), rolesUpTo(1));
    }

    @Test
    void shouldDecideOnlyWhatTheEventsAfterAGapShow()
    {
        final ReadModel everything = new ReadModel();
        final boolean[] isDeleted = {true};
        final EventScript events = new EventScript((buffer, offset) ->
        {
            everything.apply(buffer, offset);
            if (!isDeleted[0])
            {
                roles.apply(buffer, offset);
            }
        }).reference().account(ALICE);
        place(events, 1);
        place(events, 2);
        events.chained(3, ALICE, 2, 0);
        isDeleted[0] = false;
        roles.onGap();
        replace(events, 3);
        close(events, 3, CloseReason.USER_REQUEST);
        events.chained(4, ALICE, 1, 0).replaced(4, 1, ALICE, Side.SELL, TimeInForce.GTC, PRICE, QUANTITY);
        close(events, 4, CloseReason.USER_REQUEST);
        place(events, 5);
        close(events, 5, CloseReason.USER_REQUEST);

        assertEquals(List.of(FIRST, UNKNOWN, UNKNOWN, LATER, NONE),
            LongStream.rangeClosed(1, 5).mapToObj((id) -> roles.roleOf(everything.order(id))).toList());
    }

    @Test
    void shouldHoldABoundedNumberOfOrders()
    {
        final EventScript events = new EventScript(roles::apply);
        for (long id = 1; id < 3L * ChainRoleProjection.CAPACITY; id += 4)
        {
            place(events, id);
            replace(events.chained(id + 1, ALICE, id, 0), id + 1);
            events.trade(id, id + 2, ALICE, id + 1, ALICE, PRICE, QUANTITY, Side.BUY);
        }

        assertEquals(ChainRoleProjection.CAPACITY, roles.size());
    }

    private List<ChainRole> rolesUpTo(final long lastId)
    {
        return LongStream.rangeClosed(1, lastId).mapToObj((id) -> roles.roleOf(model.order(id))).toList();
    }

    private static void place(final EventScript events, final long orderId)
    {
        events.limit(orderId, ALICE, Side.SELL, TimeInForce.GTC, PRICE, QUANTITY, "c" + orderId);
    }

    private static void replace(final EventScript events, final long orderId)
    {
        events.replaced(orderId, orderId - 1, ALICE, Side.SELL, TimeInForce.GTC, PRICE, QUANTITY);
    }

    private static void close(final EventScript events, final long orderId, final CloseReason reason)
    {
        events.closed(orderId, ALICE, Side.SELL, OrderStatus.CANCELED, reason, 0, 0, 0);
    }
}
