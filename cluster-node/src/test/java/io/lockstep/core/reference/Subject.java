package io.lockstep.core.reference;

import io.lockstep.core.types.RequestId;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/**
 * The ids in a rejected command, as its event reports them. Absent ids are NULL_VALUE (account, order), 0 (instrument,
 * asset) or empty.
 */
record Subject(long accountId, long orderId, int instrumentId, int assetId, RequestId requestId)
{
    private static final RequestId NONE = new RequestId();

    static Subject nothing()
    {
        return new Subject(NULL_VALUE, NULL_VALUE, 0, 0, NONE);
    }

    static Subject asset(final int assetId)
    {
        return new Subject(NULL_VALUE, NULL_VALUE, 0, assetId, NONE);
    }

    static Subject instrument(final int instrumentId)
    {
        return new Subject(NULL_VALUE, NULL_VALUE, instrumentId, 0, NONE);
    }

    static Subject account(final long accountId)
    {
        return new Subject(accountId, NULL_VALUE, 0, 0, NONE);
    }

    static Subject order(final long accountId, final long orderId, final int instrumentId, final RequestId requestId)
    {
        return new Subject(accountId, orderId, instrumentId, 0, requestId);
    }

    static Subject money(final long accountId, final int assetId, final RequestId requestId)
    {
        return new Subject(accountId, NULL_VALUE, 0, assetId, requestId);
    }
}
