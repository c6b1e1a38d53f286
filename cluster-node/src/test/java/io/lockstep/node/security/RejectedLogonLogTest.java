package io.lockstep.node.security;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class RejectedLogonLogTest
{
    @Test
    void shouldBoundTheRateAndSayWhatItOmitted()
    {
        final List<String> lines = new ArrayList<>();
        final RejectedLogonLog log = new RejectedLogonLog(lines::add);
        for (int i = 0; i < 1_000; i++)
        {
            log.onRejected("cluster", "name" + i, false, i);
        }
        assertEquals(RejectedLogonLog.LINES_PER_MINUTE, lines.size());
        assertTrue(lines.get(0).contains("'name0': principals.file has no such principal"), lines.get(0));
        log.onRejected("archive", "gateway", true, 60_000);
        assertEquals("rejected a logon to the archive as 'gateway': its secret is not the one in principals.file; " +
            "correct the client's key file (990 rejections before this one were not logged)", lines.get(10));
    }

    @Test
    void shouldShowNeitherControlCharactersNorASecret()
    {
        assertEquals("a?b:...", RejectedLogonLog.printable("a\nb:c2VjcmV0"));
    }
}
