package io.lockstep.core;

import io.lockstep.core.types.ApiKeyAction;
import io.lockstep.core.types.ApiKeyState;
import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.core.types.ListenKeyAction;
import io.lockstep.core.types.Quantities;
import io.lockstep.core.types.RejectCode;
import io.lockstep.core.types.RequestId;

/** Handles the commands that store and revoke API keys, and those of their listen keys. */
final class ApiKeyHandler
{
    private static final RequestId NO_REQUEST_ID = new RequestId();
    /** Below every cluster time, so that any lost change can be restored over a key that was imported again. */
    private static final long IMPORTED_VERSION = 1;
    /** The bits of CASHIER and ADMIN. A key with either can request or approve. */
    private static final int STAFF_PERMISSIONS = 0b1100;

    private final ApiKeyState stored = new ApiKeyState();
    private final ExchangeState state;
    private final ApiKeyTable keys;
    private final ApprovalGate gate;
    private final ExchangeEvents events;
    private final CommandOutcome outcome;

    ApiKeyHandler(
        final ExchangeState state, final ApprovalGate gate, final ExchangeEvents events, final CommandOutcome outcome)
    {
        this.state = state;
        this.keys = state.apiKeys;
        this.gate = gate;
        this.events = events;
        this.outcome = outcome;
    }

    CommandOutcome put(final ApiKeyAction action, final ApiKeyState key)
    {
        if (null == action)
        {
            return reject(RejectCode.INVALID_ENUM_VALUE, key.accountId);
        }
        if (!isWellFormed(key))
        {
            return reject(RejectCode.INVALID_REFERENCE_DATA, key.accountId);
        }
        final int number = load(key.digestHigh, key.digestLow);
        final boolean isKnown = ApiKeyTable.NONE != number;
        if (isKnown && (ApiKeyAction.IMPORT == action ||
            ApiKeyAction.RESTORE == action && (stored.isRevoked() || stored.version >= key.version)))
        {
            return outcome.duplicate();
        }
        final boolean isIssued = ApiKeyAction.CONFIGURE != action && 0 != (key.permissions & STAFF_PERMISSIONS);
        RejectCode code = isKnown ? checkChange(action, key) : checkNew(action, key);
        code = RejectCode.NONE == code && isIssued ? gate.checkIssue(key.name) : code;
        if (RejectCode.NONE != code)
        {
            return reject(code, key.accountId);
        }

        assign(action, key);
        store(number);
        events.onApiKeyChanged(stored, action);
        if (isIssued && isKnown)
        {
            gate.onSecretWithdrawn(key.name);
        }
        if (isIssued)
        {
            gate.onKeyIssued(key.name, ApiKeyAction.RESTORE == action ? key.issuedBy : null);
        }
        return outcome;
    }

    /**
     * Below feature level 9, twins count as one person: they are keys whose names have the same hash. A change of one
     * can replace or end the other's approval, so the state does not tell who knows the secret of either. The
     * comparison of names would turn such a staff key into a second person.
     */
    void revokeStaffTwins()
    {
        for (int number = 1; number <= keys.size(); number++)
        {
            if (loadStaffKey(number) && (keys.hasTwin(stored.name) || stored.name.isTwinOf(stored.issuedBy)))
            {
                revokeStored(number);
            }
        }
    }

    /** Reads a key into {@link #stored}, and returns true, if it is a valid key of staff. */
    private boolean loadStaffKey(final int number)
    {
        return 0 != (keys.permissions(number) & STAFF_PERMISSIONS) && !keys.read(number, stored).isRevoked();
    }

    private static boolean isWellFormed(final ApiKeyState key)
    {
        return key.sealedLength > 0 && key.sealedLength <= ApiKeyState.MAX_SEALED_LENGTH &&
            key.accountId >= 0 && key.version >= 0 && key.version < Long.MAX_VALUE / 2 && key.issuedTimeNs >= 0 &&
            !key.name.isEmpty() && key.name.isWellFormed() && key.issuedBy.isWellFormed();
    }

    private RejectCode checkNew(final ApiKeyAction action, final ApiKeyState key)
    {
        if (ApiKeyAction.ROTATE == action || ApiKeyAction.CONFIGURE == action)
        {
            return RejectCode.UNKNOWN_API_KEY;
        }
        if (ApiKeyTable.NONE != keys.find(key.name))
        {
            return RejectCode.ALREADY_EXISTS;
        }
        // A key for an unknown account would belong to whoever later gets that account id. Imports are exempt, because
        // key files have always been allowed to hold such keys.
        if (ApiKeyAction.IMPORT != action && ApiKeyState.NO_ACCOUNT != key.accountId &&
            null == state.ubs.account(key.accountId))
        {
            return RejectCode.UNKNOWN_ACCOUNT;
        }
        return keys.size() < ExchangeLimits.MAX_API_KEYS ? RejectCode.NONE : RejectCode.BUSY;
    }

