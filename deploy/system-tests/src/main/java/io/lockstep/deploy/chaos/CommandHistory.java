package io.lockstep.deploy.chaos;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * All commands that the clients sent, for comparison with one node's events. A command's index is encoded in its client
 * order id or transfer id, by which its events are matched. Used by one thread at a time.
 */
final class CommandHistory
{
    private static final char SEPARATOR = '-';

    private final List<TrackedCommand> operations = new ArrayList<>();
    private final String prefix;
    private long unaskedCount;

    /** @param prefix of all ids; unique among the histories of one exchange. */
    CommandHistory(final String prefix)
    {
        this.prefix = prefix + SEPARATOR;
    }

    String nextId()
    {
        return prefix + operations.size();
    }

    TrackedCommand add(final TrackedCommand.Kind kind, final long nowNs)
    {
        final TrackedCommand operation = new TrackedCommand(kind, nowNs);
        operations.add(operation);
        return operation;
    }

    /** The acknowledged orders by their client order ids, in the order of the log. */
    Map<String, TrackedCommand> acknowledgedOrders()
    {
        final Map<String, TrackedCommand> orders = new LinkedHashMap<>();
        IntStream.range(0, operations.size()).filter((i) -> operations.get(i).answeredSeq() > 0).boxed()
            .sorted(Comparator.comparingLong((i) -> operations.get(i).answeredSeq()))
            .forEach((i) -> orders.put(prefix + i, operations.get(i)));
        return orders;
    }

    int size()
    {
        return operations.size();
    }

    long answeredCount()
    {
        return operations.stream().filter(TrackedCommand::isAnswered).count();
    }

    /** Resets the matched events before a comparison with another node. */
    void forgetRecords()
    {
        unaskedCount = 0;
        operations.forEach(TrackedCommand::forgetRecords);
    }

    /**
     * Notes an event that shows a command was applied.
     *
     * @param id the command's id; ids with another prefix are ignored.
     * @param orderId of the order that the command created, or 0.
     */
    void onRecorded(final String id, final long eventSeq, final long orderId)
    {
        if (!id.startsWith(prefix))
        {
            return;
        }
        final int index = Integer.parseInt(id.substring(prefix.length()));
        if (index < operations.size())
        {
            operations.get(index).onRecorded(eventSeq, orderId);
        }
        else
        {
            unaskedCount++;
        }
    }

    /** Counts the mismatches with the events noted so far. */
    Discrepancies compare()
    {
        return new Discrepancies(
            operations.stream().filter(TrackedCommand::isLost).count(),
            operations.stream().filter(TrackedCommand::isDoubled).count(),
            operations.stream().filter(TrackedCommand::isContradicted).count() + unaskedCount,
            disorderedCount());
    }

    /** Checks linearizability: a command sent after another's response must be recorded after that command. */
    private long disorderedCount()
    {
        final List<TrackedCommand> answered = operations.stream()
            .filter((operation) -> operation.isAnswered() && operation.recordedSeq() > 0)
            .sorted(Comparator.comparingLong(TrackedCommand::answeredNs)).toList();
        long disordered = 0;
        long highestSeq = 0;
        int next = 0;
        // The operations are in send order.
        for (final TrackedCommand operation : operations)
        {
            while (next < answered.size() && answered.get(next).answeredNs() < operation.sentNs())
            {
                highestSeq = Math.max(highestSeq, answered.get(next).recordedSeq());
                next++;
            }
            if (operation.recordedSeq() > 0 && operation.recordedSeq() < highestSeq)
            {
                disordered++;
            }
        }
        return disordered;
    }
}
