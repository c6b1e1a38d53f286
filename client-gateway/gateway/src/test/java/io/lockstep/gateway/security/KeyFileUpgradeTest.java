package io.lockstep.gateway.security;

import io.lockstep.gateway.model.keys.KeyDigest;
import io.lockstep.gateway.model.keys.SealedKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static io.lockstep.gateway.security.TestReplica.SEALER;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** The first start after release 0.6.0, which has imported key files and left no journal. */
class KeyFileUpgradeTest
{
    private static final long HOUR_NS = TimeUnit.HOURS.toNanos(1);
    private static final List<String> NONE = List.of();

    @TempDir
    private Path directory;
    private final TestReplica cluster = new TestReplica();
    private final List<String> names = new ArrayList<>();
    /** For each start, the number of keys without a line that it logs. */
    private final List<Long> logged = new ArrayList<>();
    private long nowNs = HOUR_NS;

    /** Names as random as real ones, but the same in each run. */
    private static List<String> traders(final String file, final int count)
    {
        return IntStream.range(0, count).mapToObj((i) -> file + KeyDigest.of(file + i).hex()).toList();
    }

    private static List<String> join(final List<String> names, final List<String> more)
    {
        return Stream.concat(names.stream(), more.stream()).toList();
    }

    private static List<String> without(final List<String> names, final List<String> deleted)
    {
        return names.stream().filter((name) -> !deleted.contains(name)).toList();
    }

    private static String linesOf(final List<String> names)
    {
        return names.stream().map((name) -> switch (name)
        {
            case "admin" -> "@secret=s\n@account=7\n@permissions=ADMIN,READ\n".replace("@", "key.admin.");
            case "cashier" -> "@secret=s\n@account=7\n@permissions=CASHIER\n".replace("@", "key.cashier.");
            case "support" -> "@secret=s\n@permissions=SUPPORT\n".replace("@", "key.support.");
            default -> "@secret=s\n@account=7\n@permissions=READ,TRADE\n".replace("@", "key." + name + '.');
        }).collect(Collectors.joining());
    }

    private List<ApiKey> inImportOrder(final List<String> file) throws IOException
    {
        return List.copyOf(TestReplica.write(directory.resolve("scratch"), linesOf(file)).unordered());
    }

    private void importKey(final ApiKey key)
    {
        if (!names.contains(key.key()))
        {
            names.add(key.key());
            nowNs += TimeUnit.MILLISECONDS.toNanos(100);
            cluster.put(key, SEALER, SealedKey.IMPORTED_VERSION, "", nowNs);
        }
    }

    /** Returns the names in the order of their import. */
    private List<String> importFile(final List<String> file) throws IOException
    {
        final List<ApiKey> keys = inImportOrder(file);
        keys.forEach(this::importKey);
        return keys.stream().map(ApiKey::key).toList();
    }

    /** Creates or rotates a key through the admin API. */
    private void issue(final String name, final long delayNs) throws IOException
    {
        if (!names.contains(name))
        {
            names.add(name);
        }
        nowNs += delayNs;
        cluster.put(inImportOrder(List.of(name)).get(0), SEALER, nowNs, "admin", nowNs);
    }

    private List<String> rejectedWith(final List<String> file) throws IOException
    {
        return rejectedWith(file, nowNs + HOUR_NS);
    }

    /** Starts a gateway without a journal, and again with the one that it wrote. The file is absent if null. */
    private List<String> rejectedWith(final List<String> file, final long modifiedTimeNs) throws IOException
    {
        final Path path = Files.createTempDirectory(directory, "gateway").resolve("keys");
        if (null != file)
        {
            TestReplica.write(path, linesOf(file));
            Files.setLastModifiedTime(path, FileTime.from(modifiedTimeNs, TimeUnit.NANOSECONDS));
        }
        final List<String> rejected = start(path);
        assertEquals(rejected, start(path), "at the second start");
        return rejected;
    }

