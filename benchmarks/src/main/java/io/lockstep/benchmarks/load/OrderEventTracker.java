package io.lockstep.benchmarks.load;

import io.lockstep.client.EventTail;
import io.lockstep.client.TailHaltedException;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.event.OrderAcceptedDecoder;
import io.lockstep.tools.ToolException;
import io.lockstep.util.Threads;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingIdleStrategy;

import java.util.concurrent.TimeUnit;

/**
 * Finds each order's last event in the event stream, for transports whose responses have no event sequence number. It
 * replays the stream from the start on its own thread. The client order id gives the order's index, and so its
 * scheduled time.
 */
final class OrderEventTracker implements AutoCloseable
{
    private static final int FRAGMENT_LIMIT = 64;
    private static final long WAIT_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long CLOSE_TIMEOUT_MS = 5_000;
    private static final long NONE = -1;

    /** The run whose orders are reported, and their receiver. */
    private record Watch(String prefix, SendSchedule schedule, long firstSequence, OrderEventListener rows)
    {
    }

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final OrderAcceptedDecoder orderAccepted = new OrderAcceptedDecoder();
    private final EventTail.Context context;
    /** A late report of an order does not change its measured latency, so this thread may sleep long. */
    private final IdleStrategy idle = new SleepingIdleStrategy(WAIT_NS);
    private final Thread thread = Threads.daemon("order-event-tail", this::follow);
    private volatile Watch watch;
    private volatile long eventSeq;
    private volatile String failure;
    private volatile boolean isClosed;
    private long sequence = NONE;

    /** @param context of the tail; this constructor sets the handler. */
    OrderEventTracker(final EventTail.Context context)
    {
        this.context = context.handler(this::onEvent);
    }

    /** Starts the thread, and waits until it has read up to {@code wantedEventSeq}. */
    void start(final long wantedEventSeq, final long timeoutNs)
    {
        thread.start();
        Polling.until(timeoutNs, () -> eventSeq >= wantedEventSeq || null != failure);
        if (eventSeq < wantedEventSeq)
        {
            throw new ToolException("the event tail stalled at eventSeq " + eventSeq + " of " + wantedEventSeq +
                (null == failure ? "" : ": " + failure));
        }
    }

    /**
     * Reports the orders of this run to {@code rows} from now on.
     *
     * @param firstSequence index of the first measured order.
     */
    void watch(final String runId, final SendSchedule schedule, final long firstSequence, final OrderEventListener rows)
    {
        watch = new Watch(runId + '-', schedule, firstSequence, rows);
    }

    /** The sequence number of the last event read. */
    long eventSeq()
    {
        return eventSeq;
    }

    private void follow()
    {
        try (EventTail tail = EventTail.launch(context))
        {
            while (!isClosed)
            {
                idle.idle(tail.poll(FRAGMENT_LIMIT));
            }
        }
        catch (final TailHaltedException ex)
        {
            failure = ex.getMessage();
        }
        catch (final RuntimeException ex)
        {
            failure = ex.toString();
        }
    }

    private void onEvent(
        final DirectBuffer buffer,
        final int offset,
        final int length,
        final long newEventSeq,
        final long endPosition,
        final long chainHash)
    {
        header.wrap(buffer, offset);
        final int body = offset + MessageHeaderDecoder.ENCODED_LENGTH;
        // All events begin with the same event header, so the OrderAccepted decoder can read it for any of them.
        orderAccepted.wrap(buffer, body, header.blockLength(), header.version());
        final Watch current = watch;
        if (OrderAcceptedDecoder.TEMPLATE_ID == header.templateId())
        {
            sequence = null == current ? NONE : sequenceOf(orderAccepted.clientOrderId(), current);
        }
        if (1 == orderAccepted.eventHeader().lastOfCommand())
        {
            if (NONE != sequence)
            {
                current.rows.onOrder(newEventSeq, current.schedule.intendedNs(sequence));
            }
            sequence = NONE;
        }
        eventSeq = newEventSeq;
    }

    private static long sequenceOf(final String clientOrderId, final Watch watch)
    {
        if (!clientOrderId.startsWith(watch.prefix))
        {
            return NONE;
        }
        final long sequence = Long.parseLong(clientOrderId.substring(watch.prefix.length()));
        return sequence < watch.firstSequence ? NONE : sequence;
    }

    @Override
    public void close()
    {
        isClosed = true;
        Threads.join(thread, CLOSE_TIMEOUT_MS);
    }
}
