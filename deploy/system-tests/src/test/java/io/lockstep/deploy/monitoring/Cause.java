package io.lockstep.deploy.monitoring;

import java.util.List;

/**
 * Something that goes wrong.
 *
 * @param words  that say what.
 * @param begin  makes it happen.
 * @param undo   has the exchange as it was; what is not running is started anyway.
 * @param alerts that must fire, and fall silent afterwards.
 */
record Cause(String words, Step begin, Step undo, List<String> alerts)
{
    /** Part of a cause. */
    interface Step
    {
        /** Do it. */
        void run() throws Exception;
    }
}
