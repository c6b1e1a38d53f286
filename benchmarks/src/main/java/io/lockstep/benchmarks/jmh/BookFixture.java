package io.lockstep.benchmarks.jmh;

import io.lockstep.benchmarks.CoreFixture;
import io.lockstep.core.ExchangeStateMachine;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import io.lockstep.service.LeaderFixture;

import java.util.SplittableRandom;

import static io.lockstep.benchmarks.CoreFixture.FIRST_ACCOUNT_ID;
import static io.lockstep.benchmarks.CoreFixture.QUANTITY;
import static io.lockstep.benchmarks.jmh.BookCommandEncoder.price;

/**
 * A leader whose book keeps its size while one kind of command is repeated: {@link #prepare}, {@link #apply},
 * {@link #restore}. The makers own the book, with ten orders a level. The other accounts are guests, whose orders last
 * for one repetition. Allocates nothing once the book is filled. Single-threaded.
 */
final class BookFixture
{
    private static final int MIN_ORDERS = 100;
    private static final int MAKERS = 900;
    private static final int MAX_ORDERS = MAKERS * CoreFixture.MAX_ORDERS_PER_ACCOUNT;
    private static final int ORDERS_PER_LEVEL = 10;
    private static final int ICEBERG_PARTS = 4;
    private static final long START_NS = 1_700_000_000_000_000_000L;

    private final LeaderFixture leader = new LeaderFixture();
    private final ExchangeStateMachine core = leader.core();
    private final BookCommandEncoder encoder = new BookCommandEncoder(START_NS);
    private final SplittableRandom random = new SplittableRandom(1);
    private final BookCommand command;
    private final int levelsPerSide;
    /**
     * The ids of the resting orders, by slot. The slot also determines an order's account and side. Commands that trade
     * neither update nor need these ids.
     */
    private final long[] orderIds;
    private final int[] distances;
    private int slot;
    private long guestId;
    private int expectedOrders;
    private long expectedTradeId;

    BookFixture(final BookCommand command, final int orders)
    {
        if (orders < MIN_ORDERS || orders > MAX_ORDERS)
        {
            throw new IllegalArgumentException(
                "orders: must be " + MIN_ORDERS + " to " + MAX_ORDERS + ", not " + orders);
        }
        this.command = command;
        levelsPerSide = orders / (2 * ORDERS_PER_LEVEL);
        orderIds = new long[orders];
        distances = new int[orders];
        // Stops and market orders need a last price.
        new CoreFixture(core, leader::beginCommand, leader::endCommand, START_NS).trade(0, START_NS);
        for (slot = 0; slot < orders; slot++)
        {
            distances[slot] = 1 + slot / 2 % levelsPerSide;
            placeInSlot();
        }
    }

    /** Applies the commands that the next one depends on, and encodes it. */
    void prepare()
    {
        slot = random.nextInt(orderIds.length);
        guestId = FIRST_ACCOUNT_ID + random.nextInt(MAKERS, CoreFixture.ACCOUNTS);
        final int distance = 1 + random.nextInt(levelsPerSide);
        switch (command)
        {
            case LIMIT -> encoder.order(guestId, side(), price(side(), distance));
            case CANCEL -> encoder.cancel(makerId(), orderIds[slot]);
            case MOVE -> encoder.move(makerId(), orderIds[slot], nextPriceOfSlot());
            case AMEND -> encoder.halve(makerId(), orderIds[slot]);
            case REPLACE -> encodeReplace(nextPriceOfSlot());
            case MATCH -> encodeTaker(TimeInForce.GTC);
            case IOC, SWEEP -> encodeTaker(TimeInForce.IOC);
            case FOK -> encodeTaker(TimeInForce.FOK);
            case MARKET -> encoder.order(guestId, otherSide(), BookCommandEncoder.NULL)
                .orderType(OrderType.MARKET).timeInForce(TimeInForce.IOC);
            case ICEBERG -> encoder.order(guestId, side(), price(side(), distance))
                .displayQuantity(QUANTITY / ICEBERG_PARTS);
            case STOP -> encoder.order(guestId, otherSide(), price(side(), distance))
                .orderType(OrderType.STOP_LOSS_LIMIT).stopPrice(price(side(), distance));
            case TRAILING_STOP -> encoder.trailingStop(guestId, distance);
            case OCO -> encoder.oco(guestId, distance);
            case OTOCO -> encoder.otoco(guestId, distance);
            case LIST_CANCEL -> prepareListCancel(distance);
            case QUOTES -> prepareQuotes(distance);
            case MASS_CANCEL -> prepareMassCancel();
            default -> throw new IllegalStateException("no encoder for " + command);
        }
        expectedOrders = core.openOrderCount() + command.addedOrders;
        expectedTradeId = core.nextTradeId() + command.trades;
    }

