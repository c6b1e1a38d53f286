package io.lockstep.client;

import io.lockstep.sbe.client.AccountSeqReportDecoder;
import io.lockstep.sbe.client.CommandResultDecoder;
import io.lockstep.sbe.client.ExecutionReportDecoder;
import io.lockstep.sbe.client.ExecutionReportEncoder;
import io.lockstep.sbe.client.LogonReportDecoder;
import io.lockstep.sbe.client.PublicIdReportDecoder;
import io.lockstep.sbe.client.ReplayEndDecoder;
import io.lockstep.sbe.client.ReplayEntryDecoder;
import io.lockstep.sbe.client.ReplayStatus;
import io.lockstep.sbe.client.ReportQueryKind;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.ExecType;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.common.RejectCode;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.collections.LongHashSet;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Delivers each account's execution reports once, and in the order of their accountSeq. At a gap it holds all replies,
 * fetches exactly the missing reports, and then goes on. So a replayed report never overtakes a response.
 * <p>
 * A leader's replies to a session are reliable, so reports are lost only when the leader or the session changes. After
 * either, this class asks for each account's last accountSeq. The answer is queued like any reply, and reveals whether
 * the latest reports were lost. The logon supplies the initial accountSeqs, so this works even before an account's
 * first report.
 * <p>
 * Not thread-safe. It allocates for a new account, and while it holds replies.
 */
