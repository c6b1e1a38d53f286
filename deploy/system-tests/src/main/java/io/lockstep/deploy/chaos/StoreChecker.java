package io.lockstep.deploy.chaos;

import io.lockstep.deploy.chaos.topology.Store;
import io.lockstep.deploy.chaos.topology.Topology;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.Progress;
import io.lockstep.json.Json;

import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/** Compares every record and row of both stores with the nodes' events, through {@code verify}. Not thread-safe. */
final class StoreChecker
{
    private static final int MAX_TRIES = 4;

    private final Topology topology;
    private final Progress progress;
    private VerifierFindings findings = VerifierFindings.NOT_VERIFIED;

    StoreChecker(final Topology topology, final Progress progress)
    {
        this.topology = topology;
        this.progress = progress;
    }

    /** Waits for the stores to catch up, and returns true if no event was lost, duplicated or changed. */
    boolean check()
    {
        progress.say("waiting for the stores to catch up");
        final long head = Topology.NODES.stream().map(topology::status)
            .mapToLong((status) -> Json.number(status.get("eventSeq"))).max().orElseThrow();
        final Supplier<long[]> stored = () -> topology.storedSeqs(Store.KAFKA.sink(), Store.DATABASE.sink());
        Await.require(Await.TIMEOUT_MS, () -> head > 0 && LongStream.of(stored.get()).allMatch((at) -> at >= head),
            () -> "Kafka and the database are at " + Arrays.toString(stored.get()) + ", not at eventSeq " + head);
        List<String> lines = topology.verify();
        for (int i = 1; i < MAX_TRIES && VerifierFindings.isUnread(lines); i++)
        {
            progress.say("a store timed out; verifying again");
            lines = topology.verify();
        }
        lines.stream().filter((line) -> line.startsWith("FAIL")).forEach(progress::say);
        findings = VerifierFindings.in(lines);
        progress.say("both stores compared: " + findings);
        return findings.isNone() && lines.stream().noneMatch((line) -> line.startsWith("FAIL"));
    }

    VerifierFindings findings()
    {
        return findings;
    }
}
