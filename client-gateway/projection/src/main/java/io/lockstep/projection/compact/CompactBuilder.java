package io.lockstep.projection.compact;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.LongStream;

/**
 * Turns events into blocks and pages. The rows depend on the events alone, not on batches or restarts, so a rewrite
 * changes nothing. Blocks have every event at once. A window's pages are complete only when the next window opens, so
 * readers, and a builder that resumes, take the open window from the blocks. Single-threaded.
 */
public final class CompactBuilder
{
    private static final int BLOCKS_PER_READ = 64;

    private final RowSource store;
    private final EventKeys keys = new EventKeys();
    private final EventPacker packer = new EventPacker();
    private final List<byte[]> block = new ArrayList<>();
    private List<CompactRow> rows = new ArrayList<>();
    private Window window;
    private long blockWindowSeq;
    private long blockTimeNs;
    private boolean isBlockChanged;
    private boolean isReplaying;
    private long lastSeq;

    /** @param store must have all rows that {@link #take()} has returned. */
    public CompactBuilder(final RowSource store)
    {
        this.store = store;
    }

    /** The last event that was added, or after which the builder resumed. */
    public long lastSeq()
    {
        return lastSeq;
    }

    /** The first event of the open window. There must be one. */
    public long windowSeq()
    {
        return window.firstSeq();
    }

    /**
     * Forgets all events, and continues after a stored one.
     *
     * @return false if that event, or a block of its window, is absent. The window's pages then lack those events.
     */
    public boolean resume(final long eventSeq)
    {
        window = null;
        block.clear();
        isBlockChanged = false;
        isReplaying = true;
        lastSeq = 0;
        try
        {
            return 0 == eventSeq || replay(eventSeq);
        }
        finally
        {
            isReplaying = false;
            isBlockChanged = false;
            rows.clear();
            lastSeq = eventSeq;
        }
    }

    private boolean replay(final long eventSeq)
    {
        final long lastBlock = CompactLayout.blockOf(eventSeq);
        final List<CompactRow> last = store.read(List.of(CompactKey.ofBlock(lastBlock)));
        if (last.isEmpty())
        {
            return false;
        }
        final long windowSeq = last.get(0).windowSeq();
        boolean isWhole = true;
        for (long from = CompactLayout.blockOf(windowSeq); from <= lastBlock; from += BLOCKS_PER_READ)
        {
            final List<CompactKey> wanted = LongStream.range(from, Math.min(from + BLOCKS_PER_READ, lastBlock + 1))
                .mapToObj(CompactKey::ofBlock).toList();
            final List<CompactRow> blocks = new ArrayList<>(store.read(wanted));
            isWhole &= blocks.size() == wanted.size();
            blocks.sort(Comparator.comparing(CompactRow::key));
            for (final CompactRow stored : blocks)
            {
                stored.events().stream()
                    .filter((event) -> keys.wrap(event).eventSeq() >= windowSeq && keys.eventSeq() <= eventSeq)
                    .forEach(this::add);
            }
            rows.clear();
        }
        return isWhole && lastSeq == eventSeq;
    }

    /** Adds a later event. The array must not be changed afterwards. */
    public void add(final byte[] event)
    {
        final long eventSeq = keys.wrap(event).eventSeq();
        if (CompactLayout.blockOf(eventSeq) != CompactLayout.blockOf(lastSeq))
        {
            writeBlock();
            block.clear();
        }
        if (null == window || !window.admits(keys))
        {
            if (null != window && !isReplaying)
            {
                close(eventSeq);
            }
            window = new Window(keys, packer, (row) -> rows.add(row));
        }
        if (block.isEmpty())
        {
            blockWindowSeq = window.firstSeq();
            blockTimeNs = keys.timeNs();
        }
        block.add(event);
        isBlockChanged = true;
        window.add(keys, event);
        lastSeq = eventSeq;
    }

    private void close(final long eventSeq)
    {
        window.close(eventSeq);
        final List<CompactKey> due = ClientIdIndex.due(window.firstSeq(), eventSeq);
        if (!due.isEmpty())
        {
            final List<CompactRow> ids = new ArrayList<>(store.read(due));
            rows.stream().filter((row) -> CompactTable.CLIENT_IDS == row.key().table()).forEach(ids::add);
            for (final CompactKey partition : due)
            {
                ClientIdIndex.copy(partition, ids.stream().filter((row) -> row.key().startsWith(partition)).toList(),
                    eventSeq, window.lastNs(), (row) ->
                    {
                        ids.add(row);
                        rows.add(row);
                    });
            }
        }
    }

    private void writeBlock()
    {
        if (isBlockChanged)
        {
            rows.add(packer.begin().put(blockWindowSeq).put(block)
                .row(CompactKey.ofBlock(CompactLayout.blockOf(lastSeq)), lastSeq, blockTimeNs));
            isBlockChanged = false;
        }
    }

    /** Returns the rows that are new since the last call. They include the last block, as far as it goes. */
    public List<CompactRow> take()
    {
        writeBlock();
        final List<CompactRow> taken = rows;
        rows = new ArrayList<>();
        return taken;
    }
}
