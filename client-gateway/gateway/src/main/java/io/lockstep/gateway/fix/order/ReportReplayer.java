package io.lockstep.gateway.fix.order;

import io.lockstep.gateway.cluster.Caller;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.fix.FixRejectException;
import io.lockstep.gateway.fix.FixSession;
import io.lockstep.gateway.fix.FixWriter;
import io.lockstep.gateway.model.AccountView;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.gateway.model.report.ChangeReport;
import io.lockstep.gateway.report.ReportId;
import io.lockstep.gateway.report.ReportPage;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.projection.OrderInfo;
import io.lockstep.projection.OrderView;
import io.lockstep.projection.ReferenceData;
import io.lockstep.sbe.client.ReplayStatus;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Sends a session the reports that it has missed, and holds back its live reports meanwhile. It switches over at an
 * event that the model reaches after the subscription: the journal has all reports up to that event, and the
 * subscription has all later ones. If the journal cannot supply the reports, the session gets a reject and its open
 * orders instead. Confined to the session's event loop.
 */
final class ReportReplayer
{
    private static final long RETRY_MS = 100;
    private static final int MAX_ATTEMPTS = 100;
    /**
     * The retries for an ExecID that this gateway does not know yet. It may come from another gateway that is slightly
     * ahead.
     */
    private static final int MAX_ATTEMPTS_AHEAD = 50;
    private static final int TOO_OLD = -1127;

    private final OrderSessions shared;
    private final FixSession session;
    private final ReportQueue queue;
    private final ReportId start;
    private final long accountId;
    private long seamEventSeq;
    private long sentEventSeq;
    private int attempts;

    ReportReplayer(final OrderSessions shared, final FixSession session, final ReportQueue queue, final ReportId start)
    {
        this.shared = shared;
        this.session = session;
        this.queue = queue;
        this.start = start;
        accountId = session.key().accountId();
    }

    /**
     * The last report that the client already has, so that all later ones are replayed; null for no replay. A continued
     * session gets its earlier reports through FIX resends.
     */
    static ReportId startOf(final FixSession session)
    {
        final String text = session.logon().optional(OrderTags.LAST_EXEC_ID);
        final ReportId named = null == text ? null : ReportId.parse(text);
        if (null != text && null == named)
        {
            throw FixRejectException.invalid(OrderTags.LAST_EXEC_ID,
                "LastExecID(8014): must be two numbers with a hyphen, such as 812-77, not " + text);
        }
        return null == session.lastReport() ? named : session.lastReport();
    }

    /** Call it in the task that has subscribed the queue. */
    void start()
    {
        queue.hold();
        findSeam();
    }

    private void findSeam()
    {
        then(read(ReadModel::eventSeq), (eventSeq) ->
        {
            if (null == eventSeq || eventSeq < start.eventSeq() && attempts < MAX_ATTEMPTS_AHEAD)
            {
                retry(this::findSeam);
            }
            else
            {
                seamEventSeq = eventSeq;
                fetch(() -> shared.store.after(accountId, start, seamEventSeq));
            }
        });
    }

    private void fetch(final Supplier<CompletableFuture<ReportPage>> query)
    {
        then(query.get(), (page) ->
        {
            switch (null == page ? ReplayStatus.UNAVAILABLE : page.status())
            {
                case COMPLETE -> send(page.reports());
                case UNAVAILABLE -> retry(() -> fetch(query));
                case EXPIRED -> sendOpenOrders("are older than this gateway's window");
                default -> sendOpenOrders("are unknown, because the account has no such report");
            }
        });
    }

    private void send(final List<ChangeReport> page)
    {
        attempts = 0;
        // FIX folds the completion of an order by quote quantity into its last fill, and reports a replacement once.
        final List<Supplier<FixWriter>> messages = page.stream()
            .filter((report) -> report.eventSeq() <= seamEventSeq)
            .filter((report) -> !report.isRelease())
            .filter((report) -> CloseReason.REPLACED != report.order().closeReason())
            .<Supplier<FixWriter>>map(
                (report) -> () -> queue.encode(new Report.OfOrder(report, shared.port.referenceData()))).toList();
        final ChangeReport last = page.isEmpty() ? null : page.getLast();
        sentEventSeq = null == last ? sentEventSeq : last.eventSeq();
        queue.replay(messages, null == last || last.eventSeq() > seamEventSeq ?
            () -> queue.release(seamEventSeq) :
            () -> fetch(() -> shared.store.after(accountId, last.accountSeq(), seamEventSeq)));
    }

    /** Queues the state of each open order behind the live reports that this state already reflects. */
    private void sendOpenOrders(final String reason)
    {
        final ReportWriter writer = shared.newWriter(session);
        then(read((model) ->
        {
            final AccountView account = model.account(accountId);
            final ReferenceData data = model.referenceData();
            final List<OrderInfo> orders = null == account ? List.of() : account.openOrders((order) -> true);
            queue.addAll(orders.stream().map(OrderView::snapshotOf)
                .<Supplier<FixWriter>>map((order) -> () -> writer.state(order, data, 'I', "0")).toList());
            return orders.size();
        }), (count) ->
        {
            if (null == count)
            {
                retry(() -> sendOpenOrders(reason));
                return;
            }
            session.onReport(seamEventSeq, shared.store.epochId());
            session.reject(session.logon(), ApiErrors.badRequest(TOO_OLD, "The reports after ExecID " + start + ' ' +
                reason + '.', "Open orders, whose status reports follow: " + count));
            queue.release(sentEventSeq);
        });
    }

    private <T> CompletableFuture<T> read(final Function<ReadModel, T> query)
    {
        return shared.port.read(new Caller(Caller.Lane.QUERY, accountId), query, () -> null, Runnable::run);
    }

    /** The action gets null after a failure. */
    private <T> void then(final CompletableFuture<T> future, final Consumer<T> action)
    {
        future.whenComplete((result, error) -> queue.execute(() ->
        {
            if (session.isOpen())
            {
                action.accept(result);
            }
        }));
    }

    private void retry(final Runnable step)
    {
        if (++attempts > MAX_ATTEMPTS)
        {
            session.logout("the gateway cannot replay missed reports yet; log on again");
        }
        else
        {
            session.channel().eventLoop().schedule(() -> queue.guard(step), RETRY_MS, TimeUnit.MILLISECONDS);
        }
    }
}