final class ReportSequencer extends ReplyRouter implements ReportFetcher.Receiver, GapRepairer.Observer
{
    static final long MAX_HELD_BYTES = 32 << 20;

    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);
    /** The longest wait for missed reports if the account is not followed and no gateway has answered yet. */
    private static final long UNREACHED_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);
    /**
     * Snapshots are retried rarely: each attempt holds back all replies, and a gateway may answer pings long before it
     * can take a snapshot.
     */
    private static final long SNAPSHOT_RETRY_NS = TimeUnit.MINUTES.toNanos(1);
    /**
     * A jump in session ids of this size indicates a restore. Ids normally rise by one, but a restore raises them to a
     * floor that grows by a million a second.
     */
    private static final long RESTORE_SESSION_GAP = 5_000_000;
    private static final int PROBES_PER_POLL = 64;
    private static final DirectBuffer SESSION_END = new UnsafeBuffer(new byte[0]);

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final ExecutionReportDecoder report = new ExecutionReportDecoder();
    private final AccountSeqReportDecoder position = new AccountSeqReportDecoder();
    private final LogonReportDecoder logon = new LogonReportDecoder();
    private final CommandResultDecoder reject = new CommandResultDecoder();
    private final ReplayEndDecoder end = new ReplayEndDecoder();
    private final Long2ObjectHashMap<AccountCursor> byId = new Long2ObjectHashMap<>();
    private final List<AccountCursor> accounts = new ArrayList<>();
    private final Set<Long> logonAccountIds = new LinkedHashSet<>();
    private final LongHashSet owedSnapshots = new LongHashSet();
    private final Deque<DirectBuffer> held = new ArrayDeque<>();
    private final ExchangeClient.Context context;
    private final ReportQuerySender sender;
    private final ReportFetcher fetcher;
    private final GapRepairer repairer;
    private final ReportServerProbe servers;
    private final PublicIdFetcher publicIds;
    private long sessionId;
    private long logonSessionId;
    private long lastLogonAccountId;
    private long heldBytes;
    private int unprobedCount;
    private int probeIndex;
    private long probeAtNs;
    private long owedSnapshotsAtNs;
    private int leaderCount;
    private int logonAccountCount;
    private boolean isTrader;
    private boolean isOff;
    private boolean hasReply;
    /** Whether a session has ended before it received any message, even its LogonReport. */
    private boolean hasLostLogon;
    private boolean isHoldAnnounced;
    /** Why the held replies are being passed on without further fetches; null while recovery works. */
    private ReplayStatus failure;

    ReportSequencer(final ExchangeClient.Context context, final ReportQuerySender sender)
    {
        super(context);
        this.context = context;
        this.sender = sender;
        fetcher = new ReportFetcher(sender, this);
        publicIds = new PublicIdFetcher(sender, dispatcher);
        repairer = new GapRepairer(sender, dispatcher, this);
        servers = new ReportServerProbe(sender, context.nanoClock().nanoTime());
        context.followedAccounts().forEach((accountId, accountSeq) ->
        {
            final AccountCursor account = cursorOf(accountId, accountSeq);
            account.isFollowed = true;
            account.isNewSession = true;
            account.sessionId = accountSeq > 0 ? context.historyIds().getOrDefault(accountId, 0L) : 0;
            account.needsSnapshot = ExchangeClient.FROM_SNAPSHOT == accountSeq;
        });
    }

    private AccountCursor cursorOf(final long accountId, final long accountSeq)
    {
        AccountCursor account = byId.get(accountId);
        if (null == account)
        {
            account = new AccountCursor(accountId, accountSeq);
            byId.put(accountId, account);
            accounts.add(account);
        }
        return account;
    }

    @Override
    void requestSnapshot(final long accountId)
    {
        cursorOf(accountId, ExchangeClient.FROM_SNAPSHOT).isFollowed = true;
        onGapsClosed(accountId);
    }

    @Override
    public void onGapsClosed(final long accountId)
    {
        final AccountCursor account = byId.get(accountId);
        account.needsSnapshot = true;
        probe(account);
    }

    @Override
    public void onServerSilent()
    {
        servers.onSilence();
    }

    @Override
    List<Long> accountIds()
    {
        return logonAccountIds.size() < logonAccountCount ? List.of() : List.copyOf(logonAccountIds);
    }

    @Override
    boolean requestPublicId(final long accountId, final long orderId)
    {
        return publicIds.request(accountId, orderId);
    }

    @Override
    long historyId()
    {
        return sessionId;
    }

    private static boolean isRestoreBetween(final long earlierSessionId, final long laterSessionId)
    {
        return 0 != earlierSessionId && Math.abs(laterSessionId - earlierSessionId) >= RESTORE_SESSION_GAP;
    }

    @Override
    void onConnected()
    {
        if (isRestoreBetween(sessionId, sender.sessionId()))
        {
            // After a restore, the new history does not have the reports that are missing from the lost history.
            fetcher.finish(ReplayStatus.UNAVAILABLE);
            repairer.forget();
        }
        sessionId = sender.sessionId();
        leaderCount++;
        repairer.fetcher.retryAfter(0);
        fetcher.retryAfter(0);
        for (int i = 0; i < accounts.size(); i++)
        {
            if (isTrader || accounts.get(i).isFollowed)
            {
                probe(accounts.get(i));
            }
        }
    }

    private void probe(final AccountCursor account)
    {
        unprobedCount += account.needsProbe ? 0 : 1;
        account.needsProbe = true;
        probeIndex = 0;
        probeAtNs = context.nanoClock().nanoTime();
    }

    private void onProbed(final AccountCursor account)
    {
        unprobedCount -= account.needsProbe ? 1 : 0;
        account.needsProbe = false;
    }

    @Override
    void onDisconnected()
    {
        hasLostLogon = !hasReply;
        held.add(SESSION_END);
        drain();
    }

    @Override
    int poll(final long nowNs)
    {
        int workCount = unprobedCount > 0 && nowNs - probeAtNs >= 0 ? sendProbes(nowNs) : 0;
        workCount += publicIds.poll(nowNs);
        if (fetcher.isActive())
        {
            workCount += fetcher.poll(nowNs);
        }
        else if (servers.isReached())
        {
            workCount += repairer.poll(nowNs, context.recoveryTimeoutNs());
            if (!owedSnapshots.isEmpty() && nowNs - owedSnapshotsAtNs >= 0)
            {
                owedSnapshots.forEachLong(this::onGapsClosed);
                owedSnapshots.clear();
            }
        }
        else if (!isOff && !accounts.isEmpty() && (servers.isServerKnown() || hasReply))
        {
            servers.poll(logonAccountIds.isEmpty() ? accounts.get(0).accountId : lastLogonAccountId, nowNs);
        }
        return workCount;
    }

    private int sendProbes(final long nowNs)
    {
        int count = 0;
        for (; probeIndex < accounts.size(); probeIndex++)
        {
            final AccountCursor account = accounts.get(probeIndex);
            if (account.needsProbe)
            {
                if (PROBES_PER_POLL == count ||
                    !sender.send(ReportQueryKind.SEQUENCE, ReportQuerySender.PROBE_ID, account.accountId, 0, 0))
                {
                    return count;
                }
                count++;
            }
        }
        probeIndex = 0;
        probeAtNs = nowNs + RETRY_NS;
        return count;
    }

    @Override
    void onOther(final int templateId, final DirectBuffer buffer, final int offset, final int length)
    {
        if (ReplayEntryDecoder.TEMPLATE_ID == templateId)
        {
            servers.onAnswer();
            fetcher.onEntry(buffer, offset, length);
            repairer.fetcher.onEntry(buffer, offset, length);
        }
        else if (ReplayEndDecoder.TEMPLATE_ID == templateId)
        {
            servers.onAnswer();
            fetcher.onEnd(end.wrapAndApplyHeader(buffer, offset, header));
            repairer.fetcher.onEnd(end);
        }
        else if (LogonReportDecoder.TEMPLATE_ID == templateId)
        {
            servers.onServerCount(logon.wrapAndApplyHeader(buffer, offset, header).serverCount());
            isTrader = true;
            isOff = false;
            enqueue(buffer, offset, length);
        }
        else if (CommandResultDecoder.TEMPLATE_ID == templateId)
        {
            reject.wrapAndApplyHeader(buffer, offset, header);
            // UNKNOWN_MESSAGE does not turn recovery off, because the feature level can rise. Nor does a reject for a
            // trader, who may only have named one wrong account.
            isOff |= !isTrader && ReportQuerySender.PING_ID == reject.correlationId() &&
                RejectCode.UNKNOWN_MESSAGE != reject.code() && !accounts.get(0).isFollowed;
            onUnsupported(reject.correlationId(), reject.accountId());
        }
        else if (PublicIdReportDecoder.TEMPLATE_ID == templateId)
        {
            publicIds.onReport(buffer, offset);
        }
        else if (AccountSeqReportDecoder.TEMPLATE_ID == templateId)
        {
            onPosition(buffer, offset, length);
        }
    }

    private void onPosition(final DirectBuffer buffer, final int offset, final int length)
    {
        fetcher.onServerCount(position.wrapAndApplyHeader(buffer, offset, header).serverCount());
        repairer.fetcher.onServerCount(position.serverCount());
        servers.onServerCount(position.serverCount());
        isTrader = Bool.TRUE == position.isTrader();
        isOff = !isTrader;
        if (isOff)
        {
            onUnsupported(position.correlationId(), position.accountId());
        }
        else if (position.correlationId() > ReportQuerySender.FIRST_FETCH_ID)
        {
            onProbed(cursorOf(position.accountId(), position.accountSeq()));
            onReply(buffer, offset, length);
        }
    }

    /** Handles a rejected query. A node of an earlier release omits the account id, so its reject applies to all. */
    private void onUnsupported(final long correlationId, final long accountId)
    {
        if (PublicIdFetcher.isLookup(correlationId))
        {
            publicIds.fail(correlationId, ReplayStatus.NOT_SUPPORTED);
            return;
        }
        if (correlationId <= ReportQuerySender.FIRST_FETCH_ID)
        {
            fetcher.finish(ReplayStatus.NOT_SUPPORTED);
            repairer.fetcher.finish(ReplayStatus.NOT_SUPPORTED);
        }
        for (int i = 0; i < accounts.size() && unprobedCount > 0; i++)
        {
            final AccountCursor account = accounts.get(i);
            if (account.needsProbe && (account.accountId == accountId || ExchangeClient.NULL_ID == accountId))
            {
                onProbed(account);
                giveUp(account, account.accountSeq, ReplayStatus.NOT_SUPPORTED);
            }
        }
    }

    @Override
    void onReply(final DirectBuffer buffer, final int offset, final int length)
    {
        hasReply = true;
        enqueue(buffer, offset, length);
    }

    private void enqueue(final DirectBuffer buffer, final int offset, final int length)
    {
        if (isOff && held.isEmpty())
        {
            dispatcher.dispatch(buffer, offset);
        }
        else if (!held.isEmpty() || !tryDeliver(buffer, offset, length))
        {
            held.add(ReportFetcher.copyOf(buffer, offset, length));
            heldBytes += length;
            if (heldBytes > MAX_HELD_BYTES)
            {
                fetcher.finish(ReplayStatus.UNAVAILABLE);
            }
        }
    }

    private void drain()
    {
        while (!fetcher.isActive() && !held.isEmpty())
        {
            final DirectBuffer next = held.element();
            if (SESSION_END == next)
            {
                accounts.forEach((account) -> account.isNewSession = true);
            }
            else if (!tryDeliver(next, 0, next.capacity()))
            {
                return;
            }
            heldBytes -= held.remove().capacity();
        }
        failure = null;
        if (held.isEmpty() && isHoldAnnounced)
        {
            isHoldAnnounced = false;
            dispatcher.call(ExchangeListener::onRecoveryEnded);
        }
    }

    /**
     * Delivers a reply. Returns false if it has instead started a fetch, which must finish before this reply is
     * delivered.
     */
    private boolean tryDeliver(final DirectBuffer buffer, final int offset, final int length)
    {
        final int templateId = header.wrap(buffer, offset).templateId();
        if (ExecutionReportDecoder.TEMPLATE_ID == templateId)
        {
            return tryDeliverReport(buffer, offset, length);
        }
        if (AccountSeqReportDecoder.TEMPLATE_ID == templateId)
        {
            position.wrapAndApplyHeader(buffer, offset, header);
            return tryAdvance(byId.get(position.accountId()), position.accountSeq());
        }
        if (LogonReportDecoder.TEMPLATE_ID == templateId)
        {
            if (logonSessionId != sessionId)
            {
                // The key's accounts may have changed.
                logonSessionId = sessionId;
                logonAccountIds.clear();
            }
            logonAccountCount = logon.wrapAndApplyHeader(buffer, offset, header).accountCount();
            logon.accounts().forEach((account) -> onLogon(account.accountId(), account.accountSeq()));
            return true;
        }
        dispatcher.dispatch(buffer, offset);
        return true;
    }

    /**
     * Each new leader repeats the accountSeqs from the time of the logon, so they are used only for an unknown account.
     */
    private void onLogon(final long accountId, final long accountSeq)
    {
        logonAccountIds.add(accountId);
        lastLogonAccountId = accountId;
        if (byId.containsKey(accountId))
        {
            return;
        }
        final AccountCursor account = cursorOf(accountId, accountSeq);
        account.sessionId = sessionId;
        if (leaderCount > 1)
        {
            probe(account);
        }
        if (hasLostLogon && accountSeq > 0)
        {
            owedSnapshots.add(accountId);
            owedSnapshotsAtNs = context.nanoClock().nanoTime();
            dispatcher.dispatchFailure(accountId, ExchangeClient.FROM_SNAPSHOT, ReplayStatus.UNAVAILABLE);
        }
    }

    private boolean tryDeliverReport(final DirectBuffer buffer, final int offset, final int length)
    {
        final boolean isStatus = ExecType.STATUS == report.wrapAndApplyHeader(buffer, offset, header).execType();
        final long previousSeq = report.accountSeq() - (isStatus ? 0 : 1);
        final AccountCursor account = cursorOf(report.accountId(), previousSeq);
        if (!tryAdvance(account, previousSeq))
        {
            return false;
        }
        if (!isStatus && previousSeq == account.accountSeq)
        {
            onReplayed(account, buffer, offset);
        }
        else if (isStatus || !isTrader || isSkipped(account, report.accountSeq()))
        {
            dispatcher.dispatch(buffer, offset);
        }
        else
        {
            // This report came late from a former leader, and a replay has already delivered it.
            answerAsStatus(buffer, offset, length);
        }
        return true;
    }

    private boolean isSkipped(final AccountCursor account, final long accountSeq)
    {
        return repairer.claim(account.accountId, accountSeq) ||
            accountSeq > account.repairableSeq && accountSeq <= account.skippedSeq;
    }

    /**
     * Handles a report that the listener gets at another time. If the report is a command's response, a copy of type
     * STATUS is delivered now, so that the command still gets its answer.
     */
    private void answerAsStatus(final DirectBuffer buffer, final int offset, final int length)
    {
        if (ExchangeClient.NULL_ID != report.wrapAndApplyHeader(buffer, offset, header).correlationId())
        {
            final UnsafeBuffer copy = ReportFetcher.copyOf(buffer, offset, length);
            new ExecutionReportEncoder().wrap(copy, MessageHeaderDecoder.ENCODED_LENGTH).execType(ExecType.STATUS);
            dispatcher.dispatch(copy, 0);
        }
    }

    /**
     * Advances the cursor to an accountSeq from the leader. If reports are missing, starts a fetch and returns false.
     */
    private boolean tryAdvance(final AccountCursor account, final long accountSeq)
    {
        if (ExchangeClient.FROM_SNAPSHOT == account.accountSeq)
        {
            account.accountSeq = accountSeq;
        }
        if (account.isNewSession && (accountSeq < account.accountSeq || isRestoreBetween(account.sessionId, sessionId)))
        {
            giveUp(account, accountSeq, ReplayStatus.UNKNOWN_SEQUENCE);
        }
        account.isNewSession = false;
        account.sessionId = sessionId;
        if (accountSeq <= account.accountSeq && !account.needsSnapshot)
        {
            return true;
        }
        final long lastSeq = Math.max(accountSeq, account.accountSeq);
        if (null != failure && lastSeq == account.accountSeq)
        {
            // Recovery is failing, so the snapshot is requested again after the held replies have been delivered.
            probe(account);
            return true;
        }
        final boolean expectsServer = account.isFollowed || servers.isReached();
        if (null != failure || !expectsServer && !servers.isPending())
        {
            giveUp(account, lastSeq, null == failure ? ReplayStatus.UNAVAILABLE : failure);
            return true;
        }
        final long timeoutNs =
            Math.min(context.recoveryTimeoutNs(), expectsServer ? Long.MAX_VALUE : UNREACHED_TIMEOUT_NS);
        fetcher.start(account, lastSeq, timeoutNs, context.nanoClock().nanoTime());
        if (!isHoldAnnounced)
        {
            isHoldAnnounced = true;
            dispatcher.call((listener) -> listener.onRecoveryStarted(account.accountId, account.accountSeq));
        }
        return false;
    }

    @Override
    public void onReplayed(final AccountCursor account, final DirectBuffer buffer, final int offset)
    {
        account.accountSeq++;
        dispatcher.dispatch(buffer, offset);
        deliverDueSnapshot(account);
    }

    private void deliverDueSnapshot(final AccountCursor account)
    {
        final List<DirectBuffer> snapshot = account.snapshot;
        if (null != snapshot)
        {
            account.needsSnapshot = false;
            owedSnapshots.remove(account.accountId);
            if (account.snapshotSeq == account.accountSeq)
            {
                account.snapshot = null;
                dispatcher.dispatchSnapshot(account.accountId, account.accountSeq, snapshot);
            }
        }
    }

    @Override
    public void onFetched(final AccountCursor account, final long lastAccountSeq, final ReplayStatus status)
    {
        if (ReplayStatus.COMPLETE == status)
        {
            deliverDueSnapshot(account);
        }
        else
        {
            failure = hasSnapshot(status) ? null : status;
            if (null != failure)
            {
                servers.onSilence();
            }
            giveUp(account, lastAccountSeq, status);
        }
        drain();
    }

    private static boolean hasSnapshot(final ReplayStatus failure)
    {
        return ReplayStatus.EXPIRED == failure || ReplayStatus.UNKNOWN_SEQUENCE == failure;
    }

    private void giveUp(final AccountCursor account, final long newSeq, final ReplayStatus reason)
    {
        final long deliveredSeq = account.accountSeq;
        account.accountSeq = newSeq;
        account.skippedSeq = newSeq;
        account.snapshot = null;
        if (ReplayStatus.UNAVAILABLE == reason && account.needsSnapshot)
        {
            owedSnapshots.add(account.accountId);
            owedSnapshotsAtNs = context.nanoClock().nanoTime() + (null == failure ? 0 : SNAPSHOT_RETRY_NS);
        }
        account.needsSnapshot = hasSnapshot(reason);
        ReplayStatus announced = reason;
        if (ReplayStatus.UNAVAILABLE == reason && isTrader && newSeq > deliveredSeq)
        {
            account.repairableSeq = newSeq;
            if (!repairer.add(account.accountId, deliveredSeq, newSeq))
            {
                announced = ReplayStatus.EXPIRED;
                owedSnapshots.add(account.accountId);
            }
        }
        if (isTrader || account.isFollowed)
        {
            dispatcher.dispatchFailure(account.accountId, deliveredSeq, announced);
        }
    }

    @Override
    boolean isHolding()
    {
        return !held.isEmpty();
    }

    @Override
    void close()
    {
        // A program that persists its last accountSeq must not get a report from beyond a gap, or it would never fetch
        // the gap.
        if (context.followedAccounts().isEmpty())
        {
            fetcher.finish(ReplayStatus.UNAVAILABLE);
        }
        for (final DirectBuffer reply : held)
        {
            final int templateId = SESSION_END == reply ? 0 : header.wrap(reply, 0).templateId();
            if (ExecutionReportDecoder.TEMPLATE_ID == templateId)
            {
                answerAsStatus(reply, 0, reply.capacity());
            }
            else if (SESSION_END != reply && AccountSeqReportDecoder.TEMPLATE_ID != templateId &&
                LogonReportDecoder.TEMPLATE_ID != templateId)
            {
                dispatcher.dispatch(reply, 0);
            }
        }
        held.clear();
    }
}
