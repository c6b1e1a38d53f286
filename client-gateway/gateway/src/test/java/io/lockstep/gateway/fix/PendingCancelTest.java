package io.lockstep.gateway.fix;

import io.lockstep.gateway.api.FakeCluster;
import io.lockstep.gateway.cluster.ClusterCommand;
import io.lockstep.gateway.cluster.Outcome;
import io.lockstep.gateway.fix.order.OrderSessions;
import io.lockstep.gateway.fix.order.ReportPublisher;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutionException;

import static org.junit.jupiter.api.Assertions.assertFalse;

class PendingCancelTest
{
    private volatile FixApplication last;

    @Test
    void shouldServeANewSessionOnlyOnceTheCancelsOfEarlierOnesHaveSucceeded(@TempDir final Path directory)
        throws IOException, InterruptedException, ExecutionException
    {
        try (FakeCluster cluster = new FakeCluster(); SessionFixture fix = new SessionFixture(directory, null);
            RawFixClient first = fix.connect(FixProfile.PLAIN); RawFixClient second = fix.connect(FixProfile.PLAIN);
            RawFixClient third = fix.connect(FixProfile.PLAIN))
        {
            final OrderSessions sessions =
                new OrderSessions(cluster, fix.gate, new ReportPublisher(), null, false, true);
            fix.factory = (session) ->
            {
                fix.lastSession = session;
                last = sessions.create(session);
                return last;
            };
            cluster.answer = (command) -> Outcome.of(
                command instanceof ClusterCommand.MassCancel ? Outcome.Kind.UNKNOWN : Outcome.Kind.APPLIED, null);
            for (final RawFixClient client : List.of(first, second))
            {
                client.logOn(FixExchange.ALICE, "8013=Y");
                fix.lastSession.logout("timeout");
                client.awaitLogout();
            }

            third.logOn(FixExchange.ALICE);
            assertFalse(fix.lastSession.channel().eventLoop().submit(last::hasRoom).get());
            cluster.answer = (command) -> Outcome.of(Outcome.Kind.APPLIED, null);
            third.assertQuiet();
        }
    }
}
