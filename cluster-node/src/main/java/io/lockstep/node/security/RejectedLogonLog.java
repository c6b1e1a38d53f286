package io.lockstep.node.security;

import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Logs why a logon failed, for the operator; the client must not learn the reason. The log is rate limited. Merging
 * equal lines would not bound it, because a client can choose any name. Not thread-safe.
 */
final class RejectedLogonLog
{
    static final int LINES_PER_MINUTE = 10;

    private static final long MINUTE_MS = TimeUnit.MINUTES.toMillis(1);
    private static final int MAX_NAME_LENGTH = 64;

    private final Consumer<String> log;
    private long minuteStartMs;
    private int lineCount;
    private long omittedCount;

    RejectedLogonLog(final Consumer<String> log)
    {
        this.log = log;
    }

    /** Cuts a claimed name at a colon too, in case a client sends its whole key line. */
    static String printable(final String name)
    {
        return name.substring(0, Math.min(name.length(), MAX_NAME_LENGTH))
            .replaceAll("[^!-~]", "?").replaceFirst(":.*", ":...");
    }

    void onRejected(final String service, final String name, final boolean isKnown, final long nowMs)
    {
        if (Math.abs(nowMs - minuteStartMs) >= MINUTE_MS)
        {
            minuteStartMs = nowMs;
            lineCount = 0;
        }
        if (LINES_PER_MINUTE == lineCount)
        {
            omittedCount++;
            return;
        }
        lineCount++;
        log.accept("rejected a logon to the " + service + " as '" + name + "': " + (isKnown ?
            "its secret is not the one in principals.file; correct the client's key file" :
            "principals.file has no such principal, and it is no valid SBE key; correct the client's key file") +
            (0 == omittedCount ? "" : " (" + omittedCount + " rejections before this one were not logged)"));
        omittedCount = 0;
    }
}
