package io.lockstep.gateway.api;

import io.lockstep.gateway.cluster.ClusterCommand.MoveMoney;
import io.lockstep.gateway.cluster.Outcome;
import io.lockstep.gateway.json.Decimals;
import io.lockstep.gateway.model.AccountView;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.projection.Asset;
import io.lockstep.projection.OrderInfo;
import io.lockstep.projection.PayoutTexts;
import io.lockstep.projection.ReferenceData;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

/** Explains a rejected transfer by the limit that it broke and the offending value. Stateless. */
final class TransferRejectExplainer
{
    private TransferRejectExplainer()
    {
    }

    /**
     * The error detail, or null if there is nothing to add.
     *
     * @param model the read model after the reject; null if it was not available in time.
     */
    static String detail(
        final MoveMoney movement, final Outcome outcome, final ReferenceData data, final ReadModel model)
    {
        final AccountView account = null == model ? null : model.account(movement.accountId());
        final Asset asset = data.asset(movement.assetId());
        final String id = "the id " + movement.requestId();
        return switch (outcome.reject())
        {
            case INSUFFICIENT_BALANCE -> "account " + movement.accountId() + ": " + amount(movement.amount(), asset) +
                " are needed" + free(outcome, account, asset);
            case AMOUNT_OVERFLOW -> "with " + amount(movement.amount(), asset) +
                " more, all accounts together would have more than any amount can be, " +
                amount(Long.MAX_VALUE, asset);
            case UNKNOWN_ACCOUNT -> "account " + movement.accountId() +
                (OrderInfo.NONE == movement.toAccountId() ? "" : " or " + movement.toAccountId()) + " does not exist";
            case ACCOUNT_NOT_ACTIVE -> "account " + movement.accountId() + " is not ACTIVE" +
                (null == account ? "" : ", it is " + account.status());
            case DUPLICATE_TRANSFER_ID -> id + " was used for another movement of money";
            case UNKNOWN_TRANSFER -> id + " names no withdrawal that account " + movement.accountId() + " holds";
            case WRONG_TRANSFER_STATE -> id + " names no withdrawal that can still be completed this way";
            case STALE_REQUEST -> "the request time may be seven days less a minute before the exchange's time " +
                NANOSECONDS.toMillis(outcome.clusterTimeNs()) + " at most, or a minute after it" +
                PayoutTexts.staleSuffix(outcome.siteEpoch());
            case APPROVAL_DECLINED -> id + " was declined by an administrator; a new request needs a new id";
            case HOLD_UNCONFIRMED -> id + " names a hold from before a restore or a promotion; settle it if it was " +
                "paid, or else run: lockstep admin confirm-hold " + movement.accountId() + ' ' + movement.requestId();
            case SAME_PERSON -> "this key moves no money until a second person approves it; admin/approvals lists it";
            case UNKNOWN_API_KEY -> "X-MBX-APIKEY: the key was revoked";
            default -> null;
        };
    }

    /** Prefers the balance in the cluster's reply, because the model may already show a later one. */
    private static String free(final Outcome outcome, final AccountView account, final Asset asset)
    {
        if (OrderInfo.NONE != outcome.available())
        {
            return ", free is " + amount(outcome.available(), asset);
        }
        return null == account ?
            ", more than is free" : ", free is " + amount(account.balance(asset.assetId()).available(), asset);
    }

    private static String amount(final long minorUnits, final Asset asset)
    {
        return null == asset ? "the amount" : Decimals.toText(minorUnits, asset.scale()) + ' ' + asset.code();
    }
}
