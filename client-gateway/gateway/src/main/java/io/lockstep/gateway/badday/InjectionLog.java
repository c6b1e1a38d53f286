package io.lockstep.gateway.badday;

import io.lockstep.gateway.badday.FaultSchedule.Draw;
import io.lockstep.gateway.json.JsonWriter;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Counts all injected faults, and keeps the first ones. Not thread-safe. */
final class InjectionLog
{
    static final int MAX_ENTRIES = 2_000;

    private final List<Entry> entries = new ArrayList<>();
    private final long[] counts = new long[Fault.values().length];

    private record Entry(long timeMs, Draw draw, String effect)
    {
    }

    void add(final long timeMs, final Draw draw, final String effect)
    {
        counts[draw.fault().ordinal()]++;
        if (entries.size() < MAX_ENTRIES)
        {
            entries.add(new Entry(timeMs, draw, effect));
        }
    }

    void write(final JsonWriter json, final Set<Fault> chosen)
    {
        json.name("injectedCounts").beginObject();
        chosen.forEach((fault) -> json.field(fault.label(), counts[fault.ordinal()]));
        json.endObject().beginArray("injected");
        entries.forEach((entry) -> json.beginObject()
            .field("time", entry.timeMs())
            .field("fault", entry.draw().fault().label())
            .field("at", entry.draw().toString())
            .field("effect", entry.effect())
            .endObject());
        json.endArray();
    }
}
