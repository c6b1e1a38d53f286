package io.lockstep.gateway.websocket;

import io.lockstep.gateway.security.ApiKeyFile.NewKey;
import io.lockstep.testing.Await;
import io.lockstep.testing.TestClient;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static io.lockstep.gateway.websocket.BadDayFixture.json;
import static io.lockstep.gateway.websocket.KeyGateway.field;
import static io.lockstep.gateway.websocket.KeyGateway.lines;
import static io.lockstep.gateway.websocket.KeyGateway.ok;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The import, the edits and the sealing keys of two gateways' key files. Each test has an exchange of its own. */
@Tag("system")
@Timeout(180)
class KeyFileTest
{
    private static final String KEYS = "/api/v1/admin/api-keys";
    private static final String STREAM = "/api/v3/userDataStream";
    private static final NewKey ADMIN = new NewKey("admin", "secret-of-admin");
    private static final NewKey ALICE = new NewKey("alice", "secret-of-alice");
    private static final NewKey BOB = new NewKey("bob", "secret-of-bob");
    private static final NewKey NEW_BOB = new NewKey("bob", "new-secret-of-bob");
    private static final NewKey CAROL = new NewKey("carol", "secret-of-carol");
    private static final NewKey DAVE = new NewKey("dave", "secret-of-dave");
    private static final String ADMIN_LINES = lines(ADMIN, 0, "ADMIN");
    private static final String FILE = ADMIN_LINES + trader(ALICE) + trader(BOB) + trader(CAROL) + trader(DAVE);
    private static final String EDITED_FILE =
        ADMIN_LINES + trader(NEW_BOB) + lines(CAROL, 1001, "READ") + trader(DAVE) + "key.dave.addresses=192.0.2.7\n";

    @TempDir
    private Path directory;
    private final TestCluster cluster = TestCluster.launch(1);
    private KeyGateway first;
    private KeyGateway second;

    @AfterEach
    void close()
    {
        CloseHelper.quietCloseAll(first, second, cluster);
    }

    private static String trader(final NewKey key)
    {
        return lines(key, 1001, "READ,TRADE");
    }

    private KeyGateway launch(final String name, final String keyFile)
    {
        return new KeyGateway(cluster, directory.resolve(name), keyFile, Map.of()).awaitReady();
    }

    private void restartFirst(final String keyFile)
    {
        first.close();
        first = launch("first", keyFile);
    }

    /** Starts the first gateway, and returns once the cluster has its keys. */
    private void startAtLevel7(final String keyFile, final int keyCount)
    {
        first = launch("first", keyFile);
        first.createExchange(cluster, 7, ADMIN);
        Await.until("the keys are imported", () ->
            keyCount == json(first.signed("GET", KEYS, "", ADMIN).body()).findValues("issuedTime").size());
    }

    private String textOf(final String name)
    {
        return assertDoesNotThrow(() -> Files.readString(directory.resolve(name)));
    }

    /** The error codes of a request that needs TRADE; 0 for success. */
    private static List<Integer> tradeCodes(final KeyGateway gateway, final NewKey... keys)
    {
        return Stream.of(keys)
            .map((key) -> gateway.signed("POST", "/api/v3/countdownCancelAll", "countdownTime=0", key))
            .map((response) -> json(response.body()).path("code").asInt()).toList();
    }

    @Test
    void shouldApplyEachEditAtEveryGatewayAndLetNoStaleFileUndoIt()
    {
        startAtLevel7(FILE, 5);
        second = launch("second", FILE);
        assertEquals(List.of(0, 0, 0, 0), tradeCodes(first, ALICE, BOB, CAROL, DAVE));

        restartFirst(EDITED_FILE);
        final List<Integer> edited = List.of(-2015, -1022, -2015, -2015, 0);
        assertEquals(edited, tradeCodes(first, ALICE, BOB, CAROL, DAVE, NEW_BOB));
        assertEquals(200, first.statusFor(CAROL));
        Await.until("the other has the edits", () ->
            edited.equals(tradeCodes(second, ALICE, BOB, CAROL, DAVE, NEW_BOB)));

        second.close();
        second = launch("second", FILE);
        assertEquals(edited, tradeCodes(second, ALICE, BOB, CAROL, DAVE, NEW_BOB));

        restartFirst(FILE);
        assertEquals(List.of(-2015, -2015, -2015, -2015), tradeCodes(first, ALICE, BOB, CAROL, DAVE));
        assertEquals(edited, tradeCodes(second, ALICE, BOB, CAROL, DAVE, NEW_BOB));
    }

