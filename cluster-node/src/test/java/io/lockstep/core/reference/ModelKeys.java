package io.lockstep.core.reference;

import io.lockstep.core.types.ApiKeyAction;
import io.lockstep.core.types.ListenKeyAction;
import io.lockstep.core.types.RejectCode;

import java.util.LinkedHashMap;
import java.util.Map;

/** The reference model's API keys: docs/api/rejects.md, and the messages' descriptions in the SBE schemas. */
final class ModelKeys
{
    static final long HOUR_NS = 3_600_000_000_000L;
    private static final int STAFF_PERMISSIONS = 4 | 8;

    /** By digest, oldest first. */
    final Map<ModelKey.Digest, ModelKey> all = new LinkedHashMap<>();
    private final Limits limits;
    private final ModelCatalog catalog;
    private final ModelEvents events;

    ModelKeys(final Limits limits, final ModelCatalog catalog, final ModelEvents events)
    {
        this.limits = limits;
        this.catalog = catalog;
        this.events = events;
    }

    Answer put(final ApiKeyAction action, final ModelKey asked, final ModelApprovals approvals, final long nowNs)
    {
        Refused.when(null == action, RejectCode.INVALID_ENUM_VALUE);
        Refused.when(!asked.isValid(), RejectCode.INVALID_REFERENCE_DATA);
        final ModelKey known = all.get(asked.digest);
        final boolean isRestore = ApiKeyAction.RESTORE == action;
        if (null != known &&
            (ApiKeyAction.IMPORT == action || isRestore && (known.isRevoked() || known.version >= asked.version)))
        {
            return Answer.duplicate();
        }
        if (ApiKeyAction.CREATE == action || ApiKeyAction.IMPORT == action || isRestore && null == known)
        {
            Refused.when(null != known || null != named(asked.name), RejectCode.ALREADY_EXISTS);
            if (0 != asked.accountId && ApiKeyAction.IMPORT != action)
            {
                catalog.account(asked.accountId);
            }
            Refused.when(all.size() >= limits.maxApiKeys, RejectCode.BUSY);
        }
        else
        {
            Refused.when(null == known || known.isRevoked(), RejectCode.UNKNOWN_API_KEY);
            Refused.when(
                known.accountId != asked.accountId || !known.name.equals(asked.name) ||
                known.permissions != asked.permissions, RejectCode.INVALID_COMBINATION);
            Refused.when(!isRestore && known.version != asked.version, RejectCode.API_KEY_CHANGED);
        }
        final boolean isIssued = ApiKeyAction.CONFIGURE != action && 0 != (asked.permissions & STAFF_PERMISSIONS);
        final boolean mustWait = isIssued && approvals.checkIssue(asked.name);
        final ModelKey key = asked.copy();
        if (!isRestore)
        {
            key.version = ApiKeyAction.IMPORT == action ? 1 : Math.max(nowNs, null == known ? 1 : known.version + 1);
            key.issuedTimeNs = ApiKeyAction.CONFIGURE == action ? known.issuedTimeNs : nowNs;
            final boolean isOwnRotation = ApiKeyAction.ROTATE == action && asked.issuedBy.equals(asked.name);
            key.issuedBy = ApiKeyAction.CONFIGURE == action || isOwnRotation ? known.issuedBy : asked.issuedBy;
        }
        key.listenOpenedTimeNs = null == known ? 0 : known.listenOpenedTimeNs;
        all.put(key.digest, key);
        events.add(key.line("API_KEY_CHANGED").with("action", action));
        if (isIssued && null != known)
        {
            approvals.dropActsOf(key.name);
        }
        if (mustWait)
        {
            final boolean namesIssuer = isRestore && (limits.featureLevel < 8 || catalog.closure.isCorrection());
            approvals.awaitKey(key.name, namesIssuer ? Sender.key(key.issuedBy) : catalog.closure.sender);
        }
        return Answer.done();
    }

    Answer revoke(final ModelKey.Digest digest, final ModelApprovals approvals)
    {
        final ModelKey known = all.get(digest);
        if (null != known && known.isRevoked())
        {
            return Answer.duplicate();
        }
        Refused.when(null == known && all.size() >= limits.maxApiKeys, RejectCode.BUSY);
        final ModelKey key = all.computeIfAbsent(digest, ModelKey::new);
        key.sealed = "";
        key.listenExpireTimeNs = 0;
        events.add(key.line("API_KEY_REVOKED"));
        approvals.dropKey(key.name);
        if (0 != (key.permissions & STAFF_PERMISSIONS))
        {
            approvals.dropActsOf(key.name);
        }
        return Answer.done();
    }

    Answer changeListenKey(final ListenKeyAction action, final ModelKey asked, final long nowNs, final boolean isLocked)
    {
        Refused.when(null == action, RejectCode.INVALID_ENUM_VALUE);
        Refused.when(isLocked, RejectCode.EXCHANGE_CLOSED);
        final ModelKey key = all.get(asked.digest);
        Refused.when(null == key || key.isRevoked() || key.accountId != asked.accountId, RejectCode.UNKNOWN_API_KEY);
        Refused.when(key.version != asked.version, RejectCode.API_KEY_CHANGED);
        final boolean isOpen = key.listenExpireTimeNs > nowNs;
        Refused.when(
            ListenKeyAction.OPEN != action && (!isOpen || key.listenOpenedTimeNs != asked.listenOpenedTimeNs),
            RejectCode.UNKNOWN_LISTEN_KEY);
        if (!isOpen)
        {
            key.listenOpenedTimeNs = Math.max(nowNs, key.listenOpenedTimeNs + 1);
        }
        key.listenExpireTimeNs = ListenKeyAction.CLOSE == action ? 0 : nowNs + HOUR_NS;
        events.add(key.line("LISTEN_KEY_CHANGED"));
        return Answer.done();
    }

    boolean isRevoked(final Sender sender)
    {
        final ModelKey key = Sender.Role.API_KEY == sender.role() ? named(sender.name()) : null;
        return null != key && key.isRevoked();
    }

    /** The key with this name, revoked or not, or null. */
    private ModelKey named(final String name)
    {
        return all.values().stream().filter(key -> key.name.equals(name)).findFirst().orElse(null);
    }
}
