package io.lockstep.gateway.report;

import io.lockstep.gateway.model.report.ChangeReport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A position in an account's reports, as an ExecID identifies it.
 *
 * @param orderId 0 for the position after all reports of the event. A negative value means the same, but is the id of a
 *     journal epoch, and is valid only in that epoch.
 */
public record ReportId(long eventSeq, long orderId)
{
    private static final Pattern TEXT = Pattern.compile("(\\d{1,18})-(\\d{1,18})");

    /** Returns null if the text is no ExecID of an order's change. */
    public static ReportId parse(final String text)
    {
        final Matcher parts = TEXT.matcher(text);
        return parts.matches() ? new ReportId(Long.parseLong(parts.group(1)), Long.parseLong(parts.group(2))) : null;
    }

    boolean hasOrder()
    {
        return orderId > 0;
    }

    boolean names(final ChangeReport report)
    {
        return eventSeq == report.eventSeq() && orderId == report.order().orderId();
    }

    @Override
    public String toString()
    {
        return eventSeq + "-" + Math.max(0, orderId);
    }
}
