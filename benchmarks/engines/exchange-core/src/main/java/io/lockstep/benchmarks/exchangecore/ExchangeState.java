package io.lockstep.benchmarks.exchangecore;

import exchange.core2.core.common.CoreSymbolSpecification;
import exchange.core2.core.common.IOrder;
import exchange.core2.core.common.L2MarketData;
import exchange.core2.core.common.OrderAction;
import exchange.core2.core.common.UserProfile;
import exchange.core2.core.orderbook.IOrderBook;
import exchange.core2.core.processors.MatchingEngineRouter;
import exchange.core2.core.processors.RiskEngine;
import io.lockstep.benchmarks.replay.StreamDigests;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A snapshot of an idle exchange-core's books and balances. exchange-core stores only free amounts, so locked amounts
 * are computed from the books by its own formula. Immutable.
 */
final class ExchangeState
{
    private static final int FREE = 0;
    private static final int LOCKED = 1;

    private final TreeMap<Integer, IOrderBook> books = new TreeMap<>();
    private final TreeMap<Long, TreeMap<Integer, long[]>> amountsByUid = new TreeMap<>();

    ExchangeState(final RiskEngine riskEngine, final MatchingEngineRouter matchingEngine)
    {
        for (final UserProfile profile : riskEngine.getUserProfileService().getUserProfiles().values())
        {
            profile.accounts.forEachKeyValue((currency, free) -> amounts(profile.uid, currency)[FREE] = free);
        }
        for (final IOrderBook book : matchingEngine.getOrderBooks().values())
        {
            books.put(book.getSymbolSpec().symbolId, book);
            orders(book).forEach((order) -> addLocked(book.getSymbolSpec(), order));
        }
    }

    private static Stream<IOrder> orders(final IOrderBook book)
    {
        return Stream.concat(book.askOrdersStream(true), book.bidOrdersStream(true));
    }

    private void addLocked(final CoreSymbolSpecification symbol, final IOrder order)
    {
        final long lots = order.getSize() - order.getFilled();
        if (OrderAction.ASK == order.getAction())
        {
            amounts(order.getUid(), symbol.baseCurrency)[LOCKED] += lots * symbol.baseScaleK;
        }
        else
        {
            amounts(order.getUid(), symbol.quoteCurrency)[LOCKED] +=
                lots * (order.getReserveBidPrice() * symbol.quoteScaleK + symbol.takerFee);
        }
    }

    private long[] amounts(final long uid, final int currency)
    {
        return amountsByUid.computeIfAbsent(uid, (ignore) -> new TreeMap<>())
            .computeIfAbsent(currency, (ignore) -> new long[2]);
    }

    void feed(final StreamDigests digests)
    {
        books.forEach((symbolId, book) ->
        {
            final L2MarketData levels = book.getL2MarketDataSnapshot();
            for (int i = 0; i < levels.askSize; i++)
            {
                digests.onLevel(symbolId, 0, levels.askPrices[i], levels.askVolumes[i], levels.askOrders[i]);
            }
            for (int i = 0; i < levels.bidSize; i++)
            {
                digests.onLevel(symbolId, 1, levels.bidPrices[i], levels.bidVolumes[i], levels.bidOrders[i]);
            }
            orders(book).forEach((order) -> digests.onOrder(
                symbolId, OrderAction.ASK == order.getAction() ? 0 : 1, order.getOrderId(), order.getUid(),
                order.getPrice(), order.getSize(), order.getFilled(), order.getReserveBidPrice()));
        });
        amountsByUid.forEach((uid, byCurrency) -> byCurrency.forEach((currency, amounts) ->
            digests.onBalance(uid, currency, amounts[FREE], amounts[LOCKED])));
    }

    /** Writes the non-zero balances as CSV: {@code uid,currency,free,locked}. */
    void writeBalances(final Path file) throws IOException
    {
        final List<String> rows = new ArrayList<>(List.of("uid,currency,free,locked"));
        amountsByUid.forEach((uid, byCurrency) -> byCurrency.forEach((currency, amounts) ->
        {
            if (0 != amounts[FREE] || 0 != amounts[LOCKED])
            {
                rows.add(uid + "," + currency + "," + amounts[FREE] + "," + amounts[LOCKED]);
            }
        }));
        Files.write(file, rows, StandardCharsets.US_ASCII);
    }
}
