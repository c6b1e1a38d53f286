package io.lockstep.settlement.loss;

import io.lockstep.client.ExchangeClient;
import io.lockstep.client.ExchangeCommands;
import io.lockstep.client.ExchangeListener;
import io.lockstep.tools.BlockingClient;
import io.lockstep.tools.Reply;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/** Sends one command at a time, and waits for its result. Single-threaded. */
final class CommandSender implements AutoCloseable
{
    private static final long TIMEOUT_S = 60;
    private static final long IDLE_NS = TimeUnit.MICROSECONDS.toNanos(50);

    private final BlockingClient client;
    private long sentNs;

    /** @param connector connects a client that has the given listener. */
    CommandSender(final Function<ExchangeListener, ExchangeClient> connector)
    {
        client = new BlockingClient(connector, new BlockingClient.Options().resendUnknown().afterPoll(this::afterPoll));
    }

    /** A command whose outcome is unknown is sent again, so it must be idempotent. */
    Reply send(final ToLongFunction<ExchangeCommands> command)
    {
        sentNs = System.nanoTime();
        return client.send(command::applyAsLong);
    }

    private void afterPoll(final int workCount)
    {
        if (System.nanoTime() - sentNs > TimeUnit.SECONDS.toNanos(TIMEOUT_S))
        {
            throw new LossException(
                "the cluster has not answered for " + TIMEOUT_S + " s; run apply again to continue");
        }
        if (0 == workCount)
        {
            LockSupport.parkNanos(IDLE_NS);
        }
    }

    @Override
    public void close()
    {
        client.close();
    }
}
