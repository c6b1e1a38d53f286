package io.lockstep.gateway.security;

import io.lockstep.gateway.model.keys.KeyDigest;
import io.lockstep.gateway.model.keys.SealedKey;
import io.lockstep.gateway.security.KeyFileReconciler.Action;
import io.lockstep.gateway.security.KeyFileReconciler.Decision;
import io.lockstep.settings.SettingsException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static io.lockstep.gateway.security.TestReplica.SEALER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class KeyFileReconcilerTest
{
    private static final KeyDigest KEY = KeyDigest.of("k");
    private static final String OTHER = "key.other.secret=s\nkey.other.account=8\n";
    /** The journal's name would be too long. That stands for a read-only folder, which does not stop root. */
    private static final String NAME_WITHOUT_ROOM = "k".repeat(250);
    private static final long LATER_NS = TimeUnit.DAYS.toNanos(100 * 365);

    @TempDir
    private Path directory;
    private final TestReplica cluster = new TestReplica();
    private final List<String> reasons = new ArrayList<>();
    private Path keyFile;
    private Path modelFile;
    private ApiKeyStore store;
    /** Before the file's last change, unless a test sets it to {@link #LATER_NS}. */
    private long nowNs = 100;

    @BeforeEach
    void nameFiles()
    {
        keyFile = directory.resolve("keys");
        modelFile = directory.resolve("absent").resolve("model");
    }

    /** The key's lines: a trader's, and then the settings, which override them. */
    private static String linesOf(final String settings)
    {
        return "deleted".equals(settings) ? "" :
            Stream.of(("secret=s1 account=7 permissions=READ,TRADE " + settings).split(" "))
            .filter((setting) -> setting.contains("=")).map((setting) -> "key.k." + setting + '\n')
            .collect(Collectors.joining());
    }

    private ApiKey keyOf(final String settings) throws IOException
    {
        return TestReplica.write(directory.resolve("scratch"), linesOf(settings)).find(KEY);
    }

    private Path journal()
    {
        return directory.resolve("keys.journal");
    }

    private void writeSource(final String text, final long timeNs) throws IOException
    {
        Files.setLastModifiedTime(
            Files.writeString(directory.resolve("secret"), text), FileTime.from(timeNs, TimeUnit.NANOSECONDS));
    }

    private void load(final String text) throws IOException
    {
        TestReplica.write(keyFile, text);
        store = new ApiKeyStore(ApiKeyFile.load(keyFile, modelFile), SEALER, cluster, TestReplica.MAX_AGE_NS);
        if (Files.exists(directory.resolve("secret")))
        {
            store.reconciler().follow(directory.resolve("secret"));
        }
    }

    /** Starts a gateway, does what its migrator would, and returns the key's actions. */
    private String start(final String text) throws IOException
    {
        load(text);
        if (Files.exists(directory.resolve("secret")))
        {
            // A source is merged in the first pass, before which the gateway is not ready.
            store.reconciler().recordNewKeys(DoubtPolicy.REJECT);
        }
        final boolean wasAccepted = null != store.find(KEY);
        store.reconciler().recordNewKeys(DoubtPolicy.REJECT);
        store.file().unordered().stream().filter((key) -> null == store.sealed(key.digest()))
            .forEach((key) -> cluster.put(key, SEALER, SealedKey.IMPORTED_VERSION, "", nowNs));
        store.reconciler().unsettled().stream().filter((digest) -> !KEY.equals(digest)).forEach(this::apply);
        final Action action = apply(KEY);
        assertFalse(wasAccepted && Action.NONE != action, "the key was accepted before " + action);
        final boolean isThenRejected = Action.REJECT != action && Action.REJECT == apply(KEY);
        store.reconciler().flush();
        return action + (isThenRejected ? " REJECT" : "");
    }

    private Action apply(final KeyDigest digest)
    {
        final SealedKey sealed = store.sealed(digest);
        final Decision decision = store.reconciler().reconcile(digest, sealed);
        Stream.ofNullable(decision.reason()).forEach(reasons::add);
        switch (decision.action())
        {
            case REVOKE -> cluster.revoke(digest);
            case ROTATE -> cluster.put(decision.key(), SEALER, ++nowNs, "", nowNs);
            case CONFIGURE -> configure(decision.key());
            default -> assertNull(decision.key());
        }
        return decision.action();
    }

    private void configure(final ApiKey key)
    {
        final SealedKey sealed = cluster.sealedKeys().find(key.digest());
        cluster.put(key, SEALER, ++nowNs, sealed.issuedBy(), sealed.issuedTimeNs());
    }

    /** A step is a restart with the key's settings, or one of the events that begin with a word in capitals. */
    private String run(final String step) throws IOException
    {
        switch (step.split(" ")[0])
        {
            case "FOREIGN_IMPORT" -> cluster.put(keyOf(step), SEALER, SealedKey.IMPORTED_VERSION, "", nowNs);
            case "ROTATE" -> cluster.put(keyOf(step), SEALER, ++nowNs, "admin", nowNs);
            case "SELF_ROTATE" -> cluster.put(keyOf(step), SEALER, ++nowNs, "", nowNs);
            case "UPDATE" -> configure(keyOf(step));
            case "RESEAL" -> configure(SEALER.open(store.sealed(KEY)));
            case "REVOKE" -> cluster.revoke(KEY);
            case "LATER" -> nowNs = LATER_NS;
            case "NO_JOURNAL" -> Files.delete(journal());
            case "EMPTY_JOURNAL" -> Files.writeString(journal(), "");
            case "TIDY" ->
            {
                Files.delete(journal());
                TestReplica.write(keyFile, "");
            }
            case "SOURCE", "OLD_SOURCE" ->
            {
                final String text = step.endsWith("lost") ? "" : OTHER + linesOf(step.split(" ", 2)[1]);
                writeSource(text, step.startsWith("OLD") ? 0 : LATER_NS);
                return start(Files.exists(keyFile) ? Files.readString(keyFile) : text);
            }
            default ->
            {
                return start(OTHER + linesOf(step));
            }
        }
        return null;
    }

    /** The columns: the steps, the actions at the last start, and the key that is then in force. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # An edit is applied.
        same; same                                        | NONE      | same
        same; deleted                                     | REVOKE    | rejected
        same; secret=s2                                   | ROTATE    | secret=s2
        same; secret=s2; secret=s3                        | ROTATE    | secret=s3
        same; permissions=READ                            | CONFIGURE | permissions=READ
        same; permissions=READ,ADMIN                      | CONFIGURE | permissions=READ
        same; permissions=                                | CONFIGURE | permissions=
        same; permissions=READ; permissions=READ secret=2 | ROTATE    | permissions=READ secret=2
        same; account=8                                   | REVOKE    | rejected
        same; addresses=::1                               | CONFIGURE | addresses=::1
        addresses=::1; same                               | CONFIGURE | same
        same; requireRouteSignature=true                  | CONFIGURE | requireRouteSignature=true
        same; clientOrderIdRule=BINANCE                   | CONFIGURE | clientOrderIdRule=BINANCE
        same; clientOrderIdRule=BINANCE; same             | CONFIGURE | same
        same; RESEAL; secret=s2                           | ROTATE    | secret=s2
        # So is an edit of the source, and its other lines undo nothing.
        SOURCE same; SOURCE deleted                       | REVOKE    | rejected
        SOURCE deleted; SOURCE same                       | NONE      | same
        SOURCE same; SOURCE secret=s2                     | ROTATE    | secret=s2
        SOURCE same; SOURCE permissions=READ              | CONFIGURE | permissions=READ
        SOURCE same; SOURCE account=8                     | REVOKE    | rejected
        SOURCE same; secret=s2; SOURCE same               | NONE      | secret=s2
        SOURCE same; secret=s2; SOURCE addresses=::1      | CONFIGURE | secret=s2 addresses=::1
        SOURCE same; deleted; SOURCE secret=s2            | NONE      | rejected
        SOURCE same; NO_JOURNAL; SOURCE deleted           | REVOKE    | rejected
        SOURCE same; EMPTY_JOURNAL; SOURCE deleted        | NONE      | same
        SOURCE same; SOURCE lost                          | REJECT    | rejected
        SOURCE same; SOURCE lost; SOURCE same             | NONE      | same
        # The key file has lost its lines under 0.6.0, but the source has not.
        same; TIDY; SOURCE same; SOURCE deleted           | REVOKE    | rejected
        same; TIDY; SOURCE same; SOURCE secret=s2         | ROTATE    | secret=s2
        same; TIDY; SOURCE same; SOURCE permissions=READ  | CONFIGURE | permissions=READ
        same; TIDY; SOURCE same; EMPTY_JOURNAL; SOURCE deleted | NONE | same
        deleted; SOURCE same; SOURCE permissions=READ     | NONE      | rejected
        # The source was edited before its first use.
        same; SOURCE deleted                              | REJECT    | rejected
        same; SOURCE secret=s2                            | REJECT    | rejected
        same; SOURCE permissions=READ                     | REJECT    | rejected
        same; TIDY; SOURCE deleted                        | REJECT    | rejected
        same; TIDY; SOURCE secret=s2                      | REJECT    | rejected
        same; TIDY; SOURCE permissions=READ               | REJECT    | rejected
        same; TIDY; SOURCE addresses=::1                  | REJECT    | rejected
        same; ROTATE secret=s2; TIDY; SOURCE deleted      | REJECT    | rejected
        same; ROTATE secret=s2; TIDY; SOURCE same         | NONE      | secret=s2
        same; TIDY; SOURCE lost                           | NONE      | same
        deleted; FOREIGN_IMPORT; SOURCE deleted           | REJECT    | rejected
        same; SOURCE lost                                 | NONE      | same
        addresses=::1; SOURCE same                        | NONE      | addresses=::1
        # A source that is older than a key proves nothing, unless that key was added to the key file later.
        deleted; LATER; same; OLD_SOURCE deleted          | NONE      | same
        deleted; LATER; same; TIDY; OLD_SOURCE deleted    | NONE      | same
        deleted; LATER; same; SOURCE deleted              | REJECT    | rejected
        same; OLD_SOURCE deleted                          | REJECT    | rejected
        same; OLD_SOURCE secret=s2                        | REJECT    | rejected
        same; LATER; SELF_ROTATE; OLD_SOURCE deleted      | REJECT    | rejected
        same; LATER; ROTATE; OLD_SOURCE permissions=READ  | REJECT    | rejected
        # No file brings back what was withdrawn.
        same; permissions=READ,TRADE,ADMIN                | NONE      | same
        same; permissions=READ; same                      | NONE      | permissions=READ
        same; deleted; same                               | NONE      | rejected
        same; REVOKE; secret=s2                           | NONE      | rejected
        same; secret=s2; same                             | REJECT    | rejected
        same; secret=s2; same; secret=s2                  | NONE      | secret=s2
        same; addresses=::1; same                         | REJECT    | rejected
        same; requireRouteSignature=true; same            | REJECT    | rejected
        # The admin API has changed the key.
        same; ROTATE secret=s2; same                      | NONE      | secret=s2
        same; UPDATE addresses=::1; same                  | NONE      | addresses=::1
        addresses=::2; UPDATE addresses=::1; addresses=::2 | NONE     | addresses=::1
        same; ROTATE secret=s2; deleted                   | REVOKE    | rejected
        same; ROTATE secret=s2; addresses=::1             | CONFIGURE | secret=s2 addresses=::1
        same; UPDATE addresses=::1; secret=s2             | ROTATE    | secret=s2 addresses=::1
        same; ROTATE secret=s2; secret=s3                 | REJECT    | rejected
        same; ROTATE secret=s2; secret=s3; same           | NONE      | secret=s2
        same; ROTATE secret=s2; secret=s2; same           | REJECT    | rejected
        same; ROTATE secret=s2; secret=3 permissions=READ | CONFIGURE REJECT | rejected
        same; UPDATE addresses=::1; addresses=::2         | REJECT    | rejected
        deleted; ROTATE; deleted                          | NONE      | same
        # Another gateway's file was imported.
        deleted; FOREIGN_IMPORT; deleted                  | NONE      | same
        FOREIGN_IMPORT; same; deleted                     | REVOKE    | rejected
        FOREIGN_IMPORT secret=s0; same                    | REJECT    | rejected
        FOREIGN_IMPORT secret=s0; same; deleted           | REJECT    | rejected
        FOREIGN_IMPORT account=8; same                    | REJECT    | rejected
        same; FOREIGN_IMPORT secret=s0; same              | REJECT    | rejected
        same; FOREIGN_IMPORT secret=0; same; RESEAL; same | REJECT    | rejected
        # Release 0.6.0 has imported the file.
        same; NO_JOURNAL; same                            | NONE      | same
        same; NO_JOURNAL; same; secret=s2                 | ROTATE    | secret=s2
        same; NO_JOURNAL; deleted                         | REJECT    | rejected
        same; NO_JOURNAL; deleted; RESEAL; deleted        | REJECT    | rejected
        same; NO_JOURNAL; deleted; same                   | NONE      | same
        same; NO_JOURNAL; deleted; EMPTY_JOURNAL; deleted | NONE      | same
        same; NO_JOURNAL; RESEAL; deleted                 | REJECT    | rejected
        same; NO_JOURNAL; REVOKE; deleted                 | NONE      | rejected
        same; NO_JOURNAL; permissions=READ                | CONFIGURE | permissions=READ
        same; NO_JOURNAL; secret=s2                       | REJECT    | rejected
        same; NO_JOURNAL; clientOrderIdRule=BINANCE       | REJECT    | rejected
        same; NO_JOURNAL; LATER; RESEAL; secret=s2        | REJECT    | rejected
        same; NO_JOURNAL; LATER; RESEAL; account=8        | REJECT    | rejected
        same; NO_JOURNAL; RESEAL; addresses=::1           | REJECT    | rejected
        same; NO_JOURNAL; RESEAL; requireRouteSignature=true | REJECT | rejected
        same; NO_JOURNAL; RESEAL; addresses=::1; LATER; RESEAL; addresses=::1 | REJECT | rejected
        same; NO_JOURNAL; addresses=::1; UPDATE addresses=::1; addresses=::1 | NONE | addresses=::1
        same; NO_JOURNAL; ROTATE secret=s2; same          | NONE      | secret=s2
        same; NO_JOURNAL; ROTATE secret=s2; RESEAL; same  | NONE      | secret=s2
        same; NO_JOURNAL; SELF_ROTATE secret=s2; same     | NONE      | secret=s2
        same; NO_JOURNAL; UPDATE addresses=::1; same      | NONE      | addresses=::1
        same; NO_JOURNAL; UPDATE requireRouteSignature=true; same | NONE | requireRouteSignature=true
        same; NO_JOURNAL; UPDATE clientOrderIdRule=BINANCE; same | NONE | clientOrderIdRule=BINANCE
        same; NO_JOURNAL; ROTATE secret=s2; deleted       | REJECT    | rejected
        # The file was written before the key's last change.
        addresses=::2; NO_JOURNAL; LATER; UPDATE addresses=::1; addresses=::2 | NONE | addresses=::1
        same; NO_JOURNAL; LATER; RESEAL; addresses=::1    | REJECT    | rejected
        same; NO_JOURNAL; LATER; UPDATE addresses=::1; addresses=::1 requireRouteSignature=true | REJECT | rejected
        # The file was written before the import.
        LATER; FOREIGN_IMPORT addresses=::2; UPDATE; addresses=::2 | NONE | same
        LATER; FOREIGN_IMPORT requireRouteSignature=true; UPDATE; requireRouteSignature=true | NONE | same
        """)
    void shouldDecide(final String steps, final String actions, final String inForce) throws IOException
    {
        String last = null;
        for (final String step : steps.split("; "))
        {
            last = run(step);
        }

        assertEquals(actions, last);
        assertEquals("rejected".equals(inForce) ? inForce : describe(keyOf(inForce)), describe(store.find(KEY)));
        assertEquals(actions.endsWith("REJECT"), store.whyAbsent(KEY).contains("disagree"));
        assertTrue(!actions.endsWith("REJECT") ||
            reasons.getLast().contains("lockstep admin revoke-key key:" + KEY.hex()), reasons::toString);
    }

    private static String describe(final ApiKey key)
    {
        return null == key ? "rejected" : key + " " + key.credential().text() + ' ' + key.addresses() + ' ' +
            key.dialect() + ' ' + key.requiresRouteSignature();
    }

    @Test
    void shouldTrustAnAdminThatMayHaveRotatedItselfAfterTheFileWasWritten() throws IOException
    {
        final String admin = "permissions=ADMIN";
        for (final String step : List.of(admin, "LATER", "SELF_ROTATE secret=s2 " + admin, "RESEAL", "NO_JOURNAL"))
        {
            run(step);
        }
        assertEquals("NONE", run(admin));
    }

    @Test
    void shouldSayThatAKeyGainsNoPermission() throws IOException
    {
        run("same");
        assertEquals(List.of(), reasons);
        run("permissions=READ,TRADE,ADMIN");
        assertTrue(reasons.get(0).startsWith("it keeps [READ, TRADE] although the key file has [READ, TRADE, ADMIN]"));
    }

    @Test
    void shouldRejectAKeyWhoseEditCannotBeSealed() throws IOException
    {
        run("same");
        assertEquals("REJECT", run("addresses=" + IntStream.range(0, 60)
            .mapToObj((i) -> KeyDigest.of("" + i).hex().replaceAll("(....)(?=.)", "$1:"))
            .collect(Collectors.joining(","))));
        assertTrue(reasons.get(0).contains("Shorten its address list"), reasons::toString);
    }

    @Test
    void shouldRevokeNothingForAFileThatIsEmptyOrReplaced() throws IOException
    {
        run("same");
        assertEquals("REJECT", start(""));
        assertTrue(reasons.get(0).endsWith("truncate -s 0 " + journal()), reasons::toString);
        assertEquals("NONE", run("same"));
        assertEquals("REJECT", start("key.fresh.secret=s\n"));
        assertEquals("REJECT", start("key.fresh.secret=s\n"));
        assertEquals("NONE", run("same"));
        assertNotNull(store.find("other"));
    }

    @ParameterizedTest
    @CsvSource({"false, REVOKE", "true, REJECT"})
    void shouldRevokeNothingIfSeveralTradersAreDeletedAndOnlyStaffIsLeft(final boolean isSeveral, final String action)
        throws IOException
    {
        final String staff = "key.staff.secret=s\nkey.staff.permissions=ADMIN\n";
        start(staff + linesOf("same") + (isSeveral ? OTHER : ""));
        assertEquals(action, start(staff));
    }

    @ParameterizedTest
    @CsvSource({"100, REVOKE", "101, REJECT"})
    void shouldRevokeAtMostAHundredKeysAtOnce(final int deleted, final String action) throws IOException
    {
        start(OTHER + "key.gone.secret=s\n" + linesOf("same") +
            IntStream.range(1, deleted).mapToObj((i) -> "key.k" + i + ".secret=s\n").collect(Collectors.joining()));
        cluster.revoke(KeyDigest.of("gone"));
        assertEquals(action, start(OTHER));
    }

    @Test
    void shouldCarryAnEditFromBelowLevel7OverAnotherFilesImport() throws IOException
    {
        load(OTHER + linesOf("same"));
        store.reconciler().recordNewKeys(DoubtPolicy.REJECT);
        store.reconciler().flush();
        load(OTHER + linesOf("secret=s2"));
        store.reconciler().recordNewKeys(DoubtPolicy.REJECT);
        store.reconciler().flush();

        run("FOREIGN_IMPORT");
        assertEquals("ROTATE", run("secret=s2"));
    }

    @Test
    void shouldBarAKeyThatTheApiRevokedInTheFileBeforeTheFirstPass() throws IOException
    {
        load(OTHER + linesOf("same"));
        store.file().revoke("k");
        assertEquals(List.of(KeyDigest.of("other"), KEY), store.reconciler().unsettled());
        assertEquals(Action.REVOKE, apply(KEY));
    }

    @Test
    void shouldKeepAnEditUntilItCanOpenTheKey() throws IOException
    {
        run("same");
        cluster.put(keyOf("same"), new KeySealer(List.of(new byte[1])), 2, "", 5);
        assertEquals("NONE", run("secret=s2"));
        assertEquals(List.of(KEY), store.reconciler().unsettled());
        assertNull(store.find(KEY));

        run("UPDATE");
        assertEquals("ROTATE", run("secret=s2"));
        assertEquals(List.of(), store.reconciler().unsettled());
    }

    @Test
    void shouldJournalEachStateOnceWithoutSecretsAndSurviveATornLine() throws IOException
    {
        run("secret=plain");
        final String written = Files.readString(journal());
        store.reconciler().flush();
        run("secret=plain");
        assertEquals(written, Files.readString(journal()));
        assertTrue(written.matches("([0-9a-f]{32}( [0-9a-f]{16}){5}\n){2}"), written);

        Files.writeString(journal(), KEY.hex() + " 12", StandardOpenOption.APPEND);
        assertEquals("ROTATE", run("secret=s2"));
        assertEquals("ROTATE", run("secret=s3"));
    }

    @Test
    void shouldWriteNoPartialJournal() throws IOException
    {
        run("same");
        Files.delete(journal());
        store.reconciler().flush();
        assertFalse(Files.exists(journal()));
    }

    @Test
    void shouldImportNothingThatAnExistingJournalCannotTake() throws IOException
    {
        run("deleted");
        load(OTHER + linesOf("same"));
        Files.delete(journal());
        Files.createDirectory(journal());
        store.reconciler().recordNewKeys(DoubtPolicy.REJECT);
        assertTrue(assertThrows(IOException.class, store.reconciler()::flush).getMessage().contains("model.file"));
    }

    @Test
    void shouldKeepTheJournalBesideTheModelFileIfTheKeyFilesFolderTakesNone() throws IOException
    {
        keyFile = directory.resolve(NAME_WITHOUT_ROOM);
        modelFile = directory.resolve("model");
        run("same");
        assertEquals("ROTATE", run("secret=s2"));
        assertEquals("REVOKE", run("deleted"));
    }

    @Test
    void shouldRejectEditedAndDeletedKeysAtEachStartIfNoFolderTakesAJournal() throws IOException
    {
        keyFile = directory.resolve(NAME_WITHOUT_ROOM);
        for (final String step : List.of("same", "secret=s2", "deleted", "deleted", "same"))
        {
            assertEquals("same".equals(step) ? "NONE" : "REJECT", run(step));
            assertNotNull(store.find("other"));
        }
    }

    @Test
    void shouldRevokeNothingForAnEmptySourceBesideAKeyOfTheAdminApi() throws IOException
    {
        final String created = OTHER.replace("other", ApiKey.randomText());
        Files.writeString(directory.resolve("secret"), linesOf("same"));
        load(created + linesOf("same"));
        store.reconciler().recordNewKeys(DoubtPolicy.KEEP);
        start(created + linesOf("same"));

        Files.writeString(directory.resolve("secret"), "");
        load(created + linesOf("same"));
        assertThrows(KeysInDoubtException.class, () -> store.reconciler().recordNewKeys(DoubtPolicy.STOP));
        assertEquals("REJECT", run("SOURCE lost"));
    }

    @Test
    void shouldAskOnceAboutAKeyThatTheSourceLacksAtItsFirstUse() throws IOException
    {
        run("same");
        Files.writeString(directory.resolve("secret"), OTHER);
        load(OTHER + linesOf("same"));

        assertTrue(assertThrows(KeysInDoubtException.class, () -> store.reconciler().recordNewKeys(DoubtPolicy.STOP))
            .getMessage().contains(KEY.hex()));
        store.reconciler().recordNewKeys(DoubtPolicy.KEEP);
        assertEquals("NONE", run("same"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldServeTheAdminApisChangesOfAKeyFileAfterEitherCure(final boolean isCopiedToSource) throws IOException
    {
        final String created = ApiKey.randomText();
        final String rotated = "secret=" + ApiKey.randomText();
        final String text = OTHER + linesOf(rotated) + OTHER.replace("other", created);
        writeSource(OTHER + linesOf("same"), 0);
        load(text);
        assertThrows(KeysInDoubtException.class, () -> store.reconciler().recordNewKeys(DoubtPolicy.KEEP));

        writeSource(isCopiedToSource ? text : OTHER, LATER_NS);
        load(text);
        store.reconciler().recordNewKeys(isCopiedToSource ? DoubtPolicy.STOP : DoubtPolicy.KEEP);

        assertEquals(describe(keyOf(rotated)), describe(store.find(KEY)));
        assertNotNull(store.find(created));
    }

    @Test
    void shouldKeepATidiedKeyIfTheMergeFailsHalfway() throws IOException
    {
        run("SOURCE same");
        run("EMPTY_JOURNAL");
        final Path obstacle = Files.createDirectories(directory.resolve("keys.source.new").resolve("full"));
        assertThrows(IOException.class, () -> run("SOURCE deleted"));
        Files.delete(obstacle);
        Files.delete(obstacle.getParent());

        assertEquals("NONE", run("SOURCE deleted"));
    }

    @Test
    void shouldNotEraseTheOnlyCopyOfAKeyInDoubt() throws IOException
    {
        writeSource(OTHER, 0);
        load(OTHER + linesOf("same"));

        assertThrows(KeysInDoubtException.class, () -> store.reconciler().recordNewKeys(DoubtPolicy.REJECT));
        store.reconciler().recordNewKeys(DoubtPolicy.KEEP);

        assertNotNull(store.find(KEY));
    }

    @Test
    void shouldCompareTheSourceWithTheImportOfATidiedKeyThatHasChangedSince() throws IOException
    {
        run("addresses=::2");
        final SealedKey imported = store.sealed(KEY);
        run("UPDATE addresses=::1");
        run("TIDY");
        writeSource(OTHER + linesOf("addresses=::2"), LATER_NS);
        load("");
        assertThrows(KeysInDoubtException.class, () -> store.reconciler().recordNewKeys(DoubtPolicy.STOP));

        store.reconciler().consult((digests) -> List.of(imported));
        store.reconciler().recordNewKeys(DoubtPolicy.STOP);

        assertEquals(describe(keyOf("addresses=::1")), describe(store.find(KEY)));
    }

    @Test
    void shouldNotStartBesideASourceInWhichAKeyHasLostItsSecret() throws IOException
    {
        run("same");
        writeSource(OTHER + "key.k.account=7\n", 0);

        assertTrue(assertThrows(SettingsException.class, () -> run("same")).getMessage().contains("key.k.secret"));
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void shouldDoubtAKeyWithTheAdminApisShape(final boolean isTidied, final boolean isDeleted) throws IOException
    {
        final String prefix = "key." + (isDeleted ? ApiKey.randomText() : "k") + ".secret=";
        start(OTHER + prefix + ApiKey.randomText());
        run(isTidied ? "TIDY" : "NO_JOURNAL");
        writeSource(OTHER + (isDeleted ? "" : prefix + "new"), LATER_NS);
        load(Files.readString(keyFile));

        assertThrows(KeysInDoubtException.class, () -> store.reconciler().recordNewKeys(DoubtPolicy.STOP));
    }
}
