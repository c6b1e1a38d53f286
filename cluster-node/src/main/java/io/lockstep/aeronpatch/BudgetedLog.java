package io.lockstep.aeronpatch;

import io.aeron.Aeron;
import io.aeron.driver.buffer.RawLog;
import io.aeron.logbuffer.LogBufferDescriptor;
import io.lockstep.aeronpatch.LogBufferBudget.Priority;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteBuffer;
import java.util.function.Consumer;

/**
 * A sparse log buffer that knows how much of it has been touched. Any thread may read its priority and authenticate it.
 * All else runs on the driver's conductor.
 */
final class BudgetedLog implements RawLog
{
    private static final long SESSION_BYTES = length(LogBufferAllocator.SESSION_TERM_LENGTH);

    private final LogBufferBudget budget;
    private final long id;
    private final RawLog file;
    private final boolean isImage;
    private volatile Priority priority = Priority.NODE;
    private Consumer<String> evictor;
    private long startPosition = Aeron.NULL_VALUE;
    private long imagePosition;
    private long usedBytes;
    private boolean hasGrown;
    private boolean isEvicted;

    BudgetedLog(final LogBufferBudget budget, final long id, final RawLog file, final boolean isImage)
    {
        this.budget = budget;
        this.id = id;
        this.file = file;
        this.isImage = isImage;
    }

    static long length(final int termLength)
    {
        return LogBufferDescriptor.computeLogLength(termLength, LogBufferDescriptor.PAGE_MIN_SIZE);
    }

    /**
     * @param itsEvictor called with the reason for an eviction. It stops the buffer's growth, has the buffer freed, and
     *     logs the reason.
     */
    void classify(final Priority itsPriority, final Consumer<String> itsEvictor)
    {
        priority = itsPriority;
        evictor = itsEvictor;
    }

    void authenticate()
    {
        if (Priority.ANONYMOUS == priority)
        {
            priority = Priority.CLIENT;
        }
    }

    Priority priority()
    {
        final Priority given = priority;
        return Priority.CLIENT == given && isImage && usedBytes > SESSION_BYTES ? Priority.LARGE_TERMS : given;
    }

    long id()
    {
        return id;
    }

    void onReceived(final long acknowledgedPosition, final long highestPosition)
    {
        startPosition = Aeron.NULL_VALUE == startPosition ? acknowledgedPosition : startPosition;
        imagePosition = highestPosition;
    }

    /** Renews {@link #usedBytes} and {@link #hasGrown}. */
    void measure()
    {
        long position = imagePosition;
        if (!isImage)
        {
            final long tail = LogBufferDescriptor.rawTailVolatile(metaData());
            position = LogBufferDescriptor.computePosition(
                LogBufferDescriptor.termId(tail), LogBufferDescriptor.termOffset(tail, termLength()),
                LogBufferDescriptor.positionBitsToShift(termLength()), LogBufferDescriptor.initialTermId(metaData()));
            startPosition = Aeron.NULL_VALUE == startPosition ? position : startPosition;
        }
        final long before = usedBytes;
        usedBytes = Math.min(position - startPosition, length(termLength()));
        hasGrown = usedBytes > before;
    }

    boolean hasGrown()
    {
        return hasGrown;
    }

    /**
     * Whether the buffer's client has logged on, and the buffer uses no more memory than a session with the documented
     * term length.
     */
    boolean isSmall()
    {
        return usedBytes <= SESSION_BYTES && Priority.ANONYMOUS != priority;
    }

    /** Padding counts, because the driver touches it when it cleans the term. */
    long usedBytes()
    {
        return usedBytes;
    }

    /**
     * The bytes that a replay may still touch before an eviction can stop it: at most half a term. It is 0 for terms
     * shorter than the log's, because the budget's floors leave enough room for those.
     */
    long runAheadBytes()
    {
        if (isEvicted || isImage || Priority.NODE == priority || termLength() < LogBufferAllocator.LOG_TERM_LENGTH)
        {
            return 0;
        }
        return Math.min(length(termLength()) - usedBytes, termLength() / 2);
    }

    boolean isEvicted()
    {
        return isEvicted;
    }

    void evict(final String reason)
    {
        if (!isEvicted)
        {
            isEvicted = true;
            LogBufferDescriptor.isPublicationRevoked(metaData(), true);
            evictor.accept(reason);
        }
    }

    @Override
    public int termLength()
    {
        return file.termLength();
    }

    @Override
    public UnsafeBuffer[] termBuffers()
    {
        return file.termBuffers();
    }

    @Override
    public UnsafeBuffer metaData()
    {
        return file.metaData();
    }

    @Override
    public ByteBuffer[] sliceTerms()
    {
        return file.sliceTerms();
    }

    @Override
    public String fileName()
    {
        return file.fileName();
    }

    @Override
    public boolean free()
    {
        budget.remove(this);
        return file.free();
    }

    @Override
    public void close()
    {
        budget.remove(this);
        file.close();
    }
}
