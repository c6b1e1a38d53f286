package io.lockstep.node;

import org.agrona.collections.MutableLong;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;

class NodeStatusPagesTest
{
    @Test
    void shouldReadAgainUntilNoElectionIntervenes()
    {
        final MutableLong term = new MutableLong(4);

        final String page = NodeStatusPages.readInOneTerm(term::get, (termId) ->
        {
            term.set(Math.min(6, termId + 1));
            return "term " + termId + ", role of term " + term.get();
        });

        assertEquals("term 6, role of term 6", page);
    }
}
