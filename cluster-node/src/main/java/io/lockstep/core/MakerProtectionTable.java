package io.lockstep.core;

import io.lockstep.core.book.OrderDraft;
import io.lockstep.core.types.RejectCode;
import io.lockstep.core.ubs.Account;
import org.agrona.collections.Long2ObjectHashMap;

import java.util.Arrays;

/** The maker protections by account index and instrument. Only a new one allocates. */
final class MakerProtectionTable
{
    private final Long2ObjectHashMap<MakerProtection> byKey = new Long2ObjectHashMap<>();

    private static long key(final int accountIndex, final int instrumentId)
    {
        return (long)accountIndex << Integer.SIZE | instrumentId;
    }

    int size()
    {
        return byKey.size();
    }

    /** Null if there is none. */
    MakerProtection find(final int accountIndex, final int instrumentId)
    {
        return byKey.isEmpty() ? null : byKey.get(key(accountIndex, instrumentId));
    }

    /** Sets a protection, which starts without fills. */
    MakerProtection set(final Account account, final int instrumentId, final long maxQuantity, final long intervalNs)
    {
        final MakerProtection protection =
            byKey.computeIfAbsent(key(account.accountIndex(), instrumentId), (key) -> new MakerProtection());
        protection.accountId = account.accountId();
        protection.instrumentId = instrumentId;
        protection.maxQuantity = maxQuantity;
        protection.intervalNs = intervalNs;
        protection.intervalEndNs = 0;
        protection.leftQuantity = maxQuantity;
        return protection;
    }

    void remove(final int accountIndex, final int instrumentId)
    {
        byKey.remove(key(accountIndex, instrumentId));
    }

    /** Checks a new quote. */
    RejectCode check(final OrderDraft draft)
    {
        final MakerProtection protection = find(draft.accountIndex, draft.instrument.instrumentId());
        return null != protection && protection.isTripped() ? RejectCode.MAKER_PROTECTION_TRIPPED : RejectCode.NONE;
    }

    void visit(final StateVisitor visitor)
    {
        final MakerProtection[] all = byKey.values().toArray(new MakerProtection[0]);
        Arrays.sort(all, (a, b) -> a.accountId == b.accountId ?
            Integer.compare(a.instrumentId, b.instrumentId) : Long.compare(a.accountId, b.accountId));
        for (final MakerProtection protection : all)
        {
            visitor.onMakerProtection(protection);
        }
    }
}
