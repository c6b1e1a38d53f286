package io.lockstep.gateway.fix.order;

import io.lockstep.gateway.api.ApiRequestFilter;
import io.lockstep.gateway.cluster.AsyncClusterClient;
import io.lockstep.gateway.cluster.LevelProbe;
import io.lockstep.gateway.fix.FixApplication;
import io.lockstep.gateway.fix.FixRejectException;
import io.lockstep.gateway.fix.FixSession;
import io.lockstep.gateway.fix.SessionKind;
import io.lockstep.gateway.report.ReportStore;
import io.lockstep.gateway.security.Permission;

import java.security.SecureRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicLong;

import static io.lockstep.gateway.fix.order.OrderTags.CANCEL_ON_DISCONNECT;
import static io.lockstep.gateway.fix.order.OrderTags.CANCEL_OWN_ON_DISCONNECT;

/** Creates the applications of order entry and drop copy sessions, and holds what they share. Thread-safe. */
public final class OrderSessions
{
    /** A queued report retains about 400 bytes, so the backlogs take about a tenth of the heap at most. */
    private static final long HEAP_BYTES_PER_MESSAGE = 4_096;

    final AsyncClusterClient port;
    final ApiRequestFilter gate;
    final ReportPublisher publisher;
    /** Null for the warm-up, whose session is not stored. */
    final ReportStore store;
    final boolean rejectsContradictions;
    final ReportQueue.Budget budget = new ReportQueue.Budget(Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_MESSAGE);
    final ConcurrentMap<Long, Integer> guardCounts = new ConcurrentHashMap<>();
    /** Starts at a random value, so that ids do not collide when an account has connections at several gateways. */
    final AtomicLong connectionIds = new AtomicLong(new SecureRandom().nextLong(Long.MAX_VALUE / 2));
    /** The account-wide cancels on disconnect that have not succeeded yet, by account id. */
    final ConcurrentMap<Long, CompletableFuture<Void>> pendingCancels = new ConcurrentHashMap<>();
    final ReplacedIdCache replacedIds = new ReplacedIdCache();
    final LevelProbe level;
    final EvictedOrderFinder evictedOrders;
    /** Whether a plain report names an order by the first id of its chain. */
    private final boolean keepsOrderId;

    /** @param publisher must observe the port's read model. */
    public OrderSessions(
        final AsyncClusterClient port,
        final ApiRequestFilter gate,
        final ReportPublisher publisher,
        final ReportStore store,
        final boolean rejectsContradictions,
        final boolean keepsOrderId)
    {
        this.store = store;
        this.rejectsContradictions = rejectsContradictions;
        this.keepsOrderId = keepsOrderId;
        this.port = port;
        this.level = new LevelProbe(port);
        this.evictedOrders = new EvictedOrderFinder(port, keepsOrderId);
        this.gate = gate;
        this.publisher = publisher;
    }

    /** Either kind of session gets the reports of the whole account, so its key needs READ. */
    public FixApplication create(final FixSession session)
    {
        ApiRequestFilter.require(session.key(), Permission.READ);
        if (SessionKind.DROP_COPY == session.kind() && session.logon().isSet(CANCEL_ON_DISCONNECT))
        {
            throw FixRejectException.invalid(
                CANCEL_ON_DISCONNECT, "CancelOnDisconnect (8013) is only for order entry sessions");
        }
        if (session.logon().isSet(CANCEL_OWN_ON_DISCONNECT) &&
            (SessionKind.DROP_COPY == session.kind() || session.logon().isSet(CANCEL_ON_DISCONNECT)))
        {
            throw FixRejectException.invalid(CANCEL_OWN_ON_DISCONNECT,
                "CancelOwnOnDisconnect (8015) is only for order entry sessions without CancelOnDisconnect (8013)");
        }
        return new OrderApplication(this, session);
    }

    boolean keepsOrderId()
    {
        return keepsOrderId;
    }

    ReportWriter newWriter(final FixSession session)
    {
        return new ReportWriter(session, keepsOrderId);
    }
}
