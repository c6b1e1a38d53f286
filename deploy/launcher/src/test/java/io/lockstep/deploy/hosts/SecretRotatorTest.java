package io.lockstep.deploy.hosts;

import io.lockstep.deploy.process.CommandFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

import static io.lockstep.deploy.hosts.TestClusters.full;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class SecretRotatorTest
{
    private static final List<String> IDS = List.of("node", "gateway", "bridge", "feed", "standby", "admin", "cashier");

    @TempDir
    private Path dir;
    private SecretRotator rotator;

    /** The keys in one round. */
    private record Keys(Map<String, String> principals, List<String> inUse, List<String> sealing)
    {
        /** Whether nodes and gateways with these keys serve processes that have the others. */
        boolean serve(final Keys other)
        {
            return sealing.contains(other.sealing.get(0)) && IDS.stream().allMatch((id) -> accept(id, other));
        }

        boolean accept(final String id, final Keys other)
        {
            final String secret = other.inUse.get(IDS.indexOf(id));
            return secret.equals(principals.get("principal." + id + ".secret")) ||
                secret.equals(principals.get("principal." + id + ".overlap"));
        }
    }

    @BeforeEach
    void describe()
    {
        TestClusters.directory(dir).init(full());
        rotator = new SecretRotator(dir);
    }

    @Test
    void shouldOverlapEachRoundWithTheNextAndEndEveryOldSecret()
    {
        final List<Keys> rounds = new ArrayList<>(List.of(keys()));
        rotator.begin(List.of(), false, false);
        do
        {
            final Keys keys = keys();
            rotator.writeKeys();
            assertEquals(keys, keys());
            assertTrue(keys.serve(rounds.get(rounds.size() - 1)) && rounds.get(rounds.size() - 1).serve(keys));
            rounds.add(keys);
        }
        while (rotator.advance());

        assertEquals(4, rounds.size());
        IDS.forEach((id) -> assertFalse(keys().accept(id, rounds.get(0)), id));
        assertNotEquals(rounds.get(0).sealing.get(0), keys().sealing.get(0));
        assertEquals(rounds.get(0).inUse.get(1), keys().principals.get("principal.gateway.retired"));
        assertFalse(Files.exists(dir.resolve("rotation.properties")));
    }

    @Test
    void shouldKeepTheOldSecretUntilTheRotationIsFinished()
    {
        final Keys before = keys();
        rotator.begin(List.of("cashier"), true, false);
        complete();

        assertTrue(keys().serve(before));
        assertNotEquals(before.inUse, keys().inUse);
        assertFails("--finish", () -> rotator.begin(List.of(), false, false));

        rotator.finish();
        complete();
        assertEquals(List.of("cashier"), IDS.stream().filter((id) -> !keys().accept(id, before)).toList());
    }

    @Test
    void shouldKeepTheIssuersOfSbeKeysUntilTheyAreEnded() throws IOException
    {
        for (int i = 0; i < 2; i++)
        {
            rotator.begin(List.of("gateway"), false, false);
            complete();
        }
        assertEquals(2, keys().principals.get("principal.gateway.retired").split(",").length);
        final Path earlier = TestClusters.deb(dir, "0.7.0");
        assertFails("0.7.0 rejects the fields", () -> TestClusters.directory(dir).init(full().debianPackage(earlier)));

        rotator.begin(List.of("gateway"), false, true);
        complete();
        assertNull(keys().principals.get("principal.gateway.retired"));
    }

    @Test
    void shouldKeepASealingKeyThatDerivesFromTheGatewaysSecret() throws IOException
    {
        final Path file = dir.resolve("keys/api-keys.properties");
        Files.writeString(file, Files.readString(file).replaceFirst("sealing.keys=.*\n", ""));
        final String gateways = keys().inUse.get(1);

        rotator.begin(List.of("gateway"), false, false);
        complete();

        assertEquals(List.of(gateways, "cluster.key"), keys().sealing);
    }

    @Test
    void shouldKeepItsStateOutOfTheKeysThatAreCopiedToAnotherSite() throws IOException
    {
        rotator.begin(List.of("cashier"), true, false);

        assertFalse(Files.exists(dir.resolve("keys/rotation.properties")));
        assertEquals("rw-------",
            PosixFilePermissions.toString(Files.getPosixFilePermissions(dir.resolve("rotation.properties"))));
    }

    @Test
    void shouldStopSealingWithALeakedSecretOfTheGateway() throws IOException
    {
        final Path file = dir.resolve("keys/api-keys.properties");
        for (final boolean wasRotated : List.of(false, true))
        {
            Files.writeString(file, Files.readString(file).replaceFirst("sealing.keys=.*\n", ""));
            final String leaked = keys().inUse.get(1);
            if (wasRotated)
            {
                rotator.begin(List.of("gateway"), false, false);
                complete();
            }

            assertEquals(List.of("gateway", "sealing"), rotator.begin(List.of("gateway"), false, true));
            complete();

            assertEquals(1, keys().sealing.indexOf(leaked));
        }
        assertEquals(List.of("gateway"), rotator.begin(List.of("gateway"), false, true));
    }

    @Test
    void shouldChangeNothingForAnUnknownName()
    {
        final Keys before = keys();

        assertFails("not nobody", () -> rotator.begin(List.of("node", "nobody"), false, false));

        assertEquals(before, keys());
        assertTrue(rotator.round().isEmpty());
    }

    private void complete()
    {
        while (rotator.advance())
        {
            assertTrue(rotator.round().isPresent());
        }
    }

    private Keys keys()
    {
        return new Keys(HostFiles.properties(dir.resolve("keys/principals.properties")),
            IDS.stream().map((id) -> HostFiles.read(dir.resolve("keys/" + id + ".key")).strip().split(":")[1]).toList(),
            SealingKeys.in(HostFiles.read(dir.resolve("keys/api-keys.properties"))));
    }

    private static void assertFails(final String reason, final Executable action)
    {
        final String message = assertThrows(CommandFailure.class, action).getMessage();
        assertTrue(message.contains(reason), message);
    }
}
