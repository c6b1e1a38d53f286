package io.lockstep.core;

import io.lockstep.core.command.AccountUpdate;
import io.lockstep.core.instrument.FeeTable;
import io.lockstep.core.instrument.Instrument;
import io.lockstep.core.limit.FillLimits;
import io.lockstep.core.limit.OrderCountLimiter;
import io.lockstep.core.limit.OrderRateLimiter;
import io.lockstep.core.types.CloseReason;
import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.core.types.OrderLimits;
import io.lockstep.core.types.RejectCode;
import io.lockstep.core.types.RequestId;
import io.lockstep.core.ubs.Account;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/** Validates and applies administrative commands: account updates, fee rates and limits on orders. */
final class AdminCommandHandler
{
    private static final RequestId NO_REQUEST_ID = new RequestId();

    private final ExchangeState state;
    private final BulkCancelHandler bulkCancels;
    private final ExchangeEvents events;
    private final CommandOutcome outcome;

    AdminCommandHandler(
        final ExchangeState state,
        final BulkCancelHandler bulkCancels,
        final ExchangeEvents events,
        final CommandOutcome outcome)
    {
        this.state = state;
        this.bulkCancels = bulkCancels;
        this.events = events;
        this.outcome = outcome;
    }

    CommandOutcome updateAccount(final AccountUpdate command)
    {
        final Account account = state.ubs.account(command.accountId);
        final RejectCode code = check(command, account);
        if (RejectCode.NONE != code)
        {
            events.onCommandRejected(code, command.accountId, NULL_VALUE, 0, 0, NO_REQUEST_ID);
            return outcome.reject(code);
        }
        final boolean isChange = (command.hasStatus && command.status != account.status()) ||
            (command.hasFeeGroup && command.feeGroupId != account.feeGroupId());
        if (isChange)
        {
            account.status(command.hasStatus ? command.status : account.status());
            account.feeGroupId(command.hasFeeGroup ? command.feeGroupId : account.feeGroupId());
            events.onAccountChanged(account);
        }
        final int cancelled = command.isCancelOrders ?
            bulkCancels.cancelAll(account.accountIndex(), 0, null, CloseReason.ACCOUNT_STATUS) : 0;
        return isChange || cancelled > 0 ? outcome.withCancelledOrders(cancelled) : outcome.duplicate();
    }

    private static RejectCode check(final AccountUpdate command, final Account account)
    {
        if ((command.hasStatus && null == command.status) || !command.isCancelOrdersKnown)
        {
            return RejectCode.INVALID_ENUM_VALUE;
        }
        if (null == account || ExchangeLimits.REVENUE_ACCOUNT_ID == command.accountId)
        {
            return RejectCode.UNKNOWN_ACCOUNT;
        }
        if (!command.hasStatus && !command.hasFeeGroup && !command.isCancelOrders)
        {
            return RejectCode.INVALID_COMBINATION;
        }
        return command.hasFeeGroup && command.feeGroupId < 0 ? RejectCode.INVALID_REFERENCE_DATA : RejectCode.NONE;
    }

    CommandOutcome setFees(
        final int feeGroupId, final int instrumentId, final int makerFeePpm, final int takerFeePpm)
    {
        final FeeTable fees = state.referenceData.fees();
        final Instrument instrument = state.referenceData.instrument(instrumentId);
        RejectCode code = checkFees(feeGroupId, instrumentId, makerFeePpm, takerFeePpm);
        if (RejectCode.NONE == code)
        {
            final boolean isSet = 0 == feeGroupId ?
                makerFeePpm == instrument.makerFeePpm() && takerFeePpm == instrument.takerFeePpm() :
                fees.isSet(feeGroupId, instrumentId, makerFeePpm, takerFeePpm);
            if (isSet)
            {
                return outcome.duplicate();
            }
            code = 0 == feeGroupId || fees.hasRoom(feeGroupId, instrumentId) ? RejectCode.NONE : RejectCode.BUSY;
        }
        if (RejectCode.NONE != code)
        {
            events.onCommandRejected(code, NULL_VALUE, NULL_VALUE, instrumentId, 0, NO_REQUEST_ID);
            return outcome.reject(code);
        }
        state.referenceData.setFees(feeGroupId, instrumentId, makerFeePpm, takerFeePpm);
        events.onFeesChanged(feeGroupId, instrumentId, makerFeePpm, takerFeePpm);
        return outcome;
    }