    @Test
    void shouldLetTheOperatorDecideOnTheEditedKeysOfAnImportThatLeftNoJournal() throws Exception
    {
        startAtLevel7(FILE, 5);
        Files.deleteIfExists(directory.resolve("first.journal"));
        assertPreflightFindsTheEdits();

        first.close();
        first = new KeyGateway(cluster, directory.resolve("first"), EDITED_FILE, Map.of());
        assertTrue(first.awaitStartFailure().endsWith("lockstep admin revoke-key KEY"));
        assertEquals(List.of(503, 503), List.of(first.statusFor(ALICE), first.statusFor(CAROL)));

        first.close();
        first = new KeyGateway(cluster, directory.resolve("first"), null, Map.of("api.keys.in.doubt", "reject"))
            .awaitReady();
        assertEquals(List.of(-2015, -2015, -2015, -2015), tradeCodes(first, ALICE, BOB, CAROL, DAVE));
        assertTrue(first.signed("GET", "/api/v3/account", "", ALICE).body().contains("log names the cure"));
        ok(first.signed("PUT", KEYS, "apiKey=dave&addresses=192.0.2.7", ADMIN));
        assertTrue(first.signed("GET", "/api/v3/account", "", DAVE).body().contains("may not be used from"));

        restartFirst(ADMIN_LINES + trader(ALICE) + trader(BOB));
        assertEquals(List.of(0, 0), tradeCodes(first, ALICE, BOB));
    }

    /** The gateway runs meanwhile. One key's state is in a snapshot, and the end of another only in later events. */
    private void assertPreflightFindsTheEdits() throws IOException, InterruptedException
    {
        final Path config = directory.resolve("gateway.properties");
        final NewKey erin = new NewKey("erin", "secret-of-erin");
        second = launch("second", trader(erin));
        Await.until("erin is imported", () -> 200 == first.statusFor(erin));
        second.close();
        second = null;
        try (TestClient client = cluster.connect(TestPrincipals.ADMIN))
        {
            assertTrue(client.requestSnapshot());
        }
        Await.until("the snapshot is taken", () -> cluster.node(0).snapshotCount() > 0);
        ok(first.signed("DELETE", KEYS, "apiKey=erin", ADMIN));
        Files.deleteIfExists(directory.resolve("first.journal"));
        Files.writeString(directory.resolve("first"), EDITED_FILE);

        final String failed = first.preflight(config, Map.of());
        assertTrue(failed.contains("FAILED: keys: the process would exit at its start: api.keys.file has no journal") &&
            failed.contains("It lacks the imported key:") && failed.endsWith("exit 2"), failed);
        assertEquals(3, failed.split("\\(account 1001\\)").length - 1, failed);
        final String passed = first.preflight(config, Map.of("api.keys.in.doubt", "reject"));
        assertTrue(passed.contains("ok: keys: no API key") && passed.endsWith("exit 0"), passed);
        assertFalse(Files.exists(directory.resolve("first.journal")));
        assertEquals(EDITED_FILE, textOf("first"));
    }

    @Test
    void shouldApplyEachEditOfTheSourceAtEveryGateway() throws IOException
    {
        startAtLevel7(FILE, 5);
        second = launch("second", "");
        for (final String text : List.of(FILE, EDITED_FILE))
        {
            assertEquals(List.of(0, 0, 0, 0), tradeCodes(first, ALICE, BOB, CAROL, DAVE));
            first.close();
            first = new KeyGateway(cluster, directory.resolve("first"), null, Map.of(
                "api.keys.source.file", Files.writeString(directory.resolve("secret"), text).toString())).awaitReady();
        }

        final List<Integer> edited = List.of(-2015, -1022, -2015, -2015, 0);
        assertEquals(edited, tradeCodes(first, ALICE, BOB, CAROL, DAVE, NEW_BOB));
        Await.until("the other has the edits", () ->
            edited.equals(tradeCodes(second, ALICE, BOB, CAROL, DAVE, NEW_BOB)));
    }

    @Test
    void shouldTellAFileThatARevocationRewroteFromAnEditedOneWithoutAJournal() throws IOException
    {
        startAtLevel7(FILE + "key.dave.addresses=192.0.2.7\n", 5);
        ok(first.signed("PUT", KEYS, "apiKey=dave&addresses=127.0.0.1", ADMIN));
        ok(first.signed("DELETE", KEYS, "apiKey=carol", ADMIN));
        Await.until("the file drops it", () -> !textOf("first").contains("carol"));
        final String rewritten = textOf("first");
        first.close();
        Files.delete(directory.resolve("first.journal"));

        first = new KeyGateway(cluster, directory.resolve("first"), rewritten.replace("2.7", "2.8"), Map.of());
        assertTrue(first.awaitStartFailure().contains("disagrees with the cluster"));

        restartFirst(rewritten);
        assertEquals(List.of(0, -2015, 0), tradeCodes(first, ALICE, CAROL, DAVE));
    }

    @Test
    void shouldServeTheKeysOfAnImportThatLeftNeitherLinesNorAJournal() throws IOException
    {
        startAtLevel7(FILE, 5);
        Files.delete(directory.resolve("first.journal"));
        restartFirst("");
        assertEquals(List.of(0, 0, 0, 0), tradeCodes(first, ALICE, BOB, CAROL, DAVE));
    }

