package io.lockstep.benchmarks.replay;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * Models exchange-core's users and free balances, which decide the commands that it rejects: fees are in quote units
 * per lot, and buys are held at their reserve price. It is fed with Lockstep's trades. Sums wrap on overflow as in
 * exchange-core, except holds: a stream whose holds overflow is invalid.
 */
final class ExchangeCoreLedger
{
    /**
     * A user's free balances. Any user with a profile may place orders. Suspending a user removes the profile, but a
     * fill of a resting order recreates it, and the suspended user may then place orders too.
     */
    private static final class Profile
    {
        final TreeMap<Integer, Long> freeByCurrency = new TreeMap<>();
        long lastAdjustment;
        boolean isSuspended;

        void add(final int currency, final long amount)
        {
            freeByCurrency.merge(currency, amount, Long::sum);
        }

        long free(final int currency)
        {
            return freeByCurrency.getOrDefault(currency, 0L);
        }
    }

    private final CommandStream stream;
    private final Map<Long, Profile> profiles = new HashMap<>();
    private final TreeMap<Integer, Long> fees = new TreeMap<>();
    private final TreeMap<Integer, Long> adjustments = new TreeMap<>();

    ExchangeCoreLedger(final CommandStream stream)
    {
        this.stream = stream;
    }

    int addUser(final long uid)
    {
        return null == profiles.putIfAbsent(uid, new Profile()) ?
            ExchangeCoreResult.SUCCESS : ExchangeCoreResult.USER_EXISTS;
    }

    int adjust(final long uid, final int currency, final long amount, final long adjustmentId)
    {
        final Profile profile = profiles.get(uid);
        if (null == profile)
        {
            return ExchangeCoreResult.UNKNOWN_USER;
        }
        if (profile.lastAdjustment >= adjustmentId)
        {
            return profile.lastAdjustment == adjustmentId ?
                ExchangeCoreResult.ADJUSTMENT_SAME : ExchangeCoreResult.ADJUSTMENT_OLDER;
        }
        if (amount < 0 && profile.free(currency) + amount < 0)
        {
            return ExchangeCoreResult.ADJUSTMENT_BEYOND_FREE;
        }
        profile.lastAdjustment = adjustmentId;
        profile.add(currency, amount);
        adjustments.merge(currency, -amount, Long::sum);
        return ExchangeCoreResult.SUCCESS;
    }

    int suspend(final long uid)
    {
        final Profile profile = profiles.get(uid);
        if (null == profile)
        {
            return ExchangeCoreResult.SUSPEND_UNKNOWN;
        }
        if (profile.isSuspended)
        {
            return ExchangeCoreResult.SUSPEND_SUSPENDED;
        }
        if (profile.freeByCurrency.values().stream().anyMatch((free) -> 0 != free))
        {
            return ExchangeCoreResult.SUSPEND_NOT_EMPTY;
        }
        profiles.remove(uid);
        return ExchangeCoreResult.SUCCESS;
    }

    int resume(final long uid)
    {
        final Profile profile = profiles.computeIfAbsent(uid, (id) -> suspendedProfile());
        if (!profile.isSuspended)
        {
            return ExchangeCoreResult.RESUME_NOT_SUSPENDED;
        }
        profile.isSuspended = false;
        return ExchangeCoreResult.SUCCESS;
    }

    private static Profile suspendedProfile()
    {
        final Profile profile = new Profile();
        profile.isSuspended = true;
        return profile;
    }

    private Profile party(final long uid)
    {
        return profiles.computeIfAbsent(uid, (id) -> suspendedProfile());
    }

