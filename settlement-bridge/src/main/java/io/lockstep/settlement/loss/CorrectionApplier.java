package io.lockstep.settlement.loss;

import io.lockstep.client.AccountRequest;
import io.lockstep.client.ExchangeCommands;
import io.lockstep.sbe.LimitKind;
import io.lockstep.sbe.common.ClosureReason;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.proof.RestoreToken;
import io.lockstep.settlement.source.SettlementEvent;
import io.lockstep.tools.Reply;

import java.io.IOException;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;

/**
 * Applies the open corrections of a record to the closed exchange. It may be interrupted and run again: the exchange's
 * own events show which corrections were applied, even after it has forgotten their transfer ids. Single-threaded.
 */
final class CorrectionApplier
{
    /**
     * The core treats a command whose reason has this prefix as a correction, and accepts it although the exchange is
     * closed.
     */
    static final String REASON_PREFIX = "restore:";

    private static final int SYNC_INTERVAL = 5_000;
    private static final int MAX_REPAIR_ROUNDS = 10;
    private static final long MAX_COUNTDOWN_NS = TimeUnit.DAYS.toNanos(1);
    private static final String STATUS_KEPT = "the status that was set since the restore stays";

    private final RestoredHistory restored;
    private final CommandSender sender;
    private final String requestedBy;
    private final Map<Long, SettlementEvent> keyEvents = new HashMap<>();
    private RestrictionTracker restrictions;
    /** The lost change of the transfer capacity, until a correction has needed it. */
    private Correction capacityChange;
    private long lastSentSeq;
    private long clusterTimeNs;

    CorrectionApplier(final RestoredHistory restored, final CommandSender sender, final String requestedBy)
    {
        this.restored = restored;
        this.sender = sender;
        this.requestedBy = requestedBy;
    }

    /** Returns how many corrections had each outcome. */
    Map<CorrectionLog.Outcome, Integer> apply(final LossRecord record) throws IOException
    {
        if (!record.belongsTo(restored))
        {
            throw new LossException(undone(record));
        }
        record.requireIntact();
        final CorrectionLog log = new CorrectionLog(record);
        final Set<String> keptIds = log.keptIds();
        requireRestoreClosure();
        loadKeyEvents(record);
        restrictions = restored.restrictionsSince(record);
        final List<String> ids = log.openIds();
        capacityChange = ids.stream().filter(keptIds::contains).map(log::correction)
            .filter((it) -> CorrectionAction.SET_LIMIT == it.action())
            .filter((it) -> LimitKind.TRANSFER_CAPACITY.name().equals(it.subject())).findFirst().orElse(null);
        final Map<CorrectionLog.Outcome, Integer> counts = new EnumMap<>(CorrectionLog.Outcome.class);
        try
        {
            for (int i = 0; i < ids.size(); i++)
            {
                if (i > 0 && 0 == i % SYNC_INTERVAL)
                {
                    log.sync();
                    System.err.println("correction " + i + " of " + ids.size());
                }
                counts.merge(apply(record, log, ids.get(i), keptIds.contains(ids.get(i))), 1, Integer::sum);
            }
        }
        catch (final IOException | RuntimeException ex)
        {
            log.sync();
            throw ex;
        }
        // Do this before the last sync, which closes the record. After a failure here, the next run repeats the step.
        keepRestrictions(record);
        log.sync();
        return counts;
    }

    static String reason(final LossRecord record, final String id)
    {
        return REASON_PREFIX + " correction " + id + " of record " + record.folder().getFileName();
    }

    /** Returns false if the token is of another restore, or the exchange has been open since. */
    boolean claim(final RestoreToken token)
    {
        return call("corrections", (to) -> to.claimRestore(token)).applied();
    }

    void unlockKeys()
    {
        final Reply reply = call("no correction is open", ExchangeCommands::unlockKeys);
        if (!reply.applied())
        {
            throw new LossException("the API keys stay locked: " + reply.code());
        }
    }

    private Reply call(final String reason, final ToLongFunction<ExchangeCommands> command)
    {
        final Reply reply = sender.send((commands) -> commands.attributed(requestedBy, reason, command));
        lastSentSeq = Math.max(lastSentSeq, reply.eventSeq());
        return reply;
    }

    static String undone(final LossRecord record)
    {
        return record.name() + " was made for a restore that has been undone. Run loss record for this one. Then " +
            "settle by hand what stays open of the older record, and waive it";
    }

