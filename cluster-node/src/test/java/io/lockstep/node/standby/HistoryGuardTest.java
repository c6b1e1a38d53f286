package io.lockstep.node.standby;

import io.lockstep.node.storage.HistoryProbe;
import org.agrona.collections.MutableReference;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Path;

import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * Semicolons separate the polls; see {@link ReportParser}. A tilde marks a node whose log differs from the copy, and a
 * percent sign one that has purged the copy's end.
 */
class HistoryGuardTest
{
    @TempDir
    private Path dir;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        a fail-over                              | CONTINUES | L4/4@200 F4/4@150; F5/5@200 L5/5@300
        a leader whose peers do not answer       | CONTINUES | L4/4@200
        if it cannot be compared                 | DOUBTED   | L4/4@200%
        if it commits then                       | CONTINUES | L4/4@200%; L4/4@250%+
        if a majority confirms it then           | CONTINUES | L4/4@200%; L4/4@200% F4/4@200; L4/4@250%
        a deposed leader                         | DOUBTED   | L5/5@300; - L4/4@200
        one that has just committed              | DOUBTED   | L5/5@300; - L4/4@200+
        if the copy has no known term            | DOUBTED   | L4/4@50+
        beside a follower whose service lags     | DOUBTED   | L5/5@300; - L4/4@200 F5/4@300
        beside a follower that was asked earlier | DOUBTED   | L5/5@300; - L4/4@200 F4/4@200?
        beside a node of another restore         | DOUBTED   | L5/5@300; - L4/4@200 F4/4@50*
        as the first to answer                   | CONTINUES | L4/4@50; - L5/5@300
        a leader that was asked before the copy  | PENDING   | L4/4@50? F4/4@50 F4/4@50
        a stray leader beside a majority         | CONTINUES | L9/9@50~ L0/0@300 F0/0@300
        alone, with a shorter log                | DOUBTED   | - L0/0@300 F0/0@300; L9/9@50~
        alone, with a longer log                 | DOUBTED   | - L0/0@300 F0/0@300; L9/9@900~
        alone, in the same term                  | DOUBTED   | - L0/0@300 F0/0@300; L0/0@900~
        alone, of another restore                | DOUBTED   | L9/9@900*
        before the majority answers              | CONTINUES | L9/9@900~; L9/9@900~ L0/0@300 F0/0@300
        restored, except for the leader          | DIVERGED  | L5/5@200 L1/1@50* F1/1@50*; L5/5@200
        the restore is undone                    | CONTINUES | L1/1@50* F1/1@50*; L6/6@200 F6/6@200
        wiped, except for one node               | DIVERGED  | - - L5/5@200; L0/0@300 F0/0@300 E5/5@200
        wiped, except for the leader             | DIVERGED  | L0/0@200>0; L0/0@200>0 L0/0@300>1~ F0/0@300>1
        wiped, in the same term                  | DIVERGED  | L0/0@200; L0/0@150; L0/0@300
        wiped, in a later term                   | DIVERGED  | L0/0@200; L1/1@150
        wiped, with another lone leader          | DIVERGED  | L0/0@200; - L0/0@150+
        wiped, with a later lone leader          | DIVERGED  | L0/0@200; - L1/1@150+
        wiped while the standby was down         | DIVERGED  | L0/0@50 F0/0@50
        and since grown beyond the copy          | DIVERGED  | L0/0@300~ F0/0@300
        """)
    void shouldJudgeTheLeaderOfACopy(final String name, final HistoryGuard.Verdict expected, final String polls)
        throws IOException
    {
        judge(-1, "L0/0@10% F0/0@10");

        assertEquals(expected, judge(100, polls), name);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        a lone leader                | DOUBTED   | L9/9@900%
        a restored majority after it | CONTINUES | L9/9@900%; L9/9@900% L1/1@50*% F1/1@50*
        """)
    void shouldStartACopyOnlyFromAMajority(final String name, final HistoryGuard.Verdict expected, final String polls)
        throws IOException
    {
        assertEquals(expected, judge(-1, polls), name);
    }

    @ParameterizedTest
    @ValueSource(strings = {"- L1/1@50* F1/1@50*", "- L0/0@50 F0/0@50"})
    void shouldRememberARestoreOrAWipeAfterARestart(final String poll) throws IOException
    {
        judge(-1, "L5/5@10% F5/5@10");
        judge(100, poll);

        assertEquals(HistoryGuard.Verdict.DIVERGED, judge(100, "-"));
        assertEquals(HistoryGuard.Verdict.DIVERGED, judge(100, "L5/5@200"));
    }

    private HistoryGuard.Verdict judge(final long logPosition, final String polls) throws IOException
    {
        final MutableReference<String[]> nodes = new MutableReference<>();
        final HistoryGuard guard = new HistoryGuard(dir, new LogLossDetector(logPosition, 0), (id) ->
            nodes.get()[id].contains("~") ? HistoryProbe.Verdict.OTHER :
            nodes.get()[id].contains("%") ? HistoryProbe.Verdict.UNKNOWN : HistoryProbe.Verdict.SAME);
        HistoryGuard.Verdict verdict = null;
        long nowNs = 0;
        for (final String poll : polls.split("; "))
        {
            nodes.set(poll.split(" "));
            verdict = guard.judge(ReportParser.parse(poll, ++nowNs), logPosition);
        }
        return verdict;
    }
}
