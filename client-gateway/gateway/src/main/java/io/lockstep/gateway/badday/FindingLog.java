package io.lockstep.gateway.badday;

import io.lockstep.gateway.json.JsonWriter;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Counts all findings, and keeps the first ones of each kind. Not thread-safe. */
final class FindingLog
{
    static final int MAX_PER_KIND = 250;

    private final List<Finding> findings = new ArrayList<>();
    private final long[] counts = new long[Finding.Kind.values().length];
    private final int[] kept = new int[counts.length];

    /** Ignores null. */
    void add(final Finding finding)
    {
        if (null != finding)
        {
            final int kind = finding.kind().ordinal();
            counts[kind] += finding.count();
            if (kept[kind] < MAX_PER_KIND)
            {
                kept[kind]++;
                findings.add(finding);
            }
        }
    }

    FindingLog copy()
    {
        final FindingLog copy = new FindingLog();
        copy.findings.addAll(findings);
        System.arraycopy(counts, 0, copy.counts, 0, counts.length);
        System.arraycopy(kept, 0, copy.kept, 0, kept.length);
        return copy;
    }

    void write(final JsonWriter json)
    {
        json.name("findingCounts").beginObject();
        for (final Finding.Kind kind : Finding.Kind.values())
        {
            json.field(kind.name(), counts[kind.ordinal()]);
        }
        json.endObject().beginArray("findings");
        findings.stream().sorted(Comparator.comparingLong(Finding::timeMs)).forEach((finding) ->
        {
            json.beginObject().field("kind", finding.kind().name()).field("time", finding.timeMs())
                .field("count", finding.count()).beginArray("orderIds");
            finding.orderIds().forEach(json::value);
            json.endArray().field("evidence", finding.evidence()).endObject();
        });
        json.endArray();
    }
}
