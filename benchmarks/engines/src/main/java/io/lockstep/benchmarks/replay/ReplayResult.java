package io.lockstep.benchmarks.replay;

import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.Map;

/** The values that a replay produced, and their first difference from the expected results. */
final class ReplayResult
{
    private final Map<String, String> values = new LinkedHashMap<>();
    private String firstDifference;
    private int checkedCount;

    Map<String, String> values()
    {
        return values;
    }

    void checked(final int count)
    {
        checkedCount += count;
    }

    /** Records a difference, unless it is null or an earlier one exists. */
    void differs(final String difference)
    {
        if (null == firstDifference)
        {
            firstDifference = difference;
        }
    }

    boolean isDifferent()
    {
        return null != firstDifference;
    }

    String firstDifference()
    {
        return firstDifference;
    }

    void print(final PrintStream out)
    {
        values.forEach((name, value) -> out.println(name + "=" + value));
    }

    /** Returns {@code equal} with the number of values compared, {@code different}, or {@code unchecked}. */
    String verdict()
    {
        return isDifferent() ? "different" :
            0 == checkedCount ? "unchecked, there is nothing to compare with beside the file" :
            "equal, " + checkedCount + " values compared";
    }
}
