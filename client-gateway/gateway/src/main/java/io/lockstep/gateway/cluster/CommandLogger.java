package io.lockstep.gateway.cluster;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

import java.util.concurrent.TimeUnit;

/**
 * Logs one line per command, with the ids that locate its events in the bridge's log and in the stores. The Logback
 * configuration enables it.
 */
final class CommandLogger
{
    private static final Logger LOGGER = LoggerFactory.getLogger("io.lockstep.gateway.commands");

    private CommandLogger()
    {
    }

    static void write(final ClusterCommand command, final Outcome outcome, final long durationNs)
    {
        if (!LOGGER.isInfoEnabled())
        {
            return;
        }
        final LoggingEventBuilder line = LOGGER.atInfo()
            .addKeyValue("command", command.name())
            .addKeyValue("outcome", outcome.kind())
            .addKeyValue("micros", TimeUnit.NANOSECONDS.toMicros(durationNs));
        if (command.accountId() > 0)
        {
            line.addKeyValue("accountId", command.accountId());
        }
        if (null != command.requestId())
        {
            line.addKeyValue("requestId", command.requestId());
        }
        if (null != outcome.order())
        {
            line.addKeyValue("orderId", outcome.order().orderId());
        }
        if (Outcome.Kind.REJECTED == outcome.kind())
        {
            line.addKeyValue("reject", outcome.reject());
        }
        if (0 != outcome.eventSeq())
        {
            line.addKeyValue("eventSeq", outcome.eventSeq());
        }
        line.log("command answered");
    }
}
