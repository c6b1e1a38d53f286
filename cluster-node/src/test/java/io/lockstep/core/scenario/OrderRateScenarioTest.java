package io.lockstep.core.scenario;

import io.lockstep.core.ExchangeStateMachine;
import io.lockstep.core.command.PlaceOrder;
import io.lockstep.core.property.StateCopy;
import io.lockstep.core.types.OrderType;
import io.lockstep.core.types.RejectCode;
import io.lockstep.core.types.SelfTradePrevention;
import io.lockstep.core.types.Side;
import io.lockstep.core.types.TimeInForce;
import org.junit.jupiter.api.Test;

import static io.lockstep.core.types.Quantities.NULL_VALUE;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** How many orders an account may place in ten seconds and in a day. */
class OrderRateScenarioTest
{
    private static final String FUNDS = """
        deposit 7 asset 2 amount 1000 id d1
        => DEPOSIT 7 asset 2 1000 (1000/0 v1)
        deposit 8 asset 2 amount 1000 id d1
        => DEPOSIT 8 asset 2 1000 (1000/0 v1)
        """;

    @Test
    void shouldCountWhatIsAcceptedWithinTenSeconds()
    {
        Scenario.simple().run(FUNDS).run("""
            place 7 before BUY LIMIT/IOC 1@1
            => ACCEPTED #1 hold 1 of 2 (999/1 v2)
            => EXPIRED #1 IOC_REMAINDER leaves 1 release 1 (1000/0 v3)
            order-rates * 2 0
            => ORDER_RATES * 2 in 10 s, 0 a day
            place 7 a BUY LIMIT 1@1
            => ACCEPTED #2 hold 1 of 2 (999/1 v4)
            # What is refused, cancelled or sent again does not count.
            place 7 x BUY LIMIT 1@0
            => REJECTED INVALID_PRICE
            place 7 a BUY LIMIT 1@1
            => DUPLICATE #2 NEW cum 0 for 0
            replace 7 a b LIMIT 2@1
            => REPLACED #2 by #3 2@1 hold 2 of 2 (998/2 v5)
            place 7 c BUY LIMIT 1@1
            => REJECTED TOO_MANY_ORDERS_IN_10_SECONDS
            replace 7 b c LIMIT 1@1
            => REJECTED TOO_MANY_ORDERS_IN_10_SECONDS
            # The others may, and what is open can be changed and cancelled.
            place 8 a BUY LIMIT 1@1
            => ACCEPTED #4 hold 1 of 2 (999/1 v2)
            amend 7 b 1
            => REDUCED #3 USER_REQUEST by 1 leaves 1 release 1 (999/1 v6)
            cancel 7 b
            => CANCELED #3 USER_REQUEST leaves 1 release 1 (1000/0 v7)
            wait 10
            place 7 c BUY LIMIT 1@1
            => ACCEPTED #5 hold 1 of 2 (999/1 v8)
            """);
    }

    @Test
    void shouldLetAnAccountHaveLimitsOfItsOwn()
    {
        Scenario.simple().run(FUNDS).run("""
            order-rates * 0 1
            => ORDER_RATES * 0 in 10 s, 1 a day
            order-rates 8 -1 2
            => ORDER_RATES 8 -1 in 10 s, 2 a day
            order-rates 8 -1 2
            => DUPLICATE
            place 7 a BUY LIMIT 1@1
            => ACCEPTED #1 hold 1 of 2 (999/1 v2)
            place 8 a BUY LIMIT 1@1
            => ACCEPTED #2 hold 1 of 2 (999/1 v2)
            wait 20
            place 7 b BUY LIMIT 1@1
            => REJECTED TOO_MANY_ORDERS_IN_A_DAY
            place 8 b BUY LIMIT 1@1
            => ACCEPTED #3 hold 1 of 2 (998/2 v3)
            place 8 c BUY LIMIT 1@1
            => REJECTED TOO_MANY_ORDERS_IN_A_DAY
            order-rates 8 -1 0
            => ORDER_RATES 8 -1 in 10 s, 0 a day
            place 8 c BUY LIMIT 1@1
            => ACCEPTED #4 hold 1 of 2 (997/3 v4)
            # Back to what all have.
            order-rates 8 -1 -1
            => ORDER_RATES 8 -1 in 10 s, -1 a day
            place 8 d BUY LIMIT 1@1
            => REJECTED TOO_MANY_ORDERS_IN_A_DAY
            wait 86400
            place 8 d BUY LIMIT 1@1
            => ACCEPTED #5 hold 1 of 2 (996/4 v5)
            """);
    }

