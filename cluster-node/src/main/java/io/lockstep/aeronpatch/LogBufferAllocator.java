package io.lockstep.aeronpatch;

import io.aeron.Aeron;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.driver.Configuration;
import io.aeron.driver.CongestionControl;
import io.aeron.driver.DriverConductor;
import io.aeron.driver.FlowControlSupplier;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.NetworkPublication;
import io.aeron.driver.StaticWindowCongestionControl;
import io.aeron.driver.buffer.FileStoreLogFactory;
import io.aeron.driver.buffer.LogFactory;
import io.aeron.driver.buffer.RawLog;
import io.aeron.driver.media.UdpChannel;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.aeron.exceptions.AeronEvent;
import io.lockstep.aeronpatch.LogBufferBudget.Priority;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.ringbuffer.RingBuffer;
import org.agrona.concurrent.status.CountersManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.File;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/**
 * Creates the log buffers of a node's media driver, always sparse, and gives each its priority in a
 * {@link LogBufferBudget}.
 * <p>
 * Aeron leaks the socket of a publication that fails. So the request for one is rejected instead, by
 * {@link #admitsRequest}. Any thread may call the package-private methods and read the counts. All else runs on the
 * driver's conductor.
 */
public final class LogBufferAllocator implements LogFactory
{
    /** The term length of replies, and the one that clients should send with. */
    public static final int SESSION_TERM_LENGTH = 1024 * 1024;
    public static final int LOG_TERM_LENGTH = 16 * 1024 * 1024;

