package io.lockstep.deploy.command.operate;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.junit.jupiter.api.Assertions.assertEquals;

class SettlementCommandTest
{
    @ParameterizedTest
    @CsvSource({
        "true, RUNNING, 0", "true, PAUSED, 0", "true, HALTED event 7: no earlier ones, 1",
        "false, '', 1"})
    void shouldTellByItsExitCodeWhetherTheStoreObeyed(final boolean done, final String note, final int exitCode)
    {
        assertEquals(exitCode, SettlementCommand.exitCode(done, note));
    }
}