    @Test
    void shouldMakeAStaffKeyWithAnEditedSecretWaitForASecondPerson()
    {
        final NewKey edited = new NewKey("deputy", "known-to-the-editor");
        startAtLevel7(ADMIN_LINES + lines(new NewKey("deputy", "secret-of-deputy"), 0, "ADMIN"), 2);
        ok(first.signed("POST", "/api/v1/admin/approval-rules", "asset=BTC&adjustmentsAbove=0", ADMIN));

        restartFirst(ADMIN_LINES + lines(edited, 0, "ADMIN"));
        final String adjustment = "accountId=1001&asset=BTC&amount=1&note=test&transferId=t";
        final String approval = "decision=APPROVE&approvalId=" +
            json(first.signed("POST", "/api/v1/admin/balance-adjustments", adjustment, ADMIN).body()).get("approvalId");

        assertEquals("deputy", field(ok(first.signed("GET", "/api/v1/admin/approvals", "", edited)), "key"));
        assertEquals(403, first.signed("POST", "/api/v1/admin/approvals", approval, edited).statusCode());
    }

    @Test
    void shouldUseTheFilesBelowLevel7AndMergeThemAtLevel7()
    {
        final String secondFile = ADMIN_LINES + trader(BOB) + trader(CAROL);
        first = launch("first", ADMIN_LINES + trader(ALICE) + trader(CAROL));
        second = launch("second", secondFile);
        first.createExchange(cluster, 6, ADMIN);
        final String created = ok(first.signed("POST", KEYS, "accountId=1001&permissions=READ", ADMIN));
        final NewKey early = new NewKey(field(created, "apiKey"), field(created, "secret"));
        assertTrue(textOf("first").contains(early.secret()));
        assertEquals(401, second.statusFor(early));
        ok(first.signed("DELETE", KEYS, "apiKey=carol", ADMIN));
        second.awaitStatus(200, CAROL);

        try (SocketClient stream =
            new SocketClient(first.port, "/ws/" + field(ok(first.send("POST", STREAM, ALICE)), "listenKey"));
            KeyGateway added =
                new KeyGateway(cluster, directory.resolve("added"), secondFile, Map.of("api.keys.import", "false")))
        {
            Await.until("it says why", () -> added.send("GET", "/readyz", null).body().contains("feature level 7"));
            assertEquals(503, added.statusFor(BOB));

            ok(first.signed("POST", "/api/v1/admin/feature-level", "", ADMIN));
            // The second gateway imports the key that the first has revoked.
            ok(second.send("POST", STREAM, BOB));
            for (final KeyGateway gateway : List.of(first, second, added.awaitReady()))
            {
                Stream.of(ALICE, BOB, early).forEach((key) -> gateway.awaitStatus(200, key));
                gateway.awaitStatus(401, CAROL);
            }
            assertStreams(stream);
        }
        Await.until("the file drops it", () -> !textOf("second").contains("carol"));
    }

    private void assertStreams(final SocketClient stream)
    {
        ok(first.signed(
            "POST", "/api/v1/admin/balance-adjustments", "accountId=1001&asset=BTC&amount=1&note=test&transferId=t",
            ADMIN));
        final String messages = stream.next() + stream.next();
        assertTrue(messages.contains("balanceUpdate"), messages);
    }

    @Test
    void shouldSealAllKeysAgainAndUseItsOwnFileForAnUnreadableImportUntilTheKeyChanges()
    {
        final String oldFile = ADMIN_LINES + trader(ALICE);
        startAtLevel7(oldFile, 2);
        second = launch("second", oldFile);
        final String added = trader(BOB) + trader(CAROL);
        restartFirst("sealing.keys=" + Base64.getEncoder().encodeToString(new byte[32]) + '\n' + oldFile + added);

        Stream.of(ALICE, BOB, CAROL).forEach((key) -> second.awaitStatus(503, key));
        assertTrue(second.signed("GET", "/api/v3/account", "", ALICE).body().contains("sealing.keys"));
        Await.until("it counts them", () -> Pattern.compile("\nlockstep_gateway_unreadable_api_keys [1-9]")
            .matcher(second.send("GET", "/metrics", null).body()).find());
        assertEquals(200, first.statusFor(ALICE));

        second.close();
        second = launch("second", oldFile + added);
        assertEquals(List.of(200, 200), List.of(second.statusFor(BOB), second.statusFor(CAROL)));
        try (SocketClient stream =
            new SocketClient(second.port, "/ws/" + field(ok(second.send("POST", STREAM, CAROL)), "listenKey")))
        {
            assertStreams(stream);
            ok(first.signed("DELETE", KEYS, "apiKey=carol", ADMIN));
            assertTrue(stream.next().contains("listenKeyExpired"));
        }
        assertEquals(401, second.statusFor(CAROL));
        ok(first.signed("POST", KEYS + "/rotation", "apiKey=bob", ADMIN));
        second.awaitStatus(503, BOB);
    }
}