    private static final Logger LOG = LoggerFactory.getLogger(LogBufferAllocator.class);
    private static final int INGRESS_STREAM_ID = AeronCluster.Configuration.ingressStreamId();
    private static final int ARCHIVE_STREAM_ID = AeronArchive.Configuration.controlStreamId();
    private static final int CONSENSUS_STREAM_ID = ConsensusModule.Configuration.consensusStreamId();
    /** A buffer takes up to nine of the driver's 65,536 counters. */
    private static final int MAX_BUFFERS = 5_000;
    /**
     * Limits the driver's command queue to a few hundred commands, because the budget does not see the publications
     * that wait in that queue.
     */
    private static final int MAX_QUEUED_BYTES = 64 * 1024;
    /**
     * How far a frame may lie beyond the receiver window. Aeron accepts half a term, and would then clean all of that
     * in one duty cycle.
     */
    private static final int MAX_OVERRUN_BYTES = 2 * DatagramLengthFilter.MAX_PADDING_LENGTH;
    private static final long WARNING_INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);

    private final AtomicLong nextWarningNs = new AtomicLong(System.nanoTime());
    private final AtomicLong evictionCount = new AtomicLong();
    private final AtomicLong rejectionCount = new AtomicLong();
    private final LogBufferBudget budget;
    private final MemberAddressTracker members;
    private MediaDriver.Context context;
    private LogFactory files;
    private long newestPublicationId = Aeron.NULL_VALUE;
    private BudgetedLog newestImage;
    private UdpChannel newestChannel;
    private int newestStreamId;

    public LogBufferAllocator(final File aeronDir, final MemberAddressTracker members)
    {
        this(new LogBufferBudget(nearestExisting(aeronDir).getTotalSpace(),
            () -> freeBytes(aeronDir), MAX_BUFFERS), members);
    }

    LogBufferAllocator(final LogBufferBudget budget, final MemberAddressTracker members)
    {
        this.budget = budget;
        this.members = members;
    }

    /** A file that does not exist reports no space. */
    public static File nearestExisting(final File file)
    {
        final File absolute = file.getAbsoluteFile();
        return absolute.exists() ? absolute : nearestExisting(absolute.getParentFile());
    }

    /** The directory may be deleted under a running node, as by systemd's RemoveIPC. */
    private static long freeBytes(final File aeronDir)
    {
        final long bytes = aeronDir.getUsableSpace();
        return bytes > 0 ? bytes : nearestExisting(aeronDir).getUsableSpace();
    }

    public MediaDriver.Context install(final MediaDriver.Context driver)
    {
        context = driver;
        files = null;
        try
        {
            Reflection.field(MediaDriver.Context.class, "logFactory").set(driver, this);
        }
        catch (final ReflectiveOperationException ex)
        {
            throw Reflection.unreachable(ex);
        }
        return driver
            .nameResolver(members)
            .unicastFlowControlSupplier(notingChannel(Configuration.unicastFlowControlSupplier()))
            .multicastFlowControlSupplier(notingChannel(Configuration.multicastFlowControlSupplier()))
            .congestControlSupplier(this::admitImage);
    }

    /** The free shared memory, less what the Raft log and the events will still touch. It may be negative. */
    public long spareBytes()
    {
        return budget.spareBytes();
    }

    public long evictionCount()
    {
        return evictionCount.get();
    }

    /** Each attempt counts. A sender repeats its attempt to connect several times a second. */
    public long rejectionCount()
    {
        return rejectionCount.get();
    }

    /** Whether there is room for a publication that answers a request from this image. If not, it logs why. */
    boolean admitsRequest(final long imageId)
    {
        return admits(imageId, budget::lack);
    }

    boolean admitsReplay(final long imageId)
    {
        return admits(imageId, budget::lackForReplay);
    }

    private boolean admits(final long imageId, final Function<Priority, String> lackOfMemory)
    {
        final BudgetedLog image = budget.find(imageId);
        final Priority priority = null == image ? Priority.CLIENT : image.priority();
        final int queuedBytes = ((RingBuffer)read(context, "toDriverCommands")).size();
        // Clients can fill the queue up to their limit, so peers get twice that limit and are still admitted.
        final int limitBytes = Priority.PEER == priority ? 2 * MAX_QUEUED_BYTES : MAX_QUEUED_BYTES;
        final String lack = Priority.NODE != priority && queuedBytes > limitBytes ?
            "the media driver has " + queuedBytes + " bytes of commands queued, and the limit is " + limitBytes :
            lackOfMemory.apply(priority);
        if (null != lack)
        {
            rejectionCount.incrementAndGet();
            final long nowNs = System.nanoTime();
            final long dueNs = nextWarningNs.get();
            if (nowNs - dueNs >= 0 && nextWarningNs.compareAndSet(dueNs, nowNs + WARNING_INTERVAL_NS))
            {
                LOG.warn("rejected a request for a session or a replay: {}", lack);
            }
        }
        return null == lack;
    }

    boolean exists(final long imageId)
    {
        return null != budget.find(imageId);
    }

    /** This image is then evicted only after those whose senders have not logged on. */
    void onAuthenticated(final long imageId)
    {
        final BudgetedLog image = budget.find(imageId);
        if (null != image)
        {
            image.authenticate();
        }
    }

    /** The driver asks for a UDP publication's flow control just before its buffer. */
    private FlowControlSupplier notingChannel(final FlowControlSupplier supplier)
    {
        return (channel, streamId, registrationId) ->
        {
            newestPublicationId = registrationId;
            newestChannel = channel;
            newestStreamId = streamId;
            return supplier.newInstance(channel, streamId, registrationId);
        };
    }

    @Override
    public RawLog newPublication(final long id, final int termLength, final boolean isSparse)
    {
        // A session that an earlier release has opened may still ask for a file that is not sparse.
        final BudgetedLog log = new BudgetedLog(budget, id, files().newPublication(id, termLength, true), false);
        if (newestPublicationId == id)
        {
            final String channel = newestChannel.originalUriString();
            log.classify(priorityOfPublication(newestChannel, newestStreamId, termLength), (reason) ->
            {
                evictionCount.incrementAndGet();
                LOG.warn("closed the stream to {}, whose buffer uses {} bytes: {}", channel, log.usedBytes(), reason);
                stopPublication(id);
            });
        }
        return budget.add(log);
    }

    private Priority priorityOfPublication(final UdpChannel channel, final int streamId, final int termLength)
    {
        final boolean isToMember = members.isMember(channel.remoteData());
        // A tag identifies the leader's log. A client cannot use one, because ReplyChannelFilter removes it.
        if (channel.hasTag() ||
            isToMember && (StoredRecording.LOG_STREAM_ID == streamId || CONSENSUS_STREAM_ID == streamId))
        {
            return Priority.NODE;
        }
        // Long terms get only client priority. Otherwise the replays of consumers on a member's host would be evicted
        // later than every session.
        return isToMember && termLength < LOG_TERM_LENGTH ? Priority.PEER : Priority.CLIENT;
    }

    @Override
    public RawLog newImage(final long id, final int termLength, final boolean isSparse)
    {
        newestImage = new BudgetedLog(budget, id, files().newImage(id, termLength, true), true);
        return newestImage;
    }

    /** The driver asks for an image's congestion control just after its buffer, and drops the image on an exception. */
    private CongestionControl admitImage(
        final long imageId,
        final UdpChannel channel,
        final int streamId,
        final int sessionId,
        final int termLength,
        final int mtuLength,
        final InetSocketAddress controlAddress,
        final InetSocketAddress source,
        final NanoClock clock,
        final MediaDriver.Context driver,
        final CountersManager counters)
    {
        final Priority priority = priorityOfImage(streamId, termLength, source);
        budget.poll(driver.nanoClock().nanoTime(), 0);
        final String lack = budget.lack(priority);
        if (null != lack)
        {
            rejectionCount.incrementAndGet();
            throw new AeronEvent("rejected a connection from " + source + ": " + lack);
        }
        final BudgetedLog log = budget.add(newestImage);
        log.classify(priority, (reason) ->
        {
            evictionCount.incrementAndGet();
            LOG.warn("disconnected {}, whose buffer with term-length={} uses {} bytes: {}",
                source, termLength, log.usedBytes(), reason);
            rejectImage(imageId, "disconnected with term-length=" + termLength + ": " + reason);
        });

        return new StaticWindowCongestionControl(imageId, channel, streamId, sessionId, termLength, mtuLength,
            controlAddress, source, clock, driver, counters)
        {
            private long lastConsumed = Long.MAX_VALUE;

            @Override
            public long onTrackRebuild(
                final long nowNs,
                final long consumed,
                final long acknowledged,
                final long highest,
                final long rebuiltBefore,
                final long rebuilt,
                final boolean hasLoss)
            {
                log.onReceived(acknowledged, Math.max(highest, rebuilt));
                final long overrunBytes = highest - acknowledged - maxWindowLength();
                if (overrunBytes > MAX_OVERRUN_BYTES && Priority.NODE != priority && !log.isEvicted())
                {
                    log.evict("it sent " + overrunBytes + " bytes beyond its window, and the limit is " +
                        MAX_OVERRUN_BYTES);
                }
                budget.poll(nowNs, consumed > lastConsumed ? consumed - lastConsumed : 0);
                lastConsumed = consumed;
                return super.onTrackRebuild(nowNs, consumed, acknowledged, highest, rebuiltBefore, rebuilt, hasLoss);
            }
        };
    }

    private Priority priorityOfImage(final int streamId, final int termLength, final InetSocketAddress source)
    {
        if (ARCHIVE_STREAM_ID == streamId || CONSENSUS_STREAM_ID == streamId)
        {
            if (termLength > SESSION_TERM_LENGTH)
            {
                return Priority.ANONYMOUS;
            }
            if (CONSENSUS_STREAM_ID == streamId && members.isMember(source))
            {
                return Priority.NODE;
            }
            // A member may send from another address than it listens on, and consensus has no logon.
            return CONSENSUS_STREAM_ID == streamId || members.isMember(source) ? Priority.PEER : Priority.ANONYMOUS;
        }
        return INGRESS_STREAM_ID == streamId ? Priority.ANONYMOUS : Priority.NODE;
    }

    /** The receiver ignores the image's datagrams from now on, and sends the reason to its sender. */
    private void rejectImage(final long imageId, final String reason)
    {
        final Object receiver = read(context, "receiverProxy");
        try
        {
            Reflection.method(receiver.getClass(), "rejectImage", long.class, long.class, String.class)
                .invoke(receiver, imageId, 0L, reason);
        }
        catch (final ReflectiveOperationException ex)
        {
            throw Reflection.unreachable(ex);
        }
    }

    /**
     * Runs a revoked publication's timer at once. The driver would act on the revocation only after a second, which is
     * long enough for a replay to fill its buffer.
     */
    private void stopPublication(final long id)
    {
        final DriverConductor conductor =
            (DriverConductor)read(read(context, "driverConductorProxy"), "driverConductor");
        for (final Object publication : (List<?>)read(conductor, "networkPublications"))
        {
            if (id == (Long)read(publication, "registrationId"))
            {
                ((NetworkPublication)publication)
                    .onTimeEvent(context.nanoClock().nanoTime(), context.epochClock().time(), conductor);
            }
        }
    }

    /** The driver's directory and counters exist only once it has started. */
    private LogFactory files()
    {
        if (null == files)
        {
            files = new FileStoreLogFactory(context.aeronDirectoryName(), context.filePageSize(), false, 0,
                context.errorHandler(), context.systemCounters().get(SystemCounterDescriptor.BYTES_CURRENTLY_MAPPED));
        }
        return files;
    }

    private static Object read(final Object owner, final String field)
    {
        try
        {
            return Reflection.read(owner, field);
        }
        catch (final ReflectiveOperationException ex)
        {
            throw Reflection.unreachable(ex);
        }
    }

    @Override
    public void close()
    {
    }
}
