package io.lockstep.gateway.cluster;

import io.lockstep.core.command.MoneyCommand;
import io.lockstep.core.command.OrderReference;
import io.lockstep.core.command.PlaceOrder;
import io.lockstep.core.instrument.Asset;
import io.lockstep.core.instrument.InstrumentDefinition;
import io.lockstep.core.reference.Command;
import io.lockstep.core.types.Code16;
import io.lockstep.core.types.InstrumentStatus;
import io.lockstep.core.types.OrderType;
import io.lockstep.core.types.SelfTradePrevention;
import io.lockstep.core.types.Side;
import io.lockstep.core.types.TimeInForce;
import io.lockstep.projection.OrderInfo;
import io.lockstep.sbe.FeatureLevel;
import io.lockstep.service.SteppedExchange;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/** The core's events for orders of random accounts in four markets. A fifth rest and are cancelled; the rest trade. */
public final class BusyFlow
{
    private static final int MARKETS = 4;
    private static final long MIDDLE_PRICE = 10_000;
    private static final long COMMAND_INTERVAL_NS = 25_000;
    private static final int RESTING_ORDERS = 1_000;

    private final SteppedExchange exchange = new SteppedExchange(List.of(), FeatureLevel.LATEST);
    private final SplittableRandom random = new SplittableRandom(1);
    private final Deque<PlaceOrder> resting = new ArrayDeque<>();
    private final int accountCount;
    private long nowNs = TimeUnit.DAYS.toNanos(20_000);

    private BusyFlow(final int accountCount)
    {
        this.accountCount = accountCount;
    }

    public static List<byte[]> events(final int accountCount, final int orderCount)
    {
        final BusyFlow flow = new BusyFlow(accountCount);
        flow.setUp();
        for (int i = 0; i < orderCount; i += 5)
        {
            flow.trade();
            flow.trade();
            flow.rest();
        }
        return flow.exchange.events();
    }

    private void setUp()
    {
        apply(Command.Kind.GENESIS, 42L);
        apply(Command.Kind.ASSET, new Asset(1, 0, Code16.of("BASE")));
        apply(Command.Kind.ASSET, new Asset(2, 0, Code16.of("QUOTE")));
        for (int id = 1; id <= MARKETS; id++)
        {
            apply(Command.Kind.INSTRUMENT, new InstrumentDefinition(
                id, Code16.of("M" + id + "_QUOTE"), 1, 2, 0, 0, 1, 1, 1_000_000, 1, 1, 1_000_000, 0, 1_000_000_000_000L,
                OrderInfo.NONE, 10_000, 1_000, 2_000, 0, InstrumentStatus.TRADING));
        }
        for (int i = 0; i < accountCount; i++)
        {
            apply(Command.Kind.ACCOUNT, new Command.NewAccount(1_000 + i, 0));
            for (int assetId = 1; assetId <= 2; assetId++)
            {
                final MoneyCommand deposit = new MoneyCommand();
                deposit.accountId = 1_000 + i;
                deposit.assetId = assetId;
                deposit.amount = 1_000_000_000_000L;
                deposit.requestTimeNs = nowNs;
                deposit.transferId.set(i + "-" + assetId);
                apply(Command.Kind.DEPOSIT, deposit);
            }
        }
    }

    private void trade()
    {
        final int instrumentId = 1 + random.nextInt(MARKETS);
        final long price = MIDDLE_PRICE + random.nextInt(-10, 10);
        place(instrumentId, Side.SELL, price);
        place(instrumentId, Side.BUY, price);
    }

    private void rest()
    {
        final long distance = random.nextInt(20, 500);
        final int instrumentId = 1 + random.nextInt(MARKETS);
        resting.add(random.nextBoolean() ? place(instrumentId, Side.BUY, MIDDLE_PRICE - distance) :
            place(instrumentId, Side.SELL, MIDDLE_PRICE + distance));
        if (resting.size() > RESTING_ORDERS)
        {
            final PlaceOrder oldest = resting.remove();
            final OrderReference cancel = new OrderReference();
            cancel.accountId = oldest.accountId;
            cancel.instrumentId = oldest.instrumentId;
            cancel.orderId = OrderInfo.NONE;
            cancel.clientOrderId.set(oldest.clientOrderId);
            apply(Command.Kind.CANCEL, cancel);
        }
    }

    /** Even accounts sell and odd accounts buy, so there is no self-trade. */
    private PlaceOrder place(final int instrumentId, final Side side, final long price)
    {
        final PlaceOrder order = new PlaceOrder();
        order.accountId = 1_000 + 2L * random.nextInt(accountCount / 2) + (Side.BUY == side ? 1 : 0);
        order.instrumentId = instrumentId;
        order.side = side;
        order.orderType = OrderType.LIMIT;
        order.timeInForce = TimeInForce.GTC;
        order.selfTradePrevention = SelfTradePrevention.EXPIRE_TAKER;
        order.price = price;
        order.quantity = 5_000;
        order.quoteQuantity = OrderInfo.NONE;
        order.stopPrice = OrderInfo.NONE;
        order.displayQuantity = OrderInfo.NONE;
        order.expireTimeNs = OrderInfo.NONE;
        order.requestTimeNs = nowNs;
        order.clientOrderId.set(Long.toHexString(random.nextLong()));
        apply(Command.Kind.PLACE, order);
        return order;
    }

    private void apply(final Command.Kind kind, final Object content)
    {
        nowNs += COMMAND_INTERVAL_NS;
        exchange.apply(new Command(nowNs, kind, content));
    }
}
