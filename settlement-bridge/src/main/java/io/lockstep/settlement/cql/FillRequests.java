package io.lockstep.settlement.cql;

import io.lockstep.client.Checkpoint;
import io.lockstep.settlement.sink.EventFeed;
import io.lockstep.settlement.sink.SinkCommands;
import io.lockstep.settlement.sink.SinkCommands.Command;
import io.lockstep.settlement.sink.SinkPosition;
import io.lockstep.settlement.sink.TableGroup;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** An operator's requests to refill individual table groups of one shard from the first event. Single-threaded. */
final class FillRequests
{
    private static final Logger LOG = LoggerFactory.getLogger(FillRequests.class);
    private static final long FIRST_EVENT_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long POLL_MS = 2;

    private final ShardStore store;
    private final Map<TableGroup, SinkCommands> commands = new EnumMap<>(TableGroup.class);
    private final Set<TableGroup> taken = EnumSet.noneOf(TableGroup.class);

    FillRequests(final ShardStore store)
    {
        this.store = store;
        EnumSet.complementOf(EnumSet.of(TableGroup.TRADES)).forEach((group) -> commands.put(
            group, new SinkCommands(store.configuration().journalDir(), store.name() + "." + group.word())));
    }

    boolean isPending()
    {
        return commands.values().stream().anyMatch((each) -> null != each.read(Command.RESET));
    }

    /** Returns the groups to fill. Their requests stay pending until {@link #done}. */
    Set<TableGroup> take(final long chainId) throws InterruptedException
    {
        final Set<TableGroup> groups = EnumSet.noneOf(TableGroup.class);
        commands.forEach((group, each) ->
        {
            final String afterSeq = each.read(Command.RESET);
            if (null == afterSeq)
            {
                return;
            }
            taken.add(group);
            // Without a coverage row, readers could not tell that the tables trail "main".
            if ("0".equals(afterSeq) && !CoverageTracker.idsOf(group).isEmpty() &&
                !store.configuration().cqlOmittedGroups().contains(group))
            {
                groups.add(group);
            }
            else
            {
                LOG.error("sink {} cannot fill the tables {} after event {}", store.name(), group.word(), afterSeq);
            }
        });
        // The order tables' coverage row also describes the money tables, so fill both groups together.
        if (groups.contains(TableGroup.RECORDS))
        {
            groups.add(TableGroup.ORDERS);
        }
        return groups.isEmpty() || 0 == chainId || !hasFirstEvent(chainId) ? Set.of() : groups;
    }

    /**
     * Whether event 1 can still be read. A group gets no new rows while it is being filled, so a fill that cannot
     * finish must not begin.
     */
    boolean hasFirstEvent(final long chainId) throws InterruptedException
    {
        final long endNs = System.nanoTime() + FIRST_EVENT_TIMEOUT_NS;
        String reason = "the nodes do not answer";
        try (EventFeed.Cursor cursor = store.feed().after(new SinkPosition(chainId, Checkpoint.START)))
        {
            while (System.nanoTime() - endNs < 0)
            {
                if (null != cursor.next())
                {
                    return true;
                }
                TimeUnit.MILLISECONDS.sleep(POLL_MS);
            }
        }
        catch (final InterruptedException ex)
        {
            throw ex;
        }
        catch (final Exception ex)
        {
            reason = ex.getMessage();
        }
        LOG.error("sink {} rejects the fill, because event 1 is not available: {}", store.name(), reason);
        return false;
    }

    void done()
    {
        taken.forEach((group) -> commands.get(group).done(Command.RESET));
        taken.clear();
    }
}
