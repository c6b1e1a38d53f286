package io.lockstep.deploy.chaos;

import io.lockstep.client.ExchangeClient;
import io.lockstep.client.NoOpListener;
import io.lockstep.deploy.chaos.topology.Endpoints;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.sbe.client.CommandResultDecoder;
import io.lockstep.sbe.client.ExecutionReportDecoder;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.util.UncheckedIo;
import org.agrona.CloseHelper;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** An SBE session that notes each response in its {@link TrackedCommand}. Used by one thread at a time. */
abstract class TrackedSession extends NoOpListener implements AutoCloseable
{
    private static final long REPLY_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);

    ExchangeClient client;

    private final Map<Long, TrackedCommand> pending = new HashMap<>();

    final void connect(final Endpoints endpoints, final Path aeronDir, final int maxInFlight)
    {
        client = ExchangeClient.connect(endpoints.session(aeronDir)
            .connectTimeoutNs(REPLY_TIMEOUT_NS)
            .replyTimeoutNs(REPLY_TIMEOUT_NS)
            .maxInFlight(maxInFlight)
            .errorHandler((error) -> log(endpoints.instance(), error))
            .listener(this));
    }

    /** Logs a client error. The client retries by itself. */
    private static void log(final Instance instance, final Throwable error)
    {
        UncheckedIo.run(() -> Files.writeString(instance.log("clients"), Instant.now() + " " + error + "\n",
            StandardOpenOption.CREATE, StandardOpenOption.APPEND));
    }

    final void track(final long correlationId, final TrackedCommand command)
    {
        pending.put(correlationId, command);
    }

    /** @param code {@code NONE} if the command was applied. */
    abstract void onAnswer(RejectCode code);

    abstract void onUnknown(TrackedCommand command);

    private void complete(final long correlationId, final RejectCode code, final long orderId)
    {
        final TrackedCommand command = pending.remove(correlationId);
        if (null != command)
        {
            command.onAnswer(RejectCode.NONE == code ? TrackedCommand.Answer.APPLIED : TrackedCommand.Answer.REJECTED,
                orderId, System.nanoTime());
            onAnswer(code);
        }
    }

    @Override
    public final void onExecutionReport(final ExecutionReportDecoder report)
    {
        // Reports for the matched resting orders may come first.
        if (Bool.TRUE == report.lastOfCommand())
        {
            Optional.ofNullable(pending.get(report.correlationId()))
                .ifPresent((command) -> command.onAcknowledged(report.eventSeq()));
            complete(report.correlationId(), RejectCode.NONE, report.orderId());
        }
    }

    @Override
    public final void onCommandResult(final CommandResultDecoder result)
    {
        complete(result.correlationId(), result.code(), 0);
    }

    @Override
    public final void onOutcomeUnknown(final long correlationId, final int templateId)
    {
        // Keep the command pending: a response may still arrive.
        Optional.ofNullable(pending.get(correlationId)).ifPresent(this::onUnknown);
    }

    @Override
    public final void close()
    {
        CloseHelper.quietClose(client);
    }
}
