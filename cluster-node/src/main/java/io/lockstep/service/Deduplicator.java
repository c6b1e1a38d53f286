package io.lockstep.service;

import io.lockstep.core.CommandOutcome;
import io.lockstep.core.ExchangeStateMachine;
import io.lockstep.core.types.Hashing64;
import io.lockstep.core.types.Quantities;
import io.lockstep.core.types.RejectCode;
import io.lockstep.core.types.RequestId;
import io.lockstep.sbe.client.IdempotentCommandDecoder;
import io.lockstep.service.CommandIdentity.Scope;
import org.agrona.DirectBuffer;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * Gives a copy of a command the verdict of the first copy. A client resends a command whose answer is late, and acts
 * on the first answer that it gets. If the core judged each copy anew, a rejected withdrawal could be paid a moment
 * later, and an applied amendment could be reported as rejected. A copy therefore never changes state and emits no
 * event. Allocates nothing.
 */
final class Deduplicator
{
    /** How a command relates to the remembered verdicts. */
    enum Identity
    {
        /** It must be applied, and then be passed to {@link #remember}. */
        FIRST,
        /** It copies an applied money command. The core knows its transfer id, and answers it as a duplicate. */
        APPLIED_MONEY,
        /** It is a copy, or may be one whose verdict was evicted. {@link #answerCopy} answers it. */
        COPY
    }

    private static final long KEY_SALT = 0x6B65_7973;

    private final IdempotencyKey idempotencyKey = new IdempotencyKey();
    private final Verdict first = new Verdict();
    private final Verdict scratch = new Verdict();
    private final RequestId requestId = new RequestId();
    private final CommandContext command;
    private final ExchangeStateMachine core;
    private final EventPublisher events;
    private final ResultPublisher replies;
    private final Verdicts verdicts;
    private CommandIdentity identity;
    private boolean isKeyed;
    private boolean hasOwnKey;
    private boolean isEvicted;
    private long requestKey;
    private long ownKey;
    private long ownDigest;
    private long ownRequestTimeNs;

    Deduplicator(
        final CommandContext command,
        final ExchangeStateMachine core,
        final EventPublisher events,
        final ResultPublisher replies,
        final Verdicts verdicts)
    {
        this.command = command;
        this.core = core;
        this.events = events;
        this.replies = replies;
        this.verdicts = verdicts;
    }

    /** Of the current command. */
    IdempotencyKey idempotencyKey()
    {
        return idempotencyKey;
    }

    /** Looks the current command up. The time must have been applied. */
    Identity identify(final CommandDecoder decoder, final DirectBuffer buffer)
    {
        identity = CommandIdentity.of(decoder.kind());
        command.verdict.clearResult();
        command.verdict.accountId = decoder.accountId();
        isKeyed = idempotencyKey.isPresent && Scope.NONE != identity.scope();
        // Money is also known by its own fields, because a caller may repeat its request time under another key.
        hasOwnKey = core.featureLevel() >= Verdicts.FEATURE_LEVEL && (!isKeyed || Scope.MONEY == identity.scope()) &&
            hashFields(decoder, buffer);
        isEvicted = false;
        if (isKeyed)
        {
            requestKey = stir(stir(secret(), KEY_SALT), idempotencyKey.high);
            if (verdicts.requests.find(requestKey, idempotencyKey.low, first))
            {
                return copy();
            }
            if (identity.isMoney() && verdicts.moneyRejects.find(requestKey, idempotencyKey.low, first))
            {
                rememberCopyOfReject();
                return copy();
            }
            isEvicted = !identity.isMoney() &&
                verdicts.requests.mayHaveEvicted(idempotencyKey.requestTimeNs, core.nowNs());
        }
        final VerdictLog log = identity.isMoney() ? verdicts.moneyRejects : verdicts.commands;
        if (hasOwnKey && log.find(ownKey, ownDigest, first))
        {
            return copy();
        }
        return isEvicted ? Identity.COPY : Identity.FIRST;
    }

    /** A copy with a later request time is still fresh when the first verdict expires, so it needs its own. */
    private void rememberCopyOfReject()
    {
        if (hasOwnKey && RejectCode.BUSY != first.code && !verdicts.moneyRejects.find(ownKey, ownDigest, scratch))
        {
            command.verdict.code = first.code;
            command.verdict.value = first.value;
            stamp();
            add(verdicts.moneyRejects, ownKey, ownDigest, ownRequestTimeNs);
        }
    }

    private Identity copy()
    {
        replies.copy(first);
        return identity.isMoney() && !first.isRejected() ? Identity.APPLIED_MONEY : Identity.COPY;
    }

