package io.lockstep.client;

/**
 * The fee rates for {@link ExchangeClient#setFees(FeesRequest)}. A request is mutable, and is not retained after the
 * call, so it can be reused. Setters return {@code this}. Not thread-safe.
 */
public final class FeesRequest
{
    int feeGroupId;
    int instrumentId;
    int makerFeePpm;
    int takerFeePpm;

    /** Creates a request with all fields 0: no fees, for all instruments. */
    public FeesRequest()
    {
    }

    /** Sets the fee group: 0 or greater. With group 0, the request sets the rates of the instrument itself. */
    public FeesRequest feeGroupId(final int feeGroupId)
    {
        this.feeGroupId = feeGroupId;
        return this;
    }

    /**
     * Sets the instrument. With 0, the request sets the fee group's default rates, which apply in every instrument for
     * which the group has no specific rates.
     */
    public FeesRequest instrumentId(final int instrumentId)
    {
        this.instrumentId = instrumentId;
        return this;
    }

    /** Sets the maker fee in parts per million; negative for a rebate. */
    public FeesRequest makerFeePpm(final int makerFeePpm)
    {
        this.makerFeePpm = makerFeePpm;
        return this;
    }

    /** Sets the taker fee in parts per million. */
    public FeesRequest takerFeePpm(final int takerFeePpm)
    {
        this.takerFeePpm = takerFeePpm;
        return this;
    }
}
