package io.lockstep.gateway.api;

import io.lockstep.gateway.security.ApiKeyFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import static io.lockstep.gateway.api.AuthenticationTest.assertError;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Requests signed with Ed25519, where the gateway holds only the public key. */
class Ed25519Test
{
    private static final String ACCOUNT = "/api/v3/account";

    @TempDir
    private Path directory;
    private HttpFixture http;
    private KeyPair pair;

    @BeforeEach
    void start() throws IOException, GeneralSecurityException
    {
        http = new HttpFixture(directory);
        pair = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
    }

    @AfterEach
    void stop()
    {
        http.close();
    }

    private String publicKey()
    {
        return Base64.getEncoder().encodeToString(pair.getPublic().getEncoded());
    }

    private String register(final String publicKey)
    {
        final String response = http.json(
            "/api/v1/admin/api-keys",
            "{\"accountId\":1001,\"permissions\":[\"READ\"],\"publicKey\":\"" + publicKey + "\"}", http.admin).body();
        final Matcher key = Pattern.compile("\"apiKey\":\"([A-Za-z0-9]{64})\"").matcher(response);
        assertTrue(key.find(), response);
        assertFalse(response.contains("secret"), response);
        return key.group(1);
    }

    private String sign(final String payload) throws GeneralSecurityException
    {
        final Signature signer = Signature.getInstance("Ed25519");
        signer.initSign(pair.getPrivate());
        signer.update(payload.getBytes(StandardCharsets.UTF_8));
        return Base64.getEncoder().encodeToString(signer.sign());
    }

    @Test
    void shouldKnowWhoHasSigned() throws GeneralSecurityException, IOException
    {
        final String key =
            register("-----BEGIN PUBLIC KEY-----\\n" + publicKey() + "\\n-----END PUBLIC KEY-----\\n");
        // Of 20 signatures some have each of the characters that must be encoded.
        for (int i = 0; i < 20; i++)
        {
            final String query = HttpFixture.withTime("omitZeroBalances=true&recvWindow=" + (5_000 + i));
            final String signature = sign(query);
            final String path = ACCOUNT + '?' + query + "&signature=";
            final HttpResponse<String> encoded =
                http.send("GET", path + URLEncoder.encode(signature, StandardCharsets.UTF_8), key, null, null);
            assertTrue(encoded.body().startsWith("{\"uid\":1001,"), encoded.body());
            assertEquals(200, http.send("GET", path + signature, key, null, null).statusCode());
            assertError(400, -1022, http.send("GET", path + sign(query + "0"), key, null, null));
            assertError(400, -1022, http.send("GET", path + "x", key, null, null));
        }
        final String file = Files.readString(directory.resolve("api.keys"));
        assertTrue(file.contains("key." + key + ".ed25519=" + publicKey()), file);
        assertEquals(1001, ApiKeyFile.load(directory.resolve("api.keys")).find(key).accountId());
    }

    @Test
    void shouldBindARouteSignatureToItsPath() throws GeneralSecurityException
    {
        final String key = register(publicKey());
        final String query = HttpFixture.withTime("");
        final String signed = '?' + query + "&routeSignature=" + URLEncoder.encode(
            sign("lockstep-route\nGET\n" + ACCOUNT + '\n' + query + '\n'), StandardCharsets.UTF_8);
        assertEquals(200, http.send("GET", ACCOUNT + signed, key, null, null).statusCode());
        assertError(400, -1022, http.send("GET", "/api/v3/openOrders" + signed, key, null, null));
    }

    @Test
    void shouldRefuseWhatIsNoPublicKey() throws IOException
    {
        assertError(400, -1130, http.json(
            "/api/v1/admin/api-keys", "{\"accountId\":1001,\"permissions\":[\"READ\"],\"publicKey\":\"MCow\"}",
            http.admin));
        final Path file = directory.resolve("api.keys");
        final String before = Files.readString(file);
        for (final String bad : new String[]{"key.x.ed25519=MCow", "key.alice.ed25519=" + publicKey()})
        {
            Files.writeString(file, before + '\n' + bad + '\n');
            final String message =
                assertThrows(IllegalArgumentException.class, () -> ApiKeyFile.load(file)).getMessage();
            assertTrue(message.contains("ed25519"), message);
        }
    }
}
