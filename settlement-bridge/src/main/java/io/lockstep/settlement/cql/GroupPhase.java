package io.lockstep.settlement.cql;

import com.datastax.oss.driver.api.core.cql.Row;
import io.lockstep.client.Checkpoint;
import io.lockstep.settlement.sink.SinkPosition;
import io.lockstep.settlement.sink.TableGroup;

import java.util.Arrays;
import java.util.Optional;

/**
 * How a group of tables relates to the progress rows "main" and "synced". Only the writer of trades changes it. It is
 * stored as a progress row, whose column {@code nodes} holds the kind and the generation.
 *
 * @param generation raised whenever the group must start again, which invalidates its own progress rows.
 * @param start where this generation began.
 */
public record GroupPhase(Kind kind, long generation, SinkPosition start)
{
    /** The phase of a group without a stored one. */
    static final GroupPhase FIRST = new GroupPhase(Kind.LEVEL, 0, SinkPosition.EMPTY);

    /** The phases. */
    public enum Kind
    {
        /**
         * The group is up to date: its coverage reaches "main" and "synced", which wait for it unless it is omitted.
         */
        LEVEL,
        /** A reset has moved the group back behind "main" and "synced", which wait for it. */
        RESET,
        /** The group is being filled from the first event. The rows "main" and "synced" do not wait for it. */
        FILLING
    }

    static String rowId(final TableGroup group)
    {
        return group.word() + " phase";
    }

    /** Returns the group that a progress row of any shard marks as being filled. */
    public static Optional<TableGroup> filledGroup(final String id, final String nodes)
    {
        return Arrays.stream(TableGroup.values())
            .filter((group) -> id.startsWith(rowId(group)) && nodes.startsWith(Kind.FILLING.name())).findFirst();
    }

    /** @param row null if there is none. */
    static GroupPhase of(final Row row)
    {
        if (null == row)
        {
            return FIRST;
        }
        final String[] words = row.getString("nodes").split(" ");
        return new GroupPhase(Kind.valueOf(words[0]), Long.parseLong(words[1]), StoreProgress.position(row));
    }

    String text()
    {
        return kind + " " + generation;
    }

    boolean isLevel()
    {
        return Kind.LEVEL == kind;
    }

    boolean isFilling()
    {
        return Kind.FILLING == kind;
    }

    GroupPhase level()
    {
        return new GroupPhase(Kind.LEVEL, generation, start);
    }

    GroupPhase fill(final long chainId)
    {
        return new GroupPhase(Kind.FILLING, nextGeneration(), new SinkPosition(chainId, Checkpoint.START));
    }

    /** Voids the group's own rows and any reset or fill, so that it continues from "main". */
    GroupPhase abandon(final long chainId)
    {
        return fill(chainId).level();
    }

    GroupPhase reset(final SinkPosition after)
    {
        return isFilling() ? fill(after.chainId()) : new GroupPhase(Kind.RESET, nextGeneration(), after);
    }

    /**
     * Derives the next generation from the clock, so that it is unique even if the store has lost the last phase row.
     */
    private long nextGeneration()
    {
        return Math.max(generation + 1, System.currentTimeMillis());
    }

    /** Returns a write timestamp that orders the phases of a group. */
    long timestampMicros()
    {
        return generation * 1_000 + (isLevel() ? 1 : 0);
    }
}