    /** An account id of NULL_VALUE sets the exchange-wide limits. */
    CommandOutcome setOrderRates(final long accountId, final int perTenSeconds, final int perDay)
    {
        final OrderRateLimiter rates = state.orderRates;
        final boolean isExchangeWide = NULL_VALUE == accountId;
        final Account account = isExchangeWide ? null : state.ubs.account(accountId);
        final int least = isExchangeWide ? OrderRateLimiter.UNLIMITED : OrderRateLimiter.EXCHANGE_WIDE;
        final boolean isKnown = isExchangeWide || (null != account && ExchangeLimits.REVENUE_ACCOUNT_ID != accountId);
        final RejectCode code =
            checkLimit(isKnown, RejectCode.UNKNOWN_ACCOUNT, Math.min(perTenSeconds, perDay) >= least);
        if (RejectCode.NONE != code)
        {
            events.onCommandRejected(code, accountId, NULL_VALUE, 0, 0, NO_REQUEST_ID);
            return outcome.reject(code);
        }
        if (isExchangeWide)
        {
            if (perTenSeconds == rates.limit(OrderRateLimiter.TEN_SECONDS) &&
                perDay == rates.limit(OrderRateLimiter.DAY))
            {
                return outcome.duplicate();
            }
            rates.set(perTenSeconds, perDay);
        }
        else
        {
            if (perTenSeconds == account.orderLimit(OrderRateLimiter.TEN_SECONDS) &&
                perDay == account.orderLimit(OrderRateLimiter.DAY))
            {
                return outcome.duplicate();
            }
            rates.set(account, perTenSeconds, perDay);
        }
        events.onOrderRatesChanged(accountId, perTenSeconds, perDay);
        return outcome;
    }

    CommandOutcome setOrderLimits(final int instrumentId, final OrderLimits limits)
    {
        final boolean isExchangeWide = OrderCountLimiter.EXCHANGE_WIDE == instrumentId;
        final boolean isKnown = isExchangeWide || null != state.referenceData.instrument(instrumentId);
        final RejectCode code = checkLimit(isKnown, RejectCode.UNKNOWN_INSTRUMENT, limits.isValid(isExchangeWide));
        if (RejectCode.NONE != code)
        {
            events.onCommandRejected(code, NULL_VALUE, NULL_VALUE, instrumentId, 0, NO_REQUEST_ID);
            return outcome.reject(code);
        }
        if (limits.equals(state.orderCounts.limits(instrumentId)))
        {
            return outcome.duplicate();
        }

        state.orderCounts.set(instrumentId, limits);
        events.onOrderLimitsChanged(instrumentId, limits);
        return outcome;
    }

    CommandOutcome setFillLimit(final int instrumentId, final int maxFills)
    {
        final boolean isKnown =
            FillLimits.EXCHANGE_WIDE == instrumentId || null != state.referenceData.instrument(instrumentId);
        final RejectCode code =
            checkLimit(isKnown, RejectCode.UNKNOWN_INSTRUMENT, FillLimits.isValid(instrumentId, maxFills));
        if (RejectCode.NONE != code)
        {
            events.onCommandRejected(code, NULL_VALUE, NULL_VALUE, instrumentId, 0, NO_REQUEST_ID);
            return outcome.reject(code);
        }
        if (maxFills == state.fillLimits.get(instrumentId))
        {
            return outcome.duplicate();
        }

        state.fillLimits.set(instrumentId, maxFills);
        events.onFillLimitChanged(instrumentId, maxFills, state.orderCounts.limits(instrumentId));
        return outcome;
    }

    private static RejectCode checkLimit(final boolean isOwnerKnown, final RejectCode ifUnknown, final boolean isValid)
    {
        if (!isOwnerKnown)
        {
            return ifUnknown;
        }
        return isValid ? RejectCode.NONE : RejectCode.INVALID_REFERENCE_DATA;
    }

    private RejectCode checkFees(
        final int feeGroupId, final int instrumentId, final int makerFeePpm, final int takerFeePpm)
    {
        if (feeGroupId < 0)
        {
            return RejectCode.INVALID_REFERENCE_DATA;
        }
        final boolean isEverywhere = FeeTable.EVERYWHERE == instrumentId;
        if (0 == feeGroupId && isEverywhere)
        {
            return RejectCode.INVALID_COMBINATION;
        }
        if (!isEverywhere && null == state.referenceData.instrument(instrumentId))
        {
            return RejectCode.UNKNOWN_INSTRUMENT;
        }
        return FeeTable.areRates(makerFeePpm, takerFeePpm) ? RejectCode.NONE : RejectCode.INVALID_REFERENCE_DATA;
    }
}
