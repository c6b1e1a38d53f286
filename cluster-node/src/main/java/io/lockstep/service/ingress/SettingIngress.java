package io.lockstep.service.ingress;

import io.lockstep.core.CommandOutcome;
import io.lockstep.core.ExchangeStateMachine;
import io.lockstep.core.types.Quantities;
import io.lockstep.core.types.RejectCode;
import io.lockstep.feature.Feature;
import io.lockstep.sbe.client.CancelAllAfterDecoder;
import io.lockstep.sbe.client.ClaimRestoreDecoder;
import io.lockstep.sbe.client.SetDiskGuardDecoder;
import io.lockstep.sbe.client.SetFeatureLevelDecoder;
import io.lockstep.sbe.client.SetLimitDecoder;
import io.lockstep.sbe.client.SetMakerProtectionDecoder;
import io.lockstep.sbe.proof.RestoreToken;


/**
 * Records the commands that change state, but have no event of their own. Released consumers stop at a new template, so
 * each setting is appended to its command's CommandAttributed. The commands of traders allocate nothing.
 */
final class SettingIngress
{
    private final SetFeatureLevelDecoder setFeatureLevel = new SetFeatureLevelDecoder();
    private final ExchangeStateMachine core;
    private final AttributionHandler attribution;

    SettingIngress(final ExchangeStateMachine core, final AttributionHandler attribution)
    {
        this.core = core;
        this.attribution = attribution;
    }

    /** Whether the current command records a setting if it is applied. The raise to level 9 is the first that does. */
    boolean mayRecord(final CommandDecoder decoder)
    {
        return switch (decoder.kind())
        {
            case SET_MAKER_PROTECTION, CANCEL_ALL_AFTER, SET_COMMAND_BAR, CLAIM_RESTORE, SET_MESSAGE_LIMIT,
                SET_LIMIT, SET_DISK_GUARD -> isOn();
            case SET_FEATURE_LEVEL -> mayRecordRaise(decoder.read(setFeatureLevel).featureLevel());
            default -> false;
        };
    }

    /** A rejected raise leaves a level that the earlier release can replay, so its event must keep the earlier form. */
    private boolean mayRecordRaise(final int featureLevel)
    {
        attribution.describe(core.requester());
        return Feature.RECORDED_SETTINGS.isOn(AdminFields.knownLevel(featureLevel)) &&
            (isOn() || !core.recovery().isDistrusted(core.requester()));
    }

    CommandOutcome setMakerProtection(final SetMakerProtectionDecoder message)
    {
        final long maxQuantity = message.maxQuantity();
        final CommandOutcome outcome =
            core.setMakerProtection(message.accountId(), message.instrumentId(), maxQuantity, message.intervalNs());
        if (isRecorded(outcome))
        {
            attribution.setting(message.accountId()).instrumentId(message.instrumentId()).maxQuantity(maxQuantity)
                .intervalNs(0 == maxQuantity ? 0 : message.intervalNs());
        }
        return outcome;
    }

    CommandOutcome onCancelAllAfter(final CancelAllAfterDecoder message, final CommandOutcome outcome)
    {
        if (isRecorded(outcome))
        {
            final int instrumentId = AdminFields.instrumentIdOrAll(message.instrumentId());
            attribution.setting(message.accountId())
                .instrumentId(0 == instrumentId ? CancelAllAfterDecoder.instrumentIdNullValue() : instrumentId)
                .deadlineNs(0 == message.countdownNs() ? 0 : core.nowNs() + message.countdownNs());
        }
        return outcome;
    }

    CommandOutcome setFeatureLevel(final SetFeatureLevelDecoder message)
    {
        final int earlierLevel = core.featureLevel();
        final CommandOutcome outcome = core.setFeatureLevel(AdminFields.knownLevel(message.featureLevel()));
        if (isRecorded(outcome))
        {
            attribution.setting(Quantities.NULL_VALUE).featureLevel(core.featureLevel());
        }
        core.migrateFrom(earlierLevel);
        return outcome;
    }

    CommandOutcome setLimit(final SetLimitDecoder message)
    {
        final CommandOutcome outcome = core.capacities().setLimit(message.limitCode(), message.limitValue());
        if (isRecorded(outcome))
        {
            attribution.setting(Quantities.NULL_VALUE).limitCode(message.limitCode()).limitValue(message.limitValue());
        }
        return outcome;
    }

    CommandOutcome setDiskGuard(final SetDiskGuardDecoder message)
    {
        final boolean isDiskFull = AdminFields.isTrue(message.diskFullRaw());
        final CommandOutcome outcome =
            core.capacities().setDiskGuard(isDiskFull, AdminFields.isKnownFlag(message.diskFullRaw()));
        if (isRecorded(outcome))
        {
            attribution.setting(Quantities.NULL_VALUE).maxQuantity(isDiskFull ? 0 : 1);
        }
        return outcome;
    }

    /** The event names only the principal, because the token is a secret. */
    CommandOutcome claimRestore(final ClaimRestoreDecoder message)
    {
        final CommandOutcome outcome =
            core.claimRestore(new RestoreToken(message.tokenHigh(), message.tokenLow()).digest());
        if (isRecorded(outcome))
        {
            attribution.setting(Quantities.NULL_VALUE);
        }
        return outcome;
    }

    /** @param fingerprint of the command that was barred, or 0 if all bars were lifted. */
    void onBarSet(final long fingerprint)
    {
        if (isOn())
        {
            attribution.setting(Quantities.NULL_VALUE).barFingerprint(fingerprint);
        }
    }

    void onMessageLimitSet(final String keyName, final int messagesPerSecond)
    {
        attribution.setting(Quantities.NULL_VALUE).messagesPerSecond(messagesPerSecond).keyName(keyName);
    }

    private boolean isRecorded(final CommandOutcome outcome)
    {
        return RejectCode.NONE == outcome.code() && !outcome.isDuplicate() && isOn();
    }

    private boolean isOn()
    {
        return Feature.RECORDED_SETTINGS.isOn(core.featureLevel());
    }
}
