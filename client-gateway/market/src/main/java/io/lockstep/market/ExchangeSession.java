package io.lockstep.market;

import io.lockstep.client.ExchangeClient;
import io.lockstep.client.ExchangeListener;
import io.lockstep.idle.WakeupGroup;
import io.lockstep.sbe.client.BalanceReportDecoder;
import io.lockstep.sbe.client.CommandResultDecoder;
import io.lockstep.sbe.client.ExecutionReportDecoder;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.ExecType;
import io.lockstep.sbe.common.RejectCode;
import org.agrona.concurrent.IdleStrategy;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.ToLongFunction;

/**
 * A session with the exchange that either asks and waits, or sends orders and counts their answers. Single-threaded;
 * the figures may be read by any thread.
 */
final class ExchangeSession implements ExchangeListener, AutoCloseable
{
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(250);

    private final ExchangeClient client;
    private final IdleStrategy idleStrategy;
    private final BooleanSupplier isStopped;
    private final Map<Integer, Balance> balances = new HashMap<>();
    private long awaited = ExchangeClient.BACK_PRESSURED;
    private boolean isAnswered;
    private boolean isOrderLost;
    private RejectCode answer;
    private long eventSeq;
    private long lastEventSeq;
    private boolean wasAllTold;
    private long othersEventCount;
    private volatile long orderCount;
    private volatile long refusedCount;
    private volatile RejectCode lastRefusal = RejectCode.NONE;
    private volatile boolean isConnected;

    /**
     * Start to connect; this does not wait for the exchange.
     *
     * @param context   of the client, all but the listener.
     * @param wakeups   of the client's media driver.
     * @param isStopped ends whatever waits for the exchange, by a {@link StoppedException}.
     */
    ExchangeSession(final ExchangeClient.Context context, final WakeupGroup wakeups, final BooleanSupplier isStopped)
    {
        idleStrategy = wakeups.newAgent((streamId) -> true);
        this.isStopped = isStopped;
        client = ExchangeClient.connect(context.listener(this).connectTimeoutNs(0));
    }

    /**
     * A balance.
     *
     * @param available minor units that can be used.
     * @param held      minor units that open orders hold.
     * @param version   one more with every change.
     */
    record Balance(long available, long held, long version)
    {
        /** Of an asset that the account never had. */
        static final Balance NONE = new Balance(0, 0, 0);
    }

    /** Thrown out of a wait when the process is shutting down. */
    static final class StoppedException extends RuntimeException
    {
        private static final long serialVersionUID = 1;

        StoppedException()
        {
            super("told to stop");
        }
    }

    /**
     * Send one command until there is an answer. It must be safe to repeat.
     *
     * @param command sends it with the client it is given, and returns what that returned.
     * @return NONE when it was applied, now or before.
     */
    RejectCode ask(final ToLongFunction<ExchangeClient> command)
    {
        awaited = ExchangeClient.BACK_PRESSURED;
        isAnswered = false;
        while (!isAnswered)
        {
            if (awaited < 0)
            {
                awaited = command.applyAsLong(client);
            }
            poll();
        }
        return answer;
    }

    /** The last event when the last question was answered. */
    long eventSeq()
    {
        return eventSeq;
    }

    /**
     * Ask for the balances of an account.
     *
     * @param accountId of it.
     * @return them by asset id, those that the account ever had.
     */
    Map<Integer, Balance> balances(final long accountId)
    {
        final RejectCode code = ask((exchange) ->
        {
            balances.clear();
            return exchange.queryBalances(accountId);
        });
        if (RejectCode.NONE != code)
        {
            throw new MarketException("balances of account " + accountId + " are refused: " + code);
        }
        return Map.copyOf(balances);
    }

    /**
     * Send an order without waiting for its answer.
     *
     * @param command to send.
     * @return false when it must be tried again.
     */
    boolean offer(final OrderCommand command)
    {
        if (command.send(client) < 0)
        {
            return false;
        }
        orderCount++;
        return true;
    }

    /** Receive answers, or rest a little when there are none. */
    void poll()
    {
        if (0 == receive())
        {
            rest();
        }
    }

    /**
     * Receive answers.
     *
     * @return 0 when there are none.
     */
    int receive()
    {
        final int workCount = client.poll();
        isConnected = client.isConnected();
        return workCount;
    }

    /** Sleep until a message comes, or for a little. */
    void rest()
    {
        if (isStopped.getAsBoolean())
        {
            throw new StoppedException();
        }
        idleStrategy.idle(0);
    }

    /** Wait a moment before what was refused is asked for again. */
    void pause()
    {
        final long beginNs = System.nanoTime();
        while (System.nanoTime() - beginNs < PAUSE_NS)
        {
            poll();
        }
    }

    /** Have all orders been answered? */
    boolean isQuiet()
    {
        return 0 == client.inFlight();
    }

    /** Was the fate of an order never told since this was last asked? */
    boolean takeOrderLost()
    {
        final boolean isLost = isOrderLost;
        isOrderLost = false;
        return isLost;
    }

    /** Events that others caused between two steps of the market. */
    long othersEventCount()
    {
        return othersEventCount;
    }

    /**
     * Count what came between two answers.
     *
     * @param answerEventSeq event that is answered with.
     * @param isAllTold      whether the command has no events but those that are answered with.
     */
    private void see(final long answerEventSeq, final boolean isAllTold)
    {
        if (answerEventSeq > lastEventSeq)
        {
            othersEventCount += wasAllTold ? answerEventSeq - lastEventSeq - 1 : 0;
            lastEventSeq = answerEventSeq;
            wasAllTold = isAllTold;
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

    long refusedCount()
    {
        return refusedCount;
    }

    /** NONE when nothing was refused yet. */
    RejectCode lastRefusal()
    {
        return lastRefusal;
    }

    @Override
    public void onExecutionReport(final ExecutionReportDecoder report)
    {
        // Orders are not followed: the flow goes on whatever becomes of them.
        // A quote may end older ones that it meets, and nobody is told of these.
        see(report.eventSeq(), Accounts.MAKER != report.accountId() || ExecType.CANCELED == report.execType());
    }

    @Override
    public void onCommandResult(final CommandResultDecoder result)
    {
        if (result.correlationId() == awaited)
        {
            answer = result.code();
            eventSeq = result.eventSeq();
            // One question may cause many events, and the answer tells the last of them only.
            wasAllTold = false;
            see(eventSeq, true);
            isAnswered = true;
        }
        else if (RejectCode.NONE != result.code())
        {
            see(result.eventSeq(), true);
            refusedCount++;
            lastRefusal = result.code();
        }
    }

    @Override
    public void onBalanceReport(final BalanceReportDecoder report)
    {
        if (report.correlationId() == awaited)
        {
            final boolean isLast = Bool.TRUE == report.lastOfCommand();
            for (final BalanceReportDecoder.BalancesDecoder each : report.balances())
            {
                balances.put(each.assetId(), new Balance(each.available(), each.held(), each.version()));
            }
            if (isLast)
            {
                answer = RejectCode.NONE;
                isAnswered = true;
            }
        }
    }

    @Override
    public void onOutcomeUnknown(final long correlationId, final int templateId)
    {
        if (correlationId == awaited)
        {
            awaited = ExchangeClient.BACK_PRESSURED;
        }
        else
        {
            isOrderLost = true;
        }
    }

    @Override
    public void close()
    {
        client.close();
    }
}
