package io.lockstep.service;

import io.lockstep.core.reference.Command;
import io.lockstep.core.reference.OracleRun;
import io.lockstep.sbe.FeatureLevel;
import io.lockstep.testing.TestClient;

import java.util.List;
import java.util.concurrent.TimeUnit;

/** Sends the oracle's random commands to real nodes: every kind, with ids and amounts up to their limits. */
public final class RandomCommands
{
    private final CommandWire wire = new CommandWire();
    private final List<Command> commands;
    private int sent;

    /**
     * @param seed  of the commands.
     * @param count of them, after the set-up.
     */
    public RandomCommands(final long seed, final int count)
    {
        commands = OracleRun.commands(seed, count, FeatureLevel.LATEST);
    }

    /**
     * Send the next commands without waiting for their answers.
     *
     * @param client with the roles for all of them.
     * @param count  of them.
     */
    public void send(final TestClient client, final int count)
    {
        for (final Command command : commands.subList(sent, sent + count))
        {
            wire.shiftNs = TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()) - command.timestampNs();
            final int length = command.sendTo(wire);
            if (length > 0)
            {
                client.send(wire.buffer, length);
            }
        }
        sent += count;
    }
}
