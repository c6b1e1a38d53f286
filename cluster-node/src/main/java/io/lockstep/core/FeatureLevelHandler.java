package io.lockstep.core;

import io.lockstep.core.types.RejectCode;
import io.lockstep.feature.Feature;

/** Raises the feature level, and migrates the state whose meaning the new rules change. */
final class FeatureLevelHandler
{
    private final ExchangeState state;
    private final ApiKeyHandler apiKeys;
    private final CommandOutcome outcome;

    FeatureLevelHandler(final ExchangeState state, final ApiKeyHandler apiKeys, final CommandOutcome outcome)
    {
        this.state = state;
        this.apiKeys = apiKeys;
        this.outcome = outcome;
    }

    CommandOutcome set(final int featureLevel)
    {
        if (featureLevel < (Feature.INCLUDED_LEVELS.isOn(state.featureLevel) ? 0 : state.featureLevel))
        {
            return outcome.reject(RejectCode.INVALID_REFERENCE_DATA);
        }
        if (featureLevel <= state.featureLevel)
        {
            return outcome.duplicate();
        }
        state.featureLevel(featureLevel);
        return outcome;
    }

    void migrateFrom(final int earlierLevel)
    {
        final boolean startsToCompareNames =
            Feature.DISTINCT_HASHES.isOn(state.featureLevel) && !Feature.DISTINCT_HASHES.isOn(earlierLevel);
        // A key's approval outlives the rule that asked for it.
        final boolean usesApprovals = state.approvals.hasRules() || state.approvals.keyCount() > 0;
        if (startsToCompareNames && usesApprovals)
        {
            apiKeys.revokeStaffTwins();
        }
    }
}
