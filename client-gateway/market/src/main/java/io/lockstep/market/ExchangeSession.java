package io.lockstep.market;

import io.lockstep.client.ExchangeClient;
import io.lockstep.client.NoOpListener;
import io.lockstep.idle.WakeupGroup;
import io.lockstep.sbe.client.CommandResultDecoder;
import io.lockstep.sbe.client.ExecutionReportDecoder;
import io.lockstep.sbe.common.ExecType;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.tools.BlockingClient;
import io.lockstep.tools.MarketSetup;
import io.lockstep.tools.Reply;
import io.lockstep.tools.ToolException;
import org.agrona.concurrent.IdleStrategy;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.ToLongFunction;

/**
 * The live market's SBE session. It sends set-up commands through a {@link BlockingClient} and orders asynchronously,
 * and counts rejects and other clients' events. Single-threaded; any thread may read the volatile counters.
 */
final class ExchangeSession extends NoOpListener implements AutoCloseable
{
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(250);
    /** The normal responses to a cancel or an amendment of an order that has been filled. */
    private static final Set<RejectCode> TOO_LATE =
        Set.of(RejectCode.UNKNOWN_ORDER, RejectCode.ORDER_ALREADY_CLOSED, RejectCode.AMEND_NOT_SMALLER);

    private final BlockingClient blockingClient;
    private final ExchangeClient client;
    private final IdleStrategy idleStrategy;
    private final BooleanSupplier isStopped;
    private boolean isOrderLost;
    private long eventSeq;
    private long lastEventSeq;
    private boolean isNextGapForeign;
    private long othersEventCount;
    private long orderRejectCount;
    private RejectCode lastOrderReject = RejectCode.NONE;
    private volatile long orderCount;
    private volatile long rejectCount;
    private volatile RejectCode lastReject = RejectCode.NONE;
    private volatile boolean isConnected;

    /**
     * Begins to connect, without waiting for the exchange.
     *
     * @param context   of the client; this constructor sets the listener.
     * @param wakeups   of the client's media driver.
     * @param isStopped once true, every wait ends with a {@link StoppedException}.
     */
    ExchangeSession(final ExchangeClient.Context context, final WakeupGroup wakeups, final BooleanSupplier isStopped)
    {
        idleStrategy = wakeups.newAgent((streamId) -> true);
        this.isStopped = isStopped;
        blockingClient = new BlockingClient(
            context.connectTimeoutNs(0),
            new BlockingClient.Options().resendUnknown().afterPoll(this::afterPoll).observer(this));
        client = blockingClient.session();
    }

    /** Thrown out of a wait when the process is shutting down. */
    static final class StoppedException extends RuntimeException
    {
        private static final long serialVersionUID = 1;

        StoppedException()
        {
            super("the market is stopping");
        }
    }

    /** Returns a set-up whose steps are resent until they are answered. */
    MarketSetup setup()
    {
        return new MarketSetup(blockingClient);
    }

    /** Sends an idempotent command until it is answered. Returns NONE if it was applied, now or earlier. */
    RejectCode ask(final ToLongFunction<ExchangeClient> command)
    {
        return blockingClient.send(command).rejectCode();
    }

    /** Cancels the makers' quotes in all books, also those that an earlier run with deeper books has left. */
    void cancelQuotes()
    {
        cancelQuotes(MarketAccounts.MAKER);
        for (final long accountId : MarketAccounts.farMakers(LiveMarket.MAX_BOOK_LEVELS))
        {
            // The far makers are created in this order, so the first unknown account ends the loop. A query checks for
            // the account, because a rejected cancel would be recorded and a rejected query is not.
            if (RejectCode.UNKNOWN_ACCOUNT == ask((exchange) -> exchange.queryBalances(accountId)))
            {
                return;
            }
            cancelQuotes(accountId);
        }
    }

    private void cancelQuotes(final long accountId)
    {
        final RejectCode code = ask((exchange) -> exchange.massCancel(accountId, 0, null));
        if (RejectCode.NONE != code)
        {
            throw new ToolException("mass cancel of the quotes rejected: " + code);
        }
    }

