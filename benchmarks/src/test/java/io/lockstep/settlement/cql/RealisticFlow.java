package io.lockstep.settlement.cql;

import io.lockstep.client.event.EventView;
import io.lockstep.core.CommandOutcome;
import io.lockstep.core.ExchangeStateMachine;
import io.lockstep.core.command.MoneyCommand;
import io.lockstep.core.command.OrderReference;
import io.lockstep.core.command.PlaceOrder;
import io.lockstep.core.instrument.Asset;
import io.lockstep.core.instrument.InstrumentDefinition;
import io.lockstep.core.types.Code16;
import io.lockstep.core.types.InstrumentStatus;
import io.lockstep.core.types.OrderType;
import io.lockstep.core.types.RejectCode;
import io.lockstep.core.types.SelfTradePrevention;
import io.lockstep.core.types.Side;
import io.lockstep.core.types.TimeInForce;
import io.lockstep.sbe.event.OrderAcceptedDecoder;
import io.lockstep.sbe.event.OrderClosedDecoder;
import io.lockstep.sbe.event.TradeDecoder;
import io.lockstep.service.StandaloneEventEncoder;
import io.lockstep.settlement.source.SettlementEvent;
import org.agrona.DirectBuffer;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import static io.lockstep.core.types.Quantities.NULL_VALUE;
import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * The real core's events at 10,000 orders a second of cluster time. There are 20 markets of falling popularity, 5
 * makers, 20 bots with a fifth of the takers' orders, and 9,975 customers with three markets each.
 */
final class RealisticFlow
{
    static final long FIRST_MAKER = 1001;
    static final int MARKETS = 20;

    private static final int ACCOUNTS = 10_000;
    private static final int MAKERS = 5;
    private static final int BOTS = 20;
    private static final int QUOTE = MARKETS + 1;
    private static final int BOOK_ORDERS = 200;
    private static final long CHAIN_ID = 4711;
    private static final long ORDER_INTERVAL_NS = 100_000;

    private final SplittableRandom random = new SplittableRandom(47);
    private final EventView view = new EventView();
    private final StandaloneEventEncoder encoder = new StandaloneEventEncoder(this::onEvent);
    private final ExchangeStateMachine machine = new ExchangeStateMachine(encoder.listener());
    /** For each market, the accounts of its open orders, oldest first. */
    private final Map<Integer, Map<Long, Long>> books = new HashMap<>();
    private final int[][] favourites = new int[ACCOUNTS][3];
    private final PlaceOrder order = new PlaceOrder();
    private final OrderReference cancel = new OrderReference();
    private List<SettlementEvent> events = new ArrayList<>();
    private long nowNs = TimeUnit.SECONDS.toNanos(1_765_315_720);

    /** Returns the events that create and fund the accounts. */
    List<SettlementEvent> begin()
    {
        apply(() -> machine.genesis(CHAIN_ID));
        apply(() -> machine.createAsset(new Asset(QUOTE, 8, Code16.of("USDT"))));
        IntStream.rangeClosed(1, MARKETS).forEach((id) ->
        {
            books.put(id, new LinkedHashMap<>());
            apply(() -> machine.createAsset(new Asset(id, 8, Code16.of("C" + id + "X"))));
            apply(() -> machine.createInstrument(new InstrumentDefinition(
                id, Code16.of("C" + id + "X_USDT"), id, QUOTE, 2, 6, 1, 1, 1_000_000_000L, 1, 1, 1_000_000_000_000L, 0,
                Long.MAX_VALUE / 4, NULL_VALUE, 10_000, 1_000, 2_000, 0, InstrumentStatus.TRADING)));
        });
        IntStream.range(0, ACCOUNTS).forEach((index) ->
        {
            apply(() -> machine.createAccount(FIRST_MAKER + index, 0));
            Arrays.setAll(favourites[index], (i) -> market());
            (index < MAKERS ? IntStream.rangeClosed(1, QUOTE) :
                IntStream.concat(IntStream.of(favourites[index]), IntStream.of(QUOTE)).distinct())
                .forEach((assetId) -> fund(index, assetId));
        });
        order.orderType = OrderType.LIMIT;
        order.timeInForce = TimeInForce.GTC;
        order.selfTradePrevention = SelfTradePrevention.EXPIRE_TAKER;
        order.quoteQuantity = NULL_VALUE;
        order.stopPrice = NULL_VALUE;
        order.displayQuantity = NULL_VALUE;
        order.expireTimeNs = NULL_VALUE;
        return events;
    }

