package io.lockstep.status;

import io.lockstep.json.Json;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * A bridge's {@code /status}.
 *
 * @param fields empty if the bridge does not answer.
 */
public record BridgeStatus(Map<String, Object> fields)
{
    public static final String JOURNAL = "journal";
    public static final String KAFKA = "kafka";
    public static final String CQL = "cql";

    private static final String OPERATIONS = "operations";

    /** The state of a sink, or of the consumer of {@code balance.operations}. */
    public enum State
    {
        RUNNING, RETRYING, STANDBY, PAUSED, HALTED,
        /** The bridge does not answer, lacks this stage, or names a state of a later release. */
        UNKNOWN
    }

    /**
     * One stage of the bridge's pipeline.
     *
     * @param eventSeq the last event that it has stored; -1 if unknown.
     * @param haltedEventSeq the event that a halted sink could not write; 0 if it has halted for another reason.
     * @param error for the operator only.
     */
    public record Stage(State state, long eventSeq, long haltedEventSeq, String error)
    {
        public boolean isHaltedAt(final long seq)
        {
            return State.HALTED == state && seq > 0 && seq == haltedEventSeq;
        }

        /** Whether this bridge or another one writes. */
        public boolean isServed()
        {
            return State.RUNNING == state || State.STANDBY == state;
        }
    }

    public boolean hasAnswered()
    {
        return !fields.isEmpty();
    }

    /** @param name {@link #JOURNAL}, {@link #KAFKA} or {@link #CQL}. */
    public Stage stage(final String name)
    {
        final Map<String, Object> stage = Json.asObject(fields.get(name));
        final long eventSeq = Json.number(stage.get("eventSeq"));
        return new Stage(
            Arrays.stream(State.values()).filter((state) -> state.name().equals(stage.get("state"))).findFirst()
                .orElse(State.UNKNOWN),
            eventSeq,
            // An earlier release does not report the halting event. It writes all events before that one, so assume the
            // next event.
            Json.number(stage.getOrDefault("haltedEventSeq", eventSeq + 1)),
            Objects.toString(stage.get("error"), ""));
    }

    /** The name of the sink that writes a shard of the CQL store. Shards count from 1. */
    public static String cqlShard(final int number)
    {
        return 1 == number ? CQL : CQL + "-" + number;
    }

    /** The sinks of a store: {@link #KAFKA} has one, and {@link #CQL} one for each shard. */
    public List<String> sinksOf(final String store)
    {
        return fields.keySet().stream().filter((name) -> name.equals(store) || name.startsWith(store + "-")).toList();
    }

    /** Whether only an operator can make the bridge ready. A sink's state takes precedence over the consumer's. */
    public boolean needsOperator()
    {
        final List<Stage> sinks = fields.keySet().stream().filter((name) -> !OPERATIONS.equals(name)).map(this::stage)
            .filter((stage) -> State.UNKNOWN != stage.state).toList();
        return sinks.stream().anyMatch((sink) -> State.HALTED == sink.state) ||
            State.HALTED == stage(OPERATIONS).state && sinks.stream().allMatch(Stage::isServed);
    }
}
