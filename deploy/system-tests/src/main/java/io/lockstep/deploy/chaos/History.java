package io.lockstep.deploy.chaos;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * All commands that the clients sent, for comparison with one node's events. A command's index is encoded in its client
 * order id or transfer id, by which its events are matched. Used by one thread at a time.
 */
final class History
{
    private static final char SEPARATOR = '-';

    private final List<Operation> operations = new ArrayList<>();
    private final String prefix;
    private long unaskedCount;

    /** @param prefix of all ids; unique among the histories of one exchange. */
    History(final String prefix)
    {
        this.prefix = prefix + SEPARATOR;
    }

    String nextId()
    {
        return prefix + operations.size();
    }

    Operation add(final Operation.Kind kind, final long nowNs)
    {
        final Operation operation = new Operation(kind, nowNs);
        operations.add(operation);
        return operation;
    }

    int size()
    {
        return operations.size();
    }

    long answeredCount()
    {
        return operations.stream().filter(Operation::isAnswered).count();
    }

    /** Resets the matched events before a comparison with another node. */
    void forgetRecords()
    {
        unaskedCount = 0;
        operations.forEach(Operation::forgetRecords);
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
            operations.stream().filter(Operation::isLost).count(),
            operations.stream().filter(Operation::isDoubled).count(),
            operations.stream().filter(Operation::isOtherwise).count() + unaskedCount,
            disorderedCount());
    }

    /** Checks linearizability: a command sent after another's response must be recorded after that command. */
    private long disorderedCount()
    {
        final List<Operation> answered = operations.stream()
            .filter((operation) -> operation.isAnswered() && operation.recordedSeq() > 0)
            .sorted(Comparator.comparingLong(Operation::answeredNs)).toList();
        long disordered = 0;
        long highestSeq = 0;
        int next = 0;
        // The operations are in send order.
        for (final Operation operation : operations)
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