    /**
     * Runs exchange-core's risk check for an order in an existing symbol, and holds its funds. Returns the result code.
     *
     * @throws ArithmeticException if the hold overflows.
     */
    int hold(final int command, final int symbol)
    {
        final Profile profile = profiles.get(stream.uid(command));
        if (null == profile)
        {
            return ExchangeCoreResult.UNKNOWN_USER;
        }
        final boolean isBid = stream.isBid(command);
        final long price = stream.price(command);
        final long size = stream.size(command);
        final long reserve = stream.reserveBidPrice(command);
        final boolean isBudget = CommandStream.FOK_BUDGET == stream.orderType(command);
        final boolean isPriceRejected = isBid ? (isBudget ? reserve != price : reserve < price) :
            Math.multiplyExact(price, stream.quoteScaleK(symbol)) < stream.takerFee(symbol);
        if (isPriceRejected)
        {
            return ExchangeCoreResult.RISK_REJECTED;
        }
        final long amount = !isBid ? Math.multiplyExact(size, stream.baseScaleK(symbol)) :
            isBudget ? budgetHold(symbol, size, price) : bidHold(symbol, size, reserve);
        final int currency = isBid ? stream.quoteCurrency(symbol) : stream.baseCurrency(symbol);
        if (profile.free(currency) < amount)
        {
            return ExchangeCoreResult.RISK_REJECTED;
        }
        profile.add(currency, -amount);
        return ExchangeCoreResult.SUCCESS;
    }

    private long bidHold(final int symbol, final long size, final long reserveBidPrice)
    {
        return Math.multiplyExact(size,
            Math.addExact(Math.multiplyExact(reserveBidPrice, stream.quoteScaleK(symbol)), stream.takerFee(symbol)));
    }

    private long budgetHold(final int symbol, final long size, final long budget)
    {
        return Math.addExact(Math.multiplyExact(budget, stream.quoteScaleK(symbol)),
            Math.multiplyExact(size, stream.takerFee(symbol)));
    }

    /** Returns the amount that a resting order locks. */
    long locked(final StreamOrder order)
    {
        return order.isBid ? bidHold(order.symbol, order.leaves(), order.reserveBidPrice) :
            order.leaves() * stream.baseScaleK(order.symbol);
    }

    int lockedCurrency(final StreamOrder order)
    {
        return order.isBid ? stream.quoteCurrency(order.symbol) : stream.baseCurrency(order.symbol);
    }

    void release(final StreamOrder order, final long lots)
    {
        final long amount = !order.isBid ? lots * stream.baseScaleK(order.symbol) :
            order.isBudget ? budgetHold(order.symbol, lots, order.reserveBidPrice) :
            bidHold(order.symbol, lots, order.reserveBidPrice);
        party(order.uid).add(lockedCurrency(order), amount);
    }

    /** Settles a fill. */
    void settle(final StreamOrder taker, final StreamOrder maker, final long price, final long lots)
    {
        final int symbol = taker.symbol;
        final long quoteScaleK = stream.quoteScaleK(symbol);
        final long takerFee = stream.takerFee(symbol);
        final long makerFee = stream.makerFee(symbol);
        final int base = stream.baseCurrency(symbol);
        final int quote = stream.quoteCurrency(symbol);
        final Profile takerParty = party(taker.uid);
        final Profile makerParty = party(maker.uid);
        if (taker.isBid)
        {
            makerParty.add(quote, lots * (price * quoteScaleK - makerFee));
            // For a FOK_BUDGET buy, the whole held budget is returned at the first fill, and the cost of each fill is
            // then deducted. After the last fill, the buyer has thus got back the unspent budget.
            takerParty.add(quote, taker.isBudget ?
                (0 == taker.filled ? taker.reserveBidPrice * quoteScaleK : 0) - lots * price * quoteScaleK :
                lots * (taker.reserveBidPrice - price) * quoteScaleK);
            takerParty.add(base, lots * stream.baseScaleK(symbol));
        }
        else
        {
            makerParty.add(
                quote, lots * ((maker.reserveBidPrice - price) * quoteScaleK + takerFee - makerFee));
            makerParty.add(base, lots * stream.baseScaleK(symbol));
            takerParty.add(quote, lots * (price * quoteScaleK - takerFee));
        }
        fees.merge(quote, lots * (takerFee + makerFee), Long::sum);
    }

    TreeMap<Integer, Long> fees()
    {
        return fees;
    }

    TreeMap<Integer, Long> adjustments()
    {
        return adjustments;
    }

    /** Returns a new map of free amounts by user id and currency, both ascending. */
    TreeMap<Long, TreeMap<Integer, Long>> freeByUid()
    {
        final TreeMap<Long, TreeMap<Integer, Long>> freeByUid = new TreeMap<>();
        profiles.forEach((uid, profile) -> freeByUid.put(uid, profile.freeByCurrency));
        return freeByUid;
    }
}
