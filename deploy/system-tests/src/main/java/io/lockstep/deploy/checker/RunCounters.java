package io.lockstep.deploy.checker;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Counts a run's requests and findings, and reports gaps in their coverage. Thread-safe. */
final class RunCounters
{
    /** Counters for repeated requests, outcomes and stream messages. */
    enum Note
    {
        FEED_BOOKS_CHECKED, FEED_DATAGRAMS_DROPPED, FEED_RECOVERIES,
        COPIES, RETRIES, SBE_RESENDS, SBE_BATCHES, REUSED_IDS, REQUESTS_UNDER_BINANCE_RULE,
        REJECTS, DUPLICATES, TURNED_AWAY, UNKNOWN_OUTCOMES, STREAM_MESSAGES, DROP_COPY_REPORTS, REVOKED_KEYS,
        RESUMED_FIX_SESSIONS, FOLLOWED_FILLS, FOLLOWER_RESTARTS, FOLLOWER_PAUSES, FOLLOWER_SNAPSHOTS
    }

    private record Route(RequestKind kind, Protocol protocol)
    {
        @Override
        public String toString()
        {
            return kind + " over " + protocol;
        }
    }

    private final Map<Enum<?>, Long> counts = new HashMap<>();
    private final Set<Route> succeeded = new HashSet<>();
    /** For each revoked key, the time from the revocation's response until no gateway accepted the key. */
    private final List<Long> rejectionDelaysNs = new ArrayList<>();

    synchronized void onRevoked(final long rejectionDelayNs)
    {
        add(Note.REVOKED_KEYS, 1);
        rejectionDelaysNs.add(rejectionDelayNs);
    }

    synchronized void add(final Enum<?> what, final long count)
    {
        counts.merge(what, count, Long::sum);
    }

    synchronized void add(final RunCounters other)
    {
        other.counts.forEach(this::add);
        rejectionDelaysNs.addAll(other.rejectionDelaysNs);
    }

    /** Counts a request that was actually sent. */
    synchronized void onAnswer(final Request request, final ActionResult verdict)
    {
        add(request.protocol(), 1);
        add(request.kind(), 1);
        add(Note.REQUESTS_UNDER_BINANCE_RULE, request.hasBinanceRule() ? 1 : 0);
        add(Note.DUPLICATES, verdict.isDuplicate() ? 1 : 0);
        switch (verdict.outcome())
        {
            case SUCCESS -> succeeded.add(new Route(request.kind(), request.protocol()));
            case REJECT -> add(Note.REJECTS, 1);
            case TURNED_AWAY -> add(Note.TURNED_AWAY, 1);
            default -> add(Note.UNKNOWN_OUTCOMES, 1);
        }
    }

    synchronized long sum(final Enum<?>... keys)
    {
        return Arrays.stream(keys).mapToLong((key) -> counts.getOrDefault(key, 0L)).sum();
    }

    long requests()
    {
        return sum(Protocol.values());
    }

    /** Returns the combinations of request kind and protocol that have not succeeded yet. */
    synchronized List<String> missingRequests()
    {
        return Arrays.stream(RequestKind.values())
            .flatMap((kind) -> kind.protocols().stream().map((protocol) -> new Route(kind, protocol)))
            .filter((route) -> !succeeded.contains(route)).map(Route::toString).toList();
    }

    /**
     * Returns the required requests and outcomes that this run has not covered.
     *
     * @param hasStalled whether the cluster was stalled for long enough that clients had to send copies.
     */
    List<String> missing(final boolean hasStalled)
    {
        // Unknown outcomes are not required: they depend on the timing of a fault. Nor are batches, which the
        // cluster of an earlier release rejects.
        return Stream.concat(missingRequests().stream(), Stream.of(Note.values())
            .filter((note) -> Note.UNKNOWN_OUTCOMES != note && Note.SBE_BATCHES != note)
            // The counters from RESUMED_FIX_SESSIONS on are not required, because they depend on the faults and on the
            // release. The report follower has its own check for seeing too little.
            .filter((note) -> note.compareTo(Note.RESUMED_FIX_SESSIONS) < 0)
            .filter((note) -> hasStalled || Note.SBE_RESENDS != note)
            .filter((note) -> 0 == sum(note)).map(RunCounters::name)).toList();
    }

    String summary()
    {
        final long wrongBooks = sum(Violation.Rule.WRONG_BOOK, Violation.Rule.BOOK_BEHIND);
        final Map<Boolean, Long> findings = Arrays.stream(Violation.Rule.values())
            .collect(Collectors.partitioningBy(Violation.Rule::isAboutStream, Collectors.summingLong(this::sum)));
        return "requests " + requests() + ", unknown outcomes " +
            sum(Note.UNKNOWN_OUTCOMES) + ", wrong answers " + (findings.get(false) - wrongBooks) +
            ", wrong books " + wrongBooks + ", missing reports " +
            sum(Violation.Rule.MISSING_REPORT, Violation.Rule.NOT_FINAL) + ", wrong reports " +
            sum(Violation.Rule.QUANTITY_CHANGES, Violation.Rule.WRONG_MESSAGE);
    }

    List<String> details()
    {
        return List.of("ways in: " + list(Protocol.values()), "requests: " + list(RequestKind.values()),
            "clients: " + list(Note.values()), "findings: " + list(Violation.Rule.values()), revocations());
    }

    private synchronized String revocations()
    {
        final List<Long> delaysNs = rejectionDelaysNs.stream().sorted().toList();
        return delaysNs.isEmpty() ? "revoked keys: none" : String.format(
            Locale.ROOT, "revoked keys: %d, rejected everywhere after %.1f ms at the median, %.1f ms at most",
            delaysNs.size(), delaysNs.get(delaysNs.size() / 2) / 1e6, delaysNs.getLast() / 1e6);
    }

    private String list(final Enum<?>[] keys)
    {
        return Arrays.stream(keys).map((key) -> name(key) + " " + sum(key)).collect(Collectors.joining(", "));
    }

    static String name(final Enum<?> key)
    {
        return key.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
