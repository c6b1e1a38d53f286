package io.lockstep.service.ingress;

import io.lockstep.core.CommandPrefetcher;
import io.lockstep.core.ExchangeStateMachine;
import io.lockstep.core.types.RejectCode;
import io.lockstep.feature.Feature;
import io.lockstep.sbe.batch.BatchFormat;
import io.lockstep.sbe.batch.BatchReader;
import io.lockstep.sbe.client.CommandBatchDecoder;
import io.lockstep.sbe.client.SettlementAckDecoder;
import io.lockstep.sbe.proof.ProofEnvelope;
import io.lockstep.service.egress.ExecutionReportPublisher;
import io.lockstep.service.egress.ResultPublisher;
import io.lockstep.service.events.EventPublisher;
import io.lockstep.service.session.CommandContext;
import io.lockstep.service.session.ConnectedSession;
import io.lockstep.service.session.Principal;
import io.lockstep.service.status.ProofFailure;
import io.lockstep.service.status.SuspectSessions;
import io.lockstep.service.verdict.CommandBars;
import io.lockstep.service.verdict.ProofCounters;
import io.lockstep.service.verdict.VerdictStore;
import org.agrona.DirectBuffer;

/**
 * Admits client messages and passes them to their handlers. A malformed or unauthorised message is rejected here,
 * without a state change or an event. Allocates nothing for order and money commands.
 */
public final class IngressAdapter
{
    private final CommandDecoder decoder = new CommandDecoder();
    private final OrderCommandDecoder messages = new OrderCommandDecoder();
    private final BatchReader batch = new BatchReader();
    private final BatchPrefetcher prefetcher;
    private final CommandHandlers handlers;
    private final AttributionHandler attribution;
    private final Deduplicator deduplicator;
    private final ProofVerifier proofs;
    private final CommandContext command;
    private final ExchangeStateMachine core;
    private final EventPublisher events;
    private final ExecutionReportPublisher reports;
    private final ResultPublisher replies;
    private final CommandBars bars;
    private final MessageLimiter limiter;
    private final ProofCounters proofCounters;
    private SuspectSessions suspects = new SuspectSessions();
    private boolean isAttributed;
    private int failedIndex;

    public IngressAdapter(
        final CommandContext command,
        final ExchangeStateMachine core,
        final EventPublisher events,
        final ExecutionReportPublisher reports,
        final ResultPublisher replies,
        final VerdictStore verdicts)
    {
        this.command = command;
        this.core = core;
        this.events = events;
        this.reports = reports;
        this.replies = replies;
        replies.fence(reports.newPayoutFence(core));
        final QuoteIngress quotes = new QuoteIngress(core, replies, messages.options());
        this.deduplicator = new Deduplicator(command, core, events, replies, verdicts, messages.options(), quotes);
        this.prefetcher = new BatchPrefetcher(core, verdicts);
        this.proofCounters = verdicts.proofCounters;
        this.proofs = new ProofVerifier(verdicts.proofCounters);
        this.attribution = new AttributionHandler(command, events);
        this.bars = verdicts.bars;
        this.limiter = new MessageLimiter(command, core, replies, deduplicator, verdicts.budgets);
        this.handlers = new CommandHandlers(command, decoder, core, events, replies, attribution, deduplicator,
            new BarHandler(command, core, replies, bars), limiter,
            new OrderIngress(decoder, messages, core, replies), quotes, reports);
    }

    /** Sets who learns of the messages that fail their proof. */
    public void suspects(final SuspectSessions sessions)
    {
        suspects = sessions;
    }

    MessageLimiter limiter()
    {
        return limiter;
    }

    /**
     * Drops a message that fails its session's proof of sender. It gets no reply, because the reply would go to the
     * real client, and could answer one of its commands.
     */
    public void onMessage(
        final ConnectedSession session,
        final long logPosition,
        final long timestampNs,
        final DirectBuffer buffer,
        final int offset,
        final int length)
    {
        final ProofFailure failure = session.hasProof() ? proofs.verify(session, buffer, offset, length) : null;
        if (null != failure)
        {
            onProofFailure(session, failure, length);
            return;
        }
        limiter.beginEntry(session, timestampNs);
        final int proofLength = session.hasProof() ? ProofEnvelope.LENGTH : 0;
        final int message = offset + proofLength;
        final int messageLength = length - proofLength;
        if (BatchFormat.hasTemplate(CommandBatchDecoder.TEMPLATE_ID, buffer, message, messageLength) &&
            Feature.BATCHES.isOn(core.featureLevel()))
        {
            onBatch(session, logPosition, timestampNs, buffer, message, messageLength);
        }
        else
        {
            onCommand(session, logPosition, timestampNs, buffer, message, messageLength, CommandHasher.NO_HASH);
        }
        limiter.endEntry(messageLength);
        replies.flush();
    }

    private void onProofFailure(final ConnectedSession session, final ProofFailure failure, final int length)
    {
        events.countProofFailure(failure);
        final Principal sender = session.principal();
        suspects.onFailure(
            session.id(), sender.keyName(), sender.sessionKey(), proofCounters.get(session.id()), length);
    }

