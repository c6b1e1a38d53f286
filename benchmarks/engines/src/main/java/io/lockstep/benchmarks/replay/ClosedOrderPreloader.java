package io.lockstep.benchmarks.replay;

import io.lockstep.core.ExchangeStateMachine;
import io.lockstep.core.command.MoneyCommand;
import io.lockstep.core.command.PlaceOrder;
import io.lockstep.core.instrument.Instrument;
import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.core.types.OrderType;
import io.lockstep.core.types.RejectCode;
import io.lockstep.core.types.SelfTradePrevention;
import io.lockstep.core.types.Side;
import io.lockstep.core.types.TimeInForce;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/**
 * Fills a new core with as many closed orders as it retains, so that timing sees the steady state: the tables are at
 * full size, and each order that closes evicts another. Apart from these orders, it leaves only one empty account
 * behind.
 */
final class ClosedOrderPreloader
{
    /** Number of preloaded orders. The next order id is one more. */
    static final int COUNT = ExchangeLimits.MAX_CLOSED_ORDERS;

    private static final long ACCOUNT_ID = 1L << 40;

    private ClosedOrderPreloader()
    {
    }

    /** Places and closes the orders. The state machine must have instrument 1 and no orders yet. */
    static void placeIn(final ExchangeStateMachine machine)
    {
        final Instrument instrument = machine.referenceData().instrument(1);
        require(machine.createAccount(ACCOUNT_ID, 0).code());
        final MoneyCommand money = new MoneyCommand();
        money.accountId = ACCOUNT_ID;
        money.assetId = instrument.quoteAssetId();
        money.amount = instrument.quotePerTickLot();
        money.requestTimeNs = machine.nowNs();
        money.transferId.set("in");
        require(machine.deposit(money).code());

        final PlaceOrder order = new PlaceOrder();
        order.accountId = ACCOUNT_ID;
        order.instrumentId = 1;
        order.side = Side.BUY;
        order.orderType = OrderType.LIMIT;
        order.timeInForce = TimeInForce.IOC;
        order.selfTradePrevention = SelfTradePrevention.NONE;
        order.price = instrument.price(1);
        order.quantity = instrument.quantity(1);
        order.quoteQuantity = NULL_VALUE;
        order.stopPrice = NULL_VALUE;
        order.displayQuantity = NULL_VALUE;
        order.expireTimeNs = NULL_VALUE;
        for (int i = 0; i < COUNT; i++)
        {
            order.clientOrderId.set(PreparedCommands.digits(i), 0, 0, 0, 0);
            order.requestTimeNs = machine.nowNs() + i;
            require(machine.placeOrder(order).code());
        }
        money.transferId.set("out");
        require(machine.withdraw(money).code());
    }

    private static void require(final RejectCode code)
    {
        if (RejectCode.NONE != code)
        {
            throw new IllegalStateException("the core rejected a preloaded command: " + code);
        }
    }
}
