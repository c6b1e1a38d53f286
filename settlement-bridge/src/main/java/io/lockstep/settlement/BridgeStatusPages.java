package io.lockstep.settlement;

import io.lockstep.json.JsonFactories;
import io.lockstep.settlement.sink.SinkPosition;
import io.lockstep.settlement.sink.SinkRunner;
import io.lockstep.settlement.sink.SinkStatus;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

import java.io.StringWriter;
import java.util.Comparator;
import java.util.List;

/** The bridge's readiness and {@code /status}. The status server's thread reads only volatile fields. */
final class BridgeStatusPages
{
    private final JsonFactory json = JsonFactories.builder().build();
    private final JournalingAgent tail;
    private final List<SinkRunner> sinks;
    private final AckSender acks;
    private final OperationsAgent operations;

    /** @param operations null when the bridge does not consume balance.operations. */
    BridgeStatusPages(
        final JournalingAgent tail,
        final List<SinkRunner> sinks,
        final AckSender acks,
        final OperationsAgent operations)
    {
        this.tail = tail;
        this.sinks = sinks;
        this.acks = acks;
        this.operations = operations;
    }

    /** Returns the reason why the bridge is not ready, or null if it is ready. */
    String notReady()
    {
        final String refusal = refusal(acks, operations);
        if (null != refusal)
        {
            return refusal + LeaderGuardFactory.REMEDY;
        }
        if (tail.isHalted())
        {
            return "tail halted: " + tail.error();
        }
        if (!tail.isAlive())
        {
            return "tail ended";
        }
        // A halt comes first: it needs an operator, whereas the other sink's store may only be starting.
        for (final SinkRunner sink : sinks.stream()
            .sorted(Comparator.comparing((each) -> SinkStatus.State.HALTED != each.status().state())).toList())
        {
            final SinkStatus status = sink.status();
            if (SinkStatus.State.RUNNING != status.state() && SinkStatus.State.STANDBY != status.state())
            {
                return sink.name() + " " + status.state() + ": " + status.error();
            }
        }
        if (null != operations && SinkStatus.State.RUNNING != operations.status().state() &&
            SinkStatus.State.PAUSED != operations.status().state())
        {
            return "balance.operations " + operations.status().state() + ": " + operations.status().error();
        }
        if (tail.node() < 0)
        {
            return "tail not started";
        }
        return null;
    }

    /** Returns why a leader guard holds back the commands of one of the bridge's sessions, or null. */
    static String refusal(final AckSender acks, final OperationsAgent operations)
    {
        final String ofAcks = acks.refusal();
        return null != ofAcks || null == operations ? ofAcks : operations.refusal();
    }

    String status()
    {
        final StringWriter out = new StringWriter();
        final SinkPosition position = tail.position();
        try (JsonGenerator generator = json.createGenerator(ObjectWriteContext.empty(), out))
        {
            generator.writeStartObject();
            generator.writeBooleanProperty("ready", null == notReady());
            generator.writeStringProperty("chainId", Long.toUnsignedString(position.chainId()));
            generator.writeObjectPropertyStart("tail");
            generator.writeNumberProperty("node", tail.node());
            generator.writeNumberProperty("eventSeq", position.eventSeq());
            generator.writeNumberProperty("position", position.checkpoint().position());
            generator.writeNumberProperty("ageMs",
                0 == tail.receivedMs() ? 0 : System.currentTimeMillis() - tail.receivedMs());
            generator.writeNumberProperty("lagMs", tail.lagMs());
            generator.writeStringProperty("error", tail.error());
            generator.writeEndObject();
            generator.writeObjectPropertyStart("journal");
            generator.writeNumberProperty("eventSeq", tail.journaledEventSeq());
            generator.writeEndObject();
            for (final SinkRunner sink : sinks)
            {
                final SinkPosition held = sink.status().position();
                generator.writeObjectPropertyStart(sink.name());
                generator.writeNumberProperty("eventSeq", null == held ? 0 : held.eventSeq());
                generator.writeNumberProperty("position", null == held ? 0 : held.checkpoint().position());
                if (SinkStatus.NO_TRADES != sink.status().tradesEventSeq())
                {
                    generator.writeNumberProperty("tradesEventSeq", sink.status().tradesEventSeq());
                    generator.writeNumberProperty(
                        "takenEventSeq", Math.max(null == held ? 0 : held.eventSeq(), sink.status().takenEventSeq()));
                }
                generator.writeNumberProperty("ageMs", ageMs(sink.status(), position));
                generator.writeStringProperty("state", sink.status().state().name());
                generator.writeStringProperty("error", sink.status().error());
                generator.writeNumberProperty("haltedEventSeq", sink.status().haltedEventSeq());
                if (!sink.status().product().isEmpty())
                {
                    generator.writeStringProperty("store", sink.status().product());
                }
                writeGroups(generator, sink.status().groups());
                generator.writeEndObject();
            }
            if (null != operations)
            {
                generator.writeObjectPropertyStart("operations");
                generator.writeNumberProperty("applied", operations.counts().applied());
                generator.writeNumberProperty("refused", operations.counts().rejected());
                generator.writeStringProperty("state", operations.status().state().name());
                generator.writeStringProperty("error", operations.status().error());
                generator.writeEndObject();
            }
            generator.writeNumberProperty("ackedEventSeq", acks.ackedEventSeq());
            generator.writeNumberProperty("ackedAgeMs", acks.ackedAgeMs());
            generator.writeEndObject();
        }
        return out.toString();
    }

    private static void writeGroups(final JsonGenerator generator, final List<SinkStatus.Group> groups)
    {
        if (groups.isEmpty())
        {
            return;
        }
        generator.writeObjectPropertyStart("tables");
        for (final SinkStatus.Group group : groups)
        {
            generator.writeObjectPropertyStart(group.name());
            generator.writeNumberProperty("eventSeq", group.eventSeq());
            generator.writeStringProperty("state", group.state().name());
            generator.writeStringProperty("error", group.error());
            generator.writeNumberProperty("haltedEventSeq", group.haltedEventSeq());
            generator.writeBooleanProperty("filling", group.isFilling());
            generator.writeEndObject();
        }
        generator.writeEndObject();
    }

    /** Returns the age of the store's last event: 0 when the sink has caught up, -1 if unknown. */
    private static long ageMs(final SinkStatus sink, final SinkPosition tail)
    {
        final SinkPosition held = sink.position();
        if (null != held && held.eventSeq() >= tail.eventSeq())
        {
            return 0;
        }
        return 0 == sink.eventTimeMs() ? -1 : Math.max(0, System.currentTimeMillis() - sink.eventTimeMs());
    }
}
