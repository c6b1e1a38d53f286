package io.lockstep.gateway.simulation;

import io.lockstep.client.ExchangeClient;
import io.lockstep.client.NoOpListener;
import io.lockstep.client.OrderRequest;
import io.lockstep.client.ReplaceRequest;
import io.lockstep.gateway.report.OpenOrderTracker;
import io.lockstep.sbe.client.CommandResultDecoder;
import io.lockstep.sbe.client.ExecutionReportDecoder;
import io.lockstep.sbe.client.ReplayStatus;
import io.lockstep.sbe.common.ExecType;
import io.lockstep.sbe.common.Side;
import org.agrona.LangUtil;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A trader with the default client. It checks each callback against the promises of java-client.md. */
final class SimulatedFirm extends NoOpListener
{
    private static final long PRICE = 5_000_000;
    /** The stated window, less the time that a command may be in flight. */
    private static final long RETRY_WINDOW_NS = TimeUnit.SECONDS.toNanos(170);

    final long accountId;
    final List<String> trace = new ArrayList<>();
    /** The reports that the client has announced as missing, and still owes. */
    final Set<Long> owed = new TreeSet<>();
    final OpenOrderTracker orders = new OpenOrderTracker();
    final ExchangeClient client;
    long lastSeq;
    long filledQuantity;
    /** Whether the client has said that some reports will never come. */
    boolean hasLostReports;
    boolean awaitsSnapshot;
    boolean isHolding;
    long resumeNs;

    private final Map<Long, OrderRequest> unanswered = new HashMap<>();
    private final Deque<OrderRequest> retries = new ArrayDeque<>();
    private final List<OrderRequest> placed = new ArrayList<>();
    private final SimulatedCluster cluster;
    private final SplittableRandom random;
    private final Side side;
    private boolean isGapAnnounced;
    /** After a restore, the next number that the client names may be a lower one. */
    private boolean mayGoBack;
    private int orderCount;

    SimulatedFirm(final SimulatedCluster cluster, final SplittableRandom random, final long accountId, final Side side)
    {
        this.cluster = cluster;
        this.random = random;
        this.accountId = accountId;
        this.side = side;
        client = cluster.newLink("TRADER", "" + accountId).newClient(new ExchangeClient.Context().listener(this)
            .nanoClock(() -> cluster.nowNs).epochNanoClock(() -> cluster.nowNs)
            .errorHandler(LangUtil::rethrowUnchecked));
    }

    void step(final boolean isTrading)
    {
        client.poll();
        if (!retries.isEmpty() && send(retries.element()))
        {
            retries.remove();
        }
        if (!isTrading || 0 != random.nextInt(0 == orderCount ? 1 : 8))
        {
            return;
        }
        final List<Long> open = List.copyOf(orders.orders().keySet());
        final long orderId = open.isEmpty() ? 0 : open.get(random.nextInt(open.size()));
        final long price = PRICE + random.nextInt(5);
        final long quantity = 1_000L * random.nextInt(1, 5);
        switch (open.isEmpty() ? -1 : random.nextInt(9))
        {
            case 0 -> client.cancelOrder(accountId, 1, orderId, null);
            case 1 -> client.moveOrder(accountId, 1, orderId, null, price);
            case 2 -> client.replaceOrder(new ReplaceRequest().accountId(accountId).instrumentId(1).orderId(orderId)
                .price(price).quantity(quantity).clientOrderId("r" + ++orderCount));
            case 3 -> repeatOrder();
            default -> place(new OrderRequest().accountId(accountId).instrumentId(1).side(side).price(price)
                .quantity(quantity).clientOrderId("o" + orderCount).requestTimeNs(client.nextRequestTimeNs()));
        }
    }

    private void place(final OrderRequest order)
    {
        if (send(order))
        {
            placed.add(order);
            orderCount++;
        }
    }

