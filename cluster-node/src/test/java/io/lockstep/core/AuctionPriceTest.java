package io.lockstep.core;

import io.lockstep.core.command.MoneyCommand;
import io.lockstep.core.command.PlaceOrder;
import io.lockstep.core.instrument.Asset;
import io.lockstep.core.instrument.InstrumentDefinition;
import io.lockstep.core.scenario.EventText;
import io.lockstep.core.types.Code16;
import io.lockstep.core.types.InstrumentStatus;
import io.lockstep.core.types.OrderType;
import io.lockstep.core.types.Quantities;
import io.lockstep.core.types.SelfTradePrevention;
import io.lockstep.core.types.Side;
import io.lockstep.core.types.TimeInForce;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * Compares the auction's range search with a brute-force search over every tick. {@code -Dlockstep.seeds=N} tries N
 * books, starting at {@code -Dlockstep.seed=S}.
 */
class AuctionPriceTest
{
    private static final int TICKS = 24;
    private static final long NONE = Quantities.NULL_VALUE;

    /** Side and terms of an order, as it was accepted. */
    private record Collected(boolean isBuy, long priceTicks, long lots)
    {
    }

    private final List<Collected> orders = new ArrayList<>();

    static LongStream seeds()
    {
        final long first = Long.getLong("lockstep.seed", 1);
        return LongStream.range(first, first + Long.getLong("lockstep.seeds", 4));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    @Tag("system")
    void shouldFindWhatLookingAtEveryTickFinds(final long seed)
    {
        final SplittableRandom random = new SplittableRandom(seed);
        for (int book = 0; book < 500; book++)
        {
            orders.clear();
            final long referencePrice = random.nextInt(3) == 0 ? NONE : 1 + random.nextInt(TICKS);
            final EventText events = new EventText();
            final ExchangeStateMachine machine = machine(events, referencePrice);
            collect(machine, random);
            events.take();
            machine.setInstrumentStatus(1, InstrumentStatus.HALT);
            final List<String> lines = events.take();
            assertEquals(
                "STATUS_CHANGED 1 PRE_OPEN to HALT" + expected(referencePrice), lines.get(0),
                "seed " + seed + " book " + book + " " + orders + " reference " + referencePrice);
            StateAudit.check(machine);
        }
    }

    private static ExchangeStateMachine machine(final EventText events, final long referencePrice)
    {
        final ExchangeStateMachine machine = new ExchangeStateMachine(events);
        machine.genesis(7);
        machine.createAsset(new Asset(1, 0, Code16.of("BASE")));
        machine.createAsset(new Asset(2, 0, Code16.of("QUOTE")));
        machine.createInstrument(new InstrumentDefinition(
            1, Code16.of("PAIR"), 1, 2, 0, 0, 1, 1, TICKS, 1, 1, 1_000, 0, 1_000_000, referencePrice, 100, 0, 0, 0,
            InstrumentStatus.PRE_OPEN));
        machine.createAccount(7, 0);
        final MoneyCommand money = new MoneyCommand();
        money.accountId = 7;
        money.amount = 1_000_000;
        for (money.assetId = 1; money.assetId <= 2; money.assetId++)
        {
            money.transferId.set("asset-" + money.assetId);
            machine.deposit(money);
        }
        return machine;
    }

    private void collect(final ExchangeStateMachine machine, final SplittableRandom random)
    {
        final PlaceOrder order = new PlaceOrder();
        order.accountId = 7;
        order.instrumentId = 1;
        order.orderType = OrderType.LIMIT;
        order.timeInForce = TimeInForce.GTC;
        order.selfTradePrevention = SelfTradePrevention.EXPIRE_TAKER;
        order.quoteQuantity = NONE;
        order.stopPrice = NONE;
        order.expireTimeNs = NONE;
        final int count = 1 + random.nextInt(12);
        final int most = 1 + random.nextInt(6);
        for (int i = 0; i < count; i++)
        {
            order.clientOrderId.set("order-" + i);
            order.side = random.nextBoolean() ? Side.BUY : Side.SELL;
            order.price = 1 + random.nextInt(TICKS);
            order.quantity = 1 + random.nextInt(most);
            order.displayQuantity = order.quantity > 1 && random.nextBoolean() ? 1 : NONE;
            machine.placeOrder(order);
            orders.add(new Collected(Side.BUY == order.side, order.price, order.quantity));
        }
    }

    private long atOrBetter(final boolean isBuy, final long ticks)
    {
        return orders.stream()
            .filter(order -> order.isBuy == isBuy && (isBuy ? order.priceTicks >= ticks : order.priceTicks <= ticks))
            .mapToLong(Collected::lots).sum();
    }

    private String expected(final long referencePrice)
    {
        long bestTicks = NONE;
        long bestLots = 0;
        long bestLeft = 0;
        long bestDistance = 0;
        for (long ticks = 1; ticks <= TICKS; ticks++)
        {
            final long demand = atOrBetter(true, ticks);
            final long supply = atOrBetter(false, ticks);
            final long lots = Math.min(demand, supply);
            final long left = Math.abs(demand - supply);
            final long distance = NONE == referencePrice ? 0 : Math.abs(ticks - referencePrice);
            if (lots > bestLots || (lots == bestLots && lots > 0 &&
                (left < bestLeft || (left == bestLeft && distance < bestDistance))))
            {
                bestTicks = ticks;
                bestLots = lots;
                bestLeft = left;
                bestDistance = distance;
            }
        }
        return 0 == bestLots ? "" : " auction " + bestLots + "@" + bestTicks;
    }
}
