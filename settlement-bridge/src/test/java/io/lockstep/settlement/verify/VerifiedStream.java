package io.lockstep.settlement.verify;

import io.lockstep.settlement.source.SettlementEvent;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Events that the verifier has read as one range, to compare stores with. */
public record VerifiedStream(StreamCheck stream, EventModel model)
{
    public static VerifiedStream of(final List<SettlementEvent> events)
    {
        final VerifiedStream verified = new VerifiedStream(new StreamCheck("stream"), new EventModel());
        for (final SettlementEvent event : events)
        {
            verified.stream.onEvent(event.buffer(), 0, event.bytes().length, event.position());
            verified.model.onEvent(event.buffer(), 0);
        }
        return verified;
    }

    /** The failed checks by name. */
    static Map<String, Check> failed(final Collection<Check> checks)
    {
        final Map<String, Check> failed = new TreeMap<>();
        checks.stream().filter((check) -> !check.isOk()).forEach((check) -> failed.put(check.name(), check));
        return failed;
    }

    Map<String, Check> failed(final StoreCheck.RowSource tables)
    {
        final StoreCheck check = new StoreCheck(stream, model);
        check.read(tables);
        return failed(check.finish());
    }

    Map<String, Check> failedTopics(final KafkaCheck.RecordSource topics)
    {
        final KafkaCheck check = new KafkaCheck(stream, model);
        check.read(topics);
        return failed(check.finish());
    }

    static List<String> lines(final Map<String, Check> checks)
    {
        return checks.values().stream().map(Check::line).toList();
    }
}
