package io.lockstep.core;

import io.lockstep.core.command.Requester;
import io.lockstep.core.types.ClosureReason;
import io.lockstep.feature.Feature;

/**
 * Decides who may do what between a restore and its opening. It has no state of its own, and changes none.
 * <p>
 * The phases follow from the closure and the {@link SiteState}, which has no other legal combinations.
 */
public final class RecoveryPolicy
{
    /**
     * A restore normally passes through CLOSED, CORRECTING and NONE. An operator's other actions lead to the other
     * phases.
     */
    public enum Phase
    {
        /** No restore is under way. The exchange may be closed for another reason. */
        NONE(false, false, false),
        /** Closed for a restore whose epoch has not begun. Below feature level 8 none begins. */
        CLOSED(true, false, false),
        /** The epoch has begun. API keys are locked until the corrections are applied. */
        CORRECTING(true, true, true),
        /** The keys are unlocked, and the closure is still the restore's. */
        CORRECTED(true, true, false),
        /** Another closure has replaced the restore's, as after {@code open --no-trading}. */
        AWAITING_OPEN(false, true, false),
        /** Another site was promoted before the keys were unlocked. */
        SUPERSEDED(false, true, true);

        private final boolean isClosedForRestore;
        private final boolean hasToken;
        private final boolean areKeysLocked;

        Phase(final boolean isClosedForRestore, final boolean hasToken, final boolean areKeysLocked)
        {
            this.isClosedForRestore = isClosedForRestore;
            this.hasToken = hasToken;
            this.areKeysLocked = areKeysLocked;
        }

        /** Whether the lost history's changes may still be missing, so that no API key is trusted. */
        public boolean isClosedForRestore()
        {
            return isClosedForRestore;
        }

        /** Whether an epoch has begun and its token is still valid, which it is until the exchange opens. */
        public boolean hasToken()
        {
            return hasToken;
        }

        public boolean areKeysLocked()
        {
            return areKeysLocked;
        }

        /** Whether a command that claims to be a correction is checked for the token. */
        public boolean checksClaims()
        {
            return isClosedForRestore && hasToken;
        }
    }

    private final ExchangeState state;

    RecoveryPolicy(final ExchangeState state)
    {
        this.state = state;
    }

    public Phase phase()
    {
        final boolean isClosedForRestore = ClosureReason.RESTORE == state.closure;
        if (state.site.areKeysLocked)
        {
            return isClosedForRestore ? Phase.CORRECTING : Phase.SUPERSEDED;
        }
        if (0 != state.site.tokenDigest)
        {
            return isClosedForRestore ? Phase.CORRECTED : Phase.AWAITING_OPEN;
        }
        return isClosedForRestore ? Phase.CLOSED : Phase.NONE;
    }

    /**
     * Whether a command repeats a change that a restore lost. Such a change has already passed the approval and status
     * checks in the lost history.
     */
    public boolean isCorrection(final Requester requester)
    {
        return mayActForTraders(requester) && !needsSecondPerson(requester);
    }

    /** A correction from a session that lacks the restore's token must not pass as an ordinary command. */
    public boolean isFalseClaim(final Requester requester)
    {
        return phase().checksClaims() && requester.claimsCorrection && needsSecondPerson(requester);
    }

    /** Whether the requester may repeat the cancels and the traders' settings of the lost history. */
    public boolean mayActForTraders(final Requester requester)
    {
        return phase().isClosedForRestore && requester.claimsCorrection;
    }

    /** Whether an approval rule is set, and the sender has not shown that it carries out a restore. */
    boolean needsSecondPerson(final Requester requester)
    {
        return Feature.STRICT_APPROVALS.isOn(state.featureLevel) && state.approvals.hasRules() &&
            requester.sessionId != state.site.correctorSessionId;
    }

    /** Whether a command may come from an API key whose revocation a restore has lost. */
    public boolean isDistrusted(final Requester requester)
    {
        return phase().isClosedForRestore && requester.isGateway;
    }

    /** Under an approval rule, only the node that prepares a restore may begin one. */
    boolean mayCloseForRestore(final Requester requester)
    {
        return phase().isClosedForRestore || requester.isNode || !needsSecondPerson(requester);
    }

    /** Whether the sender alone may unlock the keys or open, and so give up any unfinished corrections. */
    boolean mayEndCorrections(final Requester requester)
    {
        return !phase().areKeysLocked || !needsSecondPerson(requester);
    }

    boolean mayWeakenClosure(final Requester requester)
    {
        return mayActForTraders(requester) && mayEndCorrections(requester);
    }

    /** During a restore only an operator may, because the id may belong to an account that the restore lost. */
    boolean mayCreateAccount(final Requester requester)
    {
        return !phase().isClosedForRestore || requester.isOperator;
    }

    /**
     * During a restore only a correction may release a hold, because the lost history may have paid the withdrawal out.
     */
    boolean mayCompleteWithdrawal(final Requester requester, final boolean isSettle)
    {
        return !isDistrusted(requester) && (isSettle || !phase().isClosedForRestore || isCorrection(requester));
    }
}
