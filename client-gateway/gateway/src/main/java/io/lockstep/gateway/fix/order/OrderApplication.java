package io.lockstep.gateway.fix.order;

import java.util.Objects;
import java.util.stream.Stream;
import io.lockstep.gateway.cluster.Caller;
import io.lockstep.gateway.cluster.Outcome;
import io.lockstep.gateway.fix.FixApplication;
import io.lockstep.gateway.fix.FixMessage;
import io.lockstep.gateway.fix.FixProfile;
import io.lockstep.gateway.fix.FixSession;
import io.lockstep.gateway.fix.SessionKind;
import io.lockstep.gateway.report.ReportId;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

import static io.lockstep.gateway.fix.order.OrderTags.CANCEL_ON_DISCONNECT;
import static io.lockstep.gateway.fix.order.OrderTags.CANCEL_OWN_ON_DISCONNECT;
import static io.lockstep.gateway.fix.order.OrderTags.MESSAGE_HANDLING;
import static io.lockstep.gateway.fix.order.OrderTags.ORIG_SENDING_TIME;
import static io.lockstep.gateway.fix.order.OrderTags.POSS_DUP_FLAG;
import static io.lockstep.gateway.fix.order.OrderTags.POSS_RESEND;
import static io.lockstep.gateway.fix.order.OrderTags.RESPONSE_MODE;

/** An order entry session, or a drop copy session, which takes no orders. Confined to the session's event loop. */
final class OrderApplication implements FixApplication
{
    private static final int UNORDERED = 1;
    private static final int ONLY_ACKS = 2;
    private static final int LOGOUT_TIMEOUT_S = 30;

    private final OrderSessions shared;
    private final FixSession session;
    private final long accountId;
    private final boolean isOrderEntry;
    private final boolean isSequential;
    private final ReportQueue queue;
    private final RequestScheduler scheduler;
    private final OrderMessageHandler.Context context;
    /** Null if no missed report is wanted. */
    private final ReportId replayFrom;
    private DisconnectGuard guard;
    private boolean isLoggingOut;
    /** When the client first sent the latest message that was handled. */
    private long lastSendingTimeUs;

    OrderApplication(final OrderSessions shared, final FixSession session)
    {
        this.shared = shared;
        this.session = session;
        accountId = session.key().accountId();
        isOrderEntry = SessionKind.ORDER_ENTRY == session.kind();
        isSequential = UNORDERED != session.logon().optionalLong(MESSAGE_HANDLING, 0) ||
            FixProfile.PLAIN == session.profile();
        final boolean hasOnlyAcks = isOrderEntry && ONLY_ACKS == session.logon().optionalLong(RESPONSE_MODE, 0);
        queue = new ReportQueue(session, shared.newWriter(session), shared.budget, hasOnlyAcks);
        replayFrom = hasOnlyAcks ? null : ReportReplayer.startOf(session);
        scheduler = new RequestScheduler(session::resume);
        final long connectionId = session.logon().isSet(CANCEL_OWN_ON_DISCONNECT) ?
            shared.connectionIds.incrementAndGet() : DisconnectGuard.NO_CONNECTION;
        context = new OrderMessageHandler.Context(
            shared, session, queue, scheduler, new RejectWriter(session, shared.newWriter(session)), new ChainHints(),
            connectionId);
        lastSendingTimeUs = session.logon().sendingTimeUs();
    }

    @Override
    public void onLogon()
    {
        if (null == replayFrom)
        {
            session.onReport(shared.port.status().eventSeq(), null == shared.store ? 0 : shared.store.epochId());
            shared.publisher.subscribe(accountId, queue);
        }
        else
        {
            session.onReport(replayFrom.eventSeq(), replayFrom.orderId());
            shared.publisher.subscribe(accountId, queue);
            new ReportReplayer(shared, session, queue, replayFrom).start();
        }
        if (session.logon().isSet(CANCEL_ON_DISCONNECT) || session.logon().isSet(CANCEL_OWN_ON_DISCONNECT))
        {
            guard = new DisconnectGuard(
                shared.port, shared.guardCounts, session.channel().eventLoop(), accountId, context.connectionId());
        }
        if (isOrderEntry)
        {
            awaitPreconditions();
        }
    }

