package io.lockstep.deploy.demo;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import org.junit.jupiter.api.Test;

class StateHashTest
{
    private static String dissentOfNode1(final Map<String, Object> status)
    {
        return new StateHash("7", "640").dissent(Map.of("node0", page("7", 640), "node1", status));
    }

    private static Map<String, Object> page(final String hash, final long logPosition)
    {
        return Map.of("stateHash", hash, "stateHashLogPosition", logPosition);
    }

    @Test
    void shouldNameANodeWithAnotherHashOrPosition()
    {
        assertEquals("", dissentOfNode1(page("7", 640)));
        assertEquals(" node1 8 at 640", dissentOfNode1(page("8", 640)));
        assertEquals(" node1 7 at 320", dissentOfNode1(page("7", 320)));
        assertEquals(" node1 null at null", dissentOfNode1(Map.of()));
    }
}
