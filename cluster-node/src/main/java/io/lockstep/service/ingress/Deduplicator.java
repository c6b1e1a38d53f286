package io.lockstep.service.ingress;

import io.lockstep.core.CommandOutcome;
import io.lockstep.core.ExchangeStateMachine;
import io.lockstep.core.KnownIds;
import io.lockstep.core.RecoveryPolicy;
import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.core.types.Quantities;
import io.lockstep.core.types.RejectCode;
import io.lockstep.core.types.RequestId;
import io.lockstep.feature.Feature;
import io.lockstep.sbe.client.CancelOrderDecoder;
import io.lockstep.sbe.client.IdempotentCommandDecoder;
import io.lockstep.service.codec.AsciiFields;
import io.lockstep.service.egress.ResultPublisher;
import io.lockstep.service.events.EventPublisher;
import io.lockstep.service.ingress.DeduplicationRule.Scope;
import io.lockstep.service.session.CommandContext;
import io.lockstep.service.verdict.Verdict;
import io.lockstep.service.verdict.VerdictLog;
import io.lockstep.service.verdict.VerdictStore;
import org.agrona.DirectBuffer;

/**
 * Makes commands idempotent: a duplicate gets the original's stored result, its verdict. A client resends a command
 * after a timeout and acts on the first reply. If the core evaluated each duplicate afresh, a rejected withdrawal could
 * be paid a moment later, and an applied amendment could be reported as rejected. A duplicate therefore never changes
 * state or emits an event. Allocates nothing.
 */
final class Deduplicator
{
    /** The outcome of looking a command up in the stored verdicts. */
    enum Identity
    {
        /** Not a duplicate: apply the command, then call {@link #remember}. */
        FIRST,
        /** A duplicate of an applied money command. The core recognises its transfer id and replies accordingly. */
        APPLIED_MONEY,
        /** A duplicate, or possibly one whose verdict was evicted: call {@link #answerCopy}. */
        COPY
    }

    /** An older request's verdict may have expired. The margin allows for a client's clock that is ahead. */
    private static final long RECENT_NS = VerdictStore.RETENTION_NS / 3;
    /** Cancels and amendments all have the id of their order or list here. */
    private static final int TARGET_ID_OFFSET = CancelOrderDecoder.orderIdEncodingOffset();

    private final IdempotencyKey idempotencyKey = new IdempotencyKey();
    private final Verdict first = new Verdict();
    private final Verdict scratch = new Verdict();
    private final RequestId requestId = new RequestId();
    private final CommandContext command;
    private final ExchangeStateMachine core;
    private final EventPublisher events;
    private final ResultPublisher replies;
    private final VerdictStore verdicts;
    private final OptionsEnvelope options;
    private final QuoteIngress quotes;
    private final CommandHasher own;
    private final CommandHasher unfolded;
    private DeduplicationRule identity;
    /** The form of the current command's hash. The command itself may raise the feature level. */
    private boolean isFolded;
    private boolean isKeyed;
    private boolean hasOwnKey;
    private boolean isEvicted;
    private long requestKey;
    private long ownRequestTimeNs;

    Deduplicator(
        final CommandContext command,
        final ExchangeStateMachine core,
        final EventPublisher events,
        final ResultPublisher replies,
        final VerdictStore verdicts,
        final OptionsEnvelope options,
        final QuoteIngress quotes)
    {
        this.command = command;
        this.core = core;
        this.events = events;
        this.replies = replies;
        this.verdicts = verdicts;
        this.options = options;
        this.quotes = quotes;
        own = new CommandHasher(command, core, options);
        unfolded = new CommandHasher(command, core, options);
    }

    /** The current command's idempotency key. */
    IdempotencyKey idempotencyKey()
    {
        return idempotencyKey;
    }

