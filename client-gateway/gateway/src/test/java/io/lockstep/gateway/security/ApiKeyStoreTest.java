package io.lockstep.gateway.security;

import io.lockstep.gateway.model.keys.SealedKey;
import io.lockstep.gateway.model.keys.SealedKeys;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

class ApiKeyStoreTest
{
    /** The replica of a gateway that has seen no key in the cluster. */
    private static final class EmptyReplica implements KeyReplica
    {
        private final SealedKeys keys = new SealedKeys();
        private long ageNs;

        @Override
        public SealedKeys sealedKeys()
        {
            return keys;
        }

        @Override
        public long keysAgeNs()
        {
            return ageNs;
        }

        @Override
        public void listenToKeys(final BiConsumer<SealedKey, SealedKey> listener)
        {
        }
    }

    @Test
    void shouldDoubtTheFileOfAGatewayThatWasCutOffBelowLevel7(@TempDir final Path directory) throws IOException
    {
        final EmptyReplica replica = new EmptyReplica();
        final ApiKeyStore store = new ApiKeyStore(
            ApiKeyFile.load(directory.resolve("keys")), new KeySealer(List.of(new byte[32])), replica,
            TimeUnit.SECONDS.toNanos(10));

        replica.ageNs = TimeUnit.SECONDS.toNanos(10);
        assertNull(store.whyStale());
        replica.ageNs = TimeUnit.SECONDS.toNanos(11);
        assertEquals(
            "the cluster last confirmed the API keys 11000 ms ago; api.keys.max.age.ms is 10000", store.whyStale());
    }
}
