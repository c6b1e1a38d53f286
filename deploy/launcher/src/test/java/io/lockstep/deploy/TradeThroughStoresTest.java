package io.lockstep.deploy;

import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.JavaHomes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.abort;

/**
 * The one system test of every build: the manual's back-office tasks and a trade pass the gateway, three nodes, the
 * bridge, Kafka and Cassandra.
 */
class TradeThroughStoresTest
{
    @TempDir
    private Path dir;

    @Test
    @Timeout(600)
    void shouldSettleATradeInBothStores() throws IOException
    {
        try
        {
            JavaHomes.cassandra(System.getenv());
        }
        catch (final CommandFailure ex)
        {
            abort(ex.getMessage());
        }
        try
        {
            assertEquals(0, lockstep("up", "--free-ports", "--no-warm-up"));
            new BackOfficeTour(dir.resolve("run"), dir).run();
            assertEquals(0, lockstep("smoke"));
            assertEquals(0, lockstep("verify"));
        }
        finally
        {
            lockstep("down", "--purge");
        }
    }

    private int lockstep(final String... arguments)
    {
        return Lockstep.commandLine().execute(Stream.concat(
            Stream.of(arguments), Stream.of("--dir", dir.resolve("run").toString())).toArray(String[]::new));
    }
}
