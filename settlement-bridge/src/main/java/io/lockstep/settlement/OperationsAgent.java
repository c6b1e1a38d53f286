package io.lockstep.settlement;

import io.lockstep.client.HistoryMark;
import io.lockstep.client.LeaderGuard;
import io.lockstep.client.SeenHistory;
import io.lockstep.settings.KeyLine;
import io.lockstep.settlement.kafka.KafkaTopics;
import io.lockstep.settlement.kafka.TopicTailReader;
import io.lockstep.settlement.loss.LossRecords;
import io.lockstep.settlement.operations.BalanceOperationsConsumer;
import io.lockstep.settlement.operations.OperationCounts;
import io.lockstep.settlement.sink.RefusalTracker;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.sink.SinkPosition;
import io.lockstep.settlement.sink.SinkStatus;
import io.lockstep.util.StoppableLoop;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.List;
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
    private final LeaderGuard guard;
    private final SinkStatus status = new SinkStatus();
    private final RefusalTracker refusals = new RefusalTracker();
    private final OperationCounts counts = new OperationCounts();
    private final Consumer<BalanceOperationsConsumer.FailPoint> failPoints = FailPoints.fromProperty();
    private volatile long workedNs = System.nanoTime();

    OperationsAgent(final SettlementConfiguration configuration, final HistoryMark mark)
    {
        super("operations");
        this.configuration = configuration;
        losses = new LossRecords(configuration.lossDir());
        guard = LeaderGuardFactory.create(configuration, mark, KafkaTopics.BALANCE_OPERATIONS);
    }

    /** Returns why the leader gets no operation, or null. */
    String refusal()
    {
        return guard.refusal();
    }

    /** Whether the key is the one that {@code lockstep keys --create} makes for the administrator. */
    boolean hasAdministratorsKey()
    {
        try
        {
            return "admin".equals(KeyLine.read(configuration.operationsKeyFile()).name());
        }
        catch (final IOException | IllegalArgumentException ex)
        {
            // The status names the fault of an unreadable key.
            return false;
        }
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
                // Wait for the corrections: an operation could be rejected permanently because its account or deposit
                // has not been restored yet.
                status.paused("until no correction of the restore is open; see lockstep loss status");
                pause(RETRY_NS);
                continue;
            }
            try (BalanceOperationsConsumer operations = open())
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

    /**
     * Opens the consumer, and makes the guard also require Kafka's last event. Kafka may be ahead of the history mark,
     * which is lost if the journal's directory is lost.
     */
    private BalanceOperationsConsumer open() throws Exception
    {
        try (TopicTailReader tails = new TopicTailReader(configuration))
        {
            final List<SinkPosition> last =
                tails.lastTwoPositions(new TopicPartition(configuration.kafkaTopic(KafkaTopics.ENGINE_OUTPUTS), 0));
            final List<SeenHistory> stored = last.isEmpty() || losses.covers(last.get(1)) ?
                List.of() : List.of(SeenHistory.of(last.get(0).checkpoint(), last.get(1).checkpoint()));
            guard.alsoRequire(() -> stored);
        }
        return new BalanceOperationsConsumer(configuration, guard, this::isStopped, this::onWithheld, failPoints);
    }

    /**
     * Reports that the cluster withholds a result. The bridge stays ready, because nothing is wrong with it and a
     * restart would not help.
     */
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
