package io.lockstep.service.ingress;

import io.lockstep.core.ExchangeStateMachine;
import io.lockstep.core.types.AccountStatus;
import io.lockstep.core.types.Name;
import io.lockstep.core.types.Quantities;
import io.lockstep.core.types.RejectCode;
import io.lockstep.core.types.RequestId;
import io.lockstep.core.ubs.Account;
import io.lockstep.sbe.MessageLimit;
import io.lockstep.sbe.client.SetMessageLimitDecoder;
import io.lockstep.service.codec.AsciiFields;
import io.lockstep.service.egress.ResultPublisher;
import io.lockstep.service.ingress.DeduplicationRule.Scope;
import io.lockstep.service.session.CommandContext;
import io.lockstep.service.session.ConnectedSession;
import io.lockstep.service.session.Role;
import io.lockstep.service.verdict.MessageBudget;
import io.lockstep.service.verdict.MessageBudgets;

import java.util.function.LongPredicate;

/**
 * Charges each command of an SBE key to its budget, and rejects those beyond the limit. It runs in the replicated
 * service, because only the stored verdicts tell a new command from the copy of an applied one. It allocates only for a
 * key's first message and for SetMessageLimit.
 */
final class MessageLimiter
{
    /**
     * An oversized entry is charged one message per this many bytes. A trader's valid command is shorter than twice
     * this, or has quote levels that are charged more.
     */
    private static final int BYTES_PER_MESSAGE = 512;

    private final RequestId requestId = new RequestId();
    private final Name keyName = new Name();
    private final CommandContext command;
    private final ExchangeStateMachine core;
    private final ResultPublisher replies;
    private final Deduplicator deduplicator;
    private final MessageBudgets budgets;
    private final LongPredicate isActive;
    /** Of the current log entry's sender; null if that is not metered. */
    private MessageBudget budget;
    private int limit;
    private long revision;
    private int chargedCount;

    MessageLimiter(
        final CommandContext command,
        final ExchangeStateMachine core,
        final ResultPublisher replies,
        final Deduplicator deduplicator,
        final MessageBudgets budgets)
    {
        this.command = command;
        this.core = core;
        this.replies = replies;
        this.deduplicator = deduplicator;
        this.budgets = budgets;
        this.isActive = this::isActive;
    }

    MessageBudgets budgets()
    {
        return budgets;
    }

    /** Changes with each command that can change the limit in force of any key. */
    long revision()
    {
        return revision;
    }

    /**
     * Returns the limit in force. It drops to the minimum while all the key's accounts are suspended, even for an
     * exempt key. It does not drop if neither this key nor the exchange has a limit, because earlier releases served
     * such a key without one.
     */
    int limitOf(final ConnectedSession session, final MessageBudget itsBudget)
    {
        final int set = MessageLimit.OF_ALL_KEYS == itsBudget.ownLimit() ? budgets.limitOfAll() : itsBudget.ownLimit();
        return (MessageLimit.UNLIMITED != set || MessageLimit.UNLIMITED != budgets.limitOfAll()) &&
            session.suspensions().areAllSuspended(session.principal(), revision, isActive) ? MessageLimit.MIN : set;
    }

    private boolean isActive(final long accountId)
    {
        final Account account = core.balances().account(accountId);
        return null == account || AccountStatus.SUSPENDED != account.status();
    }

    /** Call it once the sender is proven, so that a forger cannot spend a key's budget. */
    void beginEntry(final ConnectedSession sender, final long timestampNs)
    {
        budget = sender.principal().isMetered() ? budgets.of(sender.principal().keyName()) : null;
        if (null != budget)
        {
            chargedCount = 0;
            budget.drain(timestampNs);
            limit = limitOf(sender, budget);
        }
    }

    /** Charges an entry that is longer than its commands explain. One message can have megabytes. */
    void endEntry(final int length)
    {
        if (null != budget && length / BYTES_PER_MESSAGE > chargedCount)
        {
            final int surplusCount = length / BYTES_PER_MESSAGE - chargedCount;
            budget.charge(surplusCount, surplusCount, limit, false);
        }
    }

    /** Whether the sender of the last log entry is locked out. */
    boolean isSenderLockedOut()
    {
        return null != budget && budget.isLockedOut();
    }

    /** Charges a message that has no valid command. */
    void chargeMessage()
    {
        if (null != budget)
        {
            chargedCount++;
            budget.charge(1, 1, limit, false);
        }
    }

    /** Charges a valid command. Returns whether it is within the limit. */
    boolean charge(final CommandDecoder decoder)
    {
        if (CommandKind.UPDATE_ACCOUNT == decoder.kind())
        {
            revision++;
        }
        if (null == budget)
        {
            return true;
        }
        final int levelCount = decoder.levelCount();
        final int messageCount = MessageLimit.messageCount(levelCount);
        chargedCount += messageCount;
        return budget.charge(1, messageCount, limit, MessageLimit.isCancel(decoder.templateId(), levelCount));
    }

    /**
     * Rejects a command that is beyond the limit and has no verdict, and stores the reject for its copies. It returns
     * false instead if the command may repeat an applied one, which only the core can tell. A ReportQuery passes too,
     * because released clients stop recovering reports after a reject. Both have been charged.
     */
    boolean rejects(final CommandDecoder decoder)
    {
        final DeduplicationRule rule = decoder.kind().deduplication;
        requestId.clear();
        if (DeduplicationRule.ABSENT != rule.requestIdOffset())
        {
            decoder.idAt(rule.requestIdOffset(), requestId);
        }
        if (CommandKind.REPORT_QUERY == decoder.kind() || deduplicator.mayBeUnknownCopy() ||
            Scope.ORDER == rule.scope() && core.knownIds().hasOrder(decoder.accountId(), requestId))
        {
            return false;
        }
        answer(RejectCode.BUSY, false, decoder.accountId());
        deduplicator.remember();
        return true;
    }

    void set(final SetMessageLimitDecoder message, final SettingIngress settings)
    {
        AsciiFields.get(message.buffer(), message.offset() + SetMessageLimitDecoder.keyNameEncodingOffset(), keyName);
        final int messagesPerSecond = message.messagesPerSecond();
        final String name = message.keyName();
        RejectCode code = RejectCode.NONE;
        boolean isDuplicate = false;
        if (core.recovery().phase().isClosedForRestore() && command.session.principal().has(Role.GATEWAY))
        {
            code = RejectCode.EXCHANGE_CLOSED;
        }
        else if (!keyName.isWellFormed() || !MessageLimit.isValid(messagesPerSecond, !keyName.isEmpty()))
        {
            code = RejectCode.INVALID_REFERENCE_DATA;
        }
        else if (messagesPerSecond == budgets.limit(name))
        {
            isDuplicate = true;
        }
        else if (budgets.setLimit(name, messagesPerSecond))
        {
            revision++;
            settings.onMessageLimitSet(name, messagesPerSecond);
        }
        else
        {
            code = RejectCode.BUSY;
        }
        requestId.clear();
        answer(code, isDuplicate, Quantities.NULL_VALUE);
    }

    private void answer(final RejectCode code, final boolean isDuplicate, final long accountId)
    {
        replies.result(code, isDuplicate, accountId, requestId, core.nowNs());
    }
}
