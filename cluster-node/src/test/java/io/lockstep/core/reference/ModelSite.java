package io.lockstep.core.reference;

import io.lockstep.core.types.ApprovalKind;
import io.lockstep.core.types.ClosureReason;
import io.lockstep.core.types.RejectCode;
import io.lockstep.core.types.SiteChange;

import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/** The reference model's epochs, payout fence and inherited holds: docs/operating/payouts.md. */
final class ModelSite
{
    private final ReferenceExchange exchange;
    long epoch;
    long requestFloorNs = NULL_VALUE;
    long inheritedUntilNs = NULL_VALUE;
    long tokenDigest;
    long correctorSessionId = NULL_VALUE;
    boolean isFenced;
    boolean areKeysLocked;

    ModelSite(final ReferenceExchange exchange)
    {
        this.exchange = exchange;
    }

    boolean needsSecondPerson()
    {
        return exchange.limits.featureLevel >= 8 && !exchange.approvals.rules.isEmpty() &&
            exchange.closure.sender.sessionId() != correctorSessionId;
    }

    boolean lacksToken()
    {
        return areKeysLocked && needsSecondPerson();
    }

    Answer beginEpoch(final long digest)
    {
        Refused.when(0 == digest || ClosureReason.RESTORE != exchange.closure.reason, RejectCode.INVALID_COMBINATION);
        epoch = Math.max(epoch + 1, TimeUnit.NANOSECONDS.toMillis(exchange.nowNs()));
        exchange.events.siteEpoch = epoch;
        requestFloorNs = exchange.nowNs();
        inheritedUntilNs = exchange.nowNs();
        tokenDigest = digest;
        correctorSessionId = NULL_VALUE;
        areKeysLocked = true;
        holds().forEach(hold -> hold.isUnconfirmed = true);
        return changed(SiteChange.EPOCH_BEGUN, NULL_VALUE, "");
    }

    Answer claim(final long digest)
    {
        Refused.when(0 == digest || digest != tokenDigest, RejectCode.INVALID_REFERENCE_DATA);
        correctorSessionId = exchange.closure.sender.sessionId();
        return Answer.done();
    }

    Answer unlockKeys()
    {
        if (!areKeysLocked)
        {
            return Answer.duplicate();
        }
        Refused.when(lacksToken(), RejectCode.UNAUTHORISED);
        areKeysLocked = false;
        requestFloorNs = exchange.nowNs();
        exchange.catalog.accounts.values().forEach(
            account -> account.forgottenRequestTimeNs = Math.max(account.forgottenRequestTimeNs, requestFloorNs - 1));
        return changed(SiteChange.KEYS_UNLOCKED, NULL_VALUE, "");
    }

    void onOpen()
    {
        unlockKeys();
        tokenDigest = 0;
        correctorSessionId = NULL_VALUE;
    }

    Answer setFence(final boolean isAsked, final boolean isApproved)
    {
        if (isAsked == isFenced)
        {
            return Answer.duplicate();
        }
        Refused.when(isFenced && ClosureReason.SUPERSEDED == exchange.closure.reason, RejectCode.EXCHANGE_CLOSED);
        if (isFenced && !isApproved && needsSecondPerson())
        {
            exchange.approvals.require(ModelApproval.Terms.of(
                ApprovalKind.FENCE, Collections.min(exchange.approvals.rules.keySet()), ModelApprovals.Rule.NONE));
        }
        isFenced = isAsked;
        return changed(isFenced ? SiteChange.FENCE_SET : SiteChange.FENCE_LIFTED, NULL_VALUE, "");
    }

    Answer liftApproved()
    {
        return exchange.answer(Subject.nothing(), () -> setFence(false, true));
    }

    Answer confirm(final Command.Hold named)
    {
        final boolean isAll = Command.Hold.ALL.equals(named);
        final List<ModelMoney.Remembered> meant = holds().stream()
            .filter(hold -> isAll || named.equals(new Command.Hold(hold.accountId, hold.transferId))).toList();
        Refused.when(!isAll && meant.isEmpty(), RejectCode.UNKNOWN_TRANSFER);
        final int count = (int)meant.stream().filter(hold -> hold.isUnconfirmed).count();
        if (0 == count)
        {
            return Answer.duplicate();
        }
        meant.forEach(hold -> hold.isUnconfirmed = false);
        changed(SiteChange.HOLDS_CONFIRMED, named.accountId(), named.transferId());
        return Answer.cancelled(count);
    }

    List<ModelMoney.Remembered> holds()
    {
        return exchange.money.memory.values().stream().filter(known -> known.isPending).toList();
    }

    Line line()
    {
        return new Line("SITE").with("epoch", epoch).with("floor", requestFloorNs).with("inherited", inheritedUntilNs)
            .with("token", tokenDigest).with("corrector", correctorSessionId).with("fenced", isFenced)
            .with("locked", areKeysLocked);
    }

    private Answer changed(final SiteChange change, final long accountId, final String transferId)
    {
        exchange.events.add(FullEventText.site(
            change, epoch, accountId, transferId, exchange.closure.reason, exchange.orders.nextTradeId - 1));
        return Answer.done();
    }
}
