package io.lockstep.deploy.command.operate;

import io.lockstep.status.BridgeStatus.State;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.junit.jupiter.api.Assertions.assertEquals;

class SettlementCommandTest
{
    @ParameterizedTest
    @CsvSource({
        "true, RUNNING, 0", "true, PAUSED, 0", "true, HALTED, 1",
        "false, UNKNOWN, 1"})
    void shouldTellByItsExitCodeWhetherTheStoreObeyed(final boolean done, final State state, final int exitCode)
    {
        assertEquals(exitCode, SettlementCommand.exitCode(done, state));
    }
}
