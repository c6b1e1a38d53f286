package io.lockstep.gateway.report;

import io.lockstep.gateway.model.report.ChangeReport;
import io.lockstep.sbe.client.ReplayStatus;

import java.util.List;

/**
 * Consecutive reports of one account.
 *
 * @param reports empty unless the status is COMPLETE, and at the end of the account's reports.
 */
public record ReportPage(ReplayStatus status, List<ChangeReport> reports)
{
    static ReportPage of(final ReplayStatus status)
    {
        return new ReportPage(status, List.of());
    }
}