    private RejectCode checkChange(final ApiKeyAction action, final ApiKeyState key)
    {
        if (ApiKeyAction.CREATE == action)
        {
            return RejectCode.ALREADY_EXISTS;
        }
        if (stored.isRevoked())
        {
            return RejectCode.UNKNOWN_API_KEY;
        }
        if (stored.accountId != key.accountId || stored.permissions != key.permissions || !stored.name.equals(key.name))
        {
            return RejectCode.INVALID_COMBINATION;
        }
        // The sender derived the sealed bytes from the version that it knew. Storing them over a later version would
        // undo that change.
        return ApiKeyAction.RESTORE == action || stored.version == key.version ?
            RejectCode.NONE : RejectCode.API_KEY_CHANGED;
    }

    private void assign(final ApiKeyAction action, final ApiKeyState key)
    {
        stored.name.set(key.name);
        stored.accountId = key.accountId;
        stored.permissions = key.permissions;
        stored.sealedLength = key.sealedLength;
        System.arraycopy(key.sealed, 0, stored.sealed, 0, key.sealedWords());
        stored.listenExpireTimeNs = 0;
        stored.version = switch (action)
        {
            case IMPORT -> IMPORTED_VERSION;
            case RESTORE -> key.version;
            default -> Math.max(state.nowNs, stored.version + 1);
        };
        if (ApiKeyAction.CONFIGURE != action)
        {
            // A key that rotates itself keeps its issuer. Otherwise the issuer could approve the key after a restore.
            final boolean isOwnRotation = ApiKeyAction.ROTATE == action && key.issuedBy.equals(key.name);
            stored.issuedBy.set(isOwnRotation ? stored.issuedBy : key.issuedBy);
            stored.issuedTimeNs = ApiKeyAction.RESTORE == action ? key.issuedTimeNs : state.nowNs;
        }
    }

    CommandOutcome revoke(final long digestHigh, final long digestLow)
    {
        final int number = load(digestHigh, digestLow);
        if (ApiKeyTable.NONE != number && stored.isRevoked())
        {
            return outcome.duplicate();
        }
        if (ApiKeyTable.NONE == number && keys.size() >= ExchangeLimits.MAX_API_KEYS)
        {
            return reject(RejectCode.BUSY, ApiKeyState.NO_ACCOUNT);
        }
        revokeStored(number);
        return outcome;
    }

    private void revokeStored(final int number)
    {
        stored.sealedLength = 0;
        stored.listenExpireTimeNs = 0;
        store(number);
        events.onApiKeyRevoked(stored);
        gate.onKeyRevoked(stored.name);
        if (0 != (stored.permissions & STAFF_PERMISSIONS))
        {
            gate.onSecretWithdrawn(stored.name);
        }
    }

    /** A reject emits no event, because it is a client's everyday mistake and concerns neither money nor orders. */
    CommandOutcome changeListenKey(final ListenKeyAction action, final ApiKeyState key)
    {
        if (null == action)
        {
            return outcome.reject(RejectCode.INVALID_ENUM_VALUE);
        }
        if (state.recovery.phase().areKeysLocked())
        {
            return outcome.reject(RejectCode.EXCHANGE_CLOSED);
        }
        final int number = load(key.digestHigh, key.digestLow);
        if (stored.isRevoked() || stored.accountId != key.accountId)
        {
            return outcome.reject(RejectCode.UNKNOWN_API_KEY);
        }
        if (stored.version != key.version)
        {
            return outcome.reject(RejectCode.API_KEY_CHANGED);
        }
        final boolean isOpen = state.nowNs < stored.listenExpireTimeNs;
        if (ListenKeyAction.OPEN != action && !(isOpen && stored.listenOpenedTimeNs == key.listenOpenedTimeNs))
        {
            return outcome.reject(RejectCode.UNKNOWN_LISTEN_KEY);
        }

        if (!isOpen)
        {
            stored.listenOpenedTimeNs = Math.max(state.nowNs, stored.listenOpenedTimeNs + 1);
        }
        stored.listenExpireTimeNs =
            ListenKeyAction.CLOSE == action ? 0 : state.nowNs + ExchangeLimits.LISTEN_KEY_LIFE_NS;
        store(number);
        events.onListenKeyChanged(stored);
        return outcome;
    }

    /** Reads a key into {@link #stored}, and returns its number. An unknown key reads as a revoked one. */
    private int load(final long digestHigh, final long digestLow)
    {
        final int number = keys.find(digestHigh, digestLow);
        if (ApiKeyTable.NONE == number)
        {
            stored.reset(digestHigh, digestLow);
        }
        else
        {
            keys.read(number, stored);
        }
        return number;
    }

    private void store(final int number)
    {
        if (ApiKeyTable.NONE == number)
        {
            keys.add(stored);
        }
        else
        {
            keys.update(number, stored);
        }
    }

    private CommandOutcome reject(final RejectCode code, final long accountId)
    {
        events.onCommandRejected(
            code, ApiKeyState.NO_ACCOUNT == accountId ? Quantities.NULL_VALUE : accountId, Quantities.NULL_VALUE, 0, 0,
            NO_REQUEST_ID);
        return outcome.reject(code);
    }
}