    /** Returns false for a command that its fields do not identify. */
    private boolean hashFields(final CommandDecoder decoder, final DirectBuffer buffer)
    {
        final Scope scope = identity.scope();
        final int body = decoder.body();
        final boolean hasTime = CommandIdentity.ABSENT != identity.requestTimeOffset();
        ownRequestTimeNs = hasTime ? buffer.getLong(body + identity.requestTimeOffset(), LITTLE_ENDIAN) : 0;
        if (Scope.ADMINISTRATION != scope && ownRequestTimeNs <= 0)
        {
            return false;
        }
        final int limit = body + decoder.kind().blockLength;
        long hash = stir(secret(), decoder.templateId());
        int at = body + Long.BYTES;
        for (; at <= limit - Long.BYTES; at += Long.BYTES)
        {
            hash = stir(hash, buffer.getLong(at, LITTLE_ENDIAN));
        }
        for (; at < limit; at++)
        {
            hash = stir(hash, buffer.getByte(at));
        }
        if (Scope.ADMINISTRATION == scope)
        {
            // Another command with this correlation id hides the verdict, so a client that reuses its ids is served.
            ownKey = stir(stir(secret(), command.session.id()), command.correlationId);
            ownDigest = hash;
        }
        else
        {
            ownKey = Scope.CHANGE == scope || Scope.COMPLETION == scope ? stir(hash, command.correlationId) : hash;
            ownDigest = decoder.accountId();
        }
        return true;
    }

    /** Traders do not know the chain id, so they cannot aim keys at one bucket. */
    private long secret()
    {
        return core.chainId();
    }

    private static long stir(final long hash, final long value)
    {
        final long mixed = Hashing64.mix(hash, value);
        return mixed ^ mixed >>> 32;
    }

    /** Whether the current money command may copy a rejected one whose verdict was evicted. */
    boolean mayBeForgottenMoneyCopy()
    {
        final VerdictLog log = verdicts.moneyRejects;
        return hasOwnKey && log.mayHaveEvicted(ownRequestTimeNs, core.nowNs()) ||
            isKeyed && log.mayHaveEvicted(idempotencyKey.requestTimeNs, core.nowNs());
    }

    void answerCopy(final CommandDecoder decoder, final DirectBuffer buffer)
    {
        events.endCommand();
        if (isEvicted)
        {
            // This template id tells the client that the reject is no verdict on the request.
            command.templateId = IdempotentCommandDecoder.TEMPLATE_ID;
            replies.refuse(RejectCode.STALE_REQUEST, decoder.accountId(), core.nowNs());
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
                // Released clients take any other result for an order as a reject, and this one as unknown.
                first.code = RejectCode.STALE_REQUEST;
            }
        }
        requestId.clear();
        if (CommandIdentity.ABSENT != identity.requestIdOffset())
        {
            AsciiFields.get(buffer, decoder.body() + identity.requestIdOffset(), requestId);
        }
        replies.firstResult(first, identity.isMoney(), decoder.accountId(), requestId);
    }

    void onRejectRequest()
    {
        command.verdict.code = idempotencyKey.rejectCode;
        events.endCommand();
        replies.refuse(idempotencyKey.rejectCode, Quantities.NULL_VALUE, core.nowNs());
    }

    /** Stores the verdict on the current command, which was a first copy. */
    void remember()
    {
        final Verdict verdict = command.verdict;
        stamp();
        final boolean isMoneyReject = identity.isMoney() && verdict.isRejected();
        if (isKeyed)
        {
            add(isMoneyReject ? verdicts.moneyRejects : verdicts.requests,
                requestKey, idempotencyKey.low, idempotencyKey.requestTimeNs);
        }
        // BUSY means "try again", so it binds the copies of one request, and not a retry with the same request time.
        final boolean isRetryable = isKeyed && RejectCode.BUSY == verdict.code;
        if (hasOwnKey && !isRetryable && (isMoneyReject || !identity.isMoney()))
        {
            verdict.isNewOrder = Scope.ORDER == identity.scope();
            add(isMoneyReject ? verdicts.moneyRejects : verdicts.commands, ownKey, ownDigest, ownRequestTimeNs);
        }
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
            removeOldest(log, core.nowNs());
        }
        command.verdict.key = key;
        command.verdict.digest = digest;
        command.verdict.requestTimeNs = requestTimeNs;
        log.add(command.verdict);
    }

    void expire(final long nowNs)
    {
        expire(verdicts.commands, nowNs);
        expire(verdicts.requests, nowNs);
        expire(verdicts.moneyRejects, nowNs);
    }

    private void expire(final VerdictLog log, final long nowNs)
    {
        while (log.hasExpired(nowNs))
        {
            removeOldest(log, nowNs);
        }
    }

    private void removeOldest(final VerdictLog log, final long nowNs)
    {
        log.removeOldest(nowNs, scratch);
        // A request time in the future would make the account's next orders stale.
        if (scratch.isNewOrder && scratch.isRejected() && scratch.requestTimeNs <= nowNs)
        {
            core.forgetRejectedOrder(scratch.accountId, scratch.requestTimeNs);
        }
    }
}
