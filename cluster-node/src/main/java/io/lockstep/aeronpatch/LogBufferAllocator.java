package io.lockstep.aeronpatch;

import io.aeron.Aeron;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.driver.Configuration;
import io.aeron.driver.CongestionControl;
import io.aeron.driver.FlowControlSupplier;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.StaticWindowCongestionControl;
import io.aeron.driver.buffer.FileStoreLogFactory;
import io.aeron.driver.buffer.LogFactory;
import io.aeron.driver.buffer.RawLog;
import io.aeron.driver.media.UdpChannel;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.aeron.exceptions.AeronEvent;
import io.aeron.exceptions.StorageSpaceException;
import io.aeron.logbuffer.LogBufferDescriptor;
import io.lockstep.aeronpatch.LogBufferBudget.Priority;
import io.lockstep.aeronpatch.LogBufferBudget.Store;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.IoUtil;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.RingBuffer;
import org.agrona.concurrent.status.CountersManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.File;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * Places the log buffers of a node's media driver within a {@link LogBufferBudget}: in shared memory while they fit
 * there, and then in a folder on disk. The driver tells its clients each file's name.
 * <p>
 * A sender chooses its image's term length. On disk, an image with large terms reserves only what it has received,
 * because a quiet client never touches the rest. It is disconnected if it cannot grow.
 * <p>
 * Aeron leaks the socket of a publication that fails. So the request for one is rejected instead, by
 * {@link #admitsRequest}, which any thread may call. All else runs on the driver's conductor.
 */
public final class LogBufferAllocator implements LogFactory
{
    /** The term length of replies. Images with longer terms have the lowest priority. */
    public static final int SESSION_TERM_LENGTH = 1024 * 1024;

    private static final Logger LOG = LoggerFactory.getLogger(LogBufferAllocator.class);
    private static final int INGRESS_STREAM_ID = AeronCluster.Configuration.ingressStreamId();
    private static final int ARCHIVE_STREAM_ID = AeronArchive.Configuration.controlStreamId();
    private static final int CONSENSUS_STREAM_ID = ConsensusModule.Configuration.consensusStreamId();
    /** The budget does not see the publications that wait in the driver's command queue. This is a few hundred. */
    private static final int MAX_QUEUED_BYTES = 64 * 1024;
    private static final long WARNING_INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);

    private final AtomicLong nextDiskWarningNs = new AtomicLong(System.nanoTime());
    private final AtomicLong nextRejectWarningNs = new AtomicLong(System.nanoTime());
    private final UnsafeBuffer scratch = new UnsafeBuffer(
        BufferUtil.allocateDirectAligned(LogBufferDescriptor.LOG_META_DATA_LENGTH, BitUtil.CACHE_LINE_LENGTH));
    private final LogBufferBudget budget;
    private final File diskDir;
    private MediaDriver.Context context;
    private long clientPublicationId = Aeron.NULL_VALUE;
    private BudgetedLog newestImage;

    /** @param diskDir exists only while it is needed, and belongs to this driver alone. */
    public LogBufferAllocator(final File aeronDir, final File diskDir)
    {
        this(diskDir, new LogBufferBudget(
            () -> nearestExisting(aeronDir).getUsableSpace(), () -> nearestExisting(diskDir).getUsableSpace()));
    }

    LogBufferAllocator(final File diskDir, final LogBufferBudget budget)
    {
        this.diskDir = diskDir;
        this.budget = budget;
    }

    /** A file that does not exist reports no space. */
    public static File nearestExisting(final File file)
    {
        final File absolute = file.getAbsoluteFile();
        return absolute.exists() ? absolute : nearestExisting(absolute.getParentFile());
    }

    /** Also deletes the buffers that a crash has left on disk. */
    public MediaDriver.Context install(final MediaDriver.Context driver)
    {
        close();
        context = driver;
        try
        {
            Reflection.field(MediaDriver.Context.class, "logFactory").set(driver, this);
        }
        catch (final ReflectiveOperationException ex)
        {
            throw Reflection.unreachable(ex);
        }
        return driver
            .unicastFlowControlSupplier(notingClients(Configuration.unicastFlowControlSupplier()))
            .multicastFlowControlSupplier(notingClients(Configuration.multicastFlowControlSupplier()))
            .congestControlSupplier(this::placeImage);
    }

    /** Whether there is room for a publication to a client. If not, it logs why. */
    public boolean admitsRequest(final int termLength)
    {
        final long length = BudgetedLog.length(termLength);
        final int queuedBytes = ((RingBuffer)ofContext("toDriverCommands")).size();
        if (queuedBytes > MAX_QUEUED_BYTES)
        {
            warn(nextRejectWarningNs, () -> "rejected a request for a session or a replay: the media driver has " +
                queuedBytes + " bytes of commands queued, and the limit is " + MAX_QUEUED_BYTES);
            return false;
        }
        if (null == budget.find(Priority.CLIENT, length, length))
        {
            warn(nextRejectWarningNs,
                () -> "rejected a request for a session or a replay: " + lack(Priority.CLIENT, termLength));
            return false;
        }
        return true;
    }

    /** The driver asks for a UDP publication's flow control just before its buffer. */
    private FlowControlSupplier notingClients(final FlowControlSupplier supplier)
    {
        return (channel, streamId, registrationId) ->
        {
            if (StoredRecording.LOG_STREAM_ID != streamId && CONSENSUS_STREAM_ID != streamId)
            {
                clientPublicationId = registrationId;
            }
            return supplier.newInstance(channel, streamId, registrationId);
        };
    }

    @Override
    public RawLog newPublication(final long correlationId, final int termLength, final boolean isSparse)
    {
        final long length = BudgetedLog.length(termLength);
        Store store = clientPublicationId == correlationId ? budget.find(Priority.CLIENT, length, length) : null;
        if (null == store)
        {
            store = budget.find(Priority.NODE, length, length);
        }
        if (null == store)
        {
            throw new StorageSpaceException("cannot create a publication: " + lack(Priority.NODE, termLength));
        }
        // A session that an earlier release has opened may still ask for a file that is not sparse.
        final BudgetedLog log = new BudgetedLog(budget, termLength, scratch);
        log.place(filesIn(store).newPublication(correlationId, termLength, true), store, length);
        return log;
    }

    @Override
    public RawLog newImage(final long correlationId, final int termLength, final boolean isSparse)
    {
        newestImage = new BudgetedLog(budget, termLength, scratch);
        return newestImage;
    }

    /** The driver asks for an image's congestion control just after its buffer, and drops the image on an exception. */
    private CongestionControl placeImage(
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
        final BudgetedLog log = newestImage;
        final Priority priority = priorityOfImage(streamId, termLength);
        final long length = BudgetedLog.length(termLength);
        final long lengthOnDisk = Priority.LARGE_TERMS == priority ? BudgetedLog.length(SESSION_TERM_LENGTH) : length;
        final long sharedBytes = driver.aeronDirectory().getTotalSpace();
        if (Priority.LARGE_TERMS == priority && length > sharedBytes)
        {
            // Aeron rejects these too. Its conductor may clean a whole term at once.
            throw new AeronEvent("rejected a connection from " + source + ": term-length=" + termLength + " needs " +
                length + " bytes, and the whole shared memory has " + sharedBytes);
        }
        final Store store = budget.find(priority, length, lengthOnDisk);
        if (null == store)
        {
            throw new AeronEvent("rejected a connection from " + source + ": " + lack(priority, termLength));
        }
        log.place(filesIn(store).newImage(imageId, termLength, true),
            store, Store.DISK == store ? lengthOnDisk : length);

        return new StaticWindowCongestionControl(imageId, channel, streamId, sessionId, termLength, mtuLength,
            controlAddress, source, clock, driver, counters)
        {
            private long joinPosition = Aeron.NULL_VALUE;
            private boolean isGrowing = Store.DISK == store && lengthOnDisk < length;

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
                if (isGrowing)
                {
                    joinPosition = Aeron.NULL_VALUE == joinPosition ? acknowledged : joinPosition;
                    // The margin covers what arrives until the next duty cycle.
                    final long bytes = Math.max(highest, rebuilt) - joinPosition + SESSION_TERM_LENGTH;
                    if (!log.tryGrow(bytes, SESSION_TERM_LENGTH))
                    {
                        isGrowing = false;
                        disconnect(imageId, source, termLength);
                    }
                }
                return super.onTrackRebuild(nowNs, consumed, acknowledged, highest, rebuiltBefore, rebuilt, hasLoss);
            }
        };
    }

    private static Priority priorityOfImage(final int streamId, final int termLength)
    {
        if (INGRESS_STREAM_ID != streamId && ARCHIVE_STREAM_ID != streamId && CONSENSUS_STREAM_ID != streamId)
        {
            return Priority.NODE;
        }
        if (termLength > SESSION_TERM_LENGTH)
        {
            return Priority.LARGE_TERMS;
        }
        return CONSENSUS_STREAM_ID == streamId ? Priority.PEER : Priority.CLIENT;
    }

    /** The receiver ignores the image's datagrams from now on, and sends the reason to its sender. */
    private void disconnect(final long imageId, final InetSocketAddress source, final int termLength)
    {
        LOG.warn("disconnected {}: {}", source, lack(Priority.LARGE_TERMS, termLength));
        final Object receiver = ofContext("receiverProxy");
        try
        {
            Reflection.method(receiver.getClass(), "rejectImage", long.class, long.class, String.class).invoke(
                receiver, imageId, 0L, "the node has no room for term-length=" + termLength + "; use term-length=1m");
        }
        catch (final ReflectiveOperationException ex)
        {
            throw Reflection.unreachable(ex);
        }
    }

    private LogFactory filesIn(final Store store)
    {
        if (Store.DISK == store)
        {
            warn(nextDiskWarningNs, () -> "new log buffers go to " + diskDir + ", which is slower: " +
                budget.describe(Priority.CLIENT) + "; enlarge the shared memory, or have clients use term-length=1m");
        }
        return new FileStoreLogFactory(
            Store.DISK == store ? diskDir.getPath() : context.aeronDirectoryName(), context.filePageSize(), false, 0,
            context.errorHandler(), context.systemCounters().get(SystemCounterDescriptor.BYTES_CURRENTLY_MAPPED));
    }

    private String lack(final Priority priority, final int termLength)
    {
        return "no room for three terms of term-length=" + termLength + ", because " + budget.describe(priority);
    }

    private static void warn(final AtomicLong nextNs, final Supplier<String> message)
    {
        final long nowNs = System.nanoTime();
        final long dueNs = nextNs.get();
        if (nowNs - dueNs >= 0 && nextNs.compareAndSet(dueNs, nowNs + WARNING_INTERVAL_NS))
        {
            LOG.warn(message.get());
        }
    }

    private Object ofContext(final String field)
    {
        try
        {
            return Reflection.read(context, field);
        }
        catch (final ReflectiveOperationException ex)
        {
            throw Reflection.unreachable(ex);
        }
    }

    @Override
    public void close()
    {
        IoUtil.delete(diskDir, true);
    }
}