    private void fund(final int index, final int assetId)
    {
        final MoneyCommand deposit = new MoneyCommand();
        deposit.accountId = FIRST_MAKER + index;
        deposit.assetId = assetId;
        deposit.amount = random.nextLong(5_000_000_000_000L, 9_000_000_000_000L) * (index < MAKERS + BOTS ? 200 : 1);
        deposit.requestTimeNs = nowNs;
        deposit.transferId.set("d" + assetId);
        apply(() -> machine.deposit(deposit));
    }

    /** Returns the events of the next milliseconds. */
    List<SettlementEvent> next(final long ms)
    {
        events = new ArrayList<>();
        for (long i = TimeUnit.MILLISECONDS.toNanos(ms) / ORDER_INTERVAL_NS; i > 0; i--)
        {
            nowNs += ORDER_INTERVAL_NS;
            final boolean isTaker = random.nextInt(10) < 3;
            final boolean isBuy = random.nextBoolean();
            final int index = !isTaker ? random.nextInt(MAKERS) :
                0 == random.nextInt(5) ? MAKERS + random.nextInt(BOTS) : random.nextInt(MAKERS + BOTS, ACCOUNTS);
            order.accountId = FIRST_MAKER + index;
            order.instrumentId = isTaker ? favourites[index][Math.max(0, random.nextInt(6) - 3)] : market();
            order.side = isBuy ? Side.BUY : Side.SELL;
            order.price = 5_000_000 / order.instrumentId +
                (isBuy ? 1 : -1) * (isTaker ? random.nextInt(150, 300) : -random.nextInt(15, 120));
            order.quantity = random.nextInt(100, isTaker ? 10_000 : 26_000);
            order.clientOrderId.set("x-" + Long.toHexString(random.nextLong()));
            order.requestTimeNs = nowNs;
            apply(() -> machine.placeOrder(order));
            final Map<Long, Long> book = books.get(order.instrumentId);
            if (book.size() > BOOK_ORDERS)
            {
                cancel.instrumentId = order.instrumentId;
                cancel.orderId = book.keySet().iterator().next();
                cancel.accountId = book.get(cancel.orderId);
                apply(() -> machine.cancelOrder(cancel));
            }
        }
        return events;
    }

    private int market()
    {
        return (int)Math.pow(MARKETS + 1, random.nextDouble());
    }

    private void apply(final Supplier<CommandOutcome> command)
    {
        encoder.beginCommand(nowNs);
        machine.advanceTime(nowNs);
        assertEquals(RejectCode.NONE, command.get().code());
        encoder.endCommand();
    }

    private void onEvent(
        final DirectBuffer buffer,
        final int offset,
        final int length,
        final long eventSeq,
        final long position,
        final long chainHash)
    {
        final byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        events.add(new SettlementEvent(eventSeq, position, chainHash, CHAIN_ID, bytes));
        final int templateId = view.wrap(buffer, offset).templateId();
        if (OrderAcceptedDecoder.TEMPLATE_ID == templateId)
        {
            books.get(view.accepted().instrumentId()).put(view.accepted().orderId(), view.accepted().accountId());
        }
        else if (OrderClosedDecoder.TEMPLATE_ID == templateId)
        {
            books.get(view.closed().instrumentId()).remove(view.closed().orderId());
        }
        else if (TradeDecoder.TEMPLATE_ID == templateId)
        {
            final TradeDecoder trade = view.trade();
            books.get(trade.instrumentId()).remove(0 == trade.buyerLeavesQuantity() ? trade.buyerOrderId() : 0);
            books.get(trade.instrumentId()).remove(0 == trade.sellerLeavesQuantity() ? trade.sellerOrderId() : 0);
        }
    }
}
