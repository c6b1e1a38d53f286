package io.lockstep.preflight;

/**
 * The result of one check.
 *
 * @param topic what was checked, such as {@code names}.
 * @param text one line: the cause, and after a semicolon the remedy.
 */
record CheckResult(Level level, String topic, String text)
{
    enum Level
    {
        OK("ok"),
        /** The peer cannot answer, which is no fault of this host. */
        NOT_CHECKED("not checked"),
        WARNING("warning"),
        /** Makes the preflight command fail. A process still starts, because the fault may be temporary. */
        FAILED("FAILED"),
        /**
         * Also keeps the process from starting. The service is not restarted then, so the fault must be certain and
         * lasting.
         */
        FATAL("FAILED");

        private final String label;

        Level(final String label)
        {
            this.label = label;
        }

        CheckResult of(final String topic, final String text)
        {
            return new CheckResult(this, topic, text);
        }
    }

    boolean isAtLeast(final Level least)
    {
        return level.compareTo(least) >= 0;
    }

    @Override
    public String toString()
    {
        return level.label + ": " + topic + ": " + text;
    }
}
