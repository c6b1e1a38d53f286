package io.lockstep.deploy.command.run;

import io.lockstep.deploy.parts.probe.SystemStatus;
import io.lockstep.status.NodeStatus;
import org.junit.jupiter.api.Test;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;

class StatusCommandTest
{
    @Test
    void shouldPrintALongReasonBelowTheTable()
    {
        final String reason = "cql HALTED: keyspace trading has tablets, on which this ScyllaDB has no transactions";
        final StringWriter text = new StringWriter();
        StatusCommand.printProcesses(new SystemStatus(List.of(
            new SystemStatus.Entry("node0", "", 7, 20000, "", Map.of("role", "LEADER"), true),
            new SystemStatus.Entry("gateway", "", 0, 3001, "not running", Map.of(), true),
            new SystemStatus.Entry("bridge", "", 9, 3011, reason, Map.of(), true))), false, new PrintWriter(text));

        assertEquals(List.of(
            "node0    7    20000  yes          LEADER",
            "gateway  -    3001   not running",
            "bridge   9    3011   no",
            "bridge is not ready: " + reason), text.toString().lines().skip(1).toList());
    }

    @Test
    void shouldShowTheDaysLeftAndTheDiskGuard()
    {
        final StringWriter text = new StringWriter();
        final String page = "{\"diskFreeBytes\":90000000000,\"diskReserveBytes\":50000000000,\"diskFull\":true," +
            "\"diskDaysLeft\":2.5}";
        StatusCommand.printDisks(new SystemStatus(List.of(
            new SystemStatus.Entry("node0", "", 1, 1, "", NodeStatus.parse(page).fields(), true))),
            new PrintWriter(text));

        assertEquals(List.of("", "disk of node0: 90.0 GB free, of which 50.0 GB are reserved; 2.5 days left",
            "New orders are rejected, because the disks are nearly full. They resume when there is room."),
            text.toString().lines().toList());
    }
}
