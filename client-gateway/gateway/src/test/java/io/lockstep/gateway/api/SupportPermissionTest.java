package io.lockstep.gateway.api;

import io.lockstep.gateway.security.ApiKeyFile;
import io.lockstep.gateway.security.Permission;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A SUPPORT key reads the back office, and can do nothing else on any route that the gateway has. */
class SupportPermissionTest
{
    private static final String ADMIN = "/api/v1/admin/";

    @TempDir
    private Path directory;
    private HttpFixture http;

    @BeforeEach
    void start() throws IOException
    {
        http = new HttpFixture(directory);
    }

    @AfterEach
    void stop()
    {
        http.close();
    }

    @Test
    void shouldBeRejectedOnEveryRouteButTheBackOfficesReads() throws IOException
    {
        final ApiKeyFile.NewKey support = http.newSupportKey();
        final String keysBefore = Files.readString(directory.resolve("api.keys"));
        int rejected = 0;
        int read = 0;
        for (final String route : http.gate.routes())
        {
            final String[] parts = route.split(" ");
            final HttpResponse<String> response = http.signed(parts[0], parts[1], "", support);
            final boolean isPublic = 401 != http.send(parts[0], parts[1], null, null, null).statusCode();
            final String where = route + ": " + response.body();
            if (isPublic)
            {
                assertEquals("GET", parts[0], where);
            }
            else if (route.startsWith("GET " + ADMIN))
            {
                assertNotEquals(401, response.statusCode(), where);
                assertEquals(response.statusCode(), http.signed("GET", parts[1], "", http.admin).statusCode(), where);
                assertEquals(401, http.signed("GET", parts[1], "", http.alice).statusCode(), where);
                assertEquals(401, http.signed("GET", parts[1], "", http.cashier).statusCode(), where);
                read++;
            }
            else
            {
                assertEquals(401, response.statusCode(), where);
                assertTrue(response.body().contains("the key lacks the permission"), where);
                rejected++;
            }
        }
        assertTrue(read >= 13 && rejected >= 60, read + " reads, " + rejected + " rejected");
        assertEquals(List.of(), http.cluster.commands);
        assertEquals(keysBefore, Files.readString(directory.resolve("api.keys")));
    }

    @Test
    void shouldSeeNoUsableKey()
    {
        final ApiKeyFile.NewKey support = http.newSupportKey();
        final ApiKeyFile.NewKey customer = http.newKey(HttpFixture.ALICE);
        final String keys = http.signed("GET", ADMIN + "api-keys", "", support).body();
        assertTrue(keys.contains('"' + customer.key().substring(0, 8) + "...\""), keys);
        assertFalse(keys.contains(customer.key().substring(0, 9)) || keys.contains(customer.secret()), keys);
    }

    @Test
    void shouldNotBeGivenToARouteThatChanges()
    {
        assertThrows(
            IllegalArgumentException.class,
            () -> new Router().signed("POST", ADMIN + "fees", Permission.SUPPORT, (call) -> null));
    }
}
