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
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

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

    private List<String> inDoubtWith(final List<String> file) throws IOException
    {
        return inDoubtWith(file, nowNs + HOUR_NS);
    }

    /** The keys that stop a gateway without a journal, and that it rejects if told to. The file is absent if null. */
    private List<String> inDoubtWith(final List<String> file, final long modifiedTimeNs) throws IOException
    {
        final List<String> inDoubt = startTwice(keyFile(file, modifiedTimeNs), DoubtPolicy.REJECT);
        final Path path = keyFile(file, modifiedTimeNs);
        if (!inDoubt.isEmpty())
        {
            final String message =
                assertThrows(KeysInDoubtException.class, () -> start(path, DoubtPolicy.STOP)).getMessage();
            assertEquals(inDoubt.stream().limit(20).toList(),
                names.stream().filter((name) -> message.contains(KeyDigest.of(name).hex())).toList());
            assertEquals(inDoubt.size() > 20, message.contains(" and " + (inDoubt.size() - 20) + " more. "));
            assertThrows(KeysInDoubtException.class, () -> start(path, DoubtPolicy.STOP), "a restart decides nothing");
        }
        logged.clear();
        assertEquals(NONE, startTwice(path, inDoubt.isEmpty() ? DoubtPolicy.STOP : DoubtPolicy.KEEP));
        return inDoubt;
    }

    private Path keyFile(final List<String> file, final long modifiedTimeNs) throws IOException
    {
        final Path path = Files.createTempDirectory(directory, "gateway").resolve("keys");
        if (null != file)
        {
            TestReplica.write(path, linesOf(file));
            Files.setLastModifiedTime(path, FileTime.from(modifiedTimeNs, TimeUnit.NANOSECONDS));
        }
        return path;
    }

    private List<String> startTwice(final Path path, final DoubtPolicy policy) throws IOException
    {
        final List<String> rejected = start(path, policy);
        assertEquals(rejected, start(path, DoubtPolicy.STOP), "the journal keeps the decision");
        return rejected;
    }

    private List<String> start(final Path path, final DoubtPolicy policy) throws IOException
    {
        final ApiKeyStore store = new ApiKeyStore(ApiKeyFile.load(path), SEALER, cluster, TestReplica.MAX_AGE_NS);
        logged.add(store.reconciler().recordNewKeys(policy) + store.reconciler().recordNewKeys(policy));
        store.reconciler().unsettled().forEach((digest) -> store.reconciler().reconcile(digest, store.sealed(digest)));
        store.reconciler().flush();
        return names.stream().filter((name) -> null == store.find(name)).toList();
    }

    @Test
    void shouldServeEveryKeyWhoseLinesWereDeletedAsTheManualSaid() throws IOException
    {
        importFile(join(List.of("admin", "cashier", "support"), traders("a", 20)));

        assertEquals(NONE, inDoubtWith(null));
        assertEquals(NONE, inDoubtWith(NONE));
        assertEquals(NONE, inDoubtWith(traders("new", 3)));
        assertEquals(List.of(23L, 0L), logged);
    }

    @Test
    void shouldDoubtAKeyThatWasImportedAloneButNoneThatArrivedAfterTheFilesLastChange() throws IOException
    {
        importFile(List.of("a"));
        nowNs += HOUR_NS;
        importFile(List.of("b"));

        assertEquals(NONE, inDoubtWith(List.of("a"), nowNs));
        assertEquals(List.of("b"), inDoubtWith(List.of("a"), nowNs + 1));
        assertEquals(NONE, inDoubtWith(List.of("b"), nowNs), "a tidied file with a new key");
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 21, 22})
    void shouldDoubtWhicheverKeyWasDeletedBesideItsSiblings(final int count) throws IOException
    {
        final List<String> file = importFile(traders("a", count));
        for (final String name : file)
        {
            assertEquals(List.of(name), inDoubtWith(without(file, List.of(name))));
            assertEquals(without(file, List.of(name)), inDoubtWith(List.of(name)));
        }
    }

    @Test
    void shouldDoubtADeletedStaffKeyBesideTradingKeysAndLookPastRevokedKeys() throws IOException
    {
        final List<String> file = importFile(join(List.of("admin", "cashier"), traders("a", 30)));
        final List<String> revoked = without(file, List.of("admin", "cashier")).subList(1, 29);
        revoked.forEach((name) -> cluster.revoke(KeyDigest.of(name)));
        names.removeAll(revoked);

        assertEquals(List.of("cashier"), inDoubtWith(without(names, List.of("cashier"))));
        for (final String name : without(names, List.of("admin", "cashier")))
        {
            assertEquals(List.of(name), inDoubtWith(without(names, List.of(name))));
        }
    }

    @Test
    void shouldDoubtEveryChoiceOfDeletedKeysButAll() throws IOException
    {
        final List<String> file = importFile(List.of("admin", "cashier", "support", "a", "b"));
        for (int choice = 0; choice < (1 << file.size()) - 1; choice++)
        {
            final int bits = choice;
            final List<String> deleted = file.stream().filter((name) -> 0 != (bits & 1 << file.indexOf(name))).toList();
            assertEquals(deleted, inDoubtWith(without(file, deleted)));
        }
    }

    @Test
    void shouldNotGuessWhichFileAMergedKeyCameFrom() throws IOException
    {
        final List<String> first = importFile(List.of("a", "b"));
        final List<String> second = importFile(List.of("c"));

        assertEquals(NONE, inDoubtWith(first, HOUR_NS), "it has not changed since the import");
        assertEquals(NONE, inDoubtWith(second, HOUR_NS));
        assertEquals(second, inDoubtWith(first));
        assertEquals(first, inDoubtWith(second));
    }

    @ParameterizedTest
    @CsvSource({"STOP, 'READ,TRADE'", "KEEP, 'READ,TRADE'", "STOP, TRADE", "KEEP, TRADE"})
    void shouldNotStartWithAKeyThatDiffersFromTheClusters(final DoubtPolicy policy, final String permissions)
        throws IOException
    {
        final Path path = directory.resolve("keys");
        TestReplica.write(path, linesOf(importFile(List.of("a", "b"))).replace("b.secret=s", "b.secret=t")
            .replace("b.permissions=READ,TRADE", "b.permissions=" + permissions));

        final String message = assertThrows(KeysInDoubtException.class, () -> start(path, policy)).getMessage();
        assertTrue(message.contains("disagrees with the cluster on key:" + KeyDigest.of("b").hex() + " (account 7). "));
        assertEquals(List.of("b"), startTwice(path, DoubtPolicy.REJECT));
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
        assertEquals(1, store.reconciler().recordNewKeys(DoubtPolicy.STOP));
    }

    @Test
    void shouldDoubtADeletedKeyThatWasRotatedButNoKeyThatTheApiCreated() throws IOException
    {
        final List<String> file = importFile(traders("a", 5));
        for (int i = 0; i < 20; i++)
        {
            issue(SEALER.apiKeyFor(0, i), 1);
        }
        for (final String name : file)
        {
            issue(name, HOUR_NS);
            assertEquals(List.of(name), inDoubtWith(without(file, List.of(name))));
        }
    }

    @Test
    void shouldTakeARotatedKeyWithANameLikeTheApisAsImportedOnlyBeforeAKeyOfTheFile() throws IOException
    {
        final List<String> order = inImportOrder(IntStream.range(0, 6).mapToObj((i) -> SEALER.apiKeyFor(0, i)).toList())
            .stream().map(ApiKey::key).toList();
        importFile(order.subList(0, 2));
        issue(order.get(2), 1);
        importFile(order.subList(3, 5));
        issue(order.get(5), 1);
        issue(order.get(1), HOUR_NS);
        issue(order.get(5), HOUR_NS);

        assertEquals(List.of(order.get(1), order.get(4)), inDoubtWith(List.of(order.get(0), order.get(3))));
    }
}