    /** The core takes corrections only while it is closed for a restore. */
    private void requireRestoreClosure()
    {
        if (ClosureReason.OPERATOR == restored.closure())
        {
            final RejectCode code =
                call("corrections", (to) -> to.closeExchange(ClosureReason.RESTORE, 0)).rejectCode();
            if (RejectCode.NONE != code)
            {
                throw new LossException("the exchange cannot be closed for corrections: " + code +
                    (RejectCode.UNAUTHORISED == code ? ". Once a restored exchange has opened, an approval rule " +
                    "binds corrections too: make them by hand with a second person, and waive them" : ""));
            }
        }
        else if (ClosureReason.RESTORE != restored.closure())
        {
            throw new LossException(ClosureReason.NONE == restored.closure() ?
                "corrections need a closed exchange; close it first: lockstep close" :
                "this cluster is " + restored.closure() + "; apply the corrections where the exchange runs now");
        }
    }

    private void loadKeyEvents(final LossRecord record)
    {
        record.read(LossRecord.KEYS, 1, (event) ->
        {
            keyEvents.put(event.eventSeq(), event);
            return true;
        });
    }

    private CorrectionLog.Outcome apply(
        final LossRecord record, final CorrectionLog log, final String id, final boolean isKept) throws IOException
    {
        final Correction correction = log.correction(id);
        final String reason = reason(record, id);
        final CorrectionLog.Outcome outcome;
        String detail = "";
        if (restored.hasApplied(reason, record.restoredSeq()))
        {
            outcome = CorrectionLog.Outcome.APPLIED;
        }
        else if (!isKept)
        {
            outcome = CorrectionLog.Outcome.PRUNED;
        }
        else if (CorrectionAction.RECONCILE == correction.action())
        {
            outcome = CorrectionLog.Outcome.FAILED;
            detail = "changes are missing from the record: find out what it lists as unknown and waive this correction";
        }
        else if (CorrectionAction.CREATE_MARKET_BY_HAND == correction.action())
        {
            outcome = CorrectionLog.Outcome.FAILED;
            detail = "the source lacks some of its fields: make the change by hand and waive this correction";
        }
        else if (CorrectionAction.HALT_TRADING == correction.action() && followsOpenStatus(log, id))
        {
            outcome = CorrectionLog.Outcome.FAILED;
            detail = "it waits for the SET_MARKET_STATUS corrections before it";
        }
        else if (CorrectionAction.SET_MARKET_STATUS == correction.action() && restrictions.isLiftedBy(correction))
        {
            outcome = CorrectionLog.Outcome.WAIVED;
            detail = STATUS_KEPT;
        }
        else
        {
            final boolean keepsStatus = restrictions.isLiftedBy(correction);
            final Reply result =
                keepsStatus ? call(reason, (to) -> setFeeGroup(to, correction)) : callWithRoom(reason, correction);
            outcome = outcome(correction, result);
            detail = RejectCode.NONE != result.rejectCode() ? result.rejectCode().name() :
                keepsStatus ? STATUS_KEPT : "";
        }
        if (restrictions.needsHaltAfter(correction))
        {
            repeat(ExchangeCommands::haltTrading);
        }
        log.add(id, outcome, requestedBy, detail);
        return outcome;
    }

    /**
     * Sends a command. If it is rejected as BUSY, applies the lost change of the transfer capacity and retries. Limits
     * are otherwise applied last, because a lower one would reject corrections.
     */
    private Reply callWithRoom(final String reason, final Correction correction) throws IOException
    {
        final Reply reply = call(reason, command(correction));
        if (RejectCode.BUSY != reply.rejectCode() || correction.transferId().isEmpty() || null == capacityChange)
        {
            return reply;
        }
        call(REASON_PREFIX + " room for the corrections", command(capacityChange));
        capacityChange = null;
        return call(reason, command(correction));
    }

    private ToLongFunction<ExchangeCommands> command(final Correction it) throws IOException
    {
        if (CorrectionAction.SET_DEAD_MANS_SWITCH != it.action())
        {
            return (to) -> it.action().send(to, it, keyEvents.get(it.eventSeq()));
        }
        // An overdue switch fires at once. The upper bound matters if the cluster's time is behind that of the lost
        // history.
        final long deadlineNs = it.number("deadlineNs");
        final long countdownNs =
            0 == deadlineNs ? 0 : Math.max(1, Math.min(deadlineNs - clusterTimeNs(), MAX_COUNTDOWN_NS));
        return (to) -> to.cancelAllAfter(it.accountId(), it.integer("instrumentId"), countdownNs);
    }

