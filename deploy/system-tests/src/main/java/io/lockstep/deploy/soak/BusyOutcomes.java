package io.lockstep.deploy.soak;

import java.util.stream.Stream;

/** Recognises, by a failed command's last line, the failures that busy cores cause on a healthy exchange. */
final class BusyOutcomes
{
    private BusyOutcomes()
    {
    }

    /** Whether {@code node move-leader} met a node that was behind. An election that never ends is a fault. */
    static boolean isLostMove(final String lastLine)
    {
        return Stream.of(" fell behind ", " lags by ", " is not ready: ", "an election is running")
            .anyMatch(lastLine::contains);
    }

    /** Whether the only fault of a {@code load} is that it sent an order late. */
    static boolean isLateLoad(final String lastLine)
    {
        return "void_reason=less than 99 % of the rate was sent".equals(lastLine);
    }
}