    /** The commands share the entry's log position and time. A malformed batch is rejected whole. */
    private void onBatch(
        final ConnectedSession session,
        final long logPosition,
        final long timestampNs,
        final DirectBuffer buffer,
        final int offset,
        final int length)
    {
        if (!batch.wrap(buffer, offset, length))
        {
            beginMessage(session, logPosition, buffer, offset, length);
            session.packing(null);
            reject(RejectCode.MALFORMED_MESSAGE);
            return;
        }
        session.packing(batch.packing());
        if (0 == batch.count())
        {
            replies.emptyBatch(session);
            limiter.chargeMessage();
        }
        int i = 0;
        try
        {
            for (; i < batch.count(); i++)
            {
                if (0 == i % CommandPrefetcher.MAX_COMMANDS)
                {
                    prefetcher.prefetch(batch, i);
                }
                onCommand(session, logPosition, timestampNs, batch.buffer(), batch.offset(i), batch.length(i),
                    prefetcher.blockHash(i));
            }
        }
        catch (final Throwable ex)
        {
            failedIndex = i;
            throw ex;
        }
    }

    /** After {@link #onMessage} has thrown: how many commands of its batch had been applied. */
    public int failedIndex()
    {
        return failedIndex;
    }

    private RejectCode beginMessage(
        final ConnectedSession session,
        final long logPosition,
        final DirectBuffer buffer,
        final int offset,
        final int length)
    {
        final RejectCode decoded = decoder.wrap(buffer, offset, length);
        command.session = session;
        command.templateId = decoder.templateId();
        command.correlationId = decoder.correlationId();
        command.logPosition = logPosition;
        return decoded;
    }

    private void onCommand(
        final ConnectedSession session,
        final long logPosition,
        final long timestampNs,
        final DirectBuffer buffer,
        final int offset,
        final int length,
        final long blockHash)
    {
        final RejectCode code = admit(beginMessage(session, logPosition, buffer, offset, length), buffer);
        if (RejectCode.NONE != code)
        {
            reject(code);
            return;
        }
        final boolean isWithinLimit = limiter.charge(decoder);
        command.isForwarded = deduplicator.idempotencyKey().isPresent;
        command.replyOptions = deduplicator.idempotencyKey().replyOptions;
        advanceTime(timestampNs);
        reports.beginAnswer();
        switch (deduplicator.identify(decoder, buffer, blockHash))
        {
            case FIRST ->
            {
                if (isWithinLimit && !isStoppedByDiskGuard() || !limiter.rejects(decoder))
                {
                    apply();
                }
            }
            case APPLIED_MONEY -> repeatMoney();
            default -> answerCopy(buffer);
        }
        endCommand();
    }

    /**
     * Whether to reject an order before the core because the disks are full. The core would reject it too, but with an
     * event, and events stay on disk whereas the log is purged.
     */
    private boolean isStoppedByDiskGuard()
    {
        if (!core.capacities().isDiskGuardRejecting())
        {
            return false;
        }
        return switch (decoder.kind().deduplication.scope())
        {
            // A replacement goes to the core, because it may turn out to be only a cancel of the order's rest.
            case ORDER, MOVE -> CommandKind.REPLACE_ORDER != decoder.kind();
            case QUOTES -> decoder.levelCount() > 0;
            default -> false;
        };
    }

    private void answerCopy(final DirectBuffer buffer)
    {
        // Set the requester even for a duplicate, because the payout fence asks the core who has sent the command.
        attribution.describe(core.requester());
        deduplicator.answerCopy(decoder, buffer);
    }

    /** Unwraps any envelopes, then checks the feature level and the sender's rights for the inner command. */
    private RejectCode admit(final RejectCode decoded, final DirectBuffer buffer)
    {
        final Principal principal = command.session.principal();
        final IdempotencyKey key = deduplicator.idempotencyKey().clear();
        RejectCode code = checkLevel(decoded);
        if (RejectCode.NONE == code && CommandKind.IDEMPOTENT_COMMAND == decoder.kind())
        {
            if (!decoder.kind().isAllowed(principal, decoder.accountId()))
            {
                return RejectCode.UNAUTHORISED;
            }
            code = checkLevel(key.wrapEnvelope(decoder, buffer));
            command.templateId = decoder.templateId();
        }
        attribution.clear();
        isAttributed = RejectCode.NONE == code && CommandKind.ATTRIBUTED_COMMAND == decoder.kind();
        if (isAttributed)
        {
            code = checkClaim(checkLevel(attribution.wrap(decoder, buffer)));
        }
        messages.options().clear();
        if (RejectCode.NONE == code && decoder.kind().hasOrderFields())
        {
            code = messages.options().wrap(decoder, buffer, core.featureLevel());
            core.sessionId(command.session.id());
            command.templateId = decoder.templateId();
        }
        if (RejectCode.NONE != code)
        {
            return code;
        }
        if (decoder.kind().isEnvelope() ||
            !(decoder.kind().isAllowed(principal, decoder.accountId()) || mayActForTrader()))
        {
            return RejectCode.UNAUTHORISED;
        }
        if (CommandKind.REJECT_REQUEST == decoder.kind())
        {
            return isAttributed || key.isPresent ? RejectCode.MALFORMED_MESSAGE :
                key.wrapReject(decoder, buffer, core.featureLevel());
        }
        return RejectCode.NONE;
    }

