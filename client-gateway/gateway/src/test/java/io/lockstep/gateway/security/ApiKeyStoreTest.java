package io.lockstep.gateway.security;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

import static io.lockstep.gateway.security.TestReplica.MAX_AGE_NS;
import static io.lockstep.gateway.security.TestReplica.SEALER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

class ApiKeyStoreTest
{
    @TempDir
    private Path directory;
    private final TestReplica replica = new TestReplica();

    @Test
    void shouldDoubtTheFileOfAGatewayThatWasCutOffBelowLevel7() throws IOException
    {
        final ApiKeyStore store =
            new ApiKeyStore(ApiKeyFile.load(directory.resolve("keys")), SEALER, replica, MAX_AGE_NS);
        assertEquals(ApiKeyStore.NOT_RECONCILED, store.whyStale());
        store.onReconciled();

        replica.ageNs = TimeUnit.SECONDS.toNanos(10);
        assertNull(store.whyStale());
        replica.ageNs = TimeUnit.SECONDS.toNanos(11);
        assertEquals(
            "the cluster last confirmed the API keys 11000 ms ago; api.keys.max.age.ms is 10000", store.whyStale());
    }
}