    private List<String> start(final Path path) throws IOException
    {
        final ApiKeyStore store = new ApiKeyStore(ApiKeyFile.load(path), SEALER, cluster, TestReplica.MAX_AGE_NS);
        logged.add(store.reconciler().recordNewKeys() + store.reconciler().recordNewKeys());
        store.reconciler().unsettled().forEach((digest) -> store.reconciler().reconcile(digest, store.sealed(digest)));
        store.reconciler().flush();
        return names.stream().filter((name) -> null == store.find(name)).toList();
    }

    @Test
    void shouldServeEveryKeyWhoseLinesWereDeletedAsTheManualSaid() throws IOException
    {
        importFile(join(List.of("admin", "cashier", "support"), traders("a", 20)));

        assertEquals(NONE, rejectedWith(null));
        assertEquals(NONE, rejectedWith(NONE));
        assertEquals(NONE, rejectedWith(List.of("admin")));
        assertEquals(NONE, rejectedWith(List.of("admin", "cashier", "support")));
        assertEquals(NONE, rejectedWith(traders("new", 3)));
        assertEquals(List.of(23L, 0L, 23L, 0L, 22L, 0L, 20L, 0L, 23L, 0L), logged);
    }

    @Test
    void shouldServeTheKeysOfAnEarlierImportBesideAKeyThatWasAddedLater() throws IOException
    {
        final List<String> order = inImportOrder(traders("a", 8)).stream().map(ApiKey::key).toList();
        importFile(order.subList(0, 3));
        nowNs += HOUR_NS;
        importFile(order.subList(3, 4));
        nowNs += HOUR_NS;
        importFile(order.subList(4, 8));

        assertEquals(NONE, rejectedWith(order.subList(3, 4)));
        assertEquals(order.subList(4, 7), rejectedWith(List.of(order.get(3), order.get(7))));
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 11, 12, 30})
    void shouldRejectWhicheverKeyWasDeletedBesideItsSiblings(final int count) throws IOException
    {
        final List<String> file = importFile(traders("a", count));
        for (final String name : file)
        {
            assertEquals(List.of(name), rejectedWith(without(file, List.of(name))));
            assertEquals(without(file, List.of(name)), rejectedWith(List.of(name)));
        }
    }

    @Test
    void shouldRejectADeletedStaffKeyBesideTradingKeysAndLookPastRevokedKeys() throws IOException
    {
        final List<String> file = importFile(join(List.of("admin", "cashier"), traders("a", 30)));
        final List<String> revoked = without(file, List.of("admin", "cashier")).subList(1, 29);
        revoked.forEach((name) -> cluster.revoke(KeyDigest.of(name)));
        names.removeAll(revoked);

        assertEquals(List.of("cashier"), rejectedWith(without(names, List.of("cashier"))));
        for (final String name : without(names, List.of("admin", "cashier")))
        {
            assertEquals(List.of(name), rejectedWith(without(names, List.of(name))));
        }
    }

    @Test
    void shouldTellTheKeysOfAMergedFileFromDeletedOnes() throws IOException
    {
        final List<String> first = importFile(join(List.of("admin"), traders("a", 30)));
        final List<String> second = importFile(join(List.of("admin"), traders("b", 6)));

        for (final List<String> file : List.of(first, second))
        {
            assertEquals(NONE, rejectedWith(file));
            for (final String name : without(file, List.of("admin")))
            {
                assertEquals(List.of(name), rejectedWith(without(file, List.of(name))));
            }
        }
    }

    @Test
    void shouldServeEveryKeyOfTwoFilesThatWereImportedAtOnce() throws IOException
    {
        final List<ApiKey> first = inImportOrder(traders("a", 10));
        final List<ApiKey> second = inImportOrder(traders("b", 10));
        IntStream.range(0, 10).forEach((i) -> Stream.of(first.get(i), second.get(i)).forEach(this::importKey));

        assertEquals(NONE, rejectedWith(traders("a", 10)));
        assertEquals(NONE, rejectedWith(traders("b", 10)));
        assertEquals(NONE, rejectedWith(traders("a", 4), HOUR_NS), "a copy that has not changed since the import");
    }

    @Test
    void shouldFindADeletedKeyAmongThoseOfAnImportAtTheSameTime() throws IOException
    {
        // One-letter names are imported in the order of the alphabet.
        for (final String name : "a h b i c j d k e".split(" "))
        {
            importFile(List.of(name));
        }
        assertEquals(List.of("c"), rejectedWith(List.of("a", "b", "d", "e")));
        assertEquals(List.of(4L, 0L), logged);
    }

    /** A letter's bucket is its place in the alphabet, modulo 16 in a file of up to 11 keys. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # The title, the imports, the number of revoked keys, the file, and the rejected keys.
        too few keys for 32 buckets            | a b c d e p               | 0       | a b c d e               | ''
        too few with the revoked keys          | b q                       | 9       | b                       | ''
        enough with the revoked keys           | b q                       | 10      | b                       | q
        only 32 buckets explain the file       | a b c d e f g h i j k q B | 0       | a b c d e f g h i j k q | ''
        the file has grown since its import    | p a b c d e f g h i j     | 0       | a b c d e f g h i j X Y | p
        only 32 buckets explain the other file | a k r c z d e f           | 0       | a c d e f               | ''
        """)
    void shouldInferTheNumberOfBuckets(
        final String title, final String imported, final int revoked, final String file, final String rejected)
        throws IOException
    {
        importFile(traders("gone", revoked)).forEach((name) -> cluster.revoke(KeyDigest.of(name)));
        names.clear();
        for (final String name : imported.split(" "))
        {
            importFile(List.of(name));
        }
        assertEquals(rejected, String.join(" ", rejectedWith(List.of(file.split(" ")))));
    }

    @Test
    void shouldFollowAnImportOverAPauseOfThirtySecondsIfTheFileHasChangedSince() throws IOException
    {
        importFile(List.of("a"));
        final long importTimeNs = nowNs;
        nowNs += TimeUnit.MILLISECONDS.toNanos(29_900);
        importFile(List.of("b"));

        assertEquals(NONE, rejectedWith(List.of("a"), importTimeNs));
        assertEquals(List.of("b"), rejectedWith(List.of("a"), importTimeNs + TimeUnit.SECONDS.toNanos(1)));
    }

    @Test
    void shouldServeOnlyTheApisKeysBeforeTheFirstPassAndLogOnlyImportedOnes() throws IOException
    {
        final String imported = SEALER.apiKeyFor(0, 1);
        final String created = SEALER.apiKeyFor(0, 2);
        importFile(List.of(imported, "rotated", "revoked"));
        issue(created, 1);
        issue("rotated", 1);
        cluster.revoke(KeyDigest.of("revoked"));
        final ApiKeyStore store =
            new ApiKeyStore(ApiKeyFile.load(directory.resolve("none")), SEALER, cluster, TestReplica.MAX_AGE_NS);

        assertEquals(List.of(created), names.stream().filter((name) -> null != store.find(name)).toList());
        assertEquals(1, store.reconciler().recordNewKeys());
    }

    @Test
    void shouldRejectADeletedKeyThatWasRotatedButNoKeyThatTheApiCreated() throws IOException
    {
        final List<String> file = importFile(traders("a", 5));
        for (int i = 0; i < 20; i++)
        {
            issue(SEALER.apiKeyFor(0, i), 1);
        }
        for (final String name : file)
        {
            issue(name, HOUR_NS);
            assertEquals(List.of(name), rejectedWith(without(file, List.of(name))));
        }
    }

    @Test
    void shouldTakeARotatedKeyWithANameLikeTheApisAsImportedOnlyBetweenTwoSiblings() throws IOException
    {
        final List<String> order = inImportOrder(IntStream.range(0, 6).mapToObj((i) -> SEALER.apiKeyFor(0, i)).toList())
            .stream().map(ApiKey::key).toList();
        importFile(order.subList(0, 2));
        issue(order.get(2), 1);
        importFile(order.subList(3, 5));
        issue(order.get(5), 1);
        issue(order.get(1), HOUR_NS);
        issue(order.get(5), HOUR_NS);

        assertEquals(List.of(order.get(1), order.get(4)), rejectedWith(List.of(order.get(0), order.get(3))));
    }
}