    private RejectCode checkClaim(final RejectCode code)
    {
        if (RejectCode.NONE != code || !core.recovery().phase().checksClaims())
        {
            return code;
        }
        attribution.describe(core.requester());
        return core.recovery().isFalseClaim(core.requester()) ? RejectCode.UNAUTHORISED : code;
    }

    private boolean mayActForTrader()
    {
        final CommandKind kind = decoder.kind();
        final boolean isSetting = (CommandKind.SET_MAKER_PROTECTION == kind || CommandKind.CANCEL_ALL_AFTER == kind) &&
            Feature.RECORDED_SETTINGS.isOn(core.featureLevel());
        if (CommandKind.CANCEL_ORDER != kind && !isSetting || !core.recovery().phase().isClosedForRestore())
        {
            return false;
        }
        attribution.describe(core.requester());
        return core.recovery().mayActForTraders(core.requester());
    }

    /** Rejects a command above the cluster's feature level as unknown, exactly as a node of an older release does. */
    private RejectCode checkLevel(final RejectCode decoded)
    {
        return RejectCode.NONE == decoded && decoder.kind().featureLevel > core.featureLevel() ?
            RejectCode.UNKNOWN_MESSAGE : decoded;
    }

    /**
     * Applies a command that is not a duplicate. Its attribution event, if any, comes first. That event can never
     * precede the genesis event, because attribution needs a feature level above 0, and the level is 0 until genesis.
     */
    private void apply()
    {
        if (0 != bars.size() && handlers.bars.rejects(decoder))
        {
            // Store the reject, so that a duplicate gets the same verdict after the bar is lifted.
            if (command.verdict.isRejected())
            {
                deduplicator.remember();
            }
            return;
        }
        if (isAttributed)
        {
            attribution.record(decoder.accountId(), handlers.settings.mayRecord(decoder));
        }
        messages.isIdFreedByClose(deduplicator.idempotencyKey().isIdFreedByClose);
        handlers.dispatch();
        reports.describeOrders(command.verdict);
        deduplicator.remember();
    }

    private void repeatMoney()
    {
        if (0 == bars.size() || !handlers.bars.rejects(decoder))
        {
            handlers.dispatch();
        }
    }

    /** Advances the core's time. The resulting events precede the command's own and are not replies to it. */
    private void advanceTime(final long timestampNs)
    {
        final long nowNs = core.timeAt(timestampNs);
        events.beginCommand(nowNs);
        reports.beginCommand(nowNs);
        core.advanceTime(timestampNs);
        deduplicator.expire(nowNs);
    }

    private void endCommand()
    {
        replies.endCommand();
        reports.endCommand();
    }

    /** Sends a reject, except for a settlement acknowledgement, which never gets a reply. */
    private void reject(final RejectCode code)
    {
        limiter.chargeMessage();
        if (SettlementAckDecoder.TEMPLATE_ID != decoder.templateId())
        {
            replies.reject(code, decoder.accountId(), core.nowNs());
        }
    }

    /** Advances the core's time on a timer tick. */
    public void onTimer(final long logPosition, final long timestampNs)
    {
        beginWithoutMessage(logPosition);
        advanceTime(timestampNs);
        endCommand();
        core.settlementLag().onTick(core.nowNs(), events.eventSeq(), events.ackedEventSeq());
        limiter.budgets().drain(timestampNs);
        replies.fence().onTick();
        replies.flush();
    }

    /**
     * Cancels the orders that end with a session. If there are none, the core's time is not advanced, so that the logs
     * of earlier releases replay unchanged.
     *
     * @param trader the principal whose open orders must all be cancelled; otherwise null.
     */
    public void onDisconnect(
        final long sessionId, final Principal trader, final long logPosition, final long timestampNs)
    {
        if (core.closeSession(sessionId) || null != trader)
        {
            beginWithoutMessage(logPosition);
            advanceTime(timestampNs);
            core.cancelSessionOrders();
            if (null != trader)
            {
                trader.forEachAccount(core::cancelOnDisconnect);
            }
            endCommand();
            replies.flush();
        }
    }

    /** Applies a change that the service has decided on, at the core's present time. */
    public void applyWithoutMessage(final long logPosition, final Runnable change)
    {
        beginWithoutMessage(logPosition);
        events.beginCommand(core.nowNs());
        reports.beginCommand(core.nowNs());
        change.run();
        endCommand();
    }

    private void beginWithoutMessage(final long logPosition)
    {
        command.session = null;
        command.templateId = 0;
        command.correlationId = 0;
        command.logPosition = logPosition;
    }
}
