package io.lockstep.settlement.loss;

import io.lockstep.restore.DurableFiles;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The state of a record's corrections. Each outcome is appended to {@code corrections.log}, and a correction's last
 * line counts. Single-threaded.
 */
final class CorrectionLog
{
    static final String FILE = "corrections.log";

    /** What became of a correction. Every outcome but FAILED closes it. */
    enum Outcome
    {
        APPLIED,
        /** The exchange was already in the state that the correction would have produced. */
        DUPLICATE,
        FAILED,
        WAIVED,
        /** Its line was deleted from corrections.csv. */
        PRUNED,
        /** A later record has taken the correction over. */
        SUPERSEDED
    }

    private final LossRecord record;
    private final Path file;
    /** The lines of the open corrections by their ids, in the order in which they are applied. */
    private final Map<String, String> open = new LinkedHashMap<>();
    private final Map<String, String> failures = new HashMap<>();
    private final Set<String> proposed;
    private boolean isUntouched = true;
    private String lastAppliedId;

    CorrectionLog(final LossRecord record) throws IOException
    {
        this.record = record;
        file = record.folder().resolve(FILE);
        final List<String> lines = Files.readAllLines(record.folder().resolve(LossRecord.PROPOSED));
        proposed = new HashSet<>(lines);
        lines.stream().skip(1).forEach((line) -> open.put(line.substring(0, line.indexOf(',')), line));
        if (Files.exists(file))
        {
            // A crash may have cut the last line short. That correction stays open, and is repeated without effect.
            new String(Files.readAllBytes(file), StandardCharsets.UTF_8).lines().map((line) -> line.split(",", 5))
                .filter((fields) -> 5 == fields.length && open.containsKey(fields[0]))
                .forEach((fields) -> note(fields[0], Outcome.valueOf(fields[1]), fields[4]));
        }
    }

    private void note(final String id, final Outcome outcome, final String detail)
    {
        if (Outcome.FAILED == outcome)
        {
            failures.put(id, detail);
        }
        else
        {
            final String line = open.remove(id);
            isUntouched = false;
            // A repeated reject appears in the cluster's events only as a reject, so it cannot prove that this record
            // was applied.
            if (Outcome.APPLIED == outcome && CorrectionAction.REPEAT_REJECT != Correction.of(line).action())
            {
                lastAppliedId = id;
            }
        }
    }

    /** Whether no correction has been closed. */
    boolean isUntouched()
    {
        return isUntouched;
    }

    boolean hasApplied()
    {
        return null != lastAppliedId;
    }

    /** Null if none was applied. */
    String lastAppliedId()
    {
        return lastAppliedId;
    }

    List<String> openIds()
    {
        return List.copyOf(open.keySet());
    }

    Correction correction(final String id)
    {
        return Correction.of(open.get(id));
    }

    /** Describes an open correction, with its last failure. */
    String describe(final String id)
    {
        final Correction it = correction(id);
        final String text = Stream.of(id, it.action().name(), 0 == it.accountId() ? "" : "account " + it.accountId(),
            it.amount(), it.subject(), it.transferId(), it.amount().isEmpty() ? it.arguments() : "")
            .filter((part) -> !part.isEmpty()).collect(Collectors.joining(" "));
        return failures.containsKey(id) ? text + ": FAILED, " + failures.get(id) : text;
    }

    /**
     * Returns the ids in the operator's copy of the corrections.
     *
     * @throws LossException when a line was edited. A spreadsheet does that unasked to long numbers.
     */
    Set<String> keptIds() throws IOException
    {
        return new CorrectionCopyReader(record.folder().resolve(LossRecord.CORRECTIONS), proposed).keptIds();
    }

    /** Appends an outcome. It is durable after {@link #sync}. */
    void add(final String id, final Outcome outcome, final String requestedBy, final String detail) throws IOException
    {
        // Each entry begins its line, so that it never continues one that a crash has cut short.
        Files.writeString(file, (Files.exists(file) ? "" : "id,outcome,time,by,detail") + "\n" + String.join(",",
            id, outcome.name(), Instant.now().toString(), requestedBy, ChangeLister.text(detail)),
            StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        note(id, outcome, detail);
    }

    void supersede() throws IOException
    {
        for (final String id : openIds())
        {
            add(id, Outcome.SUPERSEDED, "", "the cluster was restored again");
        }
        sync();
    }

    void sync() throws IOException
    {
        if (Files.exists(file))
        {
            DurableFiles.sync(file);
        }
        if (open.isEmpty())
        {
            Files.deleteIfExists(record.folder().resolve(LossRecord.OPEN));
        }
        DurableFiles.sync(record.folder());
    }
}
