package io.lockstep.settlement;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.lockstep.settlement.sink.SinkPosition;
import io.lockstep.settlement.sink.SinkRunner;
import io.lockstep.settlement.sink.SinkStatus;

import java.io.IOException;
import java.io.StringWriter;
import java.util.Comparator;
import java.util.List;

/** The bridge's readiness and {@code /status}. The status server's thread reads only volatile fields. */
final class BridgeStatusPages
{
    private final JsonFactory json = new JsonFactory();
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

    String status() throws IOException
    {
        final StringWriter out = new StringWriter();
        final SinkPosition position = tail.position();
        try (JsonGenerator generator = json.createGenerator(out))
        {
            generator.writeStartObject();
            generator.writeBooleanField("ready", null == notReady());
            generator.writeStringField("chainId", Long.toUnsignedString(position.chainId()));
            generator.writeObjectFieldStart("tail");
            generator.writeNumberField("node", tail.node());
            generator.writeNumberField("eventSeq", position.eventSeq());
            generator.writeNumberField("position", position.checkpoint().position());
            generator.writeNumberField("ageMs",
                0 == tail.receivedMs() ? 0 : System.currentTimeMillis() - tail.receivedMs());
            generator.writeNumberField("lagMs", tail.lagMs());
            generator.writeStringField("error", tail.error());
            generator.writeEndObject();
            generator.writeObjectFieldStart("journal");
            generator.writeNumberField("eventSeq", tail.journaledEventSeq());
            generator.writeEndObject();
            for (final SinkRunner sink : sinks)
            {
                final SinkPosition held = sink.status().position();
                generator.writeObjectFieldStart(sink.name());
                generator.writeNumberField("eventSeq", null == held ? 0 : held.eventSeq());
                generator.writeNumberField("position", null == held ? 0 : held.checkpoint().position());
                if (SinkStatus.NO_TRADES != sink.status().tradesEventSeq())
                {
                    generator.writeNumberField("tradesEventSeq", sink.status().tradesEventSeq());
                    generator.writeNumberField(
                        "takenEventSeq", Math.max(null == held ? 0 : held.eventSeq(), sink.status().takenEventSeq()));
                }
                generator.writeNumberField("ageMs", ageMs(sink.status(), position));
                generator.writeStringField("state", sink.status().state().name());
                generator.writeStringField("error", sink.status().error());
                generator.writeNumberField("haltedEventSeq", sink.status().haltedEventSeq());
                if (!sink.status().product().isEmpty())
                {
                    generator.writeStringField("store", sink.status().product());
                }
                writeGroups(generator, sink.status().groups());
                generator.writeEndObject();
            }
            if (null != operations)
            {
                generator.writeObjectFieldStart("operations");
                generator.writeNumberField("applied", operations.counts().applied());
                generator.writeNumberField("refused", operations.counts().rejected());
                generator.writeStringField("state", operations.status().state().name());
                generator.writeStringField("error", operations.status().error());
                generator.writeEndObject();
            }
            generator.writeNumberField("ackedEventSeq", acks.ackedEventSeq());
            generator.writeNumberField("ackedAgeMs", acks.ackedAgeMs());
            generator.writeEndObject();
        }
        return out.toString();
    }

    private static void writeGroups(final JsonGenerator generator, final List<SinkStatus.Group> groups)
        throws IOException
    {
        if (groups.isEmpty())
        {
            return;
        }
        generator.writeObjectFieldStart("tables");
        for (final SinkStatus.Group group : groups)
        {
            generator.writeObjectFieldStart(group.name());
            generator.writeNumberField("eventSeq", group.eventSeq());
            generator.writeStringField("state", group.state().name());
            generator.writeStringField("error", group.error());
            generator.writeNumberField("haltedEventSeq", group.haltedEventSeq());
            generator.writeBooleanField("filling", group.isFilling());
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