    /** The event sequence number in the latest result of a blocking command. */
    long eventSeq()
    {
        return eventSeq;
    }

    /** Returns an account's balances by asset id, for every asset that it has ever held. */
    Map<Integer, Reply.Balance> balances(final long accountId)
    {
        return blockingClient.send((exchange) -> exchange.queryBalances(accountId))
            .requireApplied("balance query of account " + accountId).balances();
    }

    /** Sends an order without waiting for its response. Returns false on back pressure, or without a session. */
    boolean offer(final OrderCommand command)
    {
        if (command.send(client) < 0)
        {
            return false;
        }
        orderCount++;
        return true;
    }

    /** Polls for responses, and idles if there are none. */
    void poll()
    {
        afterPoll(client.poll());
    }

    private void afterPoll(final int workCount)
    {
        isConnected = client.isConnected();
        if (0 == workCount)
        {
            rest();
        }
    }

    /** Polls for responses without idling, and returns the work count. */
    int receive()
    {
        final int workCount = client.poll();
        isConnected = client.isConnected();
        return workCount;
    }

    /** Parks until a message arrives, or briefly. */
    void rest()
    {
        if (isStopped.getAsBoolean())
        {
            throw new StoppedException();
        }
        idleStrategy.idle(0);
    }

    /** Backs off before a retry, and keeps the session alive meanwhile. */
    void pause()
    {
        final long beginNs = System.nanoTime();
        while (System.nanoTime() - beginNs < PAUSE_NS)
        {
            poll();
        }
    }

    /** Returns true if no command is in flight. */
    boolean isQuiet()
    {
        return 0 == client.inFlight();
    }

    /** Returns true if an order has had an unknown outcome since the previous call. */
    boolean takeOrderLost()
    {
        final boolean isLost = isOrderLost;
        isOrderLost = false;
        return isLost;
    }

    /** Events of other clients, inferred from gaps in the event sequence numbers of this session's responses. */
    long othersEventCount()
    {
        return othersEventCount;
    }

    /** @param isComplete false if the command may have further events that this session gets no report of. */
    private void onEventSeq(final long responseEventSeq, final boolean isComplete)
    {
        if (responseEventSeq > lastEventSeq)
        {
            othersEventCount += isNextGapForeign ? responseEventSeq - lastEventSeq - 1 : 0;
            lastEventSeq = responseEventSeq;
            isNextGapForeign = isComplete;
        }
    }

    boolean isConnected()
    {
        return isConnected;
    }

    long orderCount()
    {
        return orderCount;
    }

    long rejectCount()
    {
        return rejectCount;
    }

    /** NONE until the first reject. */
    RejectCode lastReject()
    {
        return lastReject;
    }

    /** Unlike {@link #rejectCount()}, it omits cancels and amendments that came after a fill. */
    long orderRejectCount()
    {
        return orderRejectCount;
    }

    RejectCode lastOrderReject()
    {
        return lastOrderReject;
    }

    @Override
    public void onExecutionReport(final ExecutionReportDecoder report)
    {
        // A new quote may expire older quotes by self-trade prevention, and those events are not reported here.
        onEventSeq(
            report.eventSeq(), MarketAccounts.MAKER != report.accountId() || ExecType.CANCELED == report.execType());
    }

    @Override
    public void onCommandResult(final CommandResultDecoder result)
    {
        if (blockingClient.isAwaited(result.correlationId()))
        {
            eventSeq = result.eventSeq();
            // A blocking command may cause many events, and its result names only the last.
            isNextGapForeign = false;
            onEventSeq(eventSeq, true);
        }
        else if (RejectCode.NONE != result.code())
        {
            onEventSeq(result.eventSeq(), true);
            rejectCount++;
            lastReject = result.code();
            if (!TOO_LATE.contains(lastReject))
            {
                orderRejectCount++;
                lastOrderReject = lastReject;
            }
        }
    }

    @Override
    public void onOutcomeUnknown(final long correlationId, final int templateId)
    {
        isOrderLost |= !blockingClient.isAwaited(correlationId);
    }

    @Override
    public void close()
    {
        blockingClient.close();
    }
}
