package io.lockstep.benchmarks.load;

import io.lockstep.client.ExchangeClient;

/** Turns a command of the load into a call of the SBE client. */
public interface OrderSender
{
    /** @return the correlation id, or a negative value if nothing was sent. */
    long send(ExchangeClient client, String runId, ScheduledCommand command);
}
