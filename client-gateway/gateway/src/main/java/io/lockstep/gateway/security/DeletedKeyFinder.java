package io.lockstep.gateway.security;

import io.lockstep.gateway.model.keys.KeyDigest;
import io.lockstep.gateway.model.keys.SealedKey;

import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the keys that were deleted from a key file that has no journal. An import names neither its gateway nor its
 * file. But a gateway imports its file in one run, in the order of the buckets of {@link ApiKeyFile#unordered}, and the
 * cluster keeps its keys in the order of their arrival. So a key that fits into the run of the file's trading keys
 * came from this file. Staff keys show nothing: gateways share them, and operators keep them when they delete all other
 * lines, as the manual of release 0.6.0 advises. Single-threaded.
 */
final class DeletedKeyFinder
{
    /** Covers an election and the retry after it. */
    private static final long MAX_PAUSE_NS = TimeUnit.SECONDS.toNanos(30);
    private static final int MIN_BUCKETS = 16;

    private final ApiKeyFile file;
    private final KeySealer sealer;
    private final List<SealedKey> records;
    private final int unreadableCount;
    /** An upper bound for a rotated key, which has lost that time but kept its place. */
    private final long[] arrivalTimeNs;
    /** The indexes of the file's trading keys, if the file has changed since their import. */
    private final int[] siblings;
    private final Map<Integer, ApiKey> opened = new HashMap<>();

    DeletedKeyFinder(final ApiKeyFile file, final KeySealer sealer, final List<SealedKey> oldestFirst)
    {
        this.file = file;
        this.sealer = sealer;
        records = oldestFirst.stream().filter(sealer::hasSealingKeyOf).toList();
        unreadableCount = oldestFirst.size() - records.size();
        arrivalTimeNs = new long[records.size()];
        long timeNs = Long.MAX_VALUE;
        for (int i = records.size() - 1; i >= 0; i--)
        {
            timeNs = Math.min(timeNs, records.get(i).issuedTimeNs());
            arrivalTimeNs[i] = timeNs;
        }
        siblings = IntStream.range(0, records.size())
            .filter((i) -> file.modifiedTimeNs() > arrivalTimeNs[i] && isTrading(file.find(records.get(i).digest())))
            .toArray();
    }

    private static boolean isTrading(final ApiKey key)
    {
        return null != key && ApiKey.NO_ACCOUNT != key.accountId() &&
            !key.permits(Permission.ADMIN) && !key.permits(Permission.CASHIER);
    }

    Set<KeyDigest> find()
    {
        final Set<Integer> missing = missingFromRuns();
        if (!missing.isEmpty())
        {
            removeKeysOfOverlappingRun(missing);
        }
        return missing.stream().map((i) -> records.get(i).digest()).collect(Collectors.toSet());
    }

    /** The file's size at its import is unknown, so this takes the number of buckets that explains the order best. */
    private Set<Integer> missingFromRuns()
    {
        Set<Integer> best = missingFromRuns(MIN_BUCKETS);
        long fewestBreaks = breaks(siblings, MIN_BUCKETS);
        for (int buckets = 2 * MIN_BUCKETS; hasFilled(buckets, records.size()); buckets *= 2)
        {
            final Set<Integer> missing = missingFromRuns(buckets);
            final long breaks = breaks(siblings, buckets);
            if (hasFilled(buckets, missing.size()) &&
                (breaks < fewestBreaks || breaks == fewestBreaks && missing.size() > best.size()))
            {
                best = missing;
                fewestBreaks = breaks;
            }
        }
        return best;
    }

    /** Gateways that import at once mix their runs. A key that fits both is far more often the other's than deleted. */
    private void removeKeysOfOverlappingRun(final Set<Integer> missing)
    {
        final int first = siblings[0];
        final int last = siblings[siblings.length - 1];
        final int[] others = IntStream.range(0, records.size())
            .filter((i) -> isSoonAfter(i, first) && isSoonAfter(last, i) && !missing.contains(i))
            .filter((i) -> null == file.find(records.get(i).digest()) && !records.get(i).wasIssuedByApi()).toArray();
        final int buckets = Stream.iterate(MIN_BUCKETS, (n) -> MIN_BUCKETS == n || hasFilled(n, records.size()),
            (n) -> 2 * n).min(Comparator.comparingLong((n) -> breaks(others, n))).orElseThrow();
        missing.removeIf((i) ->
        {
            final int next = -1 - Arrays.binarySearch(others, i);
            // Beyond its ends, the other run counts only if it reaches into this file's.
            return others.length > 0 &&
                (0 == next ? others[0] < last : isOneRun(others[next - 1], i, buckets)) &&
                (others.length == next ? others[next - 1] > first : isOneRun(i, others[next], buckets));
        });
    }

    /** A table doubles when it is three quarters full. Any revoked key may have been in it. */
    private boolean hasFilled(final int buckets, final int missingCount)
    {
        return file.size() + unreadableCount + missingCount >= buckets / 8 * 3;
    }

    private long breaks(final int[] run, final int buckets)
    {
        return IntStream.range(1, run.length).filter((i) -> !isInOrder(run[i - 1], run[i], buckets)).count();
    }

    private Set<Integer> missingFromRuns(final int buckets)
    {
        final Set<Integer> missing = new HashSet<>();
        for (int gap = 0; gap <= siblings.length; gap++)
        {
            final int before = 0 == gap ? -1 : siblings[gap - 1];
            final int after = siblings.length == gap ? records.size() : siblings[gap];
            final boolean hasBefore = before >= 0;
            final boolean hasAfter = after < records.size();
            if (hasBefore && hasAfter && isSoonAfter(before, after) && isInOrder(before, after, buckets))
            {
                // Another gateway's run, or a key that the admin API has created, may lie in between.
                IntStream.range(before + 1, after)
                    .filter((i) -> isInOrder(before, i, buckets) && isInOrder(i, after, buckets))
                    .filter((i) -> !records.get(i).wasIssuedByApi() || records.get(i).issuedTimeNs() > arrivalTimeNs[i])
                    .forEach(missing::add);
                continue;
            }
            for (int i = before + 1; hasBefore && i < after && isOneRun(i - 1, i, buckets) && mayBeImported(i); i++)
            {
                missing.add(i);
            }
            for (int i = after - 1; hasAfter && i > before && isOneRun(i, i + 1, buckets) && mayBeImported(i); i--)
            {
                missing.add(i);
            }
        }
        missing.removeIf((i) -> null != file.find(records.get(i).digest()));
        return missing;
    }

    private boolean isOneRun(final int first, final int second, final int buckets)
    {
        return (isSoonAfter(first, second) || records.get(second).wasIssuedByApi()) &&
            isInOrder(first, second, buckets);
    }

    private boolean isSoonAfter(final int first, final int second)
    {
        return arrivalTimeNs[second] - arrivalTimeNs[first] <= MAX_PAUSE_NS;
    }

    private boolean mayBeImported(final int index)
    {
        return !records.get(index).wasIssuedByApi() || !KeySealer.mayBeDerived(keyAt(index).key());
    }

    private boolean isInOrder(final int first, final int second, final int buckets)
    {
        return null != keyAt(first) && null != keyAt(second) && bucketOf(first, buckets) <= bucketOf(second, buckets);
    }

    /** As in {@link java.util.concurrent.ConcurrentHashMap}. */
    private int bucketOf(final int index, final int buckets)
    {
        final int hash = keyAt(index).key().hashCode();
        return (hash ^ hash >>> Short.SIZE) & buckets - 1;
    }

    /** Null if the record is damaged. */
    private ApiKey keyAt(final int index)
    {
        final ApiKey ofFile = file.find(records.get(index).digest());
        return null != ofFile ? ofFile : opened.computeIfAbsent(index, (i) -> sealer.open(records.get(i)));
    }
}
