package io.lockstep.benchmarks.load;

import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NanoClock;

import java.util.ArrayDeque;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * An open-loop run: sends orders on a fixed schedule, and measures latency from each order's scheduled time. This
 * avoids coordinated omission: a stall of the exchange shows in the latency of every order scheduled during it.
 * Use one instance per run. Only {@link #stop} and {@link #progress} are for other threads.
 */
public final class LoadRun implements CommandOutcomeListener
{
    private static final int SEND_BATCH = 64;
    private static final int MAX_ERROR_MESSAGES = 5;
    private static final long GRACE_NS = TimeUnit.SECONDS.toNanos(1);

    private final LoadPlan plan;
    private final SendSchedule schedule;
    private final OrderTransport transport;
    private final NanoClock clock;
    private final IdleStrategy idle;
    private final OrderEventListener rows;
    private final OrderMixGenerator mix;
    private final LoadResult result;
    private final long warmUpOrders;
    private final long measuredOrdersEnd;
    private final long measuredFromNs;
    private final RunProgress progress;
    /** Cancels that are not due yet, in schedule order. */
    private final ArrayDeque<ScheduledCommand> cancels = new ArrayDeque<>();
    /** Cancels that are due and whose order has been accepted. */
    private final ArrayDeque<ScheduledCommand> dueCancels = new ArrayDeque<>();
    private final ArrayDeque<ScheduledCommand> free = new ArrayDeque<>();
    private ScheduledCommand nextOrder;
    private long nextSequence;
    private long inFlight;
    private long lastSentNs;
    private long orders;
    private long lastDueNs;
    private boolean dropsBacklog;
    private volatile boolean isStopped;

    /**
     * @param startNs scheduled time of the first order.
     * @param rows receives each measured order's last event sequence number.
     */
    public LoadRun(
        final LoadPlan plan,
        final long startNs,
        final OrderTransport transport,
        final NanoClock clock,
        final IdleStrategy idle,
        final OrderEventListener rows)
    {
        this.plan = plan;
        this.schedule = new SendSchedule(startNs, plan.ratePerSecond());
        this.transport = transport;
        this.clock = clock;
        this.idle = idle;
        this.rows = rows;
        this.mix = new OrderMixGenerator(plan.accounts(), plan.restPercent());
        this.result = new LoadResult(plan);
        result.ackByMinute = new MinuteHistograms(startNs);
        this.warmUpOrders = plan.warmUpOrders();
        this.measuredOrdersEnd = plan.orders();
        this.measuredFromNs = startNs + plan.warmUpNs();
        this.orders = plan.orders();
        this.progress = new RunProgress(startNs);
    }

    /** Goes on with unmeasured orders after the measured time. */
    LoadRun withOvertime(final long overtimeNs)
    {
        orders += SendSchedule.count(plan.ratePerSecond(), overtimeNs);
        return this;
    }

    /**
     * Makes an overloaded run end when the measured time ends: orders that are then over a second late are not sent.
     */
    LoadRun withoutBacklog()
    {
        dropsBacklog = true;
        return this;
    }

    /** Schedules no more orders. Those that were sent are still answered and cancelled. */
    void stop()
    {
        isStopped = true;
    }

    RunProgress progress()
    {
        return progress;
    }

    /** Runs until every command is answered or has timed out. */
    public LoadResult run()
    {
        final long resendsBefore = transport.resendCount();
        transport.begin(plan.runId(), this);
        lastSentNs = schedule.startNs();
        lastDueNs = schedule.intendedNs(orders) + plan.cancelAfterNs();
        prepareOrder();
        long nowNs = clock.nanoTime();
        while ((isSending() || inFlight > 0) && nowNs - deadlineNs() < 0)
        {
            if (null != nextOrder && (isStopped || hasBacklogAfterEnd(nowNs)))
            {
                endSchedule(nowNs);
            }
            final int workCount = sendDue(nowNs) + transport.poll();
            idle.idle(workCount);
            nowNs = clock.nanoTime();
        }
        result.unanswered = inFlight;
        result.unsent = orders - nextSequence + cancels.size() + dueCancels.size();
        result.resends = transport.resendCount() - resendsBefore;
        return result;
    }

    private boolean hasBacklogAfterEnd(final long nowNs)
    {
        return dropsBacklog && nowNs - measuredFromNs >= plan.durationNs() && nowNs - nextOrder.intendedNs > GRACE_NS;
    }

    private void endSchedule(final long nowNs)
    {
        if (isStopped)
        {
            orders = nextSequence;
            result.measuredNs = Math.max(0, Math.min(result.measuredNs, nowNs - measuredFromNs));
            result.sendTimeNs = result.measuredNs;
        }
        nextOrder = null;
        lastDueNs = nowNs + plan.cancelAfterNs();
    }

    private boolean isSending()
    {
        return null != nextOrder || !cancels.isEmpty() || !dueCancels.isEmpty();
    }

    private long deadlineNs()
    {
        return (isSending() ? lastDueNs : Math.max(lastDueNs, lastSentNs) + GRACE_NS) + plan.answerTimeoutNs();
    }

    private int sendDue(final long nowNs)
    {
        findDueCancels(nowNs);
        int count = 0;
        while (count < SEND_BATCH)
        {
            final ScheduledCommand command = earliest();
            if (null == command || nowNs - command.intendedNs < 0)
            {
                break;
            }
            if (!transport.send(command))
            {
                result.backPressured++;
                break;
            }
            inFlight++;
            count++;
            onSent(command);
        }
        return count;
    }

    /**
     * Queues the cancels that are due. A cancel waits until its order is answered, but its latency still counts from
     * its scheduled time.
     */
    private void findDueCancels(final long nowNs)
    {
        while (!cancels.isEmpty() && nowNs - cancels.peek().intendedNs >= 0)
        {
            final ScheduledCommand cancel = cancels.remove();
            if (cancel.isHeld)
            {
                cancel.isOverdue = true;
            }
            else
            {
                onDue(cancel);
            }
        }
    }

    private void onDue(final ScheduledCommand cancel)
    {
        if (cancel.isSkipped)
        {
            free.push(cancel);
        }
        else
        {
            dueCancels.add(cancel);
        }
    }

    private ScheduledCommand earliest()
    {
        final ScheduledCommand cancel = dueCancels.peek();
        if (null == nextOrder || null == cancel)
        {
            return null == cancel ? nextOrder : cancel;
        }
        return cancel.intendedNs - nextOrder.intendedNs < 0 ? cancel : nextOrder;
    }

    private void onSent(final ScheduledCommand command)
    {
        lastSentNs = clock.nanoTime();
        if (OrderKind.CANCEL == command.kind)
        {
            dueCancels.remove();
            result.cancelsSent += command.isMeasured ? 1 : 0;
            return;
        }
        if (command.isMeasured)
        {
            result.sent++;
            result.sendDelay.recordValue(Math.max(0, lastSentNs - command.intendedNs));
            result.sendTimeNs = Math.max(plan.durationNs(), lastSentNs - schedule.intendedNs(warmUpOrders));
        }
        else if (command.sequence < warmUpOrders)
        {
            result.warmUpSent++;
        }
        if (OrderKind.REST == command.kind)
        {
            addCancel(command);
        }
        nextSequence++;
        prepareOrder();
    }

    private void prepareOrder()
    {
        nextOrder = null;
        progress.nextDueNs = schedule.intendedNs(nextSequence);
        if (nextSequence < orders)
        {
            nextOrder = take();
            mix.next(nextSequence, nextOrder);
            nextOrder.intendedNs = progress.nextDueNs;
            nextOrder.isMeasured = nextSequence >= warmUpOrders && nextSequence < measuredOrdersEnd;
        }
    }

    private void addCancel(final ScheduledCommand order)
    {
        final ScheduledCommand cancel = take();
        cancel.kind = OrderKind.CANCEL;
        cancel.sequence = order.sequence;
        cancel.intendedNs = order.intendedNs + plan.cancelAfterNs();
        cancel.isMeasured = order.isMeasured;
        cancel.accountIndex = order.accountIndex;
        cancel.isHeld = true;
        order.cancel = cancel;
        cancels.add(cancel);
    }

    private ScheduledCommand take()
    {
        final ScheduledCommand command = free.isEmpty() ? new ScheduledCommand() : free.pop();
        command.isAccepted = false;
        command.isTraded = false;
        command.cancel = null;
        command.isHeld = false;
        command.isOverdue = false;
        command.isSkipped = false;
        return command;
    }

    private void complete(final ScheduledCommand command)
    {
        inFlight--;
        final ScheduledCommand cancel = command.cancel;
        if (null != cancel)
        {
            cancel.isHeld = false;
            cancel.isSkipped = !command.isAccepted;
            if (cancel.isOverdue)
            {
                onDue(cancel);
            }
        }
        free.push(command);
    }

    @Override
    public void onAccepted(final ScheduledCommand command)
    {
        if (command.isAccepted)
        {
            return;
        }
        command.isAccepted = true;
        final long nowNs = clock.nanoTime();
        final long latencyNs = nowNs - command.intendedNs;
        track(command, nowNs);
        if (command.isMeasured)
        {
            if (OrderKind.CANCEL == command.kind)
            {
                result.cancelled++;
                result.cancel.recordValue(latencyNs);
            }
            else
            {
                result.accepted++;
                result.ack.recordValue(latencyNs);
                result.ackByMinute.record(command.intendedNs, latencyNs);
            }
        }
    }

    private void track(final ScheduledCommand accepted, final long nowNs)
    {
        final boolean isOrder = OrderKind.CANCEL != accepted.kind;
        if (isOrder && nowNs - measuredFromNs >= 0 && nowNs - measuredFromNs < result.measuredNs)
        {
            result.done++;
        }
        if (nowNs - accepted.intendedNs < RunProgress.LATENCY_LIMIT_NS)
        {
            progress.lastNormalDueNs = accepted.intendedNs;
        }
        else
        {
            progress.lastTroubleNs = nowNs;
            progress.slowOrders += isOrder && accepted.isMeasured ? 1 : 0;
        }
    }

    private void trackFailure(final boolean isCounted)
    {
        progress.lastTroubleNs = clock.nanoTime();
        progress.failures += isCounted ? 1 : 0;
    }

    @Override
    public void onTrade(final ScheduledCommand command)
    {
        if (command.isMeasured)
        {
            result.trades++;
            if (!command.isTraded)
            {
                result.trade.recordValue(clock.nanoTime() - command.intendedNs);
            }
        }
        command.isTraded = true;
    }

    @Override
    public void onAnswered(final ScheduledCommand command, final long eventSeq, final String rejectCode)
    {
        result.maxEventSeq = Math.max(result.maxEventSeq, eventSeq);
        final boolean isCancel = OrderKind.CANCEL == command.kind;
        if (null == rejectCode)
        {
            if (command.isMeasured && !isCancel && NO_EVENT_SEQ != eventSeq)
            {
                rows.onOrder(eventSeq, command.intendedNs);
            }
        }
        else
        {
            trackFailure(command.isMeasured);
            if (command.isMeasured)
            {
                final Map<String, Long> rejects = isCancel ? result.cancelRejects : result.rejects;
                rejects.merge(rejectCode, 1L, Long::sum);
            }
        }
        complete(command);
    }

    @Override
    public void onUnknown(final ScheduledCommand command)
    {
        result.unknown++;
        trackFailure(true);
        complete(command);
    }

    @Override
    public void onError(final ScheduledCommand command, final String message)
    {
        result.errors++;
        trackFailure(true);
        if (result.errorMessages.size() < MAX_ERROR_MESSAGES)
        {
            result.errorMessages.add(command.kind + " " + command.sequence + ": " + message);
        }
        complete(command);
    }
}
