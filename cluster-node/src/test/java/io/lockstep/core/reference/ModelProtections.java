package io.lockstep.core.reference;

import io.lockstep.core.types.OrderType;
import io.lockstep.core.types.RejectCode;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The reference model's maker protections. */
final class ModelProtections
{
    private static final long DAY_NS = 86_400_000_000_000L;

    /** Those whose quotes are yet to be pulled. */
    final List<Protection> due = new ArrayList<>();
    private final List<Protection> all = new ArrayList<>();

    static final class Protection
    {
        private Command.NewProtection terms;
        private BigInteger traded = BigInteger.ZERO;
        private long endNs;

        private boolean isOf(final long accountId, final int instrumentId)
        {
            return terms.accountId() == accountId && terms.instrumentId() == instrumentId;
        }

        private boolean isTripped()
        {
            return traded.compareTo(BigInteger.valueOf(terms.maxQuantity())) > 0;
        }

        boolean covers(final ModelOrder order)
        {
            return isOf(order.account.accountId, order.instrument.definition.instrumentId()) &&
                (ModelQuotes.isQuote(order) || (OrderType.LIMIT_MAKER == order.type && null == order.list));
        }
    }

    Answer set(final Command.NewProtection terms, final ModelCatalog catalog)
    {
        catalog.account(terms.accountId());
        catalog.instrument(terms.instrumentId());
        Refused.when(terms.maxQuantity() < 0, RejectCode.INVALID_QUANTITY);
        Refused.when(terms.maxQuantity() > 0 && (terms.intervalNs() < 1 || terms.intervalNs() > DAY_NS),
            RejectCode.INVALID_EXPIRY);
        all.removeIf(old -> old.isOf(terms.accountId(), terms.instrumentId()));
        if (terms.maxQuantity() > 0)
        {
            final Protection protection = new Protection();
            protection.terms = terms;
            all.add(protection);
        }
        return Answer.done();
    }

    void check(final long accountId, final int instrumentId)
    {
        Refused.when(all.stream().anyMatch(each -> each.isOf(accountId, instrumentId) && each.isTripped()),
            RejectCode.MAKER_PROTECTION_TRIPPED);
    }

    void check(final ModelOrder order)
    {
        if (OrderType.LIMIT_MAKER == order.type)
        {
            check(order.account.accountId, order.instrument.definition.instrumentId());
        }
    }

    void onFill(final ModelOrder maker, final long lots, final long nowNs)
    {
        all.stream().filter(each -> each.covers(maker) && !each.isTripped()).forEach(protection ->
        {
            final boolean isInInterval = nowNs < protection.endNs;
            protection.endNs = isInInterval ? protection.endNs : nowNs + protection.terms.intervalNs();
            protection.traded = BigInteger.valueOf(lots * maker.instrument.definition.lotSize())
                .add(isInInterval ? protection.traded : BigInteger.ZERO);
            if (protection.isTripped())
            {
                due.add(protection);
            }
        });
    }

    Stream<Line> lines()
    {
        return all.stream()
            .sorted(Comparator.<Protection>comparingLong(each -> each.terms.accountId())
                .thenComparingInt(each -> each.terms.instrumentId()))
            .map(each -> new Line("MAKER_PROTECTION").with("account", each.terms.accountId())
                .with("instrument", each.terms.instrumentId()).with("max", each.terms.maxQuantity())
                .with("interval", each.terms.intervalNs()).with("end", each.endNs)
                .with("left", each.isTripped() ? -1 : each.terms.maxQuantity() - each.traded.longValue()));
    }
}