    /**
     * Returns the cluster time, which is read only once. A closed exchange emits no events, so it is closed again to
     * get an event that carries the time.
     */
    private long clusterTimeNs() throws IOException
    {
        if (0 == clusterTimeNs)
        {
            call("corrections", (to) -> to.closeExchange(ClosureReason.RESTORE, 0));
        }
        for (int round = 0; 0 == clusterTimeNs; round++)
        {
            if (MAX_REPAIR_ROUNDS == round)
            {
                throw new LossException("the nodes' events do not reach event " + lastSentSeq + "; run apply again");
            }
            try (RestoredHistory present = restored.reread())
            {
                clusterTimeNs = present.lastSeq() < lastSentSeq ? 0 : present.timeNs(present.lastSeq());
            }
        }
        return clusterTimeNs;
    }

    private static long setFeeGroup(final ExchangeCommands to, final Correction it)
    {
        return to.updateAccount(new AccountRequest().accountId(it.accountId()).feeGroupId(it.integer("feeGroupId")));
    }

    /**
     * Reapplies the freezes and halts that operators made after the history was read, and that a correction has lifted.
     * An operator may race with this repair too, so it repeats until the events show nothing to repair.
     */
    private void keepRestrictions(final LossRecord record) throws IOException
    {
        for (int round = 0; round < MAX_REPAIR_ROUNDS; round++)
        {
            try (RestoredHistory present = restored.reread())
            {
                if (present.lastSeq() >= lastSentSeq)
                {
                    final var repairs = present.restrictionsSince(record).repairs(restrictions);
                    if (repairs.isEmpty())
                    {
                        return;
                    }
                    repairs.forEach(this::repeat);
                }
            }
        }
        throw new LossException("freezes or halts keep changing while the corrections are applied; run apply again");
    }

    private void repeat(final ToLongFunction<ExchangeCommands> restriction)
    {
        final RejectCode code = call(REASON_PREFIX + " " + STATUS_KEPT, restriction).rejectCode();
        if (RejectCode.NONE != code)
        {
            throw new LossException("a halt or freeze that was made since the restore cannot be repeated: " + code);
        }
    }

    /**
     * Whether a market status correction before this one is still open. Applied after the halt, it would let that
     * market trade.
     */
    private static boolean followsOpenStatus(final CorrectionLog log, final String id)
    {
        return log.openIds().stream().takeWhile((other) -> !other.equals(id))
            .anyMatch((other) -> CorrectionAction.SET_MARKET_STATUS == log.correction(other).action());
    }

    private static CorrectionLog.Outcome outcome(final Correction correction, final Reply result)
    {
        return switch (result.rejectCode())
        {
            case NONE -> result.duplicate() ? CorrectionLog.Outcome.DUPLICATE : CorrectionLog.Outcome.APPLIED;
            // The order has expired, or was cancelled with its list or by its owner.
            case UNKNOWN_ORDER, ORDER_ALREADY_CLOSED -> CorrectionLog.Outcome.DUPLICATE;
            // The approval has expired, or was declined meanwhile.
            case UNKNOWN_APPROVAL -> CorrectionLog.Outcome.DUPLICATE;
            case UNAUTHORISED -> throw new LossException("the cluster answers UNAUTHORISED to " + correction.action() +
                ": the key must have the roles ADMIN and CASHIER, and not GATEWAY. Under an approval rule, " +
                "loss.dir must also have the prepared backup's " + RestoreToken.FILE + ". Run apply again");
            case UNKNOWN_MESSAGE -> unsupported(correction);
            default -> CorrectionAction.REPEAT_REJECT == correction.action() ?
                CorrectionLog.Outcome.APPLIED : CorrectionLog.Outcome.FAILED;
        };
    }

    /**
     * The outcome of a correction that the feature level does not support. A reference price is waived, because every
     * lost trade plans one, and that must not keep the exchange closed.
     */
    private static CorrectionLog.Outcome unsupported(final Correction correction)
    {
        if (CorrectionAction.SET_REFERENCE_PRICE != correction.action())
        {
            return CorrectionLog.Outcome.FAILED;
        }
        System.err.println(correction.subject() + " keeps the last price of the backup, because setting it needs " +
            "feature level 8; if the price has left the band, set priceBandBps to 0 until the first trade");
        return CorrectionLog.Outcome.WAIVED;
    }
}