    /**
     * Looks up the current command. The core's time must already be advanced.
     *
     * @param knownHash its {@link CommandHasher#blockHash}, or {@link CommandHasher#NO_HASH} to compute that.
     */
    Identity identify(final CommandDecoder decoder, final DirectBuffer buffer, final long knownHash)
    {
        identity = decoder.kind().deduplication;
        command.verdict.clearResult();
        command.verdict.accountId = decoder.accountId();
        isFolded = Feature.DISTINCT_HASHES.isOn(core.featureLevel());
        isKeyed = idempotencyKey.isPresent && Scope.NONE != identity.scope();
        // Money commands are also matched by their fields, because a caller may retry under another key.
        hasOwnKey = Feature.STORED_VERDICTS.isOn(core.featureLevel()) &&
            (!isKeyed || Scope.MONEY == identity.scope()) && hashFields(decoder, buffer, knownHash);
        isEvicted = false;
        if (isKeyed)
        {
            requestKey = CommandHasher.requestKey(core.chainId(), idempotencyKey.high);
            if (verdicts.requests.find(requestKey, idempotencyKey.low, first))
            {
                return copy();
            }
            if (identity.isMoney() && verdicts.moneyRejects.find(requestKey, idempotencyKey.low, first))
            {
                rememberCopyOfReject();
                return copy();
            }
            isEvicted = !identity.isMoney() && mayHaveLostKey();
        }
        final VerdictLog log = identity.isMoney() ? verdicts.moneyRejects : verdicts.commands;
        if (hasOwnKey && findByFields(log, decoder, buffer))
        {
            return copy();
        }
        if (hasOwnKey && (Scope.CHANGE == identity.scope() || Scope.MOVE == identity.scope()) && mayBeUnknownCopy())
        {
            isEvicted = Feature.LATE_CHANGES.isOn(core.featureLevel()) && isHarmfulAsCopy(decoder, buffer);
        }
        return isEvicted ? Identity.COPY : Identity.FIRST;
    }

    /**
     * Whether a cancel, an amendment or a move could, as a duplicate, have an effect that the original did not. All
     * others are evaluated, so that a client with a slow clock can still cancel.
     */
    private boolean isHarmfulAsCopy(final CommandDecoder decoder, final DirectBuffer buffer)
    {
        final KnownIds known = core.knownIds();
        if (Scope.MOVE == identity.scope())
        {
            return known.isForgotten(decoder.accountId(), ownRequestTimeNs);
        }
        // A request time beyond the maximum age is not a real clock reading, so it says nothing about the order of
        // requests.
        if (DeduplicationRule.ABSENT == identity.requestIdOffset() ||
            Quantities.NULL_VALUE != decoder.longAt(TARGET_ID_OFFSET) ||
            ownRequestTimeNs < core.nowNs() - ExchangeLimits.MAX_REQUEST_AGE_NS)
        {
            return false;
        }
        AsciiFields.get(buffer, decoder.body() + identity.requestIdOffset(), requestId);
        return CommandKind.CANCEL_ORDER_LIST == decoder.kind() ?
            known.hasListAfter(decoder.accountId(), requestId, ownRequestTimeNs) :
            known.hasOrderAfter(decoder.accountId(), requestId, ownRequestTimeNs);
    }

    private boolean mayHaveLostKey()
    {
        return hasKeyBeforeRestore() || verdicts.requests.mayHaveEvicted(idempotencyKey.requestTimeNs, core.nowNs());
    }

    /** Whether the current command's idempotency key may have had a verdict that a restore has lost. */
    boolean hasKeyBeforeRestore()
    {
        return isKeyed && idempotencyKey.requestTimeNs < core.site().requestFloorNs;
    }

    /**
     * Also stores the reject under the duplicate's own fields. A duplicate may have a later request time than the
     * original. It would then still be fresh enough to be applied after the original's verdict has expired.
     */
    private void rememberCopyOfReject()
    {
        if (hasOwnKey && !isRetryable(first.code) && !verdicts.moneyRejects.find(own.key(), own.digest(), scratch))
        {
            command.verdict.code = first.code;
            command.verdict.value = first.value;
            stamp();
            add(verdicts.moneyRejects, own.key(), own.digest(), ownRequestTimeNs);
        }
    }

    private Identity copy()
    {
        replies.copy(first);
        return identity.isMoney() && !first.isRejected() ? Identity.APPLIED_MONEY : Identity.COPY;
    }