    /**
     * Holds back orders until cancel on disconnect is armed, and while an earlier session's cancel on disconnect is
     * still being retried.
     */
    private void awaitPreconditions()
    {
        final CompletableFuture<?>[] steps = Stream.of(
            shared.pendingCancels.get(accountId),
            null == guard ? null : guard.arm().thenAccept((kind) -> logOutUnless(Outcome.Kind.APPLIED == kind,
                Outcome.Kind.REJECTED == kind && guard.isOfConnection() ?
                "CancelOwnOnDisconnect (8015) needs the cluster at feature level 8" :
                "cancel on disconnect could not be armed; log on again")),
            !EchoCodec.isOn(session) ? null : shared.level.mayBeAtLevel8(accountId).thenAccept(
                (isOn) -> logOutUnless(isOn, "EchoFields (8016) needs the cluster at feature level 8")))
            .filter(Objects::nonNull).toArray(CompletableFuture<?>[]::new);
        if (steps.length > 0)
        {
            scheduler.submit(
                true, () -> CompletableFuture.allOf(steps).thenRun(() -> queue.execute(scheduler::finish)));
        }
    }

    private void logOutUnless(final boolean condition, final String text)
    {
        if (!condition)
        {
            queue.execute(() -> session.logout(text));
        }
    }

    @Override
    public void onEnding()
    {
        if (null != guard && !guard.isOfConnection())
        {
            final CompletableFuture<Void> all =
                shared.pendingCancels.merge(accountId, guard.released(), CompletableFuture::allOf);
            all.thenRun(() -> shared.pendingCancels.remove(accountId, all));
        }
    }

    @Override
    public boolean onMessage(final FixMessage message)
    {
        if (!isOrderEntry && !"XLQ".equals(message.type()))
        {
            return false;
        }
        final OrderMessageHandler handler = new OrderMessageHandler(context, message);
        final Runnable request = handler.parse();
        if (null == request)
        {
            return false;
        }
        if (shared.rejectsContradictions && handler.placesPlainOrder())
        {
            ContradictionChecker.check(message, accountId, shared.port.referenceData());
        }
        final boolean isPossDup = message.isSet(POSS_DUP_FLAG);
        final long sendingTimeUs = !isPossDup ? message.sendingTimeUs() :
            message.has(ORIG_SENDING_TIME) ? message.timeUs(ORIG_SENDING_TIME) : Long.MIN_VALUE;
        if (handler.placesPlainOrder() && (isPossDup || message.isSet(POSS_RESEND)))
        {
            // Only a message that fills a gap in this session's sequence is known to be new.
            final boolean fillsGap = !message.isSet(POSS_RESEND) && sendingTimeUs >= lastSendingTimeUs;
            scheduler.submit(true, () -> handler.checkResent(request, fillsGap));
        }
        else
        {
            scheduler.submit(isSequential && handler.isExclusive(), request);
        }
        lastSendingTimeUs = Math.max(lastSendingTimeUs, sendingTimeUs);
        return true;
    }

    /**
     * Waits for the requests in flight. An empty read then serves as a barrier: their reports are queued before it.
     * No later message is served, and cancel on disconnect does not wait for any of this.
     */
    @Override
    public void onLogout(final Runnable confirmation)
    {
        if (null != guard)
        {
            guard.cancelOrders();
        }
        final Future<?> timeout = session.channel().eventLoop().schedule(
            () -> queue.logOut("the last reports were not sent within " + LOGOUT_TIMEOUT_S + " s"),
            LOGOUT_TIMEOUT_S, TimeUnit.SECONDS);
        session.channel().closeFuture().addListener((closed) ->
        {
            timeout.cancel(false);
            confirmation.run();
        });
        isLoggingOut = true;
        scheduler.submit(true, () -> shared.port
            .read(new Caller(Caller.Lane.CANCEL, accountId), (model) -> true, () -> false, Runnable::run)
            .whenComplete((isCurrent, error) ->
            {
                if (Boolean.TRUE.equals(isCurrent))
                {
                    queue.whenDrained(confirmation);
                }
                else
                {
                    queue.logOut("the gateway is behind the exchange");
                }
                queue.execute(scheduler::finish);
            }));
    }

    @Override
    public boolean hasRoom()
    {
        return !isLoggingOut && scheduler.hasRoom();
    }

    @Override
    public void onWritable()
    {
        queue.drain();
    }

    @Override
    public void onClose()
    {
        shared.publisher.unsubscribe(accountId, queue);
        queue.close();
        if (null == guard)
        {
            scheduler.close(() -> {});
        }
        else if (scheduler.close(guard::fire))
        {
            // A request in flight may still place an order, so the guard fires after it. Cancel the resting orders now,
            // without waiting.
            guard.cancelOrders();
        }
        else
        {
            guard.fire();
        }
    }

    @Override
    public CompletableFuture<?> closingWork()
    {
        return null == guard ? FixApplication.super.closingWork() : guard.released();
    }
}
