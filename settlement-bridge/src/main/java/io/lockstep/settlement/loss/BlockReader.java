package io.lockstep.settlement.loss;

import io.lockstep.client.event.EventView;
import io.lockstep.projection.compact.CompactKey;
import io.lockstep.projection.compact.CompactLayout;
import io.lockstep.projection.compact.CompactRow;
import io.lockstep.projection.compact.CompactTable;
import io.lockstep.projection.compact.DamagedRowException;
import io.lockstep.settlement.verify.EventRowReader;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteBuffer;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Takes events from the blocks of the compact layout, which have them byte for byte. */
final class BlockReader
{
    private BlockReader()
    {
    }

    /** Returns the events of a range by number. Those of a damaged block are left out. */
    static NavigableMap<Long, byte[]> events(final EventRowReader tables, final EventRange range)
    {
        final NavigableMap<Long, byte[]> events = new TreeMap<>();
        final EventView view = new EventView();
        final long first = CompactLayout.blockOf(range.firstSeq());
        final long last = CompactLayout.blockOf(range.lastSeq());
        tables.readBlocks(first, last, (row) ->
        {
            final long block = row.number("block");
            try
            {
                final CompactRow stored =
                    CompactRow.read(CompactKey.ofBlock(block), (ByteBuffer)row.get(CompactTable.DATA));
                stored.events().forEach(
                    (event) -> events.put(view.wrap(new UnsafeBuffer(event), 0).header().eventSeq(), event));
            }
            catch (final DamagedRowException ex)
            {
                System.err.println("the CQL store is damaged: " + ex.getMessage());
            }
        });
        return events.subMap(range.firstSeq(), true, range.lastSeq(), true);
    }
}
