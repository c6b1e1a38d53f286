package io.lockstep.deploy.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ShellQuoterTest
{
    @ParameterizedTest
    @ValueSource(strings = {
        "/srv/exchange", "/home/me/my exchange", "it's", "$(id)", "a;b", "*", "", "~", "a\"b\\c", "a\nb", "Börse"})
    void shouldGiveTheShellOneWord(final String text) throws IOException, InterruptedException
    {
        final Process shell = new ProcessBuilder("sh", "-c", "printf '%s|' " + ShellQuoter.of(text)).start();
        final String printed = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, shell.waitFor());
        assertEquals(text + "|", printed);
    }

    @Test
    void shouldLeaveAPlainPathAsItIs()
    {
        assertEquals("/srv/exchange-2", ShellQuoter.of("/srv/exchange-2"));
    }
}
