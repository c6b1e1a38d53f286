package io.lockstep.aeronpatch;

import io.aeron.driver.buffer.RawLog;
import io.aeron.logbuffer.LogBufferDescriptor;
import io.lockstep.aeronpatch.LogBufferBudget.Priority;
import io.lockstep.aeronpatch.LogBufferBudget.Store;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteBuffer;

/**
 * A log buffer that holds its reservation until it is freed. The driver writes an image's metadata before it reveals
 * the stream, so a scratch buffer holds it until the log is placed. Only the driver's conductor changes it.
 */
final class BudgetedLog implements RawLog
{
    private final LogBufferBudget budget;
    private final int termLength;
    private UnsafeBuffer metaData;
    private RawLog file;
    private Store store;
    private long reservedBytes;

    BudgetedLog(final LogBufferBudget budget, final int termLength, final UnsafeBuffer scratch)
    {
        scratch.setMemory(0, scratch.capacity(), (byte)0);
        metaData = scratch;
        this.budget = budget;
        this.termLength = termLength;
    }

    static long length(final int termLength)
    {
        return LogBufferDescriptor.computeLogLength(termLength, LogBufferDescriptor.PAGE_MIN_SIZE);
    }

    void place(final RawLog newFile, final Store itsStore, final long bytes)
    {
        newFile.metaData().putBytes(0, metaData, 0, metaData.capacity());
        metaData = newFile.metaData();
        file = newFile;
        store = itsStore;
        reservedBytes = bytes;
        budget.reserve(store, bytes, 1);
    }

    /** Whether this many bytes may be touched. If they are not reserved yet, it tries to reserve a step more. */
    boolean tryGrow(final long bytes, final long stepBytes)
    {
        if (bytes <= reservedBytes)
        {
            return true;
        }
        final long moreBytes = Math.min(bytes + stepBytes, length(termLength)) - reservedBytes;
        if (moreBytes > 0)
        {
            if (!budget.fitsOnDisk(Priority.LARGE_TERMS, moreBytes))
            {
                return false;
            }
            budget.reserve(store, moreBytes, 0);
            reservedBytes += moreBytes;
        }
        return true;
    }

    @Override
    public int termLength()
    {
        return termLength;
    }

    @Override
    public UnsafeBuffer[] termBuffers()
    {
        return file.termBuffers();
    }

    @Override
    public UnsafeBuffer metaData()
    {
        return metaData;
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
        if (null != store && file.free())
        {
            budget.reserve(store, -reservedBytes, -1);
            store = null;
        }
        return null == store;
    }

    @Override
    public void close()
    {
        if (!free())
        {
            file.close();
        }
    }
}
