package io.lockstep.node.clock;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.Arrays;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

class ClockArbiterTest
{
    /** Times are seconds from the true time. The first reading is the node's own. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # case                          | nodes | agreed for | readings        | clock | log   | verdict   | target
        all are right                   | 3     |            | 0 0 0           | 0     | 0     | AGREED    | 0
        own is ahead                    | 3     |            | 120 0 0         | 120   | 0     | OUTVOTED  | 0
        own is behind                   | 3     |            | -120 0 0        | -120  | -900  | OUTVOTED  | 0
        own is a little ahead           | 3     | 1          | 4 0 0           | 0     | 0     | AGREED    | 0
        one of two is a little ahead    | 3     | 1          | 4 0             | 0     | 0     | AGREED    | 0
        a peer is wrong                 | 3     | 1          | 0 86400 0       | 0     | 0     | AGREED    | 0
        two are wrong in different ways | 3     | 1          | 0 86400 -120    | 0     | 0     | AGREED    | 0
        all have stepped                | 3     | 60         | 0 0 0           | -3600 | -3600 | AGREED    | 0
        all were ahead                  | 3     | 7200       | 0 0 0           | 9999  | 9999  | AGREED    | 0
        all leap                        | 3     | 7200       | 600000 600000   | 0     | 0     | SUSPECT   | 0
        the others leap                 | 3     | 7200       | 0 600000 600000 | 0     | 0     | AGREED    | 0
        all are first synchronised      | 3     | 60         | 600000 600000   | 0     | 0     | AGREED    | 600000
        own steps with one peer up      | 3     | 1          | 120 0           | 0     | 0     | SUSPECT   | 0
        own steps with no peer          | 3     | 1          | 120             | 0     | 0     | SUSPECT   | 0
        a slow peer after an outage     | 3     | 1          | 0 -120          | 0     | -900  | AGREED    | 0
        a suspend with an old leader    | 3     | 1          | 0               | -900  | 0     | UNCHECKED | 0
        own starts ahead of one peer    | 3     |            | 120 0           | 120   | -900  | SUSPECT   | 0
        one peer starts ahead           | 3     |            | 0 120           | 0     | -900  | SAFEST    | 0
        own starts behind the log       | 3     |            | -120 0          | -120  | -10   | SUSPECT   | 0
        one peer starts behind the log  | 3     |            | 0 -120          | -120  | -10   | SAFEST    | 0
        the only peer has gone again    | 3     |            | 120             | 0     | 0     | SUSPECT   | 0
        no peer answers                 | 3     |            | 0               | 0     | -900  | UNCHECKED | 0
        two of five are no majority     | 5     | 1          | 120 120 0 0     | 0     | 0     | SUSPECT   | 0
        one node steps                  | 1     | 60         | 3600            | 0     | 0     | AGREED    | 3600
        """)
    void shouldChooseATime(
        final String name, final int nodes, final Long agreedSeconds, final String readings, final long clock,
        final long log, final ClockVerdict verdict, final long target)
    {
        final ClockArbiter arbiter = new ClockArbiter(nodes, 0);
        if (null != agreedSeconds)
        {
            arbiter.judge(new long[nodes], nodes, 0, 0, 0);
        }
        final long[] readingsNs =
            Arrays.stream(readings.split(" ")).mapToLong(Long::parseLong).map(SECONDS::toNanos).toArray();

        assertEquals(verdict, arbiter.judge(readingsNs, readingsNs.length, SECONDS.toNanos(clock), SECONDS.toNanos(log),
            null == agreedSeconds ? 0 : SECONDS.toNanos(agreedSeconds)));
        assertEquals(SECONDS.toNanos(target), arbiter.targetNs());
    }

    /** All three clocks show the same. A step is UPTIME=OFFSET in seconds, and all were right before. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # case                                | steps                                 | cluster clock
        a small step                          | 9=4                                   | 4
        a recent step forward                 | 9=3600 38=3600                        | 0
        a lasting step forward                | 9=3600 39=3600                        | 3600
        a recent step back                    | 9=-3600 38=-3600                      | 0
        a lasting step back                   | 9000=-86400 9030=-86400               | -86400
        two short steps                       | 9=3600 20=0 30=3600 59=3600           | 0
        two different steps                   | 9=3600 30=7200 59=7200                | 0
        the first synchronisation             | 9=999999999 39=999999999              | 999999999
        a recent day on a settled clock       | 9000=86400 10439=86400                | 0
        a lasting day on a settled clock      | 9000=86400 10440=86400                | 86400
        a lasting week on a settled clock     | 9000=604800 999999=604800             | 0
        the correction of a lasting step back | 9000=-864000 9030=-864000 9031=0      | 0
        a step long after a corrected one     | 1=99 31=99 32=0 62=0 200=0 201=99     | 0
        """)
    void shouldFollowAStepOfTheMajorityOnceItHasLasted(final String name, final String steps, final long clock)
    {
        final ClockArbiter arbiter = new ClockArbiter(3, ClockSettings.DEFAULT.minHoldNs());
        for (final String step : ("0=0 " + steps).split(" "))
        {
            final long offsetNs = SECONDS.toNanos(Long.parseLong(step.split("=")[1]));
            arbiter.judge(new long[]{offsetNs, offsetNs, offsetNs}, 3, arbiter.targetNs(), arbiter.targetNs(),
                SECONDS.toNanos(Long.parseLong(step.split("=")[0])));
        }

        assertEquals(SECONDS.toNanos(clock), arbiter.targetNs());
    }

    @Test
    void shouldTakeNeitherADelayNorAnOldReadingForADifference()
    {
        final long second = SECONDS.toNanos(1);
        final PeerClockTable table = new PeerClockTable(4, 0, 0);
        table.onResponse(1, 0, second / 10, second);
        table.onResponse(2, 0, 60 * second, second + 1);
        table.onLeaderTime(1, 70 * second, second);
        table.onLeaderTime(3, 9 * second, second);
        assertArrayEquals(new long[]{0, 0, 8 * second}, read(table, second));
        assertArrayEquals(new long[]{0, 8 * second}, read(table, 4 * second));

        table.onOwnClock(60 * second, 5 * second);
        table.onResponse(1, 5 * second - 1, 5 * second, 5 * second);
        assertArrayEquals(new long[]{60 * second}, read(table, 5 * second));
    }

    private static long[] read(final PeerClockTable table, final long nowNs)
    {
        final long[] readingsNs = new long[4];
        return Arrays.copyOf(readingsNs, table.read(readingsNs, nowNs));
    }
}
