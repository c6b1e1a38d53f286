package io.lockstep.gateway.websocket;

import io.lockstep.gateway.api.HttpFixture;
import io.lockstep.gateway.security.ApiKeyFile;
import io.lockstep.gateway.security.KeyType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.util.Base64;
import java.util.Map;

import static io.lockstep.gateway.api.AuthenticationTest.assertError;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Requests signed with RSA, over HTTP and the WebSocket API. */
class RsaKeyTest
{
    private static final String KEYS = "/api/v1/admin/api-keys";

    @TempDir
    private Path directory;

    private static KeyPair pairOf(final int bits) throws GeneralSecurityException
    {
        final KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(bits);
        return generator.generateKeyPair();
    }

    private static String publicKey(final KeyPair pair)
    {
        return "publicKey=" + encoded("-----BEGIN PUBLIC KEY-----\n" +
            Base64.getMimeEncoder().encodeToString(pair.getPublic().getEncoded()) + "\n-----END PUBLIC KEY-----\n");
    }

    private static String encoded(final String text)
    {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    private static String sign(final String payload, final KeyPair pair) throws GeneralSecurityException
    {
        final Signature signer = Signature.getInstance("SHA256withRSA");
        signer.initSign(pair.getPrivate());
        signer.update(payload.getBytes(StandardCharsets.UTF_8));
        return Base64.getEncoder().encodeToString(signer.sign());
    }

    @Test
    void shouldKnowWhoHasSigned() throws GeneralSecurityException, IOException
    {
        final KeyPair pair = pairOf(2_048);
        try (HttpFixture http = new HttpFixture(directory); ApiClient client = new ApiClient(http, ""))
        {
            final String created =
                http.form(KEYS, "accountId=1001&permissions=READ&" + publicKey(pair), http.admin).body();
            assertTrue(created.contains("\"signature\":\"RSA\"") && !created.contains("secret"), created);
            final String key = created.split("\"")[3];

            final String query = HttpFixture.withTime("");
            final String path = "/api/v3/account?" + query + "&signature=";
            assertEquals(200, http.send("GET", path + encoded(sign(query, pair)), key, null, null).statusCode());
            assertError(400, -1022, http.send("GET", path + encoded(sign(query + '0', pair)), key, null, null));

            final String answer = client.ask("account.status", Map.of(
                "apiKey", '"' + key + '"', "timestamp", query.split("=")[1],
                "signature", '"' + sign("apiKey=" + key + '&' + query, pair) + '"'));
            assertTrue(answer.contains("\"uid\":1001"), answer);

            assertEquals(200, http.form(KEYS + "/rotation", "apiKey=reader&" + publicKey(pair), http.admin)
                .statusCode());
            final ApiKeyFile reloaded = ApiKeyFile.load(directory.resolve("api.keys"));
            assertEquals(KeyType.RSA, reloaded.find(key).type());
            assertEquals(KeyType.RSA, reloaded.find("reader").type());
        }
    }

    @Test
    void shouldRejectAWeakKey() throws GeneralSecurityException, IOException
    {
        final KeyPair weak = pairOf(1_024);
        try (HttpFixture http = new HttpFixture(directory))
        {
            assertError(400, -1130, http.form(KEYS, "accountId=1001&permissions=READ&" + publicKey(weak), http.admin));
        }
        final Path file = directory.resolve("api.keys");
        Files.writeString(file, "key.x.rsa=" + Base64.getEncoder().encodeToString(weak.getPublic().getEncoded()));
        final String message = assertThrows(IllegalArgumentException.class, () -> ApiKeyFile.load(file)).getMessage();
        assertTrue(message.contains("2048 to 4096 bits"), message);
    }
}
