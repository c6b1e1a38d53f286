package io.lockstep.deploy.chaos.fault;

import io.lockstep.deploy.process.Progress;
import org.junit.jupiter.api.Test;

import java.io.OutputStream;
import java.io.PrintStream;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

class FaultJournalTest
{
    private final FaultJournal journal =
        new FaultJournal(new Progress(new PrintStream(OutputStream.nullOutputStream())));

    @Test
    void shouldKeepTheErrorsOfAProcessThatExitsUnprovoked()
    {
        journal.onBegin(ChaosFault.LEADER_KILLED);
        journal.onUnprovokedExit("node1", """
            {"level":"ERROR","formattedMessage":"an agent terminated; shutting down the node"}
            {"level":"WARN","formattedMessage":"ERROR - cluster connect timeout"}
            {"level":"INFO","formattedMessage":"node 1 is running"}
            """.lines().toList());

        assertEquals(List.of("""
            FAIL node1 has exited during leader killed, which was not aimed at it
                {"level":"ERROR","formattedMessage":"an agent terminated; shutting down the node"}"""),
            journal.unprovokedExits());
    }
}