    @Test
    void shouldRefuseLimitsThatMeanNothing()
    {
        Scenario.simple().run("""
            order-rates * 0 0
            => DUPLICATE
            order-rates * -1 0
            => REJECTED INVALID_REFERENCE_DATA
            order-rates 7 0 -2
            => REJECTED INVALID_REFERENCE_DATA
            order-rates 6 -2 0
            => REJECTED UNKNOWN_ACCOUNT
            order-rates 1 5 5
            => REJECTED UNKNOWN_ACCOUNT
            """);
    }

    @Test
    void shouldTellTheLimitAndKeepTheCountInASnapshot()
    {
        final ExchangeStateMachine before = Scenario.simple().run(FUNDS).run("""
            order-rates * 2 1000
            => ORDER_RATES * 2 in 10 s, 1000 a day
            place 7 a BUY LIMIT 1@1
            => ACCEPTED #1 hold 1 of 2 (999/1 v2)
            """).machine();
        final ExchangeStateMachine after = StateCopy.of(before, new EventText());
        for (final ExchangeStateMachine machine : new ExchangeStateMachine[]{before, after})
        {
            assertEquals(RejectCode.NONE, machine.placeOrder(order("b", machine)).code());
            assertEquals(
                RejectCode.TOO_MANY_ORDERS_IN_10_SECONDS, machine.placeOrder(order("c", machine)).code());
            assertEquals(2, machine.placeOrder(order("c", machine)).affectedOrders());
        }
        assertEquals(before.stateHash(), after.stateHash());
    }

    private static PlaceOrder order(final String clientOrderId, final ExchangeStateMachine machine)
    {
        final PlaceOrder order = new PlaceOrder();
        order.accountId = 7;
        order.instrumentId = 1;
        order.side = Side.BUY;
        order.orderType = OrderType.LIMIT;
        order.timeInForce = TimeInForce.GTC;
        order.selfTradePrevention = SelfTradePrevention.NONE;
        order.price = 1;
        order.quantity = 1;
        order.quoteQuantity = NULL_VALUE;
        order.stopPrice = NULL_VALUE;
        order.displayQuantity = NULL_VALUE;
        order.expireTimeNs = NULL_VALUE;
        order.requestTimeNs = machine.nowNs();
        order.clientOrderId.set(clientOrderId);
        return order;
    }

    @Test
    void shouldTakeOnlyTheFirstFillOfAnOrderOffTheCount()
    {
        Scenario.simple().run(Scenario.FUNDS).run("""
            order-rates 7 1 0
            => ORDER_RATES 7 1 in 10 s, 0 a day
            place 8 s SELL LIMIT 1@5
            => ACCEPTED #1 hold 1 of 1 (99/1 v2)
            place 7 a BUY LIMIT 3@5
            => ACCEPTED #2 hold 15 of 2 (985/15 v2)
            => TRADE 1 #2 buys 1@5 of #1 fees 0,0 refund 0 leaves 2,0 \
            buyer (985/10 v3)(101/0 v2) seller (99/0 v3)(1005/0 v2) revenue (-)(-)
            place 7 b BUY LIMIT 1@4
            => ACCEPTED #3 hold 4 of 2 (981/14 v4)
            place 8 t SELL LIMIT 2@5
            => ACCEPTED #4 hold 2 of 1 (97/2 v4)
            => TRADE 2 #2 buys 2@5 of #4 fees 0,0 refund 0 leaves 0,0 \
            buyer (981/4 v5)(103/0 v3) seller (97/0 v5)(1015/0 v3) revenue (-)(-)
            place 7 c BUY LIMIT 1@4
            => REJECTED TOO_MANY_ORDERS_IN_10_SECONDS
            place 8 u SELL LIMIT 1@4
            => ACCEPTED #5 hold 1 of 1 (96/1 v6)
            => TRADE 3 #3 buys 1@4 of #5 fees 0,0 refund 0 leaves 0,0 \
            buyer (981/0 v6)(104/0 v4) seller (96/0 v7)(1019/0 v4) revenue (-)(-)
            place 7 c BUY LIMIT 1@4
            => ACCEPTED #6 hold 4 of 2 (977/4 v7)
            """);
    }

    @Test
    void shouldCountFilledOrdersAtLevel5()
    {
        Scenario.atLevel(5).run(Scenario.FUNDS).run("""
            order-rates 7 1 0
            => ORDER_RATES 7 1 in 10 s, 0 a day
            place 8 s SELL LIMIT 1@5
            => ACCEPTED #1 hold 1 of 1 (99/1 v2)
            place 7 a BUY LIMIT 3@5
            => ACCEPTED #2 hold 15 of 2 (985/15 v2)
            => TRADE 1 #2 buys 1@5 of #1 fees 0,0 refund 0 leaves 2,0 \
            buyer (985/10 v3)(101/0 v2) seller (99/0 v3)(1005/0 v2) revenue (-)(-)
            place 7 b BUY LIMIT 1@4
            => REJECTED TOO_MANY_ORDERS_IN_10_SECONDS
            """);
    }
}
