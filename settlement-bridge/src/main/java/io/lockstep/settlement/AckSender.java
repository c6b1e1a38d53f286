package io.lockstep.settlement;

import io.lockstep.client.Checkpoint;
import io.lockstep.client.ExchangeClient;
import io.lockstep.client.HistoryMark;
import io.lockstep.client.LeaderGuard;
import io.lockstep.client.NoOpListener;
import io.lockstep.client.SeenHistory;
import io.lockstep.settlement.loss.LossRecords;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.sink.SinkPosition;
import io.lockstep.settlement.sink.SinkStatus;
import io.lockstep.util.StoppableLoop;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongBinaryOperator;

/**
 * Sends the cluster a settlement ack about once a second: the highest event that every sink would still hold after a
 * crash of its store. The nodes may purge their recordings below that event. The journal does not count, because it
 * does not survive a power failure.
 */
final class AckSender extends StoppableLoop
{
    private static final Logger LOG = LoggerFactory.getLogger(AckSender.class);
    private static final long ACK_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long CONNECT_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(3);
    /** Acks get no reply, so an open session only has to send keep-alives. */
    private static final long IDLE_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long CONNECTING_IDLE_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);

    private final SettlementConfiguration configuration;
    private final List<SinkStatus> sinks;
    private final JournalingAgent tail;
    private final SettlementAckAgeTracker age = new SettlementAckAgeTracker();
    private final HistoryMark mark;
    private final LeaderGuard guard;
    private final LossRecords losses;
    private boolean hasRequiredSinks;
    private String lastReason = "";
    private volatile boolean connected;
    private volatile long ackedEventSeq;

    /** @param tail bounds the acks: a sink position beyond the tail, or on another chain, is not acknowledged. */
    AckSender(
        final SettlementConfiguration configuration,
        final List<SinkStatus> sinks,
        final JournalingAgent tail,
        final HistoryMark mark)
    {
        super("ack-sender");
        this.configuration = configuration;
        this.sinks = sinks;
        this.tail = tail;
        this.mark = mark;
        guard = LeaderGuardFactory.create(configuration, mark, "settlement acks");
        losses = new LossRecords(configuration.lossDir());
    }

    /** Returns why the leader gets no command from this bridge, or null. */
    String refusal()
    {
        return guard.refusal();
    }

    long ackedEventSeq()
    {
        return ackedEventSeq;
    }

    /** Returns the age of the last acknowledged event: 0 when no later event exists, -1 if unknown. */
    long ackedAgeMs()
    {
        return ackedEventSeq >= tail.position().eventSeq() ? 0 : age.ageMs(System.currentTimeMillis());
    }

    boolean isConnected()
    {
        return connected;
    }

    @Override
    public void run()
    {
        while (!isStopped())
        {
            try (ExchangeClient client = ExchangeClient.connect(new ExchangeClient.Context()
                .ingressEndpoints(configuration.clusterIngress())
                .egressChannel("aeron:udp?endpoint=" + configuration.clusterEgressHost() + ":0|term-length=1m")
                .errorHandler((error) -> LOG.debug("cluster session: {}", error.toString()))
                .aeronDirectoryName(configuration.aeronDir())
                .keyFile(configuration.clusterKeyFile())
                .connectTimeoutNs(CONNECT_TIMEOUT_NS)
                .leaderGuard(guard)
                .listener(new NoOpListener())))
            {
                serve(client);
            }
            catch (final Exception ex)
            {
                if (!isStopped())
                {
                    if (!ex.toString().equals(lastReason))
                    {
                        LOG.warn("ack sender failed; reconnecting: {}", ex.toString());
                    }
                    lastReason = ex.toString();
                    pause(RETRY_NS);
                }
            }
            finally
            {
                connected = false;
            }
        }
    }

    private void serve(final ExchangeClient client)
    {
        long nextNs = System.nanoTime();
        while (!isStopped())
        {
            final int work = client.poll();
            connected = client.isConnected();
            if (connected && System.nanoTime() - nextNs >= 0)
            {
                nextNs = System.nanoTime() + ACK_INTERVAL_NS;
                forgetRecordedLoss();
                acknowledge(client::settlementAck);
            }
            if (0 == work)
            {
                pause(connected && !guard.isHolding() ? IDLE_NS : CONNECTING_IDLE_NS);
            }
        }
    }

    /**
     * Clears the history mark if a loss record lists its event as lost. From then on the record's corrections, and not
     * the leader guard, decide when the exchange opens.
     */
    private void forgetRecordedLoss()
    {
        if (null != guard.refusal())
        {
            final SeenHistory seen = mark.seen();
            if (0 != seen.eventSeq() &&
                losses.covers(new SinkPosition(0, new Checkpoint(seen.eventSeq(), 0, seen.chainHash()))))
            {
                LOG.info("a record lists event {} as lost, so the leader need not have it", seen.eventSeq());
                mark.clear();
            }
        }
    }

    private List<SeenHistory> storedHistories()
    {
        return sinks.stream().map(SinkStatus::position).filter((position) -> !losses.covers(position))
            .map(SinkPosition::checkpoint).distinct().map((last) -> SeenHistory.of(last, last)).toList();
    }

    /** @param sender as {@link ExchangeClient#settlementAck}. */
    void acknowledge(final LongBinaryOperator sender)
    {
        final SinkPosition lowest = JournalingAgent.lowestSynced(sinks);
        final SinkPosition received = tail.position();
        if (null != lowest && !hasRequiredSinks)
        {
            // The stores may be ahead of the history mark, which is lost if the journal's directory is lost.
            hasRequiredSinks = true;
            guard.alsoRequire(this::storedHistories);
        }
        if (tail.eventTimeMs() > 0)
        {
            age.received(received.eventSeq(), tail.eventTimeMs());
        }
        // A fail-over can lose an ack, and a restore all recent ones. A lag limit would then stop the exchange, so
        // the position is always sent. The nodes ignore one that is not above theirs.
        if (null != lowest && lowest.eventSeq() > 0 &&
            lowest.chainId() == received.chainId() && lowest.eventSeq() <= received.eventSeq() &&
            sender.applyAsLong(lowest.eventSeq(), lowest.checkpoint().position()) >= 0)
        {
            age.acknowledged(lowest.eventSeq());
            ackedEventSeq = Math.max(ackedEventSeq, lowest.eventSeq());
        }
    }
}
