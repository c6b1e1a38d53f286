package io.lockstep.node.security;

import io.aeron.security.CredentialsSupplier;
import io.aeron.security.SessionProxy;
import io.lockstep.core.types.ApiKeyState;
import io.lockstep.sbe.proof.ProofLogon;
import io.lockstep.sbe.proof.ProofSigner;
import io.lockstep.service.session.ConnectedSession;
import io.lockstep.service.session.Principal;
import io.lockstep.service.session.SessionRevoker;
import io.lockstep.service.status.IssuedPrincipals;
import io.lockstep.service.status.KeyActivities;
import io.lockstep.service.status.SessionLimits;
import io.lockstep.settings.SettingsException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class ChallengeAuthenticatorTest implements SessionProxy
{
    private static final String SECRET =
        Base64.getEncoder().encodeToString("a secret of thirty-two bytes, 32".getBytes(StandardCharsets.US_ASCII));
    private static final String WITH_KEY = ";ADMIN;;[0-9a-f]{32}";

    @TempDir
    private Path dir;
    private final ProofSigner signer = new ProofSigner();
    private Principals principals;
    private ChallengeAuthenticator authenticator;
    private long featureLevel = 7;
    private long sessionId;
    private byte[] challenge;
    private String outcome;

    @BeforeEach
    void start() throws IOException
    {
        principals = read("principal.strict.proof=required");
        authenticator = ChallengeAuthenticator.ofCluster(principals, () -> featureLevel);
    }

    private Principals read(final String line) throws IOException
    {
        final Path file = Files.writeString(dir.resolve("principals"), """
            principal.node.roles=NODE
            principal.node.secret=S
            principal.lax.roles=ADMIN
            principal.lax.secret=S
            principal.strict.roles=ADMIN
            principal.strict.secret=S
            """.replace("=S", "=" + SECRET) + line);
        return Principals.read(Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------")));
    }

    private CredentialsSupplier plain(final String id)
    {
        return principals.credentials(id);
    }

    private CredentialsSupplier proving(final String id)
    {
        return principals.credentials(id).withProof(signer);
    }

    private void connect(final CredentialsSupplier client)
    {
        authenticator.onConnectRequest(++sessionId, client.encodedCredentials(), 0);
        authenticator.onConnectedSession(this, 0);
        assertEquals(32, challenge.length);
    }

    private String answer(final byte[]... responses)
    {
        for (final byte[] response : responses)
        {
            authenticator.onChallengeResponse(sessionId, response, 0);
        }
        outcome = null;
        authenticator.onChallengedSession(this, 0);
        return outcome;
    }

    private String logOn(final CredentialsSupplier client)
    {
        connect(client);
        return answer(client.onChallenge(challenge));
    }

    @Test
    void shouldGiveEachSessionItsOwnKeyAndServeClientsWithoutProof()
    {
        final String first = logOn(proving("lax"));
        assertTrue(first.matches("lax" + WITH_KEY), first);
        assertTrue(signer.hasKey());
        assertNotEquals(first, logOn(proving("lax")));
        assertEquals("lax;ADMIN;;", logOn(plain("lax")));
    }

    /** The columns: the level at the logon, the principal's later lines, and whether its session stays open. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        8 | roles=TRADER,CASHIER accounts=5-9,20                | true
        8 | roles=TRADER,CASHIER,ADMIN accounts=8-30,1-6,7      | true
        8 | roles=TRADER accounts=5-9,20                        | false
        8 | roles=TRADER,CASHIER accounts=5-9                   | false
        8 | roles=TRADER,CASHIER accounts=6-20                  | false
        8 | roles=TRADER,CASHIER accounts=5,7-20                | false
        8 | roles=TRADER,CASHIER accounts=5-8,20                | false
        8 | roles=TRADER,CASHIER accounts=5-9,20 proof=required | false
        8 | roles=TRADER,CASHIER accounts=5-9,20 secret=NEW     | false
        8 | roles=TRADER,CASHIER accounts=5-9,20 overlap=NEW    | true
        7 | roles=TRADER,CASHIER accounts=5-9,20                | true
        6 | roles=TRADER accounts=5-9,20                        | false
        """)
    void shouldAdmitAnOpenSessionUnlessItHasLostARight(final int level, final String later, final boolean isAdmitted)
        throws IOException
    {
        principals = withFirm("roles=TRADER,CASHIER,CANCEL_ON_DISCONNECT accounts=5-9,20");
        authenticator = ChallengeAuthenticator.ofCluster(principals, () -> level);
        final Principal session = Principal.decode(logOn(plain("firm")).getBytes(StandardCharsets.US_ASCII));

        assertEquals(isAdmitted, withFirm(later.replace("NEW", "A".repeat(43) + '=')).admits(session));
        assertFalse(read("").admits(session));
    }

    @ParameterizedTest
    @CsvSource({"overlap, true", "retired, false"})
    void shouldTakeAnEarlierSecretForALogonOnlyDuringTheOverlap(final String field, final boolean isAdmitted)
        throws IOException
    {
        final ChallengeResponse client = new ChallengeResponse("firm", secret());
        authenticator = ChallengeAuthenticator.ofCluster(withFirm("roles=GATEWAY"), () -> 8);
        final Principal session = Principal.decode(logOn(client).getBytes(StandardCharsets.US_ASCII));
        principals = withFirm("roles=GATEWAY secret=" + "A".repeat(43) + "= " + field + "=" + SECRET);

        assertEquals(isAdmitted, principals.admits(session));
        for (final ChallengeAuthenticator server : List.of(
            ChallengeAuthenticator.ofCluster(principals, () -> 8), ChallengeAuthenticator.ofArchive(principals)))
        {
            authenticator = server;
            assertTrue(logOn(plain("firm")).startsWith("firm;"));
            assertEquals(isAdmitted, logOn(client).startsWith("firm;"));
        }
    }

    @Test
    void shouldAdmitAnIssuedKeyOnlyUnderAGatewaysSecretAndWithinItsLimits() throws IOException
    {
        final IssuedPrincipals issued = new IssuedPrincipals();
        final ApiKeyState key = new ApiKeyState();
        // The first half of SHA-256("abc").
        key.reset(0xba7816bf8f01cfeaL, 0x414140de5dae2223L);
        key.accountId = 7;
        key.permissions = 32;
        key.sealedLength = 1;
        key.issuedTimeNs = 5;
        issued.onApiKey(key);
        final ChallengeResponse client = new ChallengeResponse("abc", ProofLogon.issuedSecret(secret(), "abc", 5));
        authenticator = ChallengeAuthenticator.ofCluster(withFirm("roles=EVENT_READER").with(issued), () -> 8);
        assertEquals("rejected", logOn(client.withProof(signer)));

        principals = withFirm("roles=GATEWAY").with(issued);
        authenticator = ChallengeAuthenticator.ofArchive(principals);
        assertEquals("rejected", logOn(client));
        authenticator = ChallengeAuthenticator.ofCluster(principals, () -> featureLevel);
        assertEquals("rejected", logOn(client.withProof(signer)));
        featureLevel = 8;
        assertEquals("rejected", logOn(client));
        final Principal session = Principal.decode(logOn(client.withProof(signer)).getBytes(StandardCharsets.US_ASCII));
        assertTrue(session.isIssued() && session.tradesFor(7) && principals.admits(session));
        final Principals rotated =
            withFirm("roles=GATEWAY secret=" + "A".repeat(43) + "= retired=" + SECRET).with(issued);
        assertTrue(rotated.admits(session));
        assertTrue(rotated.issuedAs("abc").stream()
            .anyMatch((entry) -> Arrays.equals(ProofLogon.issuedSecret(secret(), "abc", 5), entry.secret())));
        assertFalse(withFirm("roles=GATEWAY secret=" + "A".repeat(43) + '=').admits(session));

        Map.of(session.id(), 8, "other", 80).forEach((id, limit) ->
        {
            issued.sessionPrincipalIds(Collections.nCopies(limit - 1, id));
            assertNotEquals("rejected", logOn(client.withProof(signer)));
            issued.sessionPrincipalIds(Collections.nCopies(limit, id));
            assertEquals("rejected", logOn(client.withProof(signer)));
            assertNotEquals("rejected", logOn(proving("firm")));
        });
    }

    @Test
    void shouldLimitTheSessionsOfAPrincipalOfTheFile() throws IOException
    {
        final IssuedPrincipals open = new IssuedPrincipals();
        final SessionRevoker sessions = new SessionRevoker((principal) -> true, open);
        principals = withFirm("roles=ADMIN sessions=1").with(open);
        authenticator = ChallengeAuthenticator.ofCluster(principals, () -> featureLevel);
        final ConnectedSession first =
            new ConnectedSession(null, Principal.decode(logOn(plain("firm")).getBytes(StandardCharsets.US_ASCII)));

        sessions.onOpen(first);
        assertEquals("rejected", logOn(plain("firm")));
        assertNotEquals("rejected", logOn(plain("lax")));
        sessions.onClose(first.id());
        assertNotEquals("rejected", logOn(plain("firm")));
    }

    @ParameterizedTest
    @CsvSource({"TRADER, true, true", "TRADER, false, false", "'TRADER,CASHIER', true, false"})
    void shouldKeepTheReserveFromTheTradersOfTheFile(
        final String roles, final boolean countsFileTraders, final boolean isRejected) throws IOException
    {
        final IssuedPrincipals open = new IssuedPrincipals();
        open.limits(new SessionLimits(10, 8, 8, countsFileTraders));
        open.sessionPrincipalIds(List.of("a key"));
        final SessionRevoker sessions = new SessionRevoker((principal) -> true, open);
        principals = withFirm("roles=" + roles + " accounts=5").with(open);
        authenticator = ChallengeAuthenticator.ofCluster(principals, () -> featureLevel);
        final ConnectedSession first =
            new ConnectedSession(null, Principal.decode(logOn(plain("firm")).getBytes(StandardCharsets.US_ASCII)));

        sessions.onOpen(first);
        assertEquals(isRejected, "rejected".equals(logOn(plain("firm"))));
        assertEquals(isRejected, null != open.exceededLimit("another key"));
        sessions.onClose(first.id());
        assertNotEquals("rejected", logOn(plain("firm")));
    }

    @Test
    void shouldRejectTheLogonOfAKeyThatIsLockedOut() throws IOException
    {
        final IssuedPrincipals issued = new IssuedPrincipals();
        final KeyActivities.Activity firm = issued.activities().add("firm", 5);
        principals = withFirm("roles=TRADER accounts=5").with(issued);
        authenticator = ChallengeAuthenticator.ofCluster(principals, () -> featureLevel);

        firm.isLockedOut(true);
        assertEquals("rejected", logOn(plain("firm")));
        assertNotEquals("rejected", logOn(plain("lax")));
        firm.isLockedOut(false);
        assertNotEquals("rejected", logOn(plain("firm")));
    }

    private Principals withFirm(final String fields) throws IOException
    {
        return read((" secret=" + SECRET + ' ' + fields).replace(" ", "\nprincipal.firm."));
    }

    @Test
    void shouldLogWhatEarlierReleasesLogBelowLevel7()
    {
        featureLevel = 6;
        assertEquals("lax;ADMIN;", logOn(proving("lax")));
        assertFalse(signer.hasKey());

        connect(plain("lax"));
        assertEquals("rejected", answer(ProofLogon.response(secret(), challenge, new byte[ProofLogon.NONCE_LENGTH])));
    }

    @Test
    void shouldOpenNoSessionWithoutARequiredProof()
    {
        assertTrue(logOn(proving("strict")).matches("strict" + WITH_KEY));
        assertEquals("rejected", logOn(plain("strict")));
        featureLevel = 6;
        assertEquals("rejected", logOn(proving("strict")));

        authenticator = ChallengeAuthenticator.ofArchive(principals);
        assertEquals("strict;ADMIN;", logOn(proving("strict")), "an archive takes no commands");
    }

    /** Aeron has room for 4,096 bytes. In decimal, the lists take 4,044, 4,080 and 4,200 of them. */
    @ParameterizedTest
    @CsvSource({"672, true", "678, true", "678, false", "698, true"})
    void shouldEndTheSessionOfALongListOfAccountsWithItsSecret(final int count, final boolean hasProof)
        throws IOException
    {
        final String fields = "roles=TRADER accounts=" + accounts(count);
        principals = withFirm(fields);
        authenticator = ChallengeAuthenticator.ofCluster(principals, () -> 9);

        final byte[] logged = logOn(hasProof ? proving("firm") : plain("firm")).getBytes(StandardCharsets.US_ASCII);

        final Principal session = Principal.decode(logged);
        assertTrue(logged.length <= 4096, logged.length + " bytes");
        assertArrayEquals(principals.get("firm").principal().encode(), session.encode());
        assertEquals(hasProof, null != session.sessionKey());
        assertTrue(principals.admits(session));
        assertFalse(withFirm(fields + " secret=" + "A".repeat(43) + '=').admits(session));
    }

    @ParameterizedTest
    @CsvSource({"8, 678, false", "8, 698, true", "9, 2000, true"})
    void shouldRejectAListOfAccountsThatTheLogCannotHold(final int level, final int count, final boolean isRejected)
        throws IOException
    {
        principals = withFirm("roles=TRADER accounts=" + accounts(count));
        authenticator = ChallengeAuthenticator.ofCluster(principals, () -> level);

        assertEquals(isRejected ? "rejected" : "firm;TRADER;" + accounts(count), logOn(plain("firm")));
    }

    private static String accounts(final int count)
    {
        return IntStream.range(0, count).mapToObj((i) -> "" + (10_000 + 2 * i)).collect(Collectors.joining(","));
    }

    @Test
    void shouldRejectALogonWhoseOfferWasRemovedOrWhoseResponseWasAltered()
    {
        final CredentialsSupplier client = proving("lax");
        connect(client);
        final byte[] stripped = challenge.clone();
        stripped[0]++;
        assertEquals("rejected", answer(client.onChallenge(stripped)));

        for (int i = 0; i < 48; i++)
        {
            connect(client);
            final byte[] response = client.onChallenge(challenge);
            response[i]++;
            assertEquals("rejected", answer(response), "byte " + i);
            connect(client);
            assertEquals("rejected", answer(Arrays.copyOf(client.onChallenge(challenge), i)), "length " + i);
        }
    }

    @Test
    void shouldKeepTheProofWhenAPlainResponseFollows()
    {
        connect(plain("lax"));
        final String principal = answer(proving("lax").onChallenge(challenge), plain("lax").onChallenge(challenge));
        assertTrue(principal.matches("lax" + WITH_KEY), principal);
    }

    @Test
    void shouldRejectAnUnknownPrincipalThatSignsWithZeros()
    {
        assertEquals("rejected", logOn(new ChallengeResponse("nobody", new byte[32]).withProof(signer)));
        assertTrue(signer.hasKey(), "it got the same offer as a known one");
    }

    @Test
    void shouldNameAWrongProofSetting()
    {
        final String wrong = assertThrows(SettingsException.class, () -> read("principal.lax.proof=yes")).getMessage();
        assertTrue(wrong.matches("principal.lax.proof: .*required or optional.*yes.*"), wrong);
        final String node =
            assertThrows(SettingsException.class, () -> read("principal.node.proof=required")).getMessage();
        assertTrue(node.startsWith("principal.node.proof: must be optional for the role NODE"), node);
    }

    private static byte[] secret()
    {
        return Base64.getDecoder().decode(SECRET);
    }

    @Override
    public long sessionId()
    {
        return sessionId;
    }

    @Override
    public boolean challenge(final byte[] encodedChallenge)
    {
        challenge = encodedChallenge.clone();
        return true;
    }

    @Override
    public boolean authenticate(final byte[] encodedPrincipal)
    {
        outcome = new String(encodedPrincipal, StandardCharsets.US_ASCII);
        return true;
    }

    @Override
    public void reject()
    {
        outcome = "rejected";
    }
}
