package io.lockstep.service;

import io.lockstep.core.reference.Command;
import io.lockstep.core.reference.OracleRun;
import io.lockstep.service.session.ConnectedSession;
import io.lockstep.service.session.Principal;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * The same commands come to the same state and the same events on every Java and every machine: written down, since no
 * run can compare itself with another's. Who changes a rule, an event or the workload writes down what it comes to now.
 */
@Timeout(60)
class GoldenRunTest
{
    private static final int COMMANDS = 5_000;

    /** The row of a released feature level stays as it is while the workload does. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "4 | events 9632, chain 86ae47da60c40e0a, state 6efa2762cdf49489",
        "5 | events 9092, chain 1c1b3efee201a65, state c73f0c96ae27a11f",
        "6 | events 9315, chain 81dd925af61ad88f, state 6a7dbe21da7288db"})
    void shouldComeToTheSameStateAndEventsEverywhere(final int featureLevel, final String expected)
    {
        final ConnectedSession session =
            new ConnectedSession(null, Principal.of("all", "GATEWAY,CASHIER,ADMIN,BRIDGE", ""));
        final Replica replica = new Replica(session);
        final CommandWire wire = new CommandWire();
        wire.featureLevel = featureLevel;
        long logPosition = 0;
        final List<Command> commands =
            featureLevel < 6 ? OracleRun.commands(1, COMMANDS) : OracleRun.commands(1, COMMANDS, featureLevel);
        for (final Command command : commands)
        {
            final byte[] message = new byte[command.sendTo(wire)];
            wire.buffer.getBytes(0, message);
            logPosition += 64;
            replica.apply(new Replica.Entry(
                0 == message.length ? Replica.Entry.Kind.TIMER : Replica.Entry.Kind.MESSAGE, message, 0, logPosition,
                command.timestampNs()));
        }
        final ServiceFixture service = replica.service();
        assertEquals(expected,
            "events " + service.events.eventSeq() + ", chain " + Long.toHexString(service.events.chainHash()) +
                ", state " + Long.toHexString(service.core.stateHash()));
    }
}
