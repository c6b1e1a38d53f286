package io.lockstep.settlement;

import io.lockstep.settlement.loss.LossRecords;
import io.lockstep.settlement.operations.BalanceOperationsConsumer;
import io.lockstep.settlement.operations.OperationCounts;
import io.lockstep.settlement.sink.RefusalTracker;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.sink.SinkStatus;
import io.lockstep.util.StoppableLoop;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Runs {@link BalanceOperationsConsumer} on its own thread, and reopens it after any failure. */
final class OperationsAgent extends StoppableLoop
{
    private static final Logger LOG = LoggerFactory.getLogger(OperationsAgent.class);
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);

    private final SettlementConfiguration configuration;
    private final LossRecords losses;
    private final SinkStatus status = new SinkStatus();
    private final RefusalTracker refusals = new RefusalTracker();
    private final OperationCounts counts = new OperationCounts();
    private final Consumer<BalanceOperationsConsumer.FailPoint> failPoints = FailPoints.fromProperty();
    private volatile long workedNs = System.nanoTime();

    OperationsAgent(final SettlementConfiguration configuration)
    {
        super("operations");
        this.configuration = configuration;
        losses = new LossRecords(configuration.lossDir());
    }

    SinkStatus status()
    {
        return status;
    }

    OperationCounts counts()
    {
        return counts;
    }

    /** Returns the time since the last successful poll. This reveals a hung thread, whose status would stay RUNNING. */
    long stalledNs()
    {
        return System.nanoTime() - workedNs;
    }

    @Override
    public void run()
    {
        while (!isStopped())
        {
            if (losses.hasOpenCorrections())
            {
                // An operation might be rejected for good for want of an account or a deposit that is yet to return.
                status.paused("until no correction of the restore is open; see lockstep loss status");
                pause(RETRY_NS);
                continue;
            }
            try (BalanceOperationsConsumer operations =
                new BalanceOperationsConsumer(configuration, this::isStopped, this::onWithheld, failPoints))
            {
                while (!isStopped() && !losses.hasOpenCorrections())
                {
                    operations.poll(counts);
                    if (operations.isWorking())
                    {
                        status.running();
                        workedNs = System.nanoTime();
                    }
                }
            }
            catch (final Exception | Error ex)
            {
                // An Error, such as a codec's missing native library, would kill the thread while its state is RUNNING.
                onFailure(ex);
            }
        }
    }

    /** The bridge stays ready, because nothing is wrong with it and a restart would not help. */
    private void onWithheld(final String reason)
    {
        if (!reason.equals(status.error()))
        {
            LOG.warn("balance.operations waits: {}", reason);
        }
        status.paused(reason);
    }

    private void onFailure(final Throwable ex)
    {
        if (!isStopped())
        {
            final String refusal = refusals.onFailure(ex, workedNs, System.nanoTime());
            final String reason =
                null != refusal ? refusal : (ex instanceof ExecutionException ? ex.getCause() : ex).toString();
            if (!reason.equals(status.error()))
            {
                LOG.warn("balance.operations consumer failed; reopening: {}", reason);
            }
            if (null == refusal)
            {
                status.retrying(reason);
            }
            else
            {
                status.halted(reason);
            }
            pause(RETRY_NS);
        }
    }
}
