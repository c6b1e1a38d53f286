package io.lockstep.node.standby;

import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.client.EgressListener;
import io.aeron.driver.MediaDriver;
import io.lockstep.net.MediaDrivers;
import io.lockstep.net.UdpSettings;
import io.lockstep.sbe.client.AttributedCommandEncoder;
import io.lockstep.sbe.client.CloseExchangeEncoder;
import io.lockstep.sbe.client.CommandResultDecoder;
import io.lockstep.sbe.common.ClosureReason;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.proof.ProofEnvelope;
import io.lockstep.sbe.proof.ProofSigner;
import io.lockstep.util.Threads;
import io.lockstep.util.UncheckedIo;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Closes the old cluster as superseded whenever it has a leader and is not closed for that reason. It runs on a thread
 * of its own, because connecting to a failing cluster takes seconds.
 */
final class SiteFence implements AutoCloseable
{
    private static final Logger LOG = LoggerFactory.getLogger(SiteFence.class);
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long CORRELATION_ID = 1;

    private final Thread thread = new Thread(this::run, "site-fence");
    private final StandbyConfiguration configuration;
    private final StandbyFolder folder;
    private final SiteMonitor site;
    private volatile boolean isClosed;

    SiteFence(final StandbyConfiguration configuration, final StandbyFolder folder, final SiteMonitor site)
    {
        this.configuration = configuration;
        this.folder = folder;
        this.site = site;
    }

    /** Starts fencing, unless it has started. */
    void start()
    {
        if (Thread.State.NEW == thread.getState())
        {
            thread.start();
        }
    }

    /** The nodes that answer, without those of the promoted cluster, which may have taken over the old host names. */
    List<NodeReport> oldNodes()
    {
        return UncheckedIo.get(() ->
        {
            final String successor = folder.successor();
            return site.reports().stream().filter((node) -> !node.restoreId().equals(successor)).toList();
        });
    }

    private void run()
    {
        while (!isClosed)
        {
            long pauseNs = INTERVAL_NS;
            try
            {
                final NodeReport leader = NodeReport.leader(oldNodes());
                if (null != leader && !leader.isSuperseded())
                {
                    pauseNs = RETRY_NS;
                    report(closeCluster(leader.nodeId()));
                }
            }
            catch (final RuntimeException ex)
            {
                LOG.error("cannot close the old cluster; retrying: {}", ex.getMessage());
                pauseNs = RETRY_NS;
            }
            LockSupport.parkNanos(pauseNs);
        }
    }

    private static void report(final RejectCode code)
    {
        if (RejectCode.NONE == code)
        {
            LOG.warn("the old cluster was running, and is now closed as superseded");
        }
        else
        {
            LOG.error("the old cluster rejects its closure with {}, and trades on; stop its nodes. A closure needs " +
                "feature level 7", code);
        }
    }

    private RejectCode closeCluster(final int leaderId)
    {
        final ProofSigner signer = new ProofSigner();
        final RejectCode[] result = new RejectCode[1];
        final EgressListener listener = (sessionId, timestamp, buffer, offset, length, header) ->
        {
            final MessageHeaderDecoder message = new MessageHeaderDecoder().wrap(buffer, offset);
            if (CommandResultDecoder.TEMPLATE_ID == message.templateId())
            {
                result[0] = new CommandResultDecoder().wrapAndApplyHeader(buffer, offset, message).code();
            }
        };
        final UdpSettings udp = configuration.asMember(configuration.dataDir()).udp();
        try (MediaDriver driver =
            MediaDriver.launch(udp.configure(MediaDrivers.context(configuration.aeronDirectoryName() + "-fence")));
            AeronCluster cluster = AeronCluster.connect(new AeronCluster.Context()
                .aeronDirectoryName(driver.aeronDirectoryName())
                .ingressChannel("aeron:udp?term-length=128k")
                .ingressEndpoints(leaderId + "=" + configuration.nodes().get(leaderId).ingressEndpoint())
                .egressChannel("aeron:udp?term-length=128k|endpoint=" + configuration.self().host() + ":0")
                .credentialsSupplier(configuration.fenceCredentials().withProof(signer))
                .errorHandler((ex) -> LOG.warn("{}", ex.toString()))
                .egressListener(listener)
                .messageTimeoutNs(TIMEOUT_NS)))
        {
            final MutableDirectBuffer command = new ExpandableArrayBuffer();
            final int commandLength = encode(command);
            final DirectBuffer message =
                signer.hasKey() ? signer.sign(cluster.clusterSessionId(), command, 0, commandLength) : command;
            final int length = (signer.hasKey() ? ProofEnvelope.LENGTH : 0) + commandLength;
            final long deadlineNs = System.nanoTime() + TIMEOUT_NS;
            final IdleStrategy idleStrategy = new SleepingMillisIdleStrategy(1);
            for (boolean isSent = false; null == result[0]; idleStrategy.idle(cluster.pollEgress()))
            {
                isSent = isSent || cluster.offer(message, 0, length) > 0;
                if (System.nanoTime() - deadlineNs > 0)
                {
                    throw new IllegalStateException("no reply from node " + leaderId);
                }
            }
            return result[0];
        }
    }

    private static int encode(final MutableDirectBuffer buffer)
    {
        final MessageHeaderEncoder header = new MessageHeaderEncoder();
        final int offset = new AttributedCommandEncoder().wrapAndApplyHeader(buffer, 0, header)
            .correlationId(CORRELATION_ID).requestedBy("standby").reason("another site was promoted").limit();
        return new CloseExchangeEncoder().wrapAndApplyHeader(buffer, offset, header)
            .correlationId(CORRELATION_ID).idFloor(0).reason(ClosureReason.SUPERSEDED).limit();
    }

    @Override
    public void close()
    {
        isClosed = true;
        LockSupport.unpark(thread);
        Threads.join(thread);
    }
}
