package io.lockstep.benchmarks.replay;

import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.core.ubs.UBSCore;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Compares Lockstep's balances after a stream with exchange-core's, both without fees. Totals must be equal for every
 * account and currency. Free amounts must be equal after one correction: exchange-core holds the funds of a buy order
 * at its reserve price (the highest price to which it may be moved), whereas Lockstep holds them at its limit price.
 */
final class BalanceComparison
{
    private static final int COLUMNS = 4;

    private final StreamTranslator translation;
    /** By user and currency: the extra amount that exchange-core holds because of reserve prices. */
    private final Map<Long, Map<Integer, Long>> heldHigher = new HashMap<>();
    private int comparedCount;
    private String firstDifference;

    /**
     * Runs the comparison.
     *
     * @param file exchange-core's balances as CSV: uid, currency, free, locked.
     * @throws BadInputException if the file is malformed.
     */
    BalanceComparison(final CommandStream stream, final StreamTranslator translation, final Path file)
        throws IOException
    {
        this.translation = translation;
        translation.restingOrders().filter((order) -> order.isBid).forEach((order) ->
            heldHigher.computeIfAbsent(order.uid, (uid) -> new HashMap<>()).merge(
                stream.quoteCurrency(order.symbol),
                order.leaves() * (order.reserveBidPrice - order.price) * stream.quoteScaleK(order.symbol), Long::sum));
        final Map<Integer, Integer> assetByCurrency = new HashMap<>();
        translation.market().currencyByAsset().forEach((asset, currency) -> assetByCurrency.put(currency, asset));
        final Map<Long, Long> seen = new HashMap<>();
        final List<String> rows = ExpectedValues.readLines(file);
        for (int row = 1; row < rows.size() && null == firstDifference; row++)
        {
            final long[] columns = parse(file, row, rows.get(row));
            final Integer assetId = assetByCurrency.get((int)columns[1]);
            compare(file, row, columns, null == assetId ? 0 : assetId);
            seen.merge(columns[0], 1L, Long::sum);
        }
        if (null == firstDifference)
        {
            checkOthers(file, seen);
        }
    }

    private static long[] parse(final Path file, final int row, final String text)
    {
        final String[] words = text.split(",", -1);
        final long[] columns = new long[COLUMNS];
        try
        {
            if (COLUMNS != words.length)
            {
                throw new NumberFormatException();
            }
            for (int column = 0; column < COLUMNS; column++)
            {
                columns[column] = Long.parseLong(words[column]);
            }
            return columns;
        }
        catch (final NumberFormatException ex)
        {
            throw BadInputException.of(file, "line " + (row + 1), "row", "must be uid,currency,free,locked", text);
        }
    }

    private void compare(final Path file, final int row, final long[] theirs, final int assetId)
    {
        final UBSCore ubs = translation.machine().balances();
        final int account = ubs.accountIndex(translation.accountId(theirs[0]));
        final int balance = UBSCore.NO_ACCOUNT == account ? UBSCore.NO_BALANCE : ubs.balance(account, assetId);
        final long total = ubs.available(balance) + ubs.held(balance);
        final long byReserve = heldHigher.getOrDefault(theirs[0], Map.of()).getOrDefault((int)theirs[1], 0L);
        if (theirs[2] + theirs[3] != total || theirs[2] + byReserve != ubs.available(balance))
        {
            firstDifference = file + ": line " + (row + 1) + ": user " + theirs[0] + ", currency " + theirs[1] +
                ": free " + theirs[2] + ", locked " + theirs[3] + " (of it by reserve prices " + byReserve +
                "), ours are " + ubs.available(balance) + " and " + ubs.held(balance);
        }
        comparedCount++;
    }

    /** Checks that Lockstep has no non-zero balance that exchange-core's file omits. */
    private void checkOthers(final Path file, final Map<Long, Long> seen)
    {
        final UBSCore ubs = translation.machine().balances();
        for (final Map.Entry<Long, Long> user : translation.accountIds().entrySet())
        {
            final int account = ubs.accountIndex(user.getValue());
            long count = 0;
            for (int assetId = 1; assetId <= ExchangeLimits.MAX_ASSETS && UBSCore.NO_ACCOUNT != account; assetId++)
            {
                final int balance = ubs.balance(account, assetId);
                count += 0 == ubs.available(balance) + ubs.held(balance) ? 0 : 1;
            }
            if (count != seen.getOrDefault(user.getKey(), 0L) && null == firstDifference)
            {
                firstDifference = file + ": user " + user.getKey() + ": " + seen.getOrDefault(user.getKey(), 0L) +
                    " balances, ours has " + count;
            }
        }
    }

    int comparedCount()
    {
        return comparedCount;
    }

    /** Returns a description of the first difference, or null. */
    String firstDifference()
    {
        return firstDifference;
    }
}
