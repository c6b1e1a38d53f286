package io.lockstep.benchmarks.load;

import io.lockstep.client.ExchangeClient;
import io.lockstep.client.ExchangeCommands;
import io.lockstep.client.OrderRequest;
import io.lockstep.client.RequestKey;
import io.lockstep.sbe.common.ClientOrderIdReuse;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import org.agrona.concurrent.EpochNanoClock;

import java.util.SplittableRandom;
import java.util.function.ToLongFunction;

/**
 * Sends the load's matching pairs as a gateway would: with an idempotency key, and with a random account, client order
 * id, price and quantity. The seed is fixed, so every cluster gets the same orders.
 */
public final class RandomOrderSender implements OrderSender
{
    private static final int PRICE_LEVELS = 5_000;
    private static final int MAX_QUANTITY = 2_000;
    private static final int ID_LETTERS = 22;
    private static final int ALPHABET = 26;

    private final SplittableRandom random = new SplittableRandom(1);
    private final OrderRequest request = new OrderRequest();
    private final ToLongFunction<ExchangeCommands> newOrder = (commands) -> commands.newOrder(request);
    private final StringBuilder clientOrderId = new StringBuilder();
    private final long firstAccountId;
    private final int accounts;
    private final EpochNanoClock clock;
    private long price;
    private long quantity;

    /** @param accounts an even number. Even ones sell, and odd ones buy. */
    public RandomOrderSender(final long firstAccountId, final int accounts, final EpochNanoClock clock)
    {
        this.firstAccountId = firstAccountId;
        this.accounts = accounts;
        this.clock = clock;
    }

    @Override
    public long send(final ExchangeClient client, final String runId, final ScheduledCommand command)
    {
        final boolean isBuy = Side.BUY == command.side;
        if (!isBuy)
        {
            price = LoadInstrument.MIDDLE_PRICE + random.nextInt(PRICE_LEVELS);
            quantity = 1 + random.nextInt(MAX_QUANTITY);
        }
        randomId(random, clientOrderId);
        request.reset()
            .accountId(firstAccountId + 2L * random.nextInt(accounts / 2) + (isBuy ? 1 : 0))
            .instrumentId(LoadInstrument.INSTRUMENT_ID)
            .side(command.side)
            .orderType(OrderType.LIMIT)
            .timeInForce(TimeInForce.GTC)
            .price(price)
            .quantity(quantity)
            .clientOrderId(clientOrderId);
        return client.idempotent(
            new RequestKey(random.nextLong(), random.nextLong(), clock.nanoTime(), ClientOrderIdReuse.AS_COMMAND),
            newOrder);
    }

    /** Fills {@code id} with random letters, and returns it. */
    static StringBuilder randomId(final SplittableRandom random, final StringBuilder id)
    {
        id.setLength(0);
        for (int i = 0; i < ID_LETTERS; i++)
        {
            id.append((char)('a' + random.nextInt(ALPHABET)));
        }
        return id;
    }
}