    /** Computes the command's key and digest from its fields. Returns false if its fields do not identify it. */
    private boolean hashFields(final CommandDecoder decoder, final DirectBuffer buffer, final long knownHash)
    {
        final boolean hasTime = DeduplicationRule.ABSENT != identity.requestTimeOffset();
        ownRequestTimeNs = hasTime ? decoder.longAt(identity.requestTimeOffset()) : 0;
        if (Scope.ADMINISTRATION != identity.scope() && ownRequestTimeNs <= 0)
        {
            return false;
        }
        own.hash(decoder, buffer, knownHash, isFolded);
        return true;
    }

    /** Finds the verdict of a command with the same fields, which may be older than the feature level. */
    private boolean findByFields(final VerdictLog log, final CommandDecoder decoder, final DirectBuffer buffer)
    {
        if (log.find(own.key(), own.digest(), first))
        {
            return true;
        }
        if (!isFolded || !log.hasUnfoldedHashes())
        {
            return false;
        }
        unfolded.hash(decoder, buffer, CommandHasher.NO_HASH, false);
        return log.find(unfolded.key(), unfolded.digest(), first);
    }

    /** Whether a trader's command that has no verdict may still be the copy of an applied one. */
    boolean mayBeUnknownCopy()
    {
        if (isKeyed && !identity.isMoney())
        {
            // A command whose idempotency key may have been evicted is never classed as FIRST, so this one is known to
            // be new.
            return false;
        }
        final long nowNs = core.nowNs();
        return Scope.NONE != identity.scope() &&
            (!hasOwnKey || ownRequestTimeNs < Math.max(nowNs - RECENT_NS, core.site().requestFloorNs) ||
            verdicts.commands.mayHaveEvicted(ownRequestTimeNs, nowNs));
    }

    /** Whether the current money command may duplicate a rejected one whose verdict was evicted. */
    boolean mayBeForgottenMoneyCopy()
    {
        final VerdictLog log = verdicts.moneyRejects;
        return hasOwnKey && log.mayHaveEvicted(ownRequestTimeNs, core.retentionTimeNs()) ||
            isKeyed && log.mayHaveEvicted(idempotencyKey.requestTimeNs, core.retentionTimeNs());
    }

    void answerCopy(final CommandDecoder decoder, final DirectBuffer buffer)
    {
        if (isEvicted)
        {
            // The envelope's template id signals to the client that the original's outcome is unknown.
            command.templateId = IdempotentCommandDecoder.TEMPLATE_ID;
            replies.reject(RejectCode.STALE_REQUEST, decoder.accountId(), core.nowNs());
            return;
        }
        if (!first.isRejected() && Scope.QUOTES == identity.scope())
        {
            quotes.answerCopy(decoder, buffer);
            return;
        }
        if (!first.isRejected() && first.orderCount > 0 && Scope.KEY != identity.scope())
        {
            final CommandOutcome orders = core.queryOrders(decoder.accountId(), first.value, first.orderCount);
            if (orders.hasOrderState())
            {
                replies.duplicateOrders(orders, core);
                return;
            }
            if (!isKeyed && Scope.CHANGE != identity.scope())
            {
                // The command succeeded, but its orders have been evicted and cannot be reported. Reply with
                // STALE_REQUEST: existing clients treat that as an unknown outcome, and any other CommandResult as a
                // reject.
                first.code = RejectCode.STALE_REQUEST;
            }
        }
        requestId.clear();
        if (DeduplicationRule.ABSENT != identity.requestIdOffset())
        {
            AsciiFields.get(buffer, decoder.body() + identity.requestIdOffset(), requestId);
        }
        replies.firstResult(first, identity.isMoney(), decoder.accountId(), requestId);
    }

    void onRejectRequest()
    {
        command.verdict.code = idempotencyKey.rejectCode;
        replies.reject(idempotencyKey.rejectCode, Quantities.NULL_VALUE, core.nowNs());
    }