    /** Applies the encoded command. */
    void apply()
    {
        encoder.applyTo(leader);
    }

    /**
     * Restores the book to its original size.
     *
     * @throws IllegalStateException if the command did not have its effect, because a reject would look fast.
     */
    void restore()
    {
        leader.requireApplied();
        require("open orders after the command", expectedOrders, core.openOrderCount());
        require("the next trade id", expectedTradeId, core.nextTradeId());
        for (int i = 0; i < command.trades; i++)
        {
            encoder.order(makerId(), side(), price(side(), 1));
            applyUntimed();
        }
        if (BookCommand.CANCEL == command)
        {
            placeInSlot();
        }
        else if (BookCommand.AMEND == command)
        {
            encodeReplace(price(side(), distances[slot]));
            applyUntimed();
        }
        else if (BookCommand.QUOTES == command || command.addedOrders > 0)
        {
            encoder.massCancel(guestId);
            applyUntimed();
        }
        require("open orders", orderIds.length, core.openOrderCount());
    }

    private void require(final String name, final long expected, final long actual)
    {
        if (expected != actual)
        {
            throw new IllegalStateException(command + ": " + name + " must be " + expected + ", not " + actual);
        }
    }

    private void applyUntimed()
    {
        apply();
        leader.requireApplied();
    }

    private void placeInSlot()
    {
        orderIds[slot] = core.nextOrderId();
        encoder.order(makerId(), side(), price(side(), distances[slot]));
        applyUntimed();
    }

    private void encodeReplace(final long price)
    {
        encoder.replace(makerId(), orderIds[slot], price);
        orderIds[slot] = core.nextOrderId();
    }

    private void encodeTaker(final TimeInForce timeInForce)
    {
        encoder.order(guestId, otherSide(), price(side(), 1))
            .timeInForce(timeInForce).quantity(command.trades * QUANTITY);
    }

    private void prepareListCancel(final int distance)
    {
        final long listId = core.nextOrderId();
        encoder.oco(guestId, distance);
        applyUntimed();
        encoder.cancelList(guestId, listId);
    }

    private void prepareQuotes(final int distance)
    {
        encoder.quotes(guestId, distance);
        applyUntimed();
        encoder.quotes(guestId, distance + BookCommandEncoder.QUOTES_PER_SIDE);
    }

    private void prepareMassCancel()
    {
        for (int i = 0; i < -command.addedOrders; i++)
        {
            encoder.order(guestId, side(), price(side(), 1 + random.nextInt(levelsPerSide)));
            applyUntimed();
        }
        encoder.massCancel(guestId);
    }

    /** Picks another random level for the slot's order, and returns its price. */
    private long nextPriceOfSlot()
    {
        distances[slot] = 1 + (distances[slot] + random.nextInt(levelsPerSide - 1)) % levelsPerSide;
        return price(side(), distances[slot]);
    }

    private long makerId()
    {
        return FIRST_ACCOUNT_ID + slot % MAKERS;
    }

    private Side side()
    {
        return 0 == (slot & 1) ? Side.BUY : Side.SELL;
    }

    private Side otherSide()
    {
        return Side.BUY == side() ? Side.SELL : Side.BUY;
    }
}