    /** As after a crash: the firm sends an earlier order again, and may have lost its request time. */
    private void repeatOrder()
    {
        final OrderRequest order = placed.get(random.nextInt(placed.size()));
        if (random.nextBoolean())
        {
            send(order);
        }
        else if (cluster.nowNs - order.requestTimeNs() < RETRY_WINDOW_NS)
        {
            cluster.onNewRequestTime(accountId, order.clientOrderId().toString());
            send(new OrderRequest().accountId(accountId).instrumentId(1).side(side).price(order.price())
                .quantity(order.quantity()).clientOrderId(order.clientOrderId()));
        }
    }

    @Override
    public void onCommandResult(final CommandResultDecoder result)
    {
        trace.add(result.code().toString());
    }

    private boolean send(final OrderRequest order)
    {
        final long correlationId = client.newOrder(order);
        unanswered.put(correlationId, order);
        return correlationId >= 0;
    }

    @Override
    public void onOutcomeUnknown(final long correlationId, final int templateId)
    {
        trace.add("unknown " + correlationId);
        if (unanswered.containsKey(correlationId))
        {
            retries.add(unanswered.remove(correlationId));
        }
    }

    @Override
    public void onExecutionReport(final ExecutionReportDecoder report)
    {
        trace.add(report.execType() + " " + report.accountSeq());
        if (ExecType.STATUS == report.execType())
        {
            return;
        }
        assertTrue(isGapAnnounced || lastSeq + 1 == report.accountSeq(),
            () -> "report " + report.accountSeq() + " follows " + lastSeq);
        skipTo(report.accountSeq() - 1);
        lastSeq = report.accountSeq();
        orders.onReport(report);
        count(report);
    }

    private void skipTo(final long accountSeq)
    {
        LongStream.rangeClosed(lastSeq + 1, accountSeq).forEach(owed::add);
        assertTrue(hasLostReports || accountSeq >= lastSeq, () -> "report " + (accountSeq + 1) + " is repeated");
        lastSeq = accountSeq;
        isGapAnnounced = false;
        mayGoBack = false;
    }

    private void count(final ExecutionReportDecoder report)
    {
        filledQuantity += ExecType.TRADE == report.execType() ? report.lastQuantity() : 0;
    }

    @Override
    public void onLateReport(final ExecutionReportDecoder report)
    {
        trace.add("late " + report.accountSeq());
        if (isGapAnnounced && report.accountSeq() > lastSeq)
        {
            skipTo(report.accountSeq());
            isGapAnnounced = true;
        }
        assertTrue(owed.remove(report.accountSeq()), () -> "late report " + report.accountSeq() + " is repeated");
        count(report);
    }

    @Override
    public void onRecoveryFailed(final long ofAccountId, final long lastAccountSeq, final ReplayStatus reason)
    {
        trace.add(reason + " after " + lastAccountSeq);
        isGapAnnounced = true;
        awaitsSnapshot = true;
        mayGoBack |= ReplayStatus.UNKNOWN_SEQUENCE == reason;
        if (mayGoBack && ReplayStatus.UNAVAILABLE == reason && lastAccountSeq >= 0)
        {
            lastSeq = Math.min(lastSeq, lastAccountSeq);
        }
        if (ReplayStatus.UNAVAILABLE != reason || ExchangeClient.FROM_SNAPSHOT == lastAccountSeq)
        {
            hasLostReports = true;
        }
    }

    @Override
    public void onRecoveryStarted(final long ofAccountId, final long lastAccountSeq)
    {
        trace.add("hold");
        assertFalse(isHolding);
        isHolding = true;
    }

    @Override
    public void onRecoveryEnded()
    {
        assertTrue(isHolding);
        isHolding = false;
    }

    @Override
    public void onSnapshotBegin(final long ofAccountId, final long accountSeq)
    {
        trace.add("snapshot " + accountSeq);
        assertTrue(isGapAnnounced || lastSeq == accountSeq, () -> "snapshot " + accountSeq + " follows " + lastSeq);
        skipTo(accountSeq);
        awaitsSnapshot = false;
        orders.orders().clear();
    }

    @Override
    public void onSnapshotOrder(final ExecutionReportDecoder order)
    {
        orders.onReport(order);
    }
}