    /** Stores the verdict of the current command, which is not a duplicate. */
    void remember()
    {
        final Verdict verdict = command.verdict;
        stamp();
        final boolean isMoneyReject = identity.isMoney() && verdict.isRejected();
        if (isMoneyReject && awaitsCorrections(verdict.code))
        {
            return;
        }
        if (isKeyed)
        {
            add(isMoneyReject ? verdicts.moneyRejects : verdicts.requests,
                requestKey, idempotencyKey.low, idempotencyKey.requestTimeNs);
        }
        // A retryable reject is stored under the idempotency key only, so that a retry with a new key is evaluated.
        if (hasOwnKey && !(isKeyed && isRetryable(verdict.code)) && (isMoneyReject || !identity.isMoney()))
        {
            verdict.isNewOrder = Scope.ORDER == identity.scope() ||
                (Scope.MOVE == identity.scope() && Feature.LATE_CHANGES.isOn(core.featureLevel()));
            verdict.isQuotes = Scope.QUOTES == identity.scope();
            add(isMoneyReject ? verdicts.moneyRejects : verdicts.commands, own.key(), own.digest(), ownRequestTimeNs);
        }
    }

    /**
     * Whether a rejected money command must get no stored verdict yet, because a correction after a restore may still
     * apply it.
     */
    boolean awaitsCorrections(final RejectCode code)
    {
        final RecoveryPolicy.Phase phase = core.recovery().phase();
        // An operator can unlock the keys early, so a request from before the restore may be corrected until the
        // exchange opens.
        final boolean mayBeCorrected = phase.areKeysLocked() ||
            phase.hasToken() && (ownRequestTimeNs < core.site().payoutFloorNs() || hasKeyBeforeRestore());
        return mayBeCorrected && Scope.MONEY == identity.scope() && !core.isCorrection() &&
            (RejectCode.STALE_REQUEST == code || RejectCode.EXCHANGE_CLOSED == code ||
            RejectCode.UNKNOWN_ACCOUNT == code || RejectCode.UNKNOWN_ASSET == code);
    }

    /**
     * Whether a retry may get another result: after BUSY, or during a restore, when a correction may yet apply the very
     * transfer that is rejected now.
     */
    private boolean isRetryable(final RejectCode code)
    {
        final long floorNs = identity.isMoney() ? core.site().payoutFloorNs() : core.site().requestFloorNs;
        final boolean mayBeLost = 0 == core.site().epoch || ownRequestTimeNs < floorNs;
        return RejectCode.BUSY == code ||
            RejectCode.EXCHANGE_CLOSED == code && core.recovery().phase().isClosedForRestore() && mayBeLost;
    }

    private void stamp()
    {
        command.verdict.clusterTimeNs = core.nowNs();
        command.verdict.eventSeq = events.eventSeq();
        command.verdict.correlationId = command.correlationId;
    }

    private void add(final VerdictLog log, final long key, final long digest, final long requestTimeNs)
    {
        if (log.isFull())
        {
            removeOldest(log, log == verdicts.moneyRejects ? core.retentionTimeNs() : core.nowNs());
        }
        command.verdict.key = key;
        command.verdict.digest = digest;
        command.verdict.hasFoldedHash = isFolded;
        command.verdict.requestTimeNs = requestTimeNs;
        log.add(command.verdict);
    }

    void expire(final long nowNs)
    {
        expire(verdicts.commands, nowNs);
        expire(verdicts.requests, nowNs);
        expire(verdicts.moneyRejects, core.retentionTimeNs());
    }

    private void expire(final VerdictLog log, final long retentionTimeNs)
    {
        while (log.hasExpired(retentionTimeNs))
        {
            removeOldest(log, retentionTimeNs);
        }
    }

    private void removeOldest(final VerdictLog log, final long retentionTimeNs)
    {
        final long nowNs = core.nowNs();
        log.removeOldest(nowNs, retentionTimeNs, scratch);
        // Once a rejected order's verdict is gone, the core must reject a resend as stale. The same holds for all
        // quotes, which have no id to be recognised by. A request time in the future is not passed on, because it would
        // make the account's next orders stale too.
        if ((scratch.isQuotes || (scratch.isNewOrder && scratch.isRejected())) && scratch.requestTimeNs <= nowNs)
        {
            core.onVerdictEvicted(scratch.accountId, scratch.requestTimeNs);
        }
    }
}
