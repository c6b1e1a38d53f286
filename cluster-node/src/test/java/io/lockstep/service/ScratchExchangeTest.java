package io.lockstep.service;

import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.service.ingress.CommandKind;
import io.lockstep.service.ingress.CommandScript;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class ScratchExchangeTest
{
    private long nowNs;

    @Test
    void shouldHaveACommandOfEveryKind()
    {
        final CommandScript script = new CommandScript();
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        final Set<CommandKind> kinds = EnumSet.noneOf(CommandKind.class);
        Stream.concat(script.setUp().stream(), script.round().stream()).forEach((step) ->
        {
            script.encode(step, 1);
            CommandKind kind = null;
            for (int at = 0; null == kind || kind.isEnvelope(); at = CommandWire.innerOffset(script.buffer(), at))
            {
                kind = CommandKind.of(header.wrap(script.buffer(), at).templateId());
                kinds.add(kind);
            }
        });
        assertEquals(EnumSet.allOf(CommandKind.class), kinds);
    }

    /** Any unexpected reject throws. The rounds span more than a week, so transfers expire too. */
    @Test
    @Tag("system")
    void shouldStopAtTheDeadlineOrAfterTheLastUsefulRound()
    {
        final long commands = new CommandScript().round().size();
        assertEquals(0, ScratchExchange.warmUp(0, () -> nowNs++));
        assertEquals(3 * commands, ScratchExchange.warmUp(3, () -> nowNs++));
        assertEquals(20_000 * commands, ScratchExchange.warmUp(1, () -> 0));
    }

    @Test
    void shouldFailWhenACommandGetsAnotherResult()
    {
        final ScratchExchange exchange = new ScratchExchange();
        // The order is encoded but never applied, so the query that follows cannot find it.
        exchange.advanceTo("resting order");
        final String message = assertThrows(IllegalStateException.class, () -> exchange.advanceTo("move")).getMessage();
        assertTrue(message.startsWith("scratch command 'order query' got "), message);
    }
}
